namespace Apparat.Runs;

/// <summary>Where a page shows the moving picture. Its script, watch.js, is bundled from the site's own component.</summary>
internal static class MovingPicture
{
    /// <summary>The site draws into this.</summary>
    public static Html Place => Html.Trusted("<div id=\"part-watch\"></div>\n");

    /// <summary>The place, with the script and all that it draws.</summary>
    /// <param name="json">Its less-than signs are escaped, so that nothing in it can end its element.</param>
    public static Html Saved(string json) =>
        Html.Trusted(
            $"{Place}<noscript><p>The moving picture needs JavaScript.</p></noscript>\n"
                + $"<script type=\"application/json\" id=\"watch-view\">{json.Replace("<", "\\u003C", StringComparison.Ordinal)}</script>\n"
                + $"<script>\n{EmbeddedText.Of(typeof(MovingPicture), "watch.js")}</script>\n"
        );

    /// <summary>A page with nothing else.</summary>
    public static string Document(string title, Html picture) =>
        HtmlFragments.Head(title, "saved-answer.css", "answer.css", "watch.css")
        + $"{Html.In("article.answer-page", Html.In("header", Html.In("h1", $"{title}"), picture))}</main>\n</body>\n</html>\n";
}
