namespace Apparat.Vocabulary;

/// <summary>A person has a seat in a body.</summary>
[Sentence("X sits in {organ}", Example = "X sits in Board")]
public sealed record Sits(OrganId Organ) : Condition
{
    /// <inheritdoc/>
    public override OrganId? OnRecord => Organ;

    /// <inheritdoc/>
    public override string Say(Charter charter, string who)
    {
        ArgumentNullException.ThrowIfNull(charter);
        var organ = charter[Organ];
        return organ.IsOffice || organ.Seats == 1 ? $"{who} is {organ.NameInText}" : $"{who} has a seat in {organ.NameInText}";
    }

    /// <inheritdoc/>
    public override bool Holds(WorldView now, PersonId x) => now.Sits(x, Organ);
}
