namespace Apparat.Studies;

/// <summary>Additional results in a full report. Each is absent if it was not requested or not finished.</summary>
internal sealed record Companions
{
    /// <summary>When it was decided.</summary>
    public Decided? Decided { get; init; }

    /// <summary>What happened in the months of the turning points.</summary>
    public ImmutableDictionary<Turn, ImmutableArray<string>> Acts { get; init; } = ImmutableDictionary<Turn, ImmutableArray<string>>.Empty;

    /// <summary>Which moves were searched at the turning points, in words.</summary>
    public string MovesSearched { get; init; } = "";

    /// <summary>A newcomer in the office, and the same person in other offices.</summary>
    public Substitution? Substitution { get; init; }

    /// <summary>The popular accounts of the ledger, simulated as models.</summary>
    public PopularAnswer? Popular { get; init; }

    /// <summary>Part of each body's members whose patron a contender is, month by month in the scenario as it stands, body by body.</summary>
    public ImmutableArray<(string Body, ImmutableArray<TimeSeries> Patrons)> Seats { get; init; } = [];

    /// <summary>What each cost beyond the runs that were there already.</summary>
    public required ImmutableArray<AnswerCost> Costs { get; init; }

    /// <summary>Every version that was run for them.</summary>
    public required ImmutableArray<WorldRun> Worlds { get; init; }

    /// <summary>Whether all that was asked for was finished.</summary>
    public required bool IsComplete { get; init; }

    /// <summary>Runs simulated for them.</summary>
    public long Histories => Worlds.Sum(w => w.Runs);

    /// <summary>The fingerprint of everything that was simulated for them.</summary>
    public Fingerprint Fingerprint => Fingerprint.Combine(Worlds.Select(w => w.Fingerprint));

    /// <summary>Their doubts.</summary>
    public IEnumerable<Warning> Cautions =>
        [.. Decided is null ? [] : Decided.Cautions, .. Substitution is null ? [] : Substitution.Cautions];

    /// <summary>Doubts of the popular accounts, which are edits of their own full model.</summary>
    public IEnumerable<Warning> CautionsOfAccounts => Popular is null ? [] : Caution.AllFor(Popular);
}
