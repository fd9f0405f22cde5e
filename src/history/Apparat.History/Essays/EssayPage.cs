namespace Apparat.History;

/// <summary>A marked essay as a page to print and hand back.</summary>
internal static class EssayPage
{
    public static string Render(string title, MarkedEssay essay, Scenario scenario)
    {
        var (citing, number) = (new FactCitationWording(scenario, inFull: true), 0);
        var steps = Html.In("ol", Html.Each(essay.NextSteps, step => Html.Of($"<li>{step}</li>\n")));
        var differing = Html.In("ul", Html.Each(essay.Differing, sentence => Differences(sentence, citing)));
        var body = Html.Of(
            $"""
            <header><p class="level">{scenario.Name}</p><h1>{title}</h1>
            {Html.Each(essay.Notices.Prepend(essay.Summary), line => Html.Of($"<p>{line}</p>\n"))}</header>
            {Html.If(essay.Differing.Any(), $"<section><h2>{MarkedEssay.DifferingHeading}</h2>\n{differing}</section>\n")}{Html.If(!essay.NextSteps.IsEmpty, $"<section><h2>Next steps</h2>\n{steps}</section>\n")}<section><h2>Your text</h2>
            {Html.Each(
                essay.Paragraphs,
                paragraph => Paragraph([.. paragraph.Select(s => (s, s.Note is { } note ? $"{note.Sign}{++number}" : ""))], citing)
            )}</section>
            <footer><p class="basis">This is no grade. A mark can be a misreading, so compare it with the fact below it.</p></footer>
            """
        );
        return $"{HtmlFragments.Head(title, "review.css", "marked-essay.css")}{body}\n</main>\n</body>\n</html>\n";
    }

    private static Html Differences(MarkedSentence sentence, FactCitationWording citing) =>
        Html.Of(
            $"<li><q>{Html.Verbatim(sentence.Text)}</q>{Html.Each(sentence.Differences, one => Html.Of($"<br>Your essay has <mark>{Html.Verbatim(one.Written)}</mark>. The record has <mark>{one.Recorded}</mark>. {one.Question} {Cited(citing.Of(one.Fact))}"))}{Html.Each(sentence.Pronouns, taken => Html.Of($" {taken}"))}</li>\n"
        );

    private static Html Paragraph((MarkedSentence Sentence, string Label)[] sentences, FactCitationWording citing) =>
        Html.Of(
            $"{Html.In("p.written", Html.Each(sentences, one => Sentence(one.Sentence, one.Label)))}{Html.Each(sentences.Where(one => one.Label.Length > 0), one => Note(one.Sentence.Note!, one.Label, citing))}"
        );

    private static Html Sentence(MarkedSentence sentence, string label) =>
        sentence.Note is not { } note
            ? Html.Of($"{Html.Verbatim(sentence.Text)} ")
            : Html.Of($"<span class=\"{note.Style}\"><sup>{label}</sup>{Html.Verbatim(sentence.Text)}</span> ");

    private static Html Note(SentenceNote note, string label, FactCitationWording citing) =>
        Html.In(
            $"aside.{note.Style}",
            Html.Of($"<p><b>{label}</b> {note.Explanation}</p>\n"),
            Html.Each(note.Facts.Select(citing.Of), fact => Html.Of($"<p>{Cited(fact)}</p>\n"))
        );

    private static Html Cited(SourcedText fact) =>
        Html.Of($"{Html.If(fact.Lead.Length > 0, $"{fact.Lead}: ")}{fact.Text} <cite>[{fact.Source}]</cite>");
}
