using Apparat.Vocabulary;

namespace Apparat.Tests.Fitting;

/// <summary>Observations give what one counts by hand, in the record and in runs.</summary>
public sealed class ObservationFacts
{
    private const string Recorded = """
        scenario: A recorded board
        from: 2000-01-01
        until: 2001-12-31
        bodies:
          Board: {seats: 4}
        people:
          Ada: {holds: [Board]}
          Basil: {holds: [Board]}
        contenders: [Ada, Basil]
        cadres: 10
        clauses:
          1: Board is drawn by lot
        record:
          covers: [Board]
          seats:
            - {person: Ada, body: Board, from: 1998-01-01}
            - {person: Basil, body: Board, from: 2000-01-01, until: 2001-03-15}
            - {person: Celia, body: Board, from: 2000-01-01, until: 2000-06-01}
            - {person: Celia, body: Board, from: 2000-06-01}
            - {person: Dora, body: Board, from: 2000-01-01, until: 2000-06-01}
            - {person: Emil, body: Board, from: 2000-06-01}

        """;

    [Theory]
    [InlineData("share kept of Board from 2000-01-01 to 2000-12-31", 0.75)]
    [InlineData("departures from Board from 2000-01-01 to 2001-12-31", 2)]
    [InlineData("departures from Board from 2000-06-01 to 2001-02-28", 0)]
    [InlineData("share of Board on 2001-12-31 who sat in Board on 2000-01-01", 2.0 / 3)]
    [InlineData("Basil sits in Board on 2001-02-28", 1)]
    [InlineData("Basil sits in Board on 2001-03-31", 0)]
    [InlineData("months until Basil leaves Board", 14)]
    [InlineData("months until Ada leaves Board", 24)]
    [InlineData("Basil leaves Board before Ada", 1)]
    [InlineData("Ada leaves Board before Basil", 0)]
    public void The_record_gives(string fact, double value) =>
        Assert.Equal(value, Assert.Single(Stage.Read($"{Recorded}facts:\n  {fact}: recorded").Facts).Low);

    [Theory]
    [InlineData("share kept of Board from 2001-01-01 to 2000-01-01: 1", "APP640")]
    [InlineData("Ada sits in Board on 2005-01-01: yes", "APP642")]
    [InlineData("Ada sits in Board on 2001-01-01: maybe", "APP643")]
    [InlineData("motions against contenders from 2000-01-01 to 2001-01-01: recorded", "APP644")]
    [InlineData("share kept of Board from 2000-01-01 to 2001-01-01: 75", "APP402")]
    public void A_fact_that_cannot_be_used_is_reported(string fact, string code) =>
        Assert.Contains(new ScenarioReader(Words.Lexicon).ReadText($"{Recorded}facts:\n  {fact}").Diagnostics, d => d.Code == code);

    [Fact]
    public void Without_stated_facts_the_record_gives_some_to_fit_and_some_to_check() =>
        Assert.Equal([0.75, 0.75], FittedFacts.Of(Stage.Read(Recorded), new(2000, 12, 31)).Select(f => f.Low));

    [Fact]
    public async Task Observing_changes_no_run_and_a_stopped_run_is_the_start_of_the_whole_one()
    {
        var scenario = AnyWord.Lively();
        var (from, to, units) = (scenario.Calendar.From, new DateOnly(2000, 10, 31), AnyWord.Organ(scenario, "Units"));
        var observe = new Observe([
            new MotionsAgainst(from, to),
            new LargestMajority(from, to),
            new VotedOut(units, from, to),
            new ShareKept(units, from, to),
        ]);

        var (plain, whole, stopped) = (await Play(null), await Play(observe), await Play(observe with { StopAfter = to }));

        Assert.Equal(plain.Fingerprint, whole.Fingerprint);
        Assert.NotEqual(whole.Fingerprint, stopped.Fingerprint);
        Assert.All(Enumerable.Range(0, 4).Select(Observe.Column), column =>
        {
            Assert.Equal(whole[column].ToArray(), stopped[column].ToArray());
            Assert.Contains(whole[column].ToArray(), value => value > 0);
        });
        Assert.Equal(
            Histories
                .Tell(scenario, 1, whole.Numbers)
                .Select(run =>
                    (double)
                        run.Entries.Count(e =>
                            e is { Kind: TraceKind.Voted, Turn.Index: < 10, Move.Kind: MoveKind.Removal, By.IsNone: false }
                            && e.Move.Struck.Intersect(scenario.Cast.Contenders).Any()
                        )
                ),
            whole[Observe.Column(0)].ToArray()
        );

        Task<Ensemble> Play(Observe? change) =>
            new LocalRunner().Run(EnsemblePlan.Of(scenario, change, 1, 30), cancel: TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task The_table_of_runs_has_what_was_drawn_for_the_leaders()
    {
        var runs = await new LocalRunner().Run(
            EnsemblePlan.Of(AnyWord.Lively(), null, 1, 10),
            cancel: TestContext.Current.CancellationToken
        );

        Assert.Distinct(runs["start_tax_birch"].ToArray());
        Assert.All(runs["start_prestige_cedar"].ToArray(), value => Assert.InRange(value, 0.2, 0.8));
        Assert.All(runs["start_leaning_alder"].ToArray(), value => Assert.InRange(value, 0.1, 0.3));
        Assert.All(runs["start_leaning_cedar"].ToArray(), value => Assert.Equal(0, value));
    }

    [Fact]
    public void Calibration_notices_posteriors_that_are_too_wide()
    {
        // The summary gives the parameter away, so the truth always lies in the middle of its neighbours.
        double[] values = [.. Enumerable.Range(0, 2000).Select(i => i * 0.6180339887 % 1)];

        Assert.InRange(new ReferenceTable([values]).RankErrors([values], keep: 200, trials: 100)[0], 0.3, 0.6);
    }
}
