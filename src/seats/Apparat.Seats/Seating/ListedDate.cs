namespace Apparat.Seats;

/// <summary>A date as exactly as a list gives it: a day, a month or a year.</summary>
/// <param name="First">The first day that it can mean.</param>
/// <param name="Last">The last such day.</param>
public sealed record ListedDate(DateOnly First, DateOnly Last)
{
    /// <summary>Whether the very day is known.</summary>
    public bool IsDay => First == Last;

    /// <summary>"2027-07-01", "2027-07" or "2027".</summary>
    public string Iso => IsDay ? DateText.Iso(First) : DateText.Iso(First)[..(IsYear ? 4 : 7)];

    /// <summary>When a seat is free whose term ends then. A term includes its last day, and a month or year stays as vague as it is.</summary>
    internal ListedDate After => IsDay ? Of(First.AddDays(1)) : this;

    /// <summary>The reverse of <see cref="After"/>.</summary>
    internal ListedDate Before => IsDay ? Of(First.AddDays(-1)) : this;

    internal bool IsYear => First.Month != Last.Month;

    /// <summary>"1 July 2027", "July 2027" or "2027".</summary>
    public override string ToString() =>
        IsDay ? DateText.Said(First)
        : IsYear ? Iso
        : DateText.MonthOf(First);

    internal static ListedDate Of(DateOnly day) => new(day, day);

    internal static ListedDate OfYear(int year) => new(new(year, 1, 1), new(year, 12, 31));

    internal static ListedDate? Earlier(ListedDate? a, ListedDate? b) => a is null || b?.Last < a.Last ? b : a;

    internal ListedDate AddYears(int years) => new(First.AddYears(years), Last.AddYears(years));

    /// <summary>A month stays a month, and a year becomes the one in which its middle falls.</summary>
    internal ListedDate AddMonths(int months) =>
        IsDay ? Of(First.AddMonths(months))
        : IsYear ? OfYear(First.AddMonths(months + 6).Year)
        : new(First.AddMonths(months), First.AddMonths(months + 1).AddDays(-1));

    /// <summary>Whether it is unknown on a day if this has happened yet.</summary>
    internal bool IsOpenOn(DateOnly day) => First <= day && day < Last;

    /// <summary>"from 1 July 2027", but "during 2027".</summary>
    internal string With(string preposition) => $"{(IsDay ? preposition : "during")} {this}";
}
