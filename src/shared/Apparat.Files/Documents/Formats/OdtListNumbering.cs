namespace Apparat.Files;

/// <summary>Counts the items of a list, or the headings, of an OpenDocument text.</summary>
internal sealed class OdtListNumbering(OfficeXmlElement? style, OdtListNumbering? continued = null)
{
    public const int Levels = 10;
    private const double InchesPerLevel = 0.35;

    private readonly int?[] counts = continued?.counts ?? new int?[Levels];

    public string Next(int depth, int? start)
    {
        depth = Math.Clamp(depth, 0, Levels - 1);
        counts[depth] = start ?? counts[depth] + 1;
        for (var i = 0; i < Levels; i++)
            counts[i] = i > depth ? null : counts[i] ?? Level(i)?.Number("start-value") ?? 1;
        if (Level(depth) is not { } level)
            return "";
        if (level.Name is "list-level-style-bullet" or "list-level-style-image")
            return ExtractedLine.Bullet;
        var shown = Math.Clamp(level.Number("display-levels") ?? 1, 1, depth + 1);
        var numerals = Enumerable.Range(depth + 1 - shown, shown).Select(Numeral).Where(numeral => numeral.Length > 0);
        return $"{level.Attribute("num-prefix")}{string.Join('.', numerals)}{level.Attribute("num-suffix")}".Trim();
    }

    /// <summary>In inches.</summary>
    public (double Left, double FirstLine) Margins(int depth)
    {
        var margins = Level(depth)?["list-level-properties"]?["list-level-label-alignment"];
        return (
            OdtStyles.Inches(margins?.Attribute("margin-left")) ?? InchesPerLevel * (depth + 1),
            OdtStyles.Inches(margins?.Attribute("text-indent")) ?? -InchesPerLevel
        );
    }

    private OfficeXmlElement? Level(int depth) =>
        style?.Children.Take(3 * Levels).FirstOrDefault(level => level.Number("level") == depth + 1);

    private string Numeral(int depth) =>
        Level(depth)?.Attribute("num-format") is { Length: > 0 } format
            ? ClauseNumerals.Write(counts[depth] ?? 1, ClauseNumerals.StyleOf(format)).PadLeft(format[0] == '0' ? 2 : 1, '0')
            : "";
}
