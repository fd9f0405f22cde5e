using System.Text;
using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>
/// A report as one page that needs nothing else: no script, no request; legible on a phone, in print, in grey and read aloud. Every chart is
/// drawn for the width of a page and again for a phone, and carries its numbers as a table.
/// </summary>
public static partial class HtmlRenderer
{
    /// <summary>Renders a report.</summary>
    public static string Render(Report report)
    {
        ArgumentNullException.ThrowIfNull(report);
        return new Writer(drawsCharts: true).Page(report);
    }

    /// <summary>Sections that open one by one.</summary>
    internal static string Folded(IEnumerable<Section> sections, bool isInFull)
    {
        var writer = new Writer(drawsCharts: isInFull);
        return string.Concat(
            sections.Select(s =>
                $"<details id=\"{E(s.Id)}\"{(isInFull ? " open" : "")}><summary>{E(s.Heading)}</summary>\n{string.Concat(s.Blocks.Select(writer.Render))}</details>\n"
            )
        );
    }

    /// <param name="drawsCharts">False to show charts as their tables.</param>
    private sealed partial class Writer(bool drawsCharts)
    {
        private int _charts;
        private int _tables;

        public string Page(Report report)
        {
            var page = new StringBuilder(HtmlFragments.Opening(report.Title, report.Lead, "page.css"));
            page.Append("<nav aria-label=\"Contents\"><details><summary>Contents</summary>\n<ol>\n");
            foreach (var section in report.Sections)
                page.Append("<li><a href=\"#").Append(E(section.Id)).Append("\">").Append(E(section.Heading)).Append("</a></li>\n");
            page.Append("</ol></details></nav>\n");
            foreach (var section in report.Sections)
            {
                page.Append("<section id=\"").Append(E(section.Id)).Append("\">\n<h2>").Append(E(section.Heading)).Append("</h2>\n");
                foreach (var block in section.Blocks)
                    page.Append(Render(block));
                page.Append("</section>\n");
            }
            return page.Append(HtmlFragments.Footer(report.Colophon)).Append("</body>\n</html>\n").ToString();
        }

        public string Render(ReportBlock block) =>
            block switch
            {
                Paragraph p => $"<p>{E(p.Text)}</p>\n",
                Items items => $"<ul>\n{string.Concat(items.Texts.Select(t => $"<li>{E(t)}</li>\n"))}</ul>\n",
                Callout c => HtmlFragments.Aside(c, Name(c.Kind)),
                Folded f =>
                    $"<details{(f.Printed ? " class=\"printed\"" : "")}><summary>{E(f.Summary)}</summary>\n{string.Concat(f.Blocks.Select(Render))}</details>\n",
                Table t => Render(t),
                Chart c => Render(c),
            };

        private string Render(Chart chart)
        {
            if (!drawsCharts)
                return Render(chart.Data);
            _charts++;
            var wide = Invariant($"c{_charts}w");
            var narrow = Invariant($"c{_charts}n");
            return $"<figure>\n<figcaption>{E(chart.Title)}</figcaption>\n<div class=\"wide\">{ChartPress.Draw(chart, ChartPress.Wide, wide)}</div>\n<div class=\"narrow\">{ChartPress.Draw(chart, ChartPress.Narrow, narrow)}</div>\n"
                + $"<details class=\"numbers\"><summary>As a table</summary>\n{Render(chart.Data with { Caption = "" }, chart.Title)}</details>\n</figure>\n";
        }

        private string Render(Table table, string name = "") => HtmlFragments.Table(table, ++_tables, name, (cell, _) => Number(cell));

        // A date is not broken at its hyphens.
        [GeneratedRegex(@"\b[0-9]{4}-[0-9]{2}(?:-[0-9]{2})?\b", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
        private static partial Regex Day();

        // An interval is quieter than its number.
        private static string Number(Cell cell)
        {
            var at = cell.Value is null ? -1 : cell.Text.IndexOf(" (", StringComparison.Ordinal);
            return at < 0
                ? Day().Replace(E(cell.Text), "<span class=\"day\">$0</span>")
                : $"{E(cell.Text[..at])} <i>{E(cell.Text[(at + 1)..])}</i>";
        }
    }

    private static string Name(CalloutKind kind) =>
        kind switch
        {
            CalloutKind.Scope => "Outside the question",
            CalloutKind.Prior => "How to read the numbers",
            _ => "Caution",
        };

    private static string E(string text) => HtmlFragments.Text(text);
}
