using System.Globalization;
using System.Text.Json.Nodes;
using static System.FormattableString;

namespace Apparat.Tests.Fitting;

/// <summary>Posteriors and Bayes factors that are known exactly, through <c>apparat fit TABLE</c>.</summary>
[Trait("Speed", "Slow")]
public sealed class FitKnownAnswers : AtTheConsole
{
    private const int Simulations = 40_000;

    [Theory]
    [InlineData("normal_mean", "y=1.5")]
    [InlineData("sisson_mixture", "y=0")]
    [InlineData("beta_binomial", "y=7")]
    public async Task Posteriors_lie_within_three_standard_errors_of_the_exact_ones(string model, string observed)
    {
        var table = Write("table.csv", "theta,y\n" + string.Concat(Enumerable.Range(0, Simulations).Select(i => Simulate(model, i))));
        var cases = PublishedTable.Read("abc_posteriors.csv").Where(r => r["case"] == model).ToList();
        Assert.NotEmpty(cases);
        foreach (var row in cases)
        {
            // No continuous value is met exactly: there the adjusted neighbours must give the exact posterior.
            var adjusts = row["acceptance_probability"].Length == 0;
            var fit = await Fit([table, "--observed", observed, .. adjusts ? [] : new[] { "--tolerance", row["tolerance"] }]);
            var (theta, size, variance) = (fit["parameters"]![0]!, (double)fit["effective_size"]!, Number(row["posterior_variance"]));
            var kurtosis = model == "sisson_mixture" ? 6 : 3;

            Assert.Equal(Number(row["posterior_mean"]), (double)theta["mean"]!, 3 * Math.Sqrt(variance / size));
            Assert.Equal(variance, (double)theta["variance"]!, 3 * variance * Math.Sqrt((kurtosis - 1) / size));
            if (!adjusts && Number(row["acceptance_probability"]) is var rate)
                Assert.Equal(rate, (double)fit["acceptance"]!, 3 * Math.Sqrt(rate * (1 - rate) / Simulations));
        }
    }

    // The rows are a fine grid over each prior, weighted by how often it gives these data, other data of their sum, or anything else.
    [Theory]
    [InlineData("sum=1", "BF_given_sum", "P_poisson_given_sum")]
    [InlineData("data=1", "BF_full_data", "P_poisson_full")]
    public async Task Bayes_factors_are_exact_for_the_summary_that_was_chosen(string observed, string factor, string probability)
    {
        foreach (var row in PublishedTable.Read("abc_model_choice.csv"))
        {
            double[] data = [.. row["data"].Split(' ').Select(Number)];
            var table = Write(
                "models.csv",
                "model,data,sum,weight\n" + string.Concat(Enumerable.Range(0, 300).Select(i => Rows(data, (i + 0.5) / 300)))
            );

            var fit = await Fit(table, "--observed", observed, "--tolerance", "0", "--model", "model", "--weight", "weight");

            var poisson = fit["models"]!.AsArray().Single(m => (string)m!["name"]! == "Poisson")!;
            Assert.Equal(Number(row[factor]), (double)poisson["bayes_factor"]!, 1e-6);
            Assert.Equal(Number(row[probability]), (double)poisson["probability"]!, 1e-6);
        }

        static string Rows(double[] data, double u)
        {
            var (n, sum, rate) = (data.Length, data.Sum(), -Math.Log(u));
            var (poisson, geometric) = (Math.Pow(rate, sum) * Math.Exp(-n * rate), Math.Pow(u, n) * Math.Pow(1 - u, sum));
            return Split(
                    "Poisson",
                    poisson / data.Aggregate(1.0, (all, x) => all * Factorial(x)),
                    poisson * Math.Pow(n, sum) / Factorial(sum)
                ) + Split("geometric", geometric, geometric * Factorial(n + sum - 1) / Factorial(sum) / Factorial(n - 1));
        }

        static string Split(string model, double data, double sum) =>
            Invariant($"{model},1,1,{data}\n{model},0,1,{sum - data}\n{model},0,0,{1 - sum}\n");

        static double Factorial(double n) => n < 2 ? 1 : n * Factorial(n - 1);
    }

    [Theory]
    [InlineData("theta,y\n", ExitCode.BadInput, "no rows")]
    [InlineData("theta,z\n1,1\n", ExitCode.BadInput, "no column y")]
    [InlineData("theta,y\n1,1\nNA,2\n", ExitCode.BadInput, "cannot hold \"NA\"")]
    [InlineData("theta,y\n1,5\n2,6\n", ExitCode.WrongUse, "outside all simulated")]
    public async Task A_table_that_cannot_be_fitted_is_refused(string text, int code, string reason)
    {
        var said = await Run("fit", Write("table.csv", text), "--observed", "y=1");

        Assert.Equal(code, said.Code);
        Assert.Contains(reason, said.Error, StringComparison.Ordinal);
    }

    private static string Simulate(string model, int row)
    {
        var (theta, y) = model switch
        {
            "normal_mean" => (Normal(0), Normal(0) + (0.5 * Normal(1))),
            "sisson_mixture" => ((20 * Unit(0)) - 10, (20 * Unit(0)) - 10 + (Normal(1) * (Unit(2) < 0.5 ? 1 : 0.1))),
            _ => (Unit(0), Chance.Binomial(10, Unit(0), Unit(1))),
        };
        return Invariant($"{theta:F5},{y:F5}\n");

        double Unit(ulong which) => new Chance(1, (ulong)row).Open(Purpose.Of(model), which, 0);
        double Normal(ulong which) => StableMath.NormalQuantile(Unit(which));
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private async Task<JsonObject> Fit(params string[] words)
    {
        var said = await Run(["fit", .. words, "--json"]);
        Assert.True(said.Code == ExitCode.Done, said.Error);
        return said.Json;
    }
}
