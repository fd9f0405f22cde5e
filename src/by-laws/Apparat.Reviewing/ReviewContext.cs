using System.Collections.Immutable;
using Apparat.English;
using Apparat.Language;
using Apparat.Linting;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Rulebooks.Chains;
using Apparat.Rulebooks.Control;
using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>The rules under review: what the linter sees, the document behind it, and the phrases that stories share.</summary>
internal sealed class ReviewContext
{
    private readonly Dictionary<string, (Clause Clause, Rule Rule)> _rules;
    private readonly Dictionary<string, OrganId> _bodies;

    public ReviewContext(Scenario scenario, ReviewSource? source, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(scenario);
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

    /// <summary>Whether the rules were read from a document. A scenario written by hand is its writer's word, so a story may say more of it.</summary>
    public bool IsDocument => Scenario.Checks is not null;

    /// <summary>Whether its rules were written from a rulebook. Then their sentences are quoted, and never searched.</summary>
    public bool IsFromRows => Scenario.Checks is { IsFromRows: true };

    public FindingDoubts Doubts => field ??= new(this);

    public SureFigures Sure => field ??= new(this);

    /// <summary>Who chooses whom, by the document or else by the scenario; null if that names no such body.</summary>
    public ChainAnswer? Chain => field ??= Source.Chain([], Charter.Cancel) ?? ScenarioChain.Of(Scenario, Charter);

    public TestedFix TestedFix => field ??= new(this);

    /// <summary>The routes to control by the rulebook of a document; null without one.</summary>
    public ControlStudy? Control => field ??= Source.Control(Charter.Cancel);

    /// <summary>The defaults of the law that are not used, because unread words may replace them.</summary>
    public ImmutableArray<Clause> Displaced { get; }

    /// <summary>The body of ordinary members that elects somebody; null if there is none.</summary>
    public OrganId? Members => Charter.Graph.Organs.FirstOrDefault(o => o.Count is not null && Charter.ElectionsBy(o.Id).Any())?.Id;

    // The date of a story where the rules give no calendar. It leaves time for the usual periods of notice.
    private DateOnly Soon => Scenario.Calendar.From.AddMonths(2);

    public Organ this[OrganId body] => Charter.Charter[body];

    public ImmutableArray<Finding> Findings => field.IsDefault ? field = [.. CharterLinter.Rules.SelectMany(r => r.Check(Charter))] : field;

    /// <summary>The bodies that a finding names.</summary>
    public List<OrganId> Bodies(Finding finding) => [.. finding.Organs.Where(_bodies.ContainsKey).Select(name => _bodies[name])];

    public Rule Rule(string provision) => _rules[Model.Charter.SentenceOf(provision)].Rule;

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

    /// <summary>The people who carry a vote, as exactly as is sure: "3 of the 5 members of the Board", "a majority of the Board", "the Board".</summary>
    /// <param name="body">Who votes.</param>
    /// <param name="provision">The rule under which they vote; null for an ordinary decision.</param>
    public string Winners(OrganId body, string? provision = null)
    {
        if (Sure.MajorityOf(body, provision) is not { } majority || Charter.SizeOf(body) == 1)
            return The(body);
        var isOfTurnout = AreMembers(body) && majority.Base <= MajorityBase.Present;
        if ((isOfTurnout ? Sure.Turnout(body) : Sure.Size(body)) is null)
        {
            // Members may vote by post or online, so only "those present" shows that they meet.
            return majority.Base == MajorityBase.Present && !AreMembers(body)
                ? $"{QuantityWording.Of(majority)} at a meeting of {The(body)}"
                : $"{QuantityWording.ShareOf(majority)} of {The(body)}{(majority.Base == MajorityBase.Present ? " at a meeting" : "")}";
        }
        return Charter.VotesFor(body, majority) switch
        {
            (_, 1) => The(body),
            var (needed, present) when AreMembers(body) => isOfTurnout
                ? $"{needed} votes in a meeting of {Math.Max(present, Charter.Meeting(body, majority).Quorum.In(Charter.SizeOf(body)))}"
                : $"{needed} of all {Charter.SizeOf(body)} members",
            var (needed, present) => $"{needed} of the {present} members of {The(body)}",
        };
    }

    /// <summary>The people who can use a power.</summary>
    public string Winners(InfluenceEdge power) => Winners(power.Holder, power.Provision);

    /// <summary>The term of a body in months as it was read; null if there is none. What a story says comes from <see cref="Sure"/>.</summary>
    public int? Term(OrganId body) =>
        IsAssumed(body, AssumedFacts.Term)
            ? null
            : Charter.Charter.SeatsOf(body).Max(part => CaptureTime.LongestStay(Charter.Graph, this[part]));

    /// <summary>The day some months after the start; null if the calendar ends before it.</summary>
    public DateOnly? After(int? months) =>
        months is { } later && later / 12 < DateOnly.MaxValue.Year - Scenario.Calendar.From.Year - 1
            ? Scenario.Calendar.From.AddMonths(later)
            : null;

    /// <summary>The latest day for the next meeting of a body; null unless the rules give a calendar.</summary>
    public DateOnly? NextMeeting(OrganId body) =>
        After(this[body].Meets.EveryMonths is > 0 and var every && !IsAssumed(body, AssumedFacts.Calendar) ? every : null);

    public StoryStep Step(string text, OrganId? actor, OrganId? target, DateOnly? day = null, SeatCount? seats = null) =>
        new(Writing.Capital(text), actor is { } a ? this[a].Name : null, target is { } t ? this[t].Name : null, day) { Seats = seats };

    /// <summary>Some seats or votes, to be drawn; null if the size of the body is not sure.</summary>
    public SeatCount? Seats(OrganId body, int held, int of, int vacant = 0) =>
        Sure.Size(body) is null ? null : new(this[body].Name, held, Math.Max(held, of), Math.Max(0, vacant));

    /// <summary>The votes that carry a decision under a provision, at a usual meeting that has its quorum; null if they are not sure.</summary>
    public SeatCount? Seats(OrganId body, string provision)
    {
        if (Sure.MajorityOf(body, provision) is not { } majority || Sure.Turnout(body) is null)
            return null;
        var (needed, present) = Charter.VotesFor(body, majority);
        return Seats(body, needed, Math.Max(present, Charter.QuorumFor(Rule(provision))));
    }

    /// <summary>The votes that carry a decision when only some members come.</summary>
    public SeatCount? ThinMeeting(OrganId body, int votes, int present) =>
        Seats(body, votes, Charter.SizeOf(body), Charter.SizeOf(body) - present);

    /// <summary>A step that a body takes when it next meets. For a document it has no date: the page does not ask when a body meets.</summary>
    public StoryStep AtMeeting(string text, OrganId body, OrganId? target, SeatCount? seats = null) =>
        Charter.SizeOf(body) > 1 && Sure.NextMeeting(body) is { } day
            ? Step($"At the next meeting, by {DateText.MonthOf(day)} at the latest, {text}", body, target, day, seats)
        : IsDocument ? Step(text, body, target, seats: seats)
        : Step($"At the first opportunity, say in {DateText.MonthOf(Soon)}, {text}", body, target, Soon, seats);

    /// <summary>A step at the next election of a body. A document does not say when the last one was, so there the words give no date.</summary>
    public StoryStep AtElection(string text, OrganId voters, OrganId body, SeatCount? seats = null)
    {
        // A sure term is the latest day even where part of the body retires sooner.
        var rotation = IsDocument ? null : CaptureTime.Rotation(Charter.Graph, this[body]);
        var day = After(rotation?.Every ?? Sure.Term(body));
        return Step(
            $"At the next election{(day is { } due && !IsDocument ? $", by {DateText.MonthOf(due)} at the latest" : "")}, {text}",
            voters,
            body,
            day,
            seats
        );
    }

    /// <summary>Whether a power reverses decisions. Acting in the place of a body does not.</summary>
    public bool Overrules(InfluenceEdge power) =>
        power.Hold == Hold.Review && Rule(power.Provision).AllNorms.Any(n => n is VetoNorm or AppealNorm or ReferendumNorm);

    /// <summary>Whether a provision has a condition that Apparat cannot judge, or words that its reading leaves out.</summary>
    public bool IsConditional(string provision) =>
        Rule(provision).Condition is not null || Document.SentencesOf(Clause(provision)).Any(s => !s.LeftOut.IsEmpty);

    /// <summary>The document's sentences in which to search for more on a provision; none if the scenario does not keep them, or is from rows.</summary>
    public List<CitedSentence> WordsOf(string provision) => IsFromRows ? [] : [.. Document.SentencesOf(Clause(provision))];

    /// <summary>The same, with the sentence that the page gives for that power. The user may have confirmed another one than was read.</summary>
    public List<CitedSentence> WordsBehind(string provision, OrganId about) =>
        [.. WordsOf(provision).Union(Doubts.SentencesBehind(provision, about))];

    /// <summary>Whether a power to fill seats reaches one that is empty after a removal. Some clauses name only resignation or death, or leave the last word to others.</summary>
    public bool RefillsAfterRemoval(string provision, OrganId body) =>
        !IsDocument
        || IsFromRows
        || (
            WordsBehind(provision, body) is var words
            && !ByLawTopic.Stopgaps.IsIn(words)
            && (ByLawTopic.AnyCause.IsIn(words) || (ByLawTopic.Vacancy.IsIn(words) && !ByLawTopic.Departure.IsIn(words)))
        );

    /// <summary>Who else is sure to be able to remove the members of a body or reverse its decisions, a sentence each.</summary>
    public ImmutableArray<string> Checks(OrganId body) =>
        [
            .. Charter
                .Graph.Edges.Where(e =>
                    IsWithin(e.Held, body) && e.Holder != body && e.From != e.To && (e.Hold == Hold.Remove || Overrules(e))
                )
                .Where(e => Doubts.IsAssured(e.Provision, e.Held, QuotationPurpose.Power))
                .DistinctBy(e => (e.Holder, e.Hold))
                .Select(e =>
                    $"{Writing.Capital(The(e.Holder))} can {(Rule(e.Provision).NormOf<AppealNorm>() is not null ? "hear some appeals against" : e.Hold == Hold.Review ? "overrule" : Charter.SizeOf(body) > 1 ? "remove members of" : "remove")} {The(body)} ({Cite(e.Provision)})."
                ),
        ];
}
