namespace Apparat.Studies;

/// <summary>Who has most and least voting power, who has a veto and who has no say, in sentences.</summary>
internal static class PowerFindingWording
{
    private const int MostNamed = 6;
    private const double Rounding = 1e-12;

    public static IEnumerable<string> Of(PowerAnswer answer)
    {
        var structure = answer.Structure;
        if (structure.Dictator is { } dictator)
            yield return $"All power lies with {Names(answer, [dictator])}, who can decide everything alone.";
        else
        {
            yield return Shares(answer);
            yield return structure.Vetoers.IsEmpty
                ? "Nobody can block a decision alone."
                : $"Who can block a decision alone (veto): {Names(answer, structure.Vetoers)}.";
        }
        if (structure.Dummies is { IsEmpty: false } dummies)
            yield return $"Whose vote never makes a difference (dummies): {Names(answer, dummies)}.";
    }

    private static string Shares(PowerAnswer answer)
    {
        var kinds = answer.Simple.Classes;
        var shares = kinds.Select(kind => answer["shapley_shubik"]!.Values[kind.Members[0]]).ToList();
        var (most, least) = (shares.MaxBy(s => s.Value), shares.MinBy(s => s.Value));
        // Voters whom a sample cannot separate count as tied.
        var strongest = Enumerable.Range(0, kinds.Length).Where(k => shares[k].High + Rounding >= most.Low).ToList();
        var weakest = Enumerable.Range(0, kinds.Length).Where(k => shares[k].Low - Rounding <= least.High).Except(strongest).ToList();
        if (weakest.Count > 0)
            return $"The most voting power lies with {Group(strongest)}. The least lies with {Group(weakest)}. These are shares of all the power (Shapley-Shubik index).";
        return answer.Method.IsExact || kinds.Length == 1
            ? $"All {Figures.Count(answer.Game.Size)} voters have the same voting power."
            : "This sample shows no clear difference in voting power between the voters.";

        string Group(List<int> tied)
        {
            var (low, high) = (Percent(tied.Min(k => shares[k].Value)), Percent(tied.Max(k => shares[k].Value)));
            return $"{Names(answer, tied)}: {(answer.Method.IsExact ? "" : "about ")}{(low == high ? low : $"{low} to {high}")}%{(tied.Sum(k => kinds[k].Count) > 1 ? " each" : "")}";
        }
    }

    private static string Percent(double share) =>
        share switch
        {
            <= 0 => "0",
            < 0.0001 => "under 0.01",
            < 0.01 => Invariant($"{100 * share:0.##}"),
            _ => Invariant($"{100 * share:0.#}"),
        };

    private static string Names(PowerAnswer answer, IEnumerable<int> kinds)
    {
        var players = kinds.SelectMany(k => answer.Simple.Classes[k].Members).Order().Select(i => answer.Game.Players[i]).ToList();
        var named = players
            .Take(MostNamed)
            .Select(p => p.Count == 1 ? p.Name : $"the {Figures.Count(p.Count)} voters listed as \"{p.Name}\"");
        var more = players.Skip(MostNamed).Sum(p => p.Count);
        return Writing.List(more == 0 ? named : named.Append($"{Figures.Count(more)} more"));
    }
}
