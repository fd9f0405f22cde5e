namespace Apparat.Vocabulary;

/// <summary>
/// When a faction leader dies or is exiled, part of each supporter's loyalty passes to the leader closest to that supporter in policy. The same
/// part of the ordinary members turns to the leader who was closest to the old one. After a death, part of the old leader's prestige goes to the
/// contenders.
/// </summary>
[Standard]
[Sentence("the followers of the dead follow the nearest", Example = "the followers of the dead follow the nearest")]
internal sealed record Inheritance : Bond
{
    /// <summary>Share of a tie that finds a new head.</summary>
    public Parameter Share { get; init; } =
        new("xi", new Fixed(0.5), "share", "part of the loyalty to a dead faction leader that passes to another", "declared");

    /// <summary>Share of prestige that is shared among the heirs.</summary>
    public Parameter Legacy { get; init; } =
        new("legacy", new Fixed(0.3), "share", "part of a dead faction leader's prestige that passes to the successors", "declared");

    public override void After(in Deed deed, Ties ties)
    {
        if (deed.Kind is not (DeedKind.Died or DeedKind.Exiled))
            return;
        var now = ties.Now;
        var share = now[Share];
        Span<PersonId> heads = stackalloc PersonId[now.Contenders.Length];
        heads = heads[..Remaining(now, deed.Person, heads)];
        foreach (var person in ties.Followers(deed.Person))
        {
            var tie = now.Loyalty(person, deed.Person);
            if (tie <= 0 || person == deed.Person)
                continue;
            var heir = Nearest(now, person, heads);
            ties.Scale(person, deed.Person, 0);
            if (!heir.IsNone)
                ties.Owe(person, heir, share * tie);
        }
        ties.PassLeanings(deed.Person, Nearest(now, deed.Person, heads), share);
        if (deed.Kind == DeedKind.Exiled)
            return;
        var heirs = 0;
        foreach (var contender in now.Contenders)
            heirs += now.IsActive(contender) && contender != deed.Person ? 1 : 0;
        foreach (var contender in now.Contenders)
        {
            if (now.IsActive(contender) && contender != deed.Person)
                ties.Esteem(contender, now[Legacy] * now.TraitOf(deed.Person, Trait.Prestige) / heirs);
        }
    }

    // Whom one may follow instead; how many they are.
    private static int Remaining(Situation now, PersonId dead, Span<PersonId> heads)
    {
        var n = 0;
        foreach (var head in now.Contenders)
        {
            if (head != dead && now.StandingOf(head) is not (Standing.Dead or Standing.Exiled))
                heads[n++] = head;
        }
        return n;
    }

    private static PersonId Nearest(Situation now, PersonId person, ReadOnlySpan<PersonId> heads)
    {
        var own = now.PositionsOf(person);
        var best = PersonId.None;
        var least = double.PositiveInfinity;
        foreach (var head in heads)
        {
            if (head == person)
                continue;
            var his = now.PositionsOf(head);
            var d = 0.0;
            for (var i = 0; i < own.Length; i++)
                d += (own[i] - his[i]) * (own[i] - his[i]);
            if (d < least)
            {
                least = d;
                best = head;
            }
        }
        return best;
    }
}
