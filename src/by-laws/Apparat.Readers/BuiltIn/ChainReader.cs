namespace Apparat.Readers;

/// <summary>Proposes the rows on who chooses whom.</summary>
internal sealed class ChainReader : IWitness
{
    private readonly PassageIndex _passages;
    private readonly StrayElectionFinder _elections;
    private readonly ImmutableArray<Row> _rows;

    public ChainReader(
        ImportedDocument document,
        DocumentRegister register,
        RowNames naming,
        PassageIndex passages,
        CancellationToken cancel
    )
    {
        var (text, names) = (register.Linked, register.Names);
        var linked = new Chain(new(new LinkRows(text, naming).Write(), []));
        Clauses = new(text, new(document.Sources, text, new(document.Reading.Bodies, names)), linked);
        (_passages, _elections) = (passages, new(register, linked.Board, passages));
        var weighed = new ChainWeighingStep(linked, Clauses, naming, document.Links.FindUnread(cancel)).Weigh();
        var rows = new UnreadAppointerFinder(document.Sources, text, naming).AddTo([.. WithoutStrayElection(weighed, linked)]);
        rows = rows.AddRange(DoubtsFromAppointers(new(new(rows, [])), AppointerClause.AllIn(document.Sources, text), passages));
        _rows = [.. rows.Select(row => row is BodyRow body && BodyIds.IsMain(body.Id) ? body with { Name = names.Of(body.Id) } : row)];
    }

    public LearnedClauses Clauses { get; }

    public IEnumerable<BodyRow> Bodies => _rows.OfType<BodyRow>();

    private SeatRow? BoardSeats => SeatsOf(BodyIds.Board);

    public IEnumerable<ProposedReading> Propose(ProposedReading likeliest, RowArbiter arbiter)
    {
        var proposal = likeliest.Question switch
        {
            BoardChosenBy => Naming(BoardSeats, likeliest, arbiter),
            ChairChosenBy when SeatsOf(BodyIds.Chair) is { IsSure: true } seats => Naming(seats, likeliest, arbiter),
            _ => null,
        };
        return proposal is null ? [] : [proposal];
    }

    // Beside a sure chooser, an election is only among the other answers that a person can pick.
    public bool RulesOut(ProposedReading proposal) =>
        proposal.Question == BoardChosenBy
        && BoardSeats is not { IsSure: true }
        && proposal.Value.Names(AnswerRoles.Members)
        && _elections.AreStray(proposal.Answer.Passages);

    /// <param name="chosenBy">Who chooses the board, as the page has it in the end.</param>
    public IEnumerable<Row> Rows(PageFact chosenBy) =>
        _rows
            .Where(row => !ReferenceEquals(row, BoardSeats))
            .Append(chosenBy.IsGiven ? AsGiven(chosenBy) : BoardSeats ?? Undecided(chosenBy))
            .OfType<Row>();

    // Other readers guess at who elects too. Without a sentence that says it, that must not stand in for the seats.
    private static SeatRow? Undecided(PageFact chosenBy) =>
        chosenBy.Answer.Value.Names(AnswerRoles.Members)
        || chosenBy.Answer.Passages.Any(one => Choice.IsForLackOfMembers(new(0, one.Quote)))
            ? new(BodyIds.Board, [new(SeatChooser.Unknown, SeatCountQualifier.Rest)])
            {
                IsDraft = true,
                Sources = chosenBy.Answer.Passages.Excerpts(),
            }
            : null;

    /// <summary>A saved row of seats has one quotation for all its choosers. This gives each the sentence in which it was read.</summary>
    public Row WithOwnSentences(Row saved)
    {
        if (saved is not SeatRow seats)
            return saved;
        var read = _rows.OfType<SeatRow>().Where(row => row.Body == seats.Body).SelectMany(row => row.Groups).ToList();
        return seats with { Groups = [.. seats.Groups.Select(AsRead)] };

        SeatGroup AsRead(SeatGroup group) =>
            read.Find(one => one.By.Id == group.By.Id) is { Source: { } source } same && seats.Sources.Contains(source)
                ? group with
                {
                    Source = source,
                    Verb = same.Verb,
                }
                : group;
    }

    // An appointer whose sentence gave no row may fill the seats that the members seem to fill.
    private static IEnumerable<Row> DoubtsFromAppointers(Chain chain, List<AppointerClause> clauses, PassageIndex passages)
    {
        if (clauses is [] || chain.Likely.Ends != ChainEnd.Members)
            yield break;
        var choosers = chain.Likely.Board.Links.Select(link => chain.Likely.Book.NameOf(link.From)).ToList();
        var left = clauses.FindAll(clause =>
            clause.MayGivePower && !choosers.Exists(name => name.Contains(clause.Appointer, StringComparison.OrdinalIgnoreCase))
        );
        if (left is [var first, ..])
            yield return new UnreadRow(BodyIds.Board, LinkKind.Chooses)
            {
                Appointer = first.Appointer,
                Sources = [passages[first.Index].Excerpt],
            };
    }

    // Whatever the reader of links has found on those seats takes the place of that election, as a guess.
    private IEnumerable<Row> WithoutStrayElection(ImmutableArray<Row> rows, Chain linked)
    {
        var election = rows.OfType<SeatRow>()
            .FirstOrDefault(seats => seats is { Body: BodyIds.Board, Groups: [{ By.Id: BodyIds.Members }] });
        if (election is null || !_elections.AreStray(_passages.Of(election.Sources)))
            return rows;
        if (linked.Board.Seats is not { } read)
            return rows.Remove(election);
        var unnamed = read.Choosers.Select(by => by.Id).Except(rows.OfType<BodyRow>().Select(body => body.Id));
        var names = unnamed.Select(id => linked.Book.Find<BodyRow>(id)).OfType<BodyRow>();
        return rows.Replace(election, read with { Certainty = Certainty.PleaseCheck }).Concat(names);
    }

    private SeatRow? SeatsOf(string body) => _rows.OfType<SeatRow>().FirstOrDefault(seats => seats.Body == body);

    private ProposedReading? Naming(SeatRow? seats, ProposedReading learned, RowArbiter arbiter)
    {
        if (seats is not { Sources: [_, ..] })
            return null;
        if (seats.Groups.Any(group => !group.By.IsBody))
            return WithNamedPart(learned, seats);

        var named = RowAnswers.Naming(seats.Choosers, _passages.Of(seats.Sources));
        var chanceOfLearned = arbiter.Learned(learned.Question).Where(one => one.Gist == learned.Gist).Sum(one => one.Answer.Probability);
        var knowsBetter = seats.Groups.MaxBy(SizeOf)!.By switch
        {
            _ when learned.Value.IsSilent => true,
            { Role: var main } when !seats.IsSure => !learned.Value.Names(main) && chanceOfLearned < seats.Chance,
            // "The members" must not clear a board that may choose itself.
            { Id: var main } => main != BodyIds.Members || !seats.Overridden.IsEmpty || seats.Groups.Any(IsOfAppointer),
        };
        if (knowsBetter)
            return learned.Against(named, ProposedReading.Named, seats.Certainty == Certainty.Sure);
        // Where both agree, the page cites the sentence that the chain does.
        return seats.IsSure && named.Value == learned.Value
            ? learned with
            {
                Answer = learned.Answer with { Passages = named.Passages },
                Chance = ProposedReading.Framed,
            }
            : null;
    }

    // A sentence names who fills some of the seats. The learned answer may then be right about the others only.
    private ProposedReading? WithNamedPart(ProposedReading learned, SeatRow seats)
    {
        var lacking = seats.Groups.Where(IsOfAppointer).Select(group => group.By).Where(by => !learned.Value.Names(by.Role)).ToList();
        if (lacking is [] || learned.Value.IsSilent)
            return null;
        var others = AnswerParser.RolesIn(learned.Value).Select(role => ChooserIn(role, learned.Answer));
        return learned.Against(
            RowAnswers.Naming(lacking.Concat(others), [.. _passages.Of(seats.Sources).Union(learned.Answer.Passages)]),
            ProposedReading.Named
        );
    }

    // A few seats that a board adds to itself are not the ordinary way, and a second chooser without a number is often a misread nominator.
    private static bool IsOfAppointer(SeatGroup group) =>
        group is { Seats: > 0, By: { IsBody: true, Role: not (BodyIds.Members or BodyIds.Board) } };

    private static int SizeOf(SeatGroup group) =>
        group.Amount is SeatCountQualifier.Rest or SeatCountQualifier.Most ? int.MaxValue : group.Seats;

    // A person's short answer names the choosers. Their numbers stay as they were read.
    private SeatRow? AsGiven(PageFact fact)
    {
        var roles = AnswerParser.RolesIn(fact.Answer.Value);
        if (roles is [])
            return null;
        if (roles is [_, _, ..] && BoardSeats?.Choosers.Select(by => by.Role).ToHashSet().SetEquals(roles) == true)
            return BoardSeats;
        var amount = roles is [_] ? SeatCountQualifier.Rest : SeatCountQualifier.Some;
        return new(BodyIds.Board, [.. roles.Select(role => new SeatGroup(ChooserIn(role, fact.Answer), amount))])
        {
            Sources = fact.Answer.Passages.Excerpts(),
            Overruled = BoardSeats?.Sources.FirstOrDefault(),
            Certainty = roles is [_] ? fact.Certainty : Certainty.PleaseCheck,
        };
    }

    private SeatChooser ChooserIn(string role, PageAnswer answer) =>
        BoardSeats?.Choosers.FirstOrDefault(by => by.Role == role)
        ?? new(
            role,
            BodyIds.IsMain(role)
                ? role
                : answer.Named.GetValueOrDefault(role) ?? (role == AnswerRoles.Officer ? "holder of another office" : "other body")
        );
}
