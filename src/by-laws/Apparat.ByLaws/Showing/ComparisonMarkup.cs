namespace Apparat.ByLaws;

/// <summary>A <see cref="ComparisonPage"/> as a web page, and as Markdown for a pull request. Both have each sentence whole.</summary>
internal static class ComparisonMarkup
{
    private static readonly RedlineMarks InHtml = RedlineMarks.Tags(HtmlFragments.Escape);
    private static readonly RedlineMarks InMarkdown = RedlineMarks.Tags(MarkdownFindings.Cell);

    /// <summary>A file to forward. It has no scripts and loads nothing.</summary>
    public static string Page(ComparisonPage page) =>
        ReviewPage.Whole(page.Title, $"<h1>What the proposal would change</h1>\n{Html(page)}", "comparison.css");

    public static string Html(ComparisonPage page)
    {
        var safe = InHtml.Escape;
        string[] blocks =
        [
            .. page.Alerts.Select(alert => $"<p class=\"first\">{safe(alert)}</p>"),
            $"<p class=\"versions\">{safe($"{page.Title}. {page.Summary}")}</p>",
            .. page.FirstLists.Select(List),
            .. page.Groups.Select(group => $"<h2>{group.Title}</h2>{Clauses(group)}"),
            page.Minor is { } minor ? $"<details><summary>{minor.TitleWithCount}</summary>{Clauses(minor)}</details>" : "",
            .. page.LastLists.Select(List),
        ];
        return $"<div class=\"comparison\">\n{string.Join('\n', blocks)}</div>";

        string List(PageList list) => $"<h2>{list.Title}</h2><ul>{string.Concat(list.Items.Select(item => $"<li>{safe(item)}</li>"))}</ul>";

        string Clauses(PageGroup group) =>
            string.Concat(
                group.Clauses.Select(clause => $"<p class=\"redline\"><cite>{safe(clause.Citation)}</cite> {InHtml.Write(clause)}</p>\n")
            );
    }

    public static string Markdown(ComparisonPage page)
    {
        var safe = InMarkdown.Escape;
        string[] blocks =
        [
            $"## {safe(page.Title)}",
            .. page.Alerts.Select(alert => $"> **{safe(alert)}**"),
            page.Summary,
            .. page.FirstLists.Select(List),
            .. page.Groups.Select(group => $"### {group.Title}\n\n{Clauses(group)}"),
            page.Minor is { } minor ? $"<details><summary>{minor.TitleWithCount}</summary>\n\n{Clauses(minor)}\n\n</details>" : "",
            .. page.LastLists.Select(List),
        ];
        return $"{string.Join("\n\n", blocks.Where(block => block.Length > 0))}\n\n";

        string List(PageList list) => $"### {list.Title}\n\n{string.Join('\n', list.Items.Select(item => $"- {safe(item)}"))}";

        string Clauses(PageGroup group) =>
            string.Join('\n', group.Clauses.Select(clause => $"- **{safe(clause.Citation)}**: {InMarkdown.Write(clause)}"));
    }
}
