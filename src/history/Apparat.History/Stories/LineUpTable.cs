namespace Apparat.History;

/// <summary>The line-ups of a story as a table, for the lesson and for programs.</summary>
internal sealed class LineUpTable(CaseStory story)
{
    private readonly ImmutableArray<StoryDay> _steps = story.Steps.RemoveAll(step => step.Table.Vote is null);

    /// <summary>The table and its footnote; nothing if no step has sides.</summary>
    public ImmutableArray<ReportBlock> Blocks =>
        _steps.IsEmpty ? []
        : story.HasAllies ? [Table, new Paragraph($"* If those allies had changed sides.{InTheDecidingBody()}")]
        : [Table];

    private Table Table
    {
        get
        {
            var columns = Columns().ToList();
            var rows = _steps.Select(step => Cell.Row([.. columns.Select(column => column.Cell(step))]));
            return new("", [.. columns.Select(column => new TableColumn(column.Heading))], [.. rows]);
        }
    }

    private static string Listed(IEnumerable<string> names) =>
        names.Count() > LineUpPicture.MostFaces ? Writing.Count(names.Count(), "member") : string.Join(", ", names.DefaultIfEmpty("none"));

    private IEnumerable<(string Heading, Func<StoryDay, string> Cell)> Columns()
    {
        yield return (_steps[0].Table.Body is [_, ..] body ? body : "when", step => step.Label);
        yield return (story.Means(LineUpPosition.Against), step => Listed(step.Table.NamesAt(LineUpPosition.Against)));
        if (story.HasAllies)
            yield return (story.Means(LineUpPosition.Ally), step => Listed(step.Table.NamesAt(LineUpPosition.Ally)));
        yield return (story.Means(LineUpPosition.With), OwnSide);
        yield return ("count", step => step.Table.Count.InShort);
        if (story.HasAllies)
            yield return ("switch*", step => step.HasAllies ? step.Table.Switched.Count.InShort : "");
    }

    // A side that has only grown is told by who joined it.
    private string OwnSide(StoryDay step)
    {
        var now = step.Table.NamesAt(LineUpPosition.With).ToList();
        var before = _steps.ElementAtOrDefault(_steps.IndexOf(step) - 1)?.Table.NamesAt(LineUpPosition.With).ToHashSet();
        return before is not null && before.IsProperSubsetOf(now)
            ? Invariant($"+ {Listed(now.Except(before))} (now {now.Count})")
            : Listed(now);
    }

    private string InTheDecidingBody()
    {
        var switched = _steps
            .Where(step => step.HasAllies && step.Deciders?.Vote is not null)
            .Select(step => step.Deciders!.Switched)
            .ToList();
        if (switched.Count == 0)
            return "";
        var counts = Writing.List(switched.Select(body => body.Named.Count.InShort));
        var rest = switched.TrueForAll(body => body.LeadsOnlyByPresumption)
            ? $" {Writing.Capital(story.Holder)} would have kept a majority there only with the members whose side no source gives."
            : "";
        return $" In the {switched[0].Body}, with the allies' followers moved too, the members whose side is known would split {counts}.{rest}";
    }
}
