namespace Apparat.Reviewing.Page;

/// <summary>Carries the user's yes or no to a weak point back to the answer of the page that it bears on.</summary>
internal static class Verdicts
{
    // Only questions whose no contradicts the answer. A bare majority, say, may still remove somebody although it needs grounds.
    private static readonly (string Rule, string About, RuleQuestion Question, Func<Answer, bool> IsDenied)[] Denials =
    [
        ("CAP001", Roles.Board, BoardChosenBy, IsTheBoard),
        ("CAP003", Roles.Board, ExpelledBy, IsTheBoard),
        ("CAP007", Roles.Board, BoardAmends, answer => !answer.IsSilent),
        ("CAP008", Roles.Board, AdmittedBy, IsTheBoard),
        ("BAL001", Roles.Board, NominatedBy, answer => PageChecks.IsWeak(NominatedBy, answer)),
        ("TEN002", Roles.Board, BoardTerm, answer => answer.Text is "silent" or "indefinite"),
        ("MTG002", Roles.Members, MembersQuorum, answer => answer.Text == "any" || Answers.Whole(answer.Text) is not null),
    ];

    // The weak points that a less likely answer can raise. A yes chooses that answer.
    private static readonly (string Rule, string About, RuleQuestion Question)[] Powers =
    [
        ("CAP001", Roles.Board, BoardChosenBy),
        ("CAP003", Roles.Board, ExpelledBy),
        ("CAP007", Roles.Board, BoardAmends),
        ("CAP012", Roles.Members, MembersAmend),
        ("CAP016", Roles.Board, BoardRemoves),
        ("BAL001", Roles.Board, NominatedBy),
    ];

    public static RulesPage ApplyTo(RulesPage page)
    {
        foreach (var one in page.Loopholes.Where(one => one is { IsConfirmed: true, Kind: not Loophole.Successor }))
        {
            if (
                PageLoopholes.FactOn(page, one) is not { } fact
                || PageLoopholes.GivesThePower(fact.Answer.Value)
                || fact.Answer.Value.Names(Roles.Board)
            )
                continue;
            var power = new Answer(fact.Question.Kind == AnswerKind.Vote ? SavedAnswer.Yes : Roles.Board);
            page = page.With(RuleResolver.Weigh(fact, new(new(power, [one.Passages[0]]), Origin.Corrected)));
        }
        foreach (var (rule, about, question, isDenied) in Denials)
        {
            // Where the power is sure and another answer behind the weak point is not, the no was to that one.
            var isToAnother =
                page[question].IsRoughlySure
                && (!page[BoardChosenBy].IsRoughlySure || (question == ExpelledBy && !page[AppealTo].IsRoughlySure));
            if (!page.Verdicts.GetValueOrDefault($"{rule}:{page.Names.Of(about)}", true) && !isToAnother)
                page = page.With(RuleResolver.Strike(page[question], answer => isDenied(answer.Value), Origin.Corrected));
        }
        foreach (var (rule, about, question) in Powers)
        {
            var fact = page[question];
            if (
                page.Verdicts.GetValueOrDefault($"{rule}:{page.Names.Of(about)}")
                && !PageChecks.IsWeak(question, fact.Answer.Value)
                && fact
                    .Others.Prepend(fact.Dispute)
                    .FirstOrDefault(other => other is { Passages.IsEmpty: false } && PageChecks.IsWeak(question, other.Value))
                    is { } meant
            )
                page = page.With(RuleResolver.Weigh(fact, new(meant, Origin.Corrected)));
        }
        return page;
    }

    private static bool IsTheBoard(Answer answer) => answer.Text == Roles.Board;
}
