using System.Collections.Immutable;

namespace Apparat.Tests;

/// <summary>Textbook formulas of contribution and responsibility, by which the studies are checked.</summary>
internal static class CauseOracles
{
    extension(CoalitionalGame game)
    {
        /// <summary>Shapley values; they sum to v(all) - v(none).</summary>
        public ImmutableArray<double> Shapley() => game.Owen([.. Enumerable.Repeat(0, game.Factors)]);

        /// <summary>Owen values: factors of one union stay together in every order; they sum to v(all) - v(none).</summary>
        /// <param name="unions">The number of each factor's union.</param>
        public ImmutableArray<double> Owen(ImmutableArray<int> unions)
        {
            var design = new OwenValueWeights(unions);
            var shares = new double[game.Factors];
            for (var i = 0; i < shares.Length; i++)
            {
                foreach (var (set, weight) in design.Marginals(i))
                    shares[i] += weight * (game.Values[set | (1 << i)] - game.Values[set]);
                shares[i] /= design.Denominator;
            }
            return [.. shares];
        }
    }

    extension(Division division)
    {
        /// <summary>A division among equals, for example 7 to 4 with a majority of 6.</summary>
        public static Division Of(int yes, int no, int needed) =>
            new(needed, [.. Enumerable.Repeat(1, yes + no)], [.. Enumerable.Range(0, yes + no).Select(i => i < yes)]);

        /// <summary>Degree of responsibility for the result, in [0,1]: 1/(1+k), k the changes until critical (Chockler and Halpern 2004).</summary>
        public double Responsibility(int voter) => division.ChangesUntilCritical(voter) is { } k ? 1.0 / (1 + k) : 0;
    }
}
