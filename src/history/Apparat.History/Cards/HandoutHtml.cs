namespace Apparat.History;

/// <summary>Draws a sheet, for saved pages and the web site.</summary>
internal static class HandoutHtml
{
    public static Html Of(Handout sheet) =>
        $"<article class=\"sheet\">\n<h2>{sheet.Title}</h2>\n<p class=\"question\">{sheet.Question}</p>\n{Html.Each(sheet.Parts, Part)}</article>\n";

    private static Html Part(HandoutPart part) =>
        $"<div class=\"part\">\n<h3>{part.Heading}</h3>\n{Html.Each(part.Lines, PictureElements.Line)}{Html.If(!part.Rows.IsEmpty, Table(part))}{Html.Each(part.Prompts, p => $"<p class=\"prompt\">{p}</p>\n")}</div>\n";

    private static Html Table(HandoutPart part)
    {
        var head = Html.Each(part.Columns, c => $"<th scope=\"col\">{c}</th>");
        var rows = Html.Each(part.Rows, row =>
            $"<tr>{Html.Each(row.Zip(part.Columns), c => $"<td data-label=\"{c.Second}\">{Html.Each(c.First, PictureElements.Line)}</td>")}</tr>\n"
        );
        return $"<table>\n<thead><tr>{head}</tr></thead>\n<tbody>\n{rows}</tbody>\n</table>\n";
    }
}
