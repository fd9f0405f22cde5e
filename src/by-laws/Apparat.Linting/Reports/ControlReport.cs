using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Linting;

/// <summary>Who controls whom for readers: directly, through others, at which thresholds, and in which circles. Also as JSON.</summary>
internal static class ControlReport
{
    // Nobody reads a longer table.
    private const int MostRows = 1_000;

    /// <summary>The version of the JSON form.</summary>
    public const string Schema = "apparat/control/1";

    /// <summary>The report.</summary>
    /// <param name="name">The name of the scenario.</param>
    /// <param name="relation">What was found.</param>
    /// <param name="threshold">The part of the votes that must be exceeded.</param>
    public static Report Of(string name, ControlRelation relation, Fraction threshold)
    {
        var holdings = relation.Holdings;
        var at = relation.All.Where(c => c.By != c.Body && c.At(threshold)).ToList();
        var masters = holdings.Bodies.Where(b => relation.IsItsOwnMaster(b, threshold)).ToList();
        var others = relation.All.Where(c => c.By != c.Body).ToList();
        var notes = ImmutableArray.CreateBuilder<string>();
        foreach (var circle in holdings.Circles())
            notes.Add(
                circle.Length == 1
                    ? $"{Name(circle[0])} holds votes in itself: {Percent(holdings[circle[0], circle[0]])}."
                    : $"{string.Join(", ", circle.Select(Name))} hold votes in one another in a circle."
            );
        foreach (var body in masters)
            notes.Add(
                $"{Name(body)} controls itself: it has more than {Percent(threshold)} of its own votes, directly or through bodies it controls."
            );
        notes.Add("A circle alone gives nobody control. Control must begin with votes held by someone outside (least fixed point).");
        notes.Add("\"Up to\" is the part of the votes that the controller decides. It can pass everything that needs less than that.");
        if (others.Count > MostRows)
            notes.Add(Invariant($"The table shows the first {MostRows:N0} of {others.Count:N0} pairs; --json gives all."));
        return new(
            $"Who controls whom: {name}",
            [
                at.Count == 0
                    ? $"If control takes more than {Percent(threshold)} of the votes, no body controls another."
                    : Invariant(
                        $"If control takes more than {Percent(threshold)} of the votes, one body controls another in {Writing.Count(at.Count, "case")}."
                    ),
            ],
            [
                new(
                    "bodies",
                    "The bodies",
                    [
                        new Table(
                            "Who holds the votes, and who ultimately has control",
                            [new("body"), new("votes held by"), new("dispersed", IsNumber: true), new("controlled by")],
                            [
                                .. holdings.Bodies.Select(b =>
                                    Cell.Row(
                                        Name(b),
                                        string.Join(", ", holdings.HoldersOf(b).Select(h => $"{Name(h.Holder)} {Percent(h.Part)}")),
                                        Percent(holdings.Dispersed(b)),
                                        relation.Ultimate(b, threshold) is { IsEmpty: false } u
                                            ? string.Join(", ", u.Select(Name))
                                            : "nobody"
                                    )
                                ),
                            ]
                        ),
                    ]
                ),
                new(
                    "control",
                    "Who controls what, and up to which threshold",
                    [
                        new Table(
                            "The strongest control first; in brackets, control below the threshold",
                            [new("who"), new("body"), new("own votes", IsNumber: true), new("up to", IsNumber: true), new("through")],
                            [
                                .. others
                                    .Take(MostRows)
                                    .Select(c =>
                                        Cell.Row(
                                            Name(c.By),
                                            c.At(threshold) ? Name(c.Body) : $"({Name(c.Body)})",
                                            Percent(c.Direct),
                                            Percent(c.UpTo),
                                            c.Through.IsEmpty ? "directly" : string.Join(", ", c.Through.Select(Name))
                                        )
                                    ),
                            ]
                        ),
                    ]
                ),
                new("reading", "How to read it", [new Items(notes.ToImmutable())]),
            ],
            []
        );

        string Name(OrganId organ) => holdings.Charter[organ].Name;
    }

    /// <summary>The same for machines; parts of votes are fractions as text and numbers beside them.</summary>
    public static JsonObject ToJson(ControlRelation relation, Fraction threshold)
    {
        var holdings = relation.Holdings;
        return new()
        {
            ["schema"] = Schema,
            ["threshold"] = threshold.ToString(),
            ["bodies"] = new JsonArray([
                .. holdings.Bodies.Select(b => new JsonObject
                {
                    ["body"] = Name(b),
                    ["dispersed"] = holdings.Dispersed(b).ToDouble(),
                    ["controlled_by"] = Names(relation.Ultimate(b, threshold)),
                    ["is_its_own_master"] = relation.IsItsOwnMaster(b, threshold),
                }),
            ]),
            ["control"] = new JsonArray([
                .. relation.All.Select(c => new JsonObject
                {
                    ["by"] = Name(c.By),
                    ["body"] = Name(c.Body),
                    ["direct"] = c.Direct.ToDouble(),
                    ["up_to"] = c.UpTo.ToDouble(),
                    ["up_to_exact"] = c.UpTo.ToString(),
                    ["through"] = Names(c.Through),
                    ["at_threshold"] = c.At(threshold),
                }),
            ]),
            ["circles"] = JsonArrays.Of(holdings.Circles(), c => Names(c)),
        };

        string Name(OrganId organ) => holdings.Charter[organ].Name;

        JsonArray Names(IEnumerable<OrganId> organs) => new([.. organs.Select(Name)]);
    }

    private static string Percent(Fraction part) => (100 * part.ToDouble()).ToString("0.##", CultureInfo.InvariantCulture) + "%";
}
