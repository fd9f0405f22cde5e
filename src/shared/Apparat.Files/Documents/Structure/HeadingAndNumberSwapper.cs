using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Some documents put the number of an article after its heading: "Meetings: Article IV". Such lines are turned round.</summary>
internal static partial class HeadingAndNumberSwapper
{
    [GeneratedRegex(
        @"^(?<heading>\p{Lu}[\p{L}'’&, -]{2,60}): (?<label>(Article|ARTICLE) (?<numeral>[IVX]{1,6}|\d{1,2}))$",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Heading { get; }

    public static void Mend(List<ExtractedLine> lines)
    {
        var found = lines.Select((line, at) => (At: at, Match: Heading.Match(line.Text))).Where(line => line.Match.Success).ToList();
        // Where articles are also numbered in the usual way, or do not start at the first, these lines refer to them.
        if (
            found is not [var first, _, ..]
            || first.Match.Groups["numeral"].Value is not ("I" or "1")
            || lines.Exists(line => line.Gap != LineBreakKind.Wrap && line.Text.StartsWith("Article ", StringComparison.OrdinalIgnoreCase))
        )
            return;
        foreach (var (at, match) in found)
        {
            var text = match.Result("${label}: ${heading}");
            lines[at] = lines[at] with { Text = text, Bold = lines[at].Bold.Length > 0 ? text : "" };
        }
    }
}
