namespace Apparat.Vocabulary;

/// <summary>A party to expected-utility bargaining (Bueno de Mesquita 1994). Capability is their power; salience is how much they care.</summary>
[Sentence(
    "{person} bargains/bargain over {issue} with capability {capability} and salience {salience}",
    Example = "Anna bargains over Market or plan with capability 20% and salience 90%"
)]
internal sealed record BargainsOver(PersonId Person, IssueId Issue, Ratio Capability, Ratio Salience) : Participation
{
    // Everyone takes a side between every two others, so a round costs the cube of their number.
    private const int MostParties = 100;

    public override string Forum(Scenario scenario) => $"bargaining over {scenario.Issues[Issue.Index].Name}";

    public override IEnumerable<PersonId> People() => [Person];

    public override bool Replaces(Word other) => base.Replaces(other) && ((BargainsOver)other).Issue == Issue;

    public override Discussion Open(Scenario scenario, IReadOnlyList<Participation> sentences) =>
        new ExpectedUtilityBargaining(Issue, [.. sentences.Cast<BargainsOver>()]);

    public override IEnumerable<(string What, string Repair)> Faults(Scenario scenario, IReadOnlyList<Participation> sentences) =>
        sentences.Count <= MostParties
            ? []
            :
            [
                (
                    $"{sentences.Count} people are {Forum(scenario)}; at most {MostParties} can.",
                    "Let one person stand for a group that thinks alike."
                ),
            ];
}
