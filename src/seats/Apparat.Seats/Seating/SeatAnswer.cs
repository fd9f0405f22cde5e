namespace Apparat.Seats;

/// <summary>Who owes a seat to whom, for each body of a list.</summary>
public sealed class SeatAnswer
{
    internal SeatAnswer(AppointmentList list, SeatOptions options, DateOnly on, RequiredCount share, IReadOnlyList<BodySeats> bodies) =>
        (List, Options, On, Share, Bodies) = (list, options, on, share, bodies);

    /// <summary>The day counted: the one asked for, or the list's last day if that is earlier.</summary>
    public DateOnly On { get; }

    /// <summary>Each counted alone. The one in which an appointer has the largest share comes first.</summary>
    public IReadOnlyList<BodySeats> Bodies { get; }

    /// <summary>The answer in a few sentences.</summary>
    public IReadOnlyList<string> Verdict => [.. SeatVerdictWording.Of(this), .. CircleWording.Lines(this)];

    /// <summary>Which day, rows and columns were used, and what was left out and why.</summary>
    public IReadOnlyList<string> Reading => [.. ListReadingNotes.Brief(this), .. ListReadingNotes.Details(this)];

    internal SeatCircle? Circle { get; init; }

    /// <summary>Whether the table of leaders is one of the list's appointers.</summary>
    internal bool LeadersAppoint { get; init; }

    internal AppointerColours Colours => field ??= new(List);

    internal AppointmentList List { get; }

    internal SeatOptions Options { get; }

    internal RequiredCount Share { get; }

    /// <summary>What the command prints.</summary>
    /// <param name="width">The letters in a line.</param>
    /// <param name="inFull">Whether long lists are printed to their end.</param>
    public string ToText(int width = 100, bool inFull = false) => new SeatTerminalText(this, width, inFull).Write();

    /// <summary>One page with the pictures, without scripts.</summary>
    public string ToHtml() => new SeatPage(this).Document;

    /// <summary>A chart that stands alone, with its title, day and source.</summary>
    public string ToSvg() => new SeatChartFile(this).Write();

    /// <summary>The figures of that chart.</summary>
    public string ToCsv() => SeatFigure.Csv(this);

    /// <summary>The same for a moment. A calendar takes a corrected event only from a later file.</summary>
    public string? ToCalendar(DateTime utcNow) => TermCalendar.Write(this, utcNow);

    internal int IndirectSeats(BodySeats body, string? appointer) =>
        Circle?.By == appointer ? Circle?.Body(body.Name)?.Now.Indirect ?? 0 : 0;

    /// <summary>Whether the foremost appointer has a majority that is gone if those whom a page names besides are members too.</summary>
    internal bool HasDoubtfulMajority(BodySeats body) =>
        body.Foremost?.Held is { } held
        && held >= body.Needed
        && Options.Seats is null
        && held < NeededOf(body.Size + List.PassedOver.Count);

    internal int NeededOf(int seats) => Share.Needed(seats);
}
