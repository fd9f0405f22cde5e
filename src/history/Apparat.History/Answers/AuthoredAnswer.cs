namespace Apparat.History;

/// <summary>The answer in an author's words, from scenario.answer.yaml.</summary>
internal sealed class AuthoredAnswer
{
    public const string NotProved = "Not proved";

    private static readonly string[] KeysOfAPart = ["heading", "says", "source", "if", "seems"];

    private static readonly string[] KeysOfAParagraph = ["heading", "says", "if", "seems"];

    private readonly Node? _root;
    private readonly AuthoredTextReader _texts;

    public AuthoredAnswer(Node? root, Scenario scenario, AuthoredTextReader texts)
    {
        (_root, _texts) = (root, texts);
        _texts.Allow(
            _root,
            "opening",
            "simulation",
            "closing",
            "story",
            "chiefs",
            "episodes",
            "links",
            "parts",
            "model limits",
            "historians"
        );
        _texts.Allow(_root?["parts"], ["causes", "model", "supporters", "historians", "after", .. FormerAnswerParts.Names]);
        _texts.Allow(_root?["links"], [.. Enum.GetValues<EvidenceChainLink>().Select(RecountWording.Word)]);
        foreach (var (place, text) in Node.ItemsOf(_root?["opening"]).Index())
            _texts.Check(text, place == 0 ? ["says", "if"] : KeysOfAParagraph);
        foreach (var text in Node.ItemsOf(_root?["closing"]))
            _texts.Check(text, KeysOfAParagraph);
        if (_root?["simulation"] is { } simulation)
            CheckSimulation(simulation);
        foreach (var (_, text) in _root?["parts"]?.Entries ?? [])
            _texts.Check(text, KeysOfAPart);
        foreach (var text in Node.ItemsOf(_root?["episodes"]))
            _texts.Check(text, KeysOfAPart);
        if (_root?["chiefs"] is { } chiefs)
            _texts.Check(chiefs, [.. KeysOfAPart, "tables"]);
        if (_root?["model limits"] is { } limits)
            _texts.Check(limits, ["says", "if", "seems"]);
        foreach (var (_, text) in _root?["links"]?.Entries ?? [])
            _texts.Check(text, ["who", "role", "claim", "verdict", "says", "if", "seems", "needs", "also elects"]);
        Historians = [.. Node.ItemsOf(_root?["historians"]).Select(view => View(view, scenario)).OfType<SourcedText>()];
    }

    /// <summary>The name of the folder with the tables of <see cref="LeaderPrecedents"/>.</summary>
    public Node? TablesOfChiefs => _root?["chiefs"]?["tables"];

    public ImmutableArray<SourcedText> Historians { get; }

    public Node? Story => _root?["story"];

    /// <summary>The paragraphs before and after the simulation. Both are empty if there is no opening, or if any of them does not hold.</summary>
    public (ImmutableArray<AuthoredPassage> Opening, ImmutableArray<AuthoredPassage> Closing) Paragraphs()
    {
        var (opening, closing) = (Read("opening"), Read("closing"));
        return opening.Count == 0 || opening.Contains(null) || closing.Contains(null) ? ([], []) : ([.. opening!], [.. closing!]);

        List<AuthoredPassage?> Read(string key) => [.. Node.ItemsOf(_root?[key]).Select(text => _texts.Filled(text, "the opening"))];
    }

    /// <summary>Null if there is none, or if any of it does not hold: the bars are not shown without their caveat.</summary>
    public AuthoredSimulation? Simulation()
    {
        const string What = "the simulation";
        if (_root?["simulation"] is not { } simulation || _texts.Filled(simulation, What) is not { } text)
            return null;
        var caveat = simulation["caveat"] is { } words ? _texts.Filled(words, What)?.Says : "";
        var (chart, table) = (Chart(simulation["bars"]), Chart(simulation["table"]));
        var more = Node.ItemsOf(simulation["more"]).Select(one => Chart(one["bars"], words: one)).ToList();
        if (caveat is null || chart is null || table is null || more.Contains(null))
            return null;
        var (key, general) = (simulation["key"], OutcomeKey.General);
        return new(text, chart, caveat)
        {
            Key = new(key?["won"]?.Text ?? general.Won, key?["seated"]?.Text ?? general.Seated, key?["lost"]?.Text ?? general.Lost),
            More = [.. more!],
            Table = table.Bars.IsEmpty ? null : table,
        };

        OutcomeChart? Chart(Node? figures, Node? words = null)
        {
            var bars = (figures?.Entries ?? []).Select(bar => _texts.Bar(bar.Key.Text, bar.Value, What)).ToList();
            var own = words is null ? new("", "") : _texts.Filled(words, What);
            return bars.Contains(null) || own is null ? null : new(own.Heading, [.. bars!]) { Says = own.Says };
        }
    }

    /// <summary>Its source holds whatever the data.</summary>
    public AuthoredPassage OnChiefs() =>
        _texts.Filled(_root?["chiefs"], "the picture of the chiefs") ?? new("", "", _root?["chiefs"]?["source"]?.Text ?? "");

    public IEnumerable<AuthoredPassage> Episodes() =>
        FormerAnswerParts
            .AsEpisodes(_root?["parts"])
            .Concat(Node.ItemsOf(_root?["episodes"]))
            .Select(text => _texts.Filled(text, "the page"))
            .OfType<AuthoredPassage>();

    /// <summary>What the model was given, and what it gets wrong.</summary>
    public string? ModelLimits() => _texts.Filled(_root?["model limits"], "the note on the model")?.Says;

    public AuthoredPassage? Part(string name) => _texts.Filled(_root?["parts"]?[name], $"the part \"{name}\"");

    /// <summary>The verdict on a link as its heading, and the evidence.</summary>
    public AuthoredPassage? Verdict(EvidenceChainLink link) =>
        _texts.Filled(Of(link), $"the link \"{RecountWording.Word(link)}\"") is { } text
            ? text with
            {
                Heading = Of(link)!["seems"] is null ? text.Verdict : NotProved,
            }
            : null;

    /// <summary>Words on a link that hold whatever the data, such as "who" or "claim".</summary>
    public string? Plain(EvidenceChainLink link, string key) => Of(link)?[key]?.Text;

    private Node? Of(EvidenceChainLink link) => _root?["links"]?[RecountWording.Word(link)];

    private void CheckSimulation(Node simulation)
    {
        _texts.Check(simulation, ["heading", "says", "if"], nested: ["key", "bars", "caveat", "more", "table"]);
        if (simulation["key"] is { } key)
            _texts.Check(key, ["won", "seated", "lost"]);
        if (simulation["caveat"] is { } caveat)
            _texts.Check(caveat, ["says", "if"]);
        var more = Node.ItemsOf(simulation["more"]);
        foreach (var chart in more)
            _texts.Check(chart, ["heading", "says"], nested: ["bars"]);
        foreach (var bars in more.Select(chart => chart["bars"]).Concat([simulation["bars"], simulation["table"]]).OfType<Node>())
            _texts.Check(bars, [.. bars.Entries.Select(bar => bar.Key.Text)]);
    }

    private SourcedText? View(Node view, Scenario scenario)
    {
        _texts.Allow(view, "who", "says", "source");
        if (
            view["who"] is { } who
            && view["says"] is { } says
            && scenario.Sources.FirstOrDefault(s => s.Key == view["source"]?.Text) is { IsOpened: true } work
        )
            return new(who.Text, says.Text, work.Citation());
        _texts.Refuse(
            view,
            "A view needs \"who\", \"says\" and a \"source\" that was opened.",
            "Name a key of the scenario's bibliography, or delete the view."
        );
        return null;
    }
}
