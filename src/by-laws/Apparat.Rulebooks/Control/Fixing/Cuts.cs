namespace Apparat.Rulebooks;

/// <summary>The changes that are worth trying against a chain or a route, the best first.</summary>
internal static class Cuts
{
    /// <summary>To limit a power is less than to move an election. Of the elections, that by the fewest people is the one to hand over.</summary>
    public static IEnumerable<Safeguard> OfChain(Organisation rules) =>
        from link in rules.Chain.Links
        where !rules.Book.IsElectorate(link.From)
        let isOnLine = rules.Chain.MainLine.Contains(link)
        let namesOwnHeir = link.From == link.To && link.To != BodyIds.Board
        // Without members, the cure on offer gives outsiders the seats of the governing body.
        let isBesideCure = Counterweight.In(rules).IsIndependent && link is not { Kind: LinkKind.Chooses, To: BodyIds.Board }
        orderby namesOwnHeir, !isOnLine, isBesideCure, link.Kind == LinkKind.Chooses, rules[link.From].HasSize
            ? rules[link.From].Size
            : int.MaxValue
        select Of(link);

    /// <summary>The last step is the nearest to control, so it is closed first.</summary>
    public static IEnumerable<Safeguard> OfRoute(Route route, Organisation rules) =>
        route.Group.AreNew
            ? [new(SafeguardKind.WaitingPeriod) { Clause = rules.OpenDoor?.Sources.FirstOrDefault() }]
            : from act in route.Acts.Reverse()
            let cut = Of(act)
            where cut is not null
            select cut with
            {
                Clause = act.Clause,
            };

    /// <summary>The change that takes one link away.</summary>
    public static Safeguard Of(Link link)
    {
        Safeguard cut = link.Kind switch
        {
            LinkKind.Chooses => new(SafeguardKind.Elect, link.To, link.From),
            LinkKind.Nominates => new(SafeguardKind.OpenNominations, BallotOf(link.Rows[0], link.To)),
            LinkKind.Vets => new(SafeguardKind.VetOnlyForCause, BallotOf(link.Rows[0], link.To)),
            LinkKind.Replaces => new(SafeguardKind.RemoveOnlyForCause, link.To),
            _ => new(SafeguardKind.Appeal, link.To),
        };
        var expulsion = link.Rows.FirstOrDefault(row => row.Id == RuleIds.On(RuleIds.Expel, link.To));
        return cut with { Clause = (expulsion?.Sources ?? link.Sources).FirstOrDefault() };
    }

    private static Safeguard? Of(Act act) =>
        act.Kind switch
        {
            ActKind.Amend => new(SafeguardKind.ConsentToAmend),
            ActKind.Add => new(SafeguardKind.ConsentToAdd),
            ActKind.Remove => new(SafeguardKind.RemoveOnlyForCause, act.Target),
            ActKind.Expel => new(SafeguardKind.Appeal, BodyIds.Members),
            ActKind.Nominate => new(SafeguardKind.OpenNominations, BallotOf(act.Decision.Power, act.Target)),
            ActKind.Vet => new(SafeguardKind.VetOnlyForCause, BallotOf(act.Decision.Power, act.Target)),
            ActKind.Elect when act.Target == BodyIds.Board => new(SafeguardKind.Elect, act.Target, act.Vote.Body.Id),
            _ => null,
        };

    // The chair may stand on the board's ballot.
    private static string BallotOf(Row power, string body) => power.Id is RuleIds.Nominate or RuleIds.Vet ? BodyIds.Board : body;
}
