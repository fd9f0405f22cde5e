namespace Apparat.Runs;

/// <summary>A finding as a heading, a few words on it, and its picture.</summary>
internal sealed record PagePart(string Id, string Heading, string Text, Html? Picture)
{
    /// <summary>The line beneath the picture.</summary>
    public string Source { get; init; } = "";

    /// <summary>Whether only its heading shows at first.</summary>
    public bool IsFolded { get; init; }
}

/// <summary>An answer on one scrolling page. The saved file and the web site show this same markup, with answer.css.</summary>
/// <param name="Report">Its lead opens the page, and begins with the verdict. Its sections are the method, which is closed.</param>
/// <param name="Parts">What stands between.</param>
internal sealed record AnswerPage(Report Report, ImmutableArray<PagePart> Parts)
{
    /// <summary>Whether the method is open and has its charts. Else they are tables, which take a tenth of the room.</summary>
    public bool IsInFull { get; init; }

    /// <summary>Parts that open the method, each of them closed.</summary>
    public ImmutableArray<PagePart> MethodParts { get; init; } = [];

    /// <summary>The place of the moving picture, right below the verdict; null if the scenario has none.</summary>
    public Html? MovingPicture { get; init; }

    /// <summary>What follows that.</summary>
    public Html? FirstPicture { get; init; }

    /// <summary>The class with the colour of the person whom it is about; empty if there is none.</summary>
    public string Colour { get; init; } = "";

    /// <summary>The part of a paragraph that says what to type or press, which a print leaves out; empty if there is none.</summary>
    public Func<string, string> AdviceIn { get; init; } = _ => "";

    /// <summary>The site allows no script and no style attribute in it.</summary>
    public Html Article =>
        Html.In(
            $"article.answer-page {Colour}".TrimEnd(),
            Html.In(
                "header",
                $"<h1>{Report.Title}</h1>\n",
                Html.In("p.verdict", $"{Report.Lead[0]}"),
                MovingPicture,
                FirstPicture,
                Html.Each(Report.Lead.Skip(1), Paragraph)
            ),
            Html.Each(Parts, Part),
            $"<details id=\"part-method\" class=\"method\"{(IsInFull ? " open" : "")}><summary><h2>Method and sources</h2></summary>\n",
            Html.Each(MethodParts, part => Part(part with { IsFolded = !IsInFull })),
            Html.Trusted(HtmlRenderer.Folded(Report.Sections, IsInFull)),
            Html.In("div.colophon", Html.Each(Report.Colophon, line => Html.In("p", Html.Verbatim(line)))),
            $"</details>\n"
        );

    public string Document =>
        $"{HtmlFragments.Head(Report.Title, "saved-answer.css", "answer.css", "ring.css", "case-story.css", "supporters.css", "sheets.css", "watch.css")}{Article}</main>\n</body>\n</html>\n";

    /// <summary>A paragraph that opens with a question has that in bold.</summary>
    private Html Paragraph(string text) =>
        text.Split("? ", 2) is [var question, var answer] && !question.Contains('.')
            ? Html.Of($"<p><b>{question}?</b> {WithAdvice(answer)}</p>\n")
            : Html.Of($"<p>{WithAdvice(text)}</p>\n");

    private Html WithAdvice(string text) =>
        AdviceIn(text) is [_, ..] advice && text.Split(advice, 2) is [var before, var after]
            ? Html.Of($"{before}<span class=\"on-screen\">{advice}</span>{after}")
            : Html.Of($"{text}");

    private Html Part(PagePart part)
    {
        Html content =
            $"{Html.If(part.Text.Length > 0, Paragraph(part.Text))}{part.Picture}{Html.If(part.Source.Length > 0, Html.In("cite", $"{part.Source}"))}";
        return part.IsFolded
            ? Html.Of($"<details id=\"part-{part.Id}\" class=\"more folded\"><summary>{part.Heading}</summary>\n{content}</details>\n")
            : Html.Of(
                $"<section id=\"part-{part.Id}\">\n{Html.If(part.Heading.Length > 0, Html.In("h2", $"{part.Heading}"))}{content}</section>\n"
            );
    }
}
