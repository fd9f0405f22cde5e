using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>The rules under review: what the linter sees, and the rows and the document behind it.</summary>
internal sealed class ReviewContext
{
    private const int MostQuoted = 3;

    private readonly Dictionary<string, (Clause Clause, Rule Rule)> _rules;
    private readonly Dictionary<string, OrganId> _bodies;

    public ReviewContext(Scenario scenario, ReviewSource? source, CancellationToken cancel)
    {
        Source = source ?? ReviewSource.Of(scenario.Charter);
        Document = new DocumentIndex(scenario, Source);
        var contexts = new LintContextFactory(scenario, Document);
        (Scenario, Displaced, Charter) = (scenario, contexts.Displaced, contexts.Of(scenario, cancel, Source.Slips));
        _rules = Charter.Rules.ToDictionary(r => r.Name, r => (r.Clause, r.Rule));
        _bodies = scenario.Charter.Organs.ToDictionary(o => o.Name, o => o.Id);
    }

    public Scenario Scenario { get; }

    public ReviewSource Source { get; }

    public LintContext Charter { get; }

    public DocumentIndex Document { get; }

    /// <summary>Whether the rules were read from a document. A scenario written by hand is its writer's word.</summary>
    public bool IsDocument => Scenario.Checks is not null;

    /// <summary>Whether its rules were written from a rulebook. Then their sentences are quoted, and never searched.</summary>
    public bool IsFromRows => Scenario.Checks is { IsFromRows: true };

    public ProvisionRows Rows => field ??= new(this);

    /// <summary>Who is who in a document; null for a scenario that was written by hand.</summary>
    public ScenarioToPage? Roles =>
        field ??= Scenario.Checks is { } checks ? new(Scenario.Charter, new(checks.Board, checks.Members, checks.Chair)) : null;

    public OrganId? Board => Roles?.Board;

    public OrganId? Chair => Roles?.Chair;

    /// <summary>Who chooses whom, by the document or else by the scenario; null if that names no such body.</summary>
    public ChainAnswer? Chain => field ??= Source.Chain([], Charter.Cancel) ?? ScenarioChain.Of(Scenario, Charter);

    public TestedFix TestedFix => field ??= new(this);

    /// <summary>The routes to control by the rulebook of a document; null without one.</summary>
    public ControlStudy? Control => field ??= Source.Control(Charter.Cancel);

    /// <summary>What the review says of those routes; null while they are open.</summary>
    public ControlBrief? Brief => field ??= ControlBrief.Of(Control);

    /// <summary>The defaults of the law that are not used, because unread words may replace them.</summary>
    public ImmutableArray<Clause> Displaced { get; }

    /// <summary>The body of ordinary members that elects somebody; null if there is none.</summary>
    public OrganId? Members => Charter.Graph.Organs.FirstOrDefault(o => o.Count is not null && Charter.ElectionsBy(o.Id).Any())?.Id;

    public Organ this[OrganId body] => Charter.Charter[body];

    public ImmutableArray<Finding> Findings => field.IsDefault ? field = [.. CharterLinter.Rules.SelectMany(r => r.Check(Charter))] : field;

    public List<Point> Points => field ??= PointFinder.All(this);

    /// <summary>The findings of proofreading.</summary>
    public IEnumerable<Finding> Slips => Findings.Where(finding => finding.Rule is ProofreadingRule);

    /// <summary>A yes or no to a whole point, from a person or from a sentence that says it in so many words; mostly null.</summary>
    public string? VerdictOn(string key) =>
        Scenario.Checks?.Confirmed.GetValueOrDefault(key) ?? Scenario.Checks?.Sure.GetValueOrDefault(key);

    /// <summary>The ids of the sentences that may open a loophole, the likeliest first.</summary>
    public ImmutableArray<string> SentencesOn(Loophole kind) => Scenario.Checks?.Loopholes.GetValueOrDefault(kind.Id(), []) ?? [];

    public SuspectedLoophole SuspicionOf(Loophole kind) =>
        Source.Loopholes.GetValueOrDefault(kind.Id()) ?? StoredRows.SuspicionOf(kind, Scenario.Checks!, Document, Rows.Book);

    /// <summary>The bodies that a finding names.</summary>
    public List<OrganId> Bodies(Finding finding) => [.. finding.Organs.Where(_bodies.ContainsKey).Select(name => _bodies[name])];

    public Rule Rule(string provision) => _rules[Model.Charter.SentenceOf(provision)].Rule;

    /// <summary>A rule before binding law has overridden it.</summary>
    public Rule AsWritten(string provision) =>
        Scenario.Charter.Provisions.FirstOrDefault(one => one.Name == Model.Charter.SentenceOf(provision)).Provision as Rule
        ?? Rule(provision);

    public Clause Clause(string provision) => _rules[Model.Charter.SentenceOf(provision)].Clause;

    public string Cite(string provision) => Document.Cite(Clause(provision));

    public bool IsBinding(string provision) => Scenario.Law?.Binding.Contains(Clause(provision).Id) == true;

    /// <summary>The last norm of a kind among the evidence of a finding.</summary>
    public (string Name, Rule Rule, TNorm Norm) Norm<TNorm>(Finding finding)
        where TNorm : Norm => finding.Evidence.SelectMany(e => Charter.Norms<TNorm>().Where(n => n.Name == e.Name)).Last();

    /// <summary>The powers of some kinds among the evidence of a finding.</summary>
    public IEnumerable<InfluenceEdge> Powers(Finding finding, params Hold[] kinds) =>
        Charter.Graph.Edges.Where(edge => kinds.Contains(edge.Hold) && finding.Evidence.Any(e => e.Name == edge.Provision));

    /// <summary>The powers by which a body is ordinarily filled.</summary>
    public IEnumerable<InfluenceEdge> Elections(OrganId body) => Charter.Ordinary.Where(e => e.Hold == Hold.Fill && IsWithin(e.Held, body));

    /// <summary>The provisions by which somebody fills seats of a body, vacancies included.</summary>
    public IEnumerable<string> Fillings(OrganId holder, OrganId body) =>
        Charter.Graph.Edges.Where(e => (e.Hold, e.Holder) == (Hold.Fill, holder) && IsWithin(e.Held, body)).Select(e => e.Provision);

    /// <summary>The largest body that some voters elect; null if they elect none.</summary>
    public OrganId? ElectedBy(OrganId voters) =>
        Charter.JudgedBy(voters).Where(e => e.Hold == Hold.Fill).Select(e => (OrganId?)Whole(e.Held)).MaxBy(b => Charter.SizeOf(b!.Value));

    /// <summary>The body that some seats are part of; itself for any other.</summary>
    public OrganId Whole(OrganId seats) => this[seats].PartOf ?? seats;

    public bool IsWithin(OrganId seats, OrganId body) => seats == body || Whole(seats) == body;

    public bool AreMembers(OrganId body) => this[Charter.Graph.WhoMeets(body)].Count is not null;

    /// <summary>Whether a body is worth a reader's time: it chooses or removes people, amends the rules, or is what the members elect.</summary>
    public bool HasPower(OrganId body) =>
        Charter.Graph.Edges.Any(e => e.Hold is Hold.Fill or Hold.Remove or Hold.Expel && Charter.SameMeet(e.Holder, body))
        || Charter.Norms<AmendmentNorm>().Any(a => Charter.SameMeet(a.Norm.By, body))
        || (Members is { } members && ElectedBy(members) == body);

    public bool IsAssumed(OrganId body, AssumedFacts fact) => Source.Assumed.GetValueOrDefault(this[body].Name).HasFlag(fact);

    public bool IsSilent(ByLawTopic topic, OrganId body) => Document.IsWhole && Document.Unread(topic, body).Count == 0;

    /// <summary>The places to check in a scan for some provisions, and for the sizes and quorums of some bodies; null if there are none.</summary>
    public string? Recognised(IEnumerable<string> provisions, params IReadOnlyList<OrganId> bodies) =>
        provisions
            .Concat(bodies.SelectMany(b => Charter.NormsOn<QuorumNorm>(b)).Select(q => q.Name))
            .SelectMany(p => Document.SentencesOf(Clause(p)))
            .Concat(Source.Sentences.Where(s => s.IsRecognised && bodies.Any(b => s.Describes.Contains(this[b].Name))))
            .Where(s => s.IsRecognised)
            .Select(DocumentIndex.Cite)
            .Distinct()
            .ToList()
            is [_, ..] places
            ? $"This rests on text recognition: check the numbers in {LintContext.And(places)} against the page."
            : null;

    public string ReadBack(Rule rule) => new SentenceWriter(ActiveLexicon.Of(Scenario), Scenario).ReadBack(rule);

    public string The(OrganId body) => this[body].NameInText;

    /// <summary>Somebody in a body: "the Chair", "one of the Officers", "a member of the Board".</summary>
    public string OneOf(OrganId body) =>
        IsFromRows && Whole(body) != body ? OneOf(Whole(body))
        : Charter.SizeOf(body) == 1 ? The(body)
        : $"{(Inflection.IsPlural(this[body].Name) ? "one" : "a member")} of {The(body)}";

    /// <summary>Whether a provision can be stated as a fact.</summary>
    public bool IsSure(string provision, OrganId about, Basis basis = Basis.Figure) =>
        Rows.Behind(provision, about, basis).All(row => row.IsSure);

    /// <summary>The sentences of a provision. Where a sure row cites others, those come in their place.</summary>
    public IEnumerable<QuotedClause> Quote(string provision, OrganId about)
    {
        var clause = Clause(provision);
        var own = Document.SentencesOf(clause).Select(Document.Quote).ToList();
        if (own is [])
            return
            [
                new(
                    clause.Id.Text,
                    Writing.Capital(Cite(provision)),
                    clause.Gist ?? $"{Writing.Capital(Charter.Said(provision).Text)}.",
                    IsVerbatim: false
                )
                {
                    Edition = Document.EditionOf(clause),
                },
            ];
        var cited = Rows.Behind(provision, about, Basis.Power) is [{ IsSure: true } and not SeatRow and var row, ..]
            ? Document.Quote(row.Sources).ToList()
            : [];
        return (cited is [] || cited.Intersect(own).Any() ? own : cited).Take(MostQuoted);
    }

    /// <summary>The seats of a body, or the number of members; null if that is assumed or guessed.</summary>
    public int? SureSize(OrganId body)
    {
        var people = Charter.Graph.WhoMeets(body);
        var isAssumed = AreMembers(people) ? this[people].Assumed.Contains("count") : IsAssumed(people, AssumedFacts.Size);
        var isSureOfSeats =
            people == Board && (Rows.Book.Find<SizeRow>(BodyIds.Board) is { IsSure: true } || VerdictOn(BoardSize.Id) is not null);
        var isGiven = !IsDocument || IsFromRows || AreMembers(people);
        return !isAssumed && (isGiven || isSureOfSeats) ? Charter.SizeOf(body) : null;
    }

    public int People(QuorumNorm quorum) => quorum.Least.In(Charter.SizeOf(quorum.Of));

    /// <summary>How many must be present at an ordinary meeting; null if the rules do not say.</summary>
    public int? QuorumOf(OrganId body) =>
        Charter.NormsOn<QuorumNorm>(body).Where(one => !one.Norm.Adjourned).Min(one => (int?)People(one.Norm));

    /// <summary>The term of a body in months; null if there is none.</summary>
    public int? Term(OrganId body) =>
        IsAssumed(body, AssumedFacts.Term)
            ? null
            : Charter.Charter.SeatsOf(body).Max(part => CaptureTime.LongestStay(Charter.Graph, this[part]));

    /// <summary>The day some months after the start; null if the calendar ends before it.</summary>
    public DateOnly? After(int? months) =>
        months is { } later && later / 12 < DateOnly.MaxValue.Year - Scenario.Calendar.From.Year - 1
            ? Scenario.Calendar.From.AddMonths(later)
            : null;

    /// <summary>Whether a power reverses decisions. Acting in the place of a body does not.</summary>
    public bool Overrules(InfluenceEdge power) =>
        power.Hold == Hold.Review && Rule(power.Provision).AllNorms.Any(n => n is VetoNorm or AppealNorm or ReferendumNorm);

    /// <summary>Whether a provision has a condition that Apparat cannot judge, or words that its reading leaves out.</summary>
    public bool IsConditional(string provision) =>
        Rule(provision).Condition is not null || Document.SentencesOf(Clause(provision)).Any(s => !s.LeftOut.IsEmpty);

    /// <summary>Who else is sure to be able to remove the members of a body or reverse its decisions, a sentence each.</summary>
    public ImmutableArray<string> Checks(OrganId body) =>
        [
            .. Charter
                .Graph.Edges.Where(e =>
                    IsWithin(e.Held, body) && e.Holder != body && e.From != e.To && (e.Hold == Hold.Remove || Overrules(e))
                )
                .Where(e => IsSure(e.Provision, e.Held, Basis.Power))
                .DistinctBy(e => (e.Holder, e.Hold))
                .Select(e =>
                    $"{Writing.Capital(The(e.Holder))} can {(Rule(e.Provision).NormOf<AppealNorm>() is not null ? "hear some appeals against" : e.Hold == Hold.Review ? "overrule" : Charter.SizeOf(body) > 1 ? "remove members of" : "remove")} {The(body)} ({Cite(e.Provision)})."
                ),
        ];
}
