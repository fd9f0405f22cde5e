using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>What becomes of one rule that a frame has read.</summary>
/// <param name="Read">Its words.</param>
/// <param name="Rules">What the scenario has in its place.</param>
/// <param name="Lost">What it answered, and the rows do not.</param>
internal sealed record SiftedRule(string Read, ImmutableArray<string> Rules, ImmutableArray<PageAnswerOfRule> Lost)
{
    /// <summary>Whether the rows contradict it, and do not only add to it.</summary>
    public bool IsDenied { get; init; }
}

/// <summary>
/// Lets through what the frames have read and no kind of row can say: a secret ballot, the election of a treasurer, a harder vote for one case.
/// A rule that differs from the rows is struck, never corrected: the one that was written from them takes its place.
/// </summary>
internal sealed class FrameRemainder(Rulebook book, ScenarioToPage roles, UsableDraft draft, List<WrittenRule> written)
{
    // The written rules for which some frame has read the very same figure.
    private HashSet<WrittenRule> Echoed =>
        field ??= [.. written.Where(one => draft.Rules.Any(read => IsOnSameRow(read.Rule, one) && HasSameFigure(read.Rule, one)))];

    private bool IsConsentGiven =>
        book.Rows.Any(row => row is ConsentRow { Way: RuleIds.Amend } || (row.IsGiven && row.Id == RuleIds.ConsentTo(RuleIds.Amend)));

    private bool AreSeatsSettled => book.Find<SeatRow>(BodyIds.Board) is { IsDraft: false } or { Overridden.IsEmpty: false };

    /// <summary>The written rules for which no frame stands in.</summary>
    public IEnumerable<WrittenRule> Unframed =>
        written.Except(
            draft.Rules.SelectMany(one => TwinsOf(one.Rule, one.Sentence).Where(twin => !StandsElsewhere(twin, one.Rule, one.Sentence)))
        );

    public SiftedRule Sift(string text, DraftSentence sentence)
    {
        if (draft.Parse(text) is not { } read)
            return new(text, [text], []);
        // No rule can say "any director whom the President appointed", and without those words it would reach them all.
        if (
            read is Dismisses
            && !sentence.IsChosen
            && ReachesOnlySome(sentence)
            && !written.Exists(one => one.Rows[0].IsGiven && Cites(one, sentence))
        )
            return new(text, [], []) { IsDenied = true };
        var twins = TwinsOf(read, sentence);
        if (sentence.IsChosen && twins.Exists(twin => IsSourceOf(twin, read)))
            return new(text, [text], []);
        if (twins.Exists(twin => StandsElsewhere(twin, read, sentence)))
            return new(text, [], []);
        var allowed = Without(read, roles.Of(read).Where(claim => !IsInRows(claim, read, twins) && !HasNoKindOfRow(claim, read, sentence)));
        var differing = twins.FindAll(twin => allowed is null || !twin.IsPartOf(allowed));
        var isWhollyStruck =
            differing.Exists(twin => HeadOf(twin) is null) || (twins is [] && !sentence.IsChosen && read is AdjournedQuorum);
        var rest = isWhollyStruck ? null : Without(allowed, differing.Select(twin => HeadOf(twin)!.Value));
        if (ReferenceEquals(rest, read))
            return new(text, [text], []);
        var rules = differing.Select(twin => WithConditionsOf(allowed, twin)).Append(rest).OfType<Rule>().ToList();
        // A vote that only gains a figure loses nothing.
        var lost = roles.Of(read).Except(rules.SelectMany(roles.Of)).Where(claim => rules is [] || claim.Answer != SavedAnswer.Yes);
        return new(
            text,
            [.. rules.Select(rule => twins.Aggregate(draft.Writer.Write(rule), (words, twin) => twin.Spell(words)))],
            [.. lost]
        )
        {
            IsDenied = isWhollyStruck || lost.Any(),
        };
    }

    private static bool ReachesOnlySome(DraftSentence sentence) =>
        sentence.Source.Parsed.Stems.Contains("whom") || sentence.Source.Parsed.Find(PhraseList.Topics).Contains(TopicPhrase.Appointees);

    // The written rules that state the same power or quorum.
    private List<WrittenRule> TwinsOf(Rule rule, DraftSentence sentence) =>
        [
            .. written
                .Where(one => rule is not ServesAtPleasure || one.Rule.TailOf<Threshold>() is null)
                .Where(one => IsOnSameRow(rule, one) && (HasSameFigure(rule, one) || IsMisread(one, sentence)))
                .OrderBy(one => (IsOfOtherBody(rule, one.Rule), !one.IsPartOf(rule)))
                .DistinctBy(one => HeadOf(one)?.Question),
        ];

    // A confirmed figure stands once, in the clause that it cites. Elsewhere the bare figure adds nothing, and may be about something else.
    private bool StandsElsewhere(WrittenRule twin, Rule read, DraftSentence sentence) =>
        twin.Rows[0] is RuleRow { IsConfirmed: true, Sources.IsEmpty: false }
        && !sentence.IsChosen
        && read.Tails.IsEmpty
        && HasSameFigure(read, twin)
        && !Cites(twin, sentence);

    private bool Cites(WrittenRule one, DraftSentence sentence) =>
        one.Rows[0].Sources.Any(cited => cited.Id == sentence.Source.Id || draft[cited.Id].Source.AddsTo == sentence.Source.Id);

    // A reading that a person chose gave its row, and keeps what that has no room for.
    private bool IsSourceOf(WrittenRule twin, Rule chosen) =>
        HasSameFigure(chosen, twin) && twin.Rows.All(row => row is PowerRow || row.IsDraft);

    private Rule? Without(Rule? rule, IEnumerable<PageAnswerOfRule> claims) =>
        claims.Aggregate(rule, (rest, claim) => rest is null ? null : roles.Without(rest, claim.Question));

    // Only those that have no row, and that the written rule's word takes.
    private Rule WithConditionsOf(Rule? read, WrittenRule twin)
    {
        ImmutableArray<Tail> conditions = read switch
        {
            not null when RoleIn(read) == RoleIn(twin.Rule) => read.Tails,
            // The board amends if the members agree, so each needs the other.
            Amends joint when !IsConsentGiven => [new Consent(joint.Body)],
            _ => [],
        };
        var others = conditions.Where(tail =>
            !twin.Settles(tail) && draft.Parse(draft.Writer.Write(twin.Rule with { Tails = [tail] })) is not null
        );
        return twin.Rule with { Tails = [.. others, .. twin.Rule.Tails] };
    }

    private static int? DaysOf(RuleRow? notice) => notice?.Times.FirstOrDefault()?.Least.NominalDays;

    private PageAnswerOfRule? HeadOf(WrittenRule one) =>
        roles.Of(one.Rule).Where(claim => !claim.IsOfTail).Cast<PageAnswerOfRule?>().FirstOrDefault();

    private static OrganId? BodyIn(Rule rule) => (rule as AdjournedQuorum)?.Body ?? (rule as Quorum)?.Body ?? rule.Decider;

    private string? RoleIn(Rule rule) => BodyIn(rule) is { } body ? roles.IdOf(body) : null;

    // The page calls every committee alike, and every officer.
    private bool IsOfOtherBody(Rule read, Rule written) => RoleIn(read) is { } body && RoleIn(written) is { } holder && body != holder;

    private bool IsOnSameRow(Rule rule, WrittenRule one) =>
        HeadOf(one) switch
        {
            null when one.Rule is Convenes own => rule is Convenes call
                && call.Office == own.Office
                && call.Targets.SequenceEqual(own.Targets),
            null => rule.GetType() == one.Rule.GetType() && RoleIn(rule) == RoleIn(one.Rule),
            { Question: BoardAmends } when rule.Decider != one.Rule.Decider => false,
            { Question.Kind: AnswerKind.Vote or AnswerKind.Amount } head => roles.Of(rule).Any(claim => claim.Question == head.Question),
            _ when one.Rows[0] is PowerRow { IsGiven: true } && IsOfOtherBody(rule, one.Rule) => false,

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
    private bool IsMisread(WrittenRule one, DraftSentence sentence) =>
        (Cites(one, sentence) && (one.Rows[0] is RuleRow || !Echoed.Contains(one)))
        || (HeadOf(one) is null && one.Rows[0] is RuleRow or { IsGiven: true });

    private bool IsInRows(PageAnswerOfRule claim, Rule rule, List<WrittenRule> twins) =>
        claim.Question switch
        {
            NoticeDays => DaysOf(book.Meeting(BodyIds.Members, MeetingKind.Annual).Notice) == rule.TailOf<Notice>()!.Days,
            AmendmentNotice => book.Powers(RuleIds.Amend)
                .Any(way => DaysOf(book.Meeting(way.Key.Body).FindDecision(way.Way)?.Notice) == rule.TailOf<Notice>()!.Days),
            AmendmentConsent when twins.Exists(twin => twin.Rule.TailOf<Consent>() is not null) => true,
            BoardTermLimit => book.Find<TermLimitRow>(BodyIds.Board) is { IsLimited: true },
            { Kind: AnswerKind.Who } => Deciders(AnswerRows.DecisionOf(claim.Question)!).Any(power => HasHolder(power, claim, rule))
                || written.Exists(one => HeadOf(one) == claim && IsOnSameRow(rule, one)),
            _ => twins.Exists(twin => HeadOf(twin)?.Question == claim.Question)
                || written.Exists(one => IsOnSameRow(rule, one) && HasSameFigure(rule, one)),
        };

    // Insiders who share the nominations are one way onto the ballot, and a scenario would take them for two.
    private IEnumerable<PowerRow> Deciders(string decision)
    {
        var all = book.Powers(decision).ToList();
        var isLedByInsiders = all is [var first, ..] && book.RoleOf(first.Key.Body) is BodyIds.Board or BodyIds.Chair;
        return decision == RuleIds.Nominate && isLedByInsiders ? all.Take(1) : all;
    }

    // A frame takes any further body for a committee or an officer. A given row means the body that it names, and no other of that sort.
    private bool HasHolder(PowerRow power, PageAnswerOfRule claim, Rule rule)
    {
        var role = book.RoleOf(power.Key.Body);
        if (BodyIds.IsMain(role) || BodyIds.IsMain(claim.Answer))
            return role == claim.Answer;
        if (power.IsGiven && book.Find<BodyRow>(power.Key.Body) is { } named)
            return named.Name.Equals(RoleIn(rule), StringComparison.OrdinalIgnoreCase);
        return role == claim.Answer || (role == BodyIds.Outside && !(power.IsGiven && IsFilledByRules(rule.Decider)));
    }

    private bool IsFilledByRules(OrganId? body) =>
        draft.Rules.Any(read => read.Rule is SelectionRule choice && choice.Fills.Any(filled => filled == body));

    // The built-in reader has a row only for the ordinary way and the easiest vote.
    private bool HasNoKindOfRow(PageAnswerOfRule claim, Rule rule, DraftSentence sentence)
    {
        var usual = Echoed.Select(HeadOf).FirstOrDefault(head => head?.Question == claim.Question);
        return rule switch
        {
            _ when claim.IsOfTail || (claim.Question == BoardChosenBy && AreSeatsSettled) => false,
            Coopts => true,
            // Where nobody expels, an appeal lies against something else, such as a refusal to admit.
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
