namespace Apparat.Vocabulary;

/// <summary>The part of a body's seats still held by the same people as on the first day. It is the same for every contender.</summary>
[Sentence("continuity of {organ}", Example = "continuity of Council")]
internal sealed record ContinuityOf(OrganId Organ) : Measure
{
    public override string Name => About.Length == 0 ? "continuity" : $"continuity_of_{About}";

    public override string Unit => "share of seats";

    public override (double Low, double High) Range => (0, 1);

    public override string Meaning => "part of the seats held by those who have sat there since the first day";

    public override string Source => "recorded-continuity";

    public override OrganId? OnRecord => Organ;

    public override bool IsOfNobody => true;

    public override double Value(WorldView now, PersonId x)
    {
        var holders = now.Holders(Organ);
        var kept = 0;
        foreach (var holder in holders)
            kept += !holder.IsNone && now.Since(holder, Organ) is { Index: 0 } ? 1 : 0;
        return holders.IsEmpty ? 0 : (double)kept / holders.Length;
    }
}
