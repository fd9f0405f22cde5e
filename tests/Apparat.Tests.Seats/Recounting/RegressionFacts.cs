using MathNet.Numerics.LinearAlgebra;

namespace Apparat.Tests.Recounting;

/// <summary><see cref="FixedEffectsRegression"/> against plain least squares, and against errors worked out by hand.</summary>
public sealed class RegressionFacts
{
    [Fact]
    public void The_slope_is_that_of_least_squares_with_a_column_for_each_effect()
    {
        // Terms overlap in a chain, as on a court.
        var random = new Random(1);
        RegressionBallot[] ballots =
        [
            .. from vote in Enumerable.Range(0, 30)
            from seat in Enumerable.Range(0, 5)
            select new RegressionBallot(vote, (vote / 3) + seat, random.Next(3) == 0, random.Next(2) == 0, random.Next(2) == 0),
        ];
        var design = Matrix<double>.Build.DenseOfRows(
            ballots.Select(b =>
                Enumerable
                    .Range(0, 30)
                    .Select(v => v == b.Vote)
                    .Concat(Enumerable.Range(1, 13).Select(p => p == b.Person))
                    .Prepend(b.X)
                    .Select(x => x ? 1.0 : 0)
            )
        );
        var exact = design.QR().Solve(Vector<double>.Build.DenseOfEnumerable(ballots.Select(b => b.Y ? 1.0 : 0)))[0];
        var slope = new FixedEffectsRegression(ballots, perVote: true, perPerson: true).Slope()!;
        var withZ = design.InsertColumn(1, Vector<double>.Build.DenseOfEnumerable(ballots.Select(b => b.Z ? 1.0 : 0)));

        Assert.Equal(exact, slope.Value, 8);
        Assert.Equal(
            withZ.QR().Solve(Vector<double>.Build.DenseOfEnumerable(ballots.Select(b => b.Y ? 1.0 : 0)))[0],
            new FixedEffectsRegression(ballots, perVote: true, perPerson: true).Slope(withZ: true)!.Value,
            8
        );
        Assert.Equal(MathNet.Numerics.Distributions.StudentT.InvCDF(0, 1, 13, 0.975), (slope.High - slope.Value) / slope.StandardError, 3);
    }

    [Fact]
    public void If_nobody_changes_kind_even_a_long_chain_of_terms_gives_no_slope_within_people()
    {
        RegressionBallot[] ballots =
        [
            .. from vote in Enumerable.Range(0, 40)
            from person in Enumerable.Range(vote, 2)
            select new RegressionBallot(vote, person, person < 20, person == vote),
        ];

        Assert.Null(new FixedEffectsRegression(ballots, perVote: true, perPerson: true).Slope());
    }

    // Without effects the slope is a difference of two shares. Leaving out each of the four gives -0.5, 0.5, 0.5 and -0.5.
    [Fact]
    public void The_jackknife_leaves_out_one_person_at_a_time()
    {
        RegressionBallot[] ballots = [new(0, 0, true, true), new(0, 1, true, false), new(0, 2, false, true), new(0, 3, false, false)];

        Assert.Equal(Math.Sqrt(0.75), new FixedEffectsRegression(ballots, perVote: false, perPerson: false).JackknifeError()!.Value, 9);
    }

    // Ten copies of each ballot add nothing, but would seem to: the variance is 1/3 by person, and 1/39 by ballot.
    [Fact]
    public void The_factor_shows_what_clustering_adds()
    {
        RegressionBallot[] ballots = [.. Enumerable.Range(0, 40).Select(i => new RegressionBallot(i / 4, i % 4, i % 4 < 2, i % 2 == 0))];

        Assert.Equal(Math.Sqrt(13), new FixedEffectsRegression(ballots, perVote: false, perPerson: false).Slope()!.Factor!.Value, 9);
    }

    // The residuals are 1/3, 1/3, -2/3 and their opposites, so the variance is 8/45 by person and by ballot.
    [Fact]
    public void A_slope_has_the_error_of_its_residuals()
    {
        RegressionBallot[] ballots =
        [
            .. Enumerable.Range(0, 6).Select(person => new RegressionBallot(0, person, person < 3, person is 0 or 1 or 3)),
        ];

        var slope = new FixedEffectsRegression(ballots, perVote: false, perPerson: false).Slope()!;

        Assert.Equal(1 / 3.0, (slope.Low + slope.High) / 2, 9);
        Assert.Equal(Math.Sqrt(8 / 45.0), slope.StandardError, 9);
        Assert.Equal(1, slope.Factor!.Value, 9);
        Assert.Null(new FixedEffectsRegression(ballots[..3], perVote: false, perPerson: false).Slope());
    }
}
