namespace Apparat.Vocabulary;

/// <summary>
/// A person leads a body, and the others there can no longer threaten them. A successful challenge would give the others the leader's share of
/// power, and a failed one would cost them their own; on average they would lose (Svolik 2012, with shares that follow control of the decisive
/// body). The first day from which this stays true is the month in which the person became established.
/// </summary>
[Sentence("X is established in {organ}", Example = "X is established in Council")]
internal sealed record IsEstablished(OrganId Organ) : Condition
{
    public override string Say(Charter charter, string who) =>
        $"{who} leads {charter[Organ].NameInText} and can no longer be challenged there";

    public override bool AsksExposure => true;

    public override bool Holds(WorldView now, PersonId x)
    {
        if (!now.IsActive(x) || !now.Sits(x, Organ))
            return false;
        var control = now.FollowingOf(x);
        var alone = true;
        foreach (var other in now.Heads)
        {
            if (other == x || !now.IsAlive(other) || !now.Sits(other, Organ))
                continue;
            if (now.FollowingOf(other) >= control)
                return false;
            alone = false;
        }
        return alone || now.Exposure(x) < 1 - control;
    }
}
