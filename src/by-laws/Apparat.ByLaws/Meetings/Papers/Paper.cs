using System.Text;
using static Apparat.Files.HtmlFragments;

namespace Apparat.ByLaws;

internal enum PaperStyle
{
    Title,
    Subtitle,
    Heading,
    Text,

    /// <summary>The words of a motion.</summary>
    Wording,

    /// <summary>Text with room above it.</summary>
    Apart,
}

internal sealed record PaperLine(PaperStyle Style, string Text);

/// <summary>A notice or minutes, which can be saved for Word, for printing or as text.</summary>
internal sealed class Paper
{
    public List<PaperLine> Lines { get; } = [];

    public string Text =>
        string.Concat(
            Lines.Select(line =>
                line.Style switch
                {
                    PaperStyle.Heading or PaperStyle.Apart => $"\n{line.Text}\n",
                    PaperStyle.Subtitle => $"{line.Text}\n\n",
                    PaperStyle.Wording => $"    {line.Text}\n",
                    _ => $"{line.Text}\n",
                }
            )
        );

    /// <summary>Adds a paragraph for each line of a text, if there is one.</summary>
    public void Add(string? text, PaperStyle style = PaperStyle.Text) =>
        Lines.AddRange((text ?? "").Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => new PaperLine(style, line)));

    /// <summary>Adds one paragraph, if there is a value. Semicolons set its lines apart if those have commas, as names with the surname first do.</summary>
    public void Add(string label, string? value) =>
        Add(string.IsNullOrEmpty(value) ? null : $"{label}: {value.ReplaceLineEndings(value.Contains(',') ? "; " : ", ")}");

    /// <summary>In the format that the name of a file asks for.</summary>
    public byte[] For(string file) =>
        Path.GetExtension(file).ToLowerInvariant() switch
        {
            ".docx" => ToWord(),
            ".html" or ".htm" => Encoding.UTF8.GetBytes(ToHtml()),
            _ => Encoding.UTF8.GetBytes(Text),
        };

    private byte[] ToWord()
    {
        var word = new WordFile();
        Lines.ForEach(line => word.Add(LookOf(line.Style).InWord, line.Text));
        return word.ToBytes();
    }

    private string ToHtml()
    {
        var body =
            from line in Lines
            let tag = LookOf(line.Style).Tag
            select $"<{tag} class=\"{line.Style}\">{Escape(line.Text)}</{tag}>\n";
        return $"{Head(Lines[0].Text, "paper.css")}<article class=\"meeting-paper\">\n{string.Concat(body)}</article>\n</main>\n</body>\n</html>\n";
    }

    private static (WordFile.Style InWord, string Tag) LookOf(PaperStyle style) =>
        style switch
        {
            PaperStyle.Title => (WordFile.Style.Title, "h1"),
            PaperStyle.Subtitle => (WordFile.Style.Subtitle, "p"),
            PaperStyle.Heading => (WordFile.Style.Heading2, "h2"),
            PaperStyle.Wording => (WordFile.Style.Motion, "p"),
            PaperStyle.Apart => (WordFile.Style.Blank, "p"),
            _ => (WordFile.Style.Normal, "p"),
        };
}
