namespace Apparat.Runs;

/// <summary>How the runs of one version end for the office-holder. The first three add up to 1.</summary>
/// <param name="Wins">The main outcome holds of them.</param>
/// <param name="Stalemates">Neither a win nor a defeat.</param>
/// <param name="Defeats">They have fallen, or another contender wins instead.</param>
/// <param name="Control">More than half of the deciding body supports them at the end; null if the scenario does not measure that.</param>
internal sealed record RunEndings(Estimate Wins, Estimate Stalemates, Estimate Defeats, Estimate? Control)
{
    public static RunEndings Of(Scenario scenario, Measure? support, Rows rows)
    {
        var question = scenario.Question!;
        var holder = scenario[question.Holder];
        var headline = scenario.Outcomes.First(o => o.Name == question.Headline);
        var (won, anyWon) = (Statement.Of(headline, holder).In(rows), Statement.OfSomeone(headline, scenario).In(rows));
        var fell = scenario.Outcomes.FirstOrDefault(o => o.Name == question.Fall) is { } fall
            ? Statement.Of(fall, holder).In(rows)
            : new double[rows.Count];
        var supporters = support is null ? null : rows[ColumnName.Of(support, holder)];
        return new(
            Share(run => won[run] > 0),
            Share(run => won[run] + anyWon[run] + fell[run] == 0),
            Share(run => won[run] == 0 && anyWon[run] + fell[run] > 0),
            supporters is null ? null : Share(run => supporters[run] > 0.5)
        );

        Estimate Share(Func<int, bool> holds) => Proportion.Wilson(Enumerable.Range(0, rows.Count).Count(holds), rows.Count);
    }
}
