using System.Globalization;
using System.Numerics;
using System.Text.Json.Nodes;

namespace Apparat.Studies;

/// <summary>Everything found about coalitions in one game.</summary>
/// <param name="Simple">Its working form.</param>
/// <param name="Boundary">Coalitions that just win and just lose; null if there are too many.</param>
/// <param name="Nakamura">The Nakamura number; null if not settled, <see cref="int.MaxValue"/> with a veto.</param>
/// <param name="Dimension">The fewest quota rules that give the game; null if not settled.</param>
/// <param name="PowerFrom">What the members' power was taken from.</param>
/// <param name="Members">Names of those who may expel one another.</param>
/// <param name="Ruling">Who is left; null if there are too many members, or all are alike.</param>
/// <param name="AnyOf">If all members have the same power, how many of them are left; null otherwise.</param>
/// <param name="Alpha">The part of all power that must be exceeded to expel.</param>
internal sealed record CoalitionFindings(
    VotingGame Game,
    SimpleGame Simple,
    BoundaryCoalitions? Boundary,
    int? Nakamura,
    Dimension? Dimension,
    string PowerFrom,
    ImmutableArray<string> Members,
    RulingCoalitions? Ruling,
    int? AnyOf,
    Supermajority Alpha
);

/// <summary>Coalitions for readers: which just win, whether majorities run in circles, who is left when members expel one another.</summary>
internal static class CoalitionReport
{
    /// <summary>The version of the JSON form.</summary>
    public const string Schema = "apparat/coalitions/1";

    private const int MostNamed = 12;
    private const int MostTies = 8;

    /// <summary>The report.</summary>
    /// <param name="findings">What was found.</param>
    /// <param name="listed">The most coalitions listed of each kind.</param>
    public static Report Of(CoalitionFindings findings, int listed)
    {
        var game = findings.Game;
        return new(
            game.Name,
            [string.Join(' ', Findings(findings)), Invariant($"{Writing.Count(game.Size, "player")}. Needed to win: {game.Rule}")],
            [OfWinning(findings, listed), OfStability(findings), OfRuling(findings, listed)],
            [.. new[] { game.Source }.Where(s => s.Length > 0).Select(s => $"Source: {s}")]
        );
    }

    /// <summary>The same for machines.</summary>
    public static JsonObject ToJson(CoalitionFindings findings, int listed)
    {
        var (game, simple, ruling) = (findings.Game, findings.Simple, findings.Ruling);
        return new()
        {
            ["schema"] = Schema,
            ["game"] = game.Name,
            ["rule"] = game.Rule,
            ["minimal_winning_kinds"] = findings.Boundary?.MinimalWinning.Length,
            ["minimal_winning"] = findings.Boundary is { } b
                ? JsonArrays.Of(b.MinimalWinning.Take(listed), c => Counts(game, simple, c))
                : null,
            ["maximal_losing_kinds"] = findings.Boundary?.MaximalLosing.Length,
            ["has_veto"] = findings.Nakamura is { } known ? known == int.MaxValue : null,
            ["nakamura_number"] = findings.Nakamura is { } n && n != int.MaxValue ? n : null,
            ["dimension"] = findings.Dimension?.Number,
            ["weighted_rules"] = findings.Dimension is { } d
                ? new JsonArray([
                    .. d.Rules.Select(r => new JsonObject
                    {
                        ["quota"] = Whole(r.Quota),
                        ["weights"] = JsonArrays.Of(r.Weights.Select(Whole)),
                    }),
                ])
                : null,
            ["power_from"] = findings.PowerFrom,
            ["alpha"] = Invariant($"{findings.Alpha.Numerator}/{findings.Alpha.Denominator}"),
            ["any_of_equal_power"] = findings.AnyOf,
            ["ultimate_ruling_coalitions_in_all"] = ruling?.Ties,
            ["ultimate_ruling_coalitions"] = ruling is null ? null : JsonArrays.Of(ruling.Ultimate, c => Names(findings, c)),
            ["self_enforcing"] = ruling?.SelfEnforcing,
            ["self_enforcing_weakest"] = ruling is null ? null : JsonArrays.Of(ruling.Smallest.Take(listed), c => Names(findings, c)),
            ["is_fragile"] = ruling?.IsFragile,
        };
    }

    private static IEnumerable<string> Findings(CoalitionFindings findings)
    {
        yield return findings.Boundary switch
        {
            null => "These voters can form too many groups for Apparat to find the smallest that wins.",
            { MinimalWinning.IsEmpty: true } => "No group of voters can win a vote.",
            var boundary =>
                $"The smallest group that can win a vote has {Figures.Count(boundary.MinimalWinning.Min(c => c.Sum()))} of the {Writing.Count(findings.Game.Size, "voter")}.",
        };
        if (findings.Nakamura is { } number)
            yield return number == int.MaxValue ? "At least one voter is in every winning group, and so has a veto." : "Nobody has a veto.";
        if (findings.Ruling is { Ties: 1, Ultimate: [var ruling] })
            yield return $"If members could expel one another, {(ruling.Length == findings.Members.Length ? "all" : Writing.List(ruling.Select(i => findings.Members[i])))} would remain.";
    }

    private static Section OfWinning(CoalitionFindings findings, int listed)
    {
        if (findings.Boundary is not { } boundary)
            return new("winning", "Coalitions that just win", [new Paragraph("There are too many to list.")]);
        var count = boundary.MinimalWinning.Length;
        var one = findings.Dimension is { Number: 1, Rules: [var form] } ? form : null;
        return new(
            "winning",
            "Coalitions that just win",
            [
                new Table(
                    Invariant(
                        $"Minimal winning coalitions{(findings.Simple.Classes.Length < findings.Simple.Players ? ", identical players grouped" : "")}: {Math.Min(listed, count)} of {count}"
                    ),
                    [new("members", IsNumber: true), new("coalition"), new("number of them", IsNumber: true)],
                    [
                        .. boundary
                            .MinimalWinning.Take(listed)
                            .Select(c =>
                                Cell.Row(Invariant($"{c.Sum()}"), Named(findings.Game, findings.Simple, c), Ways(findings.Simple, c))
                            ),
                    ]
                ),
                new Items([
                    Invariant(
                        $"There are {boundary.MaximalLosing.Length} kinds of coalitions that just lose: with any one more member, they would win."
                    ),
                    .. findings.Dimension is null ? (string[])["Dimension: this game is too large to calculate it."]
                    : one is not null
                        ?
                        [
                            $"One set of weights describes this game (dimension 1), as [votes needed; votes of each player]: [{one.Quota}; {Weights(findings.Game, one)}].",
                        ]
                    :
                    [
                        Invariant(
                            $"No single set of weights describes this game. It takes {findings.Dimension.Number} weighted rules that must all be met (dimension {findings.Dimension.Number})."
                        ),
                    ],
                ]),
            ]
        );
    }

    private static Section OfStability(CoalitionFindings findings) =>
        new(
            "stability",
            "Can majorities go in circles?",
            [
                new Items(
                    findings.Nakamura switch
                    {
                        null => ["Nakamura number: this game is too large to calculate it."],
                        int.MaxValue =>
                        [
                            "No, because someone has a veto. At least one option survives every vote, whatever people prefer, and a prize can be divided so that no coalition can do better (the core is not empty).",
                        ],
                        var n =>
                        [
                            Invariant(
                                $"Nakamura number {n}: with up to {n - 1} options, at least one always survives every vote. With {n} or more, majorities can go in circles: a beats b, b beats c, c beats a. (Nakamura 1979)"
                            ),
                            "Nobody has a veto. So however a prize is divided, some winning coalition can do better (the core is empty).",
                        ],
                    }
                ),
            ]
        );

    private static Section OfRuling(CoalitionFindings findings, int listed)
    {
        if (findings.AnyOf is { } size)
        {
            return new(
                "ruling",
                "Who remains if members can expel one another",
                [
                    new Paragraph(
                        Invariant(
                            $"Suppose that all {findings.Members.Length} members counted the same, and more than {findings.Alpha.Numerator}/{findings.Alpha.Denominator} of them could expel the others. Then "
                        )
                            + (
                                size == findings.Members.Length
                                    ? "all of them stay, because no smaller group could rule without splitting again. (Acemoglu, Egorov and Sonin 2008)"
                                    : Invariant(
                                        $"any {size} of them can remain, the smallest group that can rule without splitting again. (Acemoglu, Egorov and Sonin 2008)"
                                    )
                            )
                    ),
                ]
            );
        }
        if (findings.Ruling is not { } ruling)
            return new(
                "ruling",
                "Who remains if members can expel one another",
                [new Paragraph(Invariant($"This works for at most {UltimateRulingCoalition.MostMembers} members."))]
            );
        var total = ruling.Powers.Sum();
        string Share(ImmutableArray<int> c) => Invariant($"{100 * c.Sum(i => ruling.Powers[i]) / total:0.#}%");
        return new(
            "ruling",
            "Who remains if members can expel one another",
            [
                new Table(
                    Invariant(
                        $"Power is measured by {findings.PowerFrom}; a group needs more than {ruling.Alpha.Numerator}/{ruling.Alpha.Denominator} of it to expel the others"
                    ),
                    [new("coalition"), new("members", IsNumber: true), new("power", IsNumber: true)],
                    [
                        .. ruling
                            .Ultimate.Take(Math.Min(listed, MostTies))
                            .Select(c => Cell.Row(List(findings, c), Invariant($"{c.Length}"), Share(c))),
                    ]
                ),
                new Items([
                    ruling.Ties == 1
                        ? "This is the ultimate ruling coalition: the weakest group that is strong enough to rule and in which no part can push out the rest. (Acemoglu, Egorov and Sonin 2008)"
                        : Invariant(
                            $"{ruling.Ties} equally weak coalitions could rule without splitting again. Which one remains depends on who makes the first proposal. (Acemoglu, Egorov and Sonin 2008)"
                        ),
                    Invariant(
                        $"{ruling.SelfEnforcing} coalitions would not split again (self-enforcing). The weakest: {string.Join("; ", ruling.Smallest.Take(Math.Min(listed, MostTies)).Select(c => List(findings, c)))}."
                    ),
                    .. ruling.IsFragile
                        ? (string[])["This result is fragile: if one member's power changes by one thousandth, someone else rules."]
                        : [],
                ]),
            ]
        );
    }

    private static string Named(VotingGame game, SimpleGame simple, ImmutableArray<int> counts)
    {
        var parts = counts.Select((k, c) => (k, c)).Where(x => x.k > 0).Select(x => Part(game, simple.Classes[x.c], x.k)).ToList();
        return parts.Count <= MostNamed
            ? string.Join(", ", parts)
            : Invariant($"{string.Join(", ", parts.Take(MostNamed))} and {parts.Count - MostNamed} more");
    }

    private static string Part(VotingGame game, PlayerClass players, int taken)
    {
        var names =
            string.Join("/", players.Members.Take(4).Select(i => game.Players[i].Name)) + (players.Members.Length > 4 ? "/..." : "");
        return players.Count == 1 ? names : Invariant($"{taken} of {players.Count} {names}");
    }

    private static JsonArray Counts(VotingGame game, SimpleGame simple, ImmutableArray<int> counts) =>
        new([
            .. counts
                .Select((k, c) => (k, c))
                .Where(x => x.k > 0)
                .Select(x => new JsonObject
                {
                    ["players"] = JsonArrays.Of(simple.Classes[x.c].Members, i => game.Players[i].Name),
                    ["taken"] = x.k,
                    ["of"] = simple.Classes[x.c].Count,
                }),
        ]);

    private static string Ways(SimpleGame simple, ImmutableArray<int> counts)
    {
        var ways = BigInteger.One;
        for (var c = 0; c < counts.Length; c++)
        {
            for (var i = 1; i <= counts[c]; i++)
                ways = ways * (simple.Classes[c].Count - counts[c] + i) / i;
        }
        return ways < 1_000_000_000 ? Invariant($"{ways}") : Invariant($"{ways:0.00e+0}");
    }

    private static string Weights(VotingGame game, WeightedForm form) =>
        string.Join(
            ", ",
            form.Weights.Take(MostNamed)
                .Select((w, i) => game.Players[i].Count == 1 ? Invariant($"{w}") : Invariant($"{game.Players[i].Count}x{w}"))
        ) + (form.Weights.Length > MostNamed ? ", ..." : "");

    private static string List(CoalitionFindings findings, ImmutableArray<int> members) =>
        string.Join(", ", members.Select(i => findings.Members[i]));

    private static JsonArray Names(CoalitionFindings findings, ImmutableArray<int> members) =>
        new([.. members.Select(i => findings.Members[i])]);

    // Weights may be longer than any number JSON readers take.
    private static string Whole(BigInteger number) => number.ToString(CultureInfo.InvariantCulture);
}
