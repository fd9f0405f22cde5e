namespace Apparat.Tests;

/// <summary>The record that the moving picture draws, recounted from the run itself.</summary>
public sealed class RunRecordFacts
{
    private const ulong Seed = 1922;

    [Theory]
    [InlineData("history/bolshevik-party", "Local bosses, Party Congress, Central Committee, Politburo")]
    [InlineData("history/cpsu-1953", "Regional Secretaries, Party Congress, Central Committee, Presidium")]
    [InlineData("governance/self-perpetuating-board", "Board")]
    public void Every_dot_and_figure_of_every_month_is_that_of_the_run(string name, string bodies)
    {
        var watcher = WatchCall.WatcherOf(LoadedScenario.Shipped(name));
        var (machine, versions) = (watcher.Machine, new ChangeMenu(watcher.Machine, Seed).WithoutPowers());

        var pair = watcher.Pair(versions, run: 3);

        Assert.Equal(bodies, string.Join(", ", machine.Stage.Bodies.Select(body => body.Name)));
        Recount(machine, pair.Left!, versions.Before.World);
        Recount(machine, pair.Right!, versions.After.World);
        Assert.Contains(pair.Left!.Seats, seat => seat.ByOffice);
        Assert.DoesNotContain(pair.Right!.Seats, seat => seat.ByOffice);
        Assert.Equal((true, false), (pair.Left.Months[0].HasPowers, pair.Right.Months[0].HasPowers));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void Every_shipped_scenario_with_an_office_that_fills_seats_can_be_watched()
    {
        var machines = LoadedScenario.ShippedNames().Select(name => Machine.Of(ScenarioFile.Load(name))).OfType<Machine>().ToList();

        Assert.InRange(machines.Count, 5, 100);
        Assert.All(machines, machine =>
        {
            var version = new ChangeMenu(machine, Seed).WithoutPowers().Before;
            Recount(machine, new MachineWatcher(machine, new(machine.Scenario, null)).Record(version, run: 0), version.World);
        });
    }

    [Fact]
    public void The_real_vote_of_1925_stands_beside_the_congress()
    {
        const string Name = "history/bolshevik-party";
        var machine = Machine.Of(ScenarioFile.Load(Name))!;

        var real = RealEvent.Of(machine, Apparat.Recount.Of(Name, machine.Scenario), LoadedScenario.FilesBeside(Name));

        var congress = Assert.Single(real, one => machine.Stage.Months[one.Month].Id == "1925-12");
        Assert.Equal(("559 to 65", "Party Congress"), (congress.Tally, machine.Stage.Bodies[congress.Body!.Value].Name));
        Assert.Contains(real, one => (machine.Stage.Months[one.Month].Id, one.Text) == ("1924-01", "Lenin dies"));
    }

    private static void Recount(Machine machine, RunRecord record, Scenario world)
    {
        var census = new Census(machine);
        var trace = Histories.TellObserved(world, Seed, record.Run, census);
        var leaders = world.Cast.Heads;
        Assert.Equal(machine.Stage.Months.Length, record.Months.Length);
        foreach (var (month, bodies) in census.ByMonth)
        {
            for (var body = 0; body < bodies.Length; body++)
            {
                var (seated, followers, all) = bodies[body];
                // Where a congress meets, the bosses are those who lead its delegates.
                var delegations = trace.Delegations.Where(sent => machine.MonthOf(sent.Turn) == month && !sent.Leader.IsNone).ToList();
                if (
                    machine.KindOf(machine.Bodies[body]) == StageBodyKind.Bosses
                    && delegations.Exists(sent => machine.Bodies.Contains(sent.Body))
                )
                    seated =
                    [
                        .. delegations
                            .Where(sent => machine.Bodies.Contains(sent.Body))
                            .GroupBy(sent => sent.Branch)
                            .Select(branch => (branch.Last().Leader.Index, branch.Last().Patron.Index)),
                    ];
                var figures = record.Months[month].Counts[body];
                if (machine.KindOf(machine.Bodies[body]) == StageBodyKind.Counted)
                {
                    var blocks = record.Assemblies.LastOrDefault(one => one.Body == body && one.From <= month)?.Blocks ?? [];
                    Assert.Equal(followers, leaders.Select((_, leader) => blocks.Sum(block => block.Followers[leader])));
                    Assert.Equal(all, blocks.Sum(block => block.Followers.Sum()));
                    Assert.Equal(new(all, followers[leaders.IndexOf(machine.Holder)], 0), figures);
                    continue;
                }
                var dots = record.Seats.Where(seat => seat.Body == body && seat.From <= month && month <= seat.Until).ToList();
                Assert.Equal(seated.Order(), dots.Select(dot => (dot.Person, dot.Follows < 0 ? -1 : leaders[dot.Follows].Index)).Order());
                Assert.Equal(
                    new(seated.Length, seated.Count(one => one.Patron == machine.Holder.Index), dots.Count(dot => dot.ByOffice)),
                    figures
                );
            }
        }
        RecountArrivals(machine, record, trace);
        RecountVotes(machine, record, trace);
    }

    private static void RecountArrivals(Machine machine, RunRecord record, Trace trace)
    {
        var (charter, powers) = (trace.Scenario.Charter, machine.Powers.Select(power => power.Split('/')[0]).ToList());
        var arrivals = trace.Entries.Where(e => e.Kind == TraceKind.Placed).ToLookup(e => e.Person.Index);
        foreach (var seat in record.Seats)
        {
            var parts = charter[machine.Bodies[seat.Body]].Joins.Add(machine.Bodies[seat.Body]);
            var earlier = arrivals[seat.Person].Where(e => parts.Contains(e.Organ) && machine.MonthOf(e.Turn) <= seat.From).ToList();
            var expected = earlier is [.., var came] ? (machine.MonthOf(came.Turn), trace.Scenario.Cast.Heads.IndexOf(came.By)) : (-1, -1);
            Assert.Equal(expected, (seat.Since, seat.ThanksTo));
            Assert.True(!seat.ByOffice || powers.Contains(earlier[^1].Clause.Text));
        }
    }

    private static void RecountVotes(Machine machine, RunRecord record, Trace trace)
    {
        foreach (var (at, month) in record.Months.Index())
        {
            if (month.Event?.Vote is not { } vote)
                continue;
            var rolls = trace.Entries.Where(e => e.Roll is not null && machine.MonthOf(e.Turn) == at).Select(e => e.Roll!.Lines);
            var dots = vote.Ballots.Person.Select((person, row) => (Person: person, Yes: vote.Ballots.Yes[row], No: vote.Ballots.No[row]));
            Assert.Contains(rolls, roll => roll.Select(line => (line.Voter.Index, line.Yes, line.No)).SequenceEqual(dots));
            Assert.Equal((vote.Yes, vote.No), (dots.Sum(dot => dot.Yes), dots.Sum(dot => dot.No)));
        }
    }

    // It asks the run as the scenario's own outcomes and measures do.
    private sealed class Census(Machine machine) : IRunObserver
    {
        public Dictionary<int, ((int Person, int Patron)[] Seated, int[] Followers, int All)[]> ByMonth { get; } = [];

        public void Begin(SimulationState state) { }

        public void EndTurn(SimulationState state)
        {
            var now = state.Scene;
            ByMonth[machine.MonthOf(now.Now)] =
            [
                .. machine.Bodies.Select(body =>
                    (
                        now.Holders(body).ToArray().Where(one => !one.IsNone).Select(one => (one.Index, now.Patron(one).Index)).ToArray(),
                        machine.Scenario.Cast.Heads.Select(head => now.CountedMembers(head, body).Supporters).ToArray(),
                        now.CountedMembers(machine.Holder, body).All
                    )
                ),
            ];
        }

        public void End(SimulationState state) { }
    }
}
