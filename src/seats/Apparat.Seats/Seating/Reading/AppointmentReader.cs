namespace Apparat.Seats;

/// <summary>Goes from a table of people to the seats of each body, and notes whatever it had to decide.</summary>
internal sealed class AppointmentReader(PeopleTable table, SeatOptions options, CancellationToken cancel)
{
    public const int MostRows = 100_000;

    private readonly List<string?> _notes = [];
    private readonly List<string> _assumptions = [];

    // The one that the user chose. The others are read for its circle, but bring no question and no note.
    private string? _body;

    /// <summary>Those that answer its questions.</summary>
    public static ImmutableArray<string> Options { get; } =
    [
        TableReadingOptions.Column,
        TableReadingOptions.Cell,
        AlikeAppointers.Same,
        AlikeAppointers.Apart,
        TableReadingOptions.Tab,
        TableReadingOptions.Keep,
        TableReadingOptions.LeaveOut,
        TableReadingOptions.ReadAs,
        RowFilter.Option,
        SeatEndResolver.Option,
        SectionHeadingReader.Option,
    ];

    /// <summary>Whether the user has said where the appointers are.</summary>
    private bool IsCorrected { get; init; }

    private string? Sections =>
        Said(SectionHeadingReader.Option, SectionHeadingReader.Bodies, SectionHeadingReader.One, SectionHeadingReader.Appointers);

    /// <exception cref="TableException">The file cannot be read, or a question needs an answer.</exception>
    public static AppointmentList Read(TableInputFile file, SeatOptions options, CancellationToken cancel)
    {
        file = file.Rereadable(TableLimits.OfPeople);
        var isCorrected =
            options.Said(SectionHeadingReader.Option).Contains(SectionHeadingReader.Appointers)
            || ChoicesIn(options).Columns.ContainsKey(KnownColumnRoles.AppointedBy);
        return QuestionRound.Read(options, answered =>
            new AppointmentReader(ReadTable(file, answered, cancel), answered, cancel) { IsCorrected = isCorrected }.Read(file.Name)
        );
    }

    /// <summary>The rows that are people, before any cell is interpreted.</summary>
    public static PeopleTable ReadTable(TableInputFile file, SeatOptions options, CancellationToken cancel)
    {
        var choices = ChoicesIn(options);
        choices.EnsureRoles(SeatColumnRoles.Chosen);
        var table = PeopleTable.Read(file, RoleOf, choices, cancel, loader => PageSheets.In(file, loader));
        if (table.Rows.Count > MostRows)
            throw new TableException(
                $"{file.Name} has {table.Rows.Count:N0} rows, and Apparat counts seats in up to {MostRows:N0}. Split it by body."
            );
        if (MembersAreRulers(table))
            table = PeopleTable.Read(file, RoleAmongRulers, choices, cancel, loader => PageSheets.In(file, loader));
        if (table.Rows.TrueForAll(row => row.Name.Length == 0))
            throw table.AskForColumn(KnownColumnRoles.Name, "Which column has the members' names?", table.Columns);
        return table;
    }

    /// <summary>A table of leaders is read like one of members. Each ends when it says, or else when the next begins.</summary>
    public static AppointmentList ReadLeaders(TableInputFile file, SeatOptions options, CancellationToken cancel)
    {
        var order = options
            .Reading.Where(said => said.Option == TableReadingOptions.ReadAs)
            .Select(said => new TableQuestionChoice(said.Option, said.Value));
        var table = PeopleTable.Read(
            file,
            RoleAmongRulers,
            new([.. order, TableQuestionChoice.NoColumn(KnownColumnRoles.AppointedBy, "")]),
            cancel
        );
        var ofLeaders = new SeatOptions(options.Today) { Reading = [(SeatEndResolver.Option, SeatEndResolver.Left)] };
        return new AppointmentReader(table, ofLeaders, cancel).Read(file.Name, areLeaders: true);
    }

    /// <summary>Whether the user has said that no column gives births or ages, which is to count without an age limit.</summary>
    public static bool WaivesAges(SeatOptions options) =>
        ChoicesIn(options).Columns is var chosen
        && chosen.GetValueOrDefault(SeatColumnRoles.Born) is ""
        && chosen.GetValueOrDefault(SeatColumnRoles.Age) is null or "";

    private static TableReadingOptions ChoicesIn(SeatOptions options) =>
        new(options.Reading.Select(said => new TableQuestionChoice(said.Option, said.Value)))
        {
            TellingRole = KnownColumnRoles.AppointedBy,
        };

    private static string? RoleOf(string heading) => SeatColumnRoles.Of(heading).FirstOrDefault().Role;

    private static string? RoleAmongRulers(string heading) =>
        RoleOf(heading) is SeatColumnRoles.Leader or SeatColumnRoles.Ruler ? KnownColumnRoles.Name : RoleOf(heading);

    // "Governor" heads the members if nothing else does, and it comes first or another column has the appointers.
    private static bool MembersAreRulers(PeopleTable table) =>
        !table.Columns.Exists(column => TableBlock.IsOfNames(column.Role))
        && table.Columns.Find(column => column.Role == SeatColumnRoles.Ruler) is { } rulers
        && (rulers.Index == 0 || table.Columns.Exists(column => SeatColumnRoles.Has(column.Heading, "by appointing")));

    private AppointmentList Read(string file, bool areLeaders = false)
    {
        RowFilter.Apply(table, options.Said(RowFilter.Option));
        var blocks = SeatColumns.Find(table, options);
        var first = blocks[0];
        var unheadedAppointer = UnheadedAppointers(first);
        var ofTheBody = ChooseBody(first);
        if (ofTheBody.TrueForAll(row => unheadedAppointer(row).Length == 0))
            first.AskAboutTheRest(options, ofTheBody);
        AskAboutEditions(first.Editions());
        var (dates, appointers) = (DatesIn(blocks), AppointersIn(blocks));
        var rows = blocks
            .SelectMany(block => RowsOf(block, new(block, dates, appointers, unheadedAppointer, options), block == first))
            .ToList();
        var ends = SettleEnds(rows, appointers);
        var withoutAVote = WithoutAVote(rows);
        rows = WithSeats(rows);
        LinkOfficesToHolders(rows);
        var countedRows = rows.FindAll(row => IsCounted(row.Body));
        if (countedRows is [])
            throw new TableException($"No row is left to count. {table.Account}");
        QuestionRound.Ask(new SittingDoubts(table, first, countedRows, options).Questions(ends, areLeaders));
        var by = first.One(KnownColumnRoles.AppointedBy);
        var list = new AppointmentList(file, table, Bodies(rows))
        {
            LastDay = ends.ExportDay?.Last,
            HasOneOffice = by is not null && SeatColumnRoles.NamesOneOffice(by.Heading),
            NamesLeaders = first.One(SeatColumnRoles.Leader) is not null,
            Parties = AppointerParties.In(table, by, appointers),
            WithoutAVote = withoutAVote,
            Variants = Variants(appointers, by, ofTheBody),
        };
        NoteGaps(countedRows, first);
        NoteEnds(countedRows, ends);
        return WithAccount(WithDoubts(list, first, ofTheBody, areLeaders), first, dates);
    }

    private DateCellReader DatesIn(List<SeatColumns> blocks) =>
        new(
            table,
            [.. blocks.SelectMany(block => block.Taken).Where(pair => SeatColumnRoles.IsDated(pair.Role)).Select(pair => pair.Column)],
            options.Today
        );

    private AppointerCellReader AppointersIn(List<SeatColumns> blocks)
    {
        var appointers = new AppointerCellReader(
            blocks.SelectMany(block => table.Rows.Select(row => row[block.One(KnownColumnRoles.AppointedBy)])),
            options.Said(AlikeAppointers.Apart)
        );
        foreach (var pair in options.Said(AlikeAppointers.Same))
            appointers.Join(pair);
        return appointers;
    }

    private SeatEndResolver SettleEnds(List<AppointmentRow> rows, AppointerCellReader appointers)
    {
        var ends = new SeatEndResolver(
            rows.FindAll(row => row.Vacancy is null),
            options,
            Said(SeatEndResolver.Option, SeatEndResolver.Left, SeatEndResolver.Stay, SeatEndResolver.Renewed),
            row => IsCounted(row.Body)
        );
        foreach (var row in rows)
            row.Seat = ends.Settle(row) with { AsAppointer = AsAppointer(row, appointers) };
        return ends;
    }

    private List<(string Words, int Count)> WithoutAVote(List<AppointmentRow> rows) =>
        [
            .. rows.Where(row => row is { NoVote: not null, Senior: null } && IsCounted(row.Body) && table.Choices.Keeps(row.Row) != true)
                .CountBy(row => CellTextReader.Plain(row.NoVote!).ToLowerInvariant())
                .Select(kind => (kind.Key, kind.Value)),
        ];

    private AppointmentList WithDoubts(AppointmentList list, SeatColumns columns, List<PersonRow> ofTheBody, bool areLeaders)
    {
        var counted = list.Bodies.FindAll(body => IsCounted(body.Name));
        var alike = AlikeAppointers.Check(counted, options, mayAsk: !IsCorrected);
        Note("Counted apart", alike.Harmless);
        _notes.AddRange(areLeaders ? [] : VotingColumnCheck.Notes(table, counted, options));
        var lacksAppointers = !columns.IsChosen(KnownColumnRoles.AppointedBy) && !counted.Exists(body => body.Appointers.Any());
        return list with
        {
            OfferOfAppointers = lacksAppointers ? columns.OfferOfAppointers(ofTheBody) : null,
            DoubtfulPairs = alike.Doubtful,
            NearBodies = AlikeAppointers.NearBodies(list.Bodies, counted, options),
        };
    }

    private ILookup<string, string> Variants(AppointerCellReader appointers, PeopleColumn? column, List<PersonRow> ofTheBody)
    {
        var ofOtherBodies = _body is null
            ? []
            : table.Rows.Select(row => row[column]).Except(ofTheBody.Select(row => row[column])).ToHashSet();
        return appointers.Variants(cell => !ofOtherBodies.Contains(cell));
    }

    private AppointmentList WithAccount(AppointmentList list, SeatColumns columns, DateCellReader dates)
    {
        // The answer names these with their roles, so it must not call them unused.
        foreach (
            var (_, column) in columns.Taken.Where(pair =>
                table.Unused.Contains(pair.Column) && !table.Values(pair.Column).Any(CellError.Is)
            )
        )
            table.Use(column);
        return list with
        {
            Assumptions = _assumptions,
            Columns = [.. Roles(columns, list.Parties).Distinct().Select(pair => (pair.Role, table.NameOf(pair.Column)))],
            Account = TableOmissions.Join(table.WhatWasRead, table.HasOddRows ? "" : table.OnOddRows, table.OnUnusedColumns),
            Notes =
            [
                .. _notes
                    .Prepend(table.HasOddRows ? table.OnOddRows : null)
                    .Append(dates.ShortYearNote)
                    .OfType<string>()
                    .Where(note => note.Length > 0),
            ],
        };
    }

    // Gives the rows of the body that the user chose, or else all.
    private List<PersonRow> ChooseBody(SeatColumns columns)
    {
        if (options.Body is null)
            return table.Rows;
        var names = BodyNames(table.Rows, columns.All(KnownColumnRoles.Body));
        _body = TypedNameResolver.Find(options.Body, [.. names.Distinct(StringComparer.OrdinalIgnoreCase)], "body");
        return [.. table.Rows.Where((_, at) => IsCounted(names[at]))];
    }

    private bool IsCounted(string body) => _body is null || body.Equals(_body, StringComparison.OrdinalIgnoreCase);

    // Where no column names the appointers, the headings between the rows or the footnotes may.
    private Func<PersonRow, string> UnheadedAppointers(SeatColumns columns)
    {
        var bySection = table
            .Rows.Select(row => row.Section)
            .Distinct()
            .ToDictionary(section => section, section => SectionHeadingReader.AppointerIn(section, Sections));
        var hasColumn = (columns.One(KnownColumnRoles.AppointedBy) ?? columns.One(SeatColumnRoles.Leader)) is not null;
        var footnotes = hasColumn || columns.IsChosen(KnownColumnRoles.AppointedBy) ? null : new FootnotedAppointers(table);
        _notes.Add(footnotes?.Note);
        return row => bySection[row.Section] is [_, ..] named ? named : footnotes?.Of(row) ?? "";
    }

    private string? AsAppointer(AppointmentRow row, AppointerCellReader appointers) =>
        appointers.Called(row.Seat.Name)
        ?? appointers.CalledBySurname(row.Seat.Name, row.Seat.Title)
        ?? appointers.CalledBySurname(row.Seat.Name, row.Body)
        ?? NewAppointerCalled(row.Seat.Name);

    private IEnumerable<(string Role, PeopleColumn Column)> Roles(SeatColumns columns, AppointerParties parties)
    {
        var roles = table.NameColumns.Select(column => (KnownColumnRoles.Name, column)).Concat(columns.Taken);
        return parties.Column is null ? roles : roles.Append((SeatColumnRoles.Party, parties.Column));
    }

    // "Appointed by: President" means the one sitting member with that title, unless the office is a body of the list.
    private void LinkOfficesToHolders(List<AppointmentRow> rows)
    {
        var titled = rows.FindAll(row => row.Vacancy is null && row.Seat.Title.Length > 0 && row.Seat.SitsOn(options.Day));
        if (titled is [])
            return;
        var holders = titled.ToLookup(row => SeatFillers.KeyOf(row.Seat.Title));
        var bodies = rows.Select(row => row.Body).Distinct().Select(SeatFillers.KeyOf).ToHashSet();
        var counted = rows.Where(row => IsCounted(row.Body)).Select(row => row.Seat.AppointedBy).ToHashSet();
        foreach (var office in rows.Select(row => row.Seat.AppointedBy).Distinct().Where(AppointerNameClassifier.Appoints).ToList())
        {
            var key = SeatFillers.KeyOf(office);
            if (bodies.Contains(key) || holders[key].ToList() is not [{ Seat.AsAppointer: null } holder])
                continue;
            holder.Seat = holder.Seat with { AsAppointer = office };
            if (IsCounted(holder.Body) || counted.Contains(office))
                _notes.Add($"The appointer \"{office}\" is taken to be {holder.Seat.Name}, who has that title.");
        }
    }

    // The appointer in question may sit in the body before they have appointed anybody.
    private string? NewAppointerCalled(string name) =>
        options.By is { } by && PersonNameNormaliser.Key(by) == PersonNameNormaliser.Key(name) ? by : null;

    private string? Said(string option, params string[] values) =>
        options.Said(option).LastOrDefault() is var value && (value is null || values.Contains(value))
            ? value
            : throw new TableException($"\"{value}\" is no answer for {option}.", TypedNameResolver.Answers(values, option));

    private void AskAboutEditions(PeopleColumn? column)
    {
        if (
            column is not null
            && 2 * table.Rows.DistinctBy(row => (row.Name, row[column])).Count() >= 3 * table.Rows.DistinctBy(row => row.Name).Count()
        )
            throw new TableException(
                $"{table.Source} lists its members again for each \"{column.Heading}\". Which counts?",
                RowFilter.Answers(table, column)
            );
    }

    private IEnumerable<AppointmentRow> RowsOf(SeatColumns columns, AppointmentRowReader reader, bool isFirstBlock)
    {
        var rows = isFirstBlock ? table.Rows : table.Rows.FindAll(reader.HasStart);
        foreach (var (row, body) in rows.Zip(BodyNames(rows, columns.All(KnownColumnRoles.Body))))
        {
            cancel.ThrowIfCancellationRequested();
            foreach (var read in reader.Read(row, body))
                yield return read;
        }
    }

    private List<string> BodyNames(List<PersonRow> rows, List<PeopleColumn> columns)
    {
        var bySection = columns is [] && SectionHeadingReader.AreBodies(table, Sections);
        var names = rows.ConvertAll(row =>
            CellTextReader.Plain(bySection ? row.Section : string.Join(' ', columns.Select(column => row[column])))
        );
        var given = names.FindAll(name => name.Length > 0);
        // A printed table names each body once, beside its first member.
        var isNamedOnce = given.Distinct().Count() == given.Count;
        for (var at = 0; at < names.Count && given.Count > 0; at++)
        {
            if (names[at].Length == 0)
                names[at] = isNamedOnce && at > 0 ? names[at - 1] : "(no body given)";
        }
        return names;
    }

    // Without those of whom only words say that they have no seat.
    private List<AppointmentRow> WithSeats(List<AppointmentRow> rows)
    {
        var byReason = rows.ToLookup(row =>
            row switch
            {
                _ when table.Choices.Keeps(row.Row) == true => null,
                { NoVote: { } words, Senior: null } => CellTextReader.Plain(words).ToLowerInvariant(),
                { IsSitting: false, Seat.Gone: null, Vacancy: null } => "no longer a member, without a date",
                { Vacancy: not null, Until: not null, Seat.Gone: not null } => "a past vacancy",
                _ => null,
            }
        );
        foreach (var left in byReason.Where(group => group.Key is not null))
            table.LeaveOut(left.Where(row => IsCounted(row.Body)).Select(row => row.Row), left.Key!);
        return [.. byReason[null]];
    }

    private List<ListedBody> Bodies(List<AppointmentRow> rows)
    {
        var (reappointments, unnoted) = (new SeatOverlapResolver(), new SeatOverlapResolver());
        var bodies = rows.GroupBy(row => row.Body, StringComparer.OrdinalIgnoreCase)
            .Select(body => new ListedBody(
                body.Key,
                (IsCounted(body.Key) ? reappointments : unnoted).Settle(body.Where(row => row.Vacancy is null).Select(row => row.Seat)),
                [.. body.Select(row => row.Vacancy).OfType<EmptySeat>()]
            ))
            .ToList();
        _notes.AddRange(reappointments.Notes);
        return bodies;
    }

    private void NoteGaps(List<AppointmentRow> rows, SeatColumns columns)
    {
        var people = rows.FindAll(row => row.Vacancy is null);
        var open = people.FindAll(row => row.Seat.Gone is null);
        Note(
            "Counted as empty seats, since they have no name",
            rows.Where(row => row.Seat.Name.Length == 0).Select(row => $"line {row.Row.Line}")
        );
        Note("Never counted, since they end before they start", Named(people.Where(row => row.Seat.Gone?.Last < row.Seat.Start)));
        if (people.Exists(row => row.Seat.From is not null) && open.Count < people.Count)
            Note("Counted from the first, since they have no start", Named(people.Where(row => row.Seat.From is null)));
        if (options.AgeLimit is not null)
            Note("No age limit, since they have no date of birth", Named(people.Where(row => row is { Born: null, Retires: null })));
        if (columns.One(SeatColumnRoles.Age) is not null)
            _assumptions.Add(
                $"Ages are taken as those of {options.LastKnownDay.Year}. Without birthdays, a seat may end a year earlier than shown."
            );
        Note(
            "Taken to have left at their end, though marked as sitting",
            Named(people.Where(row => row is { IsSitting: true, Seat: { Gone: not null, Ending: SeatEnding.Left } }))
        );
        Note("Counted as sitting, with the status", Words(columns.All(SeatColumnRoles.Status)));

        static IEnumerable<string> Named(IEnumerable<AppointmentRow> some) => some.Select(row => $"{row.Seat.Name} (line {row.Row.Line})");

        IEnumerable<string> Words(List<PeopleColumn> within) =>
            from cell in within.SelectMany(column => open.Select(row => row.Row[column])).Distinct()
            where cell.Any(c => char.IsLetter(c) || c == '?') && !CellTextReader.SaysSitting(cell) && !DateCellReader.HasDate(cell)
            select $"\"{CellTextReader.Plain(cell)}\"";
    }

    private void NoteEnds(List<AppointmentRow> rows, SeatEndResolver ends)
    {
        if (rows.FindAll(row => row.HasComputedEnd) is [_, ..] computed)
        {
            var lengths = computed.Select(row => row.Seat.TermMonths!.Value).Distinct().ToList();
            var term = lengths is [var months] ? $"a term of {RuledBody.Length(months)}" : "the length of a term";
            _assumptions.Add($"For {Writing.Count(computed.Count, "member")}, the end is worked out from the start and {term}.");
        }
        else if (options.Term is not null)
            _notes.Add("The length of a term adds no end, because no member has a start without an end.");
        if (options.Said(SeatEndResolver.Option).LastOrDefault() == SeatEndResolver.Renewed)
            _assumptions.Add("A renewed seat counts for the appointer in the list, though a later one may have renewed it.");
        if (ends.TermsAreFacts && rows.Exists(row => row is { Until: null, Seat.Gone: not null }))
            _assumptions.Add("Those whose term has ended are taken to have left.");
    }

    private void Note(string what, IEnumerable<string> cases)
    {
        if (cases.Distinct().ToList() is [_, ..] all)
            _notes.Add($"{what}: {OutlookWording.Some(all)}.");
    }
}
