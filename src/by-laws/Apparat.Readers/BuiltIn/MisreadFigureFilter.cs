namespace Apparat.Readers;

/// <summary>Rules out an answer whose sentence gives its figure to something else, such as an age read as a term, and looks for the right one.</summary>
internal sealed class MisreadFigureFilter(
    PassageIndex passages,
    AnswerDetailReader details,
    ImportedDocument document,
    LearnedReader learned
) : IWitness
{
    private const int Year = 12;

    private static readonly TokenPattern ActOfBoard = new(
        "figure/act-of-board",
        "The vote of most members at a meeting at which a quorum is present is the act of the Board.",
        "member ... quorum be present ... be act of board"
    );

    public IEnumerable<ProposedReading> Propose(ProposedReading likeliest, RowArbiter arbiter) =>
        (FindMajorityAfter(likeliest) ?? FindQuorumOfBoard(likeliest)) is { } figure
            ? [likeliest.Against(figure, ProposedReading.Outright)]
            : [];

    public ProposedReading? Correct(ProposedReading ruledOut, RowArbiter arbiter) =>
        FindInstead(ruledOut, arbiter) is { } figure ? ruledOut.Against(figure, ruledOut.Chance) : null;

    public bool RulesOut(ProposedReading proposal) => IsMisplaced(proposal.Question, proposal.Answer);

    private bool IsMisplaced(RuleQuestion question, PageAnswer answer) =>
        answer.Passages is [var sentence, ..]
        && question switch
        {
            BoardTerm when IsOnlyOnOfficers(sentence) => true,
            BoardTerm => RareWordings.AgesIn(sentence.Tokens).Any(age => answer.Value == CanonicalAnswer.Of(age * Year)),
            BoardSize => HeadcountIn(sentence) is { } seats && !answer.Value.Text.Split('-').Contains(seats.Text),
            BoardChosenBy => OnlyHandsOutOffices(sentence),
            NoticeDays => IsOnlyForDissolving(sentence),
            MembersAmend when answer.Value.Text == "all" && sentence.Tokens.Has("entrenched", "entrenchment") => true,
            MembersQuorum when LeadsToActOfBoard(sentence) => true,
            MembersQuorum or BoardQuorum => answer.Value.Text is "any" or "1" && RareWordings.FollowsAMissedQuorum(sentence.Tokens),
            _ => question.Kind == AnswerKind.Vote
                && (IsOnQuorum(sentence.Tokens) || (answer.Count is not null && CountsNoHeads(sentence.Tokens))),
        };

    private static CanonicalAnswer? HeadcountIn(Passage sentence) =>
        new MemberListCounter(sentence.Tokens).OnlyHeadcount() is { } seats ? CanonicalAnswer.Of(seats) : null;

    private static bool IsOnQuorum(Token[] tokens) => tokens.At(0) == "quorum" && RequiredCountReader.In(tokens) is [_];

    // "The Board may remove a director who misses half of the meetings" gives a power, and no majority.
    private static bool CountsNoHeads(Token[] tokens) => tokens.Has(Token.Share) && RequiredCountReader.In(tokens) is [];

    // A board that chooses from among its own members fills no seat.
    private bool OnlyHandsOutOffices(Passage sentence) =>
        document.Reading.Bodies.FirstOrDefault(body => body.Governs) is { Name: var board }
        && document.Sentences.First(one => one.Id == sentence.Id).Reading.Readings is [_, ..] rules
        && rules.All(rule =>
            rule.StartsWith($"{board} ", StringComparison.Ordinal) && rule.Contains($" from {board}", StringComparison.Ordinal)
        );

    // Officers whom the members choose may be the board. Those whom the board chooses have a term of their own.
    private bool IsOnlyOnOfficers(Passage sentence) =>
        learned.On(ChairChosenBy)[0].Value.Text == AnswerRoles.Board
        && sentence.Tokens.Has("officer")
        && document.Sentences.First(one => one.Id == sentence.Id).Reading.Describes is [_, ..] described
        && !document.Reading.Bodies.Any(body => body.Governs && described.Contains(body.Name));

    // The "members" of a quorum are those of the board, if the next sentence says that the board acts with it.
    private bool LeadsToActOfBoard(Passage sentence) =>
        !PhraseList.Subjects.NamesIn(sentence.Words.Stems, everyday: false).Overlaps(DecisionSubjects.Occasions)
        && !sentence.Tokens.Has("membership", "general", "proxy")
        && passages.Beside(sentence, 1) is { } next
        && ActOfBoard.IsIn(next.Tokens);

    private PageAnswer? FindQuorumOfBoard(ProposedReading read) =>
        read is { Question: BoardQuorum, Value.IsSilent: true }
        && learned.On(MembersQuorum)[0].Sentence is { } sentence
        && LeadsToActOfBoard(sentence)
            ? ReadOnlyFigure(BoardQuorum, sentence)
            : null;

    private PageAnswer? FindInstead(ProposedReading misread, RowArbiter arbiter)
    {
        var (question, own) = (misread.Question, misread.Sentence!);
        if (question is BoardSize && HeadcountIn(own) is { } seats)
            return new(seats, [own]);
        if (question.Kind == AnswerKind.Vote && CountsNoHeads(own.Tokens))
        {
            var needs = own.Words.Find(PhraseList.Subjects).Contains(Subject.Resolution) ? "special" : SavedAnswer.Yes;
            return details.AddTo(question, new(AnswerParser.Of(question, needs), [own]));
        }
        var nearby =
            from sentence in PassageIndex
                .FirstApart(learned.SentencesOn(question).Prepend(own))
                .Prepend(passages.Beside(own, -1))
                .OfType<Passage>()
            where sentence.Words.Find(PhraseList.Subjects).Any(subject => subject.Name == question.Topic)
            select ReadOnlyFigure(question, sentence);
        return arbiter
            .Learned(question)
            .Select(other => other.Answer)
            .Where(other => !other.Value.IsSilent && !other.Passages.Contains(own))
            .Concat(nearby.OfType<PageAnswer>())
            .FirstOrDefault(other => !IsMisplaced(question, other));
    }

    // One sentence gives the power, and the next says what carries the motion.
    private PageAnswer? FindMajorityAfter(ProposedReading read) =>
        read is { Question.Kind: AnswerKind.Vote, Value.Text: "majority" or "yes", Sentence: { } power }
        && !power.Tokens.Has("majority", "vote")
        && passages.Beside(power, 1) is { } next
        && RareWordings.SaysWhatCarriesIt(next.Tokens)
            ? ReadOnlyFigure(read.Question, next)
            : null;

    private PageAnswer? ReadOnlyFigure(RuleQuestion question, Passage sentence) =>
        question.Kind is AnswerKind.Vote or AnswerKind.Amount
        && RequiredCountReader.In(sentence.Tokens) is [{ Count: { } count }]
        && CanonicalAnswer.Parse(question, count.Spelling.Text) is { } value
            ? details.AddTo(question, new(value, [sentence]))
            : null;

    // "Notice of such a meeting" takes its subject from the sentence before.
    private bool IsOnlyForDissolving(Passage sentence)
    {
        var words = ParsedText.Join(passages.Beside(sentence, -1)?.Quote, sentence.Quote);
        var subjects = PhraseList.Subjects.NamesIn(words.Stems, everyday: false);
        return subjects.Contains(Subject.Dissolve)
            && !subjects.Contains(Subject.Annual)
            && sentence.Tokens.Count(word => word.Period is not null) == 1;
    }
}
