using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Gives a right of appeal, to somebody whom those appealed against neither are nor choose.</summary>
internal sealed class OtherJudgesRemedy : RemedyProposer
{
    /// <summary>The words by which an appeal holds up an expulsion.</summary>
    public const string Stay =
        "Despite any other clause, the member keeps any right to vote, except on their own appeal, until the 30 days have passed without an appeal or the appeal is decided. In all else the decision takes effect at once.";

    public override IEnumerable<string> ChangesToTry(RemedyContext draft) =>
        from s in draft.Sentences
        where s.Rule is HearsAppeals
        let appeal = (HearsAppeals)s.Rule
        from judge in draft.Nearest(
            from other in draft.Charter.Graph.Organs
            where other.Joins.IsEmpty && !other.IsOffice && !draft.Charter.IsUnder(other.Id, appeal.Against)
            select other.Id
        )
        select draft.Redraft(s.Name, appeal with { Body = judge });

    public override ProposedFix? UsualMotion(FixContext point) =>
        point.LintRule switch
        {
            "CAP003" => AppealOfExpelled(
                point,
                point.Rules.Powers(point.Finding, Hold.Expel, Hold.Remove).First(power => point.Rules.AreMembers(power.Held)).Held
            ),
            "CAP008" => AppealOfApplicant(point, point.Rule.NormOf<AdmissionNorm>()!),
            "TEN004" when point.Rules.Members is { } members => new(
                $"Appeals against {point.The} shall be heard by {point.Rules.The(members)}.",
                (point.Cause, new HearsAppeals(members, point.Body))
            ),
            _ => null,
        };

    private static ProposedFix AppealOfExpelled(FixContext point, OrganId members) =>
        new(
            $"A member may appeal in writing against a decision of {point.Rules.The(point.Holder)} to {(point.Rule is Suspends ? "suspend" : "end")} their membership, within 30 days of being told of it. "
                + $"The next meeting of {point.Rules.The(members)} shall hear the member and decide the appeal by a majority of the votes cast. {Stay}",
            (null, new HearsAppeals(members, point.Holder))
        );

    private static ProposedFix AppealOfApplicant(FixContext point, AdmissionNorm admission) =>
        new(
            "An applicant who is refused membership may appeal in writing within 30 days of being told. "
                + $"The next meeting of {point.Rules.The(admission.Members)} shall decide the appeal, and may admit the applicant by a majority of the votes cast. "
                + $"Despite any other clause, no new member may vote until {Safeguard.DaysOfWaiting} days after admission.",
            (null, new WaitingPeriod(admission.Members, WaitingPeriodRemedy.Wait)),
            (null, new HearsAppeals(admission.Members, admission.By))
        );
}
