namespace Apparat.Vocabulary;

/// <summary>
/// A leader with as many supporters as all rivals together asks old members to retire, unless they owe their seat to that leader.
/// This needs no offence, but the vote of a body that may dismiss them, and it is moved only if it is likely to pass.
/// They then leave all their posts. Only a day of birth makes somebody old.
/// </summary>
[Sentence("the old are pensioned off", Example = "the old are pensioned off")]
internal sealed record Pensioning : AgeRule
{
    /// <summary>Bodies that have an age limit mostly put it between 65 and 75.</summary>
    public Parameter Age { get; init; } =
        new("pension_age", new Uniform(65, 75), "years", "the age from which somebody can be pensioned off", "declared");

    /// <summary>A wait of one to four years, so that a leader gets round to it within one term of office.</summary>
    public Parameter Rate { get; init; } =
        new("pensioning", new Uniform(0.02, 0.1), "probability a month", "how soon an old member is asked to retire", "declared")
        {
            Accrues = Accrual.Share,
        };

    public override double ChanceOfPension(Situation now, double age) => age >= now[Age] ? now[Rate] : 0;
}
