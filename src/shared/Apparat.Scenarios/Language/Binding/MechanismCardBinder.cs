namespace Apparat.Scenarios;

/// <summary>Reads cards: mechanisms under textbook names, each with the rows of the record that speak for and against it.</summary>
internal static class MechanismCardBinder
{
    // Every setting of the cards is a world to play: twelve make 4,096.
    private const int Most = 12;

    public static ImmutableArray<Card> Cards(BindingContext context, Node? node, ImmutableArray<Factor> factors, AmendmentReader amendments)
    {
        var tables = new Dictionary<string, CsvTable?>();
        var cards = ImmutableArray.CreateBuilder<Card>();
        foreach (var (key, value) in context.AtMost(context.Entries(node, "cards"), Most, "cards", e => e.Key.Span))
        {
            context.Know(value, "A card", ScenarioShapes.Card);
            var changes = Changes(context, value, factors, amendments).ToList();
            if (changes.Count == 0)
            {
                // Of what is named and cannot be read the reader of changes has spoken.
                if (value["factors"] is null && value["strike"] is null && value["without"] is null)
                    context.Diagnostics.Error(
                        "APP315",
                        key.Span,
                        $"The card \"{key.Text}\" is empty.",
                        "factors: [names of factors], strike: C6, or without: a change such as \"there are no alliances\""
                    );
                continue;
            }
            Amendment change = changes is [var only] ? only : new Together([.. changes]);
            cards.Add(
                new Card
                {
                    Name = key.Text,
                    Formerly = context.Text(value["formerly"], "The earlier name"),
                    Change = change,
                    Reference = amendments.Describe(change),
                    Played = context.Text(value["played"], "What is played") ?? "",
                    Worked = context.Text(value["worked"], "How it worked") ?? "",
                    Link = context.Text(value["link"], "The link to the question") ?? "",
                    Evidence = Facts(context, value["evidence"], tables),
                    Counter = Facts(context, value["counter"], tables),
                    Claims = [.. Node.ItemsOf(value["claims"]).Select(n => context.Text(n, "A claim")).OfType<string>()],
                }
            );
        }
        return cards.ToImmutable();
    }

    public static ImmutableArray<RivalGroup> Stages(BindingContext context, Node? node, ImmutableArray<PersonId> contenders)
    {
        var stages = ImmutableArray.CreateBuilder<RivalGroup>();
        foreach (var (key, value) in context.Entries(node, "stages"))
        {
            var people = ImmutableArray.CreateBuilder<PersonId>();
            foreach (var item in Node.ItemsOf(value))
            {
                if (context.Person(item, "A rival") is not { } person)
                    continue;
                if (contenders.Contains(person))
                    people.Add(person);
                else
                    context.Diagnostics.Error(
                        "APP316",
                        item.Span,
                        $"\"{item.Text}\" is not a contender, so there are no outcomes for this person.",
                        repair: "Use only names of contenders, or add this person to \"contenders\"."
                    );
            }
            if (people.Count > 0)
                stages.Add(new(key.Text, people.ToImmutable()));
        }
        return stages.ToImmutable();
    }

    public static Lesson Lesson(BindingContext context, Node? node)
    {
        if (node is null or { IsEmpty: true })
            return new();
        context.Know(node, "The lesson", ScenarioShapes.Lesson);
        return new()
        {
            Background = context.Text(node["background"], "The background") ?? "",
            Terms = [.. context.Entries(node["terms"], "terms").Select(e => (e.Key.Text, context.Text(e.Value, "A meaning") ?? ""))],
            WhatIfs = Texts("what if", "A question"),
            LookUps = Texts("look up", "A search"),
            Aftermath = Facts(context, node["aftermath"], new()),
            ForTeachers = Texts("for teachers", "A note"),
        };

        ImmutableArray<string> Texts(string key, string what) =>
            [.. Node.ItemsOf(node[key]).Select(n => context.Text(n, what)).OfType<string>()];
    }

    private static IEnumerable<Amendment> Changes(
        BindingContext context,
        Node card,
        ImmutableArray<Factor> factors,
        AmendmentReader amendments
    )
    {
        foreach (var item in Node.ItemsOf(card["factors"]))
        {
            if (factors.FirstOrDefault(f => f.Name == item.Text) is { } factor)
                yield return factor.References[0].Change;
            else
                context.Unknown(item, "factor", item.Text, factors.Select(f => f.Name));
        }
        if (card["strike"] is { } strike)
        {
            var names = string.Join(", ", Node.ItemsOf(strike).Select(n => n.Text));
            if (amendments.Read($"strike {names}", strike) is { } change)
                yield return change;
        }
        if (card["without"] is { } without && context.Text(without, "A change") is { } text && amendments.Read(text, without) is { } other)
            yield return other;
    }

    private static ImmutableArray<CardFact> Facts(BindingContext context, Node? node, Dictionary<string, CsvTable?> tables)
    {
        var facts = ImmutableArray.CreateBuilder<CardFact>();
        foreach (var item in Node.ItemsOf(node))
        {
            if (item["row"] is null && item["source"] is not null)
            {
                if (Cited(context, item) is { } cited)
                    facts.Add(cited);
                continue;
            }
            if (Row(context, item, tables) is not { } row)
                continue;
            facts.Add(
                new(
                    context.Text(item["when"], "When it was") ?? When(row),
                    context.Text(item["says"], "The fact") ?? row("title") ?? row("statement") ?? row("question") ?? row("metric") ?? "",
                    row("source") ?? "",
                    row("confidence") ?? ""
                )
            );
        }
        return facts.ToImmutable();
    }

    // A fact that no row has: it says itself what, when, whence and how sure.
    private static CardFact? Cited(BindingContext context, Node item)
    {
        context.Know(item, "A fact", ScenarioShapes.CardFact);
        var source = context.Cite(item, Citation.None);
        if (
            context.Text(item["says"], "The fact") is { Length: > 0 } says
            && context.Text(item["when"], "When it was") is { Length: > 0 } when
            && context.Text(item["confidence"], "How sure it is") is ("high" or "medium" or "low") and var sure
        )
            return new(when, says, string.Join("; ", source.Keys), sure);
        context.Diagnostics.Error(
            "APP318",
            item.Span,
            "A fact without a row of the record must say what happened, when, and how certain it is.",
            "{says: the fact, when: 1922, source: a key, confidence: high, medium or low}"
        );
        return null;
    }

    // A day known only by its month is given by its month.
    private static string When(Func<string, string?> row) =>
        row("date") is { } date ? (row("date_precision") == "month" && date.Length >= 7 ? date[..7] : date)
        : row("period") is { } period ? period.Replace("/", " to ")
        : "";

    /// <summary>The cells of the one row that has all the cells named, by heading; null, with a diagnostic, if no row or several have.</summary>
    private static Func<string, string?>? Row(BindingContext context, Node item, Dictionary<string, CsvTable?> tables)
    {
        if (item.Kind != NodeKind.Map || item["row"] is not { IsEmpty: false } place || Node.ItemsOf(place) is not [_, ..] named)
        {
            context.Diagnostics.Error(
                "APP317",
                item.Span,
                "This does not point to a row of the record.",
                "row: [record/events.csv, cells that only this row has]"
            );
            return null;
        }
        context.Know(item, "A fact", ScenarioShapes.CardFact);
        var file = named[0].Text;
        var table = tables.GetOrAdd(file, _ => CsvTable.Read(context, named[0], "source", "confidence"));
        if (table is null)
            return null;
        string[] cells = [.. named.Skip(1).Select(n => n.Text)];
        var found = table.Rows.Where(r => cells.All(c => r.Cells.Contains(c, StringComparer.Ordinal))).ToList();
        if (found.Count != 1)
        {
            context.Diagnostics.Error(
                "APP317",
                place.Span,
                found.Count == 0 ? $"No row of {file} has all of these cells." : $"{found.Count} rows of {file} have all of these cells.",
                "the text of cells that occur together in only one row"
            );
            return null;
        }
        var row = found[0].Cells;
        return heading => table.Text(row, heading);
    }
}
