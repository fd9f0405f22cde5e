namespace Apparat.Simulation;

/// <summary>Who is suspended, and until when.</summary>
internal sealed class Suspensions(CompiledScenario compiled, Clock clock, Population population)
{
    private const int Never = int.MaxValue;
    private readonly (int Person, int Until)[] _suspended = new (int, int)[compiled.People + compiled.Cadres];
    private int _count;

    public void Reset() => _count = 0;

    /// <summary>Notes until when a person is suspended; for good without a length.</summary>
    public void Begin(int person, Period? length) =>
        _suspended[_count++] = (person, length is { } l ? compiled.Scenario.Calendar.AfterDays(new Turn(clock.Turn), l.Days).Index : Never);

    /// <summary>Those whose time is over act again.</summary>
    public void Lift(WorldEdit edit)
    {
        for (var i = 0; i < _count; i++)
        {
            var (person, until) = _suspended[i];
            if (population.Standing[person] == Standing.Suspended && until > clock.Turn)
                continue;
            _suspended[i--] = _suspended[--_count];
            if (population.Standing[person] == Standing.Suspended)
                edit.Stand(new PersonId(person), Standing.Member);
        }
    }
}
