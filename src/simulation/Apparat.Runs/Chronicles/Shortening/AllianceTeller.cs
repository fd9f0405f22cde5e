namespace Apparat.Runs;

/// <summary>Tells what is new in the alliances of a run: another target, more allies, or the end of a named alliance.</summary>
internal sealed class AllianceTeller(
    Trace trace,
    ChronicleFocus focus,
    TraceEntryWording phrases,
    ReasonWording reasons,
    LeaderRelations relations,
    NamedAlliance[] named
)
{
    private const int MonthsToSettle = 3;
    private const int MonthsToFight = 24;

    private readonly Calendar _calendar = trace.Scenario.Calendar;
    private readonly ILookup<Turn, TraceEntry> _alliedByTurn = trace.Entries.Where(e => e.Kind == TraceKind.Allied).ToLookup(e => e.Turn);
    private readonly Dictionary<(PersonId Member, PersonId Target), Reason> _whyAgainst = [];
    private readonly HashSet<NamedAlliance> _formed = [];
    private readonly HashSet<NamedAlliance> _ended = [];
    private (PersonId Target, List<PersonId> Members) _latest = (PersonId.None, []);

    /// <summary>All who stand against one target in a month; null if nothing is new.</summary>
    /// <param name="placeInTrace">The place of the entry in the whole trace.</param>
    public ChronicleLine? Tell(MonthOfTrace month, int at, int placeInTrace, ChronicleLine line)
    {
        var (target, turn) = (month.Entries[at].Person, month.Entries[at].Turn);
        var allied = month.Take(at, other => month.Entries[other].Kind == TraceKind.Allied && month.Entries[other].Person == target);
        foreach (var joined in allied.Where(e => e.Why is not null))
            _whyAgainst[(joined.By, target)] = joined.Why!;
        var members = allied.Select(e => e.By).Where(m => !m.IsNone && (!focus.IsBrief || Stays(m, target, line.Day))).ToList();
        var staying = target == _latest.Target ? members.FindAll(_latest.Members.Contains) : [];
        List<PersonId> joining = [.. members.Except(staying)];
        var newEnemies = members.FindAll(member => relations.AddEnmity(member, target));
        relations.AddAllies(members);
        if (members.Count > 0)
            _latest = (target, members);
        line = line with
        {
            Kind = "summary",
            Act = null,
            By = null,
            IsNewFront = newEnemies.Count > 0,
            IsMinor = !joining.Exists(member => !HasFallen(member, placeInTrace) && ComesToBlows(member, target, turn)),
            IsBreak = newEnemies.Exists(enemy => relations.WereAllies(enemy, target)),
            Reason = WhyAgainst(joining.Count > 0 ? joining : members, target, turn),
        };
        if (NameFor(members, target, line.Day) is { } formed && _formed.Add(formed))
            return AsTurningPoint(line).Saying(phrases.Form(formed, members));
        if (joining.Count == 0)
            return null;
        var text = phrases.Stand(joining, staying, target);
        return EndFirst(alliance => alliance.Members.Contains(target) && joining.Exists(alliance.Members.Contains)) is { } split
            ? AsTurningPoint(line).Saying($"{text} That ends {split.Name}.")
            : line.Saying(text);
    }

    /// <summary>An alliance is over once some of its members are condemned, and the others are not.</summary>
    public ChronicleLine WithEndOfAlliance(ChronicleLine line)
    {
        if (line.Aside is not FactionCharge { Members: var condemned })
            return line;
        var split = EndFirst(alliance => alliance.Members.Any(condemned.Contains) && !alliance.Members.All(condemned.Contains));
        return split is null ? line : line with { Text = $"{line.Text} That ends {split.Name}.", IsBreak = true };
    }

    private static ChronicleLine AsTurningPoint(ChronicleLine line) => line with { IsNewFront = true, IsBreak = true, IsMinor = false };

    private NamedAlliance? EndFirst(Func<NamedAlliance, bool> isSplit)
    {
        var split = _formed.Except(_ended).FirstOrDefault(isSplit);
        if (split is not null)
            _ended.Add(split);
        return split;
    }

    // A name fits only while no other named group stands in the same alliance.
    private NamedAlliance? NameFor(List<PersonId> members, PersonId target, DateOnly day)
    {
        var groups = named.Where(group => group.Target == target && group.Members.Any(members.Contains)).ToList();
        return groups is [var only] && only.From <= day && day <= only.Until && only.Members.All(members.Contains) ? only : null;
    }

    private string? WhyAgainst(List<PersonId> members, PersonId target, Turn turn)
    {
        var known = members.FindAll(member => _whyAgainst.ContainsKey((member, target)));
        return known.Count == 0 ? null : reasons.OfSides(known.ConvertAll(member => (member, _whyAgainst[(member, target)])), target, turn);
    }

    private bool HasFallen(PersonId leader, int placeInTrace) =>
        trace
            .Entries.Take(placeInTrace)
            .LastOrDefault(e => e.Person == leader && e.Organ == focus.Prize && e.Kind is TraceKind.Placed or TraceKind.Left)
            .Kind == TraceKind.Left;

    // Whether one of the two goes on to move against the other, or to back such a motion, and a seat is at stake.
    private bool ComesToBlows(PersonId member, PersonId target, Turn from) =>
        trace.Entries.Any(e =>
            e.Turn.Index >= from.Index
            && e.Turn.Index <= _calendar.After(from, MonthsToFight).Index
            && e.Move.Position == 0
            && (ReasonWording.IsAttack(e, member, target) || ReasonWording.IsAttack(e, target, member))
        );

    private bool Stays(PersonId member, PersonId target, DateOnly from) =>
        _alliedByTurn
            .Last(turn => _calendar.FirstDayOf(turn.Key) <= from.AddMonths(MonthsToSettle))
            .Any(e => e.Person == target && e.By == member);
}
