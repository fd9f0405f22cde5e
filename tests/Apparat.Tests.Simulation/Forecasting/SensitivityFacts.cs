using System.Globalization;

namespace Apparat.Tests.Forecasting;

/// <summary><c>apparat sensitivity</c> against exact Sobol indices, and on tables as people bring them.</summary>
public sealed class SensitivityFacts : AtTheConsole
{
    [Theory]
    [InlineData("Ishigami", new double[0])]
    [InlineData("Sobol g a=(0,1,", new[] { 0, 1, 4.5, 9, 99, 99, 99, 99 })]
    [InlineData("Sobol g a=(0,0.5,", new[] { 0, 0.5, 3, 9, 99, 99 })]
    public async Task Published_indices_lie_within_narrow_intervals(string function, double[] a)
    {
        var file = a.Length == 0 ? Table(Points(16_384, 3), Ishigami) : Table(Points(16_384, a.Length), G);
        var json = (await Run("sensitivity", file, "--json")).Json;
        var rows = PublishedTable
            .Read("sobol_indices.csv")
            .Where(r => r["function"].StartsWith(function, StringComparison.Ordinal))
            .ToList();

        Assert.True(rows.Count >= 14);
        foreach (var (quantity, exact) in rows.Select(r => (r["quantity"], PublishedTable.Number(r["computed_12dp"]))))
        {
            if (quantity is "V" or "mean")
                Assert.Equal(exact, (double)json[quantity == "V" ? "variance" : "mean"]!, 0.04 * exact);
            else if (quantity is ['S', >= '1' and <= '9' and var i, var j])
                Assert.Equal(
                    exact,
                    json["pairs"]!
                        .AsArray()
                        .Where(p => $"{p!["inputs"]![0]}{p["inputs"]![1]}" == $"x{i}x{j}")
                        .Sum(p => (double)p!["second_order"]!["value"]!),
                    0.015
                );
            else
            {
                var index = json["inputs"]![quantity[^1] - '1']![
                    quantity[1] switch
                    {
                        'T' => "total",
                        'h' => "shapley",
                        _ => "first_order",
                    }
                ]!;
                Assert.Equal(exact, (double)index["value"]!, 0.015);
                Assert.InRange(exact, (double)index["low"]!, (double)index["high"]! + (double)json["unexplained"]!);
                Assert.InRange((double)index["standard_error"]!, 0, 0.01);
            }
        }

        double G(double[] x) => x.Zip(a, (u, w) => (Math.Abs((4 * u) - 2) + w) / (1 + w)).Aggregate((p, q) => p * q);
    }

    // Yes with probability x: the input explains (1/12) / (1/4) of the variance, and chance the rest.
    [Fact]
    public void With_a_random_result_intervals_hold_and_idle_inputs_get_next_to_nothing()
    {
        var fits = Enumerable
            .Range(0, 100)
            .Select(seed => Points(1000, 4, (ulong)seed))
            .Select(p => new SobolIndices(
                [.. Enumerable.Range(0, 3).Select(i => p.Select(x => x[i]).ToArray())],
                [.. p.Select(x => x[3] < x[0] ? 1.0 : 0)]
            ))
            .ToList();

        Assert.InRange(fits.Count(f => f.Inputs[0].First is { Low: < 1 / 3.0, High: > 1 / 3.0 }), 90, 100);
        Assert.InRange(fits.Average(f => f.Inputs[1].Total.Value), 0, 0.002);
        Assert.Equal(2 / 3.0, fits.Average(f => f.Unexplained), 0.01);
    }

    [Fact]
    public async Task A_spreadsheet_gives_the_same_indices_as_a_plain_table()
    {
        var plain = Table(Points(300, 3), Ishigami);
        var lines = (await File.ReadAllLinesAsync(plain)).Select(
            (l, i) => $"{(i == 0 ? "id" : i)};{l.Replace(',', ';').Replace('.', ',')};remark"
        );
        var saved = Write("saved.csv", $"\uFEFFMy points\r\n\r\n{string.Join("\r\n", lines)}");

        Assert.Equal(
            (await Run("sensitivity", plain, "--json")).Json["inputs"]!.ToString(),
            (await Run("sensitivity", saved, "--json")).Json["inputs"]!.ToString()
        );
    }

    [Fact]
    public async Task Inputs_that_vary_together_are_named()
    {
        var said = await Run("sensitivity", Table([.. Points(300, 2).Select(x => new[] { x[0], x[0] + x[1] })], x => x[1]));

        Assert.Contains("cannot be separated: x1 and x2", said.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a,y\n1,2\n2,3\n", "at least 25")]
    [InlineData("a,y\n1,2\n2,NaN\n", ":3:1: error APP660")]
    [InlineData("a,y\n1,2\n,3\n", "an empty cell")]
    [InlineData("id,a,y\n1,1,2\nTotal,1,2\n", "sums up")]
    [InlineData("1,2\n2,3\n", "a row of headings")]
    public async Task A_table_that_cannot_be_used_is_refused(string table, string message)
    {
        var said = await Run("sensitivity", Write("bad.csv", table));

        Assert.Equal(ExitCode.BadInput, said.Code);
        Assert.Contains(message, said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task In_a_scenario_it_finds_the_one_parameter_that_matters_and_shows_progress()
    {
        var said = await Run(
            "sensitivity",
            Write("court.yaml", ForecastFacts.Court),
            "--set",
            "Court.turnover=0..0.05",
            "--runs",
            "400",
            "--json",
            "--progress",
            "json"
        );

        Assert.Equal(
            "Court.turnover",
            (string?)Assert.Single(said.Json["inputs"]!.AsArray(), x => (double)x!["total"]!["value"]! > 0.05)!["name"]
        );
        Assert.Contains("\"done\":400", said.Error, StringComparison.Ordinal);
    }

    private static double Ishigami(double[] u)
    {
        var x = Array.ConvertAll(u, v => Math.PI * ((2 * v) - 1));
        return (Math.Sin(x[0]) * (1 + (0.1 * x[2] * x[2] * x[2] * x[2]))) + (7 * Math.Sin(x[1]) * Math.Sin(x[1]));
    }

    private static double[][] Points(int count, int inputs, ulong seed = 1)
    {
        var (chance, purpose) = (new Chance(seed, 0), Purpose.Of("point"));
        return
        [
            .. Enumerable.Range(0, count).Select(n => Enumerable.Range(0, inputs).Select(i => chance.Unit(purpose, (ulong)i, n)).ToArray()),
        ];
    }

    private string Table(double[][] points, Func<double[], double> result)
    {
        var rows = points.Select(x => string.Join(',', x.Append(result(x)).Select(v => v.ToString(CultureInfo.InvariantCulture))));
        return Write("points.csv", string.Join('\n', rows.Prepend(string.Concat(points[0].Select((_, i) => $"x{i + 1},")) + "y")));
    }
}
