namespace Apparat.Model.Effects;

/// <summary>Whether a person qualifies for a seat of a body.</summary>
public delegate bool SeatTest(WorldView now, PersonId person, OrganId organ);

/// <summary>Who may take a seat of some bodies, and who may keep it when a term ends; everybody keeps it if no test is given.</summary>
public sealed record Qualification(ImmutableArray<OrganId> Organs, SeatTest MayTake, SeatTest? MayKeep = null) : IEffect
{
    /// <summary>Whether it applies to people who hold no seat anywhere.</summary>
    public bool BindsTheUnseated { get; init; } = true;

    /// <summary>Whether it applies to people without a name, whose past is unknown.</summary>
    public bool BindsTheUnnamed { get; init; } = true;
}

/// <summary>Taking a seat of one of these bodies can cost a person the seat in another.</summary>
internal sealed record SeatGivenUp(ImmutableArray<OrganId> Organs, Func<WorldView, PersonId, OrganId, OrganId?> Of) : IEffect;

/// <summary>Leaving a body costs a person these posts too.</summary>
internal sealed record DependentPosts(OrganId Body, ImmutableArray<OrganId> Posts) : IEffect;

/// <summary>The engine must remember who has served in a body, and for how many terms.</summary>
internal sealed record ServiceRecord(OrganId Organ) : IEffect;

/// <summary>A term that was begun late counts only from some length on.</summary>
internal sealed record PartialTerms(OrganId Organ, Func<WorldView, OrganId, Period?> Shortest) : IEffect;

/// <summary>New members wait for their vote.</summary>
internal sealed record VotingWait(OrganId Members, Period Length) : IEffect;

/// <summary>Members who stay away may have others vote for them.</summary>
internal sealed record ProxyVoting(OrganId Members, Func<WorldView, OrganId, ProxyTerms?> Terms) : IEffect;

/// <summary>The members of a body attend without a vote.</summary>
internal sealed record NoVote(OrganId Members) : IEffect;

/// <summary>If the holder of an office is chosen for a title, it goes to one of their clients.</summary>
internal sealed record TitleForClient(OrganId Office, OrganId Title) : IEffect;

/// <summary>Nobody raises an issue before a day.</summary>
internal sealed record IssueOpening(IssueId Issue, DateOnly Day) : IEffect;
