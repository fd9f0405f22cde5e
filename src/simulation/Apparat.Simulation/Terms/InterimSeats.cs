namespace Apparat.Simulation;

/// <summary>
/// Seats that were filled only until some body meets again. Their holders leave then, unless that body may keep them and does.
/// </summary>
internal sealed class InterimSeats(
    CompiledScenario compiled,
    Clock clock,
    ProvisionCompliance compliance,
    SeatTable seats,
    SeatEditor seatEditor,
    MeetingConvener convocation,
    RunEligibility eligibility
)
{
    private const int None = -1;
    private readonly (int Person, int Until)[] _seats = [.. Enumerable.Repeat((None, None), compiled.Seats)];
    private readonly Decision?[] _keeping = new Decision?[compiled.Seats];
    private bool _any;

    public void Reset()
    {
        if (_any)
            Array.Fill(_seats, (None, None));
        _any = false;
    }

    /// <summary>Seats of an organ have been filled by a rule: its tails may say until when.</summary>
    public void Filled(int organ, CompiledRule rule)
    {
        foreach (var ((until, keeping), tail) in rule.Selection!.Interims)
        {
            if (!compliance.Decides(tail, compiled.Organs[organ].Key))
                continue;
            for (var k = 0; k < seats.In(organ); k++)
            {
                var seat = compiled.SeatOffset[organ] + k;
                if (seats.Holder[seat] is >= 0 and var person && seats.Since[seat] == clock.Turn)
                    (_seats[seat], _keeping[seat], _any) = ((person, until.Index), keeping, true);
            }
        }
    }

    /// <summary>Those whose time is up this turn leave.</summary>
    public void Leave(SeatFiller filler)
    {
        for (var seat = 0; _any && seat < _seats.Length; seat++)
        {
            var (person, until) = _seats[seat];
            if (until == None || seats.Holder[seat] != person || seats.Since[seat] == clock.Turn)
                continue;
            if (!convocation.EndsTerms(new OrganId(until)))
                continue;
            _seats[seat] = (None, None);
            if (
                _keeping[seat] is not { } by
                || !eligibility.MayKeep(person, seat, rule: null)
                || !filler.Agrees(by, compiled.AsSeat(seat), new PersonId(person), rule: null)
            )
                seatEditor.Empty(seat);
        }
    }
}
