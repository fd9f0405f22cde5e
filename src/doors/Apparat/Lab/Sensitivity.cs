namespace Apparat;

/// <summary>Global sensitivity analysis: how much of a result's variation each input accounts for.</summary>
public static class Sensitivity
{
    private static readonly string[] RowNumbers = ["", "#", "id", "index", "no", "row", "run", "point", "sample", "seed"];
    private static readonly string[] ResultNames = ["result", "output", "outcome"];

    /// <summary>Of a table with one row for each point.</summary>
    /// <param name="file">The table.</param>
    /// <param name="result">The column of results; null for one called result, output, outcome or y, or else the last with numbers.</param>
    /// <param name="inputs">The columns of inputs; none for all other columns of numbers, or the parameters in a table of runs.</param>
    /// <exception cref="ScenarioException">The table cannot be used.</exception>
    internal static SensitivityAnswer OfTable(string file, string? result, IReadOnlyList<string> inputs, CancellationToken cancel = default)
    {
        var source = new NumberTableFile(file);
        var headings = source.Table.Headings;
        var isOfRuns = headings.Contains("fingerprint");
        var usable = Enumerable
            .Range(0, headings.Count)
            .Where(c =>
                isOfRuns
                    ? headings[c].StartsWith("param_", StringComparison.Ordinal)
                    : !RowNumbers.Contains(headings[c].ToLowerInvariant()) && source.Table.HasNumbers(c)
            )
            .ToList();
        // Next to x, y is a coordinate.
        string[] resultNames = headings.Contains("x", StringComparer.OrdinalIgnoreCase) ? ResultNames : [.. ResultNames, "y"];
        result ??= Array.Find(resultNames, name => headings.Contains(name, StringComparer.OrdinalIgnoreCase));
        if (result is null && (isOfRuns || usable.Count == 0))
            throw source.Refusal(1, "Apparat cannot tell which column holds the result.", "Name it with --result.");
        var y = result is null ? usable[^1] : source.Find(result);
        var columns = (inputs.Count > 0 ? inputs.Select(name => source.Find(name)).Distinct() : usable).Where(c => c != y);
        try
        {
            var answer = SensitivityAnswer.Of(Read(y), columns.Select(Read), cancel);
            var unused = headings.Except([.. answer.Inputs.Select(x => x.Name), headings[y], ""]);
            return answer with { IsOfRuns = isOfRuns, LeftOut = isOfRuns || inputs.Count > 0 ? [] : [.. unused] };
        }
        catch (ArgumentException e) when (e.ParamName is null)
        {
            throw source.Refusal(1, e.Message);
        }

        Variable Read(int column) => new(headings[column], "", source.Numbers(column));
    }

    /// <summary>Of the runs of a scenario, each of which draws its inputs from their assumed ranges.</summary>
    /// <param name="plan">The runs.</param>
    /// <param name="result">An outcome such as <c>wins(Ada)</c>, or the column of a measure; null for the main outcome.</param>
    /// <param name="inputs">Names of inputs; none for all parameters, and the traits and leanings of the faction leaders.</param>
    /// <param name="runner">Runs the simulations; null for the threads of this machine.</param>
    /// <param name="progress">Told how far the runs have come.</param>
    /// <param name="cancel">When cancelled, the answer uses the finished runs if they are enough.</param>
    /// <exception cref="ArgumentException">There is no such result or input, or the result never varies.</exception>
    public static async Task<SensitivityAnswer> OfScenario(
        EnsemblePlan plan,
        string? result,
        IReadOnlyList<string> inputs,
        IEnsembleRunner? runner = null,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(plan);
        ArgumentNullException.ThrowIfNull(inputs);
        var scenario = plan.World;
        var columns = Ensemble.ColumnsOf(scenario).ToDictionary(c => c.Name);
        var results = ResultsOf(scenario).ToList();
        if (results.Count == 0)
            throw new ArgumentException("This scenario has no result to study. Add \"contenders:\", and \"outcomes:\" or \"measures:\".");
        var y = Find(
            results,
            result ?? (scenario.Question is { } q ? $"{q.Headline}({scenario[q.Holder].Name})" : results[0].Name),
            "result"
        );
        var drawn = InputsOf(scenario, columns).ToList();
        var chosen = inputs.Count > 0 ? [.. inputs.Select(name => Find(drawn, name, "input")).Distinct()] : drawn;
        SensitivityAnswer.EnsureSize(plan.Numbers.Length, chosen.Count);

        var watched = Watched.Only(scenario.Outcomes.Select(o => o.Name)).WithDraws;
        var runs = await (runner ?? new LocalRunner()).Run(plan with { Watched = watched }, progress, cancel).ConfigureAwait(false);
        try
        {
            return SensitivityAnswer.Of(Read(y), chosen.Select(Read), CancellationToken.None) with
            {
                IsOfRuns = true,
                Sentence = scenario
                    .Outcomes.SelectMany(o => scenario.Cast.Contenders.Select(c => Statement.Of(o, scenario[c], scenario)))
                    .FirstOrDefault(s => s.Text == y.Name)
                    ?.Sentence,
                IsComplete = runs.IsComplete,
            };
        }
        catch (ArgumentException) when (!runs.IsComplete)
        {
            throw new OperationCanceledException(cancel);
        }

        Variable Read(VariableColumn x) => new(x.Name, columns[x.Column].Meaning, runs[x.Column].ToArray());
    }

    private static IEnumerable<VariableColumn> ResultsOf(Scenario scenario) =>
        scenario
            .Cast.Contenders.Select(id => scenario[id])
            .SelectMany(who =>
                scenario
                    .Outcomes.Select(o => new VariableColumn($"{o.Name}({who.Name})", ColumnName.Of(o, who)))
                    .Concat(scenario.Measures.Select(m => new VariableColumn($"{m.Name}({who.Name})", ColumnName.Of(m, who))))
            );

    // The weights behind a leader's traits are left out: the traits themselves are inputs, and inputs must be independent.
    private static IEnumerable<VariableColumn> InputsOf(Scenario scenario, Dictionary<string, Column> columns) =>
        scenario
            .Parameters.ExceptBy(scenario.Cast.HeadTraits.SelectMany(t => t.Weights).Select(w => w.Weight.Name), p => p.Name)
            .Select(p => new VariableColumn(p.Name, ColumnName.Of(p)))
            .Concat(
                columns.Keys.Where(c => c.StartsWith(ColumnName.AtStart, StringComparison.Ordinal)).Select(c => new VariableColumn(c, c))
            )
            .Where(x => columns[x.Column].Low < columns[x.Column].High);

    private static VariableColumn Find(List<VariableColumn> all, string name, string kind) =>
        all.Find(x => x.Name == name || x.Column == Slug.Of(name))
        ?? throw new ArgumentException(
            $"There is no {kind} \"{name}\" that can vary. "
                + (
                    Nearest.To(name, all.Select(x => x.Name)) is { } meant
                        ? $"Did you mean {meant}?"
                        : $"For example: {string.Join(", ", all.Take(8).Select(x => x.Name))}."
                )
        );

    private sealed record VariableColumn(string Name, string Column);
}
