using System.Text.Json.Nodes;

namespace Apparat.Tests.Recounting;

/// <summary>What one would have to believe, on invented councils whose true causes are known.</summary>
public sealed class BeliefFacts : AtTheConsole
{
    private const string Flagship = "history/bolshevik-party";
    private const ulong Seed = 7;
    private const int Old = 12;
    private const int New = 20;
    private const int Others = Old + New;
    private const string Patronage = "0.02";
    private const string Friendship = "0.6..0.9";
    private static readonly string[] Days = ["2002-03-15", "2002-09-15", "2003-03-15"];

    [Fact]
    [Trait("Speed", "Slow")]
    public void The_same_counts_through_patronage_and_through_friendship_cannot_be_told_apart()
    {
        var byPatronage = Simulated(Council(Patronage), hasPowers: true, runs: 600).Select(r => string.Join(' ', r.With));
        var byFriendship = Simulated(Council(Friendship), hasPowers: false, runs: 600).Select(r => string.Join(' ', r.With));
        var counts = byPatronage.Intersect(byFriendship).Select(c => c.Split(' ').Select(int.Parse).ToArray()).First();

        foreach (var support in new[] { Patronage, Friendship })
        {
            var table = Council(support, counts).Run(Seed, runs: 600);

            Assert.All(Enumerable.Range(0, Days.Length), vote => Assert.Equal(BeliefVerdict.CannotTell, table.Verdict(0, vote)));
        }
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void Named_votes_that_follow_the_appointments_show_that_the_office_decided()
    {
        var counted = Council(Patronage, [New, New, New]).Run(Seed, runs: 1000);
        var named = Council(Patronage, [New, New, New], named: true).Run(Seed, runs: 1000);

        Assert.NotEqual(BeliefVerdict.Decided, counted.Verdict(0, 0));
        Assert.All(Enumerable.Range(0, Days.Length), vote => Assert.Equal(BeliefVerdict.Decided, named.Verdict(0, vote)));
        Assert.DoesNotContain(named.Fitting(), version => !version.HasPowers);
    }

    [Theory]
    [InlineData("")]
    [InlineData("b_band: 0, b_fear: 3")]
    [Trait("Speed", "Slow")]
    public void Intervals_cover_the_true_count_without_the_powers_and_beat_unweighted_ones(string otherDesign)
    {
        const string Unknown = "0..0.6";
        var analyst = Council(Unknown);
        var (with, without) = (Forecasts(analyst, Seed, true, 600), Forecasts(analyst, Seed, false, 600));
        var (covered, weightedScore, unweightedScore) = (0, 0, 0);

        foreach (var record in Simulated(Council(Unknown, priors: otherDesign), hasPowers: true, runs: 200))
        {
            var votes = analyst.Votes.Select((vote, v) => vote with { Count = (record.With[v], Others), Ballots = [] }).ToList();
            var (weighted, unweighted) = new WeightedRuns(votes, with, new()).Without(0, without);
            var truth = votes[0].Sure + record.Without[0];
            covered += weighted.Low <= truth && truth <= weighted.High ? 1 : 0;
            (weightedScore, unweightedScore) = (weightedScore + Score(weighted, truth), unweightedScore + Score(unweighted, truth));
        }

        var said = $"Covered {covered} of 200; interval scores {weightedScore} weighted, {unweightedScore} unweighted.";
        TestContext.Current.TestOutputHelper!.WriteLine(said);
        // Under another design the intervals promise nothing, but should not be useless.
        Assert.True(otherDesign.Length > 0 ? covered >= 100 : covered >= 170 && weightedScore < unweightedScore, said);

        // The interval score of Gneiting and Raftery (2007), for 90%.
        static int Score(VoteForecast f, int truth) => f.High - f.Low + (20 * (Math.Max(0, f.Low - truth) + Math.Max(0, truth - f.High)));
    }

    [Fact]
    public void Fewer_than_a_hundred_effective_runs_give_no_verdict()
    {
        var table = Council(Patronage, [New, New, New], named: true).Run(Seed, runs: 99);

        Assert.All(Enumerable.Range(0, Days.Length), vote => Assert.Equal(BeliefVerdict.TooFewRuns, table.Verdict(0, vote)));
        Assert.Contains(
            "too few for a verdict",
            new OfficeEffectByBeliefReport(table).HowItFits(table.Versions[0]),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Every_weighted_figure_has_its_unweighted_twin_and_its_effective_runs()
    {
        var table = Shipped();
        var report = new OfficeEffectByBeliefReport(table);

        foreach (var version in report.WithPowers)
        {
            var (weighted, unweighted) = version.Without[0][0];
            var row = report.Chances(version, 0).Rows[0];
            Assert.Equal($"{100 * weighted.Fails:0}% ({100 * unweighted.Fails:0}%)", row[1].Text);
            Assert.Equal($"{weighted.Low} to {weighted.High} ({unweighted.Low} to {unweighted.High})", row[2].Text);
            Assert.Contains($"amount to {version.EffectiveRuns} effective", report.HowItFits(version), StringComparison.Ordinal);
        }
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task The_world_without_powers_stays_among_the_versions_with_its_fit_printed()
    {
        var table = Shipped();
        var powerless = table.Versions.Where(v => !v.HasPowers).ToList();

        var said = await Run("beliefs", Flagship, "--support", "0.3", "--deference", "1");

        Assert.Equal(table.Versions.Length, 2 * powerless.Count);
        Assert.All(powerless, v =>
            Assert.Contains(FormattableString.Invariant($"{v.Fit:0.0} ({v.EffectiveRuns:N0})"), said.Out, StringComparison.Ordinal)
        );
        Assert.Contains("With support 30% and deference 1", said.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void Powers_that_nobody_uses_turn_no_vote_and_threads_change_nothing()
    {
        var council = Council(Friendship, [New, New, New], slate: "0");

        var (one, two) = (council.Run(Seed, runs: 50, threads: 1), council.Run(Seed, runs: 50, threads: 2));

        Assert.All(one.Versions.SelectMany(v => v.Without).SelectMany(v => v), vote => Assert.Equal(0, vote.Weighted.Fails));
        Assert.Equal(one.Versions.Select(v => v.Fit), two.Versions.Select(v => v.Fit));
    }

    [Theory]
    [InlineData(10, 0.5)]
    [InlineData(500, 0.99)]
    [InlineData(0, 0.2)]
    public void Counts_are_beta_binomial(int voters, double mean)
    {
        var chances = new VoteLikelihood(0.1).Counts(voters, mean);

        Assert.Equal(1, chances.Sum(), 9);
        Assert.Equal(voters * mean, chances.Select((p, k) => p * k).Sum(), 6);
        Assert.Equal(
            voters * mean * (1 - mean) * (1 + (0.1 * (voters - 1))),
            chances.Select((p, k) => p * Math.Pow(k - (voters * mean), 2)).Sum(),
            6
        );
    }

    [Fact]
    public async Task A_saved_table_is_used_until_the_votes_change_or_it_is_damaged()
    {
        Council(Patronage, [New, New, New]);
        var council = Path("council");
        Assert.Equal(ExitCode.Done, (await Run("beliefs", council, "--runs", "20", "--save")).Code);

        Assert.Equal(20, (int)JsonNode.Parse((await Run("beliefs", council, "--json")).Out)!["table"]!["runs"]!);
        Assert.Contains(
            "its votes have changed",
            BeliefFile.Find(council, Council(Patronage, [New, New, Others])).Problem,
            StringComparison.Ordinal
        );
        Write("council/scenario.beliefs.json", "{\"schema\": \"apparat/beliefs/1\"}");
        Assert.Contains("damaged", BeliefFile.Find(council, Council(Patronage)).Problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("no vote to replay", "governance/self-perpetuating-board")]
    [InlineData("--support takes a number from 0 to 1", Flagship, "--support", "30")]
    [InlineData("--deference takes a number", Flagship, "--deference", "much")]
    [InlineData("at most 100,000", Flagship, "--runs", "100001")]
    [Trait("Speed", "Slow")]
    public async Task What_cannot_be_replayed_is_refused_with_a_repair(string says, params string[] words)
    {
        var said = await Run(["beliefs", .. words]);

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Contains(says, said.Error, StringComparison.Ordinal);
    }

    private static OfficeEffectByBelief Shipped()
    {
        var (saved, problem) = BeliefFile.Find(Flagship, Beliefs.Of(Recount.Load(Flagship)));
        Assert.True(saved is not null, problem);
        return saved.Table;
    }

    private static double[][][] Forecasts(Beliefs council, ulong seed, bool hasPowers, int runs) =>
        council.Forecasts(null, hasPowers ? null : new DateOnly(2000, 1, 1), seed, runs, threads: 0, default)[0];

    // Records that other runs give: everybody votes by their own forecast and lot, in the true world and without the powers.
    private static IEnumerable<(int[] With, int[] Without)> Simulated(Beliefs council, bool hasPowers, int runs)
    {
        return Forecasts(council, Seed + 1, hasPowers, runs)
            .Zip(Forecasts(council, Seed + 1, false, runs))
            .Select((run, number) => (Counts(run.First, number), Counts(run.Second, number)));

        static int[] Counts(double[][] votes, int run)
        {
            var lots = new Random(run);
            return Array.ConvertAll(votes, forecast => forecast.Skip(1).Count(p => lots.NextDouble() < p));
        }
    }

    // Ada draws up the list on which the new members come in, and then beats Bo three times. Without counts, every member is named.
    private Beliefs Council(string support, int[]? counts = null, bool named = false, string priors = "", string slate = "1")
    {
        string[] members =
        [
            .. Enumerable.Range(0, Others).Select(i => $"{(i < Old ? "Old" : "New")} {(char)('A' + (i / 26))}{(char)('a' + (i % 26))}"),
        ];
        var seats = members.Select((m, i) => $"    - {{person: {m}, body: Council, from: {(i < Old ? "1999-01-01" : "2001-06-01")}}}");
        Directory.CreateDirectory(Path("council/recount"));
        Write(
            "council/scenario.yaml",
            $$$"""
            scenario: A council
            from: 2000-01-01
            until: 2003-12-31
            step: month
            bodies:
              Members: {seats: 40, meets: yearly, turnover: 0}
              Council: {seats: {2000-01-01: {{{Old + 2}}}, 2001-06-01: {{{Others + 2}}}}, term: 10 years, rank: 0.5, turnover: 0}
              Chair:   {seats: 1, rank: 1, turnover: 0}
            people:
              Ada: {holds: [Council, Chair]}
              Bo:  {holds: [Council]}
            {{{string.Join('\n', members.Select((m, i) => $"  {m}: {{holds: [{(i < Old ? "Council" : "")}]}}"))}}}
            contenders: [Ada, Bo]
            other eligible people: 100
            branches: {number: 1, members: 1000, ties: 0.5, leanings: {Ada: {{{support}}}}}
            clauses:
              K1: {means: Members elect Council from the slate of Chair, slate share: {{{slate}}}}
            priors: {b_loy: 7, stake: 0.6, l0: 0.7, lam: 0, {{{(priors.Length > 0 ? priors : "b_band: 1, b_fear: 0.5")}}}}
            outcomes:
              out(X): X does not sit in Council
            question: {text: Why, office: Chair, holder: Ada, decisive body: Council, prize: Chair, headline: out}
            record:
              covers: [Council]
              seats:
                - {person: Ada, body: Council, from: 1999-01-01}
                - {person: Bo, body: Council, from: 1999-01-01}
            {{{string.Join('\n', seats)}}}

            """
        );
        var totals = Days.Select(
            (day, v) => $"Vote {v},{day},Council,{(counts is null ? "," : $"{counts[v] + 1},{Others - counts[v] + 1}")}\n"
        );
        var ballots = members.Select((m, i) => $"{m},{(i < Old ? "against" : "for")}").Where(_ => named || counts is null);
        Write("council/recount/votes.csv", $"vote,date,body,for,against\n{string.Concat(totals)}");
        Write(
            "council/recount/ballots.csv",
            $"vote,name,side,basis\n{string.Concat(Days.SelectMany((_, v) => ballots.Concat(["Ada,for", "Bo,against"]).Select(b => $"Vote {v},{b},ballot\n")))}"
        );
        return Beliefs.Of(Recount.Load(Path("council")))!;
    }
}
