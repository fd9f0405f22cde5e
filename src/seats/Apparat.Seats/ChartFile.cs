namespace Apparat.Seats;

/// <summary>An SVG file that needs no caption. It has plain colours and real text, so that drawing programs can edit it.</summary>
internal sealed class ChartFile
{
    public const int Width = 720;
    public const int Gap = 12;
    public const int RowHeight = 22;

    private const int Margin = 24;
    private const int MostLines = 4;

    public static readonly TextStyle Plain = new(14, Colour: Colours.Black);
    public static readonly TextStyle Strong = Plain with { Bold = true };
    public static readonly TextStyle Small = new(12, Colour: "#5f594f");

    private readonly string _title;
    private readonly List<string> _verdict;

    /// <param name="subject">What it is about, above the title.</param>
    /// <param name="title">Its finding.</param>
    /// <param name="verdict">The sentences below that.</param>
    public ChartFile(string subject, string title, List<string> verdict)
    {
        (_title, _verdict) = (title, verdict);
        Paragraph(subject, Small with { Size = 14 });
        Paragraph(title, Strong with { Size = 22 });
        verdict.ForEach(sentence => Canvas.Footnote(sentence, Plain));
        Canvas.Height += Gap;
    }

    public SvgCanvas Canvas { get; } = new(Width);

    public void Paragraph(string text, TextStyle type)
    {
        var lines = type.Fit(text, Width, MostLines);
        Canvas.Text(0, Canvas.Height + (lines.Count * type.LineHeight / 2.0), lines, type);
        Canvas.Height += (lines.Count * type.LineHeight) + Gap;
    }

    public void Key(IEnumerable<(string Name, string Colour)> entries)
    {
        if (
            Canvas.Legend(Canvas.Height, entries.Distinct().Select(entry => (Small.Cut(entry.Name, Width / 2), entry.Colour)))
            is [.., var last]
        )
            Canvas.Height = last.Y + RowHeight + Gap;
    }

    /// <summary>Ends it with its source.</summary>
    public string Write(string source, Html? otherShapes = null)
    {
        Canvas.Height += Gap;
        Paragraph(source, Small);
        var (width, height) = (Width + (2 * Margin), Canvas.Height + (2 * Margin) - Gap);
        return Html.Of(
                $"""
                <svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}" role="img">
                <title>{_title}</title>
                <desc>{string.Join(' ', _verdict)}</desc>
                <rect width="{width}" height="{height}" fill="{Colours.White}"/>
                <g transform="translate({Margin} {Margin})" color="{Colours.Black}">{Html.Trusted($"{Canvas}")}{otherShapes}</g>
                </svg>

                """
            )
            .ToString();
    }
}
