namespace Apparat.Reviewing;

/// <summary>Makes a clause say what binding law says.</summary>
internal sealed class AsTheLawRemedy : RemedyProposer
{
    public override ProposedFix? UsualMotion(FixContext point) =>
        point.LintRule switch
        {
            "LAW001" => AsTheLaw(point, point.Rules.Rule(point.Provisions[1])),
            _ => null,
        };

    private static ProposedFix AsTheLaw(FixContext point, Rule law) =>
        point.Rule is BindingLawApplier.Overridden
            ? new(point.Rules.ReadBack(law), (point.Cause, law)) { IsWhole = true }
            : new(point.Rules.ReadBack(law), (point.Cause, point.Rule), (null, law));
}
