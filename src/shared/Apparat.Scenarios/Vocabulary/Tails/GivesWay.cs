namespace Apparat.Vocabulary;

/// <summary>Who loses the seat if too many members of a body have something in common.</summary>
[Sentence(
    "{loser} gives|give way",
    Unplayed = "in the model, most people have no employer or region",
    Wording = "the one with the {loser} giving way",
    Example = "fewest votes gives way"
)]
internal sealed record GivesWay(GivesWay.Who Loser) : Tail
{
    /// <summary>The ways to choose.</summary>
    public enum Who
    {
        /// <summary>The one elected with the fewest votes.</summary>
        [Spelt("fewest")]
        FewestVotes,

        /// <summary>The one who came last.</summary>
        [Spelt("latest")]
        LatestElection,
    }

    public override ImmutableArray<Reference> References => [new("by lot"), new("the latest elected gives way")];
}
