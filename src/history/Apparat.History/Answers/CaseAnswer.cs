namespace Apparat.History;

/// <summary>The one answer to a scenario's question. Its opening comes from the record alone, so no run and no seed changes it.</summary>
internal sealed class CaseAnswer
{
    private readonly string _name;
    private readonly Scenario _scenario;
    private readonly OfficeHolderVotes? _contest;
    private readonly QuotableFigures _findings;
    private readonly AuthoredAnswer _author;
    private readonly EvidenceChain _chain;
    private readonly LeaderPrecedents? _chiefs;
    private readonly AuthoredTextReader _texts;
    private readonly RecountResults? _recounted;
    private readonly List<string> _notices;
    private readonly AnswerProse _prose;
    private readonly bool _hasRecordedStart;

    /// <summary>Reads the votes, the evidence and the author's text that lie beside a scenario, as far as there are any.</summary>
    /// <param name="name">The scenario, as <see cref="ScenarioFile.Find"/> takes it.</param>
    /// <param name="scenario">The same as read, without changes. It asks a question.</param>
    /// <exception cref="ScenarioException">One of those files has errors.</exception>
    public CaseAnswer(string name, Scenario scenario, CancellationToken cancel)
    {
        (_name, _scenario, Votes) = (name, scenario, Recount.Of(name, scenario, cancel: cancel));
        _recounted = Votes is null ? null : new(Votes.Record, Votes.UsualNewcomers);
        _contest = _recounted is null ? null : OfficeHolderVotes.Of(_recounted, scenario);
        var file = name == ScenarioFile.StandardInput ? "" : Path.GetFullPath(ScenarioFile.Find(name));
        var path = Path.GetDirectoryName(file) ?? "";
        var isOfItsFolder = file.Length > 0 && ScenarioFile.IsOfItsFolder(file);
        var stem = Path.GetFileNameWithoutExtension(isOfItsFolder ? ScenarioFile.MainFile : file);
        _hasRecordedStart = isOfItsFolder && ScenarioFile.WithoutRecordedStart(path) != path;
        var folder = new RecountFileLoader(path, scenario.Sources, cancel);
        // The game reports the mistakes of its story.
        var game = new RecountFileLoader(path, [], cancel).Yaml(RecordedSeatHistory.StoryFile);
        var history = new RecordedSeatHistory(scenario);
        _findings = new(_contest);
        _findings.Add("contenders left", history.Left);
        _findings.Add("veterans at the top", history.Veterans);
        var evidence = LinkEvidence.Read(folder, $"{stem}.evidence.csv", _findings);
        _texts = new(folder.Diagnostics, _findings);
        _author = new(folder.Yaml($"{stem}.answer.yaml"), scenario, _texts);
        _chiefs = ReadChiefs(folder, path);
        _chiefs?.AddTo(_findings);
        _chain = new(scenario, _contest, evidence, _author);
        _notices = folder.Notices;
        var rows = new CitedRows(evidence, _texts);
        rows.AddTables(_author.Story?["record"], path, folder, scenario);
        if (_contest is not null)
            Story = new StoryReader(_contest, _texts, _findings, rows).Read(_author.Story, game?["people"]);
        else if (_author.Story is not null)
            _notices.Add(
                $"The story of {stem}.answer.yaml is not shown. It needs a vote in the folder recount in which the office-holder took a side."
            );
        if (folder.Diagnostics.HasErrors)
            throw Recount.Errors(folder, path);
        var (opening, closing) = _author.Paragraphs();
        if (opening.IsEmpty && _contest is not null)
        {
            var general = new OfficeHolderWording(_contest);
            opening = [.. general.Reasons.Prepend(general.OnTheOffice).Select(text => new AuthoredPassage("", text))];
        }
        _prose = new(opening, closing) { Chapters = Story?.Chapters ?? [] };
        Opening = _prose.InShort(Story?.Summary ?? "");
    }

    /// <summary>As it is filed, without changes.</summary>
    public Scenario Scenario => _scenario;

    public Recount? Votes { get; }

    /// <summary>The answer as it fits a handout: the verdict, its reasons and how sure it is. Empty if only the model can answer.</summary>
    public ImmutableArray<string> Opening { get; }

    /// <summary>Null without recorded votes.</summary>
    public CaseStory? Story { get; }

    /// <summary>The line-ups of the story as a table, with its footnote. Empty if there are none.</summary>
    public ImmutableArray<ReportBlock> LineUps => Story is null ? [] : new LineUpTable(Story).Blocks;

    /// <summary>What was not used, and why. The author's texts for the parts are tested when the page is made.</summary>
    public IEnumerable<string> Notices => _notices.Concat(_texts.Notices);

    /// <summary>What its author says of the limits of the simulation, such as what was tuned; null if nothing.</summary>
    public string? ModelLimits => _author.ModelLimits();

    /// <summary>The opening, from the model where the record gives none.</summary>
    public ImmutableArray<string> OpeningWith(SimulationResults results)
    {
        var paragraphs = Opening.IsEmpty
            ? new SimulatedOpening(results).Paragraphs(OnTheModel(results))
            : [.. _prose.Whole, new SimulationWording(results).Miss ?? ""];
        return [.. paragraphs.Where(paragraph => paragraph.Length > 0)];
    }

    /// <summary>What needs no run: the question, the opening and the story.</summary>
    public string BeforeTheRuns(int width)
    {
        var text = new AnswerText(width);
        var lead = text.Paragraphs([new("", _scenario.Question!.Text), .. _prose.Unheaded]);
        return Story is null ? lead + text.Paragraphs(_prose.Reasons)
            : _prose.Chapters.IsEmpty ? lead + text.Paragraphs(_prose.Reasons) + text.Sides(Story)
            : lead + text.Chapters(Story) + text.Paragraphs(_prose.Reasons);
    }

    /// <summary>The rest of the answer in a terminal: the simulation, and the closing.</summary>
    public string AfterTheRuns(SimulationResults results, int width)
    {
        var text = new AnswerText(width);
        if (Opening.IsEmpty)
            return text.Paragraphs(OpeningWith(results).Select(paragraph => new AuthoredPassage("", paragraph)));
        var simulation =
            AuthorsSimulation(results) is { } authors ? text.Simulation(authors)
            : OnTheModel(results) is [_, ..] general ? text.Paragraphs([new("", general)])
            : "";
        return simulation + text.Paragraphs(_prose.Closing);
    }

    /// <summary>What the runs show, in a paragraph.</summary>
    public string OnTheModel(SimulationResults results) => new SimulationWording(results).Summary(_author.ModelLimits());

    /// <summary>Whether a report has every study. An answer from the record leaves the others out, unless the whole is asked for.</summary>
    public bool HasEveryStudy(bool isWhole) => isWhole || Opening.IsEmpty;

    /// <summary>Adds to the <see cref="Notices"/>.</summary>
    public void Notice(string problem) => _notices.Add(problem);

    /// <summary>The tables that rest on the record, and on the author's choice of runs.</summary>
    public Report Tables(SimulationResults results, bool isWhole)
    {
        Section?[] record =
        [
            isWhole && AuthorsSimulation(results) is { } simulation ? OutcomeBars.SectionOf(simulation) : null,
            _chain.Section,
            .. HasEveryStudy(isWhole) && _recounted is not null ? RecountReport.Counts(_recounted, _contest) : [],
            LineUps.IsEmpty ? null : new Section("line-ups", "The line-ups of the story", LineUps),
            _chiefs?.Section,
        ];
        return new("", [], [.. record.OfType<Section>()], []);
    }

    /// <param name="results">What the runs show.</param>
    /// <param name="report">The opening and all the tables.</param>
    /// <param name="isOnSite">Whether what comes next is a link, or else a command.</param>
    public AnswerPage Page(SimulationResults results, Report report, bool isOnSite)
    {
        var model = new SimulationWording(results);
        var simulation = AuthorsSimulation(results);
        var lead =
            Opening.IsEmpty ? report.Lead
            : simulation is null && model.Miss is { } miss ? _prose.Lead.Add(miss)
            : _prose.Lead;
        var (supporters, causes) = (OfTheModel(model.Supporters(), model), OfTheModel(model.Causes(), model));
        PagePart?[] parts =
        [
            .. _prose.OpeningSections,
            .. OfTheEvidence(),
            simulation is null
                ? WithLimits(OfTheModel(model.Powers(hasCount: _contest is not null), model), model)
                : OutcomeBars.PartOf(simulation),
            model.OneVote(),
            Opening.IsEmpty ? causes : null,
            .. _prose.ClosingSections,
            .. Context().Select(InTheAuthorsWords),
            _name == ScenarioFile.StandardInput ? null : Next(results.Trials.Scenario, isOnSite),
        ];
        PagePart?[] method =
        [
            Opening.IsEmpty ? null : causes,
            simulation is null ? supporters : WithLimits(supporters, model),
            OfTheChiefs(),
        ];
        ImmutableArray<PagePart> shown = [.. parts.OfType<PagePart>()];
        var first = shown.FirstOrDefault()?.Id ?? "method";
        var afterTheStory = isOnSite ? $"#page=explain&part={first}" : $"#part-{first}";
        return new(report with { Lead = lead, Colophon = [.. Notices, .. report.Colophon] }, shown)
        {
            MethodParts = [.. method.OfType<PagePart>()],
            FirstPicture = Story is null ? null : new StoryPicture(Story, _chain, afterTheStory).Figure,
            Colour = RecordedSeatHistory.ColourOf(_scenario, _scenario.Question!.Holder),
        };
    }

    // The tables lie next to the scenario, or among the shipped ones.
    private LeaderPrecedents? ReadChiefs(RecountFileLoader own, string path)
    {
        if (_author.TablesOfChiefs is not { } name)
            return null;
        var places = ScenarioFile.Shelves().Prepend(path).Select(shelf => Path.Combine(shelf, name.Text));
        if (places.FirstOrDefault(place => File.Exists(Path.Combine(place, LeaderPrecedents.Terms))) is not { } found)
        {
            own.Diagnostics.Error(
                "APP880",
                name.Span,
                $"There is no such folder with {LeaderPrecedents.Terms}.",
                repair: "Name it as seen from this file."
            );
            return null;
        }
        var tables = new RecountFileLoader(found, [], own.Cancel);
        return LeaderPrecedents.Read(tables) ?? throw Recount.Errors(tables, found);
    }

    private PagePart InTheAuthorsWords(PagePart part) =>
        _author.Part(part.Id) is var (heading, says, source)
            ? part with
            {
                Heading = heading.Length > 0 ? heading : part.Heading,
                Text = says.Length > 0 ? says : part.Text,
                Source = source,
            }
            : part;

    // An author's words on the runs are about the scenario as it is filed, and about its recorded start if it has one.
    private AuthoredSimulation? AuthorsSimulation(SimulationResults results)
    {
        var model = new SimulationWording(results);
        new SimulatedFigures(results, model.Machine).AddTo(_findings);
        var isTheAuthors = !model.IsChanged && (!_hasRecordedStart || results.Trials.Scenario.RealSeats is not null);
        return isTheAuthors && !model.IsEmpty && !Opening.IsEmpty ? _author.Simulation() : null;
    }

    private PagePart? OfTheModel(PagePart? part, SimulationWording model) =>
        part is null || model.IsChanged ? part : InTheAuthorsWords(part);

    private PagePart? WithLimits(PagePart? part, SimulationWording model) =>
        part is null || model.IsChanged || Opening.IsEmpty ? part : part with { Text = $"{part.Text} {_author.ModelLimits()}".Trim() };

    private IEnumerable<PagePart> OfTheEvidence()
    {
        foreach (var (at, episode) in _author.Episodes().Index())
            yield return new(Invariant($"episode-{at + 1}"), episode.Heading, episode.Says, null) { Source = episode.Source };
        var isCircleShown = Story is not null && Story.Steps.Any(step => step.ShowsCircle);
        if (_chain.HasEvidence && !isCircleShown)
            yield return new("circle", "Did appointments become votes?", "", _chain.Circle([]));
    }

    private PagePart? OfTheChiefs()
    {
        if (_chiefs is null)
            return null;
        var (heading, says, source) = _author.OnChiefs();
        var bars = new ChiefsPicture(_chiefs, _scenario[_scenario.Question!.Holder].Name).Figure;
        return new("chiefs", heading.Length > 0 ? heading : "Other chiefs", says, bars) { Source = source };
    }

    private IEnumerable<PagePart> Context()
    {
        var lesson = _scenario.Lesson;
        if (!_author.Historians.IsEmpty)
            yield return new("historians", "What historians say", "", Sourced("views", _author.Historians));
        if (!lesson.Aftermath.IsEmpty)
            yield return new(
                "after",
                "What came after",
                "",
                Sourced("dates", [.. lesson.Aftermath.Select(new FactCitationWording(_scenario, inFull: true).Of)])
            );
    }

    private static Html Sourced(string kind, ImmutableArray<SourcedText> facts) =>
        $"<div class=\"{kind}\">{Html.Each(facts, f => PictureElements.Line(f with { Source = "" }))}</div>\n{PictureElements.Closed("Sources", facts.Select(f => new SourcedText(f.Lead, f.Source)))}";

    // A recorded start can have cards of its own.
    private PagePart Next(Scenario studied, bool isOnSite)
    {
        (string Title, string Address, Html Here)[] all =
        [
            ("Plan an essay", "explain&part=plan", HandoutHtml.Of(EssayPlan.Of(studied, Opening))),
            ("Check an essay", "explain&part=essay", Type($"claims {_name} --essay essay.docx")),
            ("Teach", "explain&part=lesson", Type($"cards {_name}")),
            ("What if …?", "explain&part=what-if", Type($"what-if {_name}")),
            ("Play", "play", Type($"play {_name}")),
        ];
        var ways = Html.Each(all.Skip(_scenario.Cards.IsEmpty ? all.Length - 2 : 0), way =>
            isOnSite
                ? Html.Of($"<a href=\"#page={way.Address}\">{way.Title}</a> ")
                : Html.Of($"<details name=\"next\"><summary>{way.Title}</summary>{way.Here}</details>")
        );
        var more = Html.If(isOnSite, $"""<p class="facts">Or <a href="#page=explain&amp;part=record">search the time line</a>.</p>""");
        var terms = _scenario.Lesson.Terms.Select(t => new SourcedText(t.Term, t.Meaning));
        return new(
            "next",
            "Next",
            "",
            $"<div class=\"next\">{ways}</div>\n{more}{Html.If(terms.Any(), PictureElements.Closed("Words explained", terms))}"
        );

        static Html Type(string command) => $"<p>Type: <code>apparat {Html.Verbatim(command)}</code></p>";
    }
}
