namespace Apparat.Runs;

/// <summary>What all runs of a scenario share in the moving picture.</summary>
/// <param name="Holder">The leader whom it is about.</param>
/// <param name="Office">The office that fills seats.</param>
/// <param name="OfficeChosenBy">The body that chooses its holder; null if none of the picture does.</param>
/// <param name="Months">From the first to the last.</param>
/// <param name="Bodies">From the bottom up.</param>
/// <param name="Regions">The blocks in which delegates sit.</param>
/// <param name="Leaders">Those who can be followed.</param>
/// <param name="People">The names of all who have one, by their number.</param>
internal sealed record Stage(
    int Holder,
    string Office,
    int? OfficeChosenBy,
    StageMonth[] Months,
    StageBody[] Bodies,
    StageRegion[] Regions,
    StageLeader[] Leaders,
    string[] People
);

/// <summary>"1925-12" and "December 1925".</summary>
internal sealed record StageMonth(string Id, string Name);

internal enum StageBodyKind
{
    Seated,

    /// <summary>Each seat leads a branch.</summary>
    Bosses,

    /// <summary>Its members are only counted.</summary>
    Counted,
}

/// <param name="Name">As a pupil reads it.</param>
/// <param name="Kind">How it is drawn.</param>
/// <param name="DoesToNext">What it does to the body above: "elects". Empty if nothing.</param>
/// <param name="OfficeDoes">What the office does to its seats: "appoints". Empty if nothing.</param>
internal sealed record StageBody(string Name, StageBodyKind Kind, string DoesToNext, string OfficeDoes);

/// <summary>One named branch, or all the numbered ones.</summary>
internal sealed record StageRegion(string Name, int[] Branches, bool IsSizeAssumed);

/// <param name="Person">Their number.</param>
/// <param name="IsContender">Contenders come first, and each has a colour.</param>
internal sealed record StageLeader(int Person, bool IsContender);
