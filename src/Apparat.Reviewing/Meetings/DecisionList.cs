using Apparat.English;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Page;
using Apparat.Reviewing.Replies;

namespace Apparat.Reviewing.Meetings;

/// <summary>
/// What one body can decide at one kind of meeting, and what each decision takes: as it was read, with the rows of the rulebook in place.
/// The meeting, the answers and the steps all take their rules from here.
/// </summary>
internal sealed class DecisionList
{
    public const string NoticeId = "notice";
    public const string QuorumId = "quorum";
    public const string RequestId = "request";
    public const string OrdinaryId = "ordinary";

    private readonly RuleSearch _search;
    private readonly List<MeetingRule> _all;

    public DecisionList(RuleIndex rules, Forum forum, string? occasion)
    {
        (Rules, Forum, _search) = (
            rules,
            forum,
            new(rules, forum, Subject.Find(occasion), isAdjourned: occasion == AdjournedRules.Occasion)
        );
        Kind = forum == Forum.Board ? MeetingKind.Board : Enum.Parse<MeetingKind>(occasion ?? "annual", ignoreCase: true);
        _all = [.. _search.FindAll()];
        var book = rules.Page.Rulebook;
        if (book.Reading is { IsComplete: true } reading && reading.Body(forum) is { IsDamaged: false })
            _all = [.. _all.Where(rule => !IsGuessBeside(reading, rule)).Select(WithoutGuess)];

        // A row for this kind of meeting outranks a general one, and a person outranks a model.
        ApplyAll(book.Read(forum, null).Where(row => Find(row.Key.Id) is not { IsConfirmed: true } && HoldsHere(row)));
        // The general quorum has come through the page, unless this kind of meeting has a clause of its own.
        ApplyAll(book.Confirmed(forum, null).Where(row => row.Key.Id != QuorumId || Quorum.IsGiven));
        if (forum == Forum.Members && book[RuleKey.Of(NoticeDays)] is { } annual && SharesNotice(annual))
            Apply(annual);
        // Where no kind of meeting is named, what was given for a regular one is better than Apparat's reading.
        ApplyAll(RowsFor(MeetingKind.Regular).Where(row => occasion is null && (Find(row.Key.Id)?.Certainty ?? default) < row.Certainty));
        ApplyAll(RowsFor(Kind));
        if (Find(OrdinaryId) is { IsConfirmed: true, HasFigure: true } confirmed)
            ApplyAll([
                .. _all.Where(rule => rule is { IsConfirmed: false, Row.IsInherited: true }).Select(rule => Inherit(rule.Row!, confirmed)),
            ]);
        // An election without a clause of its own follows the ordinary majority.
        if (Find(OrdinaryId) is { IsGiven: true } ordinary && Find("elect") is { IsGiven: false })
            Put(_search.FindElection(ordinary with { Certainty = Certainty.PleaseCheck, Row = null }));
    }

    public RuleIndex Rules { get; }

    /// <summary>Who decides.</summary>
    public Forum Forum { get; }

    public MeetingKind Kind { get; }

    public UncitedFigureChecker Unplaced => field ??= new(this, _search);

    /// <summary>The same as plain values, for dates and counts.</summary>
    public ResolvedMeetingRules Resolved => field ??= new MeetingRulesResolver(this).Resolve();

    public MeetingRule Quorum => Find(QuorumId)!;

    /// <summary>Whether a person or a language model has said that this body allows no proxies.</summary>
    public bool BansProxies =>
        Forum == Forum.Board
            ? Rules.Page.Rulebook.On(Forum, "proxies") is { Ids: [SavedAnswer.No, ..] }
            : Rules.Page[MembersProxies] is { IsGiven: true, Answer.Value.Text: SavedAnswer.No };

    /// <summary>The sentences on a tied vote: as a person has confirmed them, or else as they were read.</summary>
    public IEnumerable<RuleSentence> OnTies =>
        ConfirmedTie is { } tie ? tie.Sources.OrderBy(sentence => !sentence.Subjects.Contains(Subject.Tie)) : Rules.OnTies(Forum);

    /// <summary>Whether a tied motion is lost, and nobody may break the tie.</summary>
    public bool LosesTies => ConfirmedTie is { } tie ? tie.Row!.Value == TieSetting.Lost : Rules.LosesTies(Forum);

    private MeetingRule? ConfirmedTie => this[MeetingRuleKind.Setting].FirstOrDefault(rule => rule.Id == TieSetting.Key);

    public IEnumerable<MeetingRule> this[MeetingRuleKind part] => _all.Where(rule => rule.Part == part);

    /// <summary>Whether an id names a rule of the whole meeting, so that no decision can have it.</summary>
    public static bool IsOfMeeting(string id) =>
        id is NoticeId or RequestId or OrdinaryId || id.EndsWith(QuorumId, StringComparison.Ordinal) || MeetingSetting.Find(id) is not null;

    /// <summary>The id of the vote by which a body agrees to the decision of another.</summary>
    public static string ConsentTo(string id) => $"{id}-consent";

    /// <summary>A quorum for one decision alone, as yet without a figure.</summary>
    public static MeetingRule QuorumOf(MeetingRule decision) => new($"{decision.Id}-{QuorumId}", "Its own quorum", MeetingRuleKind.Quorum);

    public MeetingRule? Find(string id) => _all.Find(rule => rule.Id.Equals(id, StringComparison.OrdinalIgnoreCase));

    public bool Knows(string id) => Open(id, part: null) is not null;

    /// <summary>The decision that a majority is for.</summary>
    public DecisionRequirements Complete(MeetingRule majority) =>
        new(
            majority,
            QuorumFor(majority),
            For(InquiryKind.Notice, DecisionSubjects.Grave.Contains(majority.Matter) ? majority.Matter : null),
            IsRead(majority.Id) ? ConsentOf(majority) : _search.FindConsent(majority)
        );

    public MeetingRule QuorumFor(MeetingRule majority) =>
        (Find(QuorumOf(majority).Id) ?? (IsRead(majority.Id) ? null : _search.FindOwnQuorum(majority, Quorum))) is { } own
        && (own.HasFigure || !own.IsGiven)
            ? own
            : Quorum;

    /// <summary>The quorum, majority, signatures or notice for a matter. Routine business without a rule of its own has the general one.</summary>
    public MeetingRule For(InquiryKind kind, Subject? matter, bool isHandedIn = false)
    {
        var asked = _search.About(kind, matter) with { Cues = isHandedIn ? [Cue.HandsIn] : [] };
        return (kind, matter) switch
        {
            (InquiryKind.Quorum, not Subject.Adjourn) => QuorumFor(For(InquiryKind.Vote, matter)),
            (InquiryKind.Vote, _)
                when (Find(matter?.Name ?? OrdinaryId) ?? (matter == Subject.Spend ? Find(OrdinaryId) : null))
                    is { Part: MeetingRuleKind.Majority } listed => listed,
            (InquiryKind.Quorum, _)
                when Forum == Forum.Members && Rules.Decisions(MeetingKind.Adjourned).Quorum is { IsGiven: true } second => second,
            (InquiryKind.Signatures, null) => Find(RequestId)!,
            (InquiryKind.Notice, _) => (matter is not null || isHandedIn ? FindOwnNotice(asked) : null) ?? Find(NoticeId)!,
            _ => _search.FindCounts(asked) is var counts
            && counts is []
            && kind == InquiryKind.Vote
            && DecisionSubjects.Routine.Contains(matter)
                ? Find(OrdinaryId)!
                : With(counts, asked),
        };
    }

    /// <summary>The rule that some figures give, unless the user has confirmed or corrected the first of them.</summary>
    public MeetingRule With(StatedFigure[] figures, Inquiry asked)
    {
        var part = asked.Purpose switch
        {
            CountPurpose.Vote => MeetingRuleKind.Majority,
            CountPurpose.Quorum => MeetingRuleKind.Quorum,
            CountPurpose.Request => MeetingRuleKind.Request,
            _ => MeetingRuleKind.Deadline,
        };
        var listed = this[part]
            .Where(rule => figures.Take(1).Any(figure => rule.Figures.Any(figure.IsReadingOf)))
            .MinBy(rule => rule.Id != asked.Matter?.Name);
        // What was confirmed for one grave matter says nothing of another.
        return listed is { IsGiven: true } && (listed.Id == asked.Matter?.Name || !DecisionSubjects.Grave.Contains(listed.Matter))
            ? listed
            : _search.Fill(
                new(
                    listed is { Id: not OrdinaryId } && !DecisionSubjects.Grave.Contains(asked.Matter)
                        ? listed.Id
                        : asked.Matter?.Name ?? listed?.Id ?? "",
                    "",
                    part
                ),
                figures,
                asked.Stems is [] ? asked : null
            );
    }

    /// <summary>The row for a rule that the user confirms or corrects.</summary>
    /// <param name="id">That of a rule, or a new one.</param>
    /// <param name="words">The rule; null to take it from the clause.</param>
    /// <param name="clause">The sentences of another clause; null to keep the clause.</param>
    /// <exception cref="ByLawException">There is no such rule, or the words give no figure.</exception>
    public RuleRow RowFor(string id, string? words, List<RuleSentence>? clause)
    {
        var isName = id.Length > 0 && id.All(c => char.IsLetterOrDigit(c) || c is '-' or '.');
        var rule =
            Open(id, isName ? RuleRowTextFormat.Read(new(Forum, id), words ?? "")?.Part : null)
            ?? throw new ByLawException(
                $"There is no rule \"{id}\". Use {Writing.List(_all.Select(known => known.Id), "or")}. A new one needs a name of letters and hyphens, and words such as {RuleRowTextFormat.Examples(id, MeetingRuleKind.Majority)}."
            );
        var (listed, isTyped, isChanged) = (rule, words is not null, (words, clause) is not (null, null));
        if (clause is not null)
        {
            rule = _search.PointTo(rule, clause);
            rule = rule.Sources.IsEmpty ? rule with { Sources = [clause[0]] } : rule;
        }
        var example = $"Write it as in {RuleRowTextFormat.Examples(rule.Id, rule.Part)}, or \"{RuleRowTextFormat.None}\".";
        if (Forum == Forum.Members && rule.Purpose is not null && words is not null && CountsTheBoard(words))
            throw new ByLawException(
                $"Apparat cannot use \"{words}\" for {rule.Id}, since this meeting counts members and not {Rules.NameOf(Forum.Board)}. {example}"
            );
        if (words is null && !rule.HasFigure)
            throw new ByLawException($"Apparat found no figure for {rule.Id}{rule.Cited}. {example}");
        words ??= RuleRowTextFormat.Join(RuleRowTextFormat.Of(rule, Forum), rule.Row?.Proviso);
        var row =
            RuleRowTextFormat.Read(new(Forum, rule.Id), rule.Part, words)
            ?? throw new ByLawException(
                $"Apparat cannot use \"{words}\" for {rule.Id}. {example}{RuleRowTextFormat.HintOnProviso(rule.Part)}"
            );
        if (row.Value is not null && rule.Sources.IsEmpty)
            throw new ByLawException($"Which clause says so? Add its number or some of its words after @, as in {rule.Id}={words}@4.2");
        if (isTyped)
            new TypedRuleChecker(row, Rules.Page).EnsureItHas(words);
        row = row with { Sources = [.. rule.Sources.Select(source => source.Passage)] };
        return row with { Key = KeyOf(listed, mayBeOwnFigure: isChanged && !IsStatedForAllMeetings(row, rule.Sources)) };
    }

    // Such a correction is a better reading of a general sentence, and no rule for one kind of meeting.
    private bool IsStatedForAllMeetings(RuleRow row, ImmutableArray<RuleSentence> sources) =>
        row.HasFigure && !sources.IsEmpty && CitedFigureChecker.Doubt(row).Length == 0 && !sources.Any(Unplaced.IsForThisCase);

    // What a person confirms without naming a meeting is meant for the annual one too, so no model's row replaces it there.
    // Nor does the ordinary majority of any meeting replace what a person gave one decision.
    private IEnumerable<RuleRow> RowsFor(MeetingKind kind) =>
        Rules
            .Page.Rulebook.Read(Forum, kind)
            .Where(row => (kind != MeetingKind.Annual && !row.IsInherited) || Find(row.Key.Id) is not { IsConfirmed: true })
            .Concat(Rules.Page.Rulebook.Confirmed(Forum, kind));

    // A decision without a majority of its own follows the ordinary one as a person has corrected it.
    private static RuleRow Inherit(RuleRow row, MeetingRule ordinary) =>
        row with
        {
            Readings = [.. ordinary.Readings, .. row.Readings.Where(reading => reading.Tests.IsEmpty)],
            Sources = [.. row.Sources.Take(1).Union(ordinary.Sources.Select(source => source.Passage))],
        };

    // The deadlines of a meeting are not those of its adjournment.
    private bool HoldsHere(RuleRow general) => Kind != MeetingKind.Adjourned || general.Part != MeetingRuleKind.Deadline;

    // A model that has read the whole body has given each of these its own row, or found that it is none.
    private static bool IsGuessBeside(ParsedModelRulebook reading, MeetingRule rule) =>
        rule switch
        {
            { Id: NoticeId or QuorumId or RequestId or OrdinaryId } => false,
            { Part: MeetingRuleKind.Majority } => !RuleSearch.CommonMatters.Contains(rule.Matter)
                && rule.Sources.Any(s => reading.Cites(s.Passage)),
            { Part: MeetingRuleKind.Quorum } => rule.Sources.Any(s => reading.Cites(s.Passage)),
            _ => true,
        };

    // Where such a model gives a common decision no majority, the built-in reader's guess does not fill the gap.
    // An ordinary motion always has one, so there a verdict must hold on the usual rule and on the guess.
    private static MeetingRule WithoutGuess(MeetingRule rule) =>
        rule switch
        {
            { IsGiven: true } or { Part: not MeetingRuleKind.Majority } or { Sources: [] } => rule,
            { Id: OrdinaryId } => rule with { Readings = rule.Readings.Add(RuleSearch.PlainMajority) },
            { Matter: not Subject.Elect } when RuleSearch.CommonMatters.Contains(rule.Matter) => new(rule.Id, rule.Title, rule.Part),
            _ => rule,
        };

    // Then its quorum, notice and consent are those of the model's rulebook too.
    private bool IsRead(string? decision) =>
        Rules.Page.Rulebook.Reading is { } reading
        && reading.Rows.Any(row => row.Key.Body == Forum && row.Key.Id == decision)
        && !reading.Ways(decision!).Exists(way => way.IsDamaged);

    private RuleSentence? ConsentOf(MeetingRule majority) =>
        Rules
            .Of(majority.Row?.Conditions.Where(condition => condition.IsConsent).SelectMany(consent => consent.Sources) ?? [])
            .FirstOrDefault();

    private bool CountsTheBoard(string words) =>
        Rules.Page.HasMembers
        && Rules
            .TermsOf(ParsedText.Of(words).Tokens)
            .TakeWhile(term => term.Word is not ("provid" or "vote" or "cast" or "present" or "to" or "for"))
            .Select(term => term.Role)
            .OfType<string>()
            .ToList()
            is [AnswerRoles.Board];

    // The deadline that the user gave for a matter holds, unless the question is about its second one.
    private MeetingRule? FindOwnNotice(Inquiry asked)
    {
        var (periods, id) = (_search.FindPeriods(asked), DeadlineSearch.IdOf(asked.Matter?.Name));
        var isSecond = this[MeetingRuleKind.Deadline]
            .Any(rule => rule.Id.StartsWith($"{id}-", StringComparison.Ordinal) && periods.Take(1).Any(rule.Figures.Contains));
        return !isSecond && Find(id) is { IsGiven: true, Times: [_, ..] } given ? given
            : periods is [] || (IsRead(asked.Matter?.Name) && !asked.Cues.Contains(Cue.HandsIn)) ? null
            : With(periods, asked);
    }

    // A row holds at every meeting of its body, unless the document or the user sets this kind of meeting apart.
    private RuleKey KeyOf(MeetingRule rule, bool mayBeOwnFigure)
    {
        var isOwnCase = (Kind, rule.Part) switch
        {
            (MeetingKind.Board, _) => false,
            (_, MeetingRuleKind.Deadline) or (MeetingKind.Adjourned, MeetingRuleKind.Quorum) => true,
            (not MeetingKind.Annual, _) when rule.Id == QuorumId && mayBeOwnFigure => true,
            _ when rule.Id == QuorumId && rule.Sources.Take(1).Except(Rules.Answering(MembersQuorum)).Any() && rule.HasFigure => true,
            _ => rule.Key?.Case is not null || Unplaced.HasOwnCase(rule),
        };
        return new(Forum, rule.Id, isOwnCase ? Kind : null);
    }

    // One sentence with one period often gives the notice of every general meeting.
    private bool SharesNotice(RuleRow annual) =>
        Find(NoticeId) switch
        {
            { IsConfirmed: true } => true,
            { Sources: [var source] } => annual.HasFigure
                && annual.Sources.Contains(source.Passage)
                && Rules.Periods.Count(period => period.Source == source) == 1,
            _ => false,
        };

    // The listed rule, or else a new one if it is known what that sets.
    private MeetingRule? Open(string id, MeetingRuleKind? part) =>
        Find(id)
        ?? this[MeetingRuleKind.Majority].Select(QuorumOf).FirstOrDefault(rule => rule.Id == id)
        ?? (MeetingSetting.Find(id) is { } setting ? new MeetingRule(setting.Id, setting.Title, MeetingRuleKind.Setting) : null)
        ?? (part is { } known ? new(id, Writing.Capital(id.Replace('-', ' ')), known) : null);

    private void ApplyAll(IEnumerable<RuleRow> rows)
    {
        foreach (var row in rows)
            Apply(row);
    }

    private void Apply(RuleRow row)
    {
        var (read, sources) = (Open(row.Key.Id, row.Part)!, Rules.Of(row.Sources).ToList());
        var given = (read.Sources.SequenceEqual(sources) ? read : _search.PointTo(read, sources)) with
        {
            Row = row,
            Title = RuleSearch.CommonMatters.Contains(read.Matter) ? read.Title : row.Title ?? read.Title,
            Part = row.HasFigure ? row.Part : read.Part,
            Readings = row.Readings,
            Times = row.Times,
            Sources = [.. sources],
            Certainty = row.Certainty,
        };
        if (!given.IsConfirmed)
        {
            Put(given with { Unread = [], IsCorrected = false });
            return;
        }
        // A row that answers the page is in the listed rule already, so it is compared with the figures of its sentence.
        var isFromThePage = row.Key.Question is not null && read.Figures is [StatedCount { IsGiven: false }, ..];
        var stated = isFromThePage
            ? _search.Fill(
                read,
                [.. Rules.Requirements.Where(read.Figures[0].IsReadingOf).Select(figure => figure with { Purpose = read.Purpose!.Value })]
            )
            : read;
        Put(
            given with
            {
                IsCorrected = read.IsConfirmed && read.Key == row.Key ? read.IsCorrected : Differ(read.Row is null ? stated : read, given),
            }
        );
    }

    // A quorum that only says more about proxies begins with the same words.
    private bool Differ(MeetingRule read, MeetingRule given) =>
        read.Sources.SequenceEqual(given.Sources)
        && RuleRowTextFormat.Of(read, Forum) is [_, ..] words
        && !RuleRowTextFormat.Of(given, Forum).Any(own => words.Any(one => own.StartsWith(one, StringComparison.Ordinal)));

    private void Put(MeetingRule rule)
    {
        if (_all.FindIndex(known => known.Id == rule.Id) is >= 0 and var at)
            _all[at] = rule;
        else
            _all.Add(rule);
    }
}
