using Apparat.Model;
using Apparat.Reviewing;
using Apparat.Reviewing.Meetings;
using Apparat.Reviewing.Page;
using Apparat.Vocabulary;
using Apparat.Vocabulary.Limits;
using Apparat.Vocabulary.Powers;
using Apparat.Vocabulary.Tails;

namespace Apparat.Importing;

/// <summary>
/// What is left of a frame's rule once the rows have spoken: a secret ballot, the election of a treasurer, a harder vote for one case.
/// A power that no row gives is struck, and every figure that a row can hold is that row's.
/// </summary>
internal sealed class FrameRemainder(Rulebook book, ScenarioToPage roles, UsableDraft draft, List<WrittenRule> written)
{
    // The written rules for which some frame has read the very same figure.
    private HashSet<WrittenRule> Echoed =>
        field ??= [.. written.Where(one => draft.Rules.Any(read => IsOnSameRow(read.Rule, one) && HasSameFigure(read.Rule, one)))];

    /// <summary>The written rules that state the same power or quorum.</summary>
    public IEnumerable<WrittenRule> TwinsOf(Rule rule, DraftSentence sentence) =>
        written.Where(one => one.Fits(rule) && IsOnSameRow(rule, one) && (HasSameFigure(rule, one) || IsMisread(one, sentence)));

    /// <summary>Null if nothing is left.</summary>
    public Rule? Of(Rule read, DraftSentence sentence)
    {
        var twin = TwinsOf(read, sentence).FirstOrDefault();
        // A reading that a person chose gave its row, and keeps what that has no room for.
        if (sentence.IsChosen && twin is not null && HasSameFigure(read, twin) && twin.Rows.All(row => row is PowerRow || row.IsDraft))
            return read;
        if (twin is null && read is AdjournedQuorum && !sentence.IsChosen)
            return null;
        var rule = twin?.InWordsOf(read) ?? WithNoticeOfMeeting(read);
        return roles
            .Of(rule)
            .Where(claim => !IsInRows(claim, rule, twin) && !HasNoKindOfRow(claim, read, sentence))
            .Aggregate((Rule?)rule, (rest, claim) => rest is null ? null : roles.Without(rest, claim.Question));
    }

    private static int? DaysOf(RuleRow? notice) => notice?.Times.FirstOrDefault()?.Least.NominalDays;

    private PageAnswerOfRule? HeadOf(WrittenRule one) =>
        roles.Of(one.Rule).Where(claim => !claim.IsOfTail).Cast<PageAnswerOfRule?>().FirstOrDefault();

    private static OrganId? BodyIn(Rule rule) => (rule as AdjournedQuorum)?.Body ?? (rule as Quorum)?.Body ?? rule.Decider;

    // The members and their meeting are one body.
    private string? RoleIn(Rule rule) =>
        BodyIn(rule) is not { } body ? null
        : BodyIds.IsMain(roles.RoleOf(body)) ? roles.RoleOf(body)
        : roles.Charter[body].Name;

    private bool IsOnSameRow(Rule rule, WrittenRule one) =>
        HeadOf(one) switch
        {
            null => rule.GetType() == one.Rule.GetType() && RoleIn(rule) == RoleIn(one.Rule),
            { Question: BoardAmends } when rule.Decider != one.Rule.Decider => false,
            { Question.Kind: AnswerKind.Vote or AnswerKind.Amount } head => roles.Of(rule).Any(claim => claim.Question == head.Question),
            // Each group of seats has a rule of its own.
            { } head => one.Rows[0] is not SeatRow { Groups.Length: > 1 } && roles.Of(rule).Contains(head),
        };

    // A vote without a figure takes a majority.
    private bool HasSameFigure(Rule rule, WrittenRule one) =>
        HeadOf(one) is { } head
        && roles
            .Of(rule)
            .Any(claim => claim == head || (claim.Question, claim.Answer, head.Answer) == (head.Question, SavedAnswer.Yes, "majority"));

    // The row has another figure from the same sentence, or is the only one of its kind.
    private bool IsMisread(WrittenRule one, DraftSentence sentence)
    {
        var isCited = one.Rows[0]
            .Sources.Any(cited => cited.Id == sentence.Source.Id || draft[cited.Id].Source.AddsTo == sentence.Source.Id);
        return (isCited && (one.Rows[0] is RuleRow || !Echoed.Contains(one)))
            || (HeadOf(one) is null && one.Rows[0] is RuleRow or { IsGiven: true });
    }

    private Rule WithNoticeOfMeeting(Rule rule) =>
        roles.Of(rule).Any(claim => claim.Question == NoticeDays)
        && DaysOf(book.Meeting(BodyIds.Members, MeetingKind.Annual).Notice) is > 0 and var days
        && days != rule.TailOf<Notice>()!.Days
            ? ProposedFix.With(rule, new Notice(days))
            : rule;

    private bool IsInRows(PageAnswerOfRule claim, Rule rule, WrittenRule? twin) =>
        claim.Question switch
        {
            NoticeDays => DaysOf(book.Meeting(BodyIds.Members, MeetingKind.Annual).Notice) == rule.TailOf<Notice>()!.Days,
            AmendmentNotice => book.Powers(RuleIds.Amend)
                .Any(way => DaysOf(book.Meeting(way.Key.Body).FindDecision(way.Way)?.Notice) == rule.TailOf<Notice>()!.Days),
            AmendmentConsent when twin?.Rule.TailOf<Consent>() is not null => true,
            BoardTermLimit => book.Find<TermLimitRow>(BodyIds.Board) is { IsLimited: true },
            { Kind: AnswerKind.Who } => Deciders(AnswerRows.DecisionOf(claim.Question)!)
                .Any(role => role == claim.Answer || (role == BodyIds.Outside && !BodyIds.IsMain(claim.Answer)))
                || written.Exists(one => HeadOf(one) == claim && IsOnSameRow(rule, one)),
            _ => twin is not null || written.Exists(one => IsOnSameRow(rule, one) && HasSameFigure(rule, one)),
        };

    // Insiders who share the nominations are one way onto the ballot, and a scenario would take them for two.
    private IEnumerable<string> Deciders(string decision)
    {
        var all = book.Powers(decision).Select(power => book.RoleOf(power.Key.Body)).ToList();
        return decision == RuleIds.Nominate && all is [BodyIds.Board or BodyIds.Chair, ..] ? all.Take(1) : all;
    }

    // The built-in reader has a row only for the ordinary way and the easiest vote.
    private bool HasNoKindOfRow(PageAnswerOfRule claim, Rule rule, DraftSentence sentence)
    {
        var usual = Echoed.Select(HeadOf).FirstOrDefault(head => head?.Question == claim.Question);
        return rule switch
        {
            _ when claim.IsOfTail || (claim.Question == BoardChosenBy && book.Find<SeatRow>(BodyIds.Board) is { IsDraft: false }) => false,
            Coopts => true,
            HearsAppeals => !book.Powers(RuleIds.Expel).Any(),
            SelectionRule choice => usual is not null && choice.Fills.All(body => roles.Charter[body].PartOf is not null),
            // Beside the members, a further body is not they themselves under another name.
            Amends when claim.Question == BoardAmends && rule.Decider != roles.Board => sentence.IsChosen
                || sentence.Source.Reading.Readings.Select(draft.Parse).Any(other => other is Amends && RoleIn(other) == BodyIds.Members),
            _ => claim.Question.Kind == AnswerKind.Vote
                && usual is { } easiest
                && AnswerParser.ShareIn(claim.Answer) > AnswerParser.ShareIn(easiest.Answer),
        };
    }
}
