namespace Apparat.Tests;

/// <summary>The facts by which runs are compared with the record.</summary>
public sealed class ObservableFacts
{
    [Fact]
    public void When_something_first_held_is_sorted_by_year()
    {
        var scenario = SmallParty.With();
        var first = new FirstTime(scenario, scenario.Outcomes[1], scenario[scenario.Cast.Contenders[0]]);

        Assert.Equal(0, first.KindOf([double.NaN]));
        Assert.Equal(1, first.KindOf([0]));
        Assert.Equal(2, first.KindOf([11]));
        Assert.Equal(3, first.KindOf([12]));
        Assert.Equal(5, first.KindOf([47]));
    }

    [Fact]
    public void Who_fell_first_is_told_and_who_never_fell_fell_last()
    {
        var scenario = SmallParty.With();
        var (a, b) = (scenario[scenario.Cast.Contenders[0]], scenario[scenario.Cast.Contenders[1]]);
        var order = new WhoFirst(scenario.Outcomes[1], a, b);

        Assert.Equal(1, order.KindOf([3, 5]));
        Assert.Equal(2, order.KindOf([double.NaN, 5]));
        Assert.Equal(0, order.KindOf([5, 5]));
        Assert.Equal(0, order.KindOf([double.NaN, double.NaN]));
    }

    [Theory]
    [InlineData(double.NaN, 5, 0)]
    [InlineData(5, 5, 2)]
    [InlineData(9, 5, 1)]
    [InlineData(5, 17, 3)]
    [InlineData(5, 18, 4)]
    [InlineData(0, 40, 5)]
    public void The_time_from_one_loss_to_the_next_is_sorted(double one, double other, int kind)
    {
        var scenario = SmallParty.With();
        var steps = new BetweenSteps(scenario.Calendar, scenario.Outcomes[1], scenario.Outcomes[2], scenario[scenario.Cast.Contenders[0]]);

        Assert.Equal(kind, steps.KindOf([one, other]));
    }

    [Fact]
    public void Losses_twenty_weeks_apart_lie_within_a_year()
    {
        var scenario = SmallParty.With();
        var weekly = scenario.Calendar with { Step = Step.Week };
        var steps = new BetweenSteps(weekly, scenario.Outcomes[1], scenario.Outcomes[2], scenario[scenario.Cast.Contenders[0]]);

        Assert.Equal(3, steps.KindOf([5, 25]));
        Assert.Equal(4, steps.KindOf([5, 65]));
    }

    [Fact]
    public async Task The_main_outcome_is_no_observable()
    {
        var scenario = SmallParty.With(set: ("nu", 2));
        var rows = new EnsembleSet();
        var plan = EnsemblePlan.Of(scenario, null, 1, 60);
        rows.Add(await new LocalRunner().Run(plan));
        var observables = Observable.All(scenario, Everything(scenario), rows.Rows(plan));

        Assert.NotEmpty(observables);
        Assert.DoesNotContain(observables, o => o.Columns.Any(c => c.StartsWith("defeats", StringComparison.Ordinal)));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task What_hardly_ever_is_otherwise_in_runs_and_on_the_record_is_no_observable()
    {
        var scenario = SmallParty.With(set: ("nu", 2));
        var set = new EnsembleSet();
        var plan = EnsemblePlan.Of(scenario, null, 1, 300);
        set.Add(await new LocalRunner().Run(plan, cancel: TestContext.Current.CancellationToken));
        var rows = set.Rows(plan);
        var record = Everything(scenario);
        var scored = Observable.All(scenario, record, rows);

        Assert.All(scored, o => Assert.True(Rest(o) >= 3 || o.On(record) != Commonest(o), string.Join(", ", o.Columns)));
        // That he falls in the first month never happens; were it so on the record, every run would miss it, and it would count.
        var never = scored.OfType<FirstTime>().First(o => !o.In(rows).Contains(1));
        var column = never.Columns[0];
        var once = new RecordedRow(
            System.Collections.Immutable.ImmutableSortedDictionary.CreateRange(
                Ensemble
                    .ColumnsOf(scenario)
                    .Select(c =>
                        KeyValuePair.Create(
                            c.Name,
                            c.Name == column ? 0
                                : record.Has(c.Name) ? record[c.Name]
                                : double.NaN
                        )
                    )
            )
        );
        Assert.Contains(Observable.All(scenario, once, rows.Only(Kind(never, Commonest(never)))), o =>
            o.Columns.SequenceEqual(never.Columns)
        );

        int Commonest(Observable o) => o.In(rows).GroupBy(k => k).MaxBy(g => g.Count())!.Key;
        int Rest(Observable o) => o.In(rows).Count(k => k != Commonest(o));
        HashSet<int> Kind(Observable o, int kind) => [.. rows.Numbers.Where((_, i) => o.In(rows)[i] == kind)];
    }

    // A record that settles all outcomes: what happened in one run of the scenario itself.
    private static RecordedRow Everything(Scenario scenario)
    {
        var table = new LocalRunner().Run(EnsemblePlan.Of(scenario, null, 99, 1)).GetAwaiter().GetResult();
        return new(
            System.Collections.Immutable.ImmutableSortedDictionary.CreateRange(
                table.Columns.Select(c => KeyValuePair.Create(c.Name, table[c.Name][0]))
            )
        );
    }
}
