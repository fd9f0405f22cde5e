namespace Apparat.Linting;

/// <summary>Terms are staggered so that no one meeting can change the majority; adding seats changes it at once.</summary>
internal sealed class EnlargementDefeatsStaggering : LintRule
{
    public override string Id => "CAP010";

    public override string Title => "added seats can get around staggered terms";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "Airgas v. Air Products 2010-11, on classified boards";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var (staggered, _, rotation) in charter.Norms<RotationNorm>())
        {
            var body = rotation.Portion.Of;
            var seats = charter.SizeOf(body);
            var retiring = rotation.Portion.Quantity.In(seats);
            foreach (var (name, _, rule) in charter.Rules.Where(r => r.Rule is Power { Resizes: { } target } && target == body))
            {
                var cap = charter.MostAdded(rule, body);
                if (cap is { } most && retiring + most < Majority.Simple.Needed(seats + most))
                    continue;
                yield return Found(
                    $"One meeting can give {charter.Name(body)} a new majority by adding seats, although only {retiring} of its {seats} seats come up at a time",
                    [charter.Name(body)],
                    charter.Said([staggered, name])
                );
            }
        }
    }
}
