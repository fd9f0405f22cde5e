using Apparat.Linting;
using Apparat.Reporting.Renderers;
using Apparat.Reporting.Reviews;

namespace Apparat.Showing;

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
            .. page.Lists.Select(list =>
                $"<h2>{list.Title}</h2><ul>{string.Concat(list.Items.Select(item => $"<li>{safe(item)}</li>"))}</ul>"
            ),
            .. page.Topics.Select(topic => $"<h2>{topic.Title}</h2>{Clauses(topic)}"),
            page.Minor is { } minor ? $"<details><summary>{minor.TitleWithCount}</summary>{Clauses(minor)}</details>" : "",
        ];
        return $"<div class=\"comparison\">\n{string.Join('\n', blocks)}</div>";

        string Clauses(PageTopic topic) =>
            string.Concat(
                topic.Clauses.Select(clause => $"<p class=\"redline\"><cite>{safe(clause.Citation)}</cite> {InHtml.Write(clause)}</p>\n")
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
            .. page.Lists.Select(list => $"### {list.Title}\n\n{string.Join('\n', list.Items.Select(item => $"- {safe(item)}"))}"),
            .. page.Topics.Select(topic => $"### {topic.Title}\n\n{Clauses(topic)}"),
            page.Minor is { } minor ? $"<details><summary>{minor.TitleWithCount}</summary>\n\n{Clauses(minor)}\n\n</details>" : "",
        ];
        return $"{string.Join("\n\n", blocks).TrimEnd()}\n\n";

        string Clauses(PageTopic topic) =>
            string.Join('\n', topic.Clauses.Select(clause => $"- **{safe(clause.Citation)}**: {InMarkdown.Write(clause)}"));
    }
}
