namespace Apparat.Studies;

/// <summary>A checked claim that the user's sentence may mean.</summary>
/// <param name="Overlap">The part of the line's own words that the claim's wording has.</param>
/// <param name="Opposite">True if one denies what the other says.</param>
/// <param name="IsMeant">True if it says that claim or its opposite and nothing else: only then does the claim's verdict speak of the line.</param>
internal sealed record ClaimMatch(JudgedClaim Claim, double Overlap, bool Opposite, bool IsMeant)
{
    /// <summary>The verdict on the line, if it means this claim or its opposite.</summary>
    public Verdict Verdict =>
        (Opposite, Claim.Verdict) switch
        {
            (true, Verdict.Supported) => Verdict.Contradicted,
            (true, Verdict.Contradicted) => Verdict.Supported,
            var (_, verdict) => verdict,
        };
}

/// <summary>The verdict on a sentence that the user asked about.</summary>
/// <param name="Saying">What it asserts, if it can be read as an assertion; null otherwise.</param>
/// <param name="Judged">What the record makes of the line; null if it cannot be looked up.</param>
/// <param name="Matches">Claims of the ledger it may mean, the closest first.</param>
internal sealed record Answer(string Line, Saying? Saying, JudgedReading? Judged, ImmutableArray<ClaimMatch> Matches)
{
    /// <summary>The rows closest to the line, where the record does not decide it.</summary>
    public ImmutableArray<RecordedFact> Nearest { get; init; } = [];

    /// <summary>Whom or what its pronouns were taken to mean, each as a sentence.</summary>
    public ImmutableArray<string> Pronouns { get; init; } = [];

    /// <summary>True if the line is a question. It then has no verdict, and <see cref="Nearest"/> has the rows that bear on it.</summary>
    public bool IsOpenQuestion { get; init; }

    /// <summary>For a question, what stands above its rows.</summary>
    internal string Lead { get; init; } = "";

    /// <summary>
    /// What comes of it: what the record makes of it if it can be read, else the verdict on the claim it means, or the contrary if it says the
    /// opposite in the same words; null if none of these is known. A claim that is only near in its words gives no verdict.
    /// </summary>
    public Verdict? Verdict =>
        Judged is { Verdict: not Studies.Verdict.NotInTheRecord } judged ? judged.Verdict
        : Matches.FirstOrDefault(m => m.IsMeant) is { } match ? match.Verdict
        : Judged?.Verdict;
}
