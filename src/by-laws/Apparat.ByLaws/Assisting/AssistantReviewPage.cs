namespace Apparat.ByLaws;

/// <summary>An assistant's review as a page to print. It says whose reading it is, and shows each sentence as the document has it.</summary>
internal static class AssistantReviewPage
{
    public static string Render(QuotableDocument document, string assistant, CheckedPoint[] points)
    {
        var title = document.Draft.Source.Document.Title;
        var marked = points.Count(point => point.Doubts.Any());
        var body = Html.Of(
            $"""
            <header><p class="level">An assistant's review of the rules</p><h1>{title}</h1>
            <p class="alert">This is the reading of an AI assistant ({assistant}). Apparat checked its quotations and sums, not its judgement. No person has confirmed it.</p>
            <p>It names {Writing.Count(points.Length, "weak point")}. {(
                marked > 0 ? $"In {marked} of them, † marks what the quotations do not bear out." : ""
            )} {document.Caveat}</p>
            </header>
            {Html.Each(points.Index(), point => Section(point.Index + 1, point.Item, document))}<footer>
            <p class="basis">{Path.GetFileName(
                document.File
            )} was read by Apparat {ProgramVersion.Program}. Each quotation is printed as the whole sentence that the document has. The assistant may have missed or misread a clause.</p>
            <p><b>{ByLawReview.NoLegalAdvice}</b></p>
            </footer>
            """
        );
        return $"{HtmlFragments.Head($"Assistant's review: {title}", "review.css")}{body}\n</main>\n</body>\n</html>\n";
    }

    private static Html Section(int number, CheckedPoint point, QuotableDocument document) =>
        Html.In(
            point.Severity switch
            {
                "grave" => "section.error",
                "serious" => "section.warning",
                _ => "section",
            },
            Html.Of($"<h2>{number}. {Marked(point.Title)} <span class=\"level\">{point.Severity}</span></h2>\n"),
            Html.In("p", Marked(point.Story)),
            Html.Each(point.Quotations.DistinctBy(quotation => quotation.Text), quotation =>
                Html.Of(
                    $"<blockquote><cite>{Writing.Capital(new RuleCiter(document.Rules).Cite(quotation.Sentences[0]))}</cite> “{Html.Verbatim(quotation.Text)}”</blockquote>\n"
                )
            ),
            point.Count is { } count
                ? Line(
                    "Sums",
                    [.. count.Tests.Select(test => test.Sum + (test.Doubt is null ? "" : "†")), count.Verdict ?? "", .. point.Notes]
                )
                : null,
            Line("Numbers supplied by the assistant", point.Facts is [] ? [] : [$"{string.Join(", ", point.Facts)}."]),
            Line("† The assistant's reading", [.. point.Doubts]),
            Html.If(point.Fix is not null, $"<p class=\"motion\"><b>The assistant suggests (not checked):</b> {point.Fix}</p>\n")
        );

    private static Html? Line(string label, string[] sentences) =>
        Html.If(sentences.Length > 0, $"<p><b>{label}:</b> {string.Join(' ', sentences)}</p>\n");

    private static Html Marked(TextWithFlaggedFigures words)
    {
        var done = 0;
        var marked = Html.Each(words.Marks, mark =>
            Html.Of(
                $"{Html.Verbatim(words.Text[done..mark.Start])}<mark>{Html.Verbatim(words.Text[mark.Start..(done = mark.End.Value)])}†</mark>"
            )
        );
        return Html.Of($"{marked}{Html.Verbatim(words.Text[done..])}");
    }
}
