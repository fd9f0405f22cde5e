namespace Apparat.Model;

/// <summary>
/// What a scenario has, and may lack, for a rule to be played. Each question is answered by why a rule has no effect, in one clause, or by null.
/// Everything is looked up once, so that a charter of thousands of clauses can be asked clause by clause.
/// </summary>
public sealed class Circumstances
{
    private readonly HashSet<OrganId> _moving = [];
    private readonly HashSet<OrganId> _vetoing = [];
    private readonly HashSet<OrganId> _admitting = [];
    private readonly HashSet<OrganId> _needingQuorum = [];
    private readonly HashSet<OrganId> _ending = [];
    private readonly HashSet<OrganId> _headed;
    private readonly HashSet<OrganId> _acting = [];
    private readonly HashSet<(OrganId From, OrganId To)> _choosing = [];
    private readonly Dictionary<(OrganId Organ, bool OnlyVacancies), (SelectionRule Rule, string Name)> _filling = [];
    private readonly bool _anyExpelled;

    /// <summary>The circumstances of a scenario.</summary>
    public Circumstances(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        Scenario = scenario;
        _headed = [.. Charter.Organs.Where(o => o.OfficeOf is not null).Select(o => o.OfficeOf!.Value)];
        foreach (var rule in scenario.Rules)
        {
            if (rule is Power power)
            {
                _acting.Add(power.Holder);
                if (power.OffersMotions)
                    _moving.Add(power.Holder);
            }
            foreach (var influence in rule.AllInfluences)
            {
                _acting.Add(influence.From);
                _anyExpelled |= influence.Hold == Hold.Expel;
                if (influence.Hold == Hold.Confirm)
                    _moving.Add(influence.From);
                // Who is elected depends on what each voter knows.
                if (
                    influence.Hold is Hold.List or Hold.Remove
                    || (influence.Hold == Hold.Fill && rule is not SelectionRule { Electors: not null })
                )
                    _choosing.Add((influence.From, influence.To));
            }
            foreach (var norm in rule.AllNorms)
            {
                if (norm is VetoNorm { Overrides: false } veto)
                    _vetoing.Add(veto.By);
                else if (norm is AdmissionNorm admission)
                    _admitting.Add(admission.Members);
                else if (norm is QuorumNorm { Adjourned: false } quorum)
                    _needingQuorum.Add(quorum.Body);
            }
            if (rule is SelectionRule ending && rule.Tails.Any(t => t.Ends is not null))
                _ending.UnionWith(ending.Fills);
        }
        // Clauses that change in the course of events may fill seats in turn.
        if (scenario.Events.IsEmpty)
            Fillings(scenario.InForce);
    }

    /// <summary>The scenario.</summary>
    public Scenario Scenario { get; }

    /// <summary>Its charter.</summary>
    public Charter Charter => Scenario.Charter;

    /// <summary>Members who are counted hold no seats: nobody takes one there, leaves one or comes from one.</summary>
    public string? NoSeats(params IEnumerable<OrganId> organs) =>
        organs.ToList() is { Count: > 0 } all && all.TrueForAll(IsCounted)
            ? $"{Names(all)} {(all.Count == 1 ? "is a body" : "are bodies")} of members who are counted, without seats to fill or to empty"
            : null;

    /// <summary>Anyone who may be chosen is an ordinary member: to ask for it, or to forbid it, changes nothing.</summary>
    public string? MembersAnyway(params IEnumerable<OrganId> organs) =>
        organs.Where(IsCounted).Select(o => $"in the model, everyone who can be chosen is one of {Name(o)}").FirstOrDefault();

    /// <summary>Agendas, vetoes and casting votes matter where motions are put to the vote; elections have their own dates.</summary>
    public string? NoMotions(params IEnumerable<OrganId> bodies) =>
        bodies.ToList() is var all && all.TrueForAll(b => !_moving.Contains(b))
            ? $"{Names(all)} {(all.Count == 1 ? "votes" : "vote")} on nothing but who is elected"
            : null;

    /// <summary>An extra meeting is of use to a body that has something to vote on and does not meet all the time.</summary>
    public string? NoExtraMeetings(params IEnumerable<OrganId> bodies) =>
        NoMotions(bodies)
        ?? (
            Scenario.Calendar.Step == Step.Month && bodies.All(b => Charter[b].Meets is { Dates.IsEmpty: true, EveryMonths: 1 })
                ? $"{Names(bodies)} already meets every month, and in the model nothing happens between meetings"
                : null
        );

    /// <summary>A body acts through the office that heads it, in all that it does not decide by vote.</summary>
    public string? NobodyActs(OrganId organ) =>
        Charter[organ] is { IsOffice: false } body
        && !(body is { Seats: 1, MostSeats: <= 1, Count: null, Counted: false } && body.Joins.IsEmpty)
        && !_headed.Contains(organ)
            ? $"{body.Name} has no leader to do this; add an office with \"office of: {body.Name}\""
            : null;

    /// <summary>Anyone who stands in for an office uses its powers.</summary>
    public string? NothingToDo(OrganId office) =>
        _acting.Contains(office) || (Charter[office].OfficeOf is { } body && _acting.Contains(body))
            ? null
            : $"no clause gives {Name(office)} anything to do";

    /// <summary>What is known of people is of use to anyone who chooses or removes them.</summary>
    public string? NoSayIn(OrganId office, params IEnumerable<OrganId> organs) =>
        organs.Any(o => _choosing.Contains((office, o)) || (Charter[office].OfficeOf is { } body && _choosing.Contains((body, o))))
            ? null
            : $"{Name(office)} has no say in who sits in {Names(organs)}";

    /// <summary>Where several rules fill an organ one counts: the first, and one with electors before one without.</summary>
    public string? FilledOtherwise(SelectionRule rule)
    {
        ArgumentNullException.ThrowIfNull(rule);
        var others = rule.Fills.Select(f => _filling.GetValueOrDefault((f, rule.OnlyVacancies))).ToList();
        return others.Count > 0 && others.TrueForAll(o => o.Rule is not null && o.Rule.Share.Name != rule.Share.Name)
            ? $"seats of {Names(rule.Fills)} are filled by {string.Join(", ", others.Select(o => o.Name).Distinct())} already"
            : null;
    }

    /// <summary>A joint meeting is simulated seat by seat, so ordinary members get no vote in one that they share with other bodies.</summary>
    internal string? CountedAmongSeated(OrganId? meeting) =>
        meeting is { } body && Charter[body].Joins is { Length: > 1 } parts && parts.Any(IsCounted)
            ? $"the votes of {Names(parts.Where(IsCounted))} in {Name(body)}: in the model, only people with seats vote in a joint meeting"
            : null;

    /// <summary>Only a veto can be set aside.</summary>
    public string? NoVeto(OrganId organ) => _vetoing.Contains(organ) ? null : $"{Name(organ)} has no veto to override";

    /// <summary>Anyone who is exiled or comes back has been expelled.</summary>
    public string? NobodyExpelled => _anyExpelled ? null : "no clause lets anybody be expelled";

    /// <summary>Ages are known only from dates of birth.</summary>
    public string? NoBirthdays =>
        Scenario.Cast.People.Any(p => p.Born is not null) ? null : "the scenario does not say when anybody was born";

    /// <summary>Positions are held on issues.</summary>
    public string? NoIssues => Scenario.Issues.IsEmpty ? "the scenario has no \"issues\"" : null;

    /// <summary>Branches are what members are divided into.</summary>
    public string? NoBranches => Scenario.Cast.Branches.IsEmpty ? "the scenario has no \"branches\"" : null;

    /// <summary>Those who stay away are known by the turnout of a body.</summary>
    public string? NobodyAbsent(OrganId body) =>
        Charter[body].Turnout is null ? $"everyone is there when {Name(body)} meets: it has no \"turnout\"" : null;

    /// <summary>A meeting called again has failed for want of a quorum.</summary>
    public string? NoQuorum(OrganId body) => _needingQuorum.Contains(body) ? null : $"{Name(body)} has no quorum that it could miss";

    /// <summary>Anyone who joins must be admitted by somebody.</summary>
    public string? NobodyJoins(OrganId members) =>
        !IsCounted(members) ? $"in the model, people can join only a body of ordinary members, and {Name(members)} is not one"
        : !_admitting.Contains(members) ? $"nobody joins {Name(members)}: no clause says who admits"
        : null;

    /// <summary>Terms are counted where they end.</summary>
    public string? NoTerms(OrganId organ) =>
        Charter[organ].Term == Term.AtPleasure && !_ending.Contains(organ)
            ? $"seats of {Name(organ)} can be taken away at any time, so no term ends"
            : null;

    /// <summary>Whether the members of an organ are counted and hold no seats.</summary>
    public bool IsCounted(OrganId organ) => Charter[organ].Count is not null;

    /// <summary>The name of an organ.</summary>
    public string Name(OrganId organ) => Charter[organ].Name;

    private string Names(IEnumerable<OrganId> organs) => string.Join(", ", organs.Distinct().Select(Name));

    private void Fillings(Charter charter)
    {
        foreach (var (name, _, provision) in charter.Provisions)
        {
            if (provision is not SelectionRule rule)
                continue;
            foreach (var organ in rule.Fills)
            {
                var key = (organ, rule.OnlyVacancies);
                if (!_filling.TryGetValue(key, out var first) || (rule.Electors is not null && first.Rule.Electors is null))
                    _filling[key] = (rule, name);
            }
        }
    }
}
