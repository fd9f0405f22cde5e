namespace Apparat.Linting;

/// <summary>The side that wins one vote can make sure that the other side never votes again.</summary>
internal sealed class MajorityRemovesMinority : LintRule
{
    public override string Id => "CAP016";

    public override string Title => "a bare majority can remove the minority";

    public override LintCategory Category => LintCategory.Capture;

    public override Severity Severity => Severity.Note;

    public override string Source => "US Constitution, art. I s. 5: expelling a member takes two thirds";

    internal override IEnumerable<Finding> Check(LintContext charter) =>
        from said in charter.Rules
        where said.Rule is Power && said.Rule.Tails.All(t => t.Assent is null)
        let body = ((Power)said.Rule).Holder
        where charter.SizeOf(body) >= 3
        where
            said.Rule.Influences.Any(i =>
                i.Hold is Hold.Remove or Hold.Expel && charter.SameMeet(charter.Charter[i.To].PartOf ?? i.To, body)
            )
        let majority = said.Rule.By(body).Majority
        where BareMajorityThreshold.Includes(majority)
        group said.Name by charter.Name(body) into removals
        select Found($"A bare majority of {removals.Key} can remove everyone there who disagrees", [removals.Key], charter.Said(removals));
}
