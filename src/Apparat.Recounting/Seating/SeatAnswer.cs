using System.Diagnostics.CodeAnalysis;
using Apparat.Model;

namespace Apparat.Recounting.Seating;

/// <summary>Who owes a seat to whom, for each body of a list.</summary>
[Experimental(ExperimentalApi.Id)]
public sealed class SeatAnswer
{
    internal SeatAnswer(AppointmentList list, SeatOptions options, DateOnly on, Quantity share, IReadOnlyList<BodySeats> bodies) =>
        (List, Options, On, Share, Bodies) = (list, options, on, share, bodies);

    /// <summary>The day counted: the one asked for, or the list's last day if that is earlier.</summary>
    public DateOnly On { get; }

    /// <summary>Each counted alone. The one in which an appointer has the largest share comes first.</summary>
    public IReadOnlyList<BodySeats> Bodies { get; }

    /// <summary>The answer in a few sentences.</summary>
    public IReadOnlyList<string> Verdict => [.. SeatVerdictWording.Of(this)];

    /// <summary>Which day, rows and columns were used, and what was left out and why.</summary>
    public IReadOnlyList<string> Reading => [.. ListReadingNotes.Brief(this), .. ListReadingNotes.Details(this)];

    internal AppointmentList List { get; }

    internal SeatOptions Options { get; }

    internal Quantity Share { get; }

    /// <summary>What the command prints.</summary>
    /// <param name="width">The letters in a line.</param>
    /// <param name="inFull">Whether long lists are printed to their end.</param>
    public string ToText(int width = 100, bool inFull = false) => new SeatTerminalText(this, width, inFull).Write();

    /// <summary>One page with the pictures, without scripts.</summary>
    public string ToHtml() => new SeatPage(this).Document;

    /// <summary>The coming ends of terms and the day of the majority, as an iCalendar file; null if there are none.</summary>
    public string? ToCalendar() => TermCalendar.Write(this);
}
