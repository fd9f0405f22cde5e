using System.Globalization;
using System.Text.Json.Nodes;
using static Apparat.Model.InterventionKind;

namespace Apparat.Cli;

/// <summary>A game as the player whose turn it is sees it. At the end, everybody sees the truth.</summary>
internal sealed class TerminalGameView(TerminalGame match)
{
    private const int SeatsShown = 2;

    public const string Help =
        "Type a move from the list, with names in place of X and Y. It holds for this round. "
        + "To support or oppose somebody is to take sides in public, in votes and in alliances. A vote is only your own vote. "
        + "\"Chance today\" is the chance that a motion would pass if the body met now. That can change completely before it meets.";

    private Scenario Scenario => match.Scenario;

    private OrganId Arena => Scenario.Question?.DecisiveBody ?? Scenario.Charter.Organs.MaxBy(o => (!o.IsOffice, o.Rank, o.Seats))!.Id;

    private ImmutableArray<SeatView> Seats => match.Run.Seats(Arena, match.Run.IsOver ? null : match.Player);

    public Report Round() =>
        new(
            $"{DateText.Said(match.Run.Today)}: you are {Name(match.Player)}",
            [],
            [Contenders(), new("moves", $"Your moves until {DateText.Said(match.Until)}", [new Items([.. Moves()])])],
            []
        );

    public Report Ending(Difference? replays) =>
        new(
            $"{DateText.Said(match.Run.Today)}: the end",
            [
                .. from outcome in Scenario.Outcomes from who in Achievers(outcome) select $"{InText.Say(outcome, Scenario, Name(who))}.",
                .. replays is null
                    ? Array.Empty<string>()
                    :
                    [
                        $"Was it your moves, or chance? In {replays.Counts.Runs} replays with your moves, {replays.Sentence} {Figures.InHundredNamed(replays.Second)}. Without them it happens {Figures.InHundred(replays.First)}.",
                    ],
            ],
            [Contenders()],
            ["A simulation, not real events."]
        );

    /// <summary>What the player may type, a kind of move a line.</summary>
    public IEnumerable<string> Moves()
    {
        var offers = match.Offers.ToLookup(o => o.Deed.Kind);
        if (offers.Contains(Supports))
            yield return $"support X, oppose X{(offers.Contains(VotesFor) ? ", vote for X, vote against X" : "")} (X: {Names(offers[Supports].Select(o => o.Deed.Other))})";
        if (offers.Contains(OffersAlliance))
            yield return "offer X an alliance against Y";
        foreach (var offer in offers[PlacesSupporters])
            yield return $"place supporters ({(offer.Decides ? "you choose people for" : "you can only put names forward, for")}: {Names(offer.Bodies)})";
        foreach (var same in offers[InterventionKind.Moves].GroupBy(o => (o.Deed.Verb, o.Deed.Body)))
            yield return $"move to {same.Key.Verb} X{(same.Key.Body is { } body ? $" {(Scenario.Charter[body].IsOffice ? "as" : "from")} {Names([body])}" : "")} (chance today: {string.Join(", ", same.Select(Chance))})";
        if (offers.Contains(Proposes))
            yield return $"move or vote to change policy on X, vote to keep policy on X (X: {string.Join(", ", offers[Proposes].Select(o => Scenario.Issues[o.Deed.Topic!.Issue!.Value.Index].Name))})";
        if (offers.Contains(VotesToElect))
            yield return $"vote to elect X to Y (Y: {Names(offers[VotesToElect].Select(o => o.Deed.Body!.Value))})";
        yield return offers.Contains(Abstains) ? "stay out, abstain" : "stay out";
        yield return $"{TerminalGame.Pass} (the model decides for you), {TerminalGame.End} (it does so to the end), help, quit. Join moves with \";\".";
    }

    public JsonObject ToJson(Difference? replays)
    {
        var (run, seats, trace) = (match.Run, Seats, match.Run.Trace());
        return new()
        {
            ["schema"] = "apparat/play/1",
            ["scenario"] = Scenario.Name,
            ["seed"] = trace.Seed,
            ["run"] = trace.Number,
            ["date"] = DateText.Iso(run.Today),
            ["is_over"] = run.IsOver,
            ["player"] = run.IsOver ? null : Name(match.Player),
            ["news"] = JsonArrays.Of(match.News, n => n),
            ["contenders"] = JsonArrays.Of(run.Contenders(), c => new JsonObject
            {
                ["name"] = Name(c.Person),
                ["status"] = Status(c),
                ["seats"] = JsonArrays.Of(c.Seats, o => Scenario.Charter[o].Name),
                ["supporters"] = seats.Count(s => s.Patron == c.Person),
                ["allies"] = JsonArrays.Of(c.Allies, a => Name(a)),
                ["against"] = c.Against.IsNone ? null : Name(c.Against),
                ["outcomes"] = JsonArrays.Of(Scenario.Outcomes.Where(o => run.Holds(o, c.Person)), o => o.Name),
            }),
            ["offers"] = JsonArrays.Of(run.IsOver ? [] : match.Offers, o => new JsonObject
            {
                ["move"] = o.Deed.Action(Scenario),
                ["chance"] = o.Chance,
            }),
            ["deeds"] = JsonArrays.Of(run.Results, r => new JsonObject
            {
                ["deed"] = r.Deed.Describe(Scenario),
                ["occasions"] = r.Occasions,
            }),
            ["replays"] = replays is null
                ? null
                : new JsonObject
                {
                    ["statement"] = replays.Statement,
                    ["with"] = JsonRenderer.Of(replays.Second),
                    ["without"] = JsonRenderer.Of(replays.First),
                },
            ["fingerprint"] = trace.Fingerprint.ToString(),
        };
    }

    private Section Contenders()
    {
        var seats = Seats;
        var rows = match
            .Run.Contenders()
            .Select(c =>
                Cell.Row(
                    c.Standing == Standing.Member ? Name(c.Person) : $"{Name(c.Person)} ({Status(c)})",
                    Names(c.Seats.Where((o, i) => i < SeatsShown || Scenario.Charter[o].IsOffice)),
                    Figures.Count(seats.Count(s => s.Patron == c.Person)),
                    $"{(c.Allies.IsEmpty ? "" : $"with {Names(c.Allies)}")} {(c.Against.IsNone ? "" : $"against {Name(c.Against)}")}".Trim()
                )
            );
        var caption =
            $"Supporters among the {seats.Length} seats of {InText.The(Names([Arena]))}{(match.Run.IsOver ? "" : ", as far as you know")}";
        return new(
            "contenders",
            "The contenders",
            [new Table(caption, [new("who"), new("highest seats"), new("supporters", true), new("alliance")], [.. rows])]
        );
    }

    private IEnumerable<PersonId> Achievers(Outcome outcome) => Scenario.Cast.Contenders.Where(c => match.Run.Holds(outcome, c));

    private string Chance(Offer offer) =>
        $"{Name(offer.Deed.Other)} {offer.Chance?.ToString("0%", CultureInfo.InvariantCulture) ?? "not known"}";

    private static string Status(ContenderView contender) => contender.Standing.ToString().ToLowerInvariant();

    private string Name(PersonId person) => Scenario[person].Name;

    private string Names(IEnumerable<PersonId> people) => string.Join(", ", people.Select(Name));

    private string Names(IEnumerable<OrganId> organs) => string.Join(", ", organs.Select(o => Scenario.Charter[o].Name));
}
