using System.Text;

namespace Apparat.Files;

/// <summary>Which part of a text stands at its place.</summary>
internal enum Anchor
{
    Start,
    Middle,
    End,
}

/// <summary>How text is set. It is measured by one table on every machine, so that the same numbers give the same picture.</summary>
internal sealed record TextStyle(
    int Size = 12,
    bool Bold = false,
    Anchor Anchor = Anchor.Start,
    string Colour = Colours.Ink,
    string? Halo = null
)
{
    /// <summary>Typefaces that share the widths below.</summary>
    public const string Faces = "Helvetica Neue, Helvetica, Arial, Liberation Sans, sans-serif";

    // Printable ASCII, in thousandths of the size (Helvetica, Adobe font metrics).
    // csharpier-ignore
    private static readonly int[] Widths =
    [
        278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556, 556, 556, 556, 556, 556,
        556, 556, 278, 278, 584, 584, 584, 556, 1015, 667, 667, 722, 722, 667, 611, 778, 722, 278, 500, 667, 556, 833, 722,
        778, 667, 778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 278, 278, 278, 469, 556, 333, 556, 556, 500, 556, 556, 278,
        556, 556, 222, 222, 500, 222, 833, 556, 556, 556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334, 260, 334, 584,
    ];

    public int LineHeight => Size + 3;

    /// <summary>In pixels, a little generous.</summary>
    public double WidthOf(string text) => HtmlFragments.Typeset(text).EnumerateRunes().Sum(WidthOf) * Size * (Bold ? 0.00112 : 0.00104);

    public double Widest(IEnumerable<string> texts) => texts.Select(WidthOf).DefaultIfEmpty().Max();

    /// <summary>The text in lines no wider than that, where its words allow.</summary>
    public List<string> Wrap(string text, double width)
    {
        var lines = new List<string>();
        foreach (var word in text.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (lines.Count > 0 && WidthOf($"{lines[^1]} {word}") <= width)
                lines[^1] += $" {word}";
            else
                lines.Add(word);
        }
        return lines;
    }

    /// <summary>The same in at most so many lines. What does not fit ends in an ellipsis.</summary>
    public List<string> Fit(string text, double width, int mostLines)
    {
        var lines = Wrap(text, width);
        return [.. lines.Take(mostLines).Select((line, at) => Cut(at == mostLines - 1 ? string.Join(' ', lines[at..]) : line, width))];
    }

    /// <summary>One line no wider than that.</summary>
    public string Cut(string text, double width)
    {
        var used = (double)Size;
        return WidthOf(text) <= width
            ? text
            : $"{string.Concat(text.EnumerateRunes().TakeWhile(sign => (used += WidthOf($"{sign}")) <= width))}…";
    }

    private static int WidthOf(Rune sign) =>
        sign.Value switch
        {
            >= ' ' and <= '~' => Widths[sign.Value - ' '],
            // Chinese, Japanese and Korean signs are square.
            >= 0x2E80 => 1000,
            _ => 600,
        };
}
