namespace Apparat.Vocabulary;

/// <summary>The voting system that turns votes into seats, if it is neither a majority nor the most votes.</summary>
[Sentence("by {rule}", Wording = "by {rule}", Example = "by single transferable vote")]
internal sealed record Counting(Counting.Method Rule) : Tail
{
    /// <summary>The rules by-laws name.</summary>
    public enum Method
    {
        /// <summary>Ranked ballots, a quota, and surpluses passed on (Hare 1859).</summary>
        SingleTransferableVote,

        /// <summary>Ranked ballots, the last dropped until one has a majority.</summary>
        [Spelt("instant runoff", "alternative vote", "ranked choice", Instead = "instant run-off")]
        InstantRunoff,

        /// <summary>The candidate who beats every other in pairs (Condorcet 1785).</summary>
        [Spelt("the Condorcet method", Instead = "Condorcet")]
        Condorcet,

        /// <summary>A vote for each candidate one approves of (Brams and Fishburn 1978).</summary>
        [Spelt("approval voting")]
        Approval,

        /// <summary>As many votes as seats: a bare majority may take them all.</summary>
        [Spelt("block voting")]
        BlockVote,

        /// <summary>A second vote between the two first.</summary>
        [Spelt("two rounds", "run off", Instead = "run-off")]
        RunOff,
    }

    private static readonly ImmutableArray<ElectionCount> Counts =
    [
        new TransferableCount(),
        new InstantRunoffCount(),
        new CondorcetCount(),
        new ApprovalCount(),
        new BlockCount(),
        new RunOffCount(),
    ];

    public override ImmutableArray<Reference> References => [new("a plurality"), new("a majority, with a run-off")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) => [new BallotCount(Counts[(int)Rule])];
}
