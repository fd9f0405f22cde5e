using System.Collections.Immutable;
using CsCheck;

namespace Apparat.Tests;

/// <summary>Play and reach agree on who may hold a seat, over charters drawn by number with every kind of rule about it.</summary>
public sealed class EligibilityLaws
{
    private const int Runs = 4;
    private static readonly int Charters = SampleCount.Of(60);
    private static readonly string[] Organs = ["Board", "Chair", "Audit", "Clerk", "Panel"];
    private static readonly string[] People = ["Anna", "Bert", "Carl", "Dora"];

    [Fact]
    public void Nobody_ever_comes_to_hold_what_reach_calls_impossible()
    {
        foreach (var (text, scenario) in Drawn())
        {
            var taken = new HashSet<(int Person, int Organ)>();
            var sat = new HashSet<int>();
            var first = true;
            var stage = new Stage(scenario, w =>
            {
                for (var seat = 0; seat < w.Seats.Holder.Length; seat++)
                {
                    if (w.Seats.Holder[seat] is not (>= 0 and var person) || w.Seats.Since[seat] > w.Clock.Turn)
                        continue;
                    // Whoever sat on the first day without a name is no newcomer.
                    if (first && w.Seats.Since[seat] == 0 && person >= w.Compiled.People)
                        sat.Add(person);
                    else if (!sat.Contains(person))
                        taken.Add((person < w.Compiled.People ? person : PersonId.None.Index, w.Compiled.SeatOrgan[seat]));
                }
                first = false;
            });
            for (var run = 0; run < Runs; run++)
            {
                (first, _) = (true, sat.RemoveWhere(_ => true));
                stage.Play(7, run);
            }
            foreach (var (person, organ) in taken)
            {
                var answer = Reach.Ask(scenario, new ReachQuestion([new PersonId(person)], new OrganId(organ)), withCuts: false);
                Assert.True(answer.Verdict != ReachVerdict.No, $"{answer.Who[0]} came to sit in {answer.Organ}\n{text}");
            }
        }
    }

    [Fact]
    public void Every_step_that_reach_prints_is_accepted_in_play()
    {
        var steps = 0;
        foreach (var (text, scenario) in Drawn())
        {
            foreach (var organ in scenario.Charter.Organs)
            {
                for (var who = -1; who < People.Length; who++)
                {
                    var answer = Reach.Ask(scenario, new ReachQuestion([new PersonId(who)], organ.Id), withCuts: false);
                    var w = Stage.FirstDay(scenario);
                    foreach (var step in answer.Steps)
                    {
                        Assert.True(Accepts(w, step), $"step {step.Person} to {step.Organ} of the way to {organ.Name}\n{text}");
                        steps++;
                    }
                }
            }
        }
        Assert.True(steps > 5 * Charters, $"{steps} steps");
    }

    // Makes room as the step says, asks whether the person may be chosen, and seats it.
    private static bool Accepts(SimulationState w, ReachStep step)
    {
        var scenario = w.Compiled.Scenario;
        var organ = Reach.Organ(scenario, step.Organ);
        var person = Reach.Person(scenario, step.Person) is { IsNone: false } named ? named.Index : Newcomer(w);
        if (step.StepsDownFirst)
        {
            foreach (var given in step.GivesUp.Select(g => Reach.Organ(scenario, g)))
                w.Editor.Vacate(w.Compiled.AsSeat(w.Seats.SeatOf(person, given.Index)));
        }
        var rule = scenario.Charter.Provisions.First(p => p.Name == step.Clause.Name).Provision as SelectionRule;
        var onlyFrom = rule!.ByVirtueOf ?? rule.InLineFrom ?? w.Eligibility.OnlyFrom(rule.Compiled(), w.Compiled.SeatOffset[organ.Index]);
        if (!w.Candidates.Eligible(person, organ.Index, onlyFrom))
            return false;
        var seat =
            step.Instead is { } instead && scenario.Cast.People.FirstOrDefault(p => p.Name == instead) is { } other
                ? w.Seats.SeatOf(other.Id.Index, organ.Index)
                : Enumerable
                    .Range(w.Compiled.SeatOffset[organ.Index], w.Compiled.SeatsOf(organ.Index))
                    .MinBy(s =>
                        w.Seats.Holder[s] < 0 ? 0
                        : w.Seats.Holder[s] >= w.Compiled.People ? 1
                        : 2
                    );
        w.Editor.Place(new PersonId(person), w.Compiled.AsSeat(seat));
        return true;
    }

    // The same one all along: whoever holds something without a name, if anybody was made to by a step before.
    private static int Newcomer(SimulationState w)
    {
        var first = Stage.FirstDay(w.Compiled.Scenario);
        return Enumerable
            .Range(w.Compiled.People, w.Compiled.Cadres)
            .Where(p => first.Seats.Of(p).Length == 0)
            .OrderBy(p => w.Seats.Of(p).Length == 0)
            .First();
    }

    private static IEnumerable<(string Text, Scenario Scenario)> Drawn()
    {
        var found = 0;
        for (var i = 0u; found < Charters; i++)
        {
            var text = Any.Generate(new PCG(i, Key.Of("eligibility")), null, out _);
            var read = Reading.Text(text);
            // Some of them forbid what somebody holds on the first day.
            if (!read.IsUsable)
                continue;
            found++;
            yield return (text, read.Scenario!);
        }
    }

    private static readonly Gen<string> Any =
        from ranks in Gen.Int[1, 3].Array[Organs.Length]
        from seats in Gen.Int[1, 3].Array[Organs.Length]
        from terms in Gen.OneOf("1 year", "6 months", "at pleasure").Array[Organs.Length]
        from pools in Gen.Int[-8, Organs.Length - 1].Array[Organs.Length]
        from holds in Gen.Int[-1, Organs.Length - 1].Array[People.Length]
        from ways in Gen.Select(Gen.Int[0, 6], Gen.Int[0, 4], Gen.Int[0, 4]).Array[Organs.Length]
        from limits in Gen.Select(Gen.Int[0, 6], Gen.Int[0, 4], Gen.Int[0, 4]).Array[1, 4]
        select $$"""
            scenario: Who may hold what
            from: 2000-01-01
            until: 2003-12-31
            organs:
            {{Lines(
                Organs.Select(
                    (o, i) =>
                        $"{o}: {{seats: {seats[i]}, rank: {ranks[i]}, term: {terms[i]}, turnover: \"0.1 [declared]\"{(pools[i] < 0 ? "" : $", pool: [{Organs[pools[i]]}], closed: yes")}, source: declared}}"
                )
            )}}
            people:
            {{Lines(People.Select((p, i) => $"{p}: {{{(holds[i] < 0 ? "" : $"holds: [{Organs[holds[i]]}], ")}source: declared}}"))}}
            contenders: {people: [Anna, Bert], source: declared}
            cadres: {number: 12, called: an outsider, source: declared}
            clauses:
            {{Lines(
                ways.Select((w, i) => Way(w.Item1, Organs[i], Organs[w.Item2], Organs[w.Item3]))
                    .Concat(limits.Where(l => l.Item2 != l.Item3).Select(l => Limit(l.Item1, Organs[l.Item2], Organs[l.Item3])))
                    .Select((sentence, i) => $"C{i + 1}: {{means: \"{sentence}\", source: declared}}")
            )}}
            """;

    private static string Lines(IEnumerable<string> lines) => string.Join('\n', lines.Select(l => "  " + l));

    private static string Way(int kind, string organ, string by, string from) =>
        kind switch
        {
            0 => $"{by} appoints {organ}",
            1 => $"{by} appoints {organ}, from {from}",
            2 => $"{by} elects {organ} by majority",
            3 => $"{by} elects {organ} by majority, from {from}",
            4 => $"{by} elects {organ} by majority, from the slate of {from}",
            5 => $"{organ} is drawn by lot",
            _ => $"the longest-serving member of {by} takes {organ}",
        };

    private static string Limit(int kind, string organ, string other) =>
        kind switch
        {
            0 or 1 => $"{organ} must hold {other}",
            2 or 3 => $"{organ} may not be held together with {other}",
            4 => $"{organ} must have held {other}",
            5 => $"{organ} serves at most 1 term in all",
            _ => $"{organ} serves at most 2 consecutive terms, then waits 1 year",
        };
}
