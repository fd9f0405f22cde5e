using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Says how far apart meetings may be at most.</summary>
internal sealed class ShorterIntervalRemedy : RemedyProposer
{
    private const int Months = 15;

    public override IEnumerable<string> ChangesToTry(RemedyContext draft) =>
        draft
            .Sentences.Where(s => s.Rule is Convenes)
            .SelectMany(s => draft.WithTail(s.Name, s.Rule, new AtMostApart(new Period(Months, TimeUnit.Months))));
}
