using System.Collections.Immutable;
using Apparat.Importing;
using Apparat.Model.Scenarios;
using Apparat.Reviewing.Points;

namespace Apparat.Reviewing.Page;

/// <summary>What a scenario keeps of the page, so that its saved file gets the same findings and questions as its document.</summary>
internal static class ScenarioReadingChecksBuilder
{
    /// <summary>From this probability on, a less likely answer is worth a key of somebody who is checking the page anyway.</summary>
    private const double Conceivable = 0.06;

    /// <summary>The answers that are weak points by themselves.</summary>
    private static readonly (RuleQuestion Id, Func<CanonicalAnswer, bool> IsWeak)[] WeakAnswers =
    [
        (BoardChosenBy, answer => answer.Text == AnswerRoles.Board),
        (ExpelledBy, answer => answer.Names(AnswerRoles.Board) && !answer.Names(AnswerRoles.Members)),
        (BoardAmends, answer => !answer.IsSilent),
        (MembersAmend, answer => answer.Text is "majority" or "yes"),
        (BoardRemoves, answer => answer.Text is "majority"),
        (NominatedBy, answer => !answer.IsSilent && !answer.Names(AnswerRoles.Members)),
    ];

    public static bool IsWeak(RuleQuestion id, CanonicalAnswer answer) => WeakAnswers.Any(weak => weak.Id == id && weak.IsWeak(answer));

    /// <summary>Whether a less likely answer shows that the board may choose itself. That is too grave to pass over, so no other answer is sure beside it.</summary>
    public static bool MayChooseItself(RuleQuestion id, PageAnswer other) =>
        id == BoardChosenBy
        && other is { Value.Text: AnswerRoles.Board, Probability: >= Conceivable, Passages: [var sentence, ..] }
        && RareWordings.LetsTheBoardChoose(sentence.Tokens);

    public static ReadingChecks Of(RulesPage page, RoleNames names, IEnumerable<DraftSentence> sentences)
    {
        var chosen = sentences.Where(s => s.IsChosen && !s.Readings.IsEmpty).Select(s => KeyValuePair.Create(s.Source.Id, SavedAnswer.Yes));
        var verdicts = page.Verdicts.Select(v => KeyValuePair.Create(v.Key, v.Value ? SavedAnswer.Yes : SavedAnswer.No));
        return new(names.Board, names.Members, names.Chair)
        {
            Sure = Those(fact =>
                    fact is { Certainty: Certainty.Sure or Certainty.ReadByModel, Dispute: null }
                    && (fact.Answer.Limits.IsEmpty || fact.Question is not (AmendmentConsent or BoardTerm))
                )
                .SetItems(
                    page.Loopholes.Where(one => one.IsPlain)
                        .Select(one => KeyValuePair.Create(LoopholeTable.KeyOf(one.Kind), SavedAnswer.Yes))
                ),
            RoughlySure = Those(fact => fact is { Certainty: Certainty.PleaseCheck, Trust: Trust.Sure }),
            Confirmed = Those(fact => fact.Certainty == Certainty.Confirmed).SetItems(chosen).SetItems(verdicts),

            Loopholes = LoopholeQuestionPicker.WorthAsking(page),

            IsFromRows = page.Reply is not null,
            IsLittleUnderstood = !page.CanBeJudged,
        };

        ImmutableDictionary<string, string> Those(Func<PageFact, bool> which) =>
            page.Facts.Where(which).ToImmutableDictionary(fact => fact.Id, fact => fact.Answer.Value.Text);
    }

    /// <summary>A size that the user gave the board is as good as a confirmed one.</summary>
    public static ReadingChecks WithSeats(this ReadingChecks checks, ImportChoices choices) =>
        choices.Sizes.TryGetValue(checks.Board, out var seats)
            ? checks with
            {
                Confirmed = checks.Confirmed.SetItem(BoardSize.Id, CanonicalAnswer.Of(seats).Text),
            }
            : checks;
}
