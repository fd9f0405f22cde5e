using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>What <c>apparat play --dilemmas --json</c> prints.</summary>
internal sealed class DilemmaOutput(GameSetup setup, GameView view)
{
    public JsonObject ToJson(ulong seed, int run, PlayerTurn? turn) =>
        new()
        {
            ["schema"] = "apparat/dilemmas/1",
            ["scenario"] = setup.Scenario.Name,
            ["seed"] = seed,
            ["run"] = run,
            ["edition"] = setup.Edition?.Name ?? Edition.Plain,
            ["headline"] = view.Lead?.Headline,
            ["is_over"] = view.Next is null,
            ["moves"] = Texts(view.Moves),
            ["results"] = JsonArrays.Of(view.Results, Result),
            ["news"] = JsonArrays.Of(view.Moments.SelectMany(moment => moment.News), News),
            ["contenders"] = JsonArrays.Of(setup.People, Contender),
            ["turn"] = turn is null ? null : Turn(turn),
            ["ending"] = view.Ending is { } ending ? Ending(ending) : null,
        };

    private static JsonArray Texts(string[] texts) => JsonArrays.Of(texts);

    private static JsonArray Aims(AimView[] aims) =>
        JsonArrays.Of(aims, aim => new JsonObject { ["text"] = aim.Text, ["is_met"] = aim.IsMet });

    private static JsonObject News(NewsItem item) =>
        new()
        {
            ["when"] = item.When,
            ["text"] = item.Text,
            ["vote"] = item.Vote?.Result,
            ["is_major"] = item.IsMajor,
        };

    private static JsonObject Option(PromptOption option) =>
        new()
        {
            ["move"] = option.Code,
            ["label"] = option.Label,
            ["gain"] = option.Gain,
            ["price"] = option.Price,
            ["odds"] = Texts(option.Odds is { } odds ? [odds.Text] : []),
            ["chance"] = option.Odds?.Chance,
        };

    private JsonObject Result(MoveResult result) =>
        new()
        {
            ["player"] = setup.Name(result.Person),
            ["headline"] = result.Headline,
            ["lines"] = Texts(result.Lines),
        };

    private JsonObject Contender(int person)
    {
        var (now, decisive) = (view.Moments[^1], Array.IndexOf(setup.Board, setup.Decisive));
        var state = now.People[person];
        return new()
        {
            ["name"] = setup.Name(person),
            ["is_left"] = state.IsLeft,
            ["has_office"] = state.HasOffice,
            ["votes"] = now.Piles[decisive][person],
            ["firm_votes"] = now.Firm[decisive][person],
            ["offences"] = state.Offences,
            ["against"] = state.Against is { } target ? setup.Name(target) : null,
        };
    }

    private JsonObject Turn(PlayerTurn turn) =>
        new()
        {
            ["player"] = setup.Name(turn.Person),
            ["is_live"] = turn.IsLive,
            ["situation"] = turn.Situation,
            ["aims"] = Aims(turn.Aims),
            ["text"] = turn.Dilemma.Text,
            ["question"] = turn.Dilemma.Question,
            ["options"] = JsonArrays.Of(turn.Dilemma.Options, Option),
        };

    private JsonObject Ending(EndingView ending) =>
        new()
        {
            ["headline"] = ending.Headline,
            ["summary"] = ending.Summary,
            ["players"] = JsonArrays.Of(ending.Whys, why => new JsonObject
            {
                ["name"] = setup.Name(why.Person),
                ["aims"] = Aims(why.Aims),
                ["reasons"] = Texts(why.Reasons),
            }),
        };
}
