namespace Apparat.Linting;

/// <summary>A body whose votes come back to it through those it controls: nobody outside can outvote it.</summary>
internal sealed class OwnMaster : LintRule
{
    private static readonly Fraction Half = new(1, 2);

    public override string Id => "CAP013";

    public override string Title => "a body controls itself through votes it holds";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "Bebchuk, Kraakman and Triantis 2000, cross-ownership";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        var held = charter.Norms<HoldingNorm>().ToList();
        // Giving away more votes than there are is a mistake in the charter, which `control` reports.
        if (held.Count == 0 || VoteHoldings.OrNull(charter.Charter) is not { } holdings)
            yield break;
        var relation = ControlRelation.Of(holdings);
        foreach (var own in relation.All.Where(c => c.By == c.Body && c.At(Half)))
        {
            var around = own.Through.Add(own.Body);
            var others = around.Aggregate(Fraction.Of(1), (left, by) => left - holdings[by, own.Body]);
            yield return Found(
                $"{charter.Name(own.Body)} can outvote everyone else in its own meeting, through the votes it controls itself",
                around.Reverse().Select(charter.Name),
                charter.Said(held.Where(h => around.Contains(h.Norm.Holder) && around.Contains(h.Norm.Body)).Select(h => h.Name)),
                others.IsZero ? "Nobody else has any votes there." : $"Everyone else has at most {others} of the votes."
            );
        }
    }
}
