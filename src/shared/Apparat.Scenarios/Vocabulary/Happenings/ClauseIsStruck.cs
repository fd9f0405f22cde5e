namespace Apparat.Vocabulary;

/// <summary>From this day a clause no longer applies. Its first replacement applies instead, as if you had removed it yourself.</summary>
[Sentence("clause {clause} is struck", Example = "clause 5.7 is struck")]
internal sealed record ClauseIsStruck(ClauseId Clause) : Happening
{
    public override FactKind Kind => FactKind.Recorded;

    public override void Happen(WorldView now, WorldEdit edit) => edit.Strike(Clause);
}
