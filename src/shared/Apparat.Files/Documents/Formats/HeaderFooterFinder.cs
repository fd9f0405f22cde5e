using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Page numbers and running heads, which would otherwise land in the middle of a sentence.</summary>
internal static partial class HeaderFooterFinder
{
    private const int FewestLinesOnAPage = 20;
    private const int LongestHead = 200;
    private const int FewestPages = 3;
    private const int LinesAtAnEdge = 4;

    [GeneratedRegex(
        @"^\s*(page [0-9]{1,4}( (of|/) [0-9]{1,4})?|[-–—] ?[0-9]{1,4} ?[-–—]|[0-9]{1,4} \| ?p ?a ?g ?e)\s*$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex PageNumber { get; }

    [GeneratedRegex("[0-9]{1,4}", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Number { get; }

    public static bool IsPageNumber(string text) => text.Length < LongestHead && PageNumber.IsMatch(text);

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
        var breaks = Enumerable.Range(0, lines.Length).SelectMany(line => Enumerable.Repeat(line, lines[line].AsSpan().Count('\f')));
        var pages = breaks
            .Select((line, number) => (Number: number, First: filled.BinarySearch(line) is var found && found < 0 ? ~found : found))
            .DistinctBy(page => page.First)
            .ToList();
        var edges = (
            from page in pages
            from place in Enumerable.Range(-LinesAtAnEdge, 2 * LinesAtAnEdge)
            where page.First + place >= 0 && page.First + place < filled.Count
            let line = filled[page.First + place]
            let text = lines[line].Trim()
            where text.Length < LongestHead && NumberingLabel.Read(text) is null
            select (Line: line, Place: place, Words: WithoutDigits(text), Figures: SumOfNumbers(text), Page: page.Number)
        ).ToList();
        // Its figures are the same on each page, or one of them counts the pages.
        return edges
            .GroupBy(edge => (edge.Place, edge.Words, edge.Figures))
            .Concat(edges.GroupBy(edge => (edge.Place, edge.Words, edge.Figures - edge.Page)))
            .Where(same => same.Count() >= FewestPages && 2 * same.Count() > pages.Count)
            .SelectMany(same => same, (_, edge) => edge.Line);
    }

    private static int SumOfNumbers(string text) => Number.Matches(text).Sum(digits => ClauseNumerals.Whole(digits.Value) ?? 0);
}
