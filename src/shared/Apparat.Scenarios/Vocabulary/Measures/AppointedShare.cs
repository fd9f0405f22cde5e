namespace Apparat.Vocabulary;

/// <summary>
/// The part of a body's members who got their seats through the contender since the first day. Vacant seats do not count.
/// </summary>
[Sentence("share of {organ} appointed by each contender", Example = "share of Council appointed by each contender")]
public sealed record AppointedShare(OrganId Organ) : Measure
{
    /// <inheritdoc/>
    public override string Name => About.Length == 0 ? "appointed_share" : $"appointed_share_in_{About}";

    /// <inheritdoc/>
    public override string Unit => "share of members";

    /// <inheritdoc/>
    public override (double Low, double High) Range => (0, 1);

    /// <inheritdoc/>
    public override string Meaning => "part of the members who got their seats through the contender";

    /// <inheritdoc/>
    public override string Source => "scenario";

    /// <inheritdoc/>
    public override double Value(WorldView now, PersonId x) =>
        Math.Min(1, (double)now.AppointeesOf(x, Organ) / Math.Max(1, now.Sitting(Organ)));
}
