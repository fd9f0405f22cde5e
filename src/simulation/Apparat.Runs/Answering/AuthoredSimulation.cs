namespace Apparat.Runs;

/// <summary>What an author shows of the runs: a few words, a bar for each of some versions, and what they rest on.</summary>
internal sealed record AuthoredSimulation(AuthoredPassage Text, OutcomeChart Chart, string Caveat)
{
    public OutcomeKey Key { get; init; } = OutcomeKey.General;

    /// <summary>Further charts, which a terminal leaves out.</summary>
    public ImmutableArray<OutcomeChart> More { get; init; } = [];

    /// <summary>Bars that only the whole report has, as its first table; null if there are none.</summary>
    public OutcomeChart? Table { get; init; }
}

/// <summary>Bars that belong together. The heading can be empty.</summary>
internal sealed record OutcomeChart(string Heading, ImmutableArray<OutcomeBar> Bars)
{
    /// <summary>What stands between the heading and the bars.</summary>
    public string Says { get; init; } = "";

    public bool NeedsKey => Bars.Any(bar => bar is { Losses: not null, ShowsOnlyLosses: false });
}

/// <summary>How the runs of one version ended for a person.</summary>
/// <param name="Label">The version.</param>
/// <param name="Wins">The runs that they won.</param>
/// <param name="Losses">The runs that put them out of the contest; null if the scenario does not define that.</param>
internal sealed record OutcomeBar(string Label, Frequency Wins, Frequency? Losses)
{
    public bool ShowsOnlyLosses { get; init; }

    /// <summary>The runs that the filled part stands for.</summary>
    public Frequency Filled => ShowsOnlyLosses ? Losses! : Wins;

    /// <summary>The runs that they neither won nor lost.</summary>
    public Frequency? Seated => Losses is null ? null : new(Wins.OutOf - Wins.Count - Losses.Count, Wins.OutOf);
}

/// <summary>What the three parts of a bar mean.</summary>
internal sealed record OutcomeKey(string Won, string Seated, string Lost)
{
    public static OutcomeKey General { get; } = new("won", "still in the contest, without winning", "lost");
}
