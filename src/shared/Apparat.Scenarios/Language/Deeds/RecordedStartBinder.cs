namespace Apparat.Scenarios;

/// <summary>Reads the keys <c>deeds</c> and <c>recorded start</c>.</summary>
internal static class RecordedStartBinder
{
    private const int MostDeeds = 1_000;
    private const int MostEpisodes = 100;

    public static ListShape Deeds { get; } = new("decisions of single people that are given", new TextShape("who does what, and when"));

    private static readonly FieldsShape Episode = new(
        "something that really happened",
        ("events", new ListShape("its events, which stand under events", new TextShape("the name of an event"))),
        ("deeds", Deeds),
        (
            "depends on",
            new ListShape(
                "what a what-if cannot change without ending it",
                new TextShape("an event, an earlier episode, a person, a body, a clause or a parameter")
            )
        )
    );

    public static NamedEntriesShape Shape { get; } = new("what really happened, and is given until a what-if conflicts with it", Episode);

    public static Scenario Bind(BindingContext context, Node root, Scenario scenario)
    {
        scenario = Given(ReadDeeds(context, root["deeds"], scenario), scenario);
        var entries = context.Entries(root["recorded start"], "recorded start");
        foreach (var (name, value) in context.AtMost(entries, MostEpisodes, "episodes", entry => entry.Key.Span))
        {
            context.Know(value, "An episode", Episode);
            var episode = new RecordedEpisode(
                name.Text,
                Names(context, value["events"], "event", [.. scenario.Events.Select(e => e.Name)]),
                ReadDeeds(context, value["deeds"], scenario),
                Names(context, value["depends on"], "event, episode, person, body, clause or parameter", Dependable(scenario))
            );
            scenario = Given(episode.Deeds, scenario) with { RecordedStart = scenario.RecordedStart.Add(episode) };
        }
        return scenario.RecordedStart.IsEmpty ? scenario : scenario with { ReplayUntil = scenario.Question?.Branch };
    }

    private static Scenario Given(ImmutableArray<Intervention> deeds, Scenario scenario) =>
        deeds.Aggregate(scenario, (soFar, deed) => deed.Apply(soFar));

    private static List<string> Dependable(Scenario scenario) =>
        [
            .. scenario.Events.Select(e => e.Name),
            .. scenario.RecordedStart.Select(episode => episode.Name),
            .. scenario.Cast.People.Select(person => person.Name),
            .. scenario.Charter.Organs.Select(body => body.Name),
            .. scenario.Charter.Provisions.Select(provision => provision.Name.Split('/')[0]),
            .. scenario.ParametersOfWords.Select(parameter => parameter.Name),
        ];

    private static ImmutableArray<string> Names(BindingContext context, Node? list, string kind, List<string> known)
    {
        foreach (var unknown in Node.ItemsOf(list).Where(item => !known.Contains(item.Text)))
            context.Unknown(unknown, kind, unknown.Text, known);
        return [.. Node.ItemsOf(list).Select(item => item.Text)];
    }

    private static ImmutableArray<Intervention> ReadDeeds(BindingContext context, Node? list, Scenario scenario)
    {
        if (list is null)
            return [];
        var reader = new AmendmentReader(scenario, context.Lexicon, context.Diagnostics);
        var deeds = ImmutableArray.CreateBuilder<Intervention>();
        foreach (var item in context.AtMost(Node.ItemsOf(list), MostDeeds, "deeds", node => node.Span))
        {
            if (context.Text(item, "A deed") is not { } text)
                continue;
            var (words, source) = context.Citation(item, text);
            context.Keep($"\"{words}\"", item.Span, source);
            if (reader.ReadDeed(words, item) is { } deed)
                deeds.Add(deed);
        }
        return deeds.ToImmutable();
    }
}
