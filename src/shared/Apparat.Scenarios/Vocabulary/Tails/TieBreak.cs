namespace Apparat.Vocabulary;

/// <summary>What happens if votes are equal.</summary>
[Sentence("ties {how}", Wording = "ties {how}", Example = "ties by lot")]
internal sealed record TieBreak(TieBreak.Way How) : Tail
{
    /// <summary>What decides.</summary>
    public enum Way
    {
        /// <summary>By lot.</summary>
        ByLot,

        /// <summary>A tie fails.</summary>
        Fail,
    }

    public override bool SettlesTies => true;

    public override ImmutableArray<Reference> References => [new("a tie fails"), new("ties by lot")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) => How == Way.ByLot ? [new LotBetweenEquals()] : [];
}
