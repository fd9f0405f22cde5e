namespace Apparat.Simulation;

/// <summary>A chief has old members pensioned off, at the next meeting of a body that may dismiss them from their highest seat.</summary>
internal sealed class Pensions(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    RunJournal journal,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    Population population,
    SeatTable seats,
    MeetingSchedule sittings,
    AllianceState blocs,
    Ages ages,
    SeatEditor seatEditor,
    CandidateFinder candidates,
    MotionVoteRunner floor,
    Situation scene
)
{
    private const double StatusQuoBias = -0.5;
    private static readonly Purpose Asking = Purpose.Of("asked to retire");

    // Those whose pension waits for a meeting.
    private readonly bool[] _isDue = new bool[compiled.People];

    private PowerEffects Pensioning => field ??= new(new Pension(compiled.Scenario.Charter.Organs));

    public void Reset() => Array.Clear(_isDue);

    public void Run()
    {
        if (clock.IsReplaying || compiled.Contenders == 0)
            return;
        foreach (var person in ages.Known)
        {
            _isDue[person] = seats.Of(person).Length > 0 && (_isDue[person] || ComesDue(person));
            if (!_isDue[person])
                continue;
            var seat = HighestSeat(person);
            if (DismissalNow(compiled.SeatOrgan[seat]) is not { } dismissal)
                continue;
            _isDue[person] = false;
            Move(new PersonId(person), seat, dismissal);
        }
    }

    private bool ComesDue(int person)
    {
        var chance = 0.0;
        foreach (var rule in compiled.Scenario.Ageing)
            chance = Math.Max(chance, rule.ChanceOfPension(scene, ages.Of(person)));
        return chance > 0 && draws.Chance.Happens(chance, Asking, compiled.PersonKey[person], clock.Moment);
    }

    // A body comes before the office that heads it.
    private int HighestSeat(int person)
    {
        var highest = seats.Of(person)[0];
        foreach (var seat in seats.Of(person))
        {
            if (Height(seat).CompareTo(Height(highest)) > 0)
                highest = seat;
        }
        return highest;

        (double Rank, bool IsBody, ulong Key) Height(int seat) =>
            (compiled.Rank[compiled.SeatOrgan[seat]], !compiled.Organs[compiled.SeatOrgan[seat]].IsOffice, compiled.SeatKey[seat]);
    }

    // A rule by which a body that meets now may dismiss the members of an organ.
    private CompiledRule? DismissalNow(int organ)
    {
        foreach (var hold in compiled.Holds(Hold.Remove, organ))
        {
            if (
                compiled.Rules[hold.Rule] is { Power: not null } rule
                && rulebook.IsInForce(hold.Rule)
                && !compiled.Organs[hold.From].IsOffice
                && sittings.Meets(new OrganId(hold.From))
                && compliance.Decides(hold.Provision, compiled.Organs[hold.From].Key)
            )
                return rule;
        }
        return null;
    }

    private void Move(PersonId elder, int seat, CompiledRule dismissal)
    {
        var (leader, body, organ) = (compiled.Heads[blocs.Strongest], dismissal.Power!.Holder, compiled.SeatOrgan[seat]);
        if (
            elder == leader
            || !blocs.HasChief
            || seatEditor.Appointer[seat] == leader.Index
            || !population.IsActive(leader.Index)
            || !scene.Belongs(leader, body)
        )
            return;
        var motion = new Move(dismissal.Clause, dismissal.Number, leader, elder, organ, 0, compliance.DecisionOf(dismissal.Power, body))
        {
            Bias = StatusQuoBias,
        };
        journal.Watcher?.Prompts(motion, new(CauseKind.Age, elder, (int)ages.Of(elder.Index)));
        if (!floor.IsPointless(motion) && floor.Weigh(motion, Pensioning) >= 0.5 && floor.PutToVote(motion, Pensioning))
            candidates.Refuse(elder.Index, organ);
    }
}
