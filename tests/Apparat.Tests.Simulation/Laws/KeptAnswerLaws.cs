using System.Collections.Immutable;
using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>What the engine keeps, and what it leaves out because it cannot matter, is what working everything out anew would give.</summary>
public sealed class KeptAnswerLaws
{
    public static TheoryData<string> Forecasts => [nameof(Fears), nameof(JointFears), nameof(Contrariness)];

    [Theory]
    [MemberData(nameof(Forecasts))]
    [Trait("Speed", "Slow")]
    public void Heads_are_as_exposed_as_by_the_best_of_all_motions_weighed_to_the_end(string motive)
    {
        Motive forecast = motive switch
        {
            nameof(Fears) => new Fears(),
            nameof(JointFears) => new JointFears(),
            _ => new Contrariness(),
        };
        foreach (var scenario in (Scenario[])[Complete, SmallParty.With(set: ("nu", 1))])
        {
            var judge = new Judge();
            var motives = scenario.Motives.Where(m => !m.NeedsForecast).Append(forecast);
            Play(scenario with { Motives = [.. motives] }, 2, judge);
            Assert.True(judge.Looks > 100);
            Assert.Equal("", string.Join("; ", judge.Faults.Take(5)));
        }
    }

    [Fact]
    public void Dependences_rank_and_who_is_in_office_are_those_of_the_seats_held()
    {
        foreach (var scenario in (Scenario[])[Complete, SmallParty.With()])
        {
            var auditor = new Auditor();
            Play(scenario, 2, auditor);
            Assert.Equal("", string.Join("; ", auditor.Faults.Take(5)));
        }
    }

    [Fact]
    public void A_trait_that_one_run_gave_a_cadre_is_gone_in_the_next()
    {
        var party = SmallParty.With();
        var world = new SimulationState(new CompiledScenario(party with { Cast = party.Cast with { CadreTraits = [] } }));
        var cadre = world.Compiled.People;
        world.Reset(1, 0);
        world.Population.SetTrait(cadre, Trait.Prestige, 0.5);

        world.Reset(1, 1);

        Assert.Equal(0, world.Population.TraitOf(cadre, Trait.Prestige));
        Assert.Equal(1, world.Population.TraitOf(cadre, Trait.Capacity));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void Looking_how_exposed_heads_are_allocates_nothing()
    {
        var onlooker = new Onlooker();
        var loop = new TurnLoop(new CompiledScenario(Complete));
        // What the runtime allocates for itself, once in a process, does not come back.
        var least = long.MaxValue;
        for (var repeat = 0; repeat < 4; repeat++)
        {
            onlooker.Bytes = 0;
            for (var run = 0; run < 10; run++)
                loop.Play(7, run, onlooker);
            least = Math.Min(least, onlooker.Bytes);
        }
        Assert.Equal(0, least);
    }

    private static Scenario Complete { get; } =
        ScenarioFile.Load(Path.Combine(Golden.Root, "scenarios", "history", "bolshevik-party", "complete.yaml"));

    private static void Play(Scenario scenario, int runs, IRunObserver observer)
    {
        var loop = new TurnLoop(new CompiledScenario(scenario));
        for (var run = 0; run < runs; run++)
            loop.Play(3, run, observer);
    }

    // Whoever foresees that a motion will be carried turns against it.
    private sealed record Contrariness : Motive
    {
        public override bool NeedsForecast => true;

        public override bool RisesWithForecast(Situation now) => false;

        public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
        {
            foreach (ref var u in utility)
                u -= 3 * now.Forecast;
        }
    }

    private sealed class Judge : IRunObserver
    {
        private MotionMenu? _menu;

        public int Looks { get; private set; }
        public List<string> Faults { get; } = [];

        public void Begin(SimulationState world) => _menu = world.NewMenu();

        public void EndTurn(SimulationState world)
        {
            if (world.Clock.Turn % 3 != 0)
                return;
            var best = new double[world.Compiled.Contenders];
            foreach (var rival in world.Compiled.Heads[..best.Length].Where(r => world.Population.IsActive(r.Index)))
            {
                _menu!.Open(rival);
                foreach (var rule in world.Rulebook.Powers.ToArray().Select(r => world.Compiled.Rules[r]))
                {
                    var removes = rule.Power!.Own<Influence>().Any(i => i.Hold is Hold.Remove or Hold.Expel);
                    var body = rule.Power.Holder.Index;
                    var may =
                        world.Compliance.ShareNow[rule.Provision] > 0
                        && !world.Compiled.Organs[body].IsOffice
                        && world.Seats.Sits(rival.Index, body);
                    if (removes && may)
                        _menu.Ask(rule.Power, rule.Clause, rule.Number);
                }
                for (var i = 0; i < _menu.Count; i++)
                {
                    var (move, power) = _menu[i];
                    if (move.Kind != MoveKind.Removal || !move.Second.IsNone || move.Target == rival || !BringsDown(world, move, power))
                        continue;
                    ref var known = ref best[world.Compiled.HeadNumber(move.Target)];
                    known = Math.Max(known, world.Floor.Weigh(move, power));
                    Looks++;
                }
            }
            for (var h = 0; h < best.Length; h++)
            {
                if (world.Exposure.Of(h) is var exposure && exposure != best[h])
                    Faults.Add($"turn {world.Clock.Turn}, head {h}: {exposure:r} and not {best[h]:r}");
            }
        }

        private static bool BringsDown(SimulationState world, in Move move, PowerEffects power) =>
            power.Own<Influence>().Any(i => i.Hold == Hold.Expel)
            || new[]
            {
                world.Compiled.Question.Prize,
                world.Compiled.Question.DecisiveBody,
                world.Compiled.Scenario.Question!.Office.Index,
            }.Contains(move.Object);

        public void End(SimulationState world) { }
    }

    private sealed class Auditor : IRunObserver
    {
        public List<string> Faults { get; } = [];

        public void Begin(SimulationState world) { }

        public void EndTurn(SimulationState world)
        {
            world.Compliance.StartLooking();
            var anew = new LeaderPowerOverPersons(world.Compiled, world.Draws, world.Compliance, world.Seats, world.NewDependenceTable());
            anew.Reset();
            var seated = new HashSet<int>();
            foreach (var person in world.TieBook.People)
            {
                var seats = world.Seats.Of(person.Index).ToArray();
                if (seats.Length > 0)
                    seated.Add(person.Index);
                var ranks = Array.ConvertAll(world.Seats.Of(person.Index).ToArray(), seat =>
                    world.Compiled.Rank[world.Compiled.SeatOrgan[seat]]
                );
                if (world.Seats.Rank[person.Index] != world.Seats.RankOf(ranks.Append(0).Max(), ranks.Sum()))
                    Faults.Add($"turn {world.Clock.Turn}: rank of {person}");
                if (world.Dependences.Over(person.Index) != anew.Over(person.Index))
                    Faults.Add($"turn {world.Clock.Turn}: heads over {person}");
                for (var h = 0; h < world.Compiled.HeadCount; h++)
                {
                    if (world.Dependences.Of(person.Index, h) != anew.Of(person.Index, h))
                        Faults.Add($"turn {world.Clock.Turn}: dependence on head {h} over {person}");
                }
            }
            if (world.TieBook.Seated.Length != seated.Count || !seated.SetEquals(world.TieBook.Seated.ToArray()))
                Faults.Add($"turn {world.Clock.Turn}: who holds a seat");
            for (var h = 0; h < world.Compiled.Contenders; h++)
            {
                var (leader, (body, prize)) = (world.Compiled.Heads[h].Index, world.Compiled.Question);
                var sits = world.Seats.Sits(leader, body) || world.Seats.Sits(leader, prize);
                if (world.Contest.Active(h) != (sits && world.Population.IsActive(leader)))
                    Faults.Add($"turn {world.Clock.Turn}: whether head {h} is in the contest");
            }
            for (var h = 0; h < world.Compiled.HeadCount; h++)
            {
                PersonId[] tied = [.. world.TieBook.People.ToArray().Where(p => (world.Loyalties.TiedTo[p.Index] >> h & 1) != 0)];
                if (!world.TieBook.Followers(world.Compiled.Heads[h]).SequenceEqual(tied))
                    Faults.Add($"turn {world.Clock.Turn}: followers of head {h}");
            }
            world.Compliance.StopLooking();
        }

        public void End(SimulationState world) { }
    }

    private sealed class Onlooker : IRunObserver
    {
        public long Bytes { get; set; }

        public void Begin(SimulationState world) { }

        public void EndTurn(SimulationState world)
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            _ = world.Exposure.Of(0);
            Bytes += GC.GetAllocatedBytesForCurrentThread() - before;
        }

        public void End(SimulationState world) { }
    }
}
