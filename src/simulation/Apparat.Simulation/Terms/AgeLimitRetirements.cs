namespace Apparat.Simulation;

/// <summary>People leave their seats when they reach the age limit.</summary>
internal sealed class AgeLimitRetirements(
    CompiledScenario compiled,
    Clock clock,
    RunJournal journal,
    ProvisionCompliance compliance,
    SeatTable seats,
    SeatEditor seatEditor
)
{
    private readonly (DateOnly Day, int Person, int Organ, CompiledRule Rule)[] _due =
    [
        .. from rule in compiled.InKeyOrder
        from limit in rule.Effects.Own<RetirementAgeNorm>()
        from person in compiled.PeopleByKey
        let born = compiled.Scenario.Cast.People[person].Born
        where born is not null
        select (Anniversary.Of(born.Value, limit.Years), person, limit.Organ.Index, rule),
    ];

    /// <summary>Whether anybody can reach an age limit.</summary>
    public bool IsUsed => _due.Length > 0;

    public void Run()
    {
        foreach (var (day, person, organ, rule) in _due)
        {
            if (clock.IsReplaying || day > clock.Today || seats.SeatOf(person, organ) is not (>= 0 and var seat))
                continue;
            // Whether the limit is enforced is decided once for a person, not every month.
            if (!compliance.Decides(rule.Provision, compiled.PersonKey[person], since: 0))
                continue;
            journal.Means = rule.Clause;
            seatEditor.Empty(seat);
            journal.Means = default;
        }
    }
}
