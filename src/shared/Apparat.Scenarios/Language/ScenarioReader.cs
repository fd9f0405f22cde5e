using System.Text;

namespace Apparat.Scenarios;

/// <summary>Reads scenario files with the words of a lexicon. One pass tells all errors; bad input gives diagnostics, never an exception.</summary>
internal sealed class ScenarioReader(Lexicon lexicon)
{
    /// <summary>The file that makes a folder a scenario.</summary>
    public const string MainFile = "scenario.yaml";

    /// <summary>False for a caller that shows only errors, and can spare the search for what a simulation would lack.</summary>
    internal bool GivesAdvice { get; init; } = true;

    /// <summary>Reads a scenario file, or the <c>scenario.yaml</c> of a folder.</summary>
    /// <exception cref="FileNotFoundException">There is no such file.</exception>
    public ReadResult Read(string path)
    {
        if (Directory.Exists(path))
            path = Path.Combine(path, "scenario.yaml");
        if (!File.Exists(path))
            throw new FileNotFoundException($"There is no scenario at {path}.", path);
        return Read(Path.GetFileName(path), InputFile.Read(path), InputFile.Beside(Path.GetDirectoryName(Path.GetFullPath(path))!));
    }

    /// <summary>Reads a scenario from text; other files are not there.</summary>
    public ReadResult ReadText(string text, string name = "scenario.yaml", Func<string, byte[]?>? open = null) =>
        Read(name, Encoding.UTF8.GetBytes(text ?? ""), open ?? (_ => null));

    /// <summary>Reads a scenario from bytes; <paramref name="open"/> gives the bytes of files beside it.</summary>
    public ReadResult Read(string name, byte[] bytes, Func<string, byte[]?> open)
    {
        var diagnostics = new Diagnostics();
        var digest = new FingerprintBuilder();
        digest.Add(bytes);
        var context = new BindingContext(lexicon, diagnostics, file =>
        {
            var content = open(file);
            if (content is not null)
                digest.Add(content);
            return content;
        });
        const string howToStart = "Start from: apparat new my-organisation";
        var yaml = YamlText.Read(name, bytes, diagnostics, howToStart);
        context.Lines[name] = yaml.Lines;
        Scenario? scenario = null;
        if (yaml.Root is { Kind: NodeKind.Map } root)
            scenario = Bind(context, ParentScenarioMerger.Whole(context, root));
        else if (yaml.Root is { } other)
            diagnostics.Error(
                "APP114",
                other.Span,
                "A scenario must be a list of names with values.",
                "scenario: its title",
                "If these are by-laws, save them in a file such as rules.txt, and name that file. Otherwise: apparat new my-organisation"
            );
        if (scenario is not null)
            scenario = scenario with { Digest = digest.Value.ToString() };
        return new(diagnostics.HasErrors ? null : scenario, [.. diagnostics.All], context.Lines, [.. context.Data])
        {
            Sentences = [.. context.Sentences],
            Root = yaml.Root,
        };
    }

    /// <summary>The outline and the record of a case that is known to have no errors, without its rules and its claims.</summary>
    /// <param name="path">Its scenario's file.</param>
    internal (CaseOutline Outline, ClaimsResult Read) ReadRecord(string path)
    {
        var open = InputFile.Beside(Path.GetDirectoryName(Path.GetFullPath(path))!);
        var context = new BindingContext(lexicon, new(), open);
        var yaml = YamlText.Read(Path.GetFileName(path), InputFile.Read(path), context.Diagnostics, "");
        var root = ParentScenarioMerger.Whole(context, yaml.Root!);
        ReadSources(context, root);
        context.From = context.Date(root["from"], "The first day")!.Value;
        context.Attributes = PeopleBinder.Attributes(context, root["attributes"]);
        OrganBinder.Declare(context, root["bodies"]);
        var (organs, _) = OrganBinder.Bind(context, root["bodies"]);
        (context.Organs, context.Names.Organs) = ([.. organs], organs);
        var people = PeopleBinder.Bind(context, root["people"], root["tables"]?["people"], root["traits"]);
        var outline = new CaseOutline(
            root["scenario"]!.Text,
            new(context.From, context.Date(root["until"], "The last day")!.Value),
            [.. people.Select(person => person.Name)],
            organs,
            SeatRecordBinder.Covers(context, root["record"]),
            root["question"]?["holder"]?.Text,
            [.. context.Sources.Values.OrderBy(s => s.Key, StringComparer.Ordinal)]
        );
        var tables = new DatedRecordReader(context, outline);
        var (record, language) = tables.Read(root["tables"]?["record"]);
        var textbook = tables.ReadTextbook(record);
        return (outline, new(record, [], [], language, [.. context.Diagnostics.All], context.Lines) { Textbook = textbook });
    }

    private Scenario? Bind(BindingContext context, Node root)
    {
        context.Know(root, "A scenario", ScenarioShapes.Scenario);
        ReadSources(context, root);
        var title = context.Text(root["scenario"], "The title");
        if (string.IsNullOrWhiteSpace(title))
            context.Diagnostics.Error("APP115", root.Span, "This scenario has no title.", "scenario: its title");
        var from = context.Date(root["from"], "The first day");
        var until = context.Date(root["until"], "The last day");
        if (root["from"] is null || root["until"] is null)
            context.Diagnostics.Error(
                "APP116",
                root.Span,
                "This scenario does not say when it begins and ends.",
                "from: yyyy-mm-dd and until: yyyy-mm-dd"
            );
        if (from > until)
            context.Diagnostics.Error(
                "APP117",
                root["until"]!.Span,
                $"The last day, {until:yyyy-MM-dd}, comes before the first, {from:yyyy-MM-dd}.",
                repair: "Swap the two dates."
            );
        if (until?.Year - from?.Year > 500)
            context.Diagnostics.Error("APP118", root["until"]!.Span, "A scenario can cover at most 500 years.");
        else if (until?.Year == DateOnly.MaxValue.Year)
            context.Diagnostics.Error(
                "APP118",
                root["until"]!.Span,
                "The last day must be before 31 December 9999.",
                repair: "Choose an earlier last day."
            );
        context.From = from ?? default;
        var tables = root["tables"];
        context.Know(tables, "\"tables\"", ScenarioShapes.Tables);
        context.Attributes = PeopleBinder.Attributes(context, root["attributes"]);
        OrganBinder.Declare(context, root["bodies"]);
        if (context.IsTooLarge)
            return null;
        var (organs, sizes) = OrganBinder.Bind(context, root["bodies"]);
        context.Organs = [.. organs];
        context.Names.Organs = organs;
        if (organs.IsEmpty)
            context.Diagnostics.Error("APP208", root.Span, "This scenario has no bodies.", "bodies: {Board: {seats: 7}}");
        var issues = Issues(context, root["issues"]);
        var people = PeopleBinder.Bind(context, root["people"], tables?["people"], root["traits"]);
        var cast = PeopleBinder.BindCast(context, root, tables, people, issues);
        var step = TimeStepBinder.Bind(context, root["step"], organs, from, until);
        // Without organs no sentence can be read: one complaint is enough.
        if (organs.IsEmpty)
            return null;
        var documents = EventBinder.Documents(context, root["documents"]);
        var lawFile = LawBinder.Open(context, root["under"]);
        var clauses = ClauseBinder.Bind(context, root["clauses"]);
        var (defaults, law) = LawBinder.Bind(context, lawFile, root["under"]?["as"], clauses);
        clauses = clauses.AddRange(defaults);
        var events = EventBinder.Bind(context, root["events"], sizes, organs);
        var shipped = ShippedBehaviour.Open(context, root["behaviour"]);
        var behaviour = QuestionBinder.Behaviour(context, root["behaviour"], shipped);
        var outcomes = QuestionBinder.Outcomes(context, root["outcomes"]);
        var alliances = behaviour.OfType<AllianceRule>().ToList();
        if (alliances.Count != 1)
            context.Diagnostics.Error(
                "APP311",
                root["behaviour"]?.Span ?? root.Span,
                $"A scenario can have only one rule about alliances; this one has {alliances.Count}.",
                "alliances balance against the greatest threat, or: there are no alliances"
            );
        var measures = QuestionBinder.Measures(context, root["measures"], organs);
        var question = QuestionBinder.Question(context, root["question"], outcomes);
        var record = SeatRecordBinder.Bind(context, root["record"], tables?["record"], cast);
        if (from is null || until is null || from > until || alliances.Count != 1 || title is null)
            return null;
        var scenario = new Scenario
        {
            Lexicon = context.Lexicon,
            Name = title,
            About = context.Text(root["about"], "What it is about") ?? "",
            Calendar = new Calendar(from.Value, until.Value) { Step = step },
            Charter = Composition.SpellOut(new Charter(organs, clauses)),
            Law = law,
            Unread = [.. Node.ItemsOf(root["unread"]).Select(n => n.Text)],
            Checks = ReadingChecksBinder.Bind(context, root["checks"]),
            Cast = cast,
            Issues = issues,
            IssueEnds = [.. context.Entries(root["issues"], "issues").Select(e => EndsOf(context, e.Value))],
            Attributes = context.Attributes,
            Documents = documents,
            Events = events,
            Motives = [.. behaviour.OfType<Motive>()],
            Criteria = [.. behaviour.OfType<Criterion>()],
            Bonds = [.. behaviour.OfType<Bond>()],
            Alliances = alliances[0],
            Opinions = [.. behaviour.OfType<OpinionRule>()],
            Defeats = [.. behaviour.OfType<DefeatRule>()],
            Ageing = [.. behaviour.OfType<AgeRule>()],
            Outcomes = outcomes,
            Measures = measures,
            Question = question,
            Record = record,
            Sources = [.. context.Sources.Values.OrderBy(s => s.Key, StringComparer.Ordinal)],
            Notes = [.. Node.ItemsOf(root["notes"]).Select(n => n.Text)],
        };
        DiscussionChecks.Run(context, scenario, root["behaviour"]?.Span ?? root.Span);
        scenario = scenario with { Settings = Priors(context, root["priors"], shipped?["priors"], scenario) };
        scenario = RecordedStartBinder.Bind(context, root, scenario);
        var amendments = new AmendmentReader(scenario, context.Lexicon, context.Diagnostics);
        if (root["factors"] is { } factors)
            scenario = scenario with { Factors = QuestionBinder.Factors(context, factors, amendments) };
        scenario = scenario with
        {
            Cards = MechanismCardBinder.Cards(context, root["cards"], scenario.Factors, amendments),
            Stages = MechanismCardBinder.Stages(context, root["stages"], cast.Contenders),
            Facts = root["facts"] is { } facts ? new FactBinder(context, scenario).Bind(facts) : [],
            Versions = VersionBinder.Bind(context, root["versions"], amendments),
            Lesson = MechanismCardBinder.Lesson(context, root["lesson"]),
        };
        scenario = scenario with { Phrasebook = PhrasebookBinder.Bind(context, root["phrasebook"], scenario) };
        ScenarioChecks.Run(context, scenario, GivesAdvice);
        return scenario;
    }

    private static void ReadSources(BindingContext context, Node root)
    {
        var name = context.Text(root["sources"], "The bibliography") ?? "sources.bib";
        if (context.Open(name) is not { } bytes)
        {
            if (root["sources"] is { } node)
                context.Diagnostics.Error("APP505", node.Span, $"There is no bibliography \"{name}\" in the scenario's folder.");
            return;
        }
        context.AddSources(name, bytes);
    }

    private static (string?, string?) EndsOf(BindingContext context, Node issue) =>
        issue.Kind == NodeKind.Map
            ? (context.Text(issue["down"], "What -1 stands for"), context.Text(issue["up"], "What 1 stands for"))
            : default;

    private static ImmutableArray<(string, double)> Issues(BindingContext context, Node? node)
    {
        var issues = context
            .Entries(node, "issues")
            .Select(e =>
                (e.Key.Text, context.Prior(e.Value, "Where policy stands on the first day", -1, 1, ScenarioShapes.Issue)?.Prior.Mean ?? 0)
            )
            .ToImmutableArray();
        if (issues.Length > 3)
            context.Diagnostics.Error("APP129", node!.Span, $"There are {issues.Length} issues, but at most three are possible.");
        for (var i = 0; i < Math.Min(issues.Length, 3); i++)
            context.Names.Declare(typeof(IssueId), issues[i].Item1, i);
        return [.. issues.Take(3)];
    }

    private static ImmutableDictionary<string, Setting> Priors(BindingContext context, Node? own, Node? shipped, Scenario scenario)
    {
        if (own is null && shipped is null)
            return [];
        var settings = ImmutableDictionary.CreateBuilder<string, Setting>();
        var known = scenario.Parameters.Select(p => p.Name).ToList();
        var retired = RetiredParameters.NamesIn(scenario).ToList();
        var inherited = context.Entries(shipped, "priors").Where(prior => known.Contains(prior.Key.Text));
        foreach (var (key, value) in inherited.Concat(context.Entries(own, "priors")))
        {
            if (retired.Contains(key.Text))
                context.Diagnostics.Note("APP620", key.Span, RetiredParameters.NoticeOf(key.Text));
            if (!known.Contains(key.Text) && !retired.Contains(key.Text))
                context.Unknown(key, "parameter", key.Text, known);
            else if (context.Prior(value, $"The prior of {key.Text}") is { } prior)
                settings[key.Text] = new Setting(prior.Prior, context.Keep($"the prior of {key.Text}", key.Span, prior.Source));
        }
        return settings.ToImmutable();
    }
}
