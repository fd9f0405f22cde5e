using static Apparat.Seats.SeatColumnRoles;

namespace Apparat.Seats;

/// <summary>An appointment with its dates as the row has them. <see cref="SeatEndResolver"/> decides when the seat ended.</summary>
internal sealed record AppointmentRow(PersonRow Row, string Body, HeldSeat Seat)
{
    /// <summary>It gets its end once all rows are read.</summary>
    public HeldSeat Seat { get; set; } = Seat;

    public ListedDate? Until { get; init; }

    public ListedDate? Senior { get; init; }

    public ListedDate? Born { get; init; }

    public ListedDate? Retires => Seat.Retires;

    /// <summary>Whether the end of the term was worked out from its length.</summary>
    public bool HasComputedEnd { get; init; }

    /// <summary>What the row says in words, such as "Active" or "Resigned".</summary>
    public bool? IsSitting { get; init; }

    /// <summary>The words that show a member without a vote, such as "Alternate".</summary>
    public string? NoVote { get; init; }

    /// <summary>Words in place of an end that say neither that the seat has ended nor that it goes on.</summary>
    public string? StrangeEnd { get; init; }

    public EmptySeat? Vacancy { get; init; }
}

/// <summary>Reads the cells of a row into appointments.</summary>
internal sealed class AppointmentRowReader(
    SeatColumns columns,
    DateCellReader dates,
    AppointerCellReader appointers,
    Func<PersonRow, string> unheadedAppointer,
    SeatOptions options
)
{
    private const int YearsToStart = 2;
    private const int YearsToLeave = 15;
    private const int YearsOfTerm = 45;

    private readonly PeopleColumn? _appointer = columns.One(KnownColumnRoles.AppointedBy) ?? columns.One(Leader);
    private readonly List<PeopleColumn> _ends = [.. columns.All(Until), .. columns.All(TermEnds)];
    private readonly PeopleColumn? _retirement = columns.Retirement;
    private readonly int? _termMonths = options.Term is { } term ? CellTextReader.Months(term) : null;

    // Null unless a column says who votes.
    private readonly Func<string, bool>? _takesTheVote =
        columns.One(Eligible) is { } right
        && (columns.IsChosen(Eligible) || (options.AgeLimit is null && Has(right.Heading, "vote voting")))
            ? columns.BarIn(right)
            : null;
    private readonly bool _takesSections = options.Said(SectionHeadingReader.Option).LastOrDefault() == SectionHeadingReader.Appointers;
    private readonly bool _periodIsTerm = columns.One(Service) is { } period && Has(period.Heading, "term mandate");

    /// <summary>Whether this block of a wide list is filled in.</summary>
    public bool HasStart(PersonRow row) =>
        columns.All(From).Append(columns.One(Recess)).Append(columns.One(Service)).Any(c => !CellTextReader.IsBlank(row[c]));

    /// <summary>Several if the row has several periods, or a reappointment by another.</summary>
    public IEnumerable<AppointmentRow> Read(PersonRow row, string body)
    {
        var whole = Whole(row, body);
        if (whole.Vacancy is not null && CellTextReader.NumberOfVacancies(row.Name) is { } count)
            return Enumerable.Repeat(whole, count);
        var parts = Periods(whole).ToList();
        parts[^1] = WithEndOfTerm(parts[^1]);
        if (appointers.In(row[columns.One(ReappointedBy)]) is not [.., var again] || again == whole.Seat.AppointedBy)
            return parts;
        // After a recess appointment, the commission is the second appointment.
        var (last, day) = (
            parts[^1],
            dates.In(row, columns.One(Reappointed), YearsToStart).LastOrDefault() ?? Starts(row).FirstOrDefault()
        );
        var renewed = last with { Seat = last.Seat with { AppointedBy = again, FirstAppointedBy = last.Seat.AppointedBy } };
        return day?.First > last.Seat.Start
            ? [.. parts[..^1], last with { Until = day, Senior = null }, renewed with { Seat = renewed.Seat with { From = day } }]
            : [.. parts[..^1], renewed];
    }

    private AppointmentRow Whole(PersonRow row, string body)
    {
        var (name, by) = (
            CellTextReader.Name(row.Name),
            appointers.In(_appointer is null || (_takesSections && row[_appointer].Length == 0) ? unheadedAppointer(row) : row[_appointer])
        );
        var seat = new HeldSeat(name, by.LastOrDefault(""))
        {
            Row = row,
            Title = row[columns.One(Title)],
            TermMonths = TermMonths(row, body),
            Person = PersonOf(row),
            FirstAppointedBy = by.Length > 1 && by[0] != by[^1] ? by[0] : null,
            From = ListedDate.Earlier(Starts(row).FirstOrDefault(), dates.In(row, columns.One(Recess), YearsToStart).FirstOrDefault()),
            TermEnds = Earliest(row, TermEnds, YearsOfTerm),
            Retires = dates.In(row, _retirement, YearsOfTerm).LastOrDefault(),
            IsEligible = CellTextReader.YesOrNo(row[columns.One(Eligible)]),
        };
        var states = columns.All(Status).ConvertAll(column => row[column]);
        var titles = columns.All(Title).ConvertAll(column => row[column]);
        var isVacant = CellTextReader.IsBlank(name) || IsEmptySeat(name) || states.Exists(CellTextReader.IsVacant);
        return new(row, body, seat)
        {
            Until = Earliest(row, Until, YearsToLeave) ?? DeathInOffice(row, seat),
            Senior = dates.In(row, columns.One(Senior), YearsToStart).FirstOrDefault(),
            Born = options.AgeLimit is not null ? dates.In(row, columns.One(Born), 0).FirstOrDefault() ?? BirthByAge(row) : null,
            IsSitting = IsSitting(row, states),
            StrangeEnd = _ends.Select(column => row[column]).FirstOrDefault(IsStrangeEnd),
            NoVote = states.Find(CellTextReader.SaysNotSeated)
                ?? (_takesTheVote?.Invoke(row[columns.One(Eligible)]) == true ? "no vote" : null)
                ?? states.Concat(titles).Append(row.Section).Append(Remark(name)).FirstOrDefault(CellTextReader.SaysNoVote),
            Vacancy = isVacant ? new(CellTextReader.Plain(titles.FirstOrDefault("")), seat.AppointedBy) : null,
        };
    }

    private ListedDate? BirthByAge(PersonRow row) =>
        CellValueParser.Number(row[columns.One(Age)]) is > 0 and < 120 and var age
            ? ListedDate.OfYear(options.LastKnownDay.Year - (int)age)
            : null;

    private int? TermMonths(PersonRow row, string body) =>
        _termMonths
        ?? (columns.One(TermLength) is { } length ? CellTextReader.Months(row[length]) : null)
        ?? options.Rules?.TermMonths(body);

    // A term runs from the latest appointment. Words such as "for life" in place of an end mean that there is none.
    private AppointmentRow WithEndOfTerm(AppointmentRow read)
    {
        var (row, seat) = (read.Row, read.Seat);
        if (read is not { Until: null, Senior: null, Seat: { TermMonths: { } months, From: { } from } } || seat.TermEnds != read.Retires)
            return read;
        if (
            Has($"{seat.AppointedBy} {seat.Title}", "officio")
            || _ends.Exists(column => Has(row[column], "life pleasure officio indefinite"))
        )
            return read;
        var start = columns
            .All(From)
            .Append(columns.One(Reappointed))
            .SelectMany(column => dates.In(row, column, YearsToStart))
            .Prepend(from)
            .MaxBy(date => date.First)!;
        var (terms, renews) = (1, options.Said(SeatEndResolver.Option).LastOrDefault() == SeatEndResolver.Renewed);
        while (renews && End().Last < options.LastKnownDay)
            terms++;
        return read with { HasComputedEnd = true, Seat = seat with { TermEnds = ListedDate.Earlier(End(), read.Retires) } };

        ListedDate End() => start.AddMonths(terms * months).Before;
    }

    // "Seat 4 (vacant)" is one, and "Ada Lee (filling a vacancy)" is not.
    private static bool IsEmptySeat(string name) =>
        CellTextReader.IsVacant(CellTextReader.WithoutRemarks(name))
        || (CellTextReader.IsVacant(Remark(name)) && (name.StartsWith('(') || !Has(Remark(name), "vacancy fills filling")));

    public static bool IsStrangeEnd(string cell)
    {
        if (cell is "?" || cell.Equals("unknown", StringComparison.OrdinalIgnoreCase))
            return true;
        return cell.Any(char.IsLetter)
            && !CellTextReader.IsBlank(CellTextReader.Plain(cell))
            && !DateCellReader.HasDate(cell)
            && !CellTextReader.SaysNoEnd(cell);
    }

    public static string Remark(string name) => name.Split('(', ')') is [_, var remark, ..] ? remark.Trim() : "";

    private ListedDate? DeathInOffice(PersonRow row, HeldSeat seat) =>
        Earliest(row, Died, 0) is { } death ? ListedDate.Earlier(death, seat.TermEnds) : null;

    private IEnumerable<AppointmentRow> Periods(AppointmentRow whole)
    {
        var (row, column) = (whole.Row, columns.One(Service));
        var bounds = column is null ? PairedBounds(row) : dates.In(row, column, YearsOfTerm);
        if (bounds is [])
            return [whole];
        if (bounds is [var only] && !DateCellReader.IsOpenEnded(row[column]))
        {
            if (only.First > options.Today || CellTextReader.SaysUntil(row[column]))
                return [Within(whole, whole.Seat.From, only)];
            bounds = Alone(only, row[column]);
        }
        return bounds
            .Chunk(2)
            .Select(
                (period, at) =>
                    Within(whole, at == 0 ? ListedDate.Earlier(whole.Seat.From, period[0]) : period[0], period.ElementAtOrDefault(1))
            );
    }

    // Among periods, "2008-12" is two years, and "2008" a seat that began and ended in one.
    private static ListedDate[] Alone(ListedDate date, string cell)
    {
        var lastYear = (date.First.Year / 100 * 100) + date.First.Month;
        return cell.StartsWith(date.Iso, StringComparison.Ordinal) && date is { IsDay: false, IsYear: false }
            ? [ListedDate.OfYear(date.First.Year), ListedDate.OfYear(lastYear < date.First.Year ? lastYear + 100 : lastYear)]
            : [date, date];
    }

    // Two starts in one cell and two ends in another are two periods.
    private ListedDate[] PairedBounds(PersonRow row)
    {
        var (starts, ends) = (Starts(row), dates.In(row, columns.One(Until), YearsToLeave));
        return starts.Length > 1 && starts.Length == ends.Length
            ? [.. starts.Zip(ends).SelectMany(pair => new[] { pair.First, pair.Second })]
            : [];
    }

    private AppointmentRow Within(AppointmentRow whole, ListedDate? from, ListedDate? end) =>
        _periodIsTerm
            ? whole with
            {
                Seat = whole.Seat with { From = from, TermEnds = end ?? whole.Seat.TermEnds },
            }
            : whole with
            {
                Seat = whole.Seat with { From = from },
                Until = ListedDate.Earlier(end, whole.Until),
            };

    private ListedDate[] Starts(PersonRow row)
    {
        foreach (var column in columns.All(From))
        {
            if (dates.In(row, column, YearsToStart) is [_, ..] found)
                return found;
        }
        return [];
    }

    private ListedDate? Earliest(PersonRow row, string role, int yearsAhead)
    {
        ListedDate? earliest = null;
        foreach (var column in columns.All(role))
            earliest = ListedDate.Earlier(earliest, dates.In(row, column, yearsAhead).LastOrDefault());
        return earliest;
    }

    // Years of life, a middle name or a date of birth tell namesakes apart.
    private string PersonOf(PersonRow row) =>
        row[columns.One(KnownColumnRoles.MemberId)] is var id && !CellTextReader.IsBlank(id)
            ? id
            : string.Join(
                '|',
                [
                    CellTextReader.Plain(row.Name).ToUpperInvariant(),
                    row[columns.One(Born)],
                    .. columns.All(MiddleName).Select(column => row[column]),
                ]
            );

    private bool? IsSitting(PersonRow row, List<string> states)
    {
        var words = states.Concat(_ends.Select(column => row[column])).Append(row.Section);
        if (
            words.Any(CellTextReader.SaysGone)
            || CellTextReader.ReportsLeaving(Remark(row.Name))
            || CellTextReader.YesOrNo(row[columns.One(Former)]) == true
        )
            return false;
        return states.Exists(CellTextReader.SaysSitting) ? true : CellTextReader.YesOrNo(row[columns.One(Current)]);
    }
}
