namespace Apparat.Runs;

/// <summary>Says in one clause why somebody took a side, moved against a person or lost a seat. It says only what the run has traced.</summary>
internal sealed class ReasonWording(Trace trace, TraceEntryWording phrases)
{
    public const string FromTheRecord = "it is taken from the real record";

    private const string ByVote = "a vote has decided it";
    private const string SeveralThings = "among other things, ";

    private readonly Scenario _scenario = trace.Scenario;

    /// <summary>For the entry with this place in the trace; null if it needs no reason, or none was traced.</summary>
    public string? Of(int place) =>
        trace.Entries[place] switch
        {
            _ when trace.Shares.IsEmpty => null,
            { Kind: TraceKind.Allied, Why: { } why } e => OfSides([(e.By, why)], e.Person, e.Turn),
            { Kind: TraceKind.Voted, Why: { } why } vote => OfMotion(vote, why),
            { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal } vote => WithoutMover(vote),
            { Kind: TraceKind.Policed } e => $"{phrases.Name(e.Person)} was condemned as part of a faction",
            { Kind: TraceKind.Stood } e when TraceEntryWording.IsByPolice(e) => $"{phrases.Name(e.Person)} has not recanted",
            { Kind: TraceKind.Left } => OfLeaving(place),
            _ => null,
        };

    /// <summary>Why some people join or leave the alliance against a target. Those with the same cause share a clause.</summary>
    public string OfSides(IReadOnlyList<(PersonId Person, Reason Why)> people, PersonId target, Turn when)
    {
        var clauses =
            from one in people
            from clause in Merged(Told(one.Why).Select(cause => Side(cause, one.Person, target, when)))
            group one.Person by clause into alike
            select alike.Key.Of(phrases.Names(alike), isPlural: alike.Count() > 1);
        var byChance = people.Where(one => one.Why.IsChance).Select(one => one.Person).ToList();
        if (byChance.Count == people.Count)
            return "chance";
        if (byChance.Count > 0)
            clauses = clauses.Append($"for {phrases.Names(byChance)} it is chance");
        return (people.All(one => one.Why.IsSeveralThings && !IsGiven(one.Why)) ? SeveralThings : "") + string.Join("; ", clauses);
    }

    public string OfSwing(Swing swing) =>
        (swing.Why.IsSeveralThings ? SeveralThings : "") + string.Join("; ", swing.Why.Causes.Select(cause => Swung(swing, cause)));

    // Whether all the deeds that have begun by then are those of the recorded start.
    private bool AreDeedsRecorded(Turn when)
    {
        var begun = _scenario.Deeds.Where(deed => deed.From < _scenario.Calendar.FirstDayOf(new(when.Index + 1))).ToList();
        return begun.Count > 0 && !begun.Except(_scenario.RecordedStart.SelectMany(episode => episode.Deeds)).Any();
    }

    private string Given(Turn when) => AreDeedsRecorded(when) ? FromTheRecord : "it was given, not simulated";

    private static bool IsGiven(Reason why) => why.Causes.Any(cause => cause.Kind == CauseKind.Given);

    private static IEnumerable<ChoiceCause> Told(Reason why) =>
        IsGiven(why) ? [new(CauseKind.Given)]
        : why.Causes.Count() > 1 ? why.Causes.Where(cause => cause.Kind != CauseKind.TruceEnded).Take(2).OrderBy(cause => cause.Kind)
        : why.Causes;

    // Several disagreements with one person make one clause.
    private static IEnumerable<Predicate> Merged(IEnumerable<Predicate> clauses) =>
        clauses
            .GroupBy(clause => clause with { Rest = clause.Unlike.Length > 0 ? "" : clause.Rest })
            .Select(alike => alike.Key with { Rest = string.Join(" and", alike.Select(clause => clause.Rest).Distinct()) });

    private Predicate Side(ChoiceCause cause, PersonId person, PersonId target, Turn when)
    {
        var other = phrases.Name(cause.Who);
        return cause.Kind switch
        {
            CauseKind.Given => Predicate.Fact(Given(when)),
            CauseKind.DeedEnded => Predicate.Fact(AreDeedsRecorded(when) ? "the old alliance has run out" : "a given decision has run out"),
            CauseKind.TruceEnded => new("", "has", "have", " finished lying low after a defeat"),
            CauseKind.LyingLow => new("", "lies", "lie", " low after a defeat"),
            CauseKind.NewTarget => Predicate.Fact($"{other} no longer looks the main threat"),
            CauseKind.Weaker => Predicate.Fact($"{other} looks weaker than before"),
            CauseKind.Policy => Disagreement(cause, other),
            CauseKind.Friend when cause.Who == target => new("", "is", "are", $" too close a friend of {other}"),
            CauseKind.Friend => new("", "follows", "follow", $" a friend, {other}"),
            CauseKind.Grudge when Grudge(person, cause.Who, when) is var grudge => grudge with { Rest = $"{grudge.Rest} {other}" },
            CauseKind.Following => new("", "fears", "fear", $" {other}'s many supporters"),
            _ => new("", "fears", "fear", $" {other}'s prestige"),
        };
    }

    // The view that is named is the firmer one.
    private Predicate Disagreement(ChoiceCause cause, string other)
    {
        var (own, theirs) = cause.Views;
        var ends = _scenario.IssueEnds.ElementAtOrDefault(cause.Number);
        var isOwn = own * theirs < 0 && Math.Abs(own) >= Math.Abs(theirs) / 2 || Math.Abs(own) > Math.Abs(theirs);
        return ((isOwn ? own : theirs) > 0 ? ends.Up : ends.Down) switch
        {
            _ when cause.IsUnspoken => new("", "differs", "differ", $" from {other} in outlook"),
            null => new("", "disagrees", "disagree", $" with {other} on \"{_scenario.Issues[cause.Number].Name}\""),
            var end when isOwn => new("", "favours", "favour", $" {end}") { Unlike = $", unlike {other}" },
            var end => new($"{other} favours {end}, but ", "does", "do", " not"),
        };
    }

    private Predicate Grudge(PersonId person, PersonId other, Turn when) =>
        _scenario.Cast.Ties.Any(tie => (tie.From, tie.To) == (person, other) && tie.Strength.Mean < 0)
            ? new("", "has", "have", " an old feud with")
        : trace.Entries.Any(e => e.Turn.Index <= when.Index && IsAttack(e, other, person)) ? new("", "resents", "resent", " an attack by")
        : new("", "has", "have", " fallen out with");

    public static bool IsAttack(TraceEntry e, PersonId by, PersonId on) =>
        e is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal }
        && e.Move.Struck.Contains(on)
        && (e.By == by || e.Roll?.Lines.Any(line => line.Voter == by && line.Side > 0) == true);

    private string OfMotion(TraceEntry vote, Reason why)
    {
        if (why.IsChance)
            return "chance";
        if (IsGiven(why) && !why.Each.Any(cause => cause.Kind != CauseKind.Given))
            return Given(vote.Turn);
        var isPlural = !vote.Second.IsNone;
        var (motive, grounds) = (
            Motive(vote, why),
            why.Causes.Select(cause => Grounds(cause, isPlural)).FirstOrDefault(g => g is not null)
        );
        var (victim, mover) = (phrases.Name(vote.Person), phrases.IsNamed(vote.By) ? phrases.Name(vote.By) : "the mover");
        var clause = (motive, grounds) switch
        {
            (null, null) => Challenge(vote, why.Causes.First().Who),
            (null, _) => $"{(isPlural ? "they" : victim)} {grounds}",
            (_, null) => $"{mover} {motive} {(isPlural ? "them" : victim)}",
            _ => $"{mover} {motive} {(isPlural ? "them, and they" : $"{victim}, who")} {grounds}",
        };
        return why.IsSeveralThings ? SeveralThings + clause : clause;
    }

    private string? Motive(TraceEntry vote, Reason why)
    {
        var kinds = why.Causes.Select(cause => cause.Kind).ToHashSet();
        var grudge = vote.Second.IsNone ? Grudge(vote.By, vote.Person, vote.Turn) : new("", "resents", "", "");
        return (kinds.Contains(CauseKind.Fear), kinds.Contains(CauseKind.Grudge)) switch
        {
            (true, true) => "fears and resents",
            (true, false) => vote.Second.IsNone ? "sees a rival in" : "sees rivals in",
            (false, true) => grudge.One + grudge.Rest,
            _ => why
                .Causes.Where(cause => cause.Kind == CauseKind.Alliance)
                .Select(cause => cause.Who == vote.By ? "faces an alliance that includes" : "is allied against")
                .FirstOrDefault(),
        };
    }

    private string Challenge(TraceEntry answer, PersonId challenger)
    {
        var challenge = trace.Entries.TakeWhile(e => e != answer).Last(e => e.By == challenger && IsAttack(e, challenger, answer.By));
        return answer.Move.Struck.Contains(challenger) ? $"{phrases.Name(challenger)} had tried {phrases.Asks(challenge)}"
            : IsAttack(challenge, answer.Person, answer.By)
                ? $"{phrases.Name(answer.Person)} had backed an attempt {phrases.Asks(challenge)}"
            : $"{phrases.Name(answer.By)} hits back after an attempt {phrases.Asks(challenge)}";
    }

    private static string? Grounds(ChoiceCause cause, bool isPlural)
    {
        var has = isPlural ? "have" : "has";
        return cause switch
        {
            { Kind: CauseKind.Revolt } => "backed a failed revolt",
            { Kind: CauseKind.Faction } => "broke the ban on factions",
            { Kind: CauseKind.Offences, Number: 0 } => $"{has} been in disgrace",
            { Kind: CauseKind.Offences, Number: 1 } => "openly opposed the majority",
            { Kind: CauseKind.Offences, Number: 2 } => "twice opposed the majority",
            { Kind: CauseKind.Offences, Number: var times } => Invariant($"opposed the majority {times} times"),
            { Kind: CauseKind.Age, Number: var years } => Invariant($"is {years}, old enough to be removed without a charge"),
            { Kind: CauseKind.Recanted } => $"{has} recanted",
            { Kind: CauseKind.Unrepentant } => $"{has} not recanted",
            _ => null,
        };
    }

    private string? WithoutMover(TraceEntry vote) =>
        TraceEntryWording.IsResignation(vote) ? $"{phrases.Name(vote.Person)} expects the offer to be refused"
        : _scenario.Documents.FirstOrDefault(paper => paper.AsksToRemove?.Index == vote.Move.Object) is { } asking
            ? $"{asking.Name} forced that vote"
        : null;

    private string OfLeaving(int place)
    {
        var left = trace.Entries[place];
        var before = Enumerable.Range(1, place).Select(back => trace.Entries[place - back]).TakeWhile(e => e.Turn == left.Turn).ToList();
        var after = trace.Entries.Skip(place + 1).TakeWhile(e => e.Turn == left.Turn).ToList();
        var who = phrases.IsNamed(left.Person) ? phrases.Name(left.Person) : "that person";
        if (trace.Asides.OfType<Dismissal>().FirstOrDefault(one => one.Place == place) is { } dismissal)
            return $"{phrases.Name(dismissal.By)}'s office has dismissed {who}";
        return before.SkipWhile(e => e.Kind == TraceKind.Left && e.Person != left.Person).FirstOrDefault(left) switch
        {
            _ when before.Exists(e => IsAgainst(e) && e.Move.Kind == MoveKind.Other) => ByVote,
            { Kind: TraceKind.Left } other when other != left =>
                $"{who} has lost {phrases.Seat(other.Organ)}{Untold(place - 1 - before.IndexOf(other))}",
            { Kind: TraceKind.Stood } e when e.Person == left.Person =>
                $"{who} is {(phrases.IsArrest(e) ? "under arrest" : ((Standing)(int)e.Value).ToString().ToLowerInvariant())}",
            { Kind: TraceKind.Voted or TraceKind.Referendum or TraceKind.Vetoed } when !left.By.IsNone || before.Exists(IsAgainst) =>
                ByVote,
            { Kind: TraceKind.Happened } => "a dated event brings it",
            _ when _scenario.ReplayUntil is { } day
                    && left.Turn.Index <= _scenario.Calendar.At(day).Index
                    && phrases.IsNamed(left.Person) => FromTheRecord,
            _ when after is [{ Kind: TraceKind.Placed } next, ..] && next.Person == left.Person =>
                $"{who} moves to {phrases.Seat(next.Organ)}",
            _ when after.Exists(e => e.Kind == TraceKind.Renewed && e.Organ == left.Organ) =>
                $"the term ends, and {who} is not chosen again",
            _ when after.Concat(before).Any(e => e.Kind == TraceKind.Resized && e.Organ == left.Organ) => "the seat is abolished",
            _ => string.IsNullOrEmpty(left.Clause.Text) ? "chance, as in all routine turnover" : $"clause {left.Clause.Text} requires it",
        };

        // The loss of a lesser seat has no line of its own, unless it took a vote.
        string Untold(int earlier) => !before.Exists(IsAgainst) && OfLeaving(earlier) is not ByVote and var why ? $" ({why})" : "";

        bool IsAgainst(TraceEntry e) => e is { Kind: TraceKind.Voted, Value: > 0 } && e.Move.Struck.Contains(left.Person);
    }

    private string Swung(Swing swing, ChoiceCause cause)
    {
        var (leader, isGain) = (phrases.Name(swing.Person), swing.To > swing.From);
        return cause.Kind switch
        {
            CauseKind.Seats => isGain ? Newcomers(swing) : $"supporters of {leader} have lost their seats to others",
            CauseKind.Desertion => $"followers who helped to outvote {phrases.Name(cause.Who)} have changed sides",
            CauseKind.Heirs => $"{phrases.Name(cause.Who)}'s followers have found new leaders",
            CauseKind.Event => $"members react when {phrases.Happens(_scenario.Events[cause.Number]).TrimEnd('.')}",
            CauseKind.Gratitude => $"members thank {(isGain ? leader : "other leaders")} for their seats and posts",
            _ => isGain
                ? $"members grow loyal to {leader}, who controls their careers"
                : "old ties fade, and others control members' careers",
        };
    }

    private string Newcomers(Swing swing)
    {
        var body = _scenario.Question?.DecisiveBody;
        var placed = trace
            .Entries.Take(swing.Place)
            .Where(e => e.Kind == TraceKind.Placed && e.Organ == body && e.Turn.Index > swing.Since.Index)
            .ToList();
        var election = trace.Entries.Take(swing.Place).LastOrDefault(e => e.Kind == TraceKind.Renewed && e.Organ == body);
        var elected = placed.FindAll(e => e.Turn == election.Turn);
        if (
            election.Turn == swing.Turn
            && 2 * elected.Count > placed.Count
            && TraceEntryWording.ElectorsOf(election) is { } electors
            && elected.Count(e => e.By == swing.Person) is > 0 and var backed
        )
            return Invariant(
                $"{phrases.The(electors, start: false)} has elected {Writing.Count(elected.Count, "newcomer")}, {backed} of them thanks to {phrases.Name(swing.Person)}"
            );
        var own = placed.Count(e => e.By == swing.Person);
        return 2 * own > placed.Count
            ? Invariant($"{own} of {placed.Count} newcomers owe their seats to {phrases.Name(swing.Person)}")
            : $"supporters of {phrases.Name(swing.Person)} have won seats";
    }

    /// <summary>A clause that still lacks its subject, with the verb for one and for many. A fact has neither.</summary>
    private sealed record Predicate(string Before, string One, string Many, string Rest)
    {
        public string Unlike { get; init; } = "";

        public static Predicate Fact(string clause) => new(clause, "", "", "");

        public string Of(string subject, bool isPlural) =>
            One.Length == 0 ? Before : $"{Before}{subject} {(isPlural ? Many : One)}{Rest}{Unlike}";
    }
}
