using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Lets members vote only some time after they joined.</summary>
internal sealed class WaitingPeriodRemedy : RemedyProposer
{
    private const int Days = 90;

    public override IEnumerable<string> For(RemedyContext draft) =>
        draft
            .Members.Where(m => draft.About.Contains(m) && !draft.Charter.Norms<WaitingNorm>().Any(w => w.Norm.Members == m))
            .Select(m => draft.Insert(new WaitingPeriod(m, new Period(Days, TimeUnit.Days))));
}
