using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Lets members vote only some time after they joined.</summary>
internal sealed class WaitingPeriodRemedy : RemedyProposer
{
    public static readonly Period Wait = new(Safeguard.DaysOfWaiting, TimeUnit.Days);

    public override IEnumerable<string> ChangesToTry(RemedyContext draft) =>
        draft
            .Members.Where(m => draft.About.Contains(m) && !draft.Charter.Norms<WaitingNorm>().Any(w => w.Norm.Members == m))
            .Select(m => draft.Insert(new WaitingPeriod(m, Wait)));

    public override ProposedFix? UsualMotion(FixContext point) =>
        point.LintRule switch
        {
            "CAP009" => new(
                $"Despite any other clause, no new member may vote or stand for election until {Safeguard.DaysOfWaiting} days after joining. All other qualifications still apply.",
                (null, new WaitingPeriod(point.Body, Wait))
            ),
            _ => null,
        };
}
