using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>The fields of Word that are saved without their result, as numbers and equations always are (ECMA-376, part 1, 17.16.5).</summary>
internal sealed partial class WordFields
{
    private const int BodyText = 9;

    private static readonly NumeralStyle[] Outline =
    [
        NumeralStyle.UpperRoman,
        NumeralStyle.UpperLetter,
        NumeralStyle.Decimal,
        NumeralStyle.LowerLetter,
    ];
    private static readonly NumeralStyle[] List = [NumeralStyle.Decimal, NumeralStyle.LowerLetter, NumeralStyle.LowerRoman];

    // Marks for indexes and tables of contents, settings, links, and what only says where or when something is printed.
    private static readonly HashSet<string> Wordless = ProseHeuristics.Set(
        "XE TC TA RD SET ASK PRIVATE ADVANCE HYPERLINK FORMCHECKBOX SHAPE TOC TOA INDEX PAGE PAGEREF NUMPAGES NOTEREF DATE TIME"
    );

    private readonly Dictionary<string, int[]> counters = [];

    [GeneratedRegex(
        @"^\s*EQ\s*\\f\s*\(\s*(?<over>\w+)\s*[,;]\s*(?<under>\w+)\s*\)\s*(\\\*.*)?$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Fraction { get; }

    /// <summary>Writes what a field prints in a paragraph with an outline level from 0, or names it as not read.</summary>
    public void Write(string instruction, int? outlineLevel, LineWriter writer, TextAppearance look)
    {
        var words = instruction.Split([' ', '"'], StringSplitOptions.RemoveEmptyEntries);
        var kind = words.FirstOrDefault()?.ToUpperInvariant();
        if (kind is "AUTONUM" or "AUTONUMLGL" or "AUTONUMOUT" or "LISTNUM")
            writer.Write(Next(kind, words, outlineLevel), look);
        else if (instruction.TrimStart().StartsWith("EQ", StringComparison.OrdinalIgnoreCase))
            writer.Insert(
                "formula",
                Fraction.Match(instruction) is { Success: true } parts ? parts.Result("${over}/${under}") : null,
                look
            );
        else if (kind is "SEQ" or "INCLUDETEXT")
            writer.Insert("field", words.Contains(@"\h") ? "" : null, look);
        else if (kind is not null && !Wordless.Contains(kind))
            writer.Ornament("field", look);
    }

    private string Next(string kind, string[] words, int? outlineLevel)
    {
        string? Switch(string name) => words.SkipWhile(word => word != name).ElementAtOrDefault(1);
        var depth = Math.Clamp(kind is "LISTNUM" ? ClauseNumerals.Whole(Switch(@"\l")) - 1 ?? 0 : outlineLevel ?? BodyText, 0, BodyText);
        var counts = counters.GetOrAdd(kind, _ => new int[BodyText + 1]);
        counts[depth] = ClauseNumerals.Whole(Switch(@"\s")) ?? counts[depth] + 1;
        counts.AsSpan(depth + 1).Clear();
        if (kind is "AUTONUMLGL" || words.Contains("LegalDefault"))
            return string.Join('.', counts.Where(count => count > 0)) + ". ";
        var style = Switch(@"\*") switch
        {
            "alphabetic" => NumeralStyle.LowerLetter,
            "ALPHABETIC" => NumeralStyle.UpperLetter,
            "roman" => NumeralStyle.LowerRoman,
            "ROMAN" or "Roman" => NumeralStyle.UpperRoman,
            _ when depth < BodyText && (kind is "AUTONUMOUT" || words.Contains("OutlineDefault")) => Outline[depth % Outline.Length],
            _ => kind is "LISTNUM" ? List[depth % List.Length] : NumeralStyle.Decimal,
        };
        return ClauseNumerals.Write(counts[depth], style) + (kind is "LISTNUM" ? ") " : ". ");
    }
}
