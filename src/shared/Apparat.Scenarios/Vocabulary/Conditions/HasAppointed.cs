namespace Apparat.Vocabulary;

/// <summary>
/// Enough members of a body got their seats through a person since the first day. A part, such as "a majority of Board" or "four of seven
/// Directors", is a part of all seats, the vacant ones included.
/// </summary>
[Sentence("X has appointed at least {least}", Example = "X has appointed at least 4 Directors")]
[Sentence("X has appointed {least}")]
internal sealed record HasAppointed(Portion Least) : Condition
{
    public override bool Holds(WorldView now, PersonId x) => now.AppointeesOf(x, Least.Of) >= Least.Quantity.In(now.SizeOf(Least.Of));
}
