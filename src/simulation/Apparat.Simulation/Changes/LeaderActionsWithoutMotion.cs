using System.Runtime.InteropServices;

namespace Apparat.Simulation;

/// <summary>What heads do month by month without a motion.</summary>
internal sealed class LeaderActionsWithoutMotion(
    CompiledScenario compiled,
    DeedTracker deeds,
    FounderAuthority founders,
    Clock clock,
    RandomDraws draws,
    RunJournal journal,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    Population population,
    SeatTable seats,
    ActingOfficerResolver officers,
    LoyaltyTable loyalties,
    MeetingSchedule sittings,
    BranchMembership membership,
    NewMemberCohorts newcomers,
    OrdinaryMemberCounts rolls,
    DocumentStates papers,
    DocumentsHeardInPart hearsay,
    ConflictMemory struggle,
    TieEditor tieBook,
    TenureHazards tenures,
    MotionVoteRunner floor,
    Situation scene
) : Routine
{
    public int Provision { get; set; }

    private static readonly Purpose Leaking = Purpose.Of("leak");
    private static readonly Purpose Recanting = Purpose.Of("recants");
    private static readonly Purpose Offering = Purpose.Of("offers to resign");
    private readonly Resignation _resignation = new();
    private readonly double[] _hazards = new double[compiled.Seats];
    private PowerEffects? _power;
    private ClauseId _clause;
    private int _number;

    private PowerEffects Resigning => field ??= new(_resignation);

    // Part of the month's work that is done this way and not by the reference.
    private double Part { get; set; } = 1;

    /// <summary>Plays the routines of all powers in force, the slow ones last.</summary>
    public void PlayAll()
    {
        foreach (var rule in rulebook.Routines)
            Play(compiled.Rules[rule]);
        foreach (var rule in rulebook.SlowRoutines)
            Play(compiled.Rules[rule]);
    }

    /// <summary>Plays the routine of a power as far as its share goes, and that of its reference for the rest.</summary>
    public void Play(CompiledRule rule)
    {
        (Provision, _clause, _number) = (rule.Provision, rule.Clause, rule.Number);
        Part = Provision < 0 ? 1 : compliance.ShareNow[Provision];
        Play(rule.Power!);
        if (Part < 1 && compliance.ReferenceOf(Provision) is PowerEffects reference)
        {
            Part = 1 - Part;
            Play(reference);
        }
    }

    private void Play(PowerEffects power)
    {
        _power = power;
        power.Routine?.Work(this);
    }

    public override Situation Now => scene;

    /// <remarks>The hazard of each seat in reach grows by 2 rate share capacity L(-2(L-E)): a diligent head gets through more of them in a month.</remarks>
    public override void Weed(OrganId maker, OrganId target, double rate)
    {
        var share = Provision < 0 ? 1 : compliance.ShareNow[Provision];
        var head = deeds.IfUsed(officers.ActorOf(maker.Index), target.Index);
        if (share <= 0 || rate <= 0 || head < 0 || !population.IsActive(head))
            return;
        compliance.Use(Provision);
        journal.Watcher?.Weeds(head, target.Index);
        var h = loyalties.PatronOf(head);
        var offset = compiled.SeatOffset[target.Index];
        var holders = seats.HoldersOf(target.Index);
        var add = _hazards.AsSpan(0, holders.Length);
        if (h >= 0)
            loyalties.Leanings(MemoryMarshal.Cast<int, PersonId>(holders), h, add);
        else
            add.Clear();
        Lanes.Scale(add, -2, add);
        StableMath.Logistic(add, add);
        for (var k = 0; k < add.Length; k++)
            add[k] = holders[k] < 0 || holders[k] == head ? 0 : add[k];
        Lanes.AddScaled(tenures.Hazard.AsSpan(offset, add.Length), 2 * rate * share * population.TraitOf(head, Trait.Capacity), add);
    }

    public override void Publish(OrganId publisher, OrganId leaders, double rate)
    {
        var person = deeds.IfUsed(officers.ActorOf(publisher.Index), leaders.Index);
        if (Part <= 0 || rate <= 0 || person < 0 || !population.IsActive(person) || !compiled.Organs[leaders.Index].LeadsBranches)
            return;
        compliance.Use(Provision);
        if (loyalties.PatronOf(person) is not (>= 0 and var head))
            return;
        journal.Watcher?.Publishes(head, Part * rate);
        membership.Sway(head, Part * rate);
    }

    public override void PublishForAll(OrganId leaders, double rate)
    {
        if (Part > 0 && rate > 0 && compiled.Organs[leaders.Index].LeadsBranches)
            membership.SwayEvenly(Part * rate);
    }

    public override void Shield(OrganId keeper, PersonId person, double rate)
    {
        var from = person.Index < compiled.People ? compiled.HeadOf[person.Index] : -1;
        var gate = officers.ActorOf(keeper.Index);
        if (
            Part <= 0
            || rate <= 0
            || from < 0
            || population.Standing[person.Index] != Standing.Incapacitated
            || gate < 0
            || !population.IsActive(gate)
            || loyalties.PatronOf(gate) is not (>= 0 and var to)
            || to == from
        )
            return;
        compliance.Use(Provision);
        tieBook.Pass(from, to, Math.Min(1, Part * rate));
    }

    public override void Leak(DocumentId document, double rate)
    {
        var paper = compiled.Scenario.Documents[document.Index];
        if (
            Part <= 0
            || rate <= 0
            || !papers.Settled[document.Index]
            || papers.Awaits(document.Index)
            || scene.Heard(document, paper.Audiences[^1])
        )
            return;
        compliance.Use(Provision);
        if (draws.Chance.Happens(Part * rate, Leaking, paper.Key, clock.Moment))
            hearsay.Spread(document, paper.Audiences[^1]);
    }

    public override void Recant(double rate)
    {
        if (Part <= 0 || rate <= 0)
            return;
        for (var h = 0; h < compiled.HeadCount; h++)
        {
            var person = compiled.Heads[h].Index;
            if (population.Standing[person] != Standing.Expelled || struggle.Recants(h))
                continue;
            var given = deeds.Of(person, InterventionKind.Recants);
            if (given is null && !ThinksOf(Recanting, person, rate))
                continue;
            given?.Applied();
            compliance.Use(Provision);
            struggle.Recants(h) = true;
            journal.Note(FingerprintEventKind.Recanted, compiled.PersonKey[person], 0);
        }
    }

    public override void OfferResignation(OrganId office, OrganId to, double rate, double stake, double confidence)
    {
        // A deputy has no office to offer.
        var person = seats.HolderOf(office.Index);
        if (
            Part <= 0
            || rate <= 0
            || clock.IsReplaying
            || person < 0
            || !population.IsActive(person)
            || !sittings.Meets(to)
            || founders.Sit
        )
            return;
        compliance.Use(Provision);
        rate = ParameterTable.Over(rate, compiled.MonthsWithMeetingOf[to.Index][clock.Turn] is > 0 and var months ? months : 1);
        var given = deeds.Of(person, InterventionKind.OffersToResign) is { Occasions: 0 } offer ? offer : null;
        // Nobody asks for a vote of confidence once the last rival has gone.
        if (given is null && (scene.ActiveContenders == 1 || !ThinksOf(Offering, person, rate)))
            return;
        var holder = new PersonId(person);
        (_resignation.Seat, _resignation.Who, _resignation.Stake) = (new Seat(office, 0), holder, stake);
        var move = new Move(_clause, _number, PersonId.None, holder, office.Index, 0, compliance.DecisionOf(_power!, to))
        {
            Kind = MoveKind.Removal,
            Bias = -0.5,
        };
        // The offer is meant to be refused: a holder who expects it to be accepted keeps silent.
        if (given is null && floor.Weigh(move, Resigning) >= 0.5)
            return;
        given?.Applied();
        if (!floor.PutToVote(move, Resigning))
            tieBook.Esteem(holder, confidence * (1 - population.TraitOf(person, Trait.Prestige)));
    }

    private bool ThinksOf(Purpose step, int person, double rate) =>
        !deeds.IsPassive(person) && draws.Chance.Happens(Part * rate, step, compiled.PersonKey[person], clock.Moment);

    public override void Enrol(OrganId by, double growth, double deference)
    {
        if (
            Part <= 0
            || growth <= 0
            || (seats.OfficeOf(by.Index) >= 0 && (officers.ActorOf(by.Index) is not (>= 0 and var person) || !population.IsActive(person)))
        )
            return;
        compliance.Use(Provision);
        membership.Grow(Part * growth, deference);
    }

    public override void Apply(OrganId members, double rate)
    {
        if (rate <= 0 || !MayJoin(members))
            return;
        compliance.Use(Provision);
        newcomers.Apply(members.Index, Part * rate * rolls.Size(members.Index));
    }

    // While the record is replayed nobody joins whom it does not name.
    private bool MayJoin(OrganId members) => Part > 0 && !clock.IsReplaying && newcomers.MayJoin(members.Index);

    public override void Join(OrganId members, double rate)
    {
        if (rate <= 0 || !MayJoin(members))
            return;
        var joining = Part * rate * rolls.Size(members.Index);
        newcomers.Join(members.Index, joining);
        journal.Note(FingerprintEventKind.Joined, compiled.Organs[members.Index].Key, BitConverter.DoubleToUInt64Bits(joining));
    }
}
