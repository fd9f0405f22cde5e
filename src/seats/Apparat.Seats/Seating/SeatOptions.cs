namespace Apparat.Recounting.Seating;

/// <summary>What a list of members does not say. These are the options of <c>apparat seats</c>.</summary>
/// <param name="Today">Dates up to this day can be facts. Later ones are plans.</param>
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

    /// <summary>The length of a term, for members without an end: "6 years" or "18 months". A number alone is years.</summary>
    public string? Term { get; init; }

    /// <summary>What the page and the chart call the body.</summary>
    public string? Title { get; init; }

    /// <summary>Where the list comes from, for the page and the chart.</summary>
    public string? Source { get; init; }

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

    /// <summary>The by-laws of the list's bodies.</summary>
    internal SeatRules? Rules { get; init; }

    /// <exception cref="TableException">The share cannot be read.</exception>
    internal RequiredCount Goal =>
        Share is null ? MajorityRule.OverHalf
        : MajorityRule.Read(Share) is { Also: null } rule ? rule.Least
        : throw new TableException(
            $"Apparat cannot read the share \"{Share}\".{MajorityRule.OnUnread(Share)} Write it like \"two thirds\", \"more than 1/3\", \"40%\" or \"5\"."
        );

    internal DateOnly Day => On ?? Today;

    /// <summary>No list knows what happens after today.</summary>
    internal DateOnly LastKnownDay => On < Today ? On.Value : Today;

    /// <summary>Null if every value can be counted with.</summary>
    internal string? Mistake =>
        this switch
        {
            { On.Year: < 1000 or > 2200 } or { Leaves.Year: < 1000 or > 2200 } => "The day must lie between the years 1000 and 2200.",
            { Seats: < 1 or > AppointmentReader.MostRows } => $"A body can have 1 to {AppointmentReader.MostRows:N0} seats.",
            { AgeLimit: < 1 or > 150 } => "An age limit must be 1 to 150 years.",
            { Cap: < 0 or > AppointmentReader.MostRows } => $"A cap must be 0 to {AppointmentReader.MostRows:N0} seats.",
            { Longer: < 1 or > 100 } => "Terms can be 1 to 100 years longer.",
            { Term: { } term } when CellTextReader.Months(term) is null =>
                $"\"{term}\" is no length of a term. Write it like \"6 years\" or \"18 months\".",
            { PerYear: < 1 } => "At least 1 seat a year must be able to change hands.",
            { By: { } name } when string.IsNullOrWhiteSpace(name) => "The appointer needs a name.",
            _ when Reading.Select(said => said.Option).Except(AppointmentReader.Options).FirstOrDefault() is { } other =>
                $"\"{other}\" does not say how to read a list. Use one of {string.Join(", ", AppointmentReader.Options)}.",
            _ => null,
        };

    internal IEnumerable<string> Said(string option) => Reading.Where(said => said.Option == option).Select(said => said.Value);

    /// <summary>Splits an answer such as "ended left".</summary>
    internal static (string Option, string Value) ReadingOf(string answer) =>
        (answer.Split(' ')[0].TrimStart('-'), answer.Split(' ', 2)[^1]);
}
