namespace Apparat.Vocabulary;

/// <summary>
/// A person, or a supporter of theirs, has a seat in a body. A supporter is someone whose strongest loyalty is to that person and at least as
/// strong as the parameter weakest_tie. The record knows no loyalties, so there this is never true.
/// </summary>
[Sentence("X or a follower of X sits in {organ}", Example = "X or a follower of X sits in Board")]
internal sealed record FollowerSits(OrganId Organ) : Condition
{
    public override string Say(Charter charter, string who)
    {
        var organ = charter[Organ];
        return organ.IsOffice || organ.Seats == 1
            ? $"{who}, or a follower of theirs, is {organ.NameInText}"
            : $"{who}, or a follower of theirs, has a seat in {organ.NameInText}";
    }

    public override bool Holds(WorldView now, PersonId x)
    {
        foreach (var holder in now.Holders(Organ))
        {
            if (!holder.IsNone && (holder == x || now.Patron(holder) == x))
                return true;
        }
        return false;
    }
}
