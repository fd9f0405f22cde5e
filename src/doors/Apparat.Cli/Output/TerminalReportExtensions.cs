namespace Apparat.Cli;

/// <summary>Reports on standard output: with ruled tables on a terminal, as plain text elsewhere and where colour is not wanted.</summary>
internal static class TerminalReportExtensions
{
    public static void Show(this Terminal terminal, Report report)
    {
        if (terminal.IsPlain)
            terminal.Data(terminal.Render(report));
        else
            new ColourReportRenderer(terminal.Output).Draw(report);
    }

    public static string Render(this Terminal terminal, Report report) => TextRenderer.Render(report, terminal.Fit(TextRenderer.Usual));

    /// <summary>Each with an empty line after it.</summary>
    public static void Paragraphs(this Terminal terminal, IEnumerable<string> paragraphs)
    {
        foreach (var paragraph in paragraphs.Where(text => text.Length > 0))
            terminal.Data($"{string.Join('\n', Writing.Lines(paragraph, terminal.Fit(TextRenderer.Usual)))}\n\n");
    }
}
