namespace Apparat.Vocabulary;

/// <summary>
/// The holder of an office threatens some of a body's seats, for example by compulsory rotation or a reorganisation. Its members lose
/// loyalty to that person and resent them (Roeder 1993). The event itself takes nobody's seat, and
/// acts only through "betrayal breaks ties".
/// </summary>
[Sentence("{office} puts/put {portion} at risk", Example = "Chair puts one third of Council at risk")]
internal sealed record PutsAtRisk(OrganId Office, Portion Portion) : Happening
{
    /// <summary>How much more a loss counts than a gain (Tversky and Kahneman 1992).</summary>
    public Parameter Aversion { get; init; } =
        new(
            "loss_aversion",
            new LogNormal(2.25, 0.3),
            "ratio",
            "how much more a threatened seat counts than a seat received",
            "weakly informed"
        );

    public override FactKind Kind => FactKind.Recorded;

    // A bond from another assembly may answer threats too.
    public override string? WhyWithoutEffect(Scenario scenario) =>
        scenario.Bonds.Any(bond => bond is Betrayal || bond.GetType().Assembly != typeof(Betrayal).Assembly)
            ? null
            : "Seats at risk cost loyalty only under the behaviour \"betrayal breaks ties\", which this scenario leaves out.";

    public override void Happen(WorldView now, WorldEdit edit)
    {
        if (now.SizeOf(Portion.Of) is > 0 and var size)
            edit.Threaten(Office, Portion.Of, (double)Portion.Quantity.In(size) / size, Aversion);
    }
}
