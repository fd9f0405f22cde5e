namespace Apparat.Vocabulary;

/// <summary>The contender's average reputation among the members of a body, after what they have heard and suspect.</summary>
[Sentence("esteem of each contender in {organ}", Example = "esteem of each contender in Council")]
internal sealed record EsteemIn(OrganId Organ) : Measure
{
    public override string Name => About.Length == 0 ? "esteem_in" : $"esteem_in_{About}";

    public override string Unit => "share";

    public override (double Low, double High) Range => (0, 1);

    public override string Meaning => "the contender's average reputation among the members";

    public override string Source => "declared";

    public override double Value(WorldView now, PersonId x)
    {
        var sum = 0.0;
        var members = 0;
        foreach (var holder in now.Holders(Organ))
        {
            if (holder.IsNone || holder == x)
                continue;
            members++;
            sum += now.Prestige(holder, x);
        }
        return members == 0 ? 0 : sum / members;
    }
}
