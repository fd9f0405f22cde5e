namespace Apparat.Vocabulary;

/// <summary>A person has no seat in a body, whether or not they had one before.</summary>
[Sentence("X does not sit in {organ}", Example = "X does not sit in Board")]
public sealed record SitsNot(OrganId Organ) : Condition
{
    /// <inheritdoc/>
    public override OrganId? OnRecord => Organ;

    /// <inheritdoc/>
    public override string Say(Charter charter, string who)
    {
        ArgumentNullException.ThrowIfNull(charter);
        var organ = charter[Organ];
        return organ.IsOffice || organ.Seats == 1 ? $"{who} is not {organ.NameInText}" : $"{who} has no seat in {organ.NameInText}";
    }

    /// <inheritdoc/>
    public override bool Holds(WorldView now, PersonId x) => !now.Sits(x, Organ);
}
