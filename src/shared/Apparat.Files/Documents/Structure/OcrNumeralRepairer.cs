using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Text recognition often reads "Article III" as "Article Hi". Such an article counts on from the one before it.</summary>
internal static partial class OcrNumeralRepairer
{
    [GeneratedRegex(
        @"^(Article|ARTICLE) (?<numeral>[IVXHTULivxlto17|!\]\[]{1,5})(?=[.:]?( [^\p{Ll}]|$))",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Article { get; }

    public static void Mend(List<ExtractedLine> lines, HashSet<int> recognisedPages)
    {
        var found = lines
            .Index()
            .Where(line =>
                recognisedPages.Contains(line.Item.Place.Page)
                && (line.Item.Gap != LineBreakKind.Wrap || line.Item.Place.Line == 1)
                && !ProseHeuristics.HasVerb(line.Item.Text)
            )
            .Select(line => (At: line.Index, Numeral: Article.Match(line.Item.Text).Groups["numeral"]))
            .Where(line => line.Numeral.Success)
            .ToList();
        if (2 * found.Count(line => ClauseNumerals.Whole(line.Numeral.Value) is null) <= found.Count)
            return;
        var value = 0;
        foreach (var (at, numeral) in found)
        {
            var read = numeral.ValueSpan.ContainsAnyExcept("IVX")
                ? 0
                : ClauseNumerals.Read(numeral.Value).FirstOrDefault(m => m.Style == NumeralStyle.UpperRoman).Value;
            value =
                read > 0 ? read
                : numeral.Value is "1" or "|" or "l" ? 1
                : value + 1;
            var text = lines[at].Text.Remove(numeral.Index, numeral.Length);
            lines[at] = lines[at] with { Text = text.Insert(numeral.Index, ClauseNumerals.Write(value, NumeralStyle.UpperRoman)) };
        }
    }
}
