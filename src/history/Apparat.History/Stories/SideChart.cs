namespace Apparat.History;

/// <summary>The line-ups of a story for a terminal, with a sign for each member who took a side.</summary>
internal sealed class SideChart(CaseStory story)
{
    private const string Gap = "   ";

    // With less room than this, a caption goes below its signs.
    private const int NarrowestCaption = 30;

    private static readonly (LineUpPosition Position, char Sign)[] Signs =
    [
        (LineUpPosition.With, '●'),
        (LineUpPosition.Ally, '○'),
        (LineUpPosition.Against, '×'),
    ];

    /// <summary>The steps that the author gave a caption. A story with neither captions nor chapters shows all that have sides.</summary>
    private IEnumerable<StoryDay> Steps => story.Steps.Where(step => step.Table.Vote is not null && (step.Sides.Length > 0 || IsPlain));

    private bool IsPlain => story.Steps.All(step => step is { Sides: "", Chapter: "" });

    /// <summary>The whole chart under its title. None if no step has sides.</summary>
    public IEnumerable<string> Lines(int width) =>
        Steps.Any()
            ?
            [
                .. Writing.Lines(story.SidesTitle.Length > 0 ? story.SidesTitle : Title(), width),
                .. Key(width),
                .. Steps.SelectMany(step => Row(step, When, width)),
            ]
            : [];

    /// <summary>The row of one step, if it has one. The key follows the first row of the story.</summary>
    public IEnumerable<string> Lines(StoryDay step, int width) =>
        !Steps.Contains(step) ? []
        : step == Steps.First() ? [.. Row(step, BodyAndWhen, width), .. Key(width)]
        : Row(step, BodyAndWhen, width);

    // The columns are as wide as the whole story needs.
    private IEnumerable<string> Row(StoryDay step, Func<StoryDay, string> label, int width)
    {
        var (labelWidth, signsWidth) = (Steps.Max(any => label(any).Length), Steps.Max(any => SignsOf(any.Table).Length));
        var start = $"{label(step).PadRight(labelWidth)}{Gap}{SignsOf(step.Table).PadRight(signsWidth)}{Gap}";
        return width - start.Length < NarrowestCaption
            ? Writing.Lines(Caption(step), width, Gap, Gap).Prepend(start.TrimEnd())
            : Writing.Lines(Caption(step), width, start, new string(' ', start.Length));
    }

    private static string BodyAndWhen(StoryDay step) => step.Table.Body is [_, ..] body ? $"{body}, {When(step)}" : When(step);

    private static string When(StoryDay step) => step.Label == StoryDay.MonthOf(step.Day) ? DateText.MonthOf(step.Day) : step.Label;

    private static string SignsOf(LineUp table)
    {
        var groups = Signs.Select(one => (one.Sign, Count: table.At(one.Position).Count())).Where(group => group.Count > 0);
        return table.Seats.Length > LineUpPicture.MostFaces
            ? string.Join(Gap, groups.Select(group => Invariant($"{group.Sign} {group.Count}")))
            : string.Join(' ', groups.SelectMany(group => Enumerable.Repeat(group.Sign, group.Count)));
    }

    private static string Caption(StoryDay step) =>
        step.Sides.Length > 0 ? step.Sides
        : step.Table.NamesAt(LineUpPosition.Against).ToList() is { Count: > 0 and <= LineUpPicture.MostFaces } opponents
            ? $"against {Writing.List(opponents)}"
        : step.Table.Vote!.Title;

    private string Title() => Steps.First().Table.Body is [_, ..] body ? $"Sides in the {body}" : "Sides";

    private IEnumerable<string> Key(int width)
    {
        var entries = Signs
            .Where(one => Steps.Any(step => step.Table.At(one.Position).Any()))
            .Select(one => $"{one.Sign} {Means(one.Position)}")
            .ToList();
        return string.Join(Gap, entries) is var line && line.Length <= width ? [line] : entries;
    }

    private string Means(LineUpPosition position) =>
        position switch
        {
            LineUpPosition.With when story.HasAllies && story.Steps[^1].Day != Vote.Undated => Invariant(
                $"{story.Holder} and those still allies in {story.Steps[^1].Day.Year}"
            ),
            LineUpPosition.With => $"{story.Holder}'s side",
            LineUpPosition.Ally => $"allies whom {story.Holder} later defeated",
            _ => "opponents",
        };
}
