using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Apparat.Tests;

/// <summary>Without <c>--runs</c>, <c>explain</c> and <c>decided</c> stop when each share is within five points.</summary>
public sealed class EnoughRunsFacts : AtTheConsole
{
    [Theory]
    [InlineData(0, 100, true)]
    [InlineData(5, 100, false)]
    [InlineData(10, 200, true)]
    [InlineData(150, 300, false)]
    public void A_share_near_a_half_needs_more_runs(int count, int runs, bool areEnough) =>
        Assert.Equal(areEnough, EnoughRuns.For(Proportion.Wilson(count, runs)));

    [Fact]
    public void Four_hundred_runs_are_enough_for_any_share() =>
        Assert.All(Enumerable.Range(0, EnoughRuns.Most + 1), count =>
            Assert.True(EnoughRuns.For(Proportion.Wilson(count, EnoughRuns.Most)))
        );

    [Fact]
    public async Task The_answer_rests_on_the_first_runs_whatever_the_threads()
    {
        // The holder wins about two runs in three, which 300 runs do not settle. The page has six versions.
        var alone = await Run("explain", Board, "--threads", "1", "--html", Path("alone.html"));
        var shared = await Run("explain", Board, "--threads", "3", "--fresh", "--html", Path("shared.html"));
        var counted = await Run("explain", Board, "--runs", "400", "--html", Path("counted.html"));

        Assert.StartsWith("2400 runs in ", alone.Error, StringComparison.Ordinal);
        Assert.Equal(counted.Out, alone.Out);
        Assert.Equal(alone.Out, shared.Out);
        Assert.Equal(Fingerprint("alone.html"), Fingerprint("shared.html"));
        Assert.Contains($"apparat explain {Board} --seed 1922 --full", alone.Error, StringComparison.Ordinal);

        string Fingerprint(string page) =>
            Regex.Matches(File.ReadAllText(Path(page)), @"fingerprint \w{32}", RegexOptions.None, TimeSpan.FromSeconds(5)).Single().Value;
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Each_share_of_decided_is_within_five_points_and_a_settled_one_has_the_fewest_runs()
    {
        string[] command = ["decided", Board, "--step", "60", "--turns", "1", "--json"];

        var said = await Run([.. command, "--threads", "1"]);

        var points = Shares("points", "probability");
        JsonNode[] compared = [.. Shares("turning_points", "before"), .. Shares("turning_points", "with"), .. Shares("moves", "with")];
        Assert.NotEmpty(compared);
        Assert.All(points.Concat(compared), share =>
        {
            Assert.InRange((double)share["high"]! - (double)share["value"]!, 0, 0.05);
            Assert.InRange((double)share["value"]! - (double)share["low"]!, 0, 0.05);
        });
        Assert.Equal(100, (int)points[^1]["runs"]!);
        Assert.Equal(said.Out, (await Run([.. command, "--threads", "3", "--fresh"])).Out);

        JsonNode[] Shares(string list, string field) => [.. said.Json[list]!.AsArray().Select(entry => entry![field]!)];
    }
}
