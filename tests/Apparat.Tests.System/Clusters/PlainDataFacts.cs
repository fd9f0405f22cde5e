using System.Collections.Immutable;

namespace Apparat.Tests.Clusters;

/// <summary>What arrives on a node is what was sent.</summary>
public sealed class PlainDataFacts
{
    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Every_shipped_scenario_and_version_gives_the_same_run_after_the_journey()
    {
        var plans =
            from name in ScenarioFile.Shipped()
            let scenario = ScenarioFile.Load(name)
            from change in scenario.Factors.SelectMany(f => f.References).Select(r => r.Change).Prepend<Amendment?>(null)
            select EnsemblePlan.Of(scenario, change, 7, 1);

        foreach (var plan in plans)
            await TravelsUnchanged(plan);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Deeds_travel()
    {
        var scenario = ScenarioFile.Load("history/bolshevik-party");
        string[] deeds = ["Trotsky votes against Stalin on 1925-01-17", "Zinoviev stays out of alliances from 1925-10"];

        await TravelsUnchanged(EnsemblePlan.Of(scenario, ScenarioFile.Change(scenario, deeds, []), 7, 3));
    }

    [Fact]
    public void What_was_one_object_stays_one_and_equal_objects_stay_two()
    {
        var (one, twin) = (new Struck(1), new Struck(1));

        var copy = Copy(new[] { one, twin, one });

        Assert.Equal(one, copy[0]);
        Assert.Same(copy[0], copy[2]);
        Assert.NotSame(copy[0], copy[1]);
    }

    [Fact]
    public void Empty_and_missing_values_keep_their_meaning()
    {
        Assert.Equal(Citation.None, Copy(Citation.None));
        Assert.True(Copy(default(ImmutableArray<int>)).IsDefault);
        Assert.True(double.IsNegative(Copy(-0.0)));
        Assert.Equal(["a", "b"], Copy(ImmutableSortedSet.Create(StringComparer.Ordinal, "b", "a")));
    }

    [Fact]
    public void What_would_arrive_changed_is_refused_by_name()
    {
        var refusal = Assert.Throws<RefusedCallException>(() => Copy(new DueWhen(_ => true)));

        Assert.StartsWith("DueWhen cannot be sent", refusal.Message, StringComparison.Ordinal);
        Assert.Throws<RefusedCallException>(() => Copy(ImmutableHashSet.Create(StringComparer.OrdinalIgnoreCase, "a")));
    }

    [Fact]
    public void Work_from_another_build_is_refused()
    {
        var bytes = new ObjectGraphSerialiser().Write(1);
        bytes[10] ^= 1;

        Assert.Contains(
            "Another build",
            Assert.Throws<IOException>(() => new ObjectGraphSerialiser().Read<int>(bytes)).Message,
            StringComparison.Ordinal
        );
    }

    internal static void Same(Ensemble expected, Ensemble actual)
    {
        Assert.Equal(expected.Numbers, actual.Numbers);
        Assert.Equal(expected.Fingerprint, actual.Fingerprint);
        Assert.Equal(expected.Columns, actual.Columns);
        Assert.All(expected.Columns, c => Assert.True(expected[c.Name].SequenceEqual(actual[c.Name]), c.Name));
        Assert.True(Sums(expected).SequenceEqual(Sums(actual)));

        static IEnumerable<double> Sums(Ensemble table) => table.Series.SelectMany(s => s.Sum.Concat(s.SumOfSquares));
    }

    private static async Task TravelsUnchanged(EnsemblePlan plan) =>
        Same(await new LocalRunner(1).Run(plan), await new LocalRunner(1).Run(Copy(RunBatch.Of(plan, default)[0].Plan)));

    private static T Copy<T>(T value) => new ObjectGraphSerialiser().Read<T>(new ObjectGraphSerialiser().Write(value));
}
