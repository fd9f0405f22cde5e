using System.Globalization;
using static Apparat.Game.GameYamlReader;

namespace Apparat.Game;

internal sealed record StoryRound(DateOnly From, string Title, string Text, StoryFact? Really);

/// <summary>Where a game starts. The seats are those of the record until a day; without one, it is the scenario's first day.</summary>
internal sealed record StoryStart(DateOnly? RecordUntil, int Round, string Lead);

/// <summary>What a game tells beyond the rules, from a file beside the scenario. The file and every part of it may be missing.</summary>
internal sealed class GameStoryFile
{
    public const string FileName = RecordedSeatHistory.StoryFile;

    private const int UsualRounds = 8;

    private readonly Scenario _scenario;
    private readonly Node? _root;
    private readonly SortedSet<string> _sources = new(StringComparer.Ordinal);

    /// <exception cref="RefusedCallException">The file has a mistake.</exception>
    public GameStoryFile(Scenario scenario, byte[]? file)
    {
        (_scenario, _root) = (scenario, Root(FileName, file));
        var names = scenario.Cast.Contenders.Select(c => scenario[c].Name).ToList();
        Allow(
            _root,
            [
                "title",
                "lead",
                "recorded start",
                "edition",
                "note",
                "bodies",
                "names",
                "alliances",
                "words",
                "people",
                "rounds",
                "for teachers",
            ]
        );
        Allow(_root?["bodies"], [.. scenario.Charter.Organs.Select(o => o.Name)]);
        Allow(
            _root?["names"],
            [scenario.Cast.CadreName, .. scenario.Documents.Select(d => d.Name), .. scenario.Events.Select(e => e.UndatedName ?? e.Name)]
        );
        Allow(_root?["people"], [.. scenario.Cast.Heads.Select(head => scenario[head].Name)]);
        Faces = [.. scenario.Cast.Heads.Select(head => Chair(scenario[head]).Face)];
        Chairs = [.. scenario.Cast.Contenders.Select(c => Chair(scenario[c]))];
        Alliances = [.. (_root?["alliances"]?.Entries ?? []).Select(entry => Alliance(entry.Key.Text, entry.Value))];
        Fates = [.. names.Select(name => Fact(_root?["people"]?[name], "fate"))];
        Rounds = _root?["rounds"] is { } rounds ? ReadRounds(rounds) : EvenRounds(scenario.Calendar);
        Starts = _root?["recorded start"] is { } start ? [RecordedStart(start), new(null, 0, Lead)] : [new(null, 0, Lead)];
    }

    public string Title => _root?["title"]?.Text ?? _scenario.Name;

    private string Lead => _root?["lead"]?.Text ?? _scenario.About;

    public string? Note => _root?["note"]?.Text;

    public IEnumerable<string> ForTeachers => List(_root?["for teachers"]).Select(item => item.Text);

    public IEnumerable<string> Sources => _sources;

    public PlayableContenderView[] Chairs { get; }

    /// <summary>The portraits of all leaders, as markup.</summary>
    public string[] Faces { get; }

    public NamedAlliance[] Alliances { get; }

    public StoryFact?[] Fates { get; }

    public StoryRound[] Rounds { get; }

    /// <summary>Where a game can start, the usual start first.</summary>
    public StoryStart[] Starts { get; }

    public IEnumerable<(string Name, string Meaning)> Words =>
        (_root?["words"]?.Entries ?? []).Select(word => (word.Key.Text, word.Value.Text));

    /// <summary>Explains the hard words that some texts use.</summary>
    public string[] Glossary(string[] texts) =>
        [
            .. from word in _root?["words"]?.Entries ?? []
            where texts.Any(text => text.Contains(word.Key.Text, StringComparison.Ordinal))
            select $"{Writing.Capital(word.Key.Text)}: {word.Value.Text}.",
        ];

    /// <summary>What the game calls a document or an event of the scenario, or its people without a name.</summary>
    public string Called(string name) => _root?["names"]?[name]?.Text ?? name;

    /// <summary>A run with those names.</summary>
    public Trace Rename(Trace trace)
    {
        var world = trace.Scenario;
        var renamed = world with
        {
            Cast = world.Cast with { CadreName = Called(world.Cast.CadreName) },
            Documents = [.. world.Documents.Select(d => d with { Name = Called(d.Name) })],
            Events =
            [
                .. world.Events.Select(e => e with { UndatedName = world.Documents.Aggregate(Called(e.UndatedName ?? e.Name), Renamed) }),
            ],
        };
        return trace with { Scenario = renamed };

        string Renamed(string text, HarmfulPaper document) =>
            $" {text} ".Replace($" {document.Name} ", $" {Called(document.Name)} ", StringComparison.Ordinal).Trim();
    }

    public string? Purpose(Organ body) => _root?["bodies"]?[body.Name]?.Text;

    private NamedAlliance Alliance(string name, Node alliance)
    {
        Allow(alliance, ["of", "against", "from", "until"]);
        var leaders = _scenario.Cast.Heads.ToDictionary(head => _scenario[head].Name, StringComparer.Ordinal);
        return new(
            name,
            [.. List(Required(alliance, "of")).Select(Leader)],
            Leader(Required(alliance, "against")),
            alliance["from"] is { } day ? Day(day) : default,
            alliance["until"] is { } last ? Day(last) : DateOnly.MaxValue
        );

        PersonId Leader(Node who) => leaders[OneOf(who, leaders.Keys)];
    }

    private PlayableContenderView Chair(Person person)
    {
        var told = _root?["people"]?[person.Name];
        Allow(told, ["role", "life", "fate", "look", "source"]);
        var seat = person.Holds.Select(o => _scenario.Charter[o]).MaxBy(o => (o.IsOffice, o.Rank));
        return new(
            person.Name,
            told?["role"]?.Text ?? seat?.Member ?? seat?.Name ?? "",
            told?["life"]?.Text ?? "",
            Portraits.Of(person.Name, List(told?["look"]).Select(item => item.Text)).ToString()
        );
    }

    private StoryStart RecordedStart(Node start)
    {
        Allow(start, ["day", "lead"]);
        var (calendar, day) = (_scenario.Calendar, Day(Required(start, "day")));
        if (!_scenario.Record.Covers.Any() || calendar.At(day).Index + 1 >= calendar.Turns)
            throw RefusedCallException.At(start.Span, "A recorded start needs a record of seats, and time left to play after it.");
        var next = calendar.FirstDayOf(new(calendar.At(day).Index + 1));
        return new(day, Array.FindLastIndex(Rounds, round => round.From <= next), start["lead"]?.Text ?? Lead);
    }

    private DateOnly Day(Node text) =>
        DateOnly.TryParseExact(text.Text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
        && day >= _scenario.Calendar.From
        && day <= _scenario.Calendar.Until
            ? day
            : throw RefusedCallException.At(text.Span, $"Write a day from {_scenario.Calendar.From:O} to {_scenario.Calendar.Until:O}.");

    private StoryRound[] ReadRounds(Node all)
    {
        var (calendar, rounds) = (_scenario.Calendar, new List<StoryRound>());
        foreach (var (key, round) in all.Entries)
        {
            Allow(round, ["title", "text", "really", "source"]);
            var from = calendar.FirstDayOf(calendar.At(Day(key)));
            if (rounds is [.., var last] && from <= last.From)
                throw RefusedCallException.At(key.Span, $"Start each round at least one {calendar.Step.Unit} after the one before.");
            rounds.Add(new(from, round["title"]?.Text ?? Title, round["text"]?.Text ?? "", Fact(round, "really")));
        }
        return rounds.FirstOrDefault()?.From == calendar.From
            ? [.. rounds]
            : throw RefusedCallException.At(all.Span, $"Start the first round on {calendar.From:O}.");
    }

    private StoryRound[] EvenRounds(Model.Calendar calendar) =>
        [
            .. Enumerable
                .Range(0, UsualRounds)
                .Select(i => calendar.FirstDayOf(new(i * calendar.Turns / UsualRounds)))
                .Distinct()
                .Select(from => new StoryRound(from, Title, "", null)),
        ];

    private StoryFact? Fact(Node? owner, string key)
    {
        if (owner?[key] is not { } fact)
            return null;
        var sources = List(owner["source"])
            .Select(cited =>
                _scenario.Sources.FirstOrDefault(s => s.Key == cited.Text)
                ?? throw RefusedCallException.At(cited.Span, $"The scenario has no source \"{cited.Text}\". Add it to the bibliography.")
            )
            .ToList();
        if (sources.Count == 0)
            throw RefusedCallException.At(fact.Span, "A fact needs a source. Add \"source:\" with a key of the bibliography.");
        _sources.UnionWith(sources.Select(s => s.Citation()));
        return new(fact.Text, $"(Source: {string.Join("; ", sources.Select(source => source.InShort))})");
    }
}
