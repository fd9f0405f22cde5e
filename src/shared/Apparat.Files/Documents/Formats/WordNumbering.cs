namespace Apparat.Files;

/// <summary>Counts the automatic numbers of a Word file, which stores only how to make them (ECMA-376, part 1, 17.9).</summary>
internal sealed class WordNumbering(OfficeXmlElement part, Dictionary<string, OfficeXmlElement> styles)
{
    private const int Levels = 9;
    private const int LongestPattern = 100;

    private readonly Dictionary<string, OfficeXmlElement> lists = part.Index("num", "numId");
    private readonly Dictionary<string, OfficeXmlElement> definitions = part.Index("abstractNum", "abstractNumId");

    // Lists with one definition count on from each other, unless one of them restarts a level when it is first used.
    private readonly Dictionary<OfficeXmlElement, int?[]> counters = [];
    private readonly HashSet<OfficeXmlElement> usedOverrides = [];

    /// <summary>The next label of a list, with the paragraph properties of its level; null where the paragraph is not numbered.</summary>
    public (string Label, int Depth, OfficeXmlElement? Properties)? Next(string? listId, int? givenDepth, string? styleId)
    {
        if (!lists.TryGetValue(listId ?? "", out var list) || DefinitionOf(list) is not { } definition)
            return null;
        var linked = definition
            .All("lvl")
            .FirstOrDefault(l => styleId is not null && string.Equals(l["pStyle"]?.Value, styleId, StringComparison.Ordinal));
        var depth = Math.Clamp(givenDepth ?? linked?.Number("ilvl") ?? 0, 0, Levels - 1);
        var levels = Enumerable.Range(0, Levels).Select(i => At(list, "lvlOverride", i)?["lvl"] ?? At(definition, "lvl", i)).ToArray();
        if (levels[depth] is not { } level)
            return null;
        var counts = counters.GetOrAdd(definition, _ => new int?[Levels]);

        counts[depth] =
            At(list, "lvlOverride", depth)?["startOverride"] is { } restart && usedOverrides.Add(restart)
                ? restart.Number()
                : counts[depth] + 1;
        for (var i = 0; i < Levels; i++)
        {
            if (i <= depth)
                counts[i] ??= levels[i]?["start"]?.Number() ?? 0;
            else if (depth < (levels[i]?["lvlRestart"]?.Number() ?? i))
                counts[i] = null;
        }
        return (Label(levels, counts, depth), depth, level["pPr"]);
    }

    private static string Label(OfficeXmlElement?[] levels, int?[] counts, int depth)
    {
        var label = levels[depth]?["lvlText"]?.Value?.Trim() ?? "";
        if (label.Length is 0 or > LongestPattern)
            return "";
        if (levels[depth]?["numFmt"]?.Value is "bullet")
            return ExtractedLine.Bullet;
        var allDecimal = levels[depth]?["isLgl"]?.IsOn == true;
        for (var i = 0; i <= depth; i++)
        {
            var format = levels[i]?["numFmt"]?.Value;
            var numeral = format is "none" ? "" : ClauseNumerals.Write(counts[i] ?? 0, allDecimal ? NumeralStyle.Decimal : StyleOf(format));
            label = label.Replace("%" + (char)('1' + i), format is "decimalZero" ? numeral.PadLeft(2, '0') : numeral);
        }
        return label;
    }

    private static NumeralStyle StyleOf(string? format) =>
        format switch
        {
            "lowerLetter" => NumeralStyle.LowerLetter,
            "upperLetter" => NumeralStyle.UpperLetter,
            "lowerRoman" => NumeralStyle.LowerRoman,
            "upperRoman" => NumeralStyle.UpperRoman,
            "cardinalText" => NumeralStyle.Word,
            _ => NumeralStyle.Decimal,
        };

    private static OfficeXmlElement? At(OfficeXmlElement parent, string child, int depth) =>
        parent.All(child).Take(Levels).FirstOrDefault(l => l.Number("ilvl") == depth);

    private OfficeXmlElement? DefinitionOf(OfficeXmlElement list)
    {
        var own = definitions.GetValueOrDefault(list["abstractNumId"]?.Value ?? "");
        var style = styles.GetValueOrDefault(own?["numStyleLink"]?.Value ?? "");
        var shared = lists.GetValueOrDefault(style?["pPr"]?["numPr"]?["numId"]?.Value ?? "");
        return definitions.GetValueOrDefault(shared?["abstractNumId"]?.Value ?? "") ?? own;
    }
}
