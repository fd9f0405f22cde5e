namespace Apparat.Vocabulary;

/// <summary>
/// Enough members of a body are mainly loyal to a person, the person included. A part, such as "two thirds of Board", is a part of all seats,
/// the vacant ones included.
/// </summary>
[Sentence("X is supported by at least {least}", Example = "X is supported by at least 4 Directors")]
[Sentence("X is supported by {least}")]
internal sealed record HasSupport(Portion Least) : Condition
{
    public override bool Holds(WorldView now, PersonId x)
    {
        var supporters = 0;
        foreach (var holder in now.Holders(Least.Of))
            supporters += !holder.IsNone && now.Patron(holder) == x ? 1 : 0;
        return supporters >= Least.Quantity.In(now.SizeOf(Least.Of));
    }
}
