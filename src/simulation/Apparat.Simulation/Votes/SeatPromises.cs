namespace Apparat.Simulation;

/// <summary>
/// Votes bought with seats. The mover of a motion promises expected vacancies to those nearest to saying yes, until a win is likely
/// enough or no seats are left. Promises are kept or broken, and remembered.
/// </summary>
internal sealed class SeatPromises(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    RunJournal journal,
    ProvisionCompliance compliance,
    Population population,
    SeatTable seats,
    ActingOfficerResolver officers,
    TieEditor tieBook,
    SeatEditor seatEditor,
    AssembledVoters gathering,
    MotionForecastAndTally tally,
    RunEligibility eligibility,
    CandidateFinder candidates,
    Situation scene
)
{
    private const int Most = 64;
    private static readonly Purpose Keeping = Purpose.Of("promise kept");
    private readonly Promise[] _open = new Promise[Most];

    // How many of an organ's empty seats have been given to others than they were promised to.
    private readonly int[] _denied = new int[compiled.Organs.Length];
    private readonly Motive? _terms = Array.Find(compiled.Motives, m => m.Bargain(scene) is not null);
    private int _count;
    private Bargain _bargain;

    public void Reset() => _count = 0;

    /// <summary>Buys votes for a motion that has just been weighed, and weighs it again; P(carried).</summary>
    public double Buy(in Move move, PowerEffects? power, double carried)
    {
        if (_terms?.Bargain(scene) is not { } bargain || move.Sponsor.IsNone || compiled.Organs[move.By.Body.Index].Counted)
            return carried;
        _bargain = bargain;
        var bought = false;
        foreach (var influence in compiled.Influences)
        {
            if (
                influence.Hold != Hold.Fill
                || officers.ActorOf(influence.From) != move.Sponsor.Index
                || compiled.Organs[influence.To].Counted
            )
                continue;
            var left = InGift(influence, move.Sponsor);
            for (; left > 0 && carried < bargain.Until; left--)
            {
                var voter = tally.NearestToYes(move, influence.To);
                if (voter < 0 || _count == Most)
                    break;
                bought = true;
                compliance.Use(influence.Provision);
                gathering.Voters.Promises[voter] = compiled.Rank[influence.To];
                var to = gathering.Voters[voter];
                _open[_count++] = new(to, move.Sponsor, influence.To, Within(bargain.Horizon), IsHonest(to, move.Sponsor, influence.To));
                carried = tally.WeighAgain(move, power);
            }
        }
        if (bought)
            journal.Note(FingerprintEventKind.Promised, compiled.PersonKey[move.Sponsor.Index], (ulong)_count);
        return carried;
    }

    /// <summary>
    /// When a seat has fallen vacant that was promised, the promise is kept or broken. It lapses, and nobody resents it, if none did in
    /// time or if the person who gave it may no longer fill the seat.
    /// </summary>
    public void Settle()
    {
        if (_count == 0)
            return;
        Array.Clear(_denied);
        for (var i = 0; i < _count; i++)
        {
            var promise = _open[i];
            var (to, by) = (promise.To.Index, promise.By.Index);
            var open = clock.Turn <= promise.Until && population.IsActive(to) && population.IsActive(by) && !seats.Sits(to, promise.Organ);
            if (open && seats.Vacant[promise.Organ] > _denied[promise.Organ] && CanKeep(promise))
            {
                if (promise.IsHonest)
                    Keep(promise, seats.EmptyIn(promise.Organ));
                else
                    Break(promise);
                open = false;
            }
            if (!open)
                _open[i--] = _open[--_count];
        }
    }

    private void Keep(in Promise promise, int seat)
    {
        journal.Hand = promise.By.Index;
        seatEditor.Place(promise.To, compiled.AsSeat(seat));
        journal.Hand = -1;
        tieBook.Credit(promise.To, promise.By, 1);
    }

    private void Break(in Promise promise)
    {
        _denied[promise.Organ]++;
        tieBook.Resent(promise.To, promise.By, _bargain.Resentment);
    }

    // The last turn in which it can be kept: the next one at least.
    private int Within(double months) =>
        Math.Max(clock.Turn + 1, compiled.Scenario.Calendar.After(new Turn(clock.Turn), (int)months).Index);

    // Seats of an organ that should fall vacant within the horizon, less those already promised.
    private int InGift(in CompiledInfluence influence, PersonId by)
    {
        var slot = compiled.TurnoverSlot[influence.To];
        var leaving = slot < 0 ? 0 : Math.Min(1, draws.Values[slot]);
        var gone = 1.0;
        for (var month = 0; month < (int)_bargain.Horizon; month++)
            gone *= 1 - leaving;
        var left = (int)(
            compliance.ShareNow[influence.Provision] * Math.Min(seats.Size[influence.To], compiled.SeatsOf(influence.To)) * (1 - gone)
        );
        for (var i = 0; i < _count; i++)
            left -= _open[i].By == by && _open[i].Organ == influence.To ? 1 : 0;
        return left;
    }

    // Whether the person who gave it may still fill a seat there, and with that person.
    private bool CanKeep(in Promise promise)
    {
        foreach (var influence in compiled.Holds(Hold.Fill, promise.Organ))
        {
            if (compliance.ShareNow[influence.Provision] <= 0 || officers.ActorOf(influence.From) != promise.By.Index)
                continue;
            var onlyFrom = eligibility.OnlyFrom(compiled.Rules[influence.Rule].Effects, seats.EmptyIn(promise.Organ));
            if (candidates.Eligible(promise.To.Index, promise.Organ, onlyFrom))
                return true;
        }
        return false;
    }

    private bool IsHonest(PersonId to, PersonId by, int organ) =>
        draws.Chance.Happens(
            _bargain.Honesty,
            Keeping,
            compiled.PersonKey[to.Index],
            clock.Moment,
            Key.Mix(compiled.PersonKey[by.Index], compiled.Organs[organ].Key)
        );

    private readonly record struct Promise(PersonId To, PersonId By, int Organ, int Until, bool IsHonest);
}
