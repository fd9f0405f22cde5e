using static Apparat.Seats.SeatColumnRoles;

namespace Apparat.Seats;

/// <summary>The columns that tell of one appointment. A column gets a role if both its heading and its cells fit.</summary>
internal sealed class SeatColumns
{
    private const int CellsSampled = 40;

    private readonly PeopleTable _table;
    private readonly List<PeopleColumn> _columns;
    private readonly ILookup<string, (PeopleColumn Column, int Rank)> _headed;
    private readonly Dictionary<PeopleColumn, List<string>> _samples = [];
    private readonly Dictionary<string, List<PeopleColumn>> _taken = [];

    private SeatColumns(PeopleTable table, List<PeopleColumn> columns, SeatOptions options)
    {
        (_table, _columns) = (table, columns);
        _headed = columns
            .SelectMany(column => Of(column.Heading).Select(fit => (column, fit)))
            .ToLookup(c => c.fit.Role, c => (c.column, c.fit.Rank));
        foreach (var role in table.Choices.Columns.Keys)
            Take(role, columns.Where(column => table.Candidates(role).Exists(chosen => IsSameInBlock(chosen, column))));
        TakeAppointer();
        if (One(KnownColumnRoles.AppointedBy) is { } by && HasDaysWithNames(by))
            Take(From, [by]);
        TakeDates();
        if (Lacks(KnownColumnRoles.AppointedBy, Leader) && One(From) is { } starts && HasDaysWithNames(starts))
            throw table.AskForColumn(
                KnownColumnRoles.AppointedBy,
                "Do the words after these dates say who appointed each member?",
                [starts],
                TableQuestionChoice.NoColumn(KnownColumnRoles.AppointedBy, "No")
            );
        foreach (var role in new[] { ReappointedBy, KnownColumnRoles.MemberId, Current, Former, Eligible, TermLength })
            Take(role, Fitting(role).Take(1));
        Take(Status, Fitting(Status));
        Take(Title, Fitting(Title));
        Take(MiddleName, Fitting(MiddleName));
        Take(Born, Fitting(Born).Take(1));
        Take(
            KnownColumnRoles.Body,
            BodyColumnFinder.Find(
                table,
                [.. Fitting(KnownColumnRoles.Body)],
                [.. Fitting(Place)],
                [.. Free],
                One(KnownColumnRoles.AppointedBy)
            )
        );
        TakeAges(options);
        // Titles, middle names and births mostly decide nothing.
        foreach (
            var (_, column) in Taken.Where(pair =>
                pair.Role is not (Title or MiddleName) && (pair.Role != Born || options.AgeLimit is not null)
            )
        )
            table.Use(column);
    }

    public IEnumerable<(string Role, PeopleColumn Column)> Taken =>
        _taken.SelectMany(role => role.Value.Select(column => (role.Key, column)));

    /// <summary>The column with the day of mandatory retirement, if there is one.</summary>
    public PeopleColumn? Retirement => All(TermEnds).Find(column => Has(column.Heading, "mandatory compulsory statutory age"));

    private IEnumerable<PeopleColumn> Free => _columns.Except(_taken.Values.SelectMany(columns => columns));

    /// <summary>One set, or one for each block of a wide list: "Start (1)", "Start (2)". Columns without a number serve every block.</summary>
    public static List<SeatColumns> Find(PeopleTable table, SeatOptions options)
    {
        var columns = table.Unused.ToList();
        var starts = columns.Where(column => Of(column.Heading).Any(fit => fit.Role is From or Service));
        var numbers = starts.GroupBy(Stem).Select(same => same.Select(BlockOf).Distinct().ToList()).MaxBy(blocks => blocks.Count);
        if (numbers is not [_, _, ..])
            return [new(table, columns, options)];
        var repeated = columns.Where(column => BlockOf(column).Length > 0).Select(Stem).ToHashSet();
        return numbers.ConvertAll(number => new SeatColumns(
            table,
            columns.FindAll(c => BlockOf(c) == number || !repeated.Contains(Stem(c))),
            options
        ));
    }

    /// <summary>The best first.</summary>
    public List<PeopleColumn> All(string role) => _taken[role];

    public PeopleColumn? One(string role) => _taken[role] is [var best, ..] ? best : null;

    /// <summary>See <see cref="VotingColumnCheck.BarIn"/>.</summary>
    public Func<string, bool> BarIn(PeopleColumn column) => VotingColumnCheck.BarIn(_table, column);

    /// <summary>Whether the user has said which column has a role, or that none has it.</summary>
    public bool IsChosen(string role) => _table.Choices.Columns.ContainsKey(role);

    /// <summary>Asks where a column that was not understood may decide the count.</summary>
    public void AskAboutTheRest(SeatOptions options, List<PersonRow> counted)
    {
        // The length of a term needs a start, and "Year" may be one.
        var strange = Free.Where(column => column.Role is null || (column.Role == Edition && options.Term is not null))
            .Where(column =>
                HasDates(column) && !Has(column.Heading, "chief chair updat modif creat scrap grad id # number phone zip code")
            )
            .ToList();
        // A list with starts serves for leaders and recounts without appointers, so a hint in its cells brings only an offer.
        var hinting = Free.Where(MayNameAppointers).Union(Lacks(From, Service) ? TellingOfAppointments(counted) : []).ToList();
        var proposal = new ColumnProposal(_table, options.Today);
        proposal.AddDates(strange, One(From), needsStart: Lacks(From, Service), needsEnd: Lacks(Until, TermEnds, Service));
        if (proposal.Question(Lacks(KnownColumnRoles.AppointedBy, Leader) ? hinting : [], Grouping(counted)) is { } question)
            throw question;
        if (Lacks(KnownColumnRoles.AppointedBy, Leader, From, Until, TermEnds, Service))
            throw AskForAppointers(Grouping(counted) is [_, ..] grouping ? grouping : Free.Where(HasNames), counted);
    }

    /// <summary>For a list that can be counted without appointers; null if nothing in it could name them.</summary>
    public TableException? OfferOfAppointers(List<PersonRow> counted) =>
        AskForAppointers(TellingOfAppointments(counted).Union(Grouping(counted)), counted) is { Answers: [_, ..] } offer ? offer : null;

    /// <summary>The column of a list that has each member once for every year; null if there is none.</summary>
    public PeopleColumn? Editions() => Lacks(Until, Service) ? Fitting(Edition).FirstOrDefault() : null;

    private static string BlockOf(PeopleColumn column) => string.Concat(CellTextReader.Plain(column.Heading).Where(char.IsAsciiDigit));

    private static string Stem(PeopleColumn column) => string.Concat(column.Heading.Where(char.IsLetter));

    private bool IsSameInBlock(PeopleColumn chosen, PeopleColumn column) =>
        chosen == column || (!_columns.Contains(chosen) && Stem(chosen) == Stem(column));

    // Only a heading can suggest it, since cells that recur may as well be professions. The words are "by" in some languages.
    private bool MayNameAppointers(PeopleColumn column)
    {
        var saysBy =
            NonPersonRowWords.In(column.Heading)
            is [_, .., "by" or "por" or "par" or "von" or "durch" or "da" or "door" or "av" or "przez"];
        var hints = saysBy || Has(column.Heading, "appoint appt nomin nomea nomm nombrad indica select presid patron sponsor");
        var isOfOtherThings = IsOfPersonalTraits(column.Heading) || Has(column.Heading, "note reason class");
        return hints && !isOfOtherThings && HasNames(column);
    }

    // Under "Seat" or "Notes", the cells may say "Board-appointed" or "Appointed by the Mayor".
    private static bool TellsOfAppointments(PeopleColumn column, List<PersonRow> rows) =>
        Sample(column, rows) is var cells
        && 2 * cells.Count(cell => Has(cell, "appoint elect nominat officio")) > cells.Count
        && cells.Exists(cell => SeatPhrases.In(cell).NamesAppointer);

    private static List<string> Sample(PeopleColumn column, List<PersonRow> rows) =>
        [.. rows.Select(row => row[column]).Distinct().Where(cell => !CellTextReader.IsBlank(cell)).Take(CellsSampled)];

    private IEnumerable<PeopleColumn> TellingOfAppointments(List<PersonRow> counted) =>
        Free.Concat(All(Title)).Where(column => TellsOfAppointments(column, counted));

    // A column that was taken for a title, a status or a body may hold the appointers instead.
    private List<PeopleColumn> Grouping(List<PersonRow> counted) =>
        AppointerSources.Grouping(Free.Concat(All(Title)).Concat(All(Status)).Concat(All(KnownColumnRoles.Body)).Where(HasNames), counted);

    private TableException AskForAppointers(IEnumerable<PeopleColumn> columns, List<PersonRow> counted) =>
        new(
            $"{_table.Source}: No heading says who appointed each member, as \"Appointed by\" would.",
            AppointerSources.Answers(_table, columns, counted)
        );

    private bool HasNames(PeopleColumn column) => HasWords(column) && !HasAddresses(column);

    private bool HasAddresses(PeopleColumn column) =>
        Mostly(column, cell => !cell.Contains(' ') && cell.Contains('.') && cell.AsSpan().ContainsAny("/@"));

    private bool Lacks(params string[] roles) => !Array.Exists(roles, role => One(role) is not null || IsChosen(role));

    // The user's choice comes first, and stays.
    private void Take(string role, IEnumerable<PeopleColumn> columns)
    {
        if (!_taken.ContainsKey(role))
            _taken[role] = [.. columns];
    }

    private void TakeAppointer()
    {
        var named = Fitting(KnownColumnRoles.AppointedBy).ToList();
        var saysBy = named.FindAll(column => Has(column.Heading, "by appointing nominating"));
        if (
            !_taken.ContainsKey(KnownColumnRoles.AppointedBy)
            && saysBy is [var one, var other, ..]
            && _table.Rows.Exists(row => row[one] != row[other])
        )
            throw _table.AskForColumn(KnownColumnRoles.AppointedBy, "Which column names the one to whom a member owes the seat?", saysBy);
        var namesLeaders = _taken.GetValueOrDefault(Leader) is [_, ..];
        Take(KnownColumnRoles.AppointedBy, saysBy.Concat(named).Concat(Fitting(Ruler)).Take(namesLeaders ? 0 : 1));
        Take(Leader, Fitting(Leader).Take(One(KnownColumnRoles.AppointedBy) is null ? 1 : 0));
    }

    private void TakeDates()
    {
        AskIfTwoDiffer(From, ["from", "start", "begin", "since"], "Which column says when each took their seat?");
        AskIfTwoDiffer(Until, ["until", "to", "end"], "Which column says when each left?");
        Take(Senior, Fitting(Senior).Take(1));
        var periods = Fitting(Service)
            .Concat(Fitting(From))
            .Where(column => Mostly(column, DateCellReader.IsPeriod) && !Has(column.Heading, "appoint elect"));
        var hasOwnColumns = _taken.ContainsKey(From) || (IsListed(From) && (IsListed(Until) || IsListed(TermEnds)));
        Take(Service, periods.Take(hasOwnColumns ? 0 : 1));
        // Beside a column of periods, "ActiveEndYear" was worked out from it.
        var worstRank = One(Service) is null ? Guessed : Guessed - 1;
        var starts = Fitting(From, worstRank)
            .OrderBy(column => Has(column.Heading, "nominat"))
            .ThenBy(column => Has(column.Heading, "confirm"))
            .ToList();
        Take(From, starts.Where((column, at) => (at == 0 && One(Service) is null) || !Has(column.Heading, "nominat confirm")));
        Take(Until, Fitting(Until, IsListed(Until) ? Guessed - 1 : worstRank));
        Take(TermEnds, Fitting(TermEnds).Concat(One(Service) is null && One(Until) is null ? Fitting(Service).Where(LooksLikeEnds) : []));
        Take(Recess, Fitting(Recess).Take(1));
        Take(Reappointed, Fitting(Reappointed).Take(1));
        Take(Died, Fitting(Died).Take(1));

        bool IsListed(string role) => Fitting(role, Guessed - 1).Any();
    }

    private void TakeAges(SeatOptions options)
    {
        var areNeeded = options.AgeLimit is not null && Lacks(Born) && Retirement is null;
        Take(Age, Fitting(Age).Take(areNeeded ? 1 : 0));
        if (!areNeeded || !Lacks(Age))
            return;
        var proposal = new ColumnProposal(_table, options.Today);
        throw _table.AskForColumn(
            Born,
            "An age limit needs a column with dates of birth.",
            Free.Where(column => column.Role is null && HasDates(column) && proposal.MayHaveBirths(column)),
            TableQuestionChoice.NoColumn(Born, "Count without the age limit")
        );
    }

    // An oath ranks above a nomination, but "From" and "Start" are the same word. One of them is then about something else.
    private void AskIfTwoDiffer(string role, string[] headings, string question)
    {
        var plain = Fitting(role).Where(column => headings.Contains(Stem(column).ToLowerInvariant().Replace("date", ""))).ToList();
        if (!_taken.ContainsKey(role) && plain is [var one, var other, ..] && _table.Rows.Exists(row => row[one] != row[other]))
            throw _table.AskForColumn(role, question, plain);
    }

    // "Term" with one date for each person is its end. With a row for each person and year, it is that year.
    private bool LooksLikeEnds(PeopleColumn column) =>
        Has(column.Heading, "term") && 3 * _table.Rows.DistinctBy(row => row.Name).Count() > 2 * _table.Rows.Count;

    private IEnumerable<PeopleColumn> Fitting(string role, int worstRank = Guessed) =>
        _headed[role]
            .Where(c => c.Rank <= worstRank && (c.Rank < Guessed || BearsOutGuess(role, c.Column)))
            .OrderBy(c => c.Rank)
            .Select(c => c.Column)
            .Intersect(Free)
            .Where(column => CellsFit(role, column));

    // "created_at" is the day on which the row was entered.
    private bool BearsOutGuess(string role, PeopleColumn column) =>
        !IsDated(role) || (HasDates(column) && ColumnHeading.KeyOf(column.Heading) is not ("createdat" or "createddate"));

    private bool CellsFit(string role, PeopleColumn column) =>
        role switch
        {
            Current or Former or Eligible => Mostly(column, cell => CellTextReader.YesOrNo(cell) is not null),
            KnownColumnRoles.MemberId or MiddleName => true,
            Age => Mostly(column, cell => CellValueParser.Number(cell) is not null),
            // Under "Term", a bare 2 may be the second. Beside ends, a length adds nothing.
            TermLength => Lacks(Until, TermEnds, Service)
                && Mostly(column, cell => CellTextReader.Months(cell) is not null && Has($"{column.Heading} {cell}", "year yr month")),
            KnownColumnRoles.AppointedBy when Has(column.Heading, "by") => Sample(column).Count > 0 && !HasAddresses(column),
            _ when IsDated(role) || role == Edition => Sample(column).Exists(DateCellReader.HasDate),
            _ => HasNames(column),
        };

    private bool HasDaysWithNames(PeopleColumn column) => Mostly(column, cell => DateCellReader.NameAfterDay(cell) is not null);

    private bool HasDates(PeopleColumn column) => Mostly(column, DateCellReader.IsMainlyDates);

    private bool HasWords(PeopleColumn column) =>
        Mostly(column, cell => cell.Any(char.IsLetter) && CellTextReader.YesOrNo(cell) is null && !DateCellReader.IsMainlyDates(cell));

    private bool Mostly(PeopleColumn column, Func<string, bool> holds) => 2 * Sample(column).Count(holds) > Sample(column).Count;

    private List<string> Sample(PeopleColumn column) =>
        _samples.TryGetValue(column, out var cells) ? cells : _samples[column] = Sample(column, _table.Rows);
}
