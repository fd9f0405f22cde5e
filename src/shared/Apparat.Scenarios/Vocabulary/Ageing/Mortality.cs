namespace Apparat.Vocabulary;

/// <summary>
/// People whose day of birth is known can die in office, the more likely the older they are (Gompertz's law). Nobody dies so while the real
/// seats hold, or if the record says that its deaths are given.
/// </summary>
[Sentence("people die of age", Example = "people die of age")]
internal sealed record Mortality : AgeRule
{
    private const double Sixty = 60;

    /// <summary>From the rate of men in the United States' life table up to twice that, for earlier times and poorer countries.</summary>
    public Parameter AtSixty { get; init; } =
        new("mortality", new Uniform(0.011, 0.022), "deaths a year", "the rate of death at the age of 60", "life-table");

    /// <summary>In that table the rate doubles every nine years or so.</summary>
    public Parameter Doubling { get; init; } =
        new("mortality_doubling", new Uniform(8, 10), "years", "in how many years of age the rate of death doubles", "life-table");

    public override double DeathRate(Situation now, double age) => now[AtSixty] * StableMath.Pow(2, (age - Sixty) / now[Doubling]);
}
