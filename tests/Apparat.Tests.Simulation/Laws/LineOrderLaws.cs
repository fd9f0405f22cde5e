using System.Globalization;
using System.Text.RegularExpressions;

namespace Apparat.Tests;

/// <summary>What is known of a charter without playing it does not depend on the order of lines, nor on what organs and people are called.</summary>
public sealed class LineOrderLaws
{
    [Fact]
    public void Lint_reach_control_and_power_say_the_same_of_the_same_lines_in_another_order() =>
        AnyScenario.WithSeed.Obeys(
            (draft, seed) =>
            {
                var held = WithVotesHeld(draft, seed);

                Assert.Equal(Said(draft.Read()), Said(draft.Shuffled(seed).Read()));
                Assert.Equal(Votes(held.Read()), Votes(held.Shuffled(seed).Read()));
            },
            15
        );

    [Fact]
    public void Lint_and_reach_say_the_same_of_organs_and_people_with_other_names() =>
        AnyScenario.WithSeed.Obeys((draft, _) => Assert.Equal(Said(draft.Read()).Select(Rename), Said(Renamed(draft).Read(), Rename)), 15);

    [Fact]
    [Trait("Speed", "Slow")]
    public void The_smallest_amendments_are_the_same_in_another_order() =>
        AnyScenario.WithSeed.Obeys((draft, seed) => Assert.Equal(Amendments(draft.Read()), Amendments(draft.Shuffled(seed).Read())), 4);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Two_organs_that_choose_one_another_have_one_cheapest_cut_and_one_capture_time(bool chairFirst)
    {
        string[] organs =
        [
            "  Chair: {seats: 1, rank: 2, source: declared}",
            "  Board: {seats: 9, meets: monthly, rank: 1, turnover: \"0.01 [declared]\", source: declared}",
        ];
        var scenario = Stage.Read(
            $$"""
            scenario: Chair and board
            from: 2000-01-01
            until: 2001-12-31
            organs:
            {{string.Join('\n', chairFirst ? organs : organs.Reverse())}}
            clauses:
              1: {means: Chair appoints Board, share: 1/3, source: declared}
              2: Board elects Chair by majority [declared]
            """
        );

        var circle = Assert.Single(Lint.Run(scenario).Findings, f => f.Cure is not null);

        Assert.Equal(["1"], circle.Cure!.Strike);
        Assert.Contains(circle.Notes, n => n.StartsWith("Starting with Chair alone", StringComparison.Ordinal));
    }

    private static List<string> Said(Scenario scenario, Func<string, string>? named = null)
    {
        named ??= name => name;
        var result = Lint.Run(scenario);
        return
        [
            .. result.Findings.Select(f =>
                $"{f.Rule.Id} {f.Severity} {f.Message} | {string.Join(", ", f.Evidence.Select(e => e.Name))} | {f.Measured} | {string.Join(" ", f.Notes)} | {f.Cure?.Effect} | {string.Join(", ", f.Measures.Select(m => $"{m.Key}={m.Value:R}"))}"
            ),
            $"{result.Cost.Size}: {string.Join("; ", result.Cost.Sets.Select(s => string.Join(", ", s.Select(c => $"{c.Seats} {c.Class.Name}"))))}",
            .. result.Ultimate.Select(u => $"{u.Organ}: {string.Join(", ", u.Choosers)}"),
            .. new[] { "Board", "Chair", "Clerk" }.Select(o => Way(scenario, named("Hazel"), named(o))),
        ];
    }

    private static string Way(Scenario scenario, string person, string organ)
    {
        var question = new ReachQuestion([Reach.Person(scenario, person)], Reach.Organ(scenario, organ));
        var answer = Reach.Ask(scenario, question, withCuts: false);
        return string.Join(
            '\n',
            answer.Steps.Select(s => $"{s.Act} {s.By} {s.Person} {s.Organ} {s.Clause.Name} {s.Instead}").Prepend($"{answer.Verdict}")
        );
    }

    private static List<string> Amendments(Scenario scenario) =>
        [
            .. RemedySearch
                .Report(scenario, null, new AmendGoal(), most: 1, mostFindings: 2)
                .Answers.SelectMany(a => a.Remedies.Select(r => $"{a.Finding.Message}: {string.Join("; ", r.Changes)}")),
        ];

    // Parts of votes held in a circle, so that more than one controls another.
    private static Draft WithVotesHeld(Draft draft, ulong seed)
    {
        string[] organs = ["Board", "Auditors", "Units", "Council"];
        return draft with
        {
            Clauses =
            [
                .. draft.Clauses,
                .. organs.Select(
                    (o, i) =>
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"9.{i + 1}: {{means: \"{o} holds {30 + (10 * ((seed >> i) & 3))}% of the votes of {organs[(i + 1) % 4]}\", source: declared}}"
                        )
                ),
            ],
        };
    }

    private static List<string> Votes(Scenario scenario) =>
        [
            .. ControlOf
                .Votes(scenario)
                .All.Select(c =>
                    $"{scenario.Charter[c.By].Name} {scenario.Charter[c.Body].Name} {c.UpTo} {string.Join(", ", c.Through.Select(t => scenario.Charter[t].Name))}"
                ),
            .. new[] { "Board", "Council", "Plenum" }
                .SelectMany(o => BodyGames.Of(scenario.Charter, Reach.Organ(scenario, o)))
                .Select(g =>
                    $"{g.Game.Name} {string.Join(", ", g.Clauses)} {g.Game.Rule}: {string.Join(", ", g.Game.Players.Select(p => $"{p.Count} {p.Name}"))}"
                ),
        ];

    // Names that sort otherwise than those they stand for.
    private static readonly Dictionary<string, string> Names = new(StringComparer.Ordinal)
    {
        ["Council"] = "Assembly",
        ["Auditors"] = "Wardens",
        ["Board"] = "Senate",
        ["Chair"] = "Doge",
        ["Clerk"] = "Zany",
        ["Alder"] = "Yew",
        ["Birch"] = "Willow",
        ["Hazel"] = "Ash",
        ["Ivy"] = "Thorn",
        ["Oak"] = "Beech",
    };

    private static string Rename(string text) =>
        Regex.Replace(text, @"\w+", word => Names.GetValueOrDefault(word.Value, word.Value), RegexOptions.NonBacktracking);

    private static Draft Renamed(Draft draft) =>
        draft with
        {
            Organs = [.. draft.Organs.Select(Rename)],
            People = [.. draft.People.Select(Rename)],
            Contenders = [.. draft.Contenders.Select(Rename)],
            Clauses = [.. draft.Clauses.Select(Rename)],
            Events = [.. draft.Events.Select(Rename)],
            Ties = [.. draft.Ties.Select(Rename)],
            Rest = Rename(draft.Rest),
        };
}
