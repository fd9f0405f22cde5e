using AngleSharp.Dom;
using AngleSharp.Html.Parser;

namespace Apparat.Files;

/// <summary>Parses a web page. No script runs and nothing is fetched.</summary>
/// <remarks>A field of the parser's types here would make a browser download that library for every Markdown file.</remarks>
internal static class HtmlFormat
{
    private const int MostElements = 400_000;
    private const int MostNamed = 5;

    public static void Read(string text, ExtractedLineCollector into) =>
        Read(text, into, new(into.Cancel), TextAppearance.Plain, firstLine: 1);

    /// <summary>Reads a piece of HTML inside another file.</summary>
    public static void Read(string text, ExtractedLineCollector into, HtmlStyles styles, TextAppearance look, int firstLine)
    {
        var count = 0;
        IElement? last = null;
        var options = new HtmlParserOptions
        {
            IsKeepingSourceReferences = true,
            // Parsing takes quadratic time in the depth, so the limit has to apply while it goes on.
            OnCreated = (element, _) =>
            {
                into.Cancel.ThrowIfCancellationRequested();
                if (++count > MostElements)
                    throw into.TooLong();
                if (last is not null && last.GetAncestors().Skip(ExtractedLineCollector.MostDepth).Any())
                    throw into.TooDeep();
                last = element;
            },
        };
        using var page = new HtmlParser(options).ParseDocument(text);
        foreach (var sheet in page.GetElementsByTagName("style"))
        {
            if (!styles.Add(sheet.TextContent, sheet.GetAttribute("media")))
                into.Tell("The page crosses out words in a way that Apparat cannot follow. Check that none were read as rules.");
        }
        if (
            page.All.Where(styles.MayBeReplacedFigure).Select(figure => $"\"{figure.TextContent.Trim()}\"").Take(MostNamed).ToList()
            is [_, ..] figures
        )
            into.Tell(
                $"The page has a second figure beside {Writing.List(figures)}. Its styles may hide or cross out one of them, and Apparat has read both. Print the page to a PDF, and use that."
            );
        HtmlTextExtractor.Write(page, into, styles, look, firstLine);
    }
}
