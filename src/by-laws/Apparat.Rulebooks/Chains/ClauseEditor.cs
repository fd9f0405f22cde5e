using static Apparat.Rulebooks.ClauseAnswer;

namespace Apparat.Rulebooks;

/// <summary>Turns a person's answer on a deciding clause into ordinary rows.</summary>
/// <param name="book">The rows so far.</param>
/// <param name="question">What was asked.</param>
/// <param name="cited">The sentences that the person has picked; mostly none.</param>
internal sealed class ClauseEditor(Rulebook book, ClauseQuestion question, ImmutableArray<Excerpt> cited)
{
    /// <param name="answer">One of the question's menu.</param>
    /// <param name="who">The name or id of the body that it means, where the menu says "somebody".</param>
    /// <exception cref="ByLawException">That cannot be the name of a body.</exception>
    public IEnumerable<Row> RowsOf(ClauseAnswer answer, string? who) =>
        (question.Topic, answer) switch
        {
            (ClauseTopic.Candidates, Anyone) => OpenBallot(),
            (ClauseTopic.Candidates, _) => ClosedBallot(who!),
            (ClauseTopic.Members, _) => Membership(answer),
            (ClauseTopic.Expel, _) => Expulsion(answer),
            _ => [.. NameOf(question.Body), .. Choice(answer, who)],
        };

    private IEnumerable<Row> Choice(ClauseAnswer answer, string? who)
    {
        var chooser = who ?? (answer == question.Answer ? question.Holder : null) ?? ClauseMenu.WordFor(answer);
        var isAsRead =
            answer == question.Answer && (who ?? question.Holder) == question.Holder && book.FirstPeriodOf(question.Body) is null;
        return answer switch
        {
            Nobody => [new OutsideRow(question.Body, IsOutside: true) { Sources = SourcesOf(answer) }],
            Silent => Seated(new(question.Body, [new(SeatChooser.Unknown, SeatCountQualifier.Rest)])),
            _ when isAsRead && question.Rows is [SeatRow read] => Seated(read with { Sources = SourcesOf(answer) }),
            _ => MostBy(chooser),
        };
    }

    // The question is who fills most seats. A count that leaves the chooser only a minority is overruled.
    private IEnumerable<Row> MostBy(string chooser)
    {
        var link = new LinkEditor(book, new(chooser, LinkKind.Chooses, question.Body));
        return link.Add(cited)
            .Select(row =>
                row is SeatRow seats && !new SeatSplit(seats.Groups, book.Find<SizeRow>(seats.Body)).GivesMostTo(link.From.Id)
                    ? new SeatRow(seats.Body, [new(link.From, SeatCountQualifier.Rest)]) { Sources = cited }
                    : row
            );
    }

    /// <summary>A whole row of seats, with what it takes for that row to count.</summary>
    public IEnumerable<Row> Seated(SeatRow seats)
    {
        foreach (var by in seats.Choosers.Where(by => !BodyIds.IsMain(by.Id)))
            yield return new NameRow(by.Id, by.Name);
        foreach (var by in seats.Choosers.Where(by => by.Role == BodyIds.Outside && book.SeatsOf(by.Id) is null))
            yield return new OutsideRow(by.Id, IsOutside: true);
        yield return seats;
        if (book.FirstPeriodOf(seats.Body) is not null)
            yield return new HandoverRow(seats.Body, HasHappened: true);
        if (book.Find<OutsideRow>(seats.Body) is { IsOutside: true })
            yield return new OutsideRow(seats.Body, IsOutside: false);
    }

    private Row[] OpenBallot() =>
        [
            Deciders(RuleIds.Nominate, HoldersOf(RuleIds.Nominate).Prepend(BodyIds.Members), SourcesOf(Anyone)),
            .. NotAtWill(RuleIds.Vet, HoldersOf(RuleIds.Vet)),
        ];

    private List<Row> ClosedBallot(string who)
    {
        var gatekeeper = new LinkEditor(book, new(who, LinkKind.Vets, BodyIds.Board)).From.Id;
        var vets = HoldersOf(RuleIds.Vet).Contains(gatekeeper);
        List<Row> rows = vets
            ? [.. Link(who, LinkKind.Vets)]
            : [.. Link(who, LinkKind.Nominates), .. NotAtWill(RuleIds.Vet, HoldersOf(RuleIds.Vet))];
        // Appointed seats have no ballot.
        if (book.SeatsOf(BodyIds.Board) is { Groups: [_, _, ..] } seats && seats.Choosers.Any(by => by.Id == BodyIds.Members))
            rows.Add(new ScopeRow(gatekeeper, vets ? RuleIds.Vet : RuleIds.Nominate, [BodyIds.Members]));
        return rows;
    }

    private IEnumerable<Row> Membership(ClauseAnswer answer)
    {
        if (answer == Directors)
            return Link(BodyIds.Board, LinkKind.Chooses);
        var admitter = answer switch
        {
            Anyone => BodyIds.Automatic,
            Members => BodyIds.Members,
            _ => question.Holder ?? BodyIds.Board,
        };
        List<Row> rows = [Deciders(RuleIds.Admit, [admitter], SourcesOf(answer))];
        if (answer == Board)
            rows.Add(new FreeRow(admitter, RuleIds.Admit, IsFree: true));
        if (question.Answer == Directors)
            rows.Add(new ElectorateRow(BodyIds.Members, IsElectorate: true));
        return rows;
    }

    private IEnumerable<Row> Expulsion(ClauseAnswer answer) =>
        (answer, question.Holder ?? BodyIds.Board) switch
        {
            (Nobody, _) => [Deciders(RuleIds.Expel, [], [])],
            (Limited, var leaders) => NotAtWill(RuleIds.Expel, [.. HoldersOf(RuleIds.Expel).DefaultIfEmpty(leaders)]),
            (_, var leaders) =>
            [
                Deciders(RuleIds.Expel, HoldersOf(RuleIds.Expel).Prepend(leaders), SourcesOf(answer)),
                new FreeRow(leaders, RuleIds.Expel, IsFree: true),
                Deciders(RuleIds.Appeal, [], []),
            ],
        };

    private Row[] NotAtWill(string decision, List<string> holders) =>
        [
            Deciders(decision, holders, holders is [] ? [] : SourcesOf(decision)),
            .. holders.Where(holder => !book.IsElectorate(holder)).Select(holder => new FreeRow(holder, decision, IsFree: false)),
        ];

    private IEnumerable<Row> Link(string from, LinkKind kind) => new LinkEditor(book, new(from, kind, question.Body)).Add(cited);

    // A later reading may not know the body.
    private Row[] NameOf(string body) => BodyIds.IsMain(body) ? [] : [new NameRow(body, book.NameOf(body))];

    private List<string> HoldersOf(string decision) =>
        [.. book.Powers(decision).Select(power => power.Key.Body).Except([BodyIds.Automatic])];

    private DecidersRow Deciders(string decision, IEnumerable<string> bodies, ImmutableArray<Excerpt> sources) =>
        new(decision, [.. bodies.Distinct().Select(book.ChooserOf)]) { Sources = sources };

    // An answer keeps the clause in which it was read, and never takes one that it overrules.
    private ImmutableArray<Excerpt> SourcesOf(ClauseAnswer answer) => cited.IsEmpty && answer == question.Answer ? question.Sources : cited;

    private ImmutableArray<Excerpt> SourcesOf(string decision) =>
        cited.IsEmpty ? [.. book.Powers(decision).SelectMany(power => power.Sources).Distinct()] : cited;
}
