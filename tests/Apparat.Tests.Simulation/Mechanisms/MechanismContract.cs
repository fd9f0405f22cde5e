namespace Apparat.Tests;

/// <summary>What every mechanism promises; the members are found in this assembly.</summary>
[Trait("Speed", "Slow")]
public sealed class MechanismContract
{
    private const ulong Seed = 11;

    public static IEnumerable<string> Names => Members.Keys;

    public static Mechanism Named(string name) => Members[name];

    public static TheoryData<string> All => [.. Members.Keys];

    public static TheoryData<string> WithNeutral => [.. Members.Where(m => m.Value.Neutral is not null).Select(m => m.Key)];

    public static TheoryData<string> NamedAsWeak => [.. NamedUnder("- **Weak:**")];

    public static TheoryData<string> NamedAsNotShown => [.. NamedUnder("- **Not shown:**")];

    private static SortedDictionary<string, Mechanism> Members { get; } =
        new(
            typeof(Mechanism)
                .Assembly.GetTypes()
                .Where(t => !t.IsAbstract && typeof(Mechanism).IsAssignableFrom(t))
                .Select(t => (Mechanism)Activator.CreateInstance(t)!)
                .ToDictionary(m => m.Name, StringComparer.Ordinal),
            StringComparer.Ordinal
        );

    [Theory]
    [MemberData(nameof(All))]
    public async Task With_shipped_settings_a_mechanism_moves_its_statistic_by_five_standard_errors_or_is_named_as_weak(string name)
    {
        var mechanism = Members[name];

        var miss = await Miss(mechanism, mechanism.Played, mechanism.Replaced);

        if (NamedUnder("- **Weak:**").Concat(NamedUnder("- **Not shown:**")).Contains(name))
            Assert.True(miss is not null, $"{name} shows with shipped settings. Take it off the list in mechanisms.md.");
        else
            Assert.True(miss is null, miss);
    }

    [Theory]
    [MemberData(nameof(NamedAsWeak))]
    public async Task A_weak_mechanism_moves_its_statistic_where_nothing_hides_it(string name)
    {
        var mechanism = Members[name];

        var miss = await Miss(mechanism, Alone(mechanism.Played), Alone(mechanism.Replaced));

        Assert.True(miss is null, miss);
    }

    [Theory]
    [MemberData(nameof(NamedAsNotShown))]
    public async Task A_mechanism_whose_effect_is_not_shown_still_acts(string name) =>
        Assert.NotEqual((await Run(Members[name].Played, 40)).Fingerprint, (await Run(Members[name].Replaced, 40)).Fingerprint);

    [Theory]
    [MemberData(nameof(WithNeutral))]
    public async Task A_mechanism_at_its_neutral_value_is_absent_bit_for_bit(string name)
    {
        var mechanism = Members[name];
        var neutral = await Run(mechanism.Neutral!, 40);
        var absent = await Run(mechanism.Absent, 40);
        Assert.Equal(absent.Fingerprint, neutral.Fingerprint);
    }

    // Users are told which mechanisms miss the contract, so the names are read from their page.
    private static IEnumerable<string> NamedUnder(string start) =>
        File.ReadLines(Path.Combine(Golden.Root, "docs", "model", "mechanisms.md"))
            .Single(line => line.StartsWith(start, StringComparison.Ordinal))[start.Length..]
            .Split(';', StringSplitOptions.TrimEntries)
            .Select(name => Members.Keys.Single(known => known.Equals(name.TrimEnd('.'), StringComparison.OrdinalIgnoreCase)));

    // Null if the statistic moves. Most show in far fewer runs than they may take; four looks still leave no room for chance.
    private static async Task<string?> Miss(Mechanism mechanism, Scenario with, Scenario without)
    {
        if (mechanism.Statistic is null)
            return TracedMiss(mechanism, with, without);
        var (played, replaced) = (await Run(with, 40), await Run(without, 40));
        for (var part = 8; ; part /= 2)
        {
            var runs = mechanism.Runs / part;
            (played, replaced) = (await RunOn(played, runs), await RunOn(replaced, runs));
            var (mean, error) = Paired(played[mechanism.Statistic], replaced[mechanism.Statistic]);
            if (error > 0 && mechanism.Direction * mean >= 5 * error)
                return null;
            if (part == 1)
                return $"{mechanism}: {mechanism.Direction * mean / error:F1} standard errors. It moves {Moved(played, replaced)}";
        }
    }

    private static string? TracedMiss(Mechanism mechanism, Scenario with, Scenario without)
    {
        int[] numbers = [.. Enumerable.Range(0, mechanism.Runs)];
        var pairs = Histories
            .Tell(with, Seed, [.. numbers])
            .Zip(Histories.Tell(without, Seed, [.. numbers]), (a, b) => (With: mechanism.Traced(a), Without: mechanism.Traced(b)))
            .Where(pair => double.IsFinite(pair.With - pair.Without))
            .ToList();
        var (mean, error) = Paired([.. pairs.Select(p => p.With)], [.. pairs.Select(p => p.Without)]);
        var errors = mechanism.Direction * mean / error;
        return errors >= 5 ? null : $"{mechanism}: {errors:F1} standard errors in {pairs.Count} pairs of runs.";
    }

    // Firm clients and careful leaders make votes few and one-sided, which hides a weak mechanism.
    private static Scenario Alone(Scenario world)
    {
        string[] off =
        [
            "whole_list",
            "camps",
            "steady",
            "b_step",
            "shared_list",
            "leaders_move",
            "hidden",
            "repose",
            "b_band",
            "b_org",
            "b_word",
        ];
        return off.Select(name => new SetParameter(name, new Fixed(0)))
            .Concat([new("b_loy", new LogNormal(2, 0.5)), new("sifting", new Fixed(1)), new("personal", new Fixed(1))])
            .Aggregate(world, (s, set) => s with { Settings = set.Apply(s).Settings.SetItems(s.Settings) });
    }

    // What it does move, the clearest first: where to look when the contract fails.
    private static string Moved(Ensemble a, Ensemble b) =>
        string.Join(
            "; ",
            a.Columns.Where(c => b.Has(c.Name))
                .Select(c => (c.Name, D: Paired(a[c.Name], b[c.Name])))
                .Where(x => x.D.Error > 0)
                .OrderByDescending(x => Math.Abs(x.D.Mean / x.D.Error))
                .Take(8)
                .Select(x => $"{x.Name} by {x.D.Mean:F4} ({x.D.Mean / x.D.Error:F1} standard errors)")
        );

    private static Task<Ensemble> Run(Scenario world, int runs) => new LocalRunner().Run(EnsemblePlan.Of(world, null, Seed, runs));

    private static async Task<Ensemble> RunOn(Ensemble done, int runs) =>
        runs <= done.Runs
            ? done
            : Ensemble.Merge([
                done,
                await new LocalRunner().Run(done.Plan with { Numbers = [.. Enumerable.Range(done.Runs, runs - done.Runs)] }),
            ]);

    // Missing values (an outcome that never came) count as the length of the scenario.
    private static (double Mean, double Error) Paired(ReadOnlySpan<double> a, ReadOnlySpan<double> b)
    {
        double sum = 0,
            squares = 0;
        for (var i = 0; i < a.Length; i++)
        {
            var d = Known(a[i]) - Known(b[i]);
            sum += d;
            squares += d * d;
        }
        var mean = sum / a.Length;
        return (mean, Math.Sqrt(Math.Max(0, (squares / a.Length) - (mean * mean)) / a.Length));

        static double Known(double x) => double.IsNaN(x) ? 48 : x;
    }
}
