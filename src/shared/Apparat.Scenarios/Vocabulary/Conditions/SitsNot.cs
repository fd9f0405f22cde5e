namespace Apparat.Vocabulary;

/// <summary>A person has no seat in a body, whether or not they had one before.</summary>
[Sentence("X does not sit in {organ}", Example = "X does not sit in Board")]
internal sealed record SitsNot(OrganId Organ) : Condition
{
    public override OrganId? OnRecord => Organ;

    public override string Say(Charter charter, string who)
    {
        var organ = charter[Organ];
        return organ.IsOffice || organ.Seats == 1 ? $"{who} is not {organ.NameInText}" : $"{who} has no seat in {organ.NameInText}";
    }

    public override bool Holds(WorldView now, PersonId x) => !now.Sits(x, Organ);
}
