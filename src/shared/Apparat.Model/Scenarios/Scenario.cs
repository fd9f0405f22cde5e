namespace Apparat.Model;

/// <summary>A charter, the people under it, what happens to them from outside, and what is asked. It never changes; a what-if is a new one.</summary>
public sealed record Scenario
{
    /// <summary>Its title.</summary>
    public required string Name { get; init; }

    /// <summary>What it is about, in a sentence.</summary>
    public string About { get; init; } = "";

    /// <summary>The days it runs over.</summary>
    public required Calendar Calendar { get; init; }

    /// <summary>Who may exist, and the law between them.</summary>
    public required Charter Charter { get; init; }

    /// <summary>The law that applies where the charter says nothing; null if it names none.</summary>
    public GoverningLaw? Law { get; init; }

    /// <summary>A notice for each part of its document that could not be read. While there is one, a review claims no gap.</summary>
    public ImmutableArray<string> Unread { get; init; } = [];

    /// <summary>For a draft, how far the reading of its document can be relied on; null if the scenario is its writer's word.</summary>
    public ReadingChecks? Checks { get; init; }

    /// <summary>Who acts.</summary>
    public required Cast Cast { get; init; }

    /// <summary>The issues on which positions are held, at most three, and where policy stands on the first day.</summary>
    public ImmutableArray<(string Name, double Start)> Issues { get; init; } = [];

    /// <summary>What -1 and 1 stand for on each issue; null where the scenario does not say.</summary>
    public ImmutableArray<(string? Down, string? Up)> IssueEnds { get; init; } = [];

    /// <summary>What persons may share by name: employers, regions.</summary>
    public ImmutableArray<SharedAttribute> Attributes { get; init; } = [];

    /// <summary>Papers.</summary>
    public ImmutableArray<HarmfulPaper> Documents { get; init; } = [];

    /// <summary>Dated events.</summary>
    public ImmutableArray<HistoricalEvent> Events { get; init; } = [];

    /// <summary>Decisions of single people that are given, and not left to the model.</summary>
    public ImmutableArray<Intervention> Deeds { get; init; } = [];

    /// <summary>Those of the events and deeds that really happened, and give way to a change that conflicts with them.</summary>
    public ImmutableArray<RecordedEpisode> RecordedStart { get; init; } = [];

    /// <summary>With a recorded start: the real seats until the question's later day, which every run replays. Else null.</summary>
    public Replay? RealSeats => !RecordedStart.IsEmpty && Question?.Branch is { } day && ReplayUntil == day ? new(day) : null;

    /// <summary>What-ifs in everyday words.</summary>
    internal Phrasebook Phrasebook { get; init; } = new();

    /// <summary>Changed versions that the answer quotes.</summary>
    public ImmutableArray<NamedVersion> Versions { get; init; } = [];

    /// <summary>What voters weigh.</summary>
    public ImmutableArray<Motive> Motives { get; init; } = [];

    /// <summary>What is weighed in choosing between persons.</summary>
    public ImmutableArray<Criterion> Criteria { get; init; } = [];

    /// <summary>How ties come, fade and break.</summary>
    public ImmutableArray<Bond> Bonds { get; init; } = [];

    /// <summary>Who joins against whom.</summary>
    public required AllianceRule Alliances { get; init; }

    /// <summary>How positions drift; none if they stay.</summary>
    public ImmutableArray<OpinionRule> Opinions { get; init; } = [];

    /// <summary>What a lost vote does to a contender; none if it is only an offence.</summary>
    public ImmutableArray<DefeatRule> Defeats { get; init; } = [];

    /// <summary>What age does to people; none if nobody ages.</summary>
    public ImmutableArray<AgeRule> Ageing { get; init; } = [];

    /// <summary>General pace of politics: contentious motions, turnover, first-comers.</summary>
    public Pace Pace { get; init; } = new();

    /// <summary>Choices of the model that theory leaves open.</summary>
    public Constants Constants { get; init; } = new();

    /// <summary>Outcomes.</summary>
    public ImmutableArray<Outcome> Outcomes { get; init; } = [];

    /// <summary>Measures kept of every run.</summary>
    public ImmutableArray<Measure> Measures { get; init; } = [];

    /// <summary>What is asked; null if the scenario asks nothing yet.</summary>
    public Question? Question { get; init; }

    /// <summary>What could have been otherwise, for explanations.</summary>
    public ImmutableArray<Factor> Factors { get; init; } = [];

    /// <summary>Mechanisms grouped under textbook names.</summary>
    public ImmutableArray<Card> Cards { get; init; } = [];

    /// <summary>Rivals in the stages of the textbooks, in order; empty for the groups of the question.</summary>
    public ImmutableArray<RivalGroup> Stages { get; init; } = [];

    /// <summary>What a class needs beside the cards.</summary>
    public Lesson Lesson { get; init; } = new();

    /// <summary>Priors that replace those of the words, by parameter name.</summary>
    public ImmutableDictionary<string, Setting> Settings { get; init; } = ImmutableDictionary<string, Setting>.Empty;

    /// <summary>Provisions struck, by name.</summary>
    public ImmutableDictionary<string, Struck> Strikes { get; init; } = ImmutableDictionary<string, Struck>.Empty;

    /// <summary>Offices whose holder is changed on the first day.</summary>
    public ImmutableArray<HolderChange> Holders { get; init; } = [];

    /// <summary>Persons whose qualities are changed.</summary>
    public ImmutableArray<QualityChange> Qualities { get; init; } = [];

    /// <summary>If set, recorded seats are forced up to this day and the model runs on from there.</summary>
    public DateOnly? ReplayUntil { get; init; }

    /// <summary>If set, all runs share one history up to a day and have luck of their own from then on.</summary>
    public Continue? Continued { get; init; }

    /// <summary>What really happened.</summary>
    public Record Record { get; init; } = Record.Empty;

    /// <summary>Numbers about what really happened, to fit the model and to check it.</summary>
    public ImmutableArray<ObservedFact> Facts { get; init; } = [];

    /// <summary>If set, what is read from every run besides outcomes and measures.</summary>
    public Observe? Observed { get; init; }

    /// <summary>If set, runs take their inputs from this sample instead of the priors.</summary>
    public FittedSample? Sample { get; init; }

    /// <summary>The bibliography.</summary>
    public ImmutableArray<Source> Sources { get; init; } = [];

    /// <summary>What the reader of a report must be told about the record and its limits.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>The words it was read with; null if made in memory.</summary>
    public Lexicon? Lexicon { get; init; }

    /// <summary>Hash of the files it was read from, for provenance; empty if made in memory.</summary>
    public string Digest { get; init; } = "";

    /// <summary>
    /// The law of the first day: without what is struck from then on, its references in its place. What is struck later is in force.
    /// </summary>
    public Charter InForce =>
        Strikes.IsEmpty
            ? Charter
            : Charter with
            {
                Clauses =
                [
                    .. Charter.Clauses.Select(c =>
                        c with
                        {
                            Rules = [.. c.Rules.Select((r, i) => InForceOf(Charter.SentenceName(c, i), r)).OfType<Rule>()],
                        }
                    ),
                ],
            };

    /// <summary>Every rule that may ever be in force: those of the charter, and those that events enact.</summary>
    public IEnumerable<Rule> Rules =>
        Charter.Clauses.SelectMany(c => c.Rules).Concat(Events.SelectMany(e => e.Happening.Enacts).Select(e => e.Rule));

    /// <summary>A person by id.</summary>
    public Person this[PersonId id] => Cast.People[id.Index];

    /// <summary>Every parameter of every word, each name once, in order of name.</summary>
    public IEnumerable<Parameter> Parameters => ParametersOfWords.DistinctBy(p => p.Name).OrderBy(p => p.Name, StringComparer.Ordinal);

    /// <summary>The parameters of every word as it holds them: words that share one each have their own of the same name.</summary>
    public IEnumerable<Parameter> ParametersOfWords =>
        Words()
            .SelectMany(w => w.Parameters)
            .Concat(Documents.SelectMany(d => d.Harms.Select(h => h.Damage)))
            .Concat(Documents.Select(d => d.AgainstHolder).OfType<Parameter>())
            .Concat(Cast.HeadTraits.Concat(Cast.CadreTraits).SelectMany(t => t.Weights.Select(w => w.Weight)))
            .Concat(Charter.Organs.SelectMany(o => new[] { o.Count, o.Turnout, o.Turnover }).OfType<Parameter>())
            .Where(p => p != Parameter.One);

    /// <summary>The prior in force for a parameter: the scenario's, or else the word's own.</summary>
    public Distribution PriorOf(Parameter parameter) =>
        Settings.TryGetValue(parameter.Name, out var setting) ? setting.Prior : parameter.Prior;

    /// <summary>The scenario after a change, without the episodes of the <see cref="RecordedStart"/> that give way to it.</summary>
    public Scenario With(Amendment? change) =>
        change is null ? this
        : RecordedStart.IsEmpty ? change.Apply(this)
        : new ChangedStart(this, change).Scenario;

    /// <summary>The scenario with every seat simulated from the first day, for a question that the <see cref="RealSeats"/> would prejudge.</summary>
    public Scenario WithoutRealSeats() => RealSeats is null ? this : this with { ReplayUntil = null };

    /// <summary>Whether the first event that takes a person out for good is an arrest. Their standing is then that of the dead.</summary>
    internal bool EndsInArrest(PersonId person) =>
        Events.Where(e => e.Happening is IStandingChange { IsDeath: true } end && end.Person == person).MinBy(e => e.Date)?.Happening
            is IStandingChange { IsArrest: true };

    private Rule? InForceOf(string name, Rule rule)
    {
        if (StruckAtFirst(name) is { } struck)
            return rule.Alternatives.ElementAtOrDefault(struck.Reference)?.Rule;
        ImmutableArray<Tail> left = [.. rule.Tails.Where(t => StruckAtFirst($"{name}/{Charter.TailName(t)}") is null)];
        return left.Length == rule.Tails.Length ? rule : rule with { Tails = left };
    }

    private Struck? StruckAtFirst(string name) =>
        Strikes.GetValueOrDefault(name) is { } struck && (struck.From is null || struck.From <= Calendar.From) ? struck : null;

    private IEnumerable<Word> Words() =>
        Charter
            .Clauses.SelectMany(c => c.Rules)
            .SelectMany(WithReferences)
            .Concat(Events.Select(e => e.Happening))
            .Concat(Events.SelectMany(e => e.Happening.Enacts).SelectMany(e => WithReferences(e.Rule)))
            .Concat(Motives)
            .Concat(Criteria)
            .Concat(Bonds)
            .Concat(Opinions)
            .Concat(Defeats)
            .Concat(Ageing)
            .Append(Alliances)
            .Append(Pace)
            .Append(Constants)
            .Concat(Outcomes.Select(o => o.Condition))
            .Concat(Measures);

    private static IEnumerable<Word> WithReferences(Rule rule)
    {
        yield return rule;
        foreach (var tail in rule.Tails)
            yield return tail;
        foreach (var provision in rule.Tails.Append<Provision>(rule))
        {
            foreach (var reference in provision.Alternatives)
            {
                if (reference.Rule is not { } other)
                    continue;
                yield return other;
                foreach (var tail in other.Tails)
                    yield return tail;
            }
        }
    }
}

/// <summary>A prior the scenario gives in place of a word's own.</summary>
/// <param name="Prior">The distribution; a plain number is a fixed one.</param>
/// <param name="Source">Where it comes from.</param>
public sealed record Setting(Distribution Prior, Citation Source);

/// <summary>A provision struck.</summary>
/// <param name="Reference">Which of its references decides instead: 0 is the first.</param>
/// <param name="From">The day from which it is struck; null for the first day.</param>
public sealed record Struck(int Reference = 0, DateOnly? From = null);

/// <summary>Another holder for an office, and for their seat in its body, from the first day; nobody else moves.</summary>
/// <param name="Office">The office.</param>
/// <param name="OneOf">Who may hold it, mixed evenly over runs; empty for "the body has no head".</param>
public sealed record HolderChange(OrganId Office, ImmutableArray<PersonId> OneOf);

/// <summary>Other qualities for a person.</summary>
/// <param name="Person">Who.</param>
/// <param name="FromAnother">False: each trait at the contenders' median. True: all traits of another contender, mixed evenly over runs.</param>
public sealed record QualityChange(PersonId Person, bool FromAnother);
