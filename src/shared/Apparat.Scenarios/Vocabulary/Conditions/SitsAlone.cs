namespace Apparat.Vocabulary;

/// <summary>A person has a seat in a body, and no other living contender has one.</summary>
[Sentence("X sits in {organ} and no other living contender does", Example = "X sits in Board and no other living contender does")]
internal sealed record SitsAlone(OrganId Organ) : Condition
{
    public override OrganId? OnRecord => Organ;

    public override string Say(Charter charter, string who) => $"{who} is the last contender left in {charter[Organ].NameInText}";

    public override bool Holds(WorldView now, PersonId x)
    {
        if (!now.IsAlive(x) || !now.Sits(x, Organ))
            return false;
        foreach (var other in now.Contenders)
        {
            if (other != x && now.MayWin(other) && now.IsAlive(other) && now.Sits(other, Organ))
                return false;
        }
        return true;
    }
}
