using System.Globalization;

namespace Apparat.Files;

/// <summary>Numbers on every line, or every few lines, as in a draft printed for a debate. Unlike clause numbers, they interrupt sentences.</summary>
internal static class LineNumberRemover
{
    private static readonly int[] Steps = [1, 2, 3, 5, 10];

    public static List<ExtractedLine> Without(List<ExtractedLine> lines) =>
        Without(lines.ConvertAll(line => line.Text)) is { } texts
            ?
            [
                .. lines
                    .Select(
                        (line, i) =>
                            line with
                            {
                                Text = texts[i],
                                Indent = 0,
                                Gap = i > 0 && texts[i - 1].Length == 0 ? LineBreakKind.Paragraph : line.Gap,
                            }
                    )
                    .Where(line => line.Text.Length > 0),
            ]
            : lines;

    /// <summary>Each line without its number; null if the lines are not numbered.</summary>
    public static List<string>? Without(List<string> lines) =>
        Without(lines, line => line.Split(' ', 2) is [var first, var rest] ? (first, rest) : (line, ""))
        ?? Without(lines, line => (ProseHeuristics.LastWord(line), line[..Math.Max(0, line.LastIndexOf(' '))]));

    private static List<string>? Without(List<string> lines, Func<string, (string Number, string Words)> split)
    {
        var numbered = new List<(int At, int Number, string Words)>();
        foreach (var (at, (digits, words)) in lines.Select(split).Index())
        {
            if (int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
                numbered.Add((at, number, words));
        }
        foreach (var step in Steps)
        {
            var multiples = numbered.FindAll(line => line.Number % step == 0);
            var counting = multiples
                .Zip(multiples.Skip(1))
                .Where(pair => pair.Second.Number - pair.First.Number == step && pair.Second.At - pair.First.At <= step)
                .SelectMany(pair => new[] { pair.First, pair.Second })
                .DistinctBy(line => line.At)
                .ToDictionary(line => line.At, line => line.Words);
            var isNoClause =
                step > 1
                || counting.Values.Any(words => words is [>= 'a' and <= 'z', ..] || NumberingLabel.Read(words) is { Word.Length: > 0 });
            if (counting.Count >= 3 && isNoClause && 4 * step * counting.Count > 3 * lines.Count)
            {
                // The count may start again on each page, and a short last page then has only its first number.
                var last = counting.Keys.Max();
                foreach (
                    var (at, _, words) in multiples
                        .Where(line => line.Number == step && line.At > last && line.At < last + (2 * step))
                        .Take(1)
                )
                    counting[at] = words;
                return [.. lines.Select((line, at) => counting.GetValueOrDefault(at, line))];
            }
        }
        return null;
    }
}
