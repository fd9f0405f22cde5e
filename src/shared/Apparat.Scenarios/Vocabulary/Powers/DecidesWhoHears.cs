namespace Apparat.Vocabulary;

/// <summary>The keeper of a document decides who may hear it. If no motion about it passes, the largest audience hears it.</summary>
[Sentence(
    "{custodian} decides/decide who hears {document}",
    Takes = [typeof(Threshold), typeof(Secret)],
    Wording = "{custodian} shall decide to whom {document} is communicated",
    Example = "Council decides who hears the Letter"
)]
internal sealed record DecidesWhoHears(OrganId Custodian, DocumentId Document) : Power
{
    /// <summary>Part of its damage that reaches an audience narrower than the widest; 1 where it is read in full.</summary>
    public Parameter Part { get; init; } =
        new("read_part", new Fixed(1), "share of the damage", "part of a document that narrower audiences hear", "declared");

    /// <summary>How likely it leaks to the widest audience in a month, once it is withheld; at 0 never.</summary>
    public Parameter Leak { get; init; } =
        new("leak", new Fixed(0), "probability a month", "how likely a withheld document leaks", "declared") { Accrues = Accrual.Share };

    /// <summary>What those who have not heard it suspect because it is withheld: bad news, or it would be read (Grossman 1981; Milgrom 1981); at 0 nothing.</summary>
    public Parameter Suspicion { get; init; } =
        new("ups", new Fixed(0), "share of the damage", "what a known but unread document does by being withheld", "declared");

    public override OrganId Holder => Custodian;

    public override ImmutableArray<Reference> References =>
        [
            new("the full meeting hears it", new HeardByAll(Custodian, Document)),
            new("it was never written", new NeverWritten(Custodian, Document)),
        ];

    public override IEnumerable<IEffect> Effects() =>
        [
            new Influence(Custodian, Custodian, Hold.Papers, Share, Decides: true),
            new MotionRight(Propose, Wording, CarryOut) { Topic = new(Document: Document) },
            new DueWhen(MustBeDecided),
            new DefaultOutcome(ByDefault),
            new RoutineWork(Work),
        ];

    private bool MustBeDecided(Situation now) => now.Delivered(Document) && !now.Settled(Document) && now.Meets(Custodian);

    private void Propose(Situation now, MoveList moves)
    {
        if (!MustBeDecided(now))
            return;
        var audiences = now.Document(Document).Audiences;
        for (var i = 0; i < audiences.Length - 1; i++)
            moves.Add(moves.By(By(Custodian), PersonId.None, audiences[i].Index));
    }

    private Phrase Wording(Situation now, in Move move) => $"to have {Document} read only to {new OrganId(move.Object)}";

    private void CarryOut(in Move move, WorldEdit edit)
    {
        edit.TellPart(Document, new OrganId(move.Object), Part);
        edit.Suspect(Document, Suspicion);
    }

    private void Work(Routine routine) => routine.Leak(Document, routine.Now[Leak]);

    private void ByDefault(Situation now, WorldEdit edit) => edit.TellAll(Document);
}

/// <summary>The author's wish stands: the widest audience hears the document. Only ever a reference.</summary>
internal sealed record HeardByAll(OrganId Custodian, DocumentId Document) : Power
{
    public override OrganId Holder => Custodian;

    public override ImmutableArray<Reference> References => [new("the full meeting hears it"), new("it was never written")];

    public override IEnumerable<IEffect> Effects() => [new DefaultOutcome(ByDefault)];

    private void ByDefault(Situation now, WorldEdit edit) => edit.TellAll(Document);
}

/// <summary>As if the document did not exist: nobody hears it. Only ever a reference.</summary>
internal sealed record NeverWritten(OrganId Custodian, DocumentId Document) : Power
{
    public override OrganId Holder => Custodian;

    public override ImmutableArray<Reference> References => [new("the full meeting hears it"), new("it was never written")];
}
