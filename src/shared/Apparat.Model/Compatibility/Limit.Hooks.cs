namespace Apparat.Model;

// The hooks of version 0.1. Each answers from the effects of the word; LegacyHookAdapter reads those that a word overrides.
public abstract partial record Limit
{
    /// <summary>Whether it can keep somebody who holds no seat anywhere from taking one; it is not asked about them otherwise.</summary>
    public virtual bool BindsTheUnseated => Effect<Qualification>()?.BindsTheUnseated ?? true;

    /// <summary>Whether it can keep somebody without a name, of whom nothing was known before the first day, from taking a seat; the same.</summary>
    public virtual bool BindsTheUnnamed => Effect<Qualification>()?.BindsTheUnnamed ?? true;

    /// <summary>Whether a person may take a seat of an organ.</summary>
    public virtual bool Allows(WorldView now, PersonId person, OrganId organ) =>
        QualificationsFor(organ).All(q => q.MayTake(now, person, organ));

    /// <summary>Whether a person who sits in an organ may stand again when the term ends.</summary>
    public virtual bool Stays(WorldView now, PersonId person, OrganId organ) =>
        QualificationsFor(organ).All(q => q.MayKeep?.Invoke(now, person, organ) ?? true);

    /// <summary>The organ whose seat a person gives up by taking one in another; null if they keep all they have.</summary>
    public virtual OrganId? GivesUp(WorldView now, PersonId person, OrganId taking) => Effect<SeatGivenUp>()?.Of(now, person, taking);

    /// <summary>The organs of which it must be known who has served there and for how many terms; the engine remembers no others.</summary>
    public virtual IEnumerable<OrganId> LooksBackAt => Effects().OfType<ServiceRecord>().Select(r => r.Organ);

    /// <summary>How long anyone who joins a body of ordinary members waits for their vote; null if it makes nobody wait.</summary>
    public virtual Period? WaitIn(OrganId members) => Effects().OfType<VotingWait>().FirstOrDefault(w => w.Members == members)?.Length;

    /// <summary>On what terms those of a body of ordinary members who stay away may have others vote for them; null if they may not.</summary>
    public virtual ProxyTerms? Proxies(WorldView now, OrganId members) => Effect<ProxyVoting>()?.Terms(now, members);

    /// <summary>From what length a term of an organ that was begun in the course of another's counts as a term; null if it counts from the first day.</summary>
    public virtual Period? ShortestTerm(WorldView now, OrganId organ) => Effect<PartialTerms>()?.Shortest(now, organ);

    /// <summary>Whether the members of an organ vote in it.</summary>
    public virtual bool Votes(OrganId organ) => !Effects().Contains(new NoVote(organ));

    private IEnumerable<Qualification> QualificationsFor(OrganId organ) =>
        Effects().OfType<Qualification>().Where(q => q.Organs.Contains(organ));
}
