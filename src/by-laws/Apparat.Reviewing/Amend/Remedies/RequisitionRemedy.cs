using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Lets a tenth of the members call a meeting that nobody else calls, or not in time.</summary>
internal sealed class RequisitionRemedy : RemedyProposer
{
    private const int Days = 30;

    public override IEnumerable<string> For(RemedyContext draft)
    {
        foreach (var members in draft.Members)
        {
            var who = new Portion(new Quantity(10, 100), members);
            foreach (var call in draft.Charter.Norms<CallNorm>().Where(c => draft.Sentences.Any(s => s.Name == c.Name)))
                yield return draft.Insert(
                    new Requisitions(who, call.Norm.Meeting) { Tails = [new InDefault(call.Norm.By, new Period(Days, TimeUnit.Days))] }
                );
            if (draft.About.Any(o => draft.Charter.SameMeet(o, members)))
                yield return draft.Insert(new Requisitions(who, members));
        }
    }
}
