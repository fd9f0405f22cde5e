using System.Diagnostics;

namespace Apparat.Cli;

/// <summary><c>apparat cards</c>: mechanisms under textbook names, for a class.</summary>
internal sealed class CardsCommand(Terminal terminal)
{
    public Command Make()
    {
        var options = new CardsOptions();
        var command = new Command(
            "cards",
            "For teaching: switch textbook explanations (cards) on and off and see what changes. Saves a page for the class with an essay plan and a lesson."
        );
        options.AddTo(command);
        command.SetAction((parse, cancel) => Run(options.Read(parse), cancel));
        return command;
    }

    private async Task<int> Run(CardsRequest request, CancellationToken cancel)
    {
        var file = StudyInput.NoEdition(request.Scenario);
        var scenario = LoadWithCards(file);
        var pair = request.PairAmong(scenario.Cards);
        var files = CardFiles.Check(terminal, request, file);
        var runner = StudyOptions.Storing(terminal, new LocalRunner(request.Threads), request.IsFresh);
        var lesson = files.Page is null ? new([]) : ForTheLesson(request.Scenario, scenario.Cards);
        var fromTheRecord = new CaseAnswer(request.Scenario, scenario, cancel);
        terminal.SayAll(fromTheRecord.Notices);

        var watch = Stopwatch.StartNew();
        var source = new CardTableSource(terminal, request, scenario, file, runner);
        var results = request.TableToRead is { } tableFile
            ? await source.Read(tableFile, cancel)
            : await source.FindOrSimulate(pair, isForPage: files.Page is not null, cancel);
        var table = results.Table with
        {
            Judgement = fromTheRecord.Opening,
            ModelLimits = results.Scenario.RealSeats is null ? null : fromTheRecord.ModelLimits,
        };

        var output = new CardsOutput(terminal, request, results with { Table = table }, runner);
        await output.Show(pair, cancel);
        foreach (var kept in files.Tables)
            output.SaveTable(kept);
        if (files.Page is { } page)
            output.SavePage(page, lesson);
        terminal.Say(
            request.TableToRead is { } read ? $"{Figures.Count(table.Histories)} runs, read from {read}."
            : results.WasSaved ? $"{SimulationResults.WereSaved}\nTo run it again: {results.Command} --fresh"
            : $"{table.Histories} runs in {watch.Elapsed.TotalSeconds:0.0} s; {runner.Stored} of them were already stored."
        );
        if (files.SiteResults is { } site && table.IsComplete)
            await output.SaveSiteResults(site, cancel);
        return output.End();
    }

    private static Scenario LoadWithCards(string file)
    {
        var scenario = ScenarioFile.Load(file);
        if (scenario.Question is null || scenario.Cards.IsEmpty)
            throw new UsageException(
                $"{scenario.Name} has no {(scenario.Question is null ? "question" : "cards")}. Add them to the scenario: see docs/reference/scenario-files.md."
            );
        return scenario;
    }

    private static LessonMaterial ForTheLesson(string scenario, ImmutableArray<Card> cards)
    {
        try
        {
            var material = Claims.Kept(scenario, read: null)?.ForLesson(cards) ?? new(Cards.ClaimsOf(cards, ledger: null));
            return material with { HasChapters = NamedChapters.Find(scenario) is not null };
        }
        catch (ArgumentException e) when (e.ParamName is null)
        {
            throw new UsageException($"{e.Message} See them: apparat claims {scenario}");
        }
    }
}
