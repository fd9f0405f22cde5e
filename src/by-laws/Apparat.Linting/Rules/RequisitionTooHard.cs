namespace Apparat.Linting;

/// <summary>Members may demand a meeting, but only in numbers that a minority cannot gather.</summary>
internal sealed class RequisitionTooHard : LintRule
{
    public override string Id => "MTG010";

    public override string Title => "too many members are needed to demand a meeting";

    public override LintCategory Category => LintCategory.Meetings;

    public override Severity Severity => Severity.Note;

    public override string Source => "German Civil Code, s. 37: a tenth may demand a meeting";

    internal override IEnumerable<Finding> Check(LintContext charter) =>
        from demand in charter.Norms<InitiativeNorm>()
        where charter.IsMembership(demand.Norm.Who.Of) && charter.SameMeet(demand.Norm.Who.Of, demand.Norm.On)
        group demand by demand.Norm.Who.Of into demands
        let size = charter.SizeOf(demands.Key)
        let easiest = demands.MinBy(d => d.Norm.Who.Quantity.In(size))
        let needed = easiest.Norm.Who.Quantity.In(size)
        where needed > Math.Max(1, new Quantity(1, 3).In(size))
        where !(CaptureTime.Rhythm(charter.Charter[easiest.Norm.On].Meets) <= NobodyCallsTheMeeting.SoonEnough)
        select Found(
            $"It takes {needed} of the {size} people in {charter.Name(demands.Key)} to demand a special meeting",
            [charter.Name(demands.Key)],
            [charter.Said(easiest.Name)]
        );
}
