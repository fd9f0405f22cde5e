using Apparat.Recounting.Answers;
using Apparat.Recounting.Believing;
using Apparat.Recounting.Counting;
using Apparat.Recounting.Evidence;
using Apparat.Recounting.Reports;
using Apparat.Reporting;
using Apparat.Reporting.Answers;
using Apparat.Reporting.Cards;
using Apparat.Reporting.Renderers;

namespace Apparat.Answering;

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
    private readonly bool _opensInAuthorsWords;
    private readonly RecountResults? _recounted;
    private readonly List<string> _notices;

    /// <summary>Reads the votes, the evidence and the author's text that lie beside a scenario, as far as there are any.</summary>
    /// <param name="name">The scenario, as <see cref="ScenarioFile.Find"/> takes it.</param>
    /// <param name="scenario">The same as read, without changes. It asks a question.</param>
    /// <param name="cancel">Ends the reading.</param>
    /// <exception cref="ScenarioException">One of those files has errors.</exception>
    public CaseAnswer(string name, Scenario scenario, CancellationToken cancel)
    {
        (_name, _scenario, Votes) = (name, scenario, Recount.Of(name, scenario, cancel: cancel));
        _recounted = Votes is null ? null : new(Votes.Record, Votes.UsualNewcomers);
        _contest = _recounted is null ? null : OfficeHolderVotes.Of(_recounted, scenario);
        var file = name == ScenarioFile.StandardInput ? "" : Path.GetFullPath(ScenarioFile.Find(name));
        var (path, stem) = (Path.GetDirectoryName(file) ?? "", Path.GetFileNameWithoutExtension(file));
        var folder = new RecountFileLoader(path, scenario.Sources, cancel);
        // The game reports the mistakes of its story.
        History = new(scenario, new RecountFileLoader(path, [], cancel).Yaml(RecordedSeatHistory.StoryFile));
        _findings = new(_contest);
        _findings.Add("contenders left", History.Left);
        _findings.Add("veterans at the top", History.Veterans);
        var evidence = LinkEvidence.Read(folder, $"{stem}.evidence.csv", _findings);
        _author = new(folder, $"{stem}.answer.yaml", scenario, _findings);
        _chiefs = ReadChiefs(folder, path);
        _chiefs?.AddTo(_findings);
        _chain = new(scenario, _contest, evidence, _author);
        _notices = folder.Notices;
        if (folder.Diagnostics.HasErrors)
            throw Recount.Errors(folder, path);
        Opening = _author.Opening();
        _opensInAuthorsWords = !Opening.IsEmpty;
        if (!_opensInAuthorsWords && _contest is not null)
            Opening = [new OfficeHolderWording(_contest).OnTheOffice, .. new OfficeHolderWording(_contest).Reasons];
    }

    public Recount? Votes { get; }

    public RecordedSeatHistory History { get; }

    /// <summary>The verdict, then its reasons. Empty if only the model can answer.</summary>
    public ImmutableArray<string> Opening { get; }

    /// <summary>What was not used, and why. The author's texts for the parts are tested when the page is made.</summary>
    public IEnumerable<string> Notices => _notices.Concat(_author.Notices);

    /// <summary>The opening, from the model where the record gives none.</summary>
    public ImmutableArray<string> OpeningWith(SimulationResults results)
    {
        var model = new SimulationWording(results);
        string[] paragraphs = Opening.IsEmpty ? [model.Verdict, OnTheModel(results), model.Winning] : [.. Opening, model.Miss ?? ""];
        return [.. paragraphs.Where(paragraph => paragraph.Length > 0)];
    }

    /// <summary>What the runs show, in a paragraph.</summary>
    public string OnTheModel(SimulationResults results) => new SimulationWording(results).Summary(_author.ModelLimits());

    /// <summary>A frame with the judged claims, and with the saved beliefs if the scenario is run as it is filed.</summary>
    public Frame OfTheRecord(bool isAsFiled)
    {
        var (saved, problem) = isAsFiled ? BeliefFile.Find(_name, Beliefs.Of(Votes)) : default;
        if (problem is not null)
            _notices.Add(problem);
        return new("", "", [])
        {
            Claims = Claims.Of(_name),
            Beliefs = saved is null ? null : new OfficeEffectByBeliefReport(saved.Table).Of(saved.Table.Versions[0]),
        };
    }

    /// <summary>The opening and every table.</summary>
    public Report Report(SimulationResults results, Frame frame)
    {
        var counted = _recounted is null ? [] : RecountReport.Counts(_recounted, _contest);
        var record = new Report("", [], [_chain.Section, .. counted, .. new[] { _chiefs?.Section }.OfType<Section>()], []);
        var runs = results.Report with { Sections = [.. results.Report.Sections, new SimulationWording(results).Table] };
        return ExplanationReport.Around(runs, _scenario, frame with { Recount = record }, OpeningWith(results));
    }

    /// <param name="results">What the runs show.</param>
    /// <param name="report">From <see cref="Report"/>.</param>
    /// <param name="isOnSite">Whether what comes next is a link, or else a command.</param>
    public AnswerPage Page(SimulationResults results, Report report, bool isOnSite)
    {
        var model = new SimulationWording(results);
        model.AddTo(_findings);
        ImmutableArray<PagePart> parts = [.. Parts(model), .. _name == ScenarioFile.StandardInput ? [] : new[] { Next(isOnSite) }];
        var holder = _scenario.Question!.Holder;
        var picture = _chiefs is null ? null : new JoinedUnderLeadersPicture(_chiefs, _scenario[holder].Name).Figure(_author.OnChiefs());
        // The part on the votes has their names already.
        var sections = report.Sections.RemoveAll(s => s.Id == RecountReport.Names && _contest is not null);
        return new(report with { Sections = sections, Colophon = [.. Notices, .. report.Colophon] }, parts)
        {
            FirstPicture = picture,
            Colour = RecordedSeatHistory.ColourOf(_scenario, holder),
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

    private IEnumerable<PagePart> Parts(SimulationWording model) =>
        [.. OfTheEvidence().Select(InTheAuthorsWords), .. OfTheModel(model), .. Closing().Select(InTheAuthorsWords)];

    // An author's words on the model are about the scenario as it is filed. Where the record answers, the model takes less room.
    private IEnumerable<PagePart> OfTheModel(SimulationWording model)
    {
        if (model.Powers(hasCount: _contest is not null) is { } powers)
            yield return model.IsChanged ? powers : WithLimits(InTheAuthorsWords(powers));
        if (model.Causes() is { } causes)
            yield return (model.IsChanged ? causes : InTheAuthorsWords(causes)) with
            {
                IsFolded = !Opening.IsEmpty,
            };

        PagePart WithLimits(PagePart part) => Opening.IsEmpty ? part : part with { Text = $"{part.Text} {_author.ModelLimits()}".Trim() };
    }

    private IEnumerable<PagePart> OfTheEvidence()
    {
        var (lesson, prize) = (_scenario.Lesson, _scenario.Charter[_scenario.Question!.Prize].NameInText);
        if (History.IsRecorded)
            yield return new("happened", $"In the end, {History.Left} contenders sat in {prize}", lesson.Background, History.Picture);
        foreach (var (at, episode) in _author.Episodes().Index())
            yield return new(Invariant($"episode-{at + 1}"), episode.Heading, episode.Says, null) { Source = episode.Source };
        if (_chain.HasEvidence)
            yield return new("office", "Did appointments become votes?", "", _chain.Picture);
        if (_contest is not null)
        {
            // The general opening has these sentences already.
            var (wording, isNews) = (new OfficeHolderWording(_contest), _opensInAuthorsWords);
            var majorities = $"{wording.Majorities} {wording.Allies}".Trim();
            yield return new("votes", wording.OnMajorities, isNews ? majorities : "", new HolderVotesPicture(_contest).Figure);
            if (_contest.Seats is { } seats)
                yield return new(
                    "seats",
                    OfficeHolderWording.OnSeats(seats),
                    isNews ? wording.Seats : "",
                    LostSeatsPicture.Of(seats, _contest.SeatsBefore)
                );
        }
    }

    private IEnumerable<PagePart> Closing()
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

    private static Html Sourced(string kind, ImmutableArray<Passage> facts) =>
        $"<div class=\"{kind}\">{Html.Each(facts, f => HandoutHtml.Line(f with { Source = "" }))}</div>\n{PictureElements.Closed("Sources", facts.Select(f => new Passage(f.Lead, f.Source)))}";

    private PagePart Next(bool isOnSite)
    {
        (string Title, string Address, Html Here)[] all =
        [
            ("Plan an essay", "explain&part=plan", HandoutHtml.Of(EssayPlan.Of(_scenario, Opening))),
            ("Check an essay", "explain&part=essay", Type($"claims {_name} --essay essay.docx")),
            ("Teach", "explain&part=lesson", Type($"cards {_name}")),
            ("What if …?", "explain&part=what-if", Type($"what-if {_name}")),
            ("Play", "play", Type($"play {_name}")),
        ];
        var ways = Html.Each(
            all.Skip(_scenario.Cards.IsEmpty ? all.Length - 2 : 0),
            way =>
                isOnSite
                    ? Html.Of($"<a href=\"#page={way.Address}\">{way.Title}</a> ")
                    : Html.Of($"<details name=\"next\"><summary>{way.Title}</summary>{way.Here}</details>")
        );
        var more = Html.If(
            isOnSite,
            $"""<p class="facts">Or <a href="#page=explain&amp;part=cards">mix the causes</a> or <a href="#page=explain&amp;part=record">search the time line</a>.</p>"""
        );
        var terms = _scenario.Lesson.Terms.Select(t => new Passage(t.Term, t.Meaning));
        return new(
            "next",
            "Next",
            "",
            $"<div class=\"next\">{ways}</div>\n{more}{Html.If(terms.Any(), PictureElements.Closed("Words explained", terms))}"
        );

        static Html Type(string command) => $"<p>Type: <code>apparat {Html.Verbatim(command)}</code></p>";
    }
}
