namespace Apparat.Files;

/// <summary>Text that stands beside other text: a column of a table or of a page, or a box. Each block is a cell or a run of lines.</summary>
internal sealed class PdfColumn(List<List<PdfLine>> blocks)
{
    private const int FewestWords = 5;
    private const int FewestWordsWithoutAFullStop = 8;

    private (string, double)? type;

    public List<List<PdfLine>> Blocks => blocks;

    public List<PdfLine> Lines { get; } = [.. blocks.SelectMany(block => block)];

    /// <summary>The lines of its blocks that are sentences.</summary>
    public List<PdfLine> Prose { get; } = [.. blocks.Where(IsProse).SelectMany(block => block)];

    /// <summary>Empty if it has none.</summary>
    public string Title { get; init; } = "";

    /// <summary>Whether its paragraphs go on above or below the other text, at the full width.</summary>
    public bool FlowsAround { get; init; }

    public bool IsMostlyProse => Prose.Count > 0 && 2 * Prose.Sum(line => line.Text.Length) >= Lines.Sum(line => line.Text.Length);

    public double Width => Prose.Max(line => line.Width);

    /// <summary>The font, colour and size of most of its sentences.</summary>
    public (string Face, double Size) Type =>
        type ??= Prose.GroupBy(line => (line.Face, line.Size)).MaxBy(same => same.Sum(line => line.Text.Length))!.Key;

    public bool IsEnglish => EnglishDetector.IsEnglish([.. Prose.SelectMany(line => line.Text.Split(' '))]);

    /// <summary>The lines that begin with the number of a clause.</summary>
    public List<(PdfLine Line, string Numeral)> Numbers =>
        field ??= [
            .. from line in Lines
            let label = NumberingLabel.Read(line.Text) ?? NumberingLabel.ReadBare(line.Text)
            where label is { IsBullet: false }
            select (line, label.Numeral),
        ];

    public static bool IsNumber(string text) => NumberingLabel.After(text).Length == 0 || (text.Length < 4 && text.All(char.IsAsciiDigit));

    /// <summary>Whether lines are sentences, unlike a topic, a name or a value.</summary>
    public static bool IsProse(IEnumerable<PdfLine> lines)
    {
        var text = NumberingLabel.After(string.Join(' ', lines.Select(line => line.Text)));
        var words = text.Split(' ').Count(word => word.Any(char.IsLetterOrDigit));
        var hasFullStop = lines.Any(line => ProseHeuristics.EndsSentence(NumberingLabel.After(line.Text)));
        return words >= (hasFullStop ? FewestWords : FewestWordsWithoutAFullStop)
            && (hasFullStop || ProseHeuristics.HasVerb(text))
            && !ProseHeuristics.IsHeading(text, isBold: false);
    }
}
