using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Studies;

/// <summary>A way into an office for readers: who does what under which clause, or why there is no way, and what would close it. Also as JSON.</summary>
internal static class ReachReport
{
    /// <summary>The version of the JSON form.</summary>
    public const string Schema = "apparat/reach/1";

    private const int MostDistances = 40;

    /// <summary>The report.</summary>
    /// <param name="answer">What was found.</param>
    /// <param name="from">The first day of the scenario; waiting periods that end before it are not mentioned.</param>
    public static Report Of(ReachAnswer answer, DateOnly from)
    {
        var sections = ImmutableArray.CreateBuilder<Section>();
        if (!answer.Steps.IsEmpty)
            sections.Add(new("way", "The route", [.. answer.Steps.Select((s, i) => new Paragraph(Invariant($"{i + 1}. {Say(s, from)}")))]));
        if (!answer.Proof.IsEmpty)
            sections.Add(new("proof", "Why there is no route", [new Items([.. answer.Proof.Select(Say)])]));
        if (!answer.Steps.IsEmpty)
            sections.Add(OfClauses(answer));
        if (!answer.Distances.IsEmpty)
            sections.Add(OfDistances(answer));
        sections.Add(OfReading(answer));
        return new(Title(answer), Lead(answer), sections.ToImmutable(), []);
    }

    /// <summary>The same for machines.</summary>
    public static JsonObject ToJson(ReachAnswer answer) =>
        new()
        {
            ["schema"] = Schema,
            ["who"] = JsonArrays.Of(answer.Who),
            ["organ"] = answer.Organ,
            ["seats"] = answer.Question.Seats,
            ["everybody_willing"] = answer.Question.Willing is null,
            ["by"] = answer.Question.By?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
            ["verdict"] = answer.Verdict switch
            {
                ReachVerdict.Yes => "yes",
                ReachVerdict.No => "no",
                _ => "not_settled",
            },
            ["acts"] = answer.Verdict == ReachVerdict.Yes ? answer.Steps.Length : null,
            ["is_shortest"] = answer.Verdict == ReachVerdict.Yes ? answer.IsShortest : null,
            ["steps"] = JsonArrays.Of(answer.Steps, Step),
            ["proof"] = new JsonArray([
                .. answer.Proof.Select(p => new JsonObject
                {
                    ["depth"] = p.Depth,
                    ["organ"] = p.Organ,
                    ["clause"] = p.Clause?.Name,
                    ["why"] = p.Why,
                }),
            ]),
            ["clauses_on_every_way"] = JsonArrays.Of(answer.ChokeClauses.Select(e => e.Name)),
            ["seats_on_every_way"] = JsonArrays.Of(answer.ChokeSeats),
            ["smallest_cuts"] = new JsonArray([
                .. answer.Cuts.Select(c => new JsonObject
                {
                    ["clauses"] = JsonArrays.Of(c.Clauses.Select(e => e.Name)),
                    ["closes_to_all"] = c.ClosesToAll,
                }),
            ]),
            ["smallest_cuts_exact"] = answer.CutsAreExact,
            ["one_person_at_a_time"] = answer.BySinglePerson,
            ["states"] = answer.States,
            ["not_read"] = JsonArrays.Of(answer.NotRead.Select(e => e.Name)),
            ["distances"] = new JsonArray([
                .. answer.Distances.Select(d => new JsonObject
                {
                    ["person"] = d.Person,
                    ["verdict"] = d.Verdict switch
                    {
                        ReachVerdict.Yes => "yes",
                        ReachVerdict.No => "no",
                        _ => "not_settled",
                    },
                    ["acts"] = d.Acts,
                }),
            ]),
        };

    private static JsonNode Step(ReachStep step) =>
        new JsonObject
        {
            ["act"] = step.Act switch
            {
                ReachAct.Elects => "elects",
                ReachAct.Names => "names",
                ReachAct.ComesWith => "comes_with",
                ReachAct.NextInLine => "next_in_line",
                ReachAct.Falls => "falls",
                ReachAct.Removes => "removes",
                _ => "expels",
            },
            ["by"] = step.By,
            ["person"] = step.Person,
            ["organ"] = step.Organ,
            ["clause"] = step.Clause.Name,
            ["says"] = step.Clause.Text,
            ["file"] = step.Clause.Place.File,
            ["line"] = step.Clause.Place.Line,
            ["in_place_of"] = step.Instead,
            ["room"] = step.Room switch
            {
                MadeRoom.Empty => "empty",
                MadeRoom.TermEnds => "term_ends",
                _ => "steps_down",
            },
            ["agreed"] = JsonArrays.Of(step.Agreed),
            ["needs"] = JsonArrays.Of(step.Needs.Select(n => n.Need)),
            ["gives_up"] = JsonArrays.Of(step.GivesUp),
            ["steps_down_first"] = step.StepsDownFirst,
            ["leaves_first"] = JsonArrays.Of(step.LeavesFirst),
            ["not_before"] = step.NotBefore?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
        };

    private static string Title(ReachAnswer answer)
    {
        var who = Who(answer);
        return answer.Question.Seats == 1
            ? answer.IsOffice
                ? $"Can {who} become {answer.Organ}?"
                : $"Can {who} get a seat in {answer.Organ}?"
            : Invariant($"Can {who} get {answer.Question.Seats} seats in {answer.Organ} at the same time?");
    }

    private static string Who(ReachAnswer answer) =>
        !answer.Distances.IsEmpty ? "anyone new"
        : answer.Who.Length == 1 ? answer.Who[0]
        : answer.Question.Seats == answer.Who.Length ? List(answer.Who, "and")
        : Invariant($"{(answer.Question.Seats == 1 ? "one" : answer.Question.Seats)} of {List(answer.Who, "and")}");

    private static ImmutableArray<string> Lead(ReachAnswer answer)
    {
        var by = answer.Question.By is { } day ? Invariant($" by {day:yyyy-MM-dd}") : "";
        var acts = answer.Steps.Length == 1 ? "1 step" : Invariant($"{answer.Steps.Length} steps");
        return answer.Verdict switch
        {
            ReachVerdict.Yes when answer.Steps.IsEmpty => ["Yes, already on the first day."],
            ReachVerdict.Yes =>
            [
                $"Yes{by}, in {acts}, {Willing(answer)}. {(answer.IsShortest ? "There is no shorter route." : "There may be a shorter route.")}",
            ],
            ReachVerdict.No => [$"No{by}. The rules leave no route, {Willing(answer)}."],
            _ =>
            [
                Invariant(
                    $"Apparat cannot tell{by}. It tried {answer.States} combinations of office-holders and found no route, but there may still be one. {(answer.EndedAtBound ? "To search longer, use a larger --states." : "A longer search would not help.")}"
                ),
            ],
        };
    }

    private static string Willing(ReachAnswer answer)
    {
        if (answer.Question.Willing is null)
            return answer.Verdict == ReachVerdict.No ? "even if every office-holder cooperates" : "if every office-holder cooperates";
        return answer.Verdict == ReachVerdict.No ? "if only the people you named cooperate" : "even if only the people you named cooperate";
    }

    private static string Say(ReachStep step, DateOnly from)
    {
        var seat = step.IsOffice ? step.Organ : $"to {step.Organ}";
        var done = step.Act switch
        {
            ReachAct.Elects => $"{step.By} elects {step.Person} {seat}",
            ReachAct.Names => $"{step.By} appoints {step.Person} {seat}",
            ReachAct.ComesWith => $"{step.Person} gets the seat in {step.Organ} that comes with another office",
            ReachAct.NextInLine => $"{step.Person} is next in line for {step.Organ} and takes the seat",
            ReachAct.Falls => $"{step.Person} gets a seat in {step.Organ} without anyone choosing",
            ReachAct.Removes => $"{step.By} removes {step.Person} from {step.Organ}",
            _ => $"{step.By} expels {step.Person}, who sits in {step.Organ}",
        };
        var room = step.Room switch
        {
            MadeRoom.TermEnds => $", in place of {step.Instead}, at the end of a term",
            MadeRoom.StepsDown => $", after {step.Instead} steps down",
            _ => "",
        };
        var agreed = step.Agreed.IsEmpty ? "" : $", with {List(step.Agreed, "and")} agreeing";
        List<string> givenUp = [.. step.GivesUp.Except(step.LeavesFirst)];
        string[] leaving =
        [
            .. step.LeavesFirst.IsEmpty ? Array.Empty<string>() : [$"first has to leave {List(step.LeavesFirst, "and")}"],
            .. givenUp.Count == 0 ? Array.Empty<string>() : [$"gives up {List(givenUp, "and")}"],
        ];
        var given = leaving.Length == 0 ? "" : $"; {step.Person} {string.Join(" and ", leaving)}, which nobody may hold at the same time";
        var needs = step.Needs.IsEmpty ? "" : $"; possible because {step.Person} {string.Join(" and ", step.Needs.Select(n => n.Need))}";
        var wait =
            step.NotBefore > from
                ? Invariant(
                    $"; not before {step.NotBefore:yyyy-MM-dd}, because of the {(step.WaitsForAge ? "age" : "years of membership")} needed"
                )
                : "";
        return $"{done}{room}{agreed}{given}{needs}{wait} (clause {step.Clause.Name}).";
    }

    private static string Say(ClosedWay way) =>
        $"{way.Organ}{(way.Clause is { } clause ? $", {clause.Name} ({clause.Text})" : "")}: {way.Why}.";

    private static Section OfClauses(ReachAnswer answer)
    {
        var choke = answer.ChokeClauses.Select(e => e.Name).ToHashSet();
        var blocks = ImmutableArray.CreateBuilder<ReportBlock>();
        blocks.Add(
            new Table(
                "The clauses used",
                [new("clause"), new("text"), new("place"), new("on every route")],
                [
                    .. answer
                        .Steps.Select(s => s.Clause)
                        .DistinctBy(c => c.Name)
                        .Select(c => Cell.Row(c.Name, c.Text, Place(c), choke.Contains(c.Name) ? "yes" : "no")),
                ]
            )
        );
        var lines = ImmutableArray.CreateBuilder<string>();
        if (!answer.ChokeSeats.IsEmpty)
            lines.Add($"Every route goes through a seat in {List(answer.ChokeSeats, "and")}.");
        if (choke.Count == 0)
            lines.Add("No single clause is part of every route.");
        foreach (var cut in answer.Cuts)
            lines.Add(
                $"Without {List([.. cut.Clauses.Select(c => c.Name)], "and")} there is no route{(cut.ClosesToAll ? ", but then no new person could get there at all" : $" for {Who(answer)}, but still one for others")}."
            );
        if (answer.Cuts.IsEmpty)
            lines.Add("Apparat found no small set of clauses to remove that would close every route.");
        else if (!answer.CutsAreExact)
            lines.Add("There may be other sets of the same size.");
        blocks.Add(new Items(lines.ToImmutable()));
        return new("clauses", "Which clauses make this possible, and how to prevent it", blocks.ToImmutable());
    }

    private static Section OfDistances(ReachAnswer answer)
    {
        var shown = answer.Distances.Take(MostDistances).ToList();
        return new(
            "distances",
            "How close each person is",
            [
                new Table(
                    shown.Count < answer.Distances.Length
                        ? Invariant(
                            $"Number of steps each person needs: the closest {shown.Count} of {answer.Distances.Length}; --json for all"
                        )
                        : "Number of steps each person needs",
                    [new("person"), new("steps", IsNumber: true)],
                    [
                        .. shown
                            .GroupBy(d => (d.Verdict, d.Acts))
                            .Select(g =>
                                Cell.Row(
                                    string.Join(", ", g.Select(d => d.Person)),
                                    g.Key.Verdict switch
                                    {
                                        ReachVerdict.Yes when g.Key.Acts == 0 => "holds it",
                                        ReachVerdict.Yes => Invariant($"{g.Key.Acts}"),
                                        ReachVerdict.No => "no route",
                                        _ => "not known",
                                    }
                                )
                            ),
                    ]
                ),
            ]
        );
    }

    private static Section OfReading(ReachAnswer answer)
    {
        var lines = ImmutableArray.CreateBuilder<string>();
        lines.Add(
            answer.Question.Willing is null
                ? "This shows what is possible, not what is likely: it assumes that everyone helps. To choose who helps, use --willing."
                : "This shows what can be forced: everyone you did not name keeps their seats and votes no. Nothing depends on luck."
        );
        lines.Add("In each step, one person gets or loses one seat. Waiting is not a step. Terms end, but nobody has to die.");
        lines.Add(
            answer.BySinglePerson
                ? answer.Verdict == ReachVerdict.No
                    ? "There is no route even if every body and office always does all it can."
                    : "Apparat checked each step with everyone's seats: the bodies that must act can do so."
                : Invariant($"Apparat looked at everyone's seats together, in {answer.States} combinations.")
        );
        if (!answer.NotRead.IsEmpty)
            lines.Add(
                $"Apparat did not consider clauses that can add seats: {string.Join(", ", answer.NotRead.Select(e => $"{e.Name} ({e.Text})"))}."
            );
        return new("reading", "How to read it", [new Items(lines.ToImmutable())]);
    }

    private static string Place(Evidence clause) =>
        clause.Place.Line > 0 ? Invariant($"{Path.GetFileName(clause.Place.File)}:{clause.Place.Line}") : "";

    private static string List(IReadOnlyList<string> names, string and) =>
        Writing.List(names.Count > 12 ? [.. names.Take(11), $"{names.Count - 11} others"] : names, and);
}
