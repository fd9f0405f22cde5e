using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>what_if</c>: a shipped case with and without a change, as <c>apparat what-if</c> plays it. It stores nothing.</summary>
internal static class WhatIfTool
{
    private const int UsualRuns = 100;

    public static JsonObject Run(ShippedCases cases, ToolArguments call, ToolCallProgress work)
    {
        work.Report(0);
        var (scenario, changes) = (cases.Open(call).Scenario, call.Texts("changes"));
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
        var played = PeriodChange.Of(scenario, string.Join(' ', changes), all);
        var change = CheckRulesTool.Read(call, () => ScenarioFile.Change(scenario, [played.Words], [])!);
        var (runs, seed) = (call.Whole("runs") ?? UsualRuns, call.Whole("seed") ?? Simulate.UsualSeed);
        var answer = Compared(change);
        var lead = ComparisonReport.Of(scenario.Name, answer, null, "").Lead;
        if (JobComparison.Of(scenario, played.Baseline, played.Change) is { } job)
            lead = lead.Add(job.Beside(scenario, Compared(job.Change).Difference.Second));
        return new()
        {
            ["understood_as"] = played.Says,
            ["answer"] = string.Join(' ', lead),
            ["percent_as_it_was"] = Show(answer.Difference.First),
            ["percent_with_the_change"] = Show(answer.Difference.Second),
            ["runs"] = runs,
            ["seed"] = seed,
            ["caveats"] = JsonArrays.Of(
                answer
                    .Cautions.Select(caution => caution.What)
                    .Except(lead)
                    .Take(3)
                    .Prepend(
                        $"This is what the model does, not what history would have done. {SimulationWording.AssumedSupport(scenario, "It")}".TrimEnd()
                    ),
                text => text
            ),
        };

        CounterfactualAnswer Compared(Amendment with)
        {
            var (start, outcome) = (played.StartIn(scenario), Counterfactual.About(scenario, null));
            var compared = Counterfactual
                .Run(start, played.Baseline, with, outcome, (ulong)seed, runs, new LocalRunner(), work, work.Cancel)
                .GetAwaiter()
                .GetResult();
            work.Cancel.ThrowIfCancellationRequested();
            return compared;
        }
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
