using static Apparat.Model.InterventionKind;

namespace Apparat.Simulation;

/// <summary>Deeds of people who appoint: they fill a seat now, and free one first if they may also dismiss.</summary>
internal sealed class AppointmentDeeds(
    CompiledScenario compiled,
    Clock clock,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    Population population,
    SeatTable seats,
    ActingOfficerResolver officers,
    LoyaltyTable loyalties,
    DeedTracker deeds,
    TieEditor tieBook,
    CandidateFinder candidates,
    NominationDeeds favourites,
    SeatFiller seatFiller
)
{
    public void Run()
    {
        foreach (var booked in deeds.InForce)
        {
            if (deeds.CanAct(booked) && booked is { Deed.Kind: PlacesSupporters } or { Deed.Kind: Appoints, Occasions: 0 })
                Play(booked);
        }
    }

    /// <summary>Whether a person appoints to a body or draws up its list.</summary>
    public bool Decides(int person, int organ)
    {
        foreach (var list in compiled.Holds(Hold.List, organ))
        {
            if (Wields(person, list))
                return true;
        }
        return Appointing(person, organ) is not null;
    }

    /// <summary>Whether a person can put people up when a body is elected.</summary>
    public bool Nominates(PersonId person, int organ) =>
        new[] { rulebook.RenewalRule(organ), rulebook.VacancyRule(organ) }.Any(r =>
            r?.Selection is { Choice: ChoiceByVote, Counts: [] } rule && favourites.MayNominate(person, rule.Electors)
        );

    private void Play(TrackedDeed booked)
    {
        var (deed, actor) = (booked.Deed, favourites.ActorOf(booked.Deed));
        if (actor < 0 || !population.IsActive(actor))
        {
            booked.Hinder(Obstacle.CannotAct);
            return;
        }
        var organs = deed.Body is { } body ? [body.Index] : compiled.OrgansByKey;
        if (!organs.Any(o => Decides(actor, o) || (deed.Kind == PlacesSupporters && Nominates(deed.Person, o))))
            booked.Hinder(Obstacle.NotOffered);
        // One seat of each body a month, however long a turn is.
        var gone = compiled.Scenario.Calendar.MonthsBefore(new Turn(clock.Turn));
        var times = deed.Kind == Appoints ? 1 : (int)(gone + clock.Months) - (int)gone;
        foreach (var organ in organs)
        {
            for (var n = 0; n < times && Appointing(actor, organ) is var (rule, maker); n++)
                Appoint(booked, actor, organ, rule, maker);
        }
    }

    private void Appoint(TrackedDeed booked, int actor, int organ, CompiledRule rule, OrganId maker)
    {
        var named = booked.Deed.Other;
        var flat = seats.EmptyIn(organ) is >= 0 and var empty ? empty : ToFree(actor, organ, evenASupporter: !named.IsNone);
        if (flat < 0)
        {
            booked.Hinder(Obstacle.NoVacancy);
            return;
        }
        var seat = compiled.AsSeat(flat);
        if (candidates.Find(seat, rule.Effects) == 0 || (!named.IsNone && !candidates.MayStand(named.Index, organ)))
        {
            booked.Hinder(Obstacle.NotEligible);
            return;
        }
        var (before, occasions) = (seats.Holder[flat], booked.Occasions);
        compliance.Use(rule.Provision);
        seatFiller.Appoint(rule, maker, seat);
        if (before >= 0 && seats.Holder[flat] != before)
            tieBook.After(new Deed(DeedKind.Removed, new PersonId(before), PersonId.None, 1));
        // With no supporter at hand the model chose, and that person now owes the seat to the actor.
        if (named.IsNone && booked.Occasions == occasions)
            booked.Applied();
    }

    // The seat of the least loyal holder whom a person may dismiss alone; -1 if there is none. Heads leave only by a vote.
    private int ToFree(int actor, int organ, bool evenASupporter)
    {
        var may = false;
        foreach (var removal in compiled.Holds(Hold.Remove, organ))
            may |= Wields(actor, removal) && compiled.Rules[removal.Rule].Power is { Routine: not null, Consents: [] };
        var (head, seat, least) = (loyalties.PatronOf(actor), -1, double.PositiveInfinity);
        var holders = may ? seats.HoldersOf(organ) : [];
        for (var k = 0; k < holders.Length; k++)
        {
            var person = holders[k];
            if (
                person == actor
                || compiled.HeadNumber(new PersonId(person)) >= 0
                || (!evenASupporter && loyalties.PatronOf(person) == head)
            )
                continue;
            if ((head < 0 ? 0 : loyalties.LoyaltyTo(person, head)) is var tie && tie < least)
                (seat, least) = (compiled.SeatOffset[organ] + k, tie);
        }
        return seat;
    }

    private (CompiledRule Rule, OrganId Maker)? Appointing(int person, int organ) =>
        (rulebook.VacancyRule(organ) ?? rulebook.RenewalRule(organ)) is { Selection.Choice: ChoiceByHead choice } rule
        && (rule.Provision < 0 || compliance.ShareNow[rule.Provision] > 0)
        && officers.ActorOf(choice.Maker.Index) == person
            ? (rule, choice.Maker)
            : null;

    private bool Wields(int person, in CompiledInfluence influence) =>
        compliance.ShareNow[influence.Provision] > 0 && officers.ActorOf(influence.From) == person;
}
