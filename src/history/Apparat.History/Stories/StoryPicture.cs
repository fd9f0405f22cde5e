namespace Apparat.History;

/// <summary>
/// A story on a page, one step at a time, each with one picture. Radio buttons choose the step and a check box switches the allies, so
/// case-story.css does all the work without a script. A print shows every step, with both counts.
/// </summary>
/// <param name="story">The steps.</param>
/// <param name="chain">It draws the circle.</param>
/// <param name="after">The address of what follows the last step.</param>
internal sealed class StoryPicture(CaseStory story, EvidenceChain chain, string after)
{
    public Html Figure =>
        Html.In(
            "div.case-story",
            Html.If(story.Summary.Length > 0, Html.In("p.gist", $"{story.Summary}")),
            $"<div class=\"days\" role=\"radiogroup\" aria-label=\"Steps of the story\">{Html.Each(story.Steps.Index(), Tab)}</div>\n",
            Html.In(
                "div.scenes",
                Html.Each(story.Steps.Index(), Scene),
                Html.If(
                    story.HasAllies,
                    $"<label class=\"turn\"><input type=\"checkbox\" role=\"switch\"/>If {story.Holder}’s allies had changed sides</label>\n"
                )
            )
        );

    private static Html Tab((int At, StoryDay Step) one) =>
        Html.In(
            "label",
            $"<input type=\"radio\" name=\"step\" id=\"step-{one.At + 1}\"{Html.If(one.At == 0, $" checked=\"checked\"")}/>",
            $"<span>{one.Step.Tab ?? one.Step.Label}</span>"
        );

    private static IEnumerable<SourcedText> Sides(LineUp table) =>
        from stance in table.Vote?.Stances ?? []
        where stance.Note.Length + stance.Source.Length > 0
        select new SourcedText(stance.Seat.Member.Name, stance.Note, stance.Source);

    private Html Scene((int At, StoryDay Step) one)
    {
        var (at, step) = one;
        return Html.In(
            step is { HasAllies: true, ShowsCircle: false } ? "div.scene allied" : "div.scene",
            Html.In(
                "div.tale",
                Html.In("p.period", $"{at + 1} of {story.Steps.Length}{(step.Period.Length > 0 ? " · " : "")}{step.Period}"),
                Html.In("h2", $"{step.Words.Heading}"),
                Html.Each(step.Paragraphs, paragraph => Html.In("p", $"{paragraph}")),
                Html.If(step.Words.Aside.Length > 0, Html.In("p.aside", $"{step.Words.Aside}")),
                Html.If(step.Words.Verdict.Length > 0, Html.In("p.weighed", $"{step.Words.Verdict}"))
            ),
            step.ShowsCircle ? chain.Circle(step.Figures) : new LineUpPicture(story, at).Figure,
            Onward(at + 1),
            Html.In("div.grounds", Grounds(step))
        );
    }

    // Figures for a circle that is not the step's picture are listed with its sources.
    private Html Grounds(StoryDay step)
    {
        ImmutableArray<SourcedText> grounds = step.ShowsCircle
            ? step.Rows
            : [.. chain.InWords(step.Figures), .. step.Rows, .. Sides(step.Table)];
        var sources = step.Words.Source.Length > 0 ? step.Words.Source : "Sources";
        return grounds.IsEmpty ? Html.In("cite", $"{step.Words.Source}") : PictureElements.Closed(sources, grounds);
    }

    // The labels are for a pointer. A keyboard has the arrow keys of the radio buttons.
    private Html Onward(int number)
    {
        var back = Html.If(number > 1, $"<label for=\"step-{number - 1}\" aria-hidden=\"true\">← Back</label>");
        var next =
            number < story.Steps.Length
                ? Html.Of($"<label class=\"forth\" for=\"step-{number + 1}\" aria-hidden=\"true\">Next →</label>")
                : Html.Of($"<a class=\"forth\" href=\"{after}\">Next →</a>");
        return $"<div class=\"onward\">{back}{next}</div>\n";
    }
}
