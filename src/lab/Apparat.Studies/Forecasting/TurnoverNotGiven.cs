namespace Apparat.Studies;

/// <summary>A forecast of seats depends most on how fast people leave, and no standard rate fits both a party and a court.</summary>
internal sealed record TurnoverNotGiven : Caution
{
    public override string Id => "turnover-not-given";

    public override IEnumerable<Warning> Meet(IAnswer answer)
    {
        var years = 1 / (12 * answer.Scenario.PriorOf(answer.Scenario.Pace.Turnover).Mean);
        return answer
            .Scenario.Charter.Organs.Where(o =>
                o is { Turnover: null, YearsServed: null, Seats: > 1, Counted: false, Count: null, Joins.IsEmpty: true, Term.Until: null }
            )
            .GroupBy(o => o.Term == Term.AtPleasure, o => o.Name)
            .Select(bodies => new Warning(
                Id,
                "the bodies",
                $"The scenario does not say how long people stay in {string.Join(", ", bodies)}.",
                bodies.Key
                    ? Invariant($"The model then lets them leave after about {years:0} years.")
                    : "In the model nobody then leaves early, and a term ends for all members on the same day unless a clause staggers it.",
                "Add \"years served: 5..30\" to the body, or a monthly rate such as \"turnover: 0.002..0.006\"."
            ));
    }
}
