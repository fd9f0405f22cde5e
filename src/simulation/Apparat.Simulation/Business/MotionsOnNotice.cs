namespace Apparat.Simulation;

/// <summary>Motions of which notice was given, or for which enough members have signed: each waits for its meeting, and lapses if it has no object then.</summary>
internal sealed class MotionsOnNotice(
    CompiledScenario compiled,
    Clock clock,
    RunJournal journal,
    ProvisionCompliance compliance,
    Population population,
    MeetingSchedule sittings,
    MotionVoteRunner floor,
    MeetingConvener convocation,
    MotionMenu menu
)
{
    private const int Most = 64;
    private readonly PendingMotion[] _items = new PendingMotion[Most];
    private int _count;

    public void Reset() => _count = 0;

    /// <summary>How many days' notice a motion of a power must be given; 0 if none, or if the tail that asks for it does not decide this time.</summary>
    public int NoticeOf(PowerEffects? power, ulong use)
    {
        foreach (var (notice, tail) in power?.Notices ?? [])
        {
            if (compliance.Decides(tail, use))
                return notice.Days;
        }
        return 0;
    }

    /// <summary>Puts a motion to the vote, or where notice must be given down for later; false if it was put and lost.</summary>
    public bool PutNowOrLater(in Move move, PowerEffects? power)
    {
        var days = NoticeOf(power, compiled.ContentKey(move));
        if (days == 0)
            return floor.PutToVote(move, power);
        if (!Has(compiled.ContentKey(move)))
            PutDown(move, power!, days, called: false);
        return true;
    }

    /// <summary>Puts a motion down for the first meeting of its body after some days; if need be a meeting is called for it.</summary>
    public void PutDown(in Move move, PowerEffects power, int days, bool called)
    {
        if (_count == Most)
            return;
        var earliest = compiled.Scenario.Calendar.AfterDays(new Turn(clock.Turn), days).Index;
        _items[_count++] = new PendingMotion(move, power, compiled.ContentKey(move), earliest, called);
        journal.Note(FingerprintEventKind.PutDown, compiled.ContentKey(move), (ulong)earliest);
    }

    /// <summary>Whether a motion is put down already.</summary>
    public bool Has(ulong content)
    {
        foreach (var item in _items.AsSpan(0, _count))
        {
            if (item.Content == content)
                return true;
        }
        return false;
    }

    /// <summary>Calls the meetings that are due for what is put down.</summary>
    public void CallMeetings()
    {
        foreach (var item in _items.AsSpan(0, _count))
        {
            if (item.Called && item.Earliest == clock.Turn && !sittings.Meets(item.Move.By.Body))
                convocation.CallSpecially(item.Move.By.Body.Index);
        }
    }

    /// <summary>Takes off the next motion whose meeting is held; false if there is none left this turn. Those without an object lapse.</summary>
    public bool Next(out Move move, out PowerEffects? power)
    {
        for (var i = 0; i < _count; i++)
        {
            var item = _items[i];
            var sponsor = item.Move.Sponsor;
            var gone = sponsor.IsNone || !population.IsActive(sponsor.Index);
            if (!gone && (item.Earliest > clock.Turn || !sittings.Meets(item.Move.By.Body)))
                continue;
            _items[i--] = _items[--_count];
            if (!gone && HasObject(item, out move, out power))
                return true;
        }
        (move, power) = (default, null);
        return false;
    }

    // Its mover could move it today.
    private bool HasObject(in PendingMotion item, out Move move, out PowerEffects? power)
    {
        menu.Open(item.Move.Sponsor);
        menu.Ask(item.Power, item.Move.Clause, item.Move.Rule);
        return menu.Find(item.Content, out move, out power);
    }

    private readonly record struct PendingMotion(Move Move, PowerEffects Power, ulong Content, int Earliest, bool Called);
}
