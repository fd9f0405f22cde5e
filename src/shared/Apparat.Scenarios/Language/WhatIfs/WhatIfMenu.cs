namespace Apparat.Scenarios;

/// <summary>A what-if that the model can play.</summary>
/// <param name="Group">Its heading in the menu.</param>
/// <param name="Question">Its words, which <see cref="WhatIfReader"/> takes.</param>
internal sealed record WhatIfEntry(string Group, string Question)
{
    /// <summary>Further words by which it is found.</summary>
    public string Hints { get; init; } = "";

    /// <summary>Null if the question is left to <see cref="CommonWhatIfs"/>.</summary>
    public WhatIfReading? Reading { get; init; }
}

/// <summary>The what-ifs that a scenario offers, and those of them that lie nearest to some words.</summary>
/// <param name="roles">Questions on the office holder's other roles, which only the vocabulary can find in the rules.</param>
internal sealed class WhatIfMenu(Scenario scenario, ImmutableArray<KnownQuestion> roles)
{
    public const int Offered = 3;

    private const string Own = "Pick one of the scenario's own";
    private const string Mechanisms = "Take out one mechanism";
    private const string Posts = "Give the post to another";
    private const string Deaths = "Let someone die early";
    private const string Roles = "Take away a role";
    private const string Quoted = "Try one that the answer quotes";
    private const string Job = "Take away the job's powers, as the answer does";
    private const string Happenings = "Leave out an event";

    // A word of the question itself says more than one of its hints.
    private const double WeightInQuestion = 1.5;

    private static readonly string[] SmallWords = QuestionGist
        .Of("that this they them he him it by or but over out about who when well happen stay more make take")
        .Stems;

    private static readonly string[] ComingToPower = QuestionGist
        .Of(
            "succeed succeeds succeeded successor succession heir inherit replace leader lead rule ruler dictator charge power win beat defeat over"
        )
        .Stems;

    private IEnumerable<PersonId> Rivals =>
        scenario.Question is { } question ? scenario.Cast.Contenders.Where(contender => contender != question.Holder) : [];

    /// <summary>People note the numbers, so new kinds of entries come last. A recorded start has too many events to list.</summary>
    public ImmutableArray<WhatIfEntry> Entries =>
        [
            .. OwnQuestions()
                .Concat(Causes())
                .Concat(OtherHolders())
                .Concat(EarlyDeaths())
                .Concat(roles.Select(role => EntryOf(Roles, role)))
                .Concat(Versions().Where(entry => entry.Group == Quoted))
                .Concat(TheJob())
                .Concat(scenario.Events.Where(e => scenario.RecordedStart.IsEmpty && e.Happening is not ISizeChange).Select(EntryOf))
                .Concat(Versions().Where(entry => entry.Group != Quoted))
                .DistinctBy(entry => entry.Question),
        ];

    public IEnumerable<KnownQuestion> KnownQuestions => scenario.Phrasebook.Questions.Concat(roles);

    public static string Without(string cause) => $"Without \"{cause}\"";

    /// <summary>
    /// The entries that fit some words; none if none does. Each shared word counts, and the more the fewer entries have it. Dated events, and
    /// the choices of leaders who are named, are found even if the menu lacks them.
    /// </summary>
    public ImmutableArray<string> NearestTo(string[] stems)
    {
        var entries = Entries
            .Concat(ChoicesOfLeaders(stems))
            .Concat(Events())
            .DistinctBy(entry => entry.Question)
            .Select(entry => (entry.Question, Own: StemsOf(entry.Question), All: StemsOf($"{entry.Question} {entry.Hints}")))
            .ToList();
        var entriesWith = entries.SelectMany(entry => entry.All).CountBy(stem => stem).ToDictionary();
        var (leaders, rivals) = (StemsOf(scenario.Cast.Contenders.Concat(scenario.Cast.Founders)), StemsOf(Rivals));
        var nearest = entries
            .Where(entry => Fits(entry.Own, [.. entry.All.Intersect(stems)]))
            .OrderByDescending(entry => entry.All.Intersect(stems).Sum(stem => Weight(stem, entry.Own)))
            .Select(entry => entry.Question);
        return [.. PostForRival(stems).Union(nearest).Take(Offered)];

        // A leader's name is not enough. One other word is, if the entry's question has it and no leader is asked about.
        bool Fits(HashSet<string> own, string[] shared) =>
            shared.Except(leaders).Any()
            && (shared.Length > 1 || (own.Contains(shared[0]) && !leaders.Overlaps(stems)))
            && !own.Intersect(rivals).Except(stems).Any();

        double Weight(string stem, HashSet<string> own) => (own.Contains(stem) ? WeightInQuestion : 1) / Math.Sqrt(entriesWith[stem]);
    }

    /// <summary>The change of an entry that carries its own, or of a version, if these are its words.</summary>
    public WhatIfReading? ReadingOf(string words) =>
        Entries
            .Concat(Events())
            .Concat(scenario.Versions.Select(one => new WhatIfEntry("", one.Name) { Reading = new(one.Change, one.Played, []) }))
            .FirstOrDefault(entry => QuestionGist.WordsOf(entry.Question).SequenceEqual(QuestionGist.WordsOf(words)))
            ?.Reading;

    private static HashSet<string> StemsOf(string text) => [.. QuestionGist.Of(text).Stems.Except(SmallWords)];

    private HashSet<string> StemsOf(IEnumerable<PersonId> people) => [.. people.SelectMany(person => StemsOf(scenario[person].Name))];

    private static WhatIfEntry EntryOf(string group, KnownQuestion known) =>
        new(group, known.Question)
        {
            Hints = string.Join(' ', known.Patterns.Select(QuestionPattern.RequiredWords)),
            Reading = new(known.Change, known.Played, []),
        };

    // The model works out who comes to power. The nearest thing that can be given to a rival is the post.
    private IEnumerable<string> PostForRival(string[] stems) =>
        stems.Intersect(ComingToPower).Any() ? Named(Rivals, stems).Take(1).Select(rival => OtherHolder(rival).Question) : [];

    private IEnumerable<string> Named(IEnumerable<PersonId> people, string[] stems) =>
        people
            .Select(person => scenario[person].Name)
            .Where(name => StemsOf(name) is { Count: > 0 } own && own.IsSubsetOf(stems))
            .OrderBy(name => StemsOf(name).Min(stem => Array.IndexOf(stems, stem)));

    private IEnumerable<WhatIfEntry> OwnQuestions() =>
        scenario
            .Phrasebook.Questions.Select(known => EntryOf(Own, known))
            .Concat(
                scenario
                    .Lesson.WhatIfs.Except(OtherHolders().Concat(EarlyDeaths()).Select(entry => entry.Question))
                    .Select(question => new WhatIfEntry(Own, question))
            );

    private IEnumerable<WhatIfEntry> Causes()
    {
        return scenario.Cards.IsEmpty
            ? scenario.Factors.Select(factor => Entry(factor.Name, ""))
            : scenario.Cards.Select(card => Entry(card.Name, card.Played));

        static WhatIfEntry Entry(string name, string played) =>
            new(Mechanisms, Without(name)) { Reading = new($"without {name}", played, []) };
    }

    private IEnumerable<WhatIfEntry> OtherHolders() => Rivals.Select(rival => OtherHolder(scenario[rival].Name));

    private WhatIfEntry OtherHolder(string rival)
    {
        var office = scenario.Charter[scenario.Question!.Office].Name;
        return new(Posts, $"What if {rival} had been {office}?")
        {
            Hints = "job post office position instead leader charge",
            Reading = CommonWhatIfs.Holds(rival, office),
        };
    }

    // Halfway through the time that the scenario gives them. If they live long enough, it is not before the real seats end, which keeps the baseline.
    private IEnumerable<WhatIfEntry> EarlyDeaths() =>
        from person in scenario.Cast.Founders.Concat(scenario.Cast.Contenders)
        let name = scenario[person].Name
        let end = scenario.Events.FirstOrDefault(e => e.Name == $"{name} dies")?.Date ?? scenario.Calendar.Until
        let middle = (scenario.Calendar.From.Year + end.Year) / 2
        let firstFree = scenario.Question?.Branch?.AddMonths(11).Year ?? middle
        let year = scenario.Phrasebook.YearOfDeaths ?? (firstFree > middle && firstFree < end.Year ? firstFree : middle)
        where year > scenario.Calendar.From.Year
        select new WhatIfEntry(Deaths, Invariant($"What if {name} had died in {year}?"))
        {
            Hints = "early earlier sooner killed shot murdered assassinated accident",
        };

    private IEnumerable<WhatIfEntry> Versions() =>
        from version in scenario.Versions
        where version.Question is not null
        select new WhatIfEntry(version.Heading ?? Quoted, version.Question!) { Reading = new(version.Change, version.Played, []) };

    private IEnumerable<WhatIfEntry> TheJob()
    {
        if (scenario.Question is not { } question || OfficePowers.Of(scenario).IsEmpty)
            yield break;
        yield return new(Job, "What if the job had never had any powers?") { Reading = CommonWhatIfs.WithoutPowers(scenario, from: null) };
        if (question.Branch is { } day)
            yield return new(Job, $"What if the job had lost its powers in {DateText.MonthOf(day)}?")
            {
                Reading = CommonWhatIfs.WithoutPowers(scenario, day),
            };
    }

    private IEnumerable<WhatIfEntry> Events() => scenario.Events.Where(e => e.Kind == FactKind.Given).Select(EntryOf);

    private static WhatIfEntry EntryOf(HistoricalEvent e) =>
        new(Happenings, $"Without the event \"{e.Name}\"") { Reading = CommonWhatIfs.LeftOut(e) };

    private IEnumerable<WhatIfEntry> ChoicesOfLeaders(string[] stems)
    {
        var named = Named(scenario.Cast.Heads, stems).ToList();
        if (named is [var first, var second, ..])
        {
            yield return new("", $"What if {first} had supported {second}?")
            {
                Hints = "back help side team unite join ally alliance together friends",
            };
            yield return new("", $"What if {first} had opposed {named[^1]}?") { Hints = "against fight stand turn attack stop" };
        }
        if (scenario.Question is { } question && named.Contains(scenario[question.Holder].Name))
            yield return new("", $"What if {scenario[question.Holder].Name} had resigned?")
            {
                Hints = "resignation removed sacked fired dismissed quit",
            };
        if (named is [var leader, ..])
            yield return new("", $"What if {leader} had stayed neutral?");
    }
}
