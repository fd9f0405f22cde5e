namespace Apparat.Cli;

/// <summary>The results of the cards, and where they come from.</summary>
/// <param name="File">The file of <paramref name="Scenario"/>.</param>
/// <param name="Command">What repeats them.</param>
/// <param name="WasSaved">Whether they came with the scenario.</param>
internal sealed record CardResults(CardTable Table, Scenario Scenario, string File, string Command, bool WasSaved = false);

/// <summary>Gets the results of a scenario's cards: from a file that the user names, from beside the scenario, or by simulating.</summary>
internal sealed class CardTableSource(Terminal terminal, CardsRequest request, Scenario scenario, string file, IEnsembleRunner runner)
{
    public async Task<CardResults> Read(string tableFile, CancellationToken cancel)
    {
        var text = await File.ReadAllTextAsync(tableFile, cancel);
        try
        {
            return Of(await Cards.Read(text, scenario), file);
        }
        // A table that was saved before the folder had a recorded start is of the scenario's own file.
        catch (ResultException) when (ScenarioFile.WithoutRecordedStart(file) is var ownFile && ownFile != file)
        {
            return Of(await Cards.Read(text, ScenarioFile.Load(ownFile)), ownFile);
        }

        static CardResults Of(CardTable table, string file) => new(table, table.Scenario, file, CommandOf(file, table.IsFull, [], table));
    }

    /// <param name="pair">The two cards to compare, if any.</param>
    /// <param name="isForPage">Whether a page is wanted, which needs every card.</param>
    public async Task<CardResults> FindOrSimulate((int First, int Second)? pair, bool isForPage, CancellationToken cancel)
    {
        var oneByOne = CardStudy.OneByOne(scenario.Cards.Length);
        var settings =
            request.IsEveryCombination ? CardStudy.All(scenario.Cards.Length)
            : pair is var (first, second) && !isForPage ? CardStudy.Two(scenario.Cards.Length, first, second)
            : oneByOne;
        using var progress = RunProgressDisplay.Of(terminal, request.Progress);
        var saved = (await FindSaved(cancel))?.Only(settings, late: isForPage);
        var runsOfOthers = Math.Max(1, request.Runs / 4);
        var table = saved
            ?? await Cards.Play(scenario, settings, isForPage, request.Seed, request.Runs, runsOfOthers, runner, progress, cancel);
        var isEveryCombination = request.IsEveryCombination || table.Settings.Length > oneByOne.Length;
        var command = CommandOf(request.Scenario, isEveryCombination, isForPage ? [] : request.Compared, table);
        return new(table, scenario, file, command, WasSaved: saved is not null);
    }

    private async Task<CardTable?> FindSaved(CancellationToken cancel)
    {
        if (request.IsFresh || request.SavesBesideScenario)
            return null;
        var saved = await SavedCards.Find(file, scenario, terminal.Say, cancel);
        return saved is { IsComplete: true } && (saved.Seed, saved.Runs) == (request.Seed, request.Runs) ? saved : null;
    }

    private static string CommandOf(string file, bool isEveryCombination, string[] compared, CardTable table)
    {
        var words = new List<string> { "apparat", "cards", file };
        if (isEveryCombination)
            words.Add("--all");
        if (compared.Length > 0)
            words.AddRange(["--compare", .. compared.Select(card => $"\"{card}\"")]);
        words.Add(Invariant($"--runs {table.Runs} --seed {table.Seed}"));
        return string.Join(' ', words);
    }
}
