namespace Apparat.Site;

/// <summary>List the shipped scenarios that have contenders and a question, those with a story first.</summary>
internal sealed record ShelfCall : Call
{
    public static ShelfItem[] Items() =>
        [
            .. from name in LoadedScenario.ShippedNames()
            let folder = LoadedScenario.FolderOf(name)
            let scenario = Root(folder, ScenarioFile.MainFile)
            where scenario?["contenders"] is not null && scenario["question"] is not null
            let title = Root(folder, GameStoryFile.FileName)?["title"]
            orderby title is null
            select new ShelfItem(name, (title ?? scenario["scenario"])?.Text ?? name),
        ];

    private static Node? Root(string folder, string file) =>
        Path.Combine(folder, file) is var path && File.Exists(path) ? YamlText.Read(file, File.ReadAllBytes(path), new()).Root : null;
}

internal sealed record LobbyCall(string Scenario) : ScenarioCall(Scenario)
{
    public override Reply Answer(LoadedScenario open, Action<double> progress, CancellationToken cancel) =>
        new() { Lobby = GameLinkRunner.Of(open, new(0, [], [])).Setup.Lobby() with { Edition = Edition.Of(open) } };
}

internal sealed record GameCall(string Scenario, GameLink Game) : ScenarioCall(Scenario)
{
    public override Reply Answer(LoadedScenario open, Action<double> progress, CancellationToken cancel) =>
        new() { Game = GameLinkRunner.Of(open, Game).View(Game, cancel) };
}

/// <summary>
/// Play a round that nobody sees. A browser runs code at half its speed the first time, so the page asks for this while the player reads.
/// </summary>
internal sealed record WarmUpRoundCall(string Scenario, GameLink Game) : ScenarioCall(Scenario)
{
    public override Reply Answer(LoadedScenario open, Action<double> progress, CancellationToken cancel)
    {
        string[] round = [.. Game.Chairs.Select(_ => PlayerChoice.LeftToModel)];
        var link = Game with { Moves = [round] };
        return new() { Rehearsal = new GameLinkRunner(GameLinkRunner.Of(open, Game).Setup).View(link, cancel) };
    }
}

/// <summary>Sum up the first <paramref name="Count"/> replays of a game.</summary>
internal sealed record ReplaysCall(string Scenario, GameLink Game, int Count) : ScenarioCall(Scenario)
{
    private const int Runs = 100;

    public override Reply Answer(LoadedScenario open, Action<double> progress, CancellationToken cancel) =>
        new() { Replays = GameLinkRunner.Of(open, Game).WithOtherLuck(Game, Runs, Count, cancel) };
}

/// <summary>Say what difference the last decision made. It replays the whole game, so the page does not wait for it.</summary>
internal sealed record OtherwiseCall(string Scenario, GameLink Game) : ScenarioCall(Scenario)
{
    public override Reply Answer(LoadedScenario open, Action<double> progress, CancellationToken cancel) =>
        new() { Otherwise = GameLinkRunner.Of(open, Game).Otherwise(Game, cancel) };
}

/// <summary>Say why each named person voted as they did in the vote with a <see cref="VoteView.Number"/>.</summary>
internal sealed record VoteReasonsCall(string Scenario, GameLink Game, int Vote) : ScenarioCall(Scenario)
{
    public override Reply Answer(LoadedScenario open, Action<double> progress, CancellationToken cancel) =>
        new()
        {
            Voters =
            [
                .. GameLinkRunner.Of(open, Game).Explain(Game, [Vote], cancel).Select(why => new VoterView(why.Voter, why.IsYes, why.Text)),
            ],
        };
}
