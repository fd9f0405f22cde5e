using static Apparat.Rulebooks.ClauseAnswer;

namespace Apparat.Sentences;

/// <summary>The chain reader's last step. It weighs the parsed links against the learned answers, and gives each row its chance.</summary>
/// <remarks>
/// The reader of links is exact on what it understands, and blind to the rest. So its rows stand, and an unread sentence casts doubt
/// only on the arrow that it could change. The learned reader adds questions, each with a sentence that says it.
/// </remarks>
internal sealed class ChainWeighingStep
{
    // These were set by cross-validation. A false all-clear is the worst answer, so a small chance is enough for a doubt.
    private const double SureOfMembers = 0.9;
    private const double SureOfBoard = 0.75;

    private const double SureAlone = 0.7;
    private const double SureTogether = 0.6;
    private const double Likely = 0.4;
    private const double Possible = 0.15;

    // The chances of a power to admit and of one to expel are multiplied, although the two mostly come together.
    private const double LikelyBoth = 0.2;
    private const double PossibleBoth = 0.1;

    private const int WordsInName = 4;

    private readonly LearnedClauses _learned;
    private readonly LearnedRows _proposed;
    private readonly RowNames _names;
    private readonly Chain _linked;
    private readonly List<Row> _rows;
    private readonly UnreadClauses _unread;

    /// <param name="linked">The chain by the reader of links alone.</param>
    /// <param name="learned">The learned answers on the same sentences.</param>
    /// <param name="names">The ids that both use.</param>
    /// <param name="unread">The sentences that the reader of links may not have understood.</param>
    public ChainWeighingStep(Chain linked, LearnedClauses learned, RowNames names, UnreadClauses unread)
    {
        (_linked, _learned, _names, _unread, _proposed) = (linked, learned, names, unread, new(learned, names));
        _rows = [.. linked.Book.Rows.Select(AsFarAsRead).OfType<Row>()];
    }

    private ClauseScores Scores => _learned.Scores;

    private ResolvedText Text => Scores.Text;

    // Those who sit on the board in person do not say who put them there.
    private string? ReadChooser =>
        _linked.Board is { MainChooser: { } main, Split.Groups: var groups }
        && IsSetUp(main)
        && groups.Any(group => group.By.Id == main && group.Verb != SeatGroup.VerbOfSitters)
            ? main
            : null;

    private Rulebook Book => new([.. _rows], []);

    public ImmutableArray<Row> Weigh()
    {
        if (_learned.Scores.Text.Sentences is [])
            return [.. _rows];
        WeighChooser();
        // A circle may run through the members, even if no sentence says plainly that they elect.
        var unsaid =
            Book.SeatsOf(BodyIds.Board) is null && !(_linked.Board.Seats is { } read && IsByOneClass(read))
                ? _proposed.OfBoard().Take(1).FirstOrDefault(row => row.Groups[0].By.Id == BodyIds.Members)
                : null;
        if (unsaid is not null)
            Replace(unsaid);
        WeighBallot();
        WeighMembers();
        if (
            unsaid is not null
            && !_rows.Exists(row => row is UnreadRow { Guesses: [_, ..] })
            && new Chain(Book).Likely.Ends is not (ChainEnd.Circle or ChainEnd.Appointer)
        )
            Replace(null);
        DoubtCircle();
        _rows.AddRange(Objections().ToList());
        var onChain = new Chain(Book)
            .Likely.Graph.Bodies.Select(body => body.Id)
            .Where(id => !BodyIds.IsMain(id) && Book.Find<BodyRow>(id) is null);
        return [.. _rows, .. onChain.Select(_names.BodyWith).Select(_names.RowOf)];
    }

    // Null for a power or a size that an unread sentence on the same matter may limit.
    private Row? AsFarAsRead(Row row) =>
        row switch
        {
            SeatRow { Body: BodyIds.Board } or FirstPeriodRow => row,
            SeatRow { Body: BodyIds.Members } => IsInDoubt(ClauseTopic.Members) ? null : row,
            SeatRow seats when _unread.DoubtsChoosers => IsSetUp(seats.Body) && seats.Choosers.All(by => IsSetUp(by.Id))
                ? AsGuess(seats)
                : null,
            SeatRow => row,
            BodyRow or ElectorateRow or OutsideRow => IsSetUp(row.Key.Body) || !_unread.DoubtsChoosers ? row : null,
            NameRow or SizeRow or TermRow or TermLimitRow or RetirementRow or OwnSeatRow or MethodRow or LeadRow => UnlessInDoubt(row),
            RuleRow or WaitRow or IntervalRow or ProxyRow or DeliveryRow or MonthRow => UnlessInDoubt(row),
            PowerRow or DecidersRow or WayRow or EntrenchmentRow => UnlessInDoubt(row),
            HandoverRow or VerdictRow or UnreadRow or GapRow or Doubt => UnlessInDoubt(row),
        };

    private Row? UnlessInDoubt(Row row) => TopicsOf(row).Any(IsInDoubt) ? null : row;

    private static ClauseTopic[] TopicsOf(Row row) =>
        (row is UnreadRow unread ? $"{unread.Kind}" : row.Id.Split('-')[0]) switch
        {
            RuleIds.Nominate or RuleIds.Vet or nameof(LinkKind.Vets) => [ClauseTopic.Candidates],
            RuleIds.Admit or RuleIds.Expel or RuleIds.Appeal or nameof(LinkKind.Admits) => [ClauseTopic.Members, ClauseTopic.Expel],
            _ => [ClauseTopic.Chooser],
        };

    private bool IsInDoubt(ClauseTopic topic) =>
        _unread.DoubtsChoosers
        || _unread.Involved.Exists(sentence =>
            Scores.ChanceOf(sentence, topic) >= Possible
            || topic switch
            {
                ClauseTopic.Chooser => false,
                ClauseTopic.Candidates => sentence.Has(Sign.Standing),
                _ => sentence.Has(Sign.Expelling) || sentence.Has(Sign.Appeal),
            }
        );

    private IEnumerable<LinkSentence> SentencesOf(Row row) => Text.Sentences.Where(sentence => row.Sources.Contains(_names.Cite(sentence)));

    // In a sentence that was only half understood, any noun can seem to act.
    private bool IsSetUp(string id) =>
        BodyIds.IsMain(id)
        || (_names.BodyWith(id) is ({ Acts: true } or { IsChosen: true }) and var body && body.Head.Is(WordClass.Somebody));

    // The learned reader may also name an outsider of whom no parsed sentence speaks.
    private bool IsEstablished(string id) =>
        IsSetUp(id)
        || (
            _names.BodyWith(id) is var body
            && (body.HasOutsideName || body.Head.Is(WordClass.Body | WordClass.Office | WordClass.Delegate))
            && body.Names.Count > 1
        );

    private static Row AsGuess(Row row) => row is SeatRow ? row with { Certainty = Certainty.PleaseCheck } : row;

    private static SeatRow Judged(SeatRow row, double chance, bool isSure) =>
        row with
        {
            Chance = chance,
            Certainty = isSure ? Certainty.Sure : Certainty.PleaseCheck,
        };

    private void Put(params Row[] rows)
    {
        _rows.RemoveAll(old => Array.Exists(rows, row => row.Key == old.Key));
        _rows.AddRange(rows);
    }

    // Whatever the learned answer is, nothing is cleared past a power by which the reader of links ends elsewhere.
    private IEnumerable<Row> Objections() =>
        from link in _linked.Ends is ChainEnd.Circle or ChainEnd.Appointer ? _linked.MainLine : []
        where link is { Kind: not LinkKind.Chooses, To: BodyIds.Board or BodyIds.Members } && !_rows.Contains(link.Rows[0])
        select new UnreadRow(link.To, link.IsGate ? LinkKind.Vets : link.Kind)
        {
            Sources = link.Sources,
            Decision = link.Kind == LinkKind.Admits ? RuleIds.Expel : null,
        };

    // A circle is stated only if every sentence that fills seats of its bodies was read, and if it fills them for good.
    private void DoubtCircle()
    {
        if (new Chain(Book) is not { Ends: ChainEnd.Circle } chain)
            return;
        var chosen = chain.MainLine.Where(link => link is { Kind: LinkKind.Chooses, To: not BodyIds.Members }).Select(link => link.To);
        foreach (var seats in chosen.Distinct().Select(Book.Find<SeatRow>).OfType<SeatRow>().ToList())
        {
            var body = _names.BodyWith(seats.Body);
            if (Text.Sentences.Find(sentence => FillsSeatsUnread(sentence, body)) is { } unread)
                Put(AsGuess(seats), _names.Unread(body, LinkKind.Chooses, unread));
            else if (SentencesOf(seats).ToList() is [_, ..] sentences && sentences.TrueForAll(FillsSeatForATime))
                Put(AsGuess(seats));
        }
    }

    private static bool FillsSeatForATime(LinkSentence sentence) =>
        sentence.Has(Sign.Stopgap) && sentence.Words.Has("until") && sentence.Words.Has("fill", "filled") && !sentence.Has(Sign.TermEnd);

    // It counts some who are chosen by somebody else, and the parser has found nobody whom they choose.
    private bool FillsSeatsUnread(LinkSentence sentence, NamedBody body)
    {
        var words = sentence.Words;
        var isRead = Text.Choices.Exists(choice => choice.Sentence == sentence && choice.Of.Head.Is(WordClass.Somebody));
        return !isRead
            && !sentence.Has(Sign.Stopgap)
            && !sentence.Has(Sign.NoVote)
            && Text.Names(sentence, body)
            && Enumerable.Range(0, words.Length).Any(IsChoiceByOthers);

        bool IsChoiceByOthers(int at) =>
            LinkLexicon.VerbOf(words[at].Symbol)?.Act == VerbMeaning.Choose
            && words.At(at + 1) == "by"
            && words[..at].TakeLast(WordsInName).Any(word => char.IsDigit(word.Symbol[0]))
            && words.Skip(at + 2).Take(WordsInName).ToArray() is var chooser
            && chooser.Any(word => word.IsCapital || word.Is(WordClass.Somebody))
            && !chooser.Any(word => word.Symbol == body.Head || word.Is(WordClass.Sitter));
    }

    private void WeighChooser()
    {
        var guess = _proposed.OfBoard().Take(1).FirstOrDefault(IsSaid);
        if (_linked.Board.Seats is not { } read || IsByOneClass(read))
            Replace(guess is null || _linked.Board.Seats is not null ? null : guess);
        else if (IsInDoubt(ClauseTopic.Chooser))
            WeighDoubted(read, guess);
        else
            FillOpenSeats(read);
        DoubtExcessSeats();
        if (_unread.Involved.Find(one => MayNameOtherChooser(one) && !HasSafeguard(one)) is { } left && !IsInDoubt(ClauseTopic.Chooser))
            _rows.Add(_names.Unread(Text.Board, LinkKind.Chooses, left));
    }

    // The members need a sentence in which they choose the board. Anybody else must at least be set up by the rules.
    private bool IsSaid(SeatRow guess) =>
        guess is { Groups: [var main], Sources: [_, ..] }
        && (
            !SentencesOf(guess).Any(Choice.IsForLackOfMembers)
            || _learned.ChanceOf(ClauseTopic.Members, None) + _learned.ChanceOf(ClauseTopic.Members, Directors) >= Possible
        )
        && (main.By.Id == BodyIds.Members ? SentencesOf(guess).Any(AreMembersChoosing) : IsEstablished(main.By.Id));

    private bool IsSaidOutright(SeatRow guess) => _proposed.IsSaid(guess.Groups[0].By.Id) && !SentencesOf(guess).Any(Choice.IsConditional);

    private bool AreMembersChoosing(LinkSentence sentence) =>
        (Scores.SaysChoice(sentence, Text.Members, Text.Board) || IsElectionByAll(sentence))
        && !NamesClass(sentence)
        && Text.Choices.FindAll(choice => choice.Sentence == sentence && choice.Of == Text.Board) is var parsed
        && (parsed is [] || parsed.Exists(choice => choice.By.IsElectorate));

    // "The Committee is elected at the annual general meeting" names no chooser, and means the members.
    private bool IsElectionByAll(LinkSentence sentence) =>
        Scores.ChanceOf(sentence, ClauseTopic.Chooser, Members) >= Likely
        && sentence.Text.Contains("elected", StringComparison.OrdinalIgnoreCase)
        && !sentence.Text.Contains("appoint", StringComparison.OrdinalIgnoreCase)
        && (
            sentence.Words.Has("agm", "general", "large", "membership")
            || sentence.Text.Contains("of the members", StringComparison.OrdinalIgnoreCase)
        );

    private static bool NamesClass(LinkSentence sentence) =>
        sentence
            .Words.Index()
            .Any(word =>
                word.Item.Symbol == "class"
                && sentence.Words.Skip(word.Index).Take(5).Any(next => next is { Symbol: "member", IsPlural: false })
            );

    // "The Class B Member" is mostly a developer, and "the Founding Member" one person.
    private bool IsByOneClass(SeatRow seats) =>
        seats.Choosers.All(by => by.Id == BodyIds.Members)
        && (SentencesOf(seats).Any(NamesClass) || Text.Choices.Exists(choice => choice.Of == Text.Board && choice.IsByOneMember));

    // With null, nobody is known to choose the board.
    private void Replace(SeatRow? guess)
    {
        _rows.RemoveAll(row => row is SeatRow { Body: BodyIds.Board } or FirstPeriodRow);
        if (guess is null)
            return;
        var chooser = guess.Groups[0].By.Id;
        var chance = guess.Chance * (chooser == BodyIds.Members ? 1 : WeighAbove(chooser, ClauseTopic.ChooserBy));
        var isUnrivalled = _unread.DoubtsChoosers && ReadChooser is null && chooser != BodyIds.Members;
        Put(Judged(guess, chance, isUnrivalled && chance >= Math.Max(SureAlone, SureFrom(chooser)) && IsSaidOutright(guess)));
    }

    private void WeighDoubted(SeatRow read, SeatRow? guess)
    {
        var chooser = ReadChooser;
        var likeliest = _proposed.OfBoard().FirstOrDefault();
        if (likeliest is not null && likeliest.Groups[0].By.Id == _linked.Board.MainChooser && (chooser is not null || guess is not null))
            Agree(read, likeliest);
        else if (guess is not null && (chooser is null || !guess.Sources.Intersect(read.Sources).Any()))
            ShowBoth(read, chooser, guess);
        else if (
            chooser is not null
            && (
                chooser == BodyIds.Members
                || SentencesOf(read).Any(one => !UnreadClauses.IsInvolved(one) && Scores.ChanceOf(one, ClauseTopic.Chooser) >= Possible)
                || _proposed.IsSaid(chooser)
            )
        )
            Agree(read, guess: null);
        else
            Replace(null);
    }

    // Without a guess that agrees, what was parsed is a question.
    private void Agree(SeatRow read, SeatRow? guess)
    {
        var chooser = _linked.Board.MainChooser!;
        var chance = (guess?.Chance ?? Row.UsualChance) * (chooser == BodyIds.Members ? 1 : WeighAbove(chooser, ClauseTopic.ChooserBy));
        var isSure = guess is not null && chance >= SureFrom(chooser) && (chooser == BodyIds.Members || IsSaidOutright(guess));
        if (_linked.Book.FirstPeriodOf(BodyIds.Board) is { } first)
            Put([
                first with
                {
                    Seats = Judged(first.Seats, chance, isSure),
                },
                .. _linked.Book.Rows.Where(row => row is SeatRow { Body: BodyIds.Board }).Select(AsGuess),
            ]);
        else
            Put(
                Judged(
                    guess is not null
                    && IsSaid(guess)
                    && !read.Sources.SequenceEqual(guess.Sources)
                    && !(read.Groups is [_, _, ..] && read.Groups.All(group => group.By.IsBody))
                        ? guess
                        : read,
                    chance,
                    isSure
                )
            );
    }

    private void ShowBoth(SeatRow read, string? chooser, SeatRow guess)
    {
        Replace(guess);
        if (chooser is not null)
            _rows.Add(
                new UnreadRow(BodyIds.Board, LinkKind.Chooses)
                {
                    Sources = read.Sources,
                    Appointer = chooser == BodyIds.Members ? null : _names.BodyWith(chooser).Shown,
                }
            );
    }

    private bool MayNameOtherChooser(LinkSentence sentence)
    {
        var (scores, text) = (_learned.Scores, _learned.Scores.Text);
        return new[] { Board, Chair, Other }.Sum(rival => scores.ChanceOf(sentence, ClauseTopic.Chooser, rival)) >= Possible
            || (
                text.Names(sentence, text.Board)
                && sentence.Mentions.Bodies().Any(body => body.HasOutsideName && !body.Head.Is(WordClass.Organisation))
            );
    }

    private void FillOpenSeats(SeatRow read)
    {
        if (
            _linked.Board.MainChooser is null
            && read.Groups is [{ By.Id: not BodyIds.Members } part, { By.IsBody: false }]
            && _proposed.OfBoard().FirstOrDefault(row => row.Groups[0].By.Id == BodyIds.Members)
                is { Groups: [var rest], Sources: [var sentence] } guess
            && part.Source != sentence
        )
            Put(guess with { Groups = [rest, part], Sources = [sentence, .. read.Sources] });
    }

    // Where the seats add up to more than there are, any of their numbers may be the wrong one.
    private void DoubtExcessSeats()
    {
        if (Book.Find<SeatRow>(BodyIds.Board) is not { Groups: [_, _, ..] } seats || Book.Find<SizeRow>(BodyIds.Board) is not { } size)
            return;
        var isSizeOfPart = size.Sources.Any(seats.Sources.Contains) && seats.Groups.Any(group => group.Seats == size.Most);
        if (!isSizeOfPart && new SeatSumCheck(seats, (size.Least, size.Most)).Excess > 0)
            Put(seats with { Groups = [.. seats.Groups.Select(group => group with { Amount = SeatCountQualifier.Some, Seats = 0 })] });
    }

    private double SureFrom(string chooser) =>
        chooser switch
        {
            // Where seats are counted out, an unread sentence may give most of them to others.
            BodyIds.Members when _linked.Board.Split.Groups is [_, _, ..] groups && groups.Any(group => group.Seats > 1) =>
                double.PositiveInfinity,
            BodyIds.Members => SureOfMembers,
            BodyIds.Board => SureOfBoard,
            _ => SureTogether,
        };

    // Returns the chance of what is taken for the body.
    private double WeighAbove(string id, ClauseTopic topic)
    {
        var read = new ChosenBody(id, Book);
        if (
            id == BodyIds.Board
            || read.Seats is { IsSure: true }
            || (read.IsFinal && !_unread.DoubtsChoosers)
            || _proposed.Above(_names.BodyWith(id), topic) is not { } guess
        )
            return 1;
        var hasChooser = read.MainChooser is { } main && BodyIds.IsMain(main) && main != id;
        if (!hasChooser || (guess is OutsideRow && !IsSaidPlainly(read.Seats!)))
        {
            _rows.RemoveAll(row => row.Key.Body == id && row is SeatRow or OutsideRow);
            _rows.Add(guess);
        }
        return guess.Chance;
    }

    // No guess that nobody chooses a body outweighs a plain sentence that names its chooser.
    private bool IsSaidPlainly(SeatRow seats) =>
        _learned.Scores.Text.Sentences.Exists(one => !UnreadClauses.IsInvolved(one) && seats.Sources.Contains(_names.Cite(one)));

    private void WeighBallot()
    {
        if (new ChosenBody(BodyIds.Board, Book).Links.Any(link => link.IsGate))
            return;
        var chance = ChanceOf(ClauseTopic.Candidates, Approved);
        var isElected = Book.SeatsOf(BodyIds.Board)?.Choosers.Any(by => by.Id == BodyIds.Members) == true;
        var guesses = chance >= Likely && isElected ? _proposed.ClosedBallot() : [];
        if (guesses is [var power, ..])
        {
            // If both readers find the power, only its reach is in doubt.
            _rows.AddRange(_linked.Book.Rows.Where(row => row.Key == power.Key));
            WeighAbove(power.Key.Body, ClauseTopic.NominatorBy);
        }
        if (chance >= Possible)
            _rows.Add(_proposed.Doubt(ClauseTopic.Candidates, Approved) with { Guesses = [.. guesses] });
    }

    private void WeighMembers()
    {
        if (new ChosenBody(BodyIds.Members, Book).Links.Any())
            return;
        var onlyDirectors = ChanceOf(ClauseTopic.Members, Directors);
        var picked = _learned.ChanceOf(ClauseTopic.Members, Board) * ChanceOf(ClauseTopic.Expel, Free);
        if (onlyDirectors >= Likely)
            Put(
                Judged(
                    _proposed.OnlyDirectors(),
                    onlyDirectors,
                    isSure: onlyDirectors >= SureTogether && !_linked.Book.IsElectorate(BodyIds.Members)
                )
            );
        else if (onlyDirectors >= Possible)
            _rows.Add(_proposed.Doubt(ClauseTopic.Members, Directors));
        if (picked >= PossibleBoth)
            _rows.Add(
                _proposed.Doubt(ClauseTopic.Expel, Free) with
                {
                    Guesses = picked >= LikelyBoth ? [.. _proposed.PickedMembers()] : [],
                }
            );
    }

    private bool HasSafeguard(LinkSentence sentence) =>
        sentence.Has(Sign.Cause)
        || sentence.Has(Sign.OpenBallot)
        || sentence.Has(Sign.Appeal)
        || (
            _learned.Scores.Text.WithNext(sentence).Any(one => one.OpensBallot)
            && sentence.Statements.TrueForAll(one => one.Act is not (VerbMeaning.Bar or VerbMeaning.Remove or VerbMeaning.Approve))
        )
        || (sentence.Has(Sign.Eligibility) && sentence.Words.Has("must") && !sentence.Has(Sign.Standing));

    // Where the reader of links has understood the rest, only the sentence that it left can speak against it.
    private double ChanceOf(ClauseTopic topic, ClauseAnswer answer)
    {
        if (IsInDoubt(topic))
            return _learned.ChanceOf(topic, answer);
        var doubted = _linked.Book.Rows.OfType<UnreadRow>().SelectMany(row => row.Sources).ToList();
        return _learned.Scores.Text.Sentences.Max(sentence =>
            _learned.Scores.ChanceOf(sentence, topic, answer) switch
            {
                >= Possible and var chance when doubted.Contains(_names.Cite(sentence)) => Math.Max(chance, Likely),
                >= Likely and var chance when _unread.Indices.Contains(sentence.Index) && !HasSafeguard(sentence) => chance,
                _ => 0,
            }
        );
    }
}
