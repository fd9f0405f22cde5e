namespace Apparat.Site;

/// <summary>All that the moving picture needs to play a first pair. A saved page has no more than this.</summary>
/// <param name="Stage">What the runs share.</param>
/// <param name="Faces">The portrait of each leader, as markup.</param>
/// <param name="Real">What really happened.</param>
/// <param name="Opening">The sentence of the first month.</param>
/// <param name="Basis">Where the runs start, and what winning means.</param>
/// <param name="Scope">How far to trust the picture: that the answer overrules it, or that a scenario without a record is invented.</param>
/// <param name="Picked">Why the pair's run was picked as close to the record; empty if it was not.</param>
/// <param name="Lacks">The facts that were checked, and that this run lacks; empty if there are none.</param>
/// <param name="Corrections">For each month in which that run, unchanged, departs from the record: what really happened.</param>
/// <param name="Pair">The first pair.</param>
/// <param name="Fates">By version: how all its runs end for the holder.</param>
internal sealed record WatchView(
    Stage Stage,
    string[] Faces,
    RealEvent[] Real,
    string Opening,
    string Basis,
    string Scope,
    string Picked,
    string Lacks,
    RealEvent[] Corrections,
    RunPair Pair,
    Dictionary<string, RunTally> Fates
);

/// <summary>In how many runs the holder wins, still has a seat or is out. The shares are worded as beside the answer's bars.</summary>
internal sealed record RunTally(int Runs, int Wins, int Losses, string Won, string Seated, string Lost)
{
    public static RunTally Of(OutcomeBar bar)
    {
        var (runs, wins, losses) = (bar.Wins.OutOf, bar.Wins.Count, bar.Losses?.Count ?? 0);
        return new(runs, wins, losses, Percent(wins), Percent(runs - wins - losses), Percent(losses));

        string Percent(int count) => CardResultsWording.Percent(new Frequency(count, runs).Share);
    }
}

/// <summary>A change as the picture names it.</summary>
/// <param name="Title">In a few words.</param>
/// <param name="Says">How it is played, or why it cannot be.</param>
/// <param name="Instead">Of a what-if that cannot be played: some that can.</param>
/// <param name="Words">As <c>--with</c> takes it.</param>
/// <param name="Before">The version on the left; null if the change cannot be played.</param>
/// <param name="After">That on the right.</param>
internal sealed record ShownChange(
    string Title,
    string Says,
    string[] Instead,
    string Words = "",
    string? Before = null,
    string? After = null
)
{
    public string UnchangedTitle { get; init; } = VersionPair.UsualSides.Unchanged;

    public string ShortTitle { get; init; } = VersionPair.UsualSides.Changed;

    public static ShownChange Of(ChangeChoice choice, (VersionPair? Pair, WhatIfReading? Refusal) read) =>
        read.Pair is null ? new(choice.Question!, read.Refusal!.Says, [.. read.Refusal.Instead]) : Of(read.Pair);

    public static ShownChange Of(VersionPair pair) =>
        new(pair.Title, pair.Says, [], pair.Words, pair.Before.WorldName, pair.After.WorldName)
        {
            UnchangedTitle = pair.Sides.Unchanged,
            ShortTitle = pair.Sides.Changed,
        };
}

/// <summary>The same run without a change and with it.</summary>
/// <param name="Left">Null if the change cannot be played, or if the page has this run already.</param>
/// <param name="Right">Null if the change cannot be played.</param>
/// <param name="SameMonths">How many months at the start are the same in both.</param>
internal sealed record RunPair(ShownChange Change, RunRecord? Left = null, RunRecord? Right = null, int SameMonths = 0)
{
    /// <summary>Of a pair from an earlier version, which may number its people otherwise: their names.</summary>
    public string[]? People { get; init; }
}
