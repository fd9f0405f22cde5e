using System.Diagnostics.CodeAnalysis;

namespace Apparat.Recounting.Seating;

/// <summary>What a list of members does not say. These are the options of <c>apparat seats</c>.</summary>
/// <param name="Today">Dates up to this day can be facts. Later ones are plans.</param>
[Experimental(ExperimentalApi.Id)]
public sealed record SeatOptions(DateOnly Today)
{
    /// <summary>The day to count; by default today.</summary>
    public DateOnly? On { get; init; }

    /// <summary>The appointer in question, who need not be in the list yet.</summary>
    public string? By { get; init; }

    /// <summary>Whose seats that appointer fills next: names, "all" or "none".</summary>
    public IReadOnlyList<string> Succeeds { get; init; } = [];

    /// <summary>The last day on which that appointer can fill a seat.</summary>
    public DateOnly? Leaves { get; init; }

    /// <summary>What counts in place of a majority: "two thirds", "40%" or "5".</summary>
    public string? Share { get; init; }

    /// <summary>How many seats the body has, with the empty ones.</summary>
    public int? Seats { get; init; }

    /// <summary>The birthday that ends a seat.</summary>
    public int? AgeLimit { get; init; }

    /// <summary>One of the list's bodies, or words of its name.</summary>
    public string? Body { get; init; }

    /// <summary>A remedy to try: the most members that one appointer may have appointed.</summary>
    public int? Cap { get; init; }

    /// <summary>A remedy to try: years added to each running term.</summary>
    public int? Longer { get; init; }

    /// <summary>A remedy to try: the most seats that change hands in any twelve months.</summary>
    public int? PerYear { get; init; }

    /// <summary>How to read the list, as options of the command without their dashes: ("column", "appointed_by=Patron"), ("ended", "left").</summary>
    public IReadOnlyList<(string Option, string Value)> Reading { get; init; } = [];

    /// <summary>Null if every value can be counted with.</summary>
    internal string? Mistake =>
        this switch
        {
            { On.Year: < 1000 or > 2200 } => "The day must lie between the years 1000 and 2200.",
            { Seats: < 1 or > AppointmentReader.MostRows } => $"A body can have 1 to {AppointmentReader.MostRows:N0} seats.",
            { AgeLimit: < 1 or > 150 } => "An age limit must be 1 to 150 years.",
            { Cap: < 0 or > AppointmentReader.MostRows } => $"A cap must be 0 to {AppointmentReader.MostRows:N0} seats.",
            { Longer: < 1 or > 100 } => "Terms can be 1 to 100 years longer.",
            { PerYear: < 1 } => "At least 1 seat a year must be able to change hands.",
            { By: { } name } when string.IsNullOrWhiteSpace(name) => "The appointer needs a name.",
            _ when Reading.Select(said => said.Option).Except(AppointmentReader.Options).FirstOrDefault() is { } other =>
                $"\"{other}\" does not say how to read a list. Use one of {string.Join(", ", AppointmentReader.Options)}.",
            _ => null,
        };
}
