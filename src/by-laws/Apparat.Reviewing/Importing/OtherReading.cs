using Apparat.Language;
using Apparat.Reviewing.Page;
using static Apparat.Reviewing.Page.ScenarioReadingChecksBuilder;

namespace Apparat.Importing;

/// <summary>A rule that the sentence with this id may mean. It is not in force: a review only asks about it.</summary>
internal sealed record OtherReading(string Id, string Rule)
{
    /// <summary>A less likely answer is worth a question in a review from this probability on.</summary>
    private const double Plausible = 0.25;

    /// <summary>A board that amends alone is the gravest of these, and the reader overlooks it most often.</summary>
    private const double PlausibleOfAmending = 0.15;

    public static IEnumerable<OtherReading> AllOf(
        RulesPage page,
        RulebookToScenario rules,
        SentenceWriter writer,
        IEnumerable<(RuleQuestion Question, OtherReading Reading)> struck
    )
    {
        var rivals =
            from question in WithWeakAnswer
            from answer in WeakRivalsOf(page[question])
            from written in rules.WriteInstead([.. new AnswerRows(page.Names, []).Of(question, answer, Certainty.PleaseCheck)]).Take(1)
            select new OtherReading(answer.Passages[0].Id, writer.Write(written.Rule));
        var unsettled = struck.Where(one =>
            page[one.Question] is { Question.Kind: not AnswerKind.Amount, IsRoughlySure: false, IsCorrected: false }
        );
        return rivals.Union(unsettled.Select(one => one.Reading));
    }

    private static IEnumerable<PageAnswer> WeakRivalsOf(PageFact fact)
    {
        if (fact is { Certainty: not Certainty.PleaseCheck, Dispute: null } || IsWeak(fact.Question, fact.Answer.Value))
            return [];
        var weak = fact.Others.Where(IsWeakAndCited).ToList();
        var isPlausible = weak.Sum(other => other.Probability) >= (fact.Question == BoardAmends ? PlausibleOfAmending : Plausible);
        var likeliest = weak.Take(1).Where(other => isPlausible || MayChooseItself(fact.Question, other));
        return fact.Dispute is { } disputed && IsWeakAndCited(disputed) ? likeliest.Append(disputed) : likeliest;

        bool IsWeakAndCited(PageAnswer other) => IsWeak(fact.Question, other.Value) && !other.Passages.IsEmpty;
    }
}
