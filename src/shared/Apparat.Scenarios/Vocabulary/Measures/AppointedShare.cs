namespace Apparat.Vocabulary;

/// <summary>
/// The part of a body's members who got their seats through the contender since the first day. Vacant seats do not count.
/// </summary>
[Sentence("share of {organ} appointed by each contender", Example = "share of Council appointed by each contender")]
internal sealed record AppointedShare(OrganId Organ) : Measure
{
    public override string Name => About.Length == 0 ? "appointed_share" : $"appointed_share_in_{About}";

    public override string Unit => "share of members";

    public override (double Low, double High) Range => (0, 1);

    public override string Meaning => "part of the members who got their seats through the contender";

    public override string Source => "scenario";

    public override double Value(WorldView now, PersonId x) =>
        Math.Min(1, (double)now.AppointeesOf(x, Organ) / Math.Max(1, now.Sitting(Organ)));
}
