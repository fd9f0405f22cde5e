namespace Apparat.Vocabulary;

/// <summary>Each group of members, such as a region or a class, elects people to its own seats.</summary>
[Sentence(
    "{voters} of each {group} elects/elect|chooses/choose {seats} seat/seats of {target}",
    Takes = [typeof(Threshold), typeof(Counting), typeof(Nominations), typeof(Secret), typeof(TieBreak), typeof(Until)],
    Unplayed = "in the model, ordinary members have no region",
    PlayedAs = "an election of all seats by all of them",
    Wording = "{voters} of each {group} shall elect {seats} member/members of {target}",
    Example = "Members of each Region elect 1 seat of Board"
)]
internal sealed record GroupElects(OrganId Voters, AttributeId Group, int Seats, OrganId Target) : SelectionRule
{
    public override ImmutableArray<OrganId> Fills => [Target];

    public override OrganId? Electors => Voters;

    public override bool ConfirmsSitting => true;

    public override ImmutableArray<Reference> References =>
        [new("at-large seats", new Elects(Voters, [Target])), new("lot among the eligible", new ByLot([Target]))];

    public override IEnumerable<IEffect> Effects() =>
        [
            new Influence(Voters, Target, Hold.Fill, Share, Decides: true),
            new ChoiceByVote(Voters, TailOf<Threshold>(), TailOf<Threshold>()?.ToWin),
        ];
}
