using Apparat.Linting.Reviews;
using Apparat.Model;

namespace Apparat.Reviewing.Page;

/// <summary>Something to ask the user.</summary>
/// <param name="Id">The id of a question of the page or of the seats, or the key of a question of the review.</param>
/// <param name="Severity">How bad the weak point is that turns on it.</param>
/// <param name="Question">The question of the review, if a yes or no is to settle it.</param>
internal sealed record ItemToConfirm(string Id, Severity Severity, OpenQuestion? Question = null);

/// <summary>
/// Decides what to ask after who is who. Few people answer more than a handful of questions, so each thing gets a weight: roughly the
/// chance that its answer shows the worst weak point, or shows a stated one to be false.
/// </summary>
internal static class ConfirmationRanker
{
    private const double NearlyCertain = 0.98;

    /// <summary>The weight of what must be settled before anything else.</summary>
    private const double First = 1;

    /// <summary>The weight of an unsure answer on which a takeover often turns, even if nothing points to one.</summary>
    private const double OfDecisive = 0.04;

    /// <summary>The weight of an answer on which a language model and the built-in reader differ.</summary>
    private const double OfDisputed = 0.2;

    /// <summary>The answers on which a takeover most often turns, each with the loophole that a wrong one hides.</summary>
    private static readonly Dictionary<RuleQuestion, Loophole> Decisive = new(
        LoopholeQuestionPicker.Facts.Select(f => KeyValuePair.Create(f.Value, f.Key))
    )
    {
        [MembersQuorum] = Loophole.Handful,
    };

    /// <summary>The weightiest come first, and small matters last.</summary>
    public static IEnumerable<ItemToConfirm> ToSettle(this RulesPage page, ByLawReview review)
    {
        var basics = RulesPage
            .Basics.Where(id => !page.CanBeJudged && page[id].Certainty != Certainty.Confirmed)
            .Select(id => (Next: new ItemToConfirm(id.Id, Severity.Error), Weight: First));
        var seats = review.Seats is { Question: [_, ..] }
            ? [(Next: new ItemToConfirm(RuleIds.Seats, Severity.Error), Weight: First)]
            : Array.Empty<(ItemToConfirm Next, double Weight)>();
        var disputed = page
            .Facts.Where(fact => fact.Dispute is not null)
            .Select(fact => (Next: new ItemToConfirm(fact.Id, Severity.Warning), Weight: OfDisputed));
        var likely = review
            .Top.Where(point => point.Check.Length > 0)
            .Join(
                review.Questions,
                point => point.Key,
                question => question.Key,
                (point, question) => (Next: new ItemToConfirm(point.Key, point.Severity, question), Weight: First)
            );
        var questions =
            from question in review.Questions
            from next in question
                .TurnsOn.Select(id => new ItemToConfirm(id, question.Severity))
                .DefaultIfEmpty(new(question.Key, question.Severity, question))
            select (Next: next, Weight: question.Probability * question.Gravity);
        return seats
            .Concat(basics)
            .Concat(likely)
            .Concat(questions)
            .Concat(disputed)
            .Concat(MayBeFalse(page, review))
            .Concat(MayBeHidden(page))
            .OrderBy(one => one.Next.Severity == Severity.Note)
            .ThenByDescending(one => one.Weight)
            .Select(one => one.Next)
            .DistinctBy(next => next.Id);
    }

    private static IEnumerable<(ItemToConfirm Next, double Weight)> MayBeFalse(RulesPage page, ByLawReview review) =>
        from point in review.WeakPoints
        from id in point.RestsOn
        where page[id] is { IsGiven: false, Answer.Probability: < NearlyCertain }
        select (new ItemToConfirm(id, point.Severity), 1 - page[id].Answer.Probability);

    private static IEnumerable<(ItemToConfirm Next, double Weight)> MayBeHidden(RulesPage page)
    {
        var chances = ScenarioReadingChecksBuilder.MayHideAWeakPoint(page).ToLookup(one => one.Id, one => one.Chance);
        foreach (
            var fact in page.Facts.Where(fact =>
                page.HasMembers || fact.Question.IsAbout(AnswerRoles.Board) || chances.Contains(fact.Question)
            )
        )
        {
            var isDecisive = Decisive.TryGetValue(fact.Question, out var kind);
            var least = !fact.IsRoughlySure && (isDecisive || OpensAStory(fact)) ? OfDecisive : 0;
            var weight = least + (chances[fact.Question].Sum() * (isDecisive ? page.Loopholes[(int)kind].Read.Gravity : OfDecisive));
            if (weight > 0)
                yield return (new(fact.Id, Severity.Warning), weight);
        }
    }

    // These answers raise a question or a finding only once they are sure or confirmed.
    private static bool OpensAStory(PageFact fact) =>
        (fact.Question, fact.Answer.Value.Text)
            is
                (NominatedBy, AnswerRoles.Chair or AnswerRoles.Officer or AnswerRoles.Committee)
                or
                (AmendmentConsent, AnswerRoles.Board);
}
