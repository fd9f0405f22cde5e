using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Plain text: wrapped at some width, one paragraph a line, or copied out of a PDF.</summary>
internal static partial class PlainTextFormat
{
    private const int NarrowestWrap = 45;
    private const int WidestWrap = 135;

    [GeneratedRegex(@"\S+( {1,2}\S+)*", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex CloseWords { get; }

    // As in a wiki, or in AsciiDoc.
    [GeneratedRegex(@"^(?<level>={1,6}) (?<words>[^=]*[^= ])( +=+)?$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex MarkedHeading { get; }

    public static void Read(string text, ExtractedLineCollector into, int firstLine = 1)
    {
        var lines = into.Split(text);
        var margins = TakeMargins(lines);
        var lengths = lines
            .Where(line => !IsDotted(line) && !IsRule(line))
            .Select(line => line.TrimEnd().Length)
            .Where(length => length > 0)
            .Order()
            .ToList();
        var width = Math.Max(NarrowestWrap, lengths.ElementAtOrDefault(lengths.Count * 9 / 10));
        var furniture = HeaderFooterFinder.InText(lines);
        into.RunningHeads.AddRange(furniture.Select(line => ExtractedLineCollector.Folded(lines[line])));
        var before = "";
        for (var i = 0; i < lines.Length; i++)
        {
            if (furniture.Contains(i))
                continue;
            var line = IsRule(lines[i]) ? "" : lines[i].TrimEnd();
            if (MarkedHeading.Match(line) is { Success: true, Groups: var parts })
            {
                into.Add(new(parts["words"].Value, new(firstLine + i), LineBreakKind.Paragraph) { HeadingLevel = parts["level"].Length });
                before = "";
                continue;
            }
            var words = line.TrimStart();
            var firstWord = (words + " ").IndexOf(' ');
            // Lines set in a proportional font differ in their number of letters, so nearly full counts as full.
            var gap =
                before.Length == 0 ? LineBreakKind.Paragraph
                : width > WidestWrap || before.Length + firstWord < width * 4 / 5 ? LineBreakKind.LineBreak
                : LineBreakKind.Wrap;
            var isUnderlined = gap == LineBreakKind.Paragraph && i + 1 < lines.Length && IsRule(lines[i + 1]);
            into.Add(
                new(words, new(firstLine + i), gap)
                {
                    Indent = line[..^words.Length].Sum(c => c == '\t' ? ExtractedLine.IndentStep : 1),
                    Bold = isUnderlined ? words : "",
                    Margin = margins[i],
                }
            );
            before = line;
        }
    }

    private static string[] TakeMargins(string[] lines)
    {
        var margins = new string[lines.Length];
        var rows = new List<List<PositionedTextRun>>();
        for (var i = 0; i < lines.Length; i++)
        {
            (margins[i], lines[i]) = MarginHeadingFinder.AtTab(lines[i]);
            if (lines[i].Length <= 2 * WidestWrap && !lines[i].Contains('\t') && CloseWords.Matches(lines[i]) is { Count: > 0 } found)
                rows.Add([.. found.Select(words => new PositionedTextRun(words.Value, words.Index, words.Index + words.Length, -i, 1))]);
        }
        var owner = 0;
        foreach (var margin in MarginHeadingFinder.Of(rows).OfType<PositionedTextRun>())
        {
            var at = -(int)margin.Y;
            lines[at] = lines[at][..(int)margin.Left].PadRight((int)margin.Right) + lines[at][(int)margin.Right..];
            owner = string.IsNullOrWhiteSpace(lines[at]) ? owner : at;
            margins[owner] += " " + margin.Text;
        }
        return margins;
    }

    // Dots are narrow, so the lines of a table of contents say nothing about the width of the page.
    private static bool IsDotted(string line) => 5 * line.AsSpan().CountAny(".·…_") > line.Length;

    private static bool IsRule(string line) => line.AsSpan().Trim() is { Length: >= 3 } signs && !signs.ContainsAnyExcept("-=_*~ ");
}
