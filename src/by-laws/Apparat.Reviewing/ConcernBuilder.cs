using System.Collections.Immutable;
using Apparat.English;
using Apparat.Linting;
using Apparat.Reviewing.Stories;

namespace Apparat.Reviewing;

/// <summary>A concern with the findings behind it, and the doubts about what it rests on.</summary>
internal sealed record ConcernWithEvidence(string Key, Concern Concern, ImmutableArray<Finding> Findings, ImmutableArray<Doubt> Doubts)
{
    /// <summary>The answer of the page that must be wrong for it to be there; null if it follows the page.</summary>
    public RuleQuestion? Against { get; init; }

    public bool IsQuestion => !Doubts.IsEmpty;

    /// <summary>Whether the page cannot settle it, so that it takes a yes or no.</summary>
    public bool NeedsVerdict => Doubts.Any(doubt => doubt.Fact is null);

    public bool IsWeakPoint => !Concern.IsCommon && !IsQuestion;

    public bool Overlaps(ConcernWithEvidence other) =>
        Key == other.Key || (Findings[0].Rule == other.Findings[0].Rule && Findings[0].Organs.Any(other.Findings[0].Organs.Contains));
}

/// <summary>Turns findings into concerns: picks the story for each, joins those with one cause, and puts the worst first.</summary>
internal static class ConcernBuilder
{
    // Among concerns of one severity, this is the order. A story gives null for a finding that is not worth telling.
    private static readonly (string[] Rules, Func<ReviewContext, Finding, Concern?> Tell)[] Stories =
    [
        (["CAP017"], EntrenchmentStories.OnePerson),
        (["CAP001"], EntrenchmentStories.OwnSuccessors),
        (["CAP002"], SelectionLoopStory.Of),
        (["CAP016"], EntrenchmentStories.Purge),
        (["CAP003"], VoterControlStories.Expulsion),
        (["CAP007"], AmendingStories.ByTheBoard),
        (["LAW001"], LawConflictStory.Of),
        (["CAP008"], VoterControlStories.Admission),
        (["CAP009"], VoterControlStories.Newcomers),
        (["CAP012"], AmendingStories.TooEasy),
        (["MTG005", "MTG007", "MTG006"], AccountabilityStories.NoMeeting),
        (["TEN001", "TEN006"], AccountabilityStories.NoRecall),
        (["TEN002"], AccountabilityStories.ForLife),
        (["GAP004"], QuorumStories.Missing),
        (["MTG002"], QuorumStories.WrongSize),
        (["CAP015"], AmendingStories.Dissolution),
        (["BAL004"], BallotControlStories.Proxies),
        (["MTG010"], AccountabilityStories.HardToCall),
        (["TEN004"], VoterControlStories.Appeals),
        (["BAL001"], BallotControlStories.Nominations),
        (["BAL002"], BallotControlStories.Tellers),
        (["MTG001"], QuorumStories.OutOfReach),
        (["MTG003"], QuorumStories.SecondMeeting),
        (["CAP006", "TEN003"], EntrenchmentStories.Vacancies),
        (["CAP005", "CAP010"], EntrenchmentStories.AddedSeats),
        (["INF003"], BallotControlStories.Agenda),
        (["MTG008"], BallotControlStories.InWriting),
        (["MTG004"], QuorumStories.Boycott),
        (["BAL006"], CommonGapStories.Arrears),
        (["GAP006"], CommonGapStories.Affiliation),
        (["GAP002"], CommonGapStories.EmptySeats),
        (["GAP005"], CommonGapStories.Ties),
        (["GAP007"], CommonGapStories.FailedMeeting),
        (["GAP003"], CommonGapStories.NoDeadline),
        (["GAP001"], CommonGapStories.NobodyChooses),
    ];

    public static List<ConcernWithEvidence> Tell(ReviewContext rules, IEnumerable<Finding> findings)
    {
        var all =
            from finding in findings
            let index = Array.FindIndex(Stories, s => s.Rules.Contains(finding.Rule.Id))
            let concern = index < 0 ? FallbackStory.Of(rules, finding) : Stories[index].Tell(rules, finding)
            where concern is not null && !IsRefutedByRows(rules, finding.Rule.Id, concern)
            let key = $"{(index < 0 ? finding.Rule.Id : Stories[index].Rules[0])}:{concern.Subject ?? rules[rules.Whole(concern.Body)].Name}"
            let doubts = rules.Doubts.Of(key, finding, concern)
            where !rules.Doubts.IsRuledOut(key, concern, doubts)
            orderby concern.IsCommon, concern.Severity descending, RankOf(finding)
            let one = new ConcernWithEvidence(
                key,
                doubts.IsEmpty ? rules.Doubts.AsStated(key, concern) : concern,
                [Placed(rules, finding, concern)],
                doubts
            )
            group one by (key, one.IsQuestion, one.NeedsVerdict) into same
            select same.First() with
            {
                Findings = [.. same.SelectMany(s => s.Findings)],
            };
        return WithoutNeedlessQuestions([.. all], told => told);
    }

    /// <summary>The concerns about a document that have no finding of the linter behind them, and that the told ones do not cover.</summary>
    public static IEnumerable<ConcernWithEvidence> TellFurther(
        ReviewContext rules,
        List<ConcernWithEvidence> told,
        IEnumerable<ConcernWithEvidence> otherReadings,
        Func<Finding, bool> isWanted
    )
    {
        if (!rules.IsDocument || rules.Doubts.Claims.Board is not { } board)
            return [];
        var further = Told(
                InsiderMajorityStory
                    .Of(rules, board)
                    .Concat(ChairPicksBoardStory.Of(rules, board))
                    .Concat(OutsideAmenderStory.Of(rules, board))
                    .Concat(BoardTenureStories.Of(rules, board))
                    .Concat(GatekeeperStories.Of(rules, board))
                    .Concat(WeakMeetingStories.Of(rules, board))
            )
            .ToList();
        return further.Concat(Told(SuspectedLoopholeStories.Of(rules, board, [.. told, .. further, .. otherReadings])));

        IEnumerable<ConcernWithEvidence> Told(IEnumerable<(string Rule, Concern Concern)> concerns) =>
            from one in concerns
            where !IsRefutedByRows(rules, one.Rule, one.Concern)
            let key = $"{one.Rule}:{one.Concern.Subject ?? rules[one.Concern.Body].Name}"
            let finding = FindingFor(rules, one.Rule, one.Concern)
            let doubts = rules.Doubts.Of(key, finding, one.Concern)
            where !told.Exists(other => Covers(rules, other, key, finding, isQuestion: !doubts.IsEmpty))
            where !rules.Doubts.IsRuledOut(key, one.Concern, doubts) && isWanted(finding)
            select new ConcernWithEvidence(key, one.Concern, [finding], doubts);
    }

    /// <summary>Among concerns of one severity, a lower rank is told first.</summary>
    public static int RankOf(Finding finding) =>
        Array.FindIndex(Stories, s => s.Rules.Contains(finding.Rule.Id)) is >= 0 and var index ? index : Stories.Length;

    /// <summary>Drops each question whose weak point is stated anyway, or asked about, at least as severely.</summary>
    public static List<T> WithoutNeedlessQuestions<T>(List<T> all, Func<T, ConcernWithEvidence> of) =>
        [
            .. all.Where(
                (item, index) =>
                    of(item) is not { IsQuestion: true } question
                    || !all.Where((other, at) => !of(other).IsQuestion || at < index)
                        .Select(of)
                        .Any(other => other.Key == question.Key && other.Concern.Severity >= question.Concern.Severity)
            ),
        ];

    // That a majority of the members can amend is their way back, and no fault. Newcomers who must wait do not vote at once.
    // Seats that retire in turn need no term, and a reading may say so in a note on the election.
    private static bool IsRefutedByRows(ReviewContext rules, string rule, Concern concern) =>
        rule switch
        {
            "CAP012" => rules.AreMembers(concern.Body) && rules.Control is { Missing: [] },
            "CAP009" when concern.Lacks == ByLawTopic.Waiting || concern.IsCommon => rules.Control?.Organisation.Book.Find<WaitRow>(
                BodyIds.Members
            )
                is { Length.Count: > 0 },
            "CAP016" => rules.Doubts.IsBoard(concern.Body) && rules.Control?.Organisation.Book is { } rows && RemovesOnlyForCause(rows),
            "TEN002" => rules.Doubts.IsBoard(rules.Whole(concern.Body))
                && rules.Control?.Organisation.Book is { } book
                && MayRetireInTurn(book),
            _ => false,
        };

    private static bool RemovesOnlyForCause(Rulebook book) =>
        book.Powers(RuleIds.Remove).Where(power => power.Key.Body == BodyIds.Board).ToList() is [_, ..] ways
        && ways.TrueForAll(power => book.Find<FreeRow>(power) is { IsFree: false });

    private static bool MayRetireInTurn(Rulebook book) =>
        book.Find<RetirementRow>(BodyIds.Board) is not null
        || (
            book.Find<TermRow>(BodyIds.Board) is null
            && book.Powers(RuleIds.Elect).Any(power => power.Conditions.Any(one => one.Kind == ConditionKind.Note))
        );

    private static Finding FindingFor(ReviewContext rules, string id, Concern concern) =>
        new()
        {
            Rule = CharterLinter.Rules.First(rule => rule.Id == id),
            Severity = concern.Severity,
            Message = Writing.Capital(concern.Title),
            Organs = [rules[concern.Body].Name],
            Evidence =
            [
                .. from sentence in concern.Sentences.Concat(
                    concern.Causes.Select(rules.Clause).SelectMany(c => rules.Document.SentencesOf(c).Take(1))
                )
                join clause in rules.Scenario.Charter.Clauses on sentence.Id equals clause.Id.Text
                select new Evidence(sentence.Id, clause.Id, sentence.Text, clause.Span),
            ],
        };

    // A story covers another one under its key. So does one from the same clause and for the same body, if it is stated under
    // the same rule or is about a purge. A purge that is only asked about hides nothing that can be stated.
    private static bool Covers(ReviewContext rules, ConcernWithEvidence told, string key, Finding finding, bool isQuestion)
    {
        if (told.Concern is not { IsCommon: false, Causes: [var cause, ..] })
            return false;
        var isAlike =
            told.Findings[0].Organs.Contains(finding.Organs[0])
            && (
                told.Findings[0].Rule.Id == "CAP016"
                    ? told.IsWeakPoint || isQuestion
                    : told.IsWeakPoint && told.Findings[0].Rule == finding.Rule
            );
        return told.Key == key || (isAlike && finding.Evidence.FirstOrDefault()?.Clause == rules.Clause(cause).Id);
    }

    // A finding is marked at the clause that its story quotes first. The law has no line in the user's files.
    private static Finding Placed(ReviewContext rules, Finding finding, Concern concern) =>
        finding with
        {
            Cause = concern
                .Causes.Select(rules.Clause)
                .Where(c => c.DefaultOf is null)
                .SelectMany(c => finding.Evidence.Where(e => e.Clause == c.Id && e.Place.Line > 0))
                .FirstOrDefault()
                ?.Place,
            Caveat = rules.Recognised(
                concern.Causes.Concat(finding.Evidence.Where(e => e.Clause is not null).Select(e => e.Name)),
                [concern.Body, .. concern.Counts]
            ),
        };
}
