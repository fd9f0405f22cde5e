using System.Text.RegularExpressions;

namespace Apparat.History;

/// <summary>
/// Reads an author's texts. Each has places for figures, and lists under "if" what makes it true. One that the data do not bear out is not used,
/// and a notice says why. A text that calls itself unsure may rest on unchecked rows, under "seems", but is no verdict.
/// </summary>
internal sealed partial class AuthoredTextReader(Diagnostics diagnostics, QuotableFigures findings)
{
    private readonly List<string> _notices = [];

    public IEnumerable<string> Notices => _notices.Distinct();

    /// <summary>Null if there is no such text, or the data do not bear it out.</summary>
    public AuthoredPassage? Filled(Node? text, string what)
    {
        if ((text?["says"] ?? text?["heading"]) is not { } at)
            return null;
        try
        {
            foreach (var condition in Node.ItemsOf(text!["if"]))
                findings.Require((at = condition).Text, mayBeUnchecked: false);
            foreach (var condition in Node.ItemsOf(text["seems"]))
                findings.Require((at = condition).Text, mayBeUnchecked: true);
            return new(Fill(text["heading"]), Fill(text["says"]), Fill(text["source"]))
            {
                Verdict = Fill(text["verdict"]),
                Aside = Fill(text["aside"]),
            };
        }
        catch (UnfoundedException e)
        {
            Withdraw(what, at, e.Message);
            return null;
        }

        string Fill(Node? words) =>
            words is null
                ? ""
                : Place().Replace((at = words).Text.Trim(), place => findings.Say(place.Value[1..^1], isHedged: text["seems"] is not null));
    }

    /// <summary>The bar for the figure of this name; null if the data do not have it.</summary>
    public OutcomeBar? Bar(string label, Node name, string what)
    {
        try
        {
            return findings.Bar(label, name.Text);
        }
        catch (UnfoundedException e)
        {
            Withdraw(what, name, e.Message);
            return null;
        }
    }

    /// <summary>Notes that the data do not bear out a text.</summary>
    public void Withdraw(string what, Node at, string why) =>
        _notices.Add(Invariant($"{at.Span.File}, line {at.Line}: {why}, so {what} has the general wording."));

    public void Refuse(Node at, string message, string repair) => diagnostics.Error("APP880", at.Span, message, repair: repair);

    /// <summary>Reports what is miswritten as an error. What stands under the nested keys is for the caller to check.</summary>
    public void Check(Node text, string[] keys, params string[] nested)
    {
        Allow(text, [.. keys, .. nested]);
        if (
            text.Kind == NodeKind.Map
            && text["says"] is null
            && text["heading"] is null
            && (text["if"] ?? text["seems"] ?? text["verdict"]) is not null
        )
            diagnostics.Error("APP880", text.Span, "This text has no words.", repair: "Add \"says:\" with a sentence.");
        foreach (var (key, value) in text.Entries.Where(entry => !nested.Contains(entry.Key.Text)))
        {
            if (key.Text is "if" or "seems")
            {
                foreach (var wrong in Node.ItemsOf(value).Where(condition => !Condition().IsMatch(condition.Text)))
                    diagnostics.Error(
                        "APP881",
                        wrong.Span,
                        "This is no condition.",
                        repair: "Write a figure, alone or with one of < = >: recalled > 40%"
                    );
            }
            else if (value is not { Kind: NodeKind.Text, IsEmpty: false } || Place().Replace(value.Text, "").AsSpan().ContainsAny('{', '}'))
                diagnostics.Error(
                    "APP881",
                    value.Span,
                    "This is no sentence with figures in {braces}.",
                    repair: "Close every brace, and put the sentence in quotation marks."
                );
        }
    }

    public void Allow(Node? map, params string[] keys)
    {
        var wrong = map is { Kind: not NodeKind.Map }
            ? map
            : map?.Entries.Select(e => e.Key).FirstOrDefault(key => !keys.Contains(key.Text));
        if (wrong is not null)
            diagnostics.Error(
                "APP112",
                wrong.Span,
                "Apparat does not know this here.",
                repair: $"Write one of these, followed by a colon: {string.Join(", ", keys)}."
            );
    }

    [GeneratedRegex(@"\{[^{}]+\}", RegexOptions.NonBacktracking)]
    private static partial Regex Place();

    [GeneratedRegex("^[^<=>]+([<=>][^<=>]+)?$", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Condition();
}
