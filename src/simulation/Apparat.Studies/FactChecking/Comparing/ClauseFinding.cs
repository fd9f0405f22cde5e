namespace Apparat.Studies;

/// <summary>What came of comparing a clause with one fact.</summary>
/// <param name="Truth">Unknown if the clause is about the fact, but a difference is too small or too doubtful to call an error.</param>
/// <param name="Rows">The rows of the fact; in a dispute, of all sides.</param>
/// <param name="Core">The words that show that the clause is about it.</param>
internal sealed record ClauseFinding(Truth Truth, ImmutableArray<RecordedFact> Rows, IReadOnlyList<SentenceToken> Core)
{
    /// <summary>From this likeness on, a clause counts as being about a fact.</summary>
    public const double LeastSimilarity = 0.36;

    /// <summary>From this one on, the fact is worth showing even where it does not settle the sentence.</summary>
    public const double CloseSimilarity = 0.6;

    /// <summary>From this chance of an error on, the writer is asked to check.</summary>
    public const double DoubtfulFrom = 0.4;

    private const double OfUnclear = 0.58;

    /// <summary>Other words of the clause that the fact accounts for.</summary>
    public IReadOnlyList<SentenceToken> Also { get; init; } = [];

    /// <summary>The word that differs from the fact; null if the whole statement does.</summary>
    public SentenceToken? Differs { get; init; }

    /// <summary>In a dispute, those of the rows that speak against the clause.</summary>
    public ImmutableArray<RecordedFact> Against { get; init; } = [];

    /// <summary>How like the fact the clause is, from 0 to 1. An office or an age that was looked up counts as very like it.</summary>
    public double Similarity { get; init; } = 0.8;

    /// <summary>It comes from a table of offices or lives, not from a wording.</summary>
    public bool IsLookedUp { get; init; } = true;

    /// <summary>The clause has the very words of a wording.</summary>
    public bool IsExact { get; init; }

    /// <summary>The clause says nothing else than a wording, and the row itself has those words and dates.</summary>
    public bool IsRestated { get; init; }

    /// <summary>Of a suspected error: the signs that the judge went by.</summary>
    public NamedFeatures? Signs { get; init; }

    /// <summary>Of a suspected error: the probability that the judge gave it.</summary>
    public double ErrorChance { get; init; }

    /// <summary>Of a suspected error: the clause is plainly about this fact.</summary>
    public bool IsClear { get; init; } = true;

    /// <summary>How sure it is that the clause was read as its writer meant it.</summary>
    public double Reading { get; init; } = 1;

    /// <summary>How sure an error is. One that was looked up needs no judge.</summary>
    public double Certainty => Math.Min(Reading, Signs is null ? 1 : TrustedChance * (IsClear ? 1 : OfUnclear));

    // The judge learned from invented errors. On real essays it is too sure of all but dates.
    private double TrustedChance => Differs?.Time is null ? ErrorChance * ErrorChance * ErrorChance : ErrorChance;

    /// <summary>Too slight to be shown, or to decide anything by itself.</summary>
    public bool IsFaint => Signs is null ? Similarity < LeastSimilarity : ErrorChance < DoubtfulFrom;

    /// <summary>When it happened, so that other clauses can be put before or after it.</summary>
    public Stretch? When { get; init; }

    /// <summary>Something that the writer should know although the clause stands.</summary>
    public string? Remark { get; init; }

    /// <summary>It is true only of a time after the years of the case.</summary>
    public bool IsOutOfPeriod { get; init; }

    public bool Bears => Truth == Truth.Holds && !IsFaint;

    public bool Covers(SentenceToken token) => Core.Contains(token) || Also.Contains(token);

    /// <summary>The same, but only a doubt if it is an error of less certainty.</summary>
    public ClauseFinding DoubtingBelow(double certainty) =>
        Truth == Truth.Fails && Certainty < certainty ? this with { Truth = Truth.Unknown } : this;

    /// <summary>A row that rests on memory settles nothing.</summary>
    public ClauseFinding OnCheckedRows() =>
        Truth != Truth.Unknown && !Rows.Any(r => r.Grounds.IsChecked) ? this with { Truth = Truth.Unknown } : this;
}
