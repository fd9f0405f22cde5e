using static Apparat.Model.InterventionKind;

namespace Apparat.Simulation;

/// <summary>Deeds among the contenders: they correct the sides that the alliance rule has chosen.</summary>
internal sealed class AllianceDeeds(CompiledScenario compiled, RandomDraws draws, AllianceState blocs, DeedTracker deeds)
{
    private static readonly Purpose Answer = Purpose.Of("answer to an offer");

    // For each contender, a bit for everyone whose deed sets them against that contender.
    private readonly uint[] _against = new uint[compiled.Contenders];

    public void Apply(Rivalry now)
    {
        if (deeds.InForce.IsEmpty)
            return;
        Array.Clear(_against);
        foreach (var booked in deeds.InForce)
        {
            if (booked.Deed.Kind is OffersAlliance or Allies)
                Negotiate(now, booked);
            else if (
                booked.Deed.Kind == Opposes
                && In(now, booked.Deed.Person) is >= 0 and var k
                && In(now, booked.Deed.Other) is >= 0 and var other
            )
                _against[other] |= 1u << k;
        }
        // Once so that the size of the bloc is known, and again because it may have been replaced.
        Follow(now, count: false);
        for (var target = 0; target < _against.Length; target++)
            blocs.Unite(_against[target], target);
        Follow(now, count: true);
    }

    private void Negotiate(Rivalry now, TrackedDeed booked)
    {
        var deed = booked.Deed;
        var (by, asked, target) = (In(now, deed.Person), In(now, deed.Other), In(now, deed.Against));
        if (booked.Obstacle is Obstacle.Declined or Obstacle.Abandoned)
            return;
        if (by < 0 || asked < 0 || (target < 0 && !deed.Against.IsNone))
            booked.Obstacle = Obstacle.CannotAct;
        else if (
            deed.Kind == OffersAlliance
            && !(OwnAnswer(deed) ?? Luck(deed) < compiled.Scenario.Alliances.Accepts(now, asked, by, target))
        )
            booked.Obstacle = booked.Occasions > 0 ? Obstacle.Abandoned : Obstacle.Declined;
        else
            booked.Applied();
        if (booked.IsPact && target >= 0)
            _against[target] |= (1u << by) | (1u << asked);
    }

    // One draw for the whole run, so that an answer changes only when its reasons do.
    private double Luck(Intervention offer) =>
        draws.Chance.Unit(
            Answer,
            Key.Mix(compiled.PersonKey[offer.Other.Index], compiled.PersonKey[offer.Person.Index]),
            0,
            compiled.PersonKey[offer.Against.Index]
        );

    // People whose stance is given answer by it; null if the model answers for them.
    private bool? OwnAnswer(Intervention offer)
    {
        bool? answer = null;
        foreach (var booked in deeds.InForce)
        {
            var own = booked.Deed;
            if (
                own.Person == offer.Other
                && own.Kind is Supports or Opposes or StaysNeutral or StaysOutOfAlliances or OffersAlliance or Allies
            )
                answer = own.Kind != Opposes && own.Other == offer.Person && (own.Against.IsNone || own.Against == offer.Against);
        }
        return answer;
    }

    private void Follow(Rivalry now, bool count)
    {
        foreach (var booked in deeds.InForce)
        {
            var deed = booked.Deed;
            var (k, other) = (In(now, deed.Person), In(now, deed.Other));
            if (deed.Kind == TakesNoInitiative)
                booked.Applied();
            if (k < 0 && deed.Kind == StaysOutOfAlliances)
                booked.Hinder(Obstacle.CannotAct);
            if (k < 0)
                continue;
            if (deed.Kind is StaysNeutral or StaysOutOfAlliances)
                blocs.Put(1u << k, inBloc: false);
            else if (other >= 0 && deed.Kind is Supports or Opposes)
                blocs.Put(1u << k, blocs.Side[other] == (deed.Kind == Supports ? AllianceSide.Bloc : AllianceSide.Target));
            else if (booked.IsPact)
                blocs.Put((1u << k) | (1u << other), blocs.Side[k] == AllianceSide.Bloc && blocs.Side[other] == AllianceSide.Bloc);
            else
                continue;
            if (count && !booked.IsPact)
                booked.Applied();
        }
    }

    // The number of a contender who is still in the contest; else -1.
    private int In(Rivalry now, PersonId person) =>
        compiled.IsContender(person.Index) && compiled.HeadNumber(person) is var k && now.Active(k) ? k : -1;
}
