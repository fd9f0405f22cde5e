namespace Apparat.History;

/// <summary>A checked claim with words of the user's sentence. Its verdict says nothing of that sentence.</summary>
/// <param name="Overlap">The part of the line's own words that the claim's wording has.</param>
internal sealed record ClaimMatch(JudgedClaim Claim, double Overlap);

/// <summary>What the record has on a line that the user asked about.</summary>
internal sealed record Answer(string Line)
{
    /// <summary>What it asserts; null unless it has the form of an assertion.</summary>
    public Saying? Saying { get; init; }

    /// <summary>What the record makes of that assertion.</summary>
    public JudgedReading? Judged { get; init; }

    /// <summary>Null for a line in other words, which is never judged.</summary>
    public Verdict? Verdict => Judged?.Verdict;

    /// <summary>Where no verdict decides it: its dates and numbers that the record gives otherwise.</summary>
    public ImmutableArray<FigureDifference> Differences { get; init; } = [];

    public IEnumerable<string> Notes => Differences.Select(difference => difference.Told("sentence"));

    /// <summary>Claims of the ledger with similar words, the closest first.</summary>
    public ImmutableArray<ClaimMatch> Matches { get; init; } = [];

    /// <summary>The rows closest to the line, where no verdict decides it.</summary>
    public ImmutableArray<RecordedFact> Nearest { get; init; } = [];

    /// <summary>Whom its pronouns were taken to mean, each as a sentence.</summary>
    public ImmutableArray<string> Pronouns { get; init; } = [];

    /// <summary>True if the line is a question. It then has no verdict, and <see cref="Nearest"/> has the rows that bear on it.</summary>
    public bool IsOpenQuestion { get; init; }

    /// <summary>For a question, what stands above its rows.</summary>
    public string Lead { get; init; } = "";
}
