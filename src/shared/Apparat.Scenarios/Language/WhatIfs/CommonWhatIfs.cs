namespace Apparat.Scenarios;

/// <summary>A wording, and what it means given the people that a question names.</summary>
internal sealed record QuestionMeaning(QuestionPattern Pattern, Func<List<string>, WhatIfReading> Read);

/// <summary>The what-ifs that can be asked of a scenario, for the period that a question gives.</summary>
internal sealed class CommonWhatIfs(Scenario scenario, Lexicon lexicon, IEnumerable<KnownQuestion> known, QuestionWordsAndPeriod asked)
{
    private const string Soon = "earlier sooner early start beginning openly always";
    private const string Unite = "ally|alliance|team|unite|join|work|cooperate|gang|side|stick|friends|combine";
    private const string Uniting = $"(together forces form make stay remain become {Soon})";
    private const string Against = "against|stop|beat|defeat|fight|oppose|vs";
    private const string Support = "support|back|help|defend|side|loyal";
    private const string Oppose = "oppose|against|stand|fight|betray|resist|criticise|criticize|break|backstab";
    private const string Remove = "remove|sack|fire|dismiss|oust|overthrow|rid";
    private const string Neutral =
        "This is played as staying neutral: no alliance, and also no side in any public vote. Only staying out of alliances can end differently.";
    private const string Live = "live|survive|alive|last";
    private const string Post = "become make elect appoint choose pick give take hold accept job post position role office party";

    // "Teamed up in 1923" names the beginning, not the whole time.
    private string Since =>
        $" from {Day(asked.From ?? scenario.Calendar.From)}{(asked.Until is { } end && !asked.IsOneDate ? $" until {Day(end)}" : "")}";

    private string During => $" from {Day(asked.From ?? scenario.Calendar.From)} until {Day(asked.Until ?? scenario.Calendar.Until)}";

    private DateOnly FirstDay => asked.From > scenario.Calendar.From ? asked.From.Value : scenario.Calendar.From;

    private bool IsThroughout =>
        FirstDay == scenario.Calendar.From && (asked.Until is null || (asked.IsOneDate && asked.Until >= FirstDay));

    private IEnumerable<HistoricalEvent> EventsOfThatTime => scenario.Events.Where(e => e.Date >= FirstDay && !(e.Date > asked.Until));

    private string Start => DateText.Said(FirstDay);

    private IEnumerable<string> Causes => scenario.Cards.Select(card => card.Name).Concat(scenario.Factors.Select(factor => factor.Name));

    /// <summary>The first that fits counts. A length of time must not be dropped, so it fits only the wordings that use it.</summary>
    public IEnumerable<QuestionMeaning> All =>
        asked.Months is { } months
            ? Lifespans(months)
            :
            [
                .. Means(
                    p => DiesOn(p[0], asked.Until!.Value),
                    (asked.From, asked.Until) is (null, not null) ? [$"PERSON {Live} (stay)", "PERSON not die"] : []
                ),
                .. known.SelectMany(q => Means(_ => Undated(q.Change, q.Played), [q.Question, .. q.Patterns])),
                .. Dismissals(),
                .. DismissalsAtMeetings(),
                .. scenario.Stages.Where(stage => stage.People.Length > 1).SelectMany(Joining),
                .. Deeds(),
                .. Lives(),
                .. scenario.Charter.Organs.Where(o => o.IsOffice).SelectMany(Office),
                .. Causes.SelectMany(name => Means(_ => Without(name), $"no {name} (exist happen)")),
                .. scenario.Events.SelectMany(e => Means(_ => Without(e), $"not {e.Name} (happen)")),
            ];

    public static WhatIfReading Holds(string person, string office) =>
        new($"{person} holds {office}", $"{person} is {office} from the first day, and can be voted out like any other.", []);

    public static WhatIfReading LeftOut(HistoricalEvent e) =>
        new(
            $"{e.Name} does not happen",
            $"The model leaves out the event \"{e.Name}\".{(e.Kind == FactKind.Given ? "" : " The votes in a run may still lead to the same.")}",
            []
        );

    /// <summary>The answer's own experiment: the office of the question without all its powers, from a day or else from the first.</summary>
    public static WhatIfReading WithoutPowers(Scenario scenario, DateOnly? from)
    {
        var (strike, office) = ($"strike {string.Join(", ", OfficePowers.Of(scenario))}", scenario.Charter[scenario.Question!.Office].Name);
        return from is { } day
            ? new($"{strike} from {Day(day)}", $"The {office} keeps the title, but has no powers from {DateText.Said(day)} on.", [])
            : new(strike, $"The {office} has the title, but none of its powers.", []);
    }

    /// <summary>
    /// Of a denial in any order of words: the cause whose name has just these words, or the one event whose name has them and at most as many others.
    /// </summary>
    public WhatIfReading? Denied(QuestionGist gist)
    {
        var stems = gist.Stems.Except(QuestionGist.Of("happen occur").Stems).ToHashSet();
        if (gist.Negations != 1 || asked.Months is not null || stems.Count < 2)
            return null;
        if (Causes.FirstOrDefault(name => stems.SetEquals(QuestionGist.Of(name).Stems)) is { } cause)
            return Without(cause);
        var events = scenario.Events.Where(e => e.Kind == FactKind.Given && IsMostOf(QuestionGist.Of(e.Name).Stems));
        return events.ToList() is [var only] ? Without(only) : null;

        bool IsMostOf(string[] name) => stems.IsSubsetOf(name) && 2 * stems.Count >= name.Length;
    }

    private WhatIfReading Without(string cause) => Undated($"without {cause}", $"The model plays without \"{cause}\".");

    private WhatIfReading Without(HistoricalEvent e) => Undated(LeftOut(e));

    private IEnumerable<QuestionMeaning> Deeds() =>
        [
            .. Means(p => Deed($"{p[0]} supports {p[1]}{Since}"), $"PERSON {Support} PERSON (stay remain keep {Soon})"),
            .. Means(p => Deed($"{p[1]} supports {p[0]}{Since}"), $"PERSON {Support} by PERSON"),
            .. Means(
                p => Deed($"{p[0]} supports {p[2]}{Since}", $"{p[1]} supports {p[2]}{Since}"),
                $"PERSON PERSON {Support} PERSON (stay {Soon})"
            ),
            .. Means(
                p => Deed($"{p[0]} supports {p[1]}{Since}", $"{p[0]} opposes {p[2]}{Since}"),
                $"PERSON {Support} PERSON instead|against PERSON"
            ),
            .. Means(
                p => Alliance(p[..2], ""),
                $"PERSON {Unite} PERSON instead PERSON {Uniting}",
                $"PERSON PERSON {Unite} instead PERSON {Uniting}"
            ),
            .. Means(p => Deed($"{p[1]} opposes {p[0]}{Since}"), "PERSON oppose|betray|resist by PERSON"),
            .. Means(p => Deed($"{p[1]} moves to remove {p[0]}{During}"), $"PERSON {Remove} by PERSON"),
            .. Means(p => Deed($"{p[0]} abstains{During}"), "PERSON abstain (vote)", "PERSON not vote"),
            .. Means(p => Deed($"{p[0]} votes against {p[1]}{During}"), "PERSON vote against|out PERSON", "PERSON vote PERSON out"),
            .. Means(p => Deed($"{p[0]} votes for {p[1]}{During}"), "PERSON vote PERSON"),
            .. Enumerable.Range(1, 4).SelectMany(Groups),
            .. Means(p => Deed($"{p[0]} moves against {p[1]}{During}"), $"PERSON attack|challenge|move PERSON (against first {Soon})"),
            .. Means(p => Deed($"{p[0]} moves to remove {p[1]}{During}"), $"PERSON {Remove} PERSON (try {Soon})"),
            .. Means(
                p => Deed($"{p[0]} places supporters{Since}"),
                "PERSON place|appoint|promote|build supporters|people|friends|base (own power more)"
            ),
            .. Means(_ => Undated("there are no alliances", "No contenders join forces."), $"no {Unite} (one anyone together make form)"),
        ];

    private IEnumerable<QuestionMeaning> Groups(int size)
    {
        var group = string.Join(' ', Enumerable.Repeat(QuestionPattern.Person, size));
        string[] alliances = [$"PERSON {group} {Unite}", $"PERSON {Unite} {group}", $"{group} {Unite} PERSON"];
        return
        [
            .. Means(p => Alliance(p[..^1], $" against {p[^1]}"), alliances.Select(a => $"{a} {Against} PERSON {Uniting}")),
            .. Means(p => Alliance(p, ""), alliances.Select(a => $"{a} {Uniting}")),
            .. Means(
                p => Each(p, $"opposes {p[^1]}"),
                $"{group} {Oppose} PERSON (turn side work speak go out back against harder more {Soon})"
            ),
            .. Means(p => Each(p, $"supports {p[^1]}"), $"{group} not break|betray|abandon|split|against PERSON (turn)"),
            .. Means(
                p => Each(p, "stays neutral") with { Says = Neutral },
                $"{group} stay|keep|remain neutral|out|quiet (it struggle fight)",
                $"{group} neutral",
                $"{group} not {Support}|oppose|fight|attack|criticise|criticize PERSON"
            ),
            .. Means(
                p => Each(p, "stays out of alliances"),
                $"{group} stay|keep out alliance",
                $"{group} no allies|ally|friends (help)",
                $"{group} join|form|make no alliance",
                $"{group} not {Unite} PERSON {Uniting}",
                $"{group} not {Unite} (anyone) {Uniting}"
            ),
        ];

        WhatIfReading Each(List<string> people, string does) => Deed(people.Take(size).Select(p => $"{p} {does}{Since}"));
    }

    // Rivals who fell together are taken to unite against the holder when the first of them lost a seat, unless a date is given.
    private IEnumerable<QuestionMeaning> Joining(RivalGroup group)
    {
        if (scenario.Question is not { } question)
            return [];
        var fall = scenario
            .Record.Tenures.Where(seat => seat.Organ == question.Prize && group.People.Contains(seat.Person))
            .Min(seat => seat.Until);
        var holder = scenario[question.Holder].Name;
        return Means(
            p =>
                p[0] == holder
                    ? new(null, $"The simulation has {group.Name} only as an alliance against {holder}.", [])
                    : new CommonWhatIfs(
                        scenario,
                        lexicon,
                        known,
                        asked with
                        {
                            From = asked.From ?? (asked.Until <= fall ? null : fall),
                        }
                    ).Alliance([.. p.Union(group.People.Select(person => scenario[person].Name))], $" against {holder}"),
            $"PERSON {Unite}|{Support} {group.Name} (forces {Against} {holder})"
        );
    }

    private WhatIfReading Alliance(List<string> allies, string against) =>
        Deed(allies.SelectMany((one, i) => allies.Skip(i + 1).Select(other => $"{one} allies with {other}{against}{Since}")));

    private IEnumerable<QuestionMeaning> Lives() =>
        [
            .. Means(
                p => new($"{p[0]} falls ill on {Day(FirstDay)}", $"From {Start} on, {p[0]} is too ill to vote or act.", []),
                asked.From is null ? [] : ["PERSON ill|sick|stroke (fall become seriously)"]
            ),
            .. Means(
                p => DiesOn(p[0], DateOnly.MaxValue),
                $"PERSON {Live} (stay longer illness operation surgery)",
                "PERSON not die (early young illness operation surgery)"
            ),
            .. Means(
                p => Dies(p[0]),
                "PERSON die|kill|assassinate|shot|murder (earlier sooner early young first accident illness suddenly)",
                "someone|somebody kill|assassinate|shot|murder PERSON"
            ),
            .. Means(
                p =>
                    Undated(
                        $"{p[0]} dies on {Day(scenario.Calendar.From)}",
                        $"{p[0]} is gone from the first day on. What they did before stays done."
                    ),
                "PERSON not (exist born around)"
            ),
            .. Means(
                p => Undated($"{p[0]} has median qualities", $"{p[0]} has the qualities of an average contender."),
                "PERSON average|ordinary|normal (person man woman politician)"
            ),
        ];

    private IEnumerable<QuestionMeaning> Lifespans(int months) =>
        [
            .. Means(
                p => DiesLater(p[0], months),
                $"PERSON {Live} year|month (stay more extra another longer)",
                "PERSON die year|month later"
            ),
            .. Means(p => DiesLater(p[0], -months), "PERSON die year|month earlier|sooner"),
        ];

    private DateOnly? DeathOf(string person) => scenario.Events.FirstOrDefault(e => e.Name == $"{person} dies")?.Date;

    private WhatIfReading DiesLater(string person, int months) =>
        DeathOf(person) is { } day ? DiesOn(person, day.AddMonths(months)) : NoDeath(person);

    private static WhatIfReading NoDeath(string person) =>
        new(null, $"The scenario has no date on which {person} dies, so there is none to move.", []);

    private WhatIfReading DiesOn(string person, DateOnly day) =>
        DeathOf(person) is null ? NoDeath(person)
        : day > scenario.Calendar.Until
            ? new(
                $"{person} dies does not happen",
                $"{person} is still alive when the model ends. {OtherEvents(person, day)}".TrimEnd(),
                []
            )
        : new(
            $"{person} dies on {Day(day)}",
            $"In the model, {person} dies on {DateText.Said(day)}. {OtherEvents(person, day)}".TrimEnd(),
            []
        );

    private string OtherEvents(string person, DateOnly death) =>
        scenario.Events.Any(e => e.Date < death && e.Name.StartsWith($"{person} falls ill", StringComparison.Ordinal))
            ? $"The illness that keeps {person} from working stays."
            : "";

    private WhatIfReading Dies(string person) =>
        asked.From is { } day
            ? new(
                $"{person} dies in {(asked.Until?.DayNumber - day.DayNumber > 31 ? $"{day.Year}" : Day(day))}",
                $"In the model, {person} dies on {Start}. {OtherEvents(person, FirstDay)}".TrimEnd(),
                []
            )
            : NeedsAYear($"{person} had died", scenario.Calendar.From.Year + 1);

    // That a founder "sacked" the holder tells of a dismissal, and not of a motion that may fail.
    private IEnumerable<QuestionMeaning> Dismissals() =>
        from office in scenario.Charter.Organs
        where office.Id == scenario.Question?.Office && !OfficePowers.Of(scenario.Charter, office.Id).IsEmpty
        from holder in scenario.Cast.People.Where(p => p.Holds.Contains(office.Id))
        from founder in scenario.Cast.Founders.Select(f => scenario[f].Name)
        from meaning in Means(
            _ => Powerless(office),
            $"{founder} {Remove} {holder.Name} ({office.Name} {Post})",
            $"{holder.Name} {Remove} by {founder} ({office.Name} {Post})"
        )
        select meaning;

    // The scenario does not number its meetings, so only a date says which one is meant.
    private IEnumerable<QuestionMeaning> DismissalsAtMeetings() =>
        from office in scenario.Charter.Organs
        where office.Id == scenario.Question?.Office && !OfficePowers.Of(scenario.Charter, office.Id).IsEmpty
        from holder in scenario.Cast.People.Where(p => p.Holds.Contains(office.Id))
        from body in scenario.Charter.Organs.Where(o => !o.IsOffice)
        let rest = $"(by {body.Name} {office.Name} {Post})"
        let meeting = body.Name.Split(' ')[^1]
        let year = scenario.Question!.Branch?.Year ?? scenario.Calendar.From.Year + 1
        from meaning in Means(
            _ => asked.From is null ? NeedsAYear($"{holder.Name} had been removed", year) : Powerless(office),
            $"{holder.Name} {Remove} {meeting} {rest}",
            $"{meeting} {Remove} {holder.Name} {rest}"
        )
        select meaning;

    private static WhatIfReading NeedsAYear(string supposition, int year) =>
        new(null, "The model needs to know when. Add a year.", [Invariant($"What if {supposition} in {year}?")]);

    // A day in the turn of the question's later day is that day, so that this is the answer's experiment and has its figure.
    private DateOnly? EndOfPowers =>
        FirstDay == scenario.Calendar.From ? null
        : scenario.Question?.Branch is { } later
        && FirstDay <= scenario.Calendar.Until
        && scenario.Calendar.At(later) == scenario.Calendar.At(FirstDay)
            ? later
        : FirstDay;

    private WhatIfReading Powerless(Organ office) =>
        WithoutPowers(scenario, EndOfPowers) with
        {
            Says =
                $"The model cannot fix the result of a vote. Instead, the {office.Name} loses all powers on {DateText.Said(EndOfPowers ?? FirstDay)} and keeps only the title.",
        };

    private WhatIfReading Abolished(Organ office) =>
        office.Id == scenario.Question?.Office && !OfficePowers.Of(scenario.Charter, office.Id).IsEmpty
            ? Powerless(office) with
            {
                Says =
                    $"The rules would fill an empty post again. Instead, the {office.Name} has only a title, and no powers from {DateText.Said(EndOfPowers ?? FirstDay)} on.",
            }
            : Undated($"nobody holds {office.Name}", $"Nobody is {office.Name} on the first day. The rules can then fill the post.");

    private IEnumerable<QuestionMeaning> Office(Organ office)
    {
        var (name, holder) = (office.Name, scenario.Cast.People.FirstOrDefault(p => p.Holds.Contains(office.Id))?.Name);
        var powers = OfficePowers.Of(scenario.Charter, office.Id);
        return
        [
            .. Means(
                p =>
                    p[0] == holder
                        ? new(null, $"{holder} is already {name} when the model starts.", [$"What if {holder} had not been {name}?"])
                    : FirstDay > scenario.Calendar.From
                        ? new($"{p[0]} becomes {name} on {Day(FirstDay)}", $"{p[0]} becomes {name} on {Start}, without a vote.", [])
                    : Undated(Holds(p[0], name)),
                $"PERSON {name} ({Post})",
                $"PERSON {name} instead {holder} ({Post})",
                $"PERSON instead|replace {holder} {name} ({Post})"
            ),
            .. Means(_ => Abolished(office), $"no {name} ({Post} one exist create)"),
            .. Means(
                _ =>
                    Undated(
                        $"another contender holds {name}",
                        $"One of the other contenders is {name} from the first day, each equally often."
                    ),
                $"{holder} not {name} ({Post})",
                $"someone|somebody else {name} ({Post})"
            ),
            .. Means(
                _ => Powerless(office),
                holder is null || powers.IsEmpty || office.Id != scenario.Question?.Office
                    ? []
                    :
                    [
                        $"{holder} {Remove}|resign|quit ({name} {Post})",
                        $"{Remove} {holder} (they {name} {Post})",
                        $"{holder} lose job|post|position ({name})",
                    ]
            ),
            .. Means(
                _ => WithoutPowers(scenario, EndOfPowers),
                holder is null || powers.IsEmpty || office.Id != scenario.Question?.Office
                    ? []
                    :
                    [
                        $"no power ({holder} {name} {Post} real)",
                        $"powerless ({holder} {name} {Post})",
                        $"lose power ({holder} {name} {Post})",
                    ]
            ),
        ];
    }

    private WhatIfReading Undated(WhatIfReading reading) => Undated(reading.Change!, reading.Says);

    // Only the removal of rules can start on the day that a question names.
    private WhatIfReading Undated(string change, string played)
    {
        if (IsThroughout || IsAboutThatTime(new AmendmentReader(scenario, lexicon, new()).Read(change)))
            return new(change, played, []);
        var dated = string.Join("; ", AmendmentReader.Parts(change).Select(part => $"{part.Trim()} from {Day(FirstDay)}"));
        var hasNoEnd = asked.Until is null || asked.IsOneDate;
        return hasNoEnd && RemovesRules(new AmendmentReader(scenario, lexicon, new()).Read(dated))
            ? new(dated, $"{played} This begins on {Start}, so support gained before then is kept.", [])
            : new(
                null,
                "The simulation can make this change only for the whole time, not at the date in your question. Ask without the date.",
                []
            );
    }

    // In "had not died in 1924", the year is that of the event itself.
    private bool IsAboutThatTime(Amendment? change) =>
        change switch
        {
            ChangeEvent moved => EventsOfThatTime.Any(e => e.Name == moved.Event),
            Strike strike => strike.Provisions.All(IsAboutADocument)
                && EventsOfThatTime.Any(e => scenario.Documents.Any(document => e.Name.Contains(document.Name, StringComparison.Ordinal))),
            Together all => all.Parts.Any(IsAboutThatTime),
            _ => false,
        };

    private bool RemovesRules(Amendment? change) =>
        change switch
        {
            Strike strike => !strike.Provisions.Any(IsAboutADocument),
            Together all => all.Parts.All(RemovesRules),
            _ => change is KeepSizesFrom,
        };

    // Who hears a document is settled once, on the day of its delivery.
    private bool IsAboutADocument(string provision) =>
        scenario.Charter.Provisions.Any(one =>
            one.Name == provision
            && one.Provision is Rule rule
            && rule.Effects().OfType<MotionRight>().Any(right => right.Topic?.Document is not null)
        );

    // What is said of a deed comes from the deed, once it is read.
    private static WhatIfReading Deed(params IEnumerable<string> sentences) => new(string.Join("; ", sentences), "", []);

    private static IEnumerable<QuestionMeaning> Means(Func<List<string>, WhatIfReading> read, params IEnumerable<string> patterns) =>
        patterns.Select(p => new QuestionMeaning(new(p), read));

    private static string Day(DateOnly day) => DateText.Iso(day);
}
