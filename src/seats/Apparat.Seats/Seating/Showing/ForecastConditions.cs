namespace Apparat.Seats;

/// <summary>A forecast rests on the number of seats, who appoints now, and until when. Those of the three that are assumed open its sentence.</summary>
/// <param name="Body">Empty if it has no name.</param>
/// <param name="AssumedSeats">Null if their number is known.</param>
/// <param name="Appointer">Null if the forecast does not depend on one.</param>
internal sealed record ForecastConditions(string Body, int? AssumedSeats, NextAppointer? Appointer)
{
    /// <summary>What the appointer is assumed to do, in place of being the appointer now.</summary>
    public string? Deed { get; init; }

    public static ForecastConditions Of(BodySeats body, NextAppointer? appointer) =>
        new(body.Name, body.IsSizeAssumed ? body.Size : null, appointer);

    /// <summary>"If Senate has 105 seats, and Holt stays in office until then, "; empty if nothing is assumed.</summary>
    public string Opening(ListedDate? until, DateOnly day) => Clause(until, day) is [_, ..] clause ? $"If {clause}, " : "";

    /// <param name="until">When the last seat that it takes is filled; null if that does not matter.</param>
    /// <param name="day">The day counted.</param>
    public string Clause(ListedDate? until, DateOnly day)
    {
        var mustStay = until is not null && until.Last > day && Appointer?.MayLeaveBefore(until) == true;
        string?[] deeds =
        [
            Deed ?? (Appointer?.IsAssumed == true ? "is the appointer now" : null),
            mustStay ? "stays in office until then" : null,
        ];
        var doing = string.Join(" and ", deeds.OfType<string>());
        string?[] parts =
        [
            AssumedSeats is { } seats ? $"{(Body.Length > 0 ? Body : "the body")} has {Writing.Count(seats, "seat")}" : null,
            doing.Length > 0 ? $"{Appointer!.Name} {doing}" : null,
        ];
        return string.Join(", and ", parts.OfType<string>());
    }
}
