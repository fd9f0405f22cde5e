namespace Apparat.Files;

/// <summary>The elements that stand on lines of their own. By the parsing rules of HTML, each also ends a paragraph that was left open.</summary>
internal static class HtmlBlocks
{
    private static readonly HashSet<string> Names = WordScanner.Set(
        "address article aside blockquote center dd details dialog dir div dl dt fieldset figcaption figure footer form h1 h2 h3 h4 h5 h6 "
            + "header hgroup hr li main menu nav ol p pre search section summary table ul"
    );

    public static bool Has(string tag) => Names.Contains(tag);
}
