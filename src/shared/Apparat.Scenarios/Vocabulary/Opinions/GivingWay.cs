namespace Apparat.Vocabulary;

/// <summary>People move towards the views of respected people, but stay close to where they began (Friedkin and Johnsen 1999).</summary>
[Sentence("positions give way to those of the esteemed", Example = "positions give way to those of the esteemed")]
internal sealed record GivingWay : OpinionRule
{
    private const int Most = 1024;

    /// <summary>How far all give way; at 0 positions stay.</summary>
    public Parameter Susceptibility { get; init; } =
        new("susceptibility", new Beta(2, 6), "share", "how far positions give way to those of the esteemed", "weakly informed");

    public override void Drift(
        Situation now,
        ReadOnlySpan<PersonId> people,
        ReadOnlySpan<double> esteem,
        Span<double> first,
        Span<double> positions
    )
    {
        if (now[Susceptibility] is not (> 0 and var susceptibility))
            return;
        // A step a month; of a part of a month, that part of the way.
        var steps = (int)now.Months;
        if (steps > 0)
            FriedkinJohnsen.StepTogether(esteem, susceptibility, first, positions, steps);
        if (now.Months - steps is not (> 0 and var part))
            return;
        Span<double> before = positions.Length <= Most ? stackalloc double[positions.Length] : new double[positions.Length];
        positions.CopyTo(before);
        FriedkinJohnsen.StepTogether(esteem, susceptibility, first, positions);
        for (var i = 0; i < positions.Length; i++)
            positions[i] = before[i] + (part * (positions[i] - before[i]));
    }
}
