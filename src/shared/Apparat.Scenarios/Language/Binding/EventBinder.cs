namespace Apparat.Scenarios;

/// <summary>Reads dated events and documents.</summary>
internal static class EventBinder
{
    public static ImmutableArray<HistoricalEvent> Bind(
        BindingContext context,
        Node? node,
        ImmutableArray<(OrganId Organ, DateOnly Day, int Seats, Node Node)> sizes,
        ImmutableArray<Organ> organs
    )
    {
        var grammar = context.Grammar(typeof(Happening));
        var events = ImmutableArray.CreateBuilder<HistoricalEvent>();
        foreach (var (key, value) in context.AtMost(context.Entries(node, "events"), 2_000, "days with events", e => e.Key.Span))
        {
            if (context.Date(key, "The day of an event") is not { } day)
                continue;
            foreach (var item in value.Kind == NodeKind.Map ? [value] : Node.ItemsOf(value))
                One(context, grammar, day, item, events);
        }
        foreach (var (organ, day, seats, place) in sizes)
        {
            var text = $"{organs[organ.Index].Name} has {seats} seats";
            if (grammar.Read(text, context.Diagnostics, 0, place) is Happening happening)
                events.Add(Keep(context, new(text, day, happening.Kind, happening, organs[organ.Index].Source, place.Span)));
        }
        return Named(events);
    }

    /// <summary>Reports events that cannot do what they say.</summary>
    public static void Check(BindingContext context, Scenario s)
    {
        foreach (var e in s.Events)
        {
            if (e.Happening.Fills is { } id && s.Charter[id] is { Count: not null } or { Counted: true } or { Joins.IsEmpty: false })
                context.Diagnostics.Error(
                    "APP630",
                    e.Span,
                    $"{s.Charter[id].Name} has no seats of its own that a person could take.",
                    "an office, or a body with seats"
                );
            if (e.Happening.WhyWithoutEffect(s) is { } why)
                context.Diagnostics.Warning(
                    "APP633",
                    e.Span,
                    $"The event \"{e.Name}\" has no effect. {why}",
                    repair: "Add what it needs, or remove the event."
                );
            if (e.Happening is not ISizeChange size || s.Charter[size.Organ] is not { Counted: false, Count: null } organ)
                continue;
            if (size.Seats > Math.Max(organ.Seats, organ.MostSeats))
                context.Diagnostics.Warning(
                    "APP631",
                    e.Span,
                    $"{organ.Name} cannot grow beyond {Math.Max(organ.Seats, organ.MostSeats)} seats.",
                    repair: $"Add \"most: {size.Seats}\" to {organ.Name} under bodies."
                );
            else if (organ.LeadsBranches && size.Seats > Math.Max(organ.Seats, s.Cast.Branches.Length))
                context.Diagnostics.Warning(
                    "APP632",
                    e.Span,
                    $"{organ.Name} grows to {size.Seats} seats, but the scenario has {s.Cast.Branches.Length} branches. The new seats would lead nobody.",
                    repair: $"Give {size.Seats} branches. Each is founded on the day on which it gets a seat."
                );
        }
    }

    // Who knows of which is one bit a document.
    private const int MostDocuments = 32;

    public static ImmutableArray<HarmfulPaper> Documents(BindingContext context, Node? node)
    {
        var entries = context.AtMost(context.Entries(node, "documents"), MostDocuments, "documents", e => e.Key.Span);
        for (var i = 0; i < entries.Length; i++)
        {
            if (!context.Names.Declare(typeof(DocumentId), entries[i].Key.Text, i))
                context.Diagnostics.Error(
                    "APP210",
                    entries[i].Key.Span,
                    $"There are two documents called \"{entries[i].Key.Text}\".",
                    repair: "Give one of them another name."
                );
        }
        return [.. entries.Select((e, i) => DocumentOf(context, new DocumentId(i), e.Key, e.Value))];
    }

    private static void One(
        BindingContext context,
        Grammar grammar,
        DateOnly day,
        Node item,
        ImmutableArray<HistoricalEvent>.Builder events
    )
    {
        var map = item.Kind == NodeKind.Map ? item : null;
        context.Know(map, "An event", ScenarioShapes.Event);
        var sentence = map is null ? item : map["what"];
        if (sentence is null || context.Text(sentence, "What happens") is not { } text)
            return;
        var (words, source) = context.Citation(sentence, text);
        if (context.Sentence(grammar, words, sentence) is not Happening happening)
            return;
        var kind = context.Text(map?["kind"], "The kind of a fact");
        FactKind? known = kind switch
        {
            null => happening.Kind,
            "given" => FactKind.Given,
            "due" => FactKind.Due,
            "recorded" => FactKind.Recorded,
            _ => null,
        };
        if (known is null)
        {
            context.Diagnostics.Error(
                "APP127",
                map!["kind"]!.Span,
                $"The kind of an event cannot be \"{kind}\".",
                "given (the same in every run), due (fixed by the rules) or recorded (decided by people whom the model simulates)"
            );
            return;
        }
        var citation = map is null ? source : context.Cite(map, source);
        events.Add(Keep(context, new(context.Text(map?["name"], "A name") ?? words, day, known.Value, happening, citation, sentence.Span)));
    }

    private static HistoricalEvent Keep(BindingContext context, HistoricalEvent e)
    {
        context.Keep($"\"{e.Name}\"", e.Span, e.Source);
        context.Data[^1] = context.Data[^1] with { Day = e.Date, Kind = e.Kind };
        return e;
    }

    // Two events of one name are distinguished by their days.
    private static ImmutableArray<HistoricalEvent> Named(ImmutableArray<HistoricalEvent>.Builder events)
    {
        var twice = events.GroupBy(e => e.Name).Where(g => g.Count() > 1).Select(g => g.Key).ToHashSet();
        return
        [
            .. events
                .Select(e => twice.Contains(e.Name) ? e with { Name = $"{e.Name} ({e.Date:yyyy-MM-dd})", UndatedName = e.Name } : e)
                .OrderBy(e => e.Date),
        ];
    }

    private static HarmfulPaper DocumentOf(BindingContext context, DocumentId id, Node key, Node value)
    {
        var source = context.Keep(key.Text, key.Span, context.Cite(value, Citation.None));
        context.Know(value, "A document", ScenarioShapes.Document);
        var harms = context
            .Entries(value["harms"], "harms")
            .Select(e =>
                (
                    Person: context.Person(e.Key, "The person it harms"),
                    Damage: context.Parameter(
                        e.Value,
                        $"{key.Text}.{e.Key.Text}",
                        "share of esteem",
                        $"what {key.Text} costs {e.Key.Text}",
                        source,
                        0,
                        1
                    )
                )
            )
            .Where(h => h.Person is not null && h.Damage is not null)
            .Select(h => (h.Person!.Value, h.Damage!));
        ImmutableArray<OrganId> audiences =
        [
            .. Node.ItemsOf(value["audiences"]).Select(n => context.Organ(n, "An audience")).OfType<OrganId>(),
        ];
        if (audiences.IsEmpty)
            context.Diagnostics.Error(
                "APP128",
                key.Span,
                $"{key.Text} has no audience.",
                "audiences: bodies, from the smallest to the largest"
            );
        return new(
            id,
            key.Text,
            Key.Of(key.Text),
            [.. harms],
            context.Organ(value["asks to remove"], "The office whose holder it asks to remove"),
            context.Parameter(
                value["against holder"],
                $"{key.Text}.holder",
                "share of esteem",
                $"what {key.Text} costs the holder it asks to remove",
                source,
                0,
                1
            ),
            audiences,
            source
        );
    }
}
