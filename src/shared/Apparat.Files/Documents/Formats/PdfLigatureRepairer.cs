using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>Some programs print "ti" and "tt" as one glyph and give it the code of any other sign, so that the text says "noCce".</summary>
internal static partial class PdfLigatureRepairer
{
    // The words that show which sign stands for which letters.
    [GeneratedRegex(
        @"([Mm]ee|[Vv]o)(?<ti>[^a-z\s])ng|[Nn]o(?<ti>[^a-z\s])ce|(lec|titu|ocia)(?<ti>[^a-z\s])on|ommi(?<tt>[^a-z\s])ee|ri(?<tt>[^a-z\s])en\b",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Telling { get; }

    [GeneratedRegex(@"(?<=[a-z])[^a-z\s](?=[a-z])", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex InsideAWord { get; }

    /// <summary>What restores the letters in the lines of one document. A sign must have shown its meaning twice.</summary>
    public static Func<string, string> Learn(IEnumerable<string> lines)
    {
        var letters = lines
            .SelectMany(line => Telling.Matches(line))
            .CountBy(word =>
                word.Groups["ti"].Success ? (Sign: word.Groups["ti"].Value, Letters: "ti") : (Sign: word.Groups["tt"].Value, Letters: "tt")
            )
            .Where(seen => seen.Value > 1)
            .DistinctBy(seen => seen.Key.Sign)
            .ToDictionary(seen => seen.Key.Sign, seen => seen.Key.Letters);
        return line => letters.Count == 0 ? line : InsideAWord.Replace(line, sign => letters.GetValueOrDefault(sign.Value, sign.Value));
    }
}
