namespace Apparat.Linting;

/// <summary>One person can undo an election, by removing the winners.</summary>
internal sealed class OnePersonRemovesTheElected : LintRule
{
    public override string Id => "CAP017";

    public override string Title => "one person can remove the members of an elected body";

    public override LintCategory Category => LintCategory.Capture;

    public override Severity Severity => Severity.Note;

    public override string Source => "Shugart and Carey 1992, powers of dismissal";

    internal override IEnumerable<Finding> Check(LintContext charter) =>
        from removal in charter.Graph.Edges
        where removal.Hold is Hold.Remove or Hold.Expel
        where charter.SizeOf(removal.Holder) == 1 && charter.Charter[removal.Held] is { Seats: > 1, Count: null }
        where charter.Graph.Index[removal.Provision].Head.Tails.All(t => t.Assent is null)
        where charter.Graph.OrdinarySelectionOf(removal.Held).Any(e => e.Hold == Hold.Fill && charter.SizeOf(e.Holder) > 1)
        let refills = charter
            .Graph.EdgesFrom(removal.From)
            .Where(e => e.Hold == Hold.Fill && e.Holder == removal.Holder && e.Held == removal.Held)
            .ToList()
        select Found(
            $"{charter.Name(removal.Holder)} alone can remove everyone in {charter.Name(removal.Held)}{(refills.Count > 0 ? ", and choose who replaces them" : "")}",
            [charter.Name(removal.Holder), charter.Name(removal.Held)],
            charter.Said(refills.Prepend(removal).Select(e => e.Provision))
        );
}
