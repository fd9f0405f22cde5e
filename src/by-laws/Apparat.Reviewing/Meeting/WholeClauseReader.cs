namespace Apparat.Reviewing;

/// <summary>Quotes the whole clause of a rule, and finds in it the figures and the people that no rule uses. It reads no meaning.</summary>
internal sealed class WholeClauseReader(RuleIndex rules, ResolvedMeetingRules meeting)
{
    private static readonly string[] BeforeReferences = ["article", "section", "clause", "rule", "paragraph", "bylaw"];

    private Row[] RowsWithFigures => field ??= [.. meeting.Rows, .. rules.Book.Rows.Where(row => row is SizeRow or SeatRow or TermRow)];

    public RuleRow AddTo(RuleRow rule) =>
        rule with
        {
            WholeClauses =
            [
                .. rules.Of(rule).Select(own => WholeClause.Quote(own, WholeClause.Of(own, rules))).DistinctBy(clause => clause.Quote),
            ],
            NotCounted = rule is { MayNeedMore: true, HasFigure: true } ? [.. NotCountedBy(rule)] : [],
        };

    /// <summary>The sentences in the clauses of a rule with a figure or a person that no rule uses.</summary>
    public IEnumerable<Excerpt> NotCountedBy(RuleRow rule) =>
        from sentence in rules.Of(rule).SelectMany(own => WholeClause.Of(own, rules)).Distinct()
        where !IsAskedAbout(sentence, rule)
        let users = RowsWithFigures.Where(row => row.Id != rule.Id && IsReadFrom(sentence, row, rule)).ToList()
        where HasUnusedCount(sentence, rule, users) || HasUnusedPeriod(sentence, rule, users) || HasUnusedPerson(sentence, rule, users)
        select sentence.Excerpt with
        {
            Quote = sentence.Sentence.Text,
        };

    /// <summary>Some sentences beside a rule as its condition. "The quorum is ten members, including two officers" gives only its end.</summary>
    public static string AsCondition(RuleRow rule, IEnumerable<Excerpt> sentences) =>
        rule.NeedsCertainPeople
        && sentences.ToList() is [var only]
        && only.Quote.Split(" including ") is [_, var people]
        && !people.Contains(',', StringComparison.Ordinal)
            ? $"{people.TrimEnd('.')} {(Inflection.IsPlural(people.TrimEnd('.')) ? "are" : "is")} present"
            : RowWording.AsCondition(sentences);

    private static bool Cites(Row? row, RuleSentence sentence) => row?.Sources.Any(source => source.Id == sentence.Passage.Id) == true;

    private static bool IsAskedAbout(RuleSentence sentence, RuleRow rule) =>
        rule.Exceptions.SelectMany(exception => exception.Sources).Any(source => source.Id == sentence.Passage.Id);

    private static bool IsReadFrom(RuleSentence sentence, Row row, RuleRow beside) =>
        Cites(row, sentence) && (row is not RuleRow rule || IsOwnSentence(sentence, rule, beside));

    // A guess may have taken a further condition of one rule for another rule, unless the sentence names that other matter.
    // An election that falls back on the ordinary majority has that rule's sentence among its own.
    private static bool IsOwnSentence(RuleSentence sentence, RuleRow rule, RuleRow beside) =>
        rule switch
        {
            { IsInherited: true } => false,
            { IsGiven: true } => true,
            { Part: MeetingRuleKind.Quorum } => sentence.Subjects.Contains(Subject.Quorum),
            { Id: RuleIds.Ordinary } when beside.Matter == Subject.Elect && Cites(beside, sentence) => true,
            { Part: MeetingRuleKind.Majority } => beside.Part == MeetingRuleKind.Quorum || sentence.Subjects.Contains(rule.Matter),
            _ => true,
        };

    // "One" is mostly that of "one vote each".
    private static List<CanonicalAnswer> CountsIn(ReaderTerm[] terms) =>
        [
            .. from at in terms.PlacesOf(term => term.IsVote || term is { Word: ReaderTerm.Number, Value: > 1 })
            where !BeforeReferences.Any(word => terms.At(at - 1) == Stemmer.Stem(word))
            select terms[at].Amount,
        ];

    private static bool HasUnusedPeriod(RuleSentence sentence, RuleRow rule, List<Row> users) =>
        sentence.Terms.Own.Has(ReaderTerm.Days, ReaderTerm.Months, ReaderTerm.Years)
        && !users.Exists(row => row is RuleRow { Part: MeetingRuleKind.Deadline } or TermRow)
        && !Cites(rule.DraftNotice, sentence);

    // A second reading with another figure may well be a second condition, so only the first counts.
    private List<CanonicalAnswer> CountsOf(Row row) =>
        CountsIn(rules.TermsOf(ParsedText.Of(FactWording.Of(row).Split(RowWording.Or)[0]).Tokens));

    private bool HasUnusedCount(RuleSentence sentence, RuleRow rule, List<Row> users)
    {
        var left = CountsIn(sentence.Terms.Own);
        var counting = users.Where(row => row is RuleRow { Readings: [_, ..] } or SizeRow or SeatRow);
        foreach (var row in Cites(rule, sentence) ? counting.Prepend(rule) : counting)
        {
            // A row that spells its figure in another way, or corrects it, still uses one.
            if (CountsOf(row) is [_, ..] counts && counts.Count(left.Remove) == 0 && left is [_, ..])
                left.RemoveAt(0);
        }
        var addedByUser = CountsOf(rule).Except(rules.Of(rule).SelectMany(own => CountsIn(own.Terms.Own)));
        return left.Except(addedByUser).Any();
    }

    // The body that meets is no further person, whatever the reader took it for.
    private string WithoutConference(string text) =>
        meeting.Conference is { } name ? text.Replace(name, "meeting", StringComparison.OrdinalIgnoreCase) : text;

    private bool HasUnusedPerson(RuleSentence sentence, RuleRow rule, List<Row> users)
    {
        var isOwn = Cites(rule, sentence);
        // The clause of an election also says who takes the chair, and who counts.
        if (!isOwn && (users is not [] || (rule.Matter == Subject.Elect && !sentence.SetsCondition)))
            return false;
        var words = ParsedText.Of(WithoutConference(sentence.Sentence.Text)).Tokens;
        var terms = rules.TermsOf(words);
        var namesOutsider =
            terms.Has(ReaderTerm.Outsider) || words.Any(word => word.Is(WordClass.Title) && !word.IsPlural && !word.Has("owner"));
        // The sentence on an election or a removal names those whom it is about.
        if (isOwn && rule.Matter is Subject.Elect or Subject.Remove)
            return namesOutsider;
        var mayOtherBodyAgree = meeting is { Body: BodyIds.Members, Conference: null } && rule.Matter != Subject.Elect;
        return namesOutsider
            || terms.Any(term => term.IsOffice)
            || (mayOtherBodyAgree && terms.Has(ReaderTerm.Board, ReaderTerm.Committee, ReaderTerm.Officers));
    }
}
