using Apparat.English;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Meetings;

/// <summary>Takes from a document all that the dates and counts of one kind of meeting can need.</summary>
internal sealed class MeetingRulesResolver(DecisionList book)
{
    private readonly RuleIndex _document = book.Rules;

    public ResolvedMeetingRules Resolve() =>
        new(
            _document.Page.Title,
            book.Forum,
            AsDeadline(book.Find(DecisionList.NoticeId)!),
            [
                .. book[MeetingRuleKind.Deadline]
                    .Where(rule => !IsRemoved(rule))
                    .OrderByDescending(rule => rule.Times.Max(time => (int?)time.Least.Days.Least))
                    .Select(AsDeadline),
            ],
            AsThresholdRule(book.Find(DecisionList.RequestId)!),
            AsThresholdRule(book.Quorum),
            [.. book[MeetingRuleKind.Majority].Select(AsDecision)],
            [.. book[MeetingRuleKind.Setting].Where(rule => rule.HasFigure).Select(rule => new SettingRule(Show(rule), rule.Row!.Value!))],
            FindTies(),
            FindProxies(),
            _document.Service is var (sentence, delay) ? new(Excerpt.Of(sentence), delay) : null,
            FindMonth()
        );

    private static bool IsRemoved(MeetingRule rule) => rule is { IsGiven: true, HasFigure: false, Id: not DecisionList.NoticeId };

    private DeadlineRule AsDeadline(MeetingRule rule) => new(Show(rule), [.. rule.Times], rule.IsSentOut);

    private ResolvedDecision AsDecision(MeetingRule majority)
    {
        var (_, quorum, notice, consent) = book.Complete(majority);
        return new(
            AsThresholdRule(majority),
            quorum.Id == DecisionList.QuorumId ? null : AsThresholdRule(quorum),
            AsDeadline(notice),
            [.. FurtherNeeds(majority, consent)]
        );
    }

    private ThresholdRule AsThresholdRule(MeetingRule rule)
    {
        var usual = ThresholdOf(rule);
        return new(Show(rule), usual, [.. book.Unplaced.Against(rule).Select(ThresholdOf)], ExceptionsTo(rule.Id, rule.Exceptions, usual));
    }

    private static Threshold ThresholdOf(MeetingRule rule) =>
        new(
            [.. rule.Readings],
            [.. rule.Sources.Select(Excerpt.Of)],
            rule.IsConfirmed,
            rule.IsCorrected,
            rule.Unread.Contains(CountProviso.CertainPeople)
        );

    private RuleException[] ExceptionsTo(string id, IEnumerable<RowException> exceptions, Threshold? usual) =>
        [
            .. exceptions.Select(
                (exception, index) =>
                    new RuleException(
                        $"{id}-{(char)('a' + (index % 26))}",
                        exception.Question,
                        Quote(exception.Sources),
                        exception.Instead is { } row && usual is not null ? InPlaceOf(usual, row) : null,
                        exception.Outcome,
                        exception is { IsOtherWay: true, Instead: { } way } ? ExceptionsTo(way.Key.Id, way.Questions, usual) : null
                    )
            ),
        ];

    private Threshold InPlaceOf(Threshold usual, RuleRow row) =>
        usual with
        {
            Readings = [.. row.Readings],
            Clauses = Quote(row.Sources),
            IsConfirmed = row.Certainty == Certainty.Confirmed,
            IsCorrected = false,
        };

    private Excerpt[] Quote(IEnumerable<Passage> sentences) => [.. _document.Of(sentences).Select(Excerpt.Of)];

    // The consent that a row names is asked for as an exception.
    private static IEnumerable<string> FurtherNeeds(MeetingRule majority, RuleSentence? consent)
    {
        if (majority.Row?.Conditions is [_, ..] conditions)
            return conditions
                .Where(condition => !condition.IsConsent)
                .Select(condition => $"{condition.Text}.{string.Concat(condition.Sources.Take(1).Select(WithCitation))}");
        return consent is null ? [] : [$"Others may have to agree too.{WithCitation(consent.Passage)}"];

        static string WithCitation(Passage sentence) => $" {Writing.Capital(sentence.Citation)}: “{sentence.Quote}”";
    }

    private TieRule FindTies() =>
        new(
            book.OnTies.Select(Excerpt.Of).FirstOrDefault(),
            book.LosesTies,
            ExceptionsTo(TieSetting.Key, _document.Page.Rulebook.ExceptionsOn(book.Forum, TieSetting.Key), usual: null)
        );

    private ProxyRule FindProxies() =>
        new(
            _document.OnProxies(book.Forum) is { } limit ? Excerpt.Of(limit) : null,
            book.BansProxies,
            _document.All.Any(sentence => sentence.Subjects.Contains(Subject.Proxy))
        );

    private Excerpt? FindMonth() =>
        book.Kind == MeetingKind.Annual && Array.Find(_document.All, SetsTheMonth) is { } sentence ? Excerpt.Of(sentence) : null;

    private static bool SetsTheMonth(RuleSentence sentence) =>
        sentence.Subjects.Contains(Subject.Annual) && sentence.OnCounting.Contains(MeetingPhrase.InMonth);

    private RuleView Show(MeetingRule rule)
    {
        var readings = RuleRowTextFormat.Of(rule, book.Forum);
        var words = (rule.HasFigure, rule.IsGiven, rule.Sources.IsEmpty) switch
        {
            (true, _, _) => RuleRowTextFormat.Join(readings, rule.Row?.Proviso),
            (_, true, _) when rule.IsConfirmed || rule.Row is not null => RuleRowTextFormat.None,
            (_, true, true) => "the document has no such rule",
            (_, _, true) => "Apparat found no rule",
            _ => "Apparat could not work out the figure",
        };
        var caution =
            !rule.Unread.IsEmpty ? $"Not counted, so check it yourself: {Writing.List(rule.Unread.Select(proviso => proviso.Words))}."
            : rule is { HasFigure: true, IsGiven: false, Sources: [] } ? "Apparat found no clause on this, and takes the usual rule."
            : rule.Row?.Caution ?? "";
        caution = rule.IsCorrected ? $"This is your correction. {caution}".TrimEnd() : caution;
        if (rule is { Part: MeetingRuleKind.Majority, HasFigure: true } && book.Complete(rule).Consent is { } consent)
            caution = $"{caution} It may also need the consent of others: see {consent.Passage.Citation}.".TrimStart();
        return new(
            rule.Id,
            rule.Title,
            words,
            readings,
            [.. rule.Sources.Select(Excerpt.Of)],
            caution,
            rule.IsConfirmed,
            RuleRowTextFormat.Examples(rule.Id, rule.Part)
        )
        {
            Status = rule.IsGiven ? PageWording.Of(rule.Certainty) : RuleView.NotConfirmed,
            Others = [.. book.Unplaced.OfferFor(rule).Select(Excerpt.Of)],
        };
    }
}
