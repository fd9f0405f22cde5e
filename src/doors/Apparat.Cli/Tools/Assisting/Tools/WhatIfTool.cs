using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>what_if</c>: a shipped case with and without a change, as <c>apparat what-if</c> plays it. It uses saved runs, and stores nothing.</summary>
internal static class WhatIfTool
{
    public static JsonObject Run(ShippedCases cases, ToolArguments call, ToolCallProgress work)
    {
        work.Report(0);
        var open = cases.Open(call);
        var (scenario, changes) = (open.Scenario, call.Texts("changes"));
        if (changes is [])
            return Choices(scenario);
        var readings = Array.ConvertAll(changes, words => WhatIf.Read(scenario, words));
        if (Array.FindIndex(readings, reading => reading.Change is null) is >= 0 and var at)
            throw call.Wrong($"changes[{at}]", $"{readings[at].Says} Choose from these instead.", Choices(scenario));
        var all = new WhatIfReading(
            string.Join("; ", readings.Select(one => one.Change)),
            string.Join(' ', readings.Select(one => one.Says)),
            []
        );
        var asked = string.Join(' ', changes);
        var played = PeriodChange.Of(scenario, asked, all);
        CheckRulesTool.Read(call, () => ScenarioFile.Change(scenario, [played.Words], []));
        var request = new WhatIfRequest(open.Folder!, Choice: "")
        {
            Runs = call.Whole("runs"),
            Seed = (ulong)(call.Whole("seed") ?? Simulate.UsualSeed),
        };
        var player = new WhatIfPlayer(request, new(() => new LocalRunner()) { Progress = work }, work.Cancel);
        var wording = player.Play(scenario, asked, played).GetAwaiter().GetResult().Wording;
        var view = wording.View(command: "");
        string?[] caveats =
        [
            wording.Miss is { } miss ? $"{miss} Do not quote the percentages." : null,
            "This is what the model does, not what history would have done.",
            view.Basis,
            .. scenario.Question!.Scope,
        ];
        return new()
        {
            ["understood_as"] = played.Says,
            ["answer"] = string.Join(' ', [view.Headline, .. view.Story]),
            ["percent_as_it_was"] = Show(CardResultsWording.Share(wording.Wins, first: true)),
            ["percent_with_the_change"] = Show(CardResultsWording.Share(wording.Wins, first: false)),
            ["runs"] = view.Runs,
            ["seed"] = request.Seed,
            ["caveats"] = JsonArrays.Of(caveats.OfType<string>(), text => text),
        };
    }

    private static JsonObject Choices(Scenario scenario) =>
        new()
        {
            ["case"] = scenario.Name,
            ["outcome"] = Counterfactual.About(scenario, null).Sentence,
            ["contenders"] = JsonArrays.Of(scenario.Cast.Contenders, person => scenario[person].Name),
            ["changes"] = JsonArrays.Of(
                WhatIf
                    .Menu(scenario)
                    .Select(entry => entry.Question)
                    .Where(question => WhatIf.Read(scenario, question).Change is not null)
                    .Concat(scenario.Cards.IsEmpty ? [] : scenario.Factors.Select(factor => $"without {factor.Name}")),
                text => text
            ),
        };

    private static JsonObject Show(Estimate share) =>
        new()
        {
            ["value"] = Math.Round(100 * share.Value, 1),
            ["low"] = Math.Round(100 * share.Low, 1),
            ["high"] = Math.Round(100 * share.High, 1),
        };
}
