namespace Apparat.Vocabulary;

/// <summary>
/// The part of a body's members who are mainly loyal to the contender, the contender included. Their loyalty must be at least as strong as the
/// parameter weakest_tie. Delegates are those of the last meeting; before the first, the part is 0.
/// </summary>
[Sentence("patronage of each contender in {organ}", Example = "patronage of each contender in Council")]
internal sealed record Patronage(OrganId Organ) : Measure
{
    public override string Name => About.Length == 0 ? "patronage" : $"patronage_in_{About}";

    public override string Unit => "share of members";

    public override (double Low, double High) Range => (0, 1);

    public override string Meaning => "part of the members who support the contender";

    public override string Source => "rigby1981";

    public override double Value(WorldView now, PersonId x)
    {
        Span<double> value = [0];
        Values(now, [x], value);
        return value[0];
    }

    public override void Values(WorldView now, ReadOnlySpan<PersonId> contenders, Span<double> into)
    {
        into.Clear();
        var members = 0;
        foreach (var holder in now.Holders(Organ))
        {
            if (holder.IsNone)
                continue;
            members++;
            var patron = now.Patron(holder);
            for (var k = 0; k < contenders.Length && !patron.IsNone; k++)
                into[k] += contenders[k] == patron ? 1 : 0;
        }
        for (var k = 0; k < contenders.Length; k++)
        {
            var counted = now.CountedMembers(contenders[k], Organ);
            into[k] = (into[k] + counted.Supporters) / Math.Max(1, members + counted.All);
        }
    }
}
