namespace Apparat.Vocabulary;

/// <summary>A person has a seat in a body.</summary>
[Sentence("X sits in {organ}", Example = "X sits in Board")]
internal sealed record Sits(OrganId Organ) : Condition
{
    public override OrganId? OnRecord => Organ;

    public override string Say(Charter charter, string who)
    {
        var organ = charter[Organ];
        return organ.IsOffice || organ.Seats == 1 ? $"{who} is {organ.NameInText}" : $"{who} has a seat in {organ.NameInText}";
    }

    public override bool Holds(WorldView now, PersonId x) => now.Sits(x, Organ);
}
