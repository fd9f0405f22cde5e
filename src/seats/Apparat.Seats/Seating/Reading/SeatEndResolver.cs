namespace Apparat.Seats;

/// <summary>Decides when each seat ended. "Until" is a fact and "term ends" a plan, unless the whole list shows otherwise.</summary>
internal sealed class SeatEndResolver
{
    public const string Option = "ended";
    public const string Left = "left";
    public const string Stay = "stay";
    public const string Renewed = "renewed";

    private const int LongHoldoverYears = 5;
    private const int LongTermYears = 15;

    private readonly SeatOptions _options;
    private readonly DateOnly _lastStart;
    private readonly Dictionary<BodyDate, int> _starts;
    private readonly Dictionary<BodyDate, int> _ends;

    public SeatEndResolver(List<AppointmentRow> rows, SeatOptions options, string? ended, Predicate<AppointmentRow> isCounted)
    {
        _options = options;
        _starts = Tally(rows, row => new(row.Body, row.Seat.Start));
        _ends = Tally(rows, row => BodyDate.Of(row.Body, row.Until ?? row.Seat.TermEnds));
        _lastStart = rows.Select(row => row.Seat.From?.First).Where(day => day <= options.Today).Max() ?? options.On ?? options.Today;
        ExportDay = FindExportDay(rows);
        TermsAreFacts = ended is null ? ExportDay is not null || ShowsThatTheyLeft(rows, isCounted) : ended == Left;
    }

    /// <summary>A start is known by its first day alone.</summary>
    private sealed record BodyDate(string Body, DateOnly First, DateOnly Last = default)
    {
        public static BodyDate Of(string body, ListedDate? date) => new(body, date?.First ?? default, date?.Last ?? default);
    }

    /// <summary>The end that an export gives to all who were still sitting.</summary>
    public ListedDate? ExportDay { get; }

    /// <summary>Whether those whose term has ended have left.</summary>
    public bool TermsAreFacts { get; }

    /// <summary>The one place where a last day becomes the first day without the seat.</summary>
    public HeldSeat Settle(AppointmentRow row)
    {
        var (until, planned) = (row.Until == ExportDay ? null : row.Until, row.Seat.TermEnds);
        var termIsFact = !row.IsSitting ?? TermsAreFacts;
        if (until is not null && !HasHappened(until, row))
            (until, planned) = (null, ListedDate.Earlier(until, planned));
        if (until is null && termIsFact && planned is not null && HasHappened(planned, row))
            until = planned;
        var endsBeforeALaterCount = planned?.Last >= _options.Today && planned.Last < _options.On;
        if (until is null && endsBeforeALaterCount && IsRefilled(planned!, row))
            until = planned;
        // On the day of a handover only the successor counts.
        var left =
            until is not null && until.First != row.Seat.Start && _starts.ContainsKey(new(row.Body, until.First)) ? until : until?.After;
        var agedOut = _options.AgeLimit is { } age ? row.Born?.AddYears(age) : null;
        var gone = ListedDate.Earlier(ListedDate.Earlier(row.Senior, left), agedOut);
        if (row.Retires?.Last < _options.Day && !(gone?.First <= row.Retires.After.First) && until is null)
            return row.Seat with { Gone = row.Retires.After, Ending = SeatEnding.MandatoryRetirement };
        return row.Seat with
        {
            Gone = gone,
            TermEnds = planned,
            ListedEnd = until ?? row.Until,
            Ending = EndingOf(gone, row.Senior, agedOut),
        };
    }

    /// <summary>Whether a seat ends this year, in which somebody has come who may have taken it.</summary>
    public bool MayHaveEnded(AppointmentRow row) =>
        row.Until is { } end && end != ExportDay && end.IsOpenOn(_options.Today) && _starts.ContainsKey(new(row.Body, end.First));

    private static Dictionary<BodyDate, int> Tally(List<AppointmentRow> rows, Func<AppointmentRow, BodyDate> dateOf) =>
        rows.CountBy(dateOf).ToDictionary();

    private static SeatEnding EndingOf(ListedDate? gone, ListedDate? senior, ListedDate? agedOut) =>
        gone is null ? SeatEnding.Left
        : gone == agedOut ? SeatEnding.AgeLimit
        : senior is not null ? SeatEnding.SeniorStatus
        : SeatEnding.Left;

    // An end that gives only this year has happened if the row says so, or if enough successors have come.
    private bool HasHappened(ListedDate end, AppointmentRow row) =>
        end.Last <= _options.Today || (end.First <= _options.Today && (row.IsSitting == false || IsRefilled(end, row)));

    /// <summary>Whether all the seats that end together have a successor. One newcomer does not replace two members.</summary>
    private bool IsRefilled(ListedDate end, AppointmentRow row)
    {
        var successors = new[] { end.First, end.After.First }.Distinct().Sum(day => _starts.GetValueOrDefault(new(row.Body, day)));
        return successors >= Math.Max(1, _ends.GetValueOrDefault(BodyDate.Of(row.Body, end)));
    }

    private ListedDate? FindExportDay(List<AppointmentRow> rows)
    {
        if (rows.Count == 0 || rows.Exists(row => (row.Until ?? row.Senior) is null))
            return null;
        var last = rows.MaxBy(row => row.Until?.Last)!.Until;
        var sharing = rows.Count(row => row.Until == last);
        var mostShareIt = sharing > 1 && 2 * sharing > rows.Count(row => row.Until?.Last > _lastStart);
        return mostShareIt && last?.First <= _options.Today ? last : null;
    }

    // A few terms that ended lately are holdovers. Many that ended long before the latest appointment are the body's past.
    private bool ShowsThatTheyLeft(List<AppointmentRow> rows, Predicate<AppointmentRow> isCounted)
    {
        var open = rows.Where(row => row is { Until: null, IsSitting: not false })
            .GroupBy(row => (row.Body, row.Seat.Person), (_, own) => own.MaxBy(row => row.Seat.TermEnds?.Last ?? DateOnly.MaxValue)!)
            .ToList();
        // A start long ago may be that of a first term, or of a member who is gone.
        var computed = open.FindAll(row =>
            isCounted(row) && row.HasComputedEnd && row.Seat.TermEnds != row.Retires && row.Seat.TermEnds!.Last < _options.LastKnownDay
        );
        if (computed.Exists(row => row.Seat.TermEnds!.Last.AddYears(1) < _options.LastKnownDay))
            throw AskWhetherTheySit(computed, new TableQuestionChoice(Option, Renewed, "They were appointed again"));
        var ended = open.FindAll(row => row.IsSitting is null && row.Seat.TermEnds?.Last < _lastStart);
        // Without starts, ends that lie within one term's length are those of present members, however old the list is.
        var years = open.ConvertAll(row => row.Seat.TermEnds?.Last.Year);
        if (rows.TrueForAll(row => row.Seat.From is null) && years.Max() - years.Min() <= LongTermYears)
            return false;
        var longAgo = ended.Count(row => row.Seat.TermEnds!.Last.AddYears(LongHoldoverYears) < _lastStart);
        var succeeded = ended.Count(row => IsRefilled(row.Seat.TermEnds!, row));
        var areMany = 3 * ended.Count > open.Count;
        var areOld = 2 * longAgo > ended.Count;
        bool[] signsOfAPast = [areMany, areOld, 3 * succeeded > 2 * ended.Count];
        if (!areMany && !areOld)
            return false;
        if (signsOfAPast.Count(sign => sign) > 1 && ended.Exists(row => row.Seat.From is not null))
            return true;
        ended = ended.FindAll(isCounted);
        return ended.TrueForAll(row => row.Seat.TermEnds == row.Retires) ? false : throw AskWhetherTheySit(ended);
    }

    private static TableException AskWhetherTheySit(List<AppointmentRow> ended, params TableQuestionChoice[] others) =>
        new(
            $"{ended[0].Row.Place}: the term of {ended[0].Seat.Name} ended {ended[0].Seat.TermEnds!.With("on")}. "
                + $"The list has {Writing.Count(ended.Count, "such term")}. Do those whose term has ended still sit?",
            [.. others, new(Option, Stay, "They stay until they are replaced"), new(Option, Left, "They have left")]
        );
}
