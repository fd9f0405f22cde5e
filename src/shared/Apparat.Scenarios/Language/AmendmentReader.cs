using System.Globalization;

namespace Apparat.Scenarios;

/// <summary>Reads what-ifs as people say them: "strike C6", "kappa is 0.03", "there are no alliances". Several are joined by semicolons.</summary>
internal sealed class AmendmentReader
{
    /// <summary>What can be said, for help and for messages.</summary>
    public static ImmutableArray<string> Forms { get; } =
    [
        "strike C6, C2/slate [under reference 2] [from 1924-01-21]",
        "redraft C2: <a sentence of a charter>, such as: redraft C2: Members elect Board by two thirds",
        "insert M9: <a sentence of a charter>, such as: insert M9: Members of at least 90 days vote",
        "kappa is 0.03",
        "<event> does not happen",
        "<event> happens 12 months later",
        "<an event> on 1925-01-17, such as: <person> falls ill on 1925-01-17",
        "without <the name of a factor or card> [from 1924-01-21]",
        "<person> holds <office>",
        "another contender holds <office>",
        "nobody holds <office>",
        "<person> has median qualities",
        "<person> has another contender's qualities",
        "<a sentence about alliances>, such as: there are no alliances",
        "with <a sentence of behaviour>, such as: with service earns esteem",
        "without <a sentence of behaviour>, such as: without voters weigh their fears",
        "there are no ties from before",
        "<person> has no ties from before",
        "ties from before are dealt evenly",
        "the starting leaning to <person> is 0.4",
        "bodies keep their first size",
        "bodies keep their size of 1924-01-21",
        "<body> is open to everyone",
        "the record holds until 1924-01-21",
        .. DeedPattern.Help,
    ];

    private readonly Scenario _scenario;
    private readonly Lazy<Grammar> _alliances;
    private readonly Lazy<Grammar> _behaviour;
    private readonly ChangeNameResolver _terms;
    private readonly ClauseChangeReader _clauses;
    private readonly Lazy<Grammar> _happenings;
    private readonly Diagnostics _diagnostics;

    // Words put in by one change bring numbers that a later one may set.
    private readonly SortedSet<string> _brought = new(StringComparer.Ordinal);

    // Where the change now read starts in its text.
    private int _start;

    /// <summary>A reader for the changes of one scenario.</summary>
    public AmendmentReader(Scenario scenario, Lexicon lexicon, Diagnostics diagnostics)
    {
        _scenario = scenario;
        // Alliances and bonds may name people and bodies.
        var names = DeclaredNames.Of(scenario);
        _alliances = new(() => Grammar.For(lexicon, names, typeof(AllianceRule)));
        _behaviour = new(() => Grammar.For(lexicon, names, [.. Lexicon.Behaviour]));
        _terms = new(scenario, diagnostics);
        _clauses = new(scenario, lexicon, names, _terms, diagnostics);
        _happenings = new(() => Grammar.For(lexicon, names, typeof(Happening)));
        _diagnostics = diagnostics;
    }

    /// <summary>Whether a date may hold for only those parts of a cause that can start later. Otherwise such a cause is refused.</summary>
    internal bool PostponesInPart { get; init; }

    /// <summary>Reads a change; null, with a diagnostic, if it cannot be read.</summary>
    public Amendment? Read(string text, Node? node = null)
    {
        var read = new List<Amendment?>();
        var next = 0;
        foreach (var part in Parts(text))
        {
            _start = next + part.Length - part.TrimStart().Length;
            if (!string.IsNullOrWhiteSpace(part))
                read.Add(One(part.Trim(), node));
            next += part.Length + 1;
        }
        return read.Count == 0 || read.Contains(null) ? null
            : read.Count == 1 ? read[0]
            : new Together([.. read!]);
    }

    /// <summary>Reads <c>name=value</c> as the command line gives it: a parameter and a belief, or a provision and "off".</summary>
    public Amendment? ReadSetting(string text)
    {
        var equals = text.IndexOf('=');
        if (equals <= 0)
        {
            _terms.Complain(null, $"\"{text}\" does not set a value.", "name=value, such as kappa=0.03, C6.share=0.2..0.4 or C6=off");
            return null;
        }
        var (name, value) = (text[..equals].Trim(), text[(equals + 1)..].Trim());
        return value == "off" ? _clauses.Strike(name, null) : Parameter(name, value, null);
    }

    internal string Describe(Amendment change) => change.Describe(_scenario);

    private Amendment? One(string text, Node? node)
    {
        if (After(text, "strike ") is { } struck)
            return _clauses.Strike(struck, node);
        if (After(text, "redraft ") is { } redraft)
            return _clauses.Redraft(redraft, _start, node);
        if (After(text, "insert ") is { } insert)
            return _clauses.Insert(insert, _start, node);
        if (After(text, "with ") is { } more)
            return _behaviour.Value.Read(more, _diagnostics, _start + 5, node) is { } word
                ? new ChangeBehaviour([], [Brought(word)], text)
                : null;
        if (After(text, "without ") is { } cause && Cause(cause) is { } removal)
            return removal;
        if (
            After(text, "without ") is { } dated
            && dated.LastIndexOf(" from ", StringComparison.Ordinal) is var from and > 0
            && Cause(dated[..from]) is { } whole
        )
            return _terms.Day(dated[(from + 6)..], node) is { } start ? Postponed(whole, start, node) : null;
        if (After(text, "without ") is { } less)
            return _behaviour.Value.Read(less, _diagnostics, _start + 8, node) is { } word ? new ChangeBehaviour([word], [], text) : null;
        if (After(text, "the starting leaning to ") is { } leaning)
            return ChangeStartingLeaning.Read(leaning, _scenario, _terms, node);
        if (After(text, "bodies keep their size of ") is { } frozen)
            return _terms.Day(frozen, node) is { } day ? new KeepSizesFrom(day) : null;
        if (After(text, "the record holds until ") is { } until)
            return _terms.Day(until, node) is { } day ? new Replay(day) : null;
        switch (text)
        {
            case ReplayNothing.Sentence:
                return new ReplayNothing();
            case "there are no ties from before":
                return new ChangeFirstTies(Evenly: false);
            case "ties from before are dealt evenly":
                return new ChangeFirstTies(Evenly: true);
            case "bodies keep their first size":
                return new KeepFirstSizes();
        }
        if (Before(text, " does not happen") is { } absent)
            return Absent(absent, node);
        if (
            (Before(text, " months later") ?? Before(text, " month later")) is { } late
            && late.LastIndexOf(" happens ", StringComparison.Ordinal) is var at and > 0
            && int.TryParse(late[(at + 9)..], CultureInfo.InvariantCulture, out var months)
            && Math.Abs((long)months) <= 1200
        )
            return _terms.Event(late[..at], node) is { } e ? new ChangeEvent(e, months) : null;
        if (Before(text, " has no ties from before") is { } stranger)
            return _terms.Person(stranger, node) is { } p ? new RemoveFirstTies(p) : null;
        if (Before(text, " has median qualities") is { } plain)
            return _terms.Person(plain, node) is { } p ? new ChangeQualities(new QualityChange(p, FromAnother: false)) : null;
        if (Before(text, " has another contender's qualities") is { } other)
            return _terms.Person(other, node) is { } p ? new ChangeQualities(new QualityChange(p, FromAnother: true)) : null;
        if (Before(text, " is open to everyone") is { } body)
            return Pool(body, node);
        if (text.IndexOf(" holds ", StringComparison.Ordinal) is var holds and > 0)
            return Holder(text[..holds], text[(holds + 7)..], node);
        if (_alliances.Value.Read(text, null, 0) is AllianceRule rule)
            return new ChangeAlliances(Brought(rule), text);
        if (PeriodText.Split(text) is (var what, { } first, { } last) && _happenings.Value.Read(what, null, 0) is Happening happening)
            return Added(what, Brought(happening), first, last, node);
        if (IsDeed(text, node, out var deed))
            return deed;
        if (text.IndexOf(" is ", StringComparison.Ordinal) is var colon and > 0)
            return Parameter(text[..colon], text[(colon + 4)..], node);
        _terms.Complain(node, $"Apparat cannot read the change \"{text}\".", string.Join("; ", Forms));
        return null;
    }

    /// <summary>Reads a sentence that must be a deed; null, with a diagnostic, if it is none or is refused.</summary>
    public Intervention? ReadDeed(string text, Node? node = null)
    {
        if (!IsDeed(text, node, out var deed))
            _terms.Complain(node, $"Apparat cannot read the deed \"{text}\".", string.Join("; ", DeedPattern.Help));
        return deed;
    }

    /// <summary>Whether a sentence has the form of a deed. If it is refused, the deed is null and there is a diagnostic.</summary>
    public bool IsDeed(string text, Node? node, out Intervention? deed)
    {
        (deed, var refusal) = new DeedReader(_scenario).Read(text, _clauses.Drafted);
        if (refusal is not null)
            _terms.Complain(node, refusal.Cause, refusal.Possible, refusal.Repair);
        return deed is not null || refusal is not null;
    }

    private Amendment? Cause(string name) =>
        _scenario.Factors.FirstOrDefault(f => f.Name.Equals(name, StringComparison.OrdinalIgnoreCase))?.References[0].Change
        ?? _scenario.Cards.FirstOrDefault(c => c.IsCalled(name))?.Change;

    private Amendment? Postponed(Amendment cause, DateOnly day, Node? node)
    {
        if ((!PostponesInPart && !PostponedChange.IsPossible(cause)) || PostponedChange.Of(cause, day) is not { } postponed)
        {
            _terms.Complain(
                node,
                "Only rules and the sizes of bodies can change from a later day. This change would also alter the time before it.",
                "the same change without the day"
            );
            return null;
        }
        // An episode of the recorded start gives way as a whole.
        if (_scenario.Events.Except(_scenario.With(postponed).Events).FirstOrDefault(e => e.Date < day) is not { } earlier)
            return postponed;
        _terms.Complain(node, $"This change would also undo an earlier event: \"{earlier.Name}\".", "an earlier or a later day");
        return null;
    }

    // Room for more seats and other rules is made when a scenario is read, so those events belong in its file.
    private Amendment? Added(string name, Happening happening, DateOnly first, DateOnly last, Node? node)
    {
        var (from, until) = (_scenario.Calendar.From, _scenario.Calendar.Until);
        var day = first < from ? from : first;
        if (last < from || first > until)
            _terms.Complain(
                node,
                "This event lies outside the time that the scenario covers.",
                $"a day from {from:yyyy-MM-dd} until {until:yyyy-MM-dd}"
            );
        else if (happening is ISizeChange || happening.Enacts.Any())
            _terms.Complain(node, $"\"{name}\" cannot be added as a change.", "this event under events: in a scenario file");
        else
        {
            var added = new AddEvent(
                new(name, day, FactKind.Given, happening, Citation.None, SourceSpan.Nowhere),
                $"{name} on {day:yyyy-MM-dd}"
            );
            // An event that the scenario has once is moved to that day.
            return _scenario.Events.Any(e => e.Name == name) ? new Together([new ChangeEvent(name), added]) : added;
        }
        return null;
    }

    private Amendment? Absent(string text, Node? node)
    {
        if (_scenario.Deeds.IsEmpty || _scenario.Events.Any(e => e.Name == text) || !IsDeed(text, node, out var deed))
            return _terms.Event(text, node) is { } name ? new ChangeEvent(name) : null;
        if (deed is not null && _scenario.Deeds.Contains(deed))
            return new OmitDeed(deed);
        if (deed is not null)
            _terms.Unknown("deed of the scenario", text, _scenario.Deeds.Select(Describe), node);
        return null;
    }

    private TWord Brought<TWord>(TWord word)
        where TWord : Word
    {
        _brought.UnionWith(word.Parameters.Select(p => p.Name));
        return word;
    }

    // Semicolons separate changes, except within the quoted words of a document.
    internal static IEnumerable<string> Parts(string text)
    {
        var start = 0;
        for (var i = 0; i < text.Length; i++)
        {
            if (text[i] == '"')
                i = Math.Max(i, text.IndexOf('"', i + 1));
            else if (text[i] == ';')
            {
                yield return text[start..i];
                start = i + 1;
            }
        }
        yield return text[start..];
    }

    private SetParameter? Parameter(string name, string value, Node? node)
    {
        var known = _scenario.Parameters.Select(p => p.Name).Concat(_brought).ToList();
        List<string> accepted = [.. known, .. RetiredParameters.NamesIn(_scenario)];
        name = ChangeNameResolver.Known(name.Trim(), accepted);
        if (!accepted.Contains(name))
        {
            _terms.Unknown("parameter", name, known, node);
            return null;
        }
        if (DistributionText.TryParse(value, out var prior, out var error))
            return new SetParameter(name, prior);
        _terms.Complain(node, error, DistributionText.Forms);
        return null;
    }

    private ChangeHolder? Holder(string who, string office, Node? node)
    {
        var organ = _scenario.Charter.Organs.FirstOrDefault(o => o.Name == office.Trim());
        if (organ is null)
        {
            _terms.Unknown("office", office.Trim(), _scenario.Charter.Organs.Where(o => o.IsOffice).Select(o => o.Name), node);
            return null;
        }
        if (who == "nobody")
            return new ChangeHolder(new HolderChange(organ.Id, []));
        if (who == "another contender")
        {
            var now = _scenario.Cast.People.FirstOrDefault(p => p.Holds.Contains(organ.Id))?.Id ?? PersonId.None;
            return new ChangeHolder(new HolderChange(organ.Id, [.. _scenario.Cast.Contenders.Where(c => c != now)]));
        }
        return _terms.Person(who, node) is { } person ? new ChangeHolder(new HolderChange(organ.Id, [person])) : null;
    }

    private OpenPool? Pool(string name, Node? node)
    {
        var bound = _scenario.Charter.Organs.Where(o => o.Count is null && (o.Closed || !o.Pool.IsEmpty)).ToList();
        if (bound.Find(o => o.Name == name.Trim()) is { } organ)
            return new OpenPool(organ.Id);
        _terms.Unknown("body with a pool", name.Trim(), bound.Select(o => o.Name), node);
        return null;
    }

    private static string? After(string text, string start) =>
        text.StartsWith(start, StringComparison.Ordinal) ? text[start.Length..] : null;

    private static string? Before(string text, string end) => text.EndsWith(end, StringComparison.Ordinal) ? text[..^end.Length] : null;
}
