namespace Apparat.Vocabulary;

/// <summary>A direction on an issue.</summary>
internal enum ShiftDirection
{
    /// <summary>Towards 1.</summary>
    Up,

    /// <summary>Towards -1.</summary>
    Down,
}

/// <summary>
/// News from outside moves opinion on an issue up (towards 1) or down (towards -1), by the same amount in every camp (Page and Shapiro 1992).
/// Faction leaders find their own view confirmed, and move as far away from their mean (Lord, Ross and Lepper 1979).
/// </summary>
[Sentence("opinion on {issue} shifts {direction}", Example = "opinion on Market or plan shifts up")]
internal sealed record OpinionShifts(IssueId Issue, ShiftDirection Direction) : Happening, INewsOnAnIssue
{
    /// <summary>How far opinion moves; an issue runs from -1 to 1.</summary>
    public Parameter Distance { get; init; } =
        new("opinion_shift", new Uniform(0.1, 0.5), "positions", "how far news from outside moves opinion on an issue", "declared");

    public override void Happen(WorldView now, WorldEdit edit) => edit.ShiftOpinion(Issue, Distance, Direction == ShiftDirection.Up);
}
