namespace Apparat.Simulation;

/// <summary>The voting members of the body on whose floor something is, and how many votes its decisions need.</summary>
internal sealed class AssembledVoters(
    CompiledScenario compiled,
    ChangeCounters revision,
    Clock clock,
    RandomDraws draws,
    ProvisionCompliance compliance,
    Population population,
    SeatTable seats,
    ElectorClasses electorClasses,
    OrdinaryMemberCounts rolls,
    Func<int, VoterTable> newVoters
)
{
    private static readonly Purpose TurnUp = Purpose.Of("turn up");

    private readonly int[] _all = new int[compiled.HeadCount + 1];
    private readonly (NoVote Limit, int Provision)[][] _withoutVote = compiled.LimitsBy<NoVote>(n => [n.Members]);
    private (int Seating, int Turn) _gatheredIn = (-1, -1);
    private bool _everyone;
    private int _without = -1;
    private int _tiesOf;

    /// <summary>The organ whose members are gathered; -1 before any are.</summary>
    public int Organ { get; private set; } = -1;

    /// <summary>Those who are there and may vote.</summary>
    public VoterTable Voters { get; } = newVoters(compiled.Seats + compiled.Classes);

    /// <summary>Those for whom words work out motives and criteria now: these voters, or for a moment somebody else.</summary>
    public VoterTable Deciding
    {
        get => field ?? Voters;
        set;
    }

    /// <summary>How many might vote, those who stay away included.</summary>
    public int Entitled { get; private set; }

    /// <summary>How many are present but cast no vote.</summary>
    public int Abstaining { get; private set; }

    public void Reset() => Organ = -1;

    /// <summary>Takes a person out of the voters until they are gathered again; false if the person is not among them.</summary>
    public bool Abstain(PersonId person)
    {
        if (Voters.PlaceOf(person.Index) is not (>= 0 and var place))
            return false;
        Voters.RemoveAt(place);
        Abstaining++;
        _gatheredIn = (-1, -1);
        return true;
    }

    /// <summary>Gathers those of an organ; who they are is kept until seats change, what is known of their ties until ties change.</summary>
    /// <param name="everyone">Whether those who would stay away from a meeting are asked as well.</param>
    /// <param name="without">Somebody who has no vote this time; -1 for nobody.</param>
    public ReadOnlySpan<PersonId> Gather(int organ, bool everyone = false, int without = -1)
    {
        organ = compiled.WhoMeets(organ);
        // Members who are counted are gathered first: whom they follow is told to the ties.
        if (compiled.CountSlot[organ] >= 0)
            rolls.Assemble(organ);
        if (Organ == organ && _everyone == everyone && _without == without && _gatheredIn == (revision.Seating, clock.Turn))
        {
            if (_tiesOf != revision.Minds)
                Voters.TiesChanged();
            _tiesOf = revision.Minds;
            return Voters.People;
        }
        (Organ, _everyone, _gatheredIn, _tiesOf) = (organ, everyone, (revision.Seating, clock.Turn), revision.Minds);
        _without = without;
        Voters.Clear();
        Entitled = Abstaining = 0;
        if (compiled.Organs[organ].Counted || compiled.CountSlot[organ] >= 0)
            GatherClasses(organ);
        else if (compiled.Joins[organ] is { Length: > 0 } joined)
            GatherParts(joined);
        else
            GatherSeats(organ, []);
        Voters.SeatsChanged();
        return Voters.People;
    }

    private void GatherClasses(int organ)
    {
        var free = compiled.HeadCount + 1;
        var at = compiled.ClassOffset[organ];
        var counts = electorClasses.Counts(organ);
        if (_everyone && rolls.Is(organ))
        {
            rolls.All(organ, _all);
            counts = _all;
            at += free;
        }
        for (var k = 0; k < counts.Length; k++)
        {
            if (counts[k] > 0)
                Voters.Add(at + k, counts[k]);
        }
        Entitled = compiled.CountSlot[organ] >= 0 ? rolls.Entitled(organ) : Voters.Present;
    }

    private void GatherParts(int[] joined)
    {
        Span<int> voting = stackalloc int[joined.Length];
        var n = 0;
        foreach (var part in joined)
        {
            if (GatherSeats(part, voting[..n]))
                voting[n++] = part;
        }
    }

    // Anyone who sits in several parts of a joint meeting has one vote. False if the members have none.
    private bool GatherSeats(int organ, ReadOnlySpan<int> before)
    {
        foreach (var (_, provision) in _withoutVote[organ])
        {
            if (compliance.Decides(provision, compiled.Organs[organ].Key))
                return false;
        }
        var allCome = _everyone || compiled.TurnoutSlot[organ] < 0;
        foreach (var person in seats.HoldersOf(organ))
        {
            if (person < 0 || person == _without || !population.IsActive(person) || SitsInAny(person, before))
                continue;
            Entitled++;
            if (allCome || IsThere(person, organ))
                Voters.Add(person, 1);
        }
        return true;
    }

    private bool SitsInAny(int person, ReadOnlySpan<int> organs)
    {
        foreach (var organ in organs)
        {
            if (seats.Sits(person, organ))
                return true;
        }
        return false;
    }

    /// <summary>How many votes a decision of theirs needs.</summary>
    public int Needed(in Decision by) =>
        by.Majority.Needed(
            by.Majority.Base switch
            {
                MajorityBase.Seats => Math.Max(
                    rolls.SizeOf(by.Body.Index) - (_without >= 0 && seats.Sits(_without, Organ) ? 1 : 0),
                    Entitled
                ),
                MajorityBase.Members => Entitled,
                MajorityBase.Present => Voters.Present + Abstaining,
                _ => Voters.Present,
            }
        );

    /// <summary>Whether a person is there when an organ in which they sit meets this month.</summary>
    public bool IsThere(int person, int organ) =>
        compiled.TurnoutSlot[organ] is not (>= 0 and var slot)
        || draws.Chance.Unit(TurnUp, compiled.PersonKey[person], clock.Moment, compiled.Organs[organ].Key) < draws.Values[slot];
}
