using System.Text;
using System.Text.Json.Nodes;

namespace Apparat.Studies;

/// <summary>Renders a chronicle as text, one line per event, or as JSON.</summary>
public static class ChronicleText
{
    /// <summary>Plain text.</summary>
    public static string Render(Chronicle chronicle)
    {
        ArgumentNullException.ThrowIfNull(chronicle);
        var text = new StringBuilder();
        text.Append(chronicle.Title).Append('\n');
        text.Append(Heading(chronicle.Trace, chronicle.Version)).Append(chronicle.Opening);
        var scenario = chronicle.Trace.Scenario;
        // Outcomes are about contenders: "nobody is the Chair" would be untrue where somebody else is.
        var outcomes = chronicle
            .Outcomes.Where(o => !o.People.IsEmpty || (scenario.Question?.Headline ?? o.Outcome) == o.Outcome)
            .Where(o => !chronicle.IsOnePage || o.People.Length < 2 || (scenario.Question?.Headline ?? o.Outcome) == o.Outcome)
            .Select(o => Said(scenario, o.Outcome, o.People));
        List(
            $"How it ends, on {TraceEntryWording.Date(scenario.Calendar.Until)}",
            outcomes.Append(chronicle.LastHolders()).OfType<string>()
        );
        List($"How it begins, on {TraceEntryWording.Date(scenario.Calendar.From)}", chronicle.Lead);
        var corrections = new Queue<(DateOnly Day, string Text)>(chronicle.Corrections);
        foreach (var line in chronicle.Entries)
        {
            CorrectBefore(new(line.Day.Year, line.Day.Month, 1));
            text.Append(line.When).Append(IsReal(line) ? " (real). " : ". ").Append(line.WithReason).Append('\n');
        }
        CorrectBefore(DateOnly.MaxValue);
        text.Append('\n').Append(chronicle.Closing);
        var recorded = scenario.RecordedStart.SelectMany(episode => episode.Deeds).Where(_ => chronicle.IsOnePage);
        List(
            "Decisions that were given",
            chronicle.Trace.Deeds.ExceptBy(recorded, result => result.Deed).Select(deed => deed.InWords(scenario))
        );
        if (chronicle.IsOnePage)
            return text.Append("Motives and figures are simulated. --why NAME explains a person's votes.\n")
                .Append("--all tells every event, and any unplayed rule.\n")
                .ToString();
        List(NotPlayed.Heading, NotPlayed.In(scenario).Select(said => said.Text));
        return text.Append("fingerprint ").Append(chronicle.Trace.Fingerprint.ToString()).Append('\n').ToString();

        bool IsReal(ChronicleLine line) =>
            line.Event is { } told && chronicle.RealEvents.Any(real => (real.Name, real.Date) == (told.Name, told.Date));

        void CorrectBefore(DateOnly day)
        {
            while (corrections.TryPeek(out var next) && next.Day < day)
                text.Append(DateText.MonthOf(next.Day)).Append(". ").Append(corrections.Dequeue().Text).Append('\n');
        }

        void List(string heading, IEnumerable<string> lines)
        {
            if (lines.ToList() is [_, ..] all)
                text.AppendJoin("\n  ", all.Prepend(heading)).Append("\n\n");
        }
    }

    internal static string Heading(Trace trace, string version) =>
        Invariant($"A simulation, not real events: run {trace.Number} (random seed {trace.Seed}), with {version}\n\n");

    private static string Said(Scenario scenario, string outcome, ImmutableArray<string> people)
    {
        var said = scenario.Outcomes.First(o => o.Name == outcome);
        if (people.IsEmpty && InText.Say(said, scenario, "nobody").Contains("last contender", StringComparison.Ordinal))
            return "No contender wins outright";
        var who = people is [var only] ? only : $"each of {Writing.List(people)}";
        return Writing.Capital(people.IsEmpty ? InText.SayOfContenders(said, scenario, holds: false) : InText.Say(said, scenario, who));
    }

    /// <summary>Schema <c>apparat/chronicle/1</c>.</summary>
    internal static JsonObject ToJson(Chronicle chronicle)
    {
        var trace = chronicle.Trace;
        return new JsonObject
        {
            ["schema"] = "apparat/chronicle/1",
            ["scenario"] = chronicle.Title,
            ["world"] = chronicle.World,
            ["seed"] = trace.Seed,
            ["run"] = trace.Number,
            ["fingerprint"] = trace.Fingerprint.ToString(),
            ["start"] = new JsonArray([
                .. trace.FirstSeats.Select(s => new JsonObject
                {
                    ["organ"] = trace.Scenario.Charter[s.Organ].Name,
                    ["person"] = trace.Scenario[s.Person].Name,
                }),
            ]),
            ["entries"] = JsonArrays.Of(chronicle.Entries, e => (JsonNode)Entry(e)),
            ["outcomes"] = new JsonArray([
                .. chronicle.Outcomes.Select(o => new JsonObject
                {
                    ["outcome"] = o.Outcome,
                    ["people"] = JsonArrays.Of(o.People, p => (JsonNode)JsonValue.Create(p)),
                }),
            ]),
            ["deeds"] = new JsonArray([
                .. trace.Deeds.Select(d => new JsonObject
                {
                    ["deed"] = d.Deed.Describe(trace.Scenario),
                    ["occasions"] = d.Occasions,
                    ["text"] = d.InWords(trace.Scenario),
                }),
            ]),
            ["not_played"] = NotPlayed.ToJson(NotPlayed.In(trace.Scenario)),
        };
    }

    private static JsonObject Entry(ChronicleLine line)
    {
        var voted = line.Act is { Kind: TraceKind.Voted } act ? act : (TraceEntry?)null;
        return new JsonObject
        {
            ["date"] = Invariant($"{line.Day:yyyy-MM-dd}"),
            ["when"] = line.When,
            ["kind"] = line.Kind,
            ["text"] = line.Text,
            ["reason"] = line.Reason,
            ["person"] = line.Person,
            ["by"] = line.By,
            ["organ"] = line.Organ,
            ["clause"] = line.Clause,
            ["carried"] = voted is { } v ? v.Value > 0 : null,
            ["yes"] = voted?.Yes,
            ["no"] = voted?.No,
            ["needed"] = voted?.Needed,
            ["forecast"] = voted?.Forecast,
        };
    }
}
