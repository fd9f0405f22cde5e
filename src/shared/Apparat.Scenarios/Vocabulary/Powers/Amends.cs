namespace Apparat.Vocabulary;

/// <summary>Can change the rules themselves, and so every other clause.</summary>
[Sentence(
    "{body} amends/amend these|the|this by-laws|bylaws|charter|constitution|statutes|rules|articles",
    Takes = [
        typeof(Threshold),
        typeof(Successive),
        typeof(Consent),
        typeof(UntilConfirmed),
        typeof(Unless),
        typeof(Petition),
        typeof(Secret),
        typeof(Notice),
        typeof(OwnQuorum),
    ],
    Unplayed = "in the model, nobody changes the rules; write a change as an event",
    Wording = "{body} may amend these by-laws",
    Example = "Annual Meeting amends these by-laws by two thirds, at 2 successive meetings"
)]
[Sentence("these|the|this by-laws|bylaws|charter|constitution|statutes|rules|articles are|is|be amended by {body}")]
internal sealed record Amends(OrganId Body) : Power
{
    public override OrganId Holder => Body;

    public override ImmutableArray<Reference> References => [new("cannot amend"), new("one meeting, by simple majority")];

    public override IEnumerable<IEffect> Effects() =>
        [
            new AmendmentNorm(
                Body,
                By(Body).Majority,
                TailOf<Successive>()?.Meetings ?? 1,
                TailOf<UntilConfirmed>()?.Organ ?? TailOf<Consent>()?.Body,
                []
            )
            {
                Objector = TailOf<Unless>()?.Body,
            },
        ];
}
