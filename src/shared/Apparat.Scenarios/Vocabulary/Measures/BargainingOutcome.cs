namespace Apparat.Vocabulary;

/// <summary>The median position of those who bargain, weighted by capability and salience. If nobody bargains, it is the current policy.</summary>
[Sentence("outcome of bargaining over {issue}", Example = "outcome of bargaining over Market or plan")]
internal sealed record BargainingOutcome(IssueId Issue) : Measure
{
    public override string Name => $"bargaining_outcome_{Issue.Index + 1}";

    public override string Unit => "position";

    public override (double Low, double High) Range => (-1, 1);

    public override string Meaning => "the position that beats every other in a weighted vote of those who bargain";

    public override string Source => "Black 1958; Bueno de Mesquita 1994";

    public override bool IsOfNobody => true;

    public override double Value(WorldView now, PersonId x) => now.BargainingOutcome(Issue.Index);
}
