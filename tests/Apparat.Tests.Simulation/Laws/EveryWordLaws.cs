using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>With any word, a run is sound: it is the same alone as after other runs, and its numbers stay in their stated ranges.</summary>
public sealed class EveryWordLaws
{
    private const ulong Seed = 1922;

    [Fact]
    [Trait("Speed", "Slow")]
    public void Every_mechanism_gives_sound_runs_when_on_and_when_replaced() =>
        AreSound(
            MechanismContract
                .Names.Select(MechanismContract.Named)
                .SelectMany(m => new[] { (m.Name, m.Played), ($"{m.Name}, replaced", m.Replaced) })
        );

    [Fact]
    [Trait("Speed", "Slow")]
    public void Every_rule_and_every_tail_gives_sound_runs() =>
        AreSound(
            StandardLexicon
                .Instance.Entries.SelectMany(e =>
                    e.Sentence.Takes.Select(t => (Head: e.Name, Tail: t.Name)).Prepend((Head: e.Name, Tail: ""))
                )
                .Distinct()
                .Where(w => AnyWord.Make(w.Head) is Rule)
                .Select(w => ($"{w.Head} {w.Tail}".TrimEnd(), AnyWord.With(AnyWord.Charter(), Said(w.Head, w.Tail))))
        );

    [Fact]
    public void Every_word_of_behaviour_gives_sound_runs() =>
        AreSound(
            StandardLexicon
                .Instance.Entries.Select(e => e.Name)
                .Distinct()
                .Select(name => (Name: name, World: Lively(AnyWord.Make(name))))
                .Where(w => w.World is not null)
                .Select(w => (w.Name, w.World!))
        );

    [Fact]
    [Trait("Speed", "Slow")]
    public void Many_words_together_give_sound_runs_from_any_start_and_in_steps_of_any_length() =>
        AreSound(ManyWords.Worlds.SelectMany(w => Begun(w.Name, w.World).Concat(Steps(w))));

    private static void AreSound(IEnumerable<(string Name, Scenario Scenario)> cases)
    {
        foreach (var (name, scenario) in cases)
        {
            var table = new LocalRunner(1).Run(EnsemblePlan.Of(scenario, null, Seed, 3)).GetAwaiter().GetResult();
            var alone = Histories.Tell(scenario, Seed, 2);

            Assert.True(alone.Fingerprint == table.Fingerprints[2], $"{name}: a run depends on the runs before it.");
            foreach (var column in table.Columns)
            {
                foreach (var value in table[column.Name])
                    Assert.False(value < column.Low || value > column.High, $"{name}: {column.Name} is {value}.");
            }
        }
    }

    private static IEnumerable<(string, Scenario)> Begun(string name, Scenario world)
    {
        var middle = world.Calendar.From.AddMonths(8).AddDays(15);
        var (first, second) = (world.Cast.Contenders[0], world.Cast.Contenders[1]);
        yield return ($"{name}, replayed", new Replay(middle).Apply(world));
        yield return ($"{name}, luck its own until {middle:yyyy-MM-dd}", new Continue(5, 2, middle).Apply(world));
        yield return ($"{name}, first ties evenly", new ChangeFirstTies(true).Apply(world));
        yield return ($"{name}, first sizes", new KeepFirstSizes().Apply(world));
        yield return ($"{name}, one like another", world with { Qualities = [new QualityChange(first, true)] });
        yield return ($"{name}, one in the middle", world with { Qualities = [new QualityChange(second, false)] });
        foreach (var office in world.Charter.Organs.Where(o => o.IsOffice || o is { Seats: 1, Counted: false, Count: null }).Take(2))
        {
            yield return ($"{name}, {office.Name} empty", world with { Holders = [new HolderChange(office.Id, [])] });
            yield return (
                $"{name}, {office.Name} another's",
                world with
                {
                    Holders = [new HolderChange(office.Id, [.. world.Cast.Contenders.Skip(1)])],
                }
            );
        }
    }

    private static IEnumerable<(string, Scenario)> Steps((string Name, Scenario World) of)
    {
        var (name, world) = of;
        yield return ($"{name}, by the month", world);
        var short_ = world with { Calendar = world.Calendar with { Until = world.Calendar.From.AddMonths(14) } };
        yield return ($"{name}, by the week", short_ with { Calendar = short_.Calendar with { Step = Step.Week } });
        var days = world.Charter.Organs.Where(o => !o.IsOffice).SelectMany(o => o.Meets.Days(world.Calendar.From, world.Calendar.Until));
        var meetings = Step.Meeting("all", world.Calendar.From, world.Calendar.Until, days);
        yield return ($"{name}, by the meeting", world with { Calendar = world.Calendar with { Step = meetings } });
    }

    private static Rule Said(string head, string tail) =>
        (Rule)AnyWord.Make(head) is var rule && tail.Length == 0 ? rule : rule with { Tails = [(Tail)AnyWord.Make(tail)] };

    // The lively charter with a word in the place of others of its kind that it excludes, or beside them.
    private static Scenario? Lively(Word word) =>
        AnyWord.Lively() is var s
            ? word switch
            {
                Motive m => s with { Motives = [.. s.Motives.Where(x => x.GetType() != m.GetType()), m] },
                Criterion c => s with { Criteria = [.. s.Criteria.Where(x => x.GetType() != c.GetType()), c] },
                AllianceRule a => s with { Alliances = a },
                Bond b => s with { Bonds = [b] },
                DefeatRule d => s with { Defeats = [d] },
                AgeRule a => s with { Ageing = [a] },
                Condition c => s with { Outcomes = [new Outcome("held", c, "", Citation.None, SourceSpan.Nowhere)] },
                Measure m => s with { Measures = [m] },
                Happening h => s with
                {
                    Events = s.Events.Add(
                        new HistoricalEvent("it", new DateOnly(2000, 6, 12), FactKind.Given, h, Citation.None, SourceSpan.Nowhere)
                    ),
                },
                _ => null,
            }
            : null;
}
