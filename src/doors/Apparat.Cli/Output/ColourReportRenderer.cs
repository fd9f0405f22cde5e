using Spectre.Console;
using Paragraph = Apparat.Files.Paragraph;
using Table = Apparat.Files.Table;

namespace Apparat.Cli;

/// <summary>Draws a report on a screen, with colour and ruled tables.</summary>
internal sealed class ColourReportRenderer(TextWriter screen)
{
    private readonly IAnsiConsole _console = AnsiConsole.Create(new() { Out = new AnsiConsoleOutput(screen) });

    public void Draw(Report report)
    {
        Line("bold", report.Title);
        foreach (var line in report.Lead)
            Line("", line);
        foreach (var section in report.Sections)
        {
            _console.WriteLine();
            Line("bold", section.Heading);
            foreach (var block in section.Blocks)
                Draw(block);
        }
        _console.WriteLine();
        foreach (var line in report.Colophon)
            Line("dim", line);
    }

    private void Draw(ReportBlock block)
    {
        Action draw = block switch
        {
            Paragraph paragraph => () => Line("", paragraph.Text),
            Items items => () => Draw(items),
            Callout callout => () => _console.MarkupLine($"[yellow]{Text(callout.Text)}[/] {Text(callout.More)}"),
            Folded folded => () => Draw(folded),
            Table table => () => Draw(table),
            Chart chart => () => Draw(chart.Data with { Caption = chart.Title }),
        };
        draw();
    }

    private void Draw(Items items)
    {
        foreach (var item in items.Texts)
            Line("", $"- {item}");
    }

    private void Draw(Folded folded)
    {
        Line("", folded.Summary);
        foreach (var inner in folded.Blocks)
            Draw(inner);
    }

    private void Draw(Table table)
    {
        Line("dim", table.Caption);
        var ruled = new Spectre.Console.Table { Border = TableBorder.Rounded };
        foreach (var column in table.Columns)
            ruled.AddColumn(
                new Spectre.Console.TableColumn(Text(column.Heading))
                {
                    Alignment = column.IsNumber ? Justify.Right : Justify.Left,
                    NoWrap = column.IsNumber,
                }
            );
        foreach (var row in table.Rows)
            ruled.AddRow([.. row.Select(c => Text(c.Text))]);
        _console.Write(ruled);
    }

    private void Line(string style, string text) => _console.MarkupLine(style.Length == 0 ? Text(text) : $"[{style}]{Text(text)}[/]");

    private static string Text(string text) => Markup.Escape(Terminal.Clean(text));
}
