namespace Apparat.Vocabulary;

/// <summary>From this day a clause has a new text: the rules are amended. The old text no longer applies, with all its sentences.</summary>
[Sentence("clause {clause} reads {rule}", Example = "clause 5.7 reads Members elect Board by majority")]
internal sealed record ClauseReads(ClauseId Clause, Rule Rule) : Happening
{
    public override FactKind Kind => FactKind.Recorded;

    public override IEnumerable<(ClauseId Clause, Rule Rule)> Enacts => [(Clause, Rule)];

    public override void Happen(WorldView now, WorldEdit edit) => edit.Rule(Clause, Rule);
}
