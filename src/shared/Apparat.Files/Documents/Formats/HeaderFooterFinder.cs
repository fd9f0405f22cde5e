using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Page numbers and running heads, which would otherwise land in the middle of a sentence.</summary>
internal static partial class HeaderFooterFinder
{
    private const int FewestLinesOnAPage = 20;
    private const int FewestPages = 3;
    private const int LinesAtAnEdge = 4;

    [GeneratedRegex(
        @"^\s*(page [0-9]{1,4}( (of|/) [0-9]{1,4})?|[-–—] ?[0-9]{1,4} ?[-–—]|[0-9]{1,4} \| ?p ?a ?g ?e)\s*$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex PageNumber { get; }

    public static bool IsPageNumber(string text) => text.Length < 200 && PageNumber.IsMatch(text);

    /// <summary>What stays the same in a running head from page to page.</summary>
    public static string WithoutDigits(string text) => string.Concat(text.Where(c => !char.IsAsciiDigit(c) && c != ' '));

    /// <summary>The lines of a text that are page numbers, or that recur next to most of them or at the edge of most pages.</summary>
    public static HashSet<int> InText(string[] lines)
    {
        var filled = Enumerable.Range(0, lines.Length).Where(i => !string.IsNullOrWhiteSpace(lines[i])).ToList();
        var numbers = Enumerable.Range(0, filled.Count).Where(k => IsPageNumber(lines[filled[k]])).ToList();
        var alone = filled
            .Select((i, k) => (At: k, Number: ClauseNumerals.Whole(lines[i].Trim())))
            .Where(line => line.Number is not null)
            .ToList();
        // Bare numbers that count up, far apart, number pages and not clauses.
        if (
            alone.Count > 1
            && alone.Zip(alone.Skip(1)).All(pair => pair.Second.Number == pair.First.Number + 1)
            && alone[^1].At - alone[0].At >= FewestLinesOnAPage * (alone.Count - 1)
        )
            numbers.AddRange(alone.Select(line => line.At));
        var heads = numbers
            .SelectMany(k => new[] { k - 2, k - 1, k + 1, k + 2 })
            .Where(k => k >= 0 && k < filled.Count)
            .Distinct()
            .GroupBy(k => lines[filled[k]].Trim())
            .Where(same => same.Count() > Math.Max(1, numbers.Count / 2))
            .SelectMany(same => same);
        return [.. numbers.Concat(heads).Select(k => filled[k]), .. AtPageBreaks(lines, filled)];
    }

    // Text that was taken from a PDF has a form feed where each page begins.
    private static IEnumerable<int> AtPageBreaks(string[] lines, List<int> filled)
    {
        var breaks = Enumerable.Range(0, lines.Length).Where(i => lines[i].Contains('\f')).ToList();
        var edges =
            from pageBreak in breaks
            let first = filled.BinarySearch(pageBreak) is var found && found < 0 ? ~found : found
            from place in Enumerable.Range(-LinesAtAnEdge, 2 * LinesAtAnEdge)
            where first + place >= 0 && first + place < filled.Count
            let line = filled[first + place]
            where NumberingLabel.Read(lines[line].Trim()) is null
            group line by (place, WithoutDigits(lines[line].Trim()));
        return breaks.Count < FewestPages ? [] : edges.Where(same => 2 * same.Count() > breaks.Count).SelectMany(same => same);
    }
}
