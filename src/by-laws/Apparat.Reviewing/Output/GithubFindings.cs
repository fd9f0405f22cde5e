using System.Text;

namespace Apparat.Reviewing;

/// <summary>Findings as workflow commands, which a GitHub runner turns into annotations on the changed lines.</summary>
internal static class GithubFindings
{
    /// <summary>All charters, a line a finding, after a line for each error of what could not be read.</summary>
    public static string Render(IEnumerable<LintedCharter> charters, IEnumerable<UnreadCharter>? unread = null)
    {
        var text = new StringBuilder();
        foreach (var bad in unread ?? [])
        {
            foreach (var e in bad.Errors)
                text.Append(Line(Severity.Error, bad.FileOf(e.Span), e.Span, e.Code, e.Message));
        }
        foreach (var charter in charters)
        {
            foreach (var alert in charter.Alerts)
                text.Append(Line(alert.Severity, charter.FileOf(alert.Span), alert.Span, alert.Code, alert.Message));
            foreach (var f in charter.Open)
                text.Append(
                    Line(
                        f.Severity,
                        charter.FileOf(f.Place),
                        f.Place,
                        $"{f.Rule.Id} {(f.IsQuestion ? "question" : f.Rule.Title)}",
                        f.ReviewSentence is null ? $"{f.Sentence} {f.Measured}".Trim() : f.StatementWithFix
                    )
                );
        }
        return text.ToString();
    }

    private static string Line(Severity severity, string file, SourceSpan at, string title, string message) =>
        $"::{Level(severity)} file={Property(file)}{(at.Line > 0 ? $",line={at.Line},col={at.Column}" : "")},title={Property(title)}::{Data(message)}\n";

    private static string Level(Severity severity) => severity == Severity.Note ? "notice" : severity.ToString().ToLowerInvariant();

    private static string Data(string text) => text.Replace("%", "%25").Replace("\r", "%0D").Replace("\n", "%0A");

    private static string Property(string text) => Data(text).Replace(":", "%3A").Replace(",", "%2C");
}
