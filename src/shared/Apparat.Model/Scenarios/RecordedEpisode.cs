namespace Apparat.Model;

/// <summary>Events and deeds that really happened and that every run takes as given, unless a change touches what they depend on.</summary>
/// <param name="Name">As it stands in a sentence.</param>
/// <param name="Events">The names of its events.</param>
/// <param name="Deeds">Its deeds.</param>
/// <param name="DependsOn">Names of events, earlier episodes, people, bodies, clauses and parameters.</param>
public sealed record RecordedEpisode(
    string Name,
    ImmutableArray<string> Events,
    ImmutableArray<Intervention> Deeds,
    ImmutableArray<string> DependsOn
);
