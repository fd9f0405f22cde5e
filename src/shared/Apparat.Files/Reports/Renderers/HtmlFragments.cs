using System.Text;

namespace Apparat.Files;

/// <summary>Text safe in HTML and SVG.</summary>
internal static class HtmlFragments
{
    // Texts of more letters get room of their own where tables scroll sideways; a few letters are not broken.
    private const int Short = 16;
    private const int Middling = 24;
    private const int Long = 70;

    /// <summary>The opening of a cell, with its class by what it holds.</summary>
    public static string Open(string text, bool isRow, bool isNumber) =>
        isRow ? (text.Length > Long ? "<th scope=\"row\" class=\"long\">" : "<th scope=\"row\">")
        : isNumber ? "<td class=\"n\">"
        : text.Length > Long ? "<td class=\"long\">"
        : text.Length > Middling ? "<td class=\"middling\">"
        : text.Length is > 0 and <= Short ? "<td class=\"short\">"
        : "<td>";

    /// <summary>The text with the signs of print: curved quotation marks, the apostrophe, a minus that is longer than a hyphen.</summary>
    public static string Typeset(string text)
    {
        var set = new StringBuilder(text.Length);
        for (var i = 0; i < text.Length; i++)
        {
            var opens = i == 0 || text[i - 1] is ' ' or '(' or '[' or '\n';
            set.Append(
                text[i] switch
                {
                    '"' => opens ? '\u201C' : '\u201D',
                    '\'' => opens ? '\u2018' : '\u2019',
                    '-' when opens && i + 1 < text.Length && char.IsAsciiDigit(text[i + 1]) => '\u2212',
                    var c => c,
                }
            );
        }
        return set.ToString();
    }

    /// <summary>The text with its special signs written out; signs that XML does not allow are left out.</summary>
    public static string Escape(string text)
    {
        var safe = new StringBuilder(text.Length);
        foreach (var c in text)
        {
            safe.Append(
                c switch
                {
                    '&' => "&amp;",
                    '<' => "&lt;",
                    '>' => "&gt;",
                    '"' => "&quot;",
                    '\'' => "&#39;",
                    < ' ' and not ('\n' or '\t') => "",
                    '\uFFFE' or '\uFFFF' => "",
                    _ => c.ToString(),
                }
            );
        }
        return safe.ToString();
    }

    /// <summary>Text for a page: typeset and escaped.</summary>
    public static string Text(string text) => Escape(Typeset(text));

    /// <summary>Style sheets from the folder <c>Styles</c>, one after another.</summary>
    public static string Styles(params IEnumerable<string> names) =>
        string.Concat(names.Select(name => EmbeddedText.Of(typeof(HtmlFragments), name)));

    /// <summary>A page up to where its content begins.</summary>
    public static string Head(string title, params IEnumerable<string> styleSheets) =>
        "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\"/>\n"
        + "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"/>\n<meta name=\"generator\" content=\"Apparat\"/>\n"
        + $"<title>{Text(title)}</title>\n<style>\n{Styles(styleSheets)}</style>\n</head>\n<body>\n<main>\n";

    /// <summary>A page up to the end of its header.</summary>
    public static string Opening(string title, IEnumerable<string> lead, params IEnumerable<string> styleSheets) =>
        Head(title, styleSheets)
        + $"<header>\n<h1>{Text(title)}</h1>\n<div class=\"lead\">\n{string.Concat(lead.Select(line => $"<p>{Text(line)}</p>\n"))}</div>\n</header>\n";

    public static string Footer(IEnumerable<string> colophon) =>
        $"<footer>\n{string.Concat(colophon.Select(line => $"<p>{Escape(line)}</p>\n"))}</footer>\n</main>\n";

    public static string Aside(Callout callout, string name) =>
        $"<aside class=\"{callout.Kind.ToString().ToLowerInvariant()}\"><b>{name}</b><p>{Text(callout.Text)}</p>"
        + $"{(callout.More.Length > 0 ? $"<p class=\"more\">{Text(callout.More)}</p>" : "")}</aside>\n";

    /// <summary>The caption stands outside the part that scrolls sideways on a phone. A table without one is labelled by its name.</summary>
    public static string Table(Table table, int number, string name, Func<Cell, TableColumn, string> content)
    {
        var id = Invariant($"t{number}");
        var (caption, label) =
            table.Caption.Length > 0
                ? ($"<p class=\"caption\" id=\"{id}\">{Text(table.Caption)}</p>\n", $"aria-labelledby=\"{id}\"")
                : ("", $"aria-label=\"{Text(name)}\"");
        var head = table.Columns.Select(c => $"<th scope=\"col\"{(c.IsNumber ? " class=\"n\"" : "")}>{Text(c.Heading)}</th>");
        var rows = table.Rows.Select(row => $"<tr>{string.Concat(row.Select(CellAt))}</tr>\n");
        return $"<div class=\"table\">\n{caption}<div class=\"scroll\" tabindex=\"0\" role=\"region\" {label}>\n<table>\n"
            + $"<thead><tr>{string.Concat(head)}</tr></thead>\n<tbody>\n{string.Concat(rows)}</tbody>\n</table>\n</div>\n</div>\n";

        string CellAt(Cell cell, int i) =>
            Open(cell.Text, isRow: i == 0, table.Columns[i].IsNumber) + content(cell, table.Columns[i]) + (i == 0 ? "</th>" : "</td>");
    }
}
