namespace Apparat.Tests;

/// <summary>The textbook forms of the opinion models, by which the engine is checked.</summary>
internal static class OpinionOracles
{
    extension(FriedkinJohnsen)
    {
        /// <summary>One step with a row of weights a person.</summary>
        /// <param name="weights">Weights, row by row: how much each listens to each.</param>
        /// <param name="susceptibility">How far each gives way, in [0,1].</param>
        /// <param name="first">Where each began.</param>
        /// <param name="now">Where each stands.</param>
        /// <param name="next">Where each stands next.</param>
        /// <exception cref="ArgumentException">The spans do not belong together.</exception>
        public static void Step(
            ReadOnlySpan<double> weights,
            ReadOnlySpan<double> susceptibility,
            ReadOnlySpan<double> first,
            ReadOnlySpan<double> now,
            Span<double> next
        )
        {
            var n = now.Length;
            if (weights.Length != n * n || susceptibility.Length != n || first.Length != n || next.Length != n)
                throw new ArgumentException("Weights are n by n; everything else has n entries.", nameof(weights));
            for (var i = 0; i < n; i++)
            {
                var heard = 0.0;
                for (var j = 0; j < n; j++)
                    heard += weights[(i * n) + j] * now[j];
                next[i] = (susceptibility[i] * heard) + ((1 - susceptibility[i]) * first[i]);
            }
        }
    }

    extension(HegselmannKrause)
    {
        /// <summary>Steps until nothing moves, at most <paramref name="most"/> times; the number of steps that moved something.</summary>
        public static int Settle(Span<double> opinions, double bound, int most = 10_000)
        {
            Span<double> next = opinions.Length <= 512 ? stackalloc double[opinions.Length] : new double[opinions.Length];
            for (var step = 0; step < most; step++)
            {
                HegselmannKrause.Step(opinions, bound, next);
                var moved = 0.0;
                for (var i = 0; i < opinions.Length; i++)
                    moved = Math.Max(moved, Math.Abs(next[i] - opinions[i]));
                next.CopyTo(opinions);
                if (moved <= HegselmannKrause.Tolerance)
                    return step;
            }
            return most;
        }
    }
}
