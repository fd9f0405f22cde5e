namespace Apparat.Vocabulary;

/// <summary>Electors vote for people to fill the seats of another body, or for their own successors.</summary>
[Sentence(
    "{voters} elects/elect|chooses/choose {targets}",
    Takes = [
        typeof(Threshold),
        typeof(Counting),
        typeof(Slate),
        typeof(Nominations),
        typeof(From),
        typeof(Consent),
        typeof(Secret),
        typeof(TieBreak),
        typeof(Until),
        typeof(AtMost),
        typeof(Notice),
        typeof(Weighted),
        typeof(OwnQuorum),
        typeof(Delay),
        typeof(Batch),
        typeof(WhileFewer),
    ],
    Wording = "{targets} shall be elected by {voters}",
    Example = "Congress elects Council by plurality, from the slate of Secretariat, in secret"
)]
[Sentence("{targets} is/are|be elected|chosen by {voters}")]
internal sealed record Elects(OrganId Voters, ImmutableArray<OrganId> Targets) : SelectionRule
{
    public override ImmutableArray<OrganId> Fills => Targets;

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Targets = bodies.FilledBy(this) }];

    public override ImmutableArray<Reference> References => [new("lot among the eligible", new ByLot(Targets)), new("seats stay empty")];

    public override OrganId? Electors => Voters;

    public override bool ConfirmsSitting => TailOf<Slate>() is null;

    public override IEnumerable<IEffect> Effects() =>
        [
            .. Targets.Select(t => new Influence(Voters, t, Hold.Fill, Share, Decides: true)),
            new ChoiceByVote(Voters, TailOf<Threshold>(), TailOf<Threshold>()?.ToWin),
        ];
}
