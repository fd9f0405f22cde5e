using System.Globalization;
using System.Text;
using System.Xml;

namespace Apparat.Reviewing;

/// <summary>Findings as test results in the JUnit form that build servers read: one suite per charter, one case per rule.</summary>
internal static class JunitFindings
{
    /// <summary>All charters.</summary>
    /// <param name="failOn">Findings at least this bad are failures; null for none.</param>
    /// <param name="unread">What could not be read: a suite each, with one case in error.</param>
    public static string Render(IReadOnlyList<LintedCharter> charters, Severity? failOn, IEnumerable<UnreadCharter>? unread = null)
    {
        using var buffer = new MemoryStream();
        var settings = new XmlWriterSettings
        {
            Indent = true,
            NewLineChars = "\n",
            Encoding = new UTF8Encoding(false),
        };
        using (var xml = XmlWriter.Create(buffer, settings))
        {
            xml.WriteStartElement("testsuites");
            foreach (var bad in unread ?? [])
                Write(xml, bad);
            foreach (var charter in charters)
                Write(xml, charter, failOn);
            xml.WriteEndElement();
        }
        return Encoding.UTF8.GetString(buffer.ToArray()) + "\n";
    }

    private static void Write(XmlWriter xml, UnreadCharter bad)
    {
        Suite(xml, bad.File, tests: 1, failures: 0, errors: 1);
        Case(xml, bad.File, "can be read");
        Problem(
            xml,
            "error",
            bad.Errors[0].Code,
            bad.Errors.Select(e => e.Message),
            bad.Errors.Select(e => $"{bad.FileOf(e.Span)}:{e.Span.Line} {e.Code} {e.Message}")
        );
        xml.WriteEndElement();
        xml.WriteEndElement();
    }

    private static void Write(XmlWriter xml, LintedCharter charter, Severity? failOn)
    {
        var failing = charter.Open.Where(f => f.Severity >= failOn).ToLookup(f => f.Rule);
        var alerts = charter.FailingAlerts(failOn).ToList();
        Suite(
            xml,
            charter.File,
            CharterLinter.Rules.Length + charter.Alerts.Length,
            failing.Count + alerts.Count,
            errors: 0,
            charter.RulesOff.Length + charter.Alerts.Length - alerts.Count
        );
        foreach (var alert in charter.Alerts)
        {
            // Not every reader shows why a case was skipped, so its name says it.
            Case(xml, charter.File, $"{alert.Code} {alert.Message}");
            if (alerts.Contains(alert))
                Problem(xml, "failure", alert.Code, [alert.Message], [$"{charter.FileOf(alert.Span)}:{alert.Span.Line}"]);
            else
                xml.WriteElementString("skipped", "");
            xml.WriteEndElement();
        }
        foreach (var rule in CharterLinter.Rules)
        {
            Case(xml, charter.File, $"{rule.Id} {rule.Title}");
            if (charter.RulesOff.Contains(rule.Id))
                xml.WriteElementString("skipped", "");
            if (failing[rule].Any())
                Problem(
                    xml,
                    "failure",
                    rule.Id,
                    failing[rule].Select(f => f.ReviewSentence is null ? f.Message : f.StatementWithFix),
                    failing[rule].SelectMany(f => f.Evidence).Select(e => $"{charter.FileOf(e.Place)}:{e.Place.Line} {e.Name} {e.Text}")
                );
            xml.WriteEndElement();
        }
        xml.WriteEndElement();
    }

    // Readers differ in which of these they insist on; all take them all.
    private static void Suite(XmlWriter xml, string file, int tests, int failures, int errors, int skipped = 0)
    {
        xml.WriteStartElement("testsuite");
        Attribute(xml, "name", file);
        foreach (
            var (name, count) in new[] { ("tests", tests), ("failures", failures), ("errors", errors), ("skipped", skipped), ("time", 0) }
        )
            Attribute(xml, name, count.ToString(CultureInfo.InvariantCulture));
    }

    private static void Case(XmlWriter xml, string file, string name)
    {
        xml.WriteStartElement("testcase");
        Attribute(xml, "classname", file);
        Attribute(xml, "name", name);
        Attribute(xml, "time", "0");
    }

    private static void Problem(XmlWriter xml, string kind, string type, IEnumerable<string> messages, IEnumerable<string> places)
    {
        xml.WriteStartElement(kind);
        Attribute(xml, "type", type);
        Attribute(xml, "message", string.Join("; ", messages));
        xml.WriteString(Legal(string.Join('\n', places)));
        xml.WriteEndElement();
    }

    private static void Attribute(XmlWriter xml, string name, string value) => xml.WriteAttributeString(name, Legal(value));

    // XML has no way to write most control characters, and messages quote what somebody wrote.
    private static string Legal(string text) => string.Concat(text.EnumerateRunes().Select(r => IsLegal(r) ? r.ToString() : "\uFFFD"));

    private static bool IsLegal(Rune rune) => !rune.IsBmp || XmlConvert.IsXmlChar((char)rune.Value);
}
