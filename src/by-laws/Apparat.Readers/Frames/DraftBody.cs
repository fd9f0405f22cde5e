using System.Globalization;

namespace Apparat.Readers;

/// <summary>A body as a draft declares it.</summary>
/// <param name="Source">What the document says of it.</param>
/// <param name="Facts">Its properties in the scenario.</param>
internal sealed record DraftBody(Body Source, ImmutableArray<BodyFact> Facts)
{
    // Round numbers for a small association. They are marked as assumed wherever they are used.
    private const int UsualMembers = 100;
    private const string UsualTurnout = "0.1..0.3";
    private const int UsualBoard = 7;
    private const int UsualCommittee = 3;

    internal static IEnumerable<DraftBody> Of(ImmutableArray<Body> bodies, ImportChoices choices)
    {
        var byName = bodies.DistinctBy(body => body.Name).ToDictionary(body => body.Name);
        var inParts = bodies.Select(body => body.PartOf).ToHashSet();
        var led = new HashSet<string>();
        foreach (var body in byName.Values)
        {
            var size = choices.Sizes.TryGetValue(body.Name, out var given) ? given : (int?)null;
            var of = byName.GetValueOrDefault(body.Of ?? "");
            IEnumerable<BodyFact?> facts = body.Kind switch
            {
                BodyKind.Meeting when of is not null => [new("of", of.Name), Fact("meets", body.Meets, "yearly")],
                BodyKind.Membership or BodyKind.Meeting =>
                [
                    Fact(
                        "count",
                        Text(size ?? (body.LeastSeats == body.MostSeats ? body.LeastSeats : null)),
                        Text(Within(body, UsualMembers))
                    ),
                    Fact("turnout", choices.Turnout?.ToString("0.######", CultureInfo.InvariantCulture), UsualTurnout),
                    Fact("meets", body.Meets, "yearly"),
                ],
                BodyKind.Office
                    when of is { Kind: BodyKind.Committee } && (size ?? body.MostSeats ?? body.LeastSeats ?? 1) == 1 && led.Add(of.Name) =>
                [
                    new("office of", of.Name),
                    Fact("term", body.Term),
                ],
                BodyKind.Office => [Fact("seats", Text(size ?? body.LeastSeats ?? body.MostSeats ?? 1)), Fact("term", body.Term)],
                _ when body.PartOf is not null => [new("part of", body.PartOf), .. Seats(body, size)],
                _ when inParts.Contains(body.Name) => [Fact("term", body.Term), Fact("meets", body.Meets, "monthly")],
                _ => [.. Seats(body, size), Fact("term", body.Term), Fact("meets", body.Meets, "monthly")],
            };
            yield return new(body, [.. facts.Append(Fact("each", body.Each)).OfType<BodyFact>()]);
        }
    }

    private static IEnumerable<BodyFact?> Seats(Body body, int? size)
    {
        if (body.LeastSeats is { } seats && seats == body.MostSeats)
            return [Fact("seats", Text(size ?? seats))];
        return
        [
            Fact("seats", Text(size), Text(Within(body, body.Governs ? UsualBoard : UsualCommittee))),
            Fact("least", Text(size < body.LeastSeats ? null : body.LeastSeats)),
            Fact("most", Text(size > body.MostSeats ? null : body.MostSeats)),
        ];
    }

    private static int Within(Body body, int usual) => Math.Max(body.LeastSeats ?? 1, Math.Min(usual, body.MostSeats ?? usual));

    private static string? Text(int? number) => number?.ToString(CultureInfo.InvariantCulture);

    private static BodyFact? Fact(string key, string? known, string? assumed = null) =>
        (known ?? assumed) is { } value ? new(key, value, IsAssumed: known is null) : null;
}

/// <summary>One property of a body, such as "seats: 7".</summary>
/// <param name="Key">Its key in a scenario file.</param>
/// <param name="Value">Its value there.</param>
/// <param name="IsAssumed">Whether neither the document nor the user gave it.</param>
internal sealed record BodyFact(string Key, string Value, bool IsAssumed = false);
