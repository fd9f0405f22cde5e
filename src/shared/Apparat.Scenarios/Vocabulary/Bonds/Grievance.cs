namespace Apparat.Vocabulary;

/// <summary>People who are attacked resent the leaders behind it, whether or not the motion passes.</summary>
[Standard]
[Sentence("attacks are resented", Example = "attacks are resented")]
internal sealed record Grievance : Bond
{
    /// <summary>Hostility of the target toward the sponsor.</summary>
    public Parameter Resentment { get; init; } =
        new("grievance", new Fixed(0.25), "hostility", "hostility an attack leaves in its target", "declared");

    public override void After(in Deed deed, Ties ties)
    {
        if (deed.Kind == DeedKind.Attacked)
            ties.Resent(deed.Person, deed.Maker, ties.Now[Resentment]);
    }
}
