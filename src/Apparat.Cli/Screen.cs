using Apparat.Reporting;

namespace Apparat.Cli;

/// <summary>Reports on standard output: with ruled tables on a terminal, as plain text elsewhere and where colour is not wanted.</summary>
internal static class Screen
{
    public static void Show(this Terminal terminal, Report report)
    {
        if (terminal.IsPlain)
            terminal.Data(terminal.Render(report));
        else
            new RuledReport(terminal.Output).Draw(report);
    }

    public static string Render(this Terminal terminal, Report report) => TextRenderer.Render(report, terminal.Fit(TextRenderer.Usual));
}
