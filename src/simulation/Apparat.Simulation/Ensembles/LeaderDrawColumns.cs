namespace Apparat.Simulation;

/// <summary>What a run drew for its faction leaders on the first day: their traits, and how many members lean to them.</summary>
internal sealed class LeaderDrawColumns(CompiledScenario compiled)
{
    private readonly int _traits = (int)Trait.Issue1 + compiled.Issues;
    private readonly bool _hasLeanings = !compiled.Scenario.Cast.Branches.IsEmpty;

    public int Count => compiled.Heads.Length * (_traits + (_hasLeanings ? 1 : 0));

    public IEnumerable<Column> Columns()
    {
        const double any = double.PositiveInfinity;
        foreach (var name in compiled.Heads.Select(h => compiled.Scenario[h].Name))
        {
            yield return Of("prestige", $"{name}'s prestige", -any, any);
            yield return Of("competence", $"{name}'s skill in office", -any, any);
            yield return Of("capacity", $"{name}'s pace in making appointments", -any, any);
            foreach (var (issue, _) in compiled.Scenario.Issues)
                yield return Of(issue, $"{name}'s position on \"{issue}\"", -any, any);
            if (_hasLeanings)
                yield return Of("leaning", $"the share of members who lean to {name}", 0, 1);

            Column Of(string what, string meaning, double low, double high) =>
                new(
                    ColumnName.AtStart + ColumnName.Slug($"{what} {name}"),
                    ColumnType.Real,
                    "",
                    low,
                    high,
                    $"{meaning} at the start",
                    "scenario"
                );
        }
    }

    public void Write(SimulationState state, ReadOnlySpan<double[]> columns, int row)
    {
        var c = 0;
        foreach (var head in compiled.Heads)
        {
            for (var trait = 0; trait < _traits; trait++)
                columns[c++][row] = state.Population.TraitOf(head.Index, (Trait)trait);
            if (_hasLeanings)
                columns[c++][row] = state.Scene.LeaningTo(head);
        }
    }
}
