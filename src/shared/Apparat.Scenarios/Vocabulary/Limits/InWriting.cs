namespace Apparat.Vocabulary;

/// <summary>
/// A body can pass a motion between its meetings if enough of all its members sign it (written consent). Everyone must sign unless a
/// majority is given. Elections, new seats, secret votes and motions that need notice still wait for a meeting.
/// </summary>
[Sentence(
    "{body} decides/decide in writing",
    Takes = [typeof(Threshold)],
    Wording = "{body} may decide in writing without a meeting",
    Example = "Board decides in writing by unanimity"
)]
internal sealed record InWriting(OrganId Body) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) => now.NoExtraMeetings(Body);

    public override bool Concerns(OrganId organ) => false;

    public override ImmutableArray<Reference> References => [new("only at meetings"), new("in writing if nobody asks for a meeting")];

    public override IEnumerable<IEffect> Effects() =>
        [
            new WrittenConsentNorm(
                Body,
                (TailOf<Threshold>() is null ? Majority.Unanimous : By(Body).Majority) with
                {
                    Base = MajorityBase.Members,
                }
            ),
        ];
}
