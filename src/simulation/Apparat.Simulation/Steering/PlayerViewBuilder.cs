using static Apparat.Model.InterventionKind;

namespace Apparat.Simulation;

/// <summary>What a person knows between two turns, and what they may do.</summary>
internal sealed class PlayerViewBuilder(
    CompiledScenario compiled,
    SeatTable seats,
    MeetingSchedule sittings,
    DeedTracker deeds,
    RunAllianceView contest,
    MotionVoteRunner floor,
    LeaderSides sides,
    OffenceLedger sanctions,
    MotionDeeds motions,
    AppointmentDeeds placements,
    Situation scene
)
{
    private IEnumerable<PersonId> AllContenders => compiled.Heads.Where(compiled.MayWin);

    public ImmutableArray<SeatView> SeatsOf(OrganId body, PersonId? seenBy) =>
        [.. scene.Holders(body).ToArray().Select(p => new SeatView(p, p.IsNone ? p : PatronSeen(p, body, seenBy)))];

    public ImmutableArray<ContenderView> Contenders() => [.. AllContenders.Select(Contender)];

    public ImmutableArray<Offer> Offers(PersonId who, DateOnly from, DateOnly until)
    {
        if (!scene.IsActive(who))
            return [];
        var deed = new Intervention(StaysNeutral, who, from, until);
        return
        [
            .. StancesOf(deed).Select(d => new Offer(d) { Chance = d.Kind == OffersAlliance ? Acceptance(d) : null }),
            .. Placing(deed),
            .. Motions(deed),
            .. Policies(deed).Concat(Ballots(deed)).Distinct().Select(d => new Offer(d)),
        ];
    }

    /// <summary>The best chance of a motion if some leaders back it; null if it is not known.</summary>
    public double? ChanceWith(Intervention motion, IEnumerable<PersonId> backers)
    {
        sides.Supposed = backers.Where(InContest).Aggregate(0u, (bits, backer) => bits | (1u << compiled.HeadNumber(backer)));
        var chance = motions.MeantBy(motion).Where(m => MayMeet(m.Move.By.Body.Index, motion)).Max(Chance);
        sides.Supposed = 0;
        return chance;
    }

    // People know their own supporters. Other ties they see with the same error as when they fill a seat, and overlook the weak ones.
    private PersonId PatronSeen(PersonId holder, OrganId body, PersonId? seenBy)
    {
        var patron = scene.Patron(holder);
        var isKnown = seenBy is not { } by || patron.IsNone || patron == by || patron == holder;
        return isKnown || scene.LoyaltySeen(seenBy!.Value, holder, patron, body) >= scene.WeakestTie ? patron : PersonId.None;
    }

    private ContenderView Contender(PersonId person)
    {
        var inBloc = InContest(person) && scene.Side(person) > 0;
        var pacts = deeds
            .InForce.ToArray()
            .Where(b => b.IsPact)
            .Select(b => b.Deed)
            .Where(d => d.Person == person || d.Other == person)
            .ToList();
        var allies = pacts
            .Select(d => d.Person == person ? d.Other : d.Person)
            .Union(AllContenders.Where(c => inBloc && scene.Side(c) > 0));
        var targets = pacts.Select(d => d.Against).Concat(AllContenders.Where(c => inBloc && scene.Side(c) < 0));
        return new(
            person,
            scene.StandingOf(person),
            [
                .. seats
                    .Of(person.Index)
                    .ToArray()
                    .Select(s => new OrganId(compiled.SeatOrgan[s]))
                    .OrderByDescending(scene.Rank)
                    .ThenBy(o => o.Index),
            ],
            scene.EsteemOf(person),
            [.. allies.Where(c => c != person && InContest(c))],
            targets.FirstOrDefault(t => !t.IsNone, PersonId.None)
        )
        {
            Fears = [.. AllContenders.Where(c => c != person && InContest(c) && Threat(c) > 0).OrderByDescending(Threat)],
            Offences = sanctions.Offences(compiled.HeadNumber(person)),
            EarnedStep = (int)sanctions.Gravest(compiled.HeadNumber(person)),
        };

        double Threat(PersonId of) => contest.Threat(compiled.HeadNumber(person), compiled.HeadNumber(of));
    }

    private IEnumerable<Intervention> StancesOf(Intervention neutral)
    {
        var who = neutral.Person;
        var rivals = AllContenders.Where(c => c != who && InContest(c)).ToList();
        InterventionKind[] kinds = seats.Of(who.Index).IsEmpty ? [Supports, Opposes] : [Supports, Opposes, VotesFor, VotesAgainst];
        return
        [
            .. from kind in kinds from rival in rivals select neutral with { Kind = kind, Other = rival },
            neutral,
            .. from ally in rivals
            from target in rivals
            where ally != target && InContest(who)
            select neutral with
            {
                Kind = OffersAlliance,
                Other = ally,
                Against = target,
            },
        ];
    }

    // Not known before the contenders have first sized each other up.
    private double? Acceptance(Intervention offer)
    {
        var (asked, by, target) = (compiled.HeadNumber(offer.Other), compiled.HeadNumber(offer.Person), compiled.HeadNumber(offer.Against));
        return contest.Threat(asked, target) == 0 ? null : compiled.Scenario.Alliances.Accepts(contest, asked, by, target);
    }

    private IEnumerable<Offer> Placing(Intervention deed)
    {
        var organs = compiled.Organs.Select(o => o.Id).Where(o => seats.In(o.Index) > 0).ToList();
        var decided = organs.FindAll(o => placements.Decides(deed.Person.Index, o.Index));
        var bodies = decided.Count > 0 ? decided : organs.FindAll(o => placements.Nominates(deed.Person, o.Index));
        if (bodies.Count > 0 && compiled.HeadNumber(deed.Person) >= 0)
            yield return new(deed with { Kind = PlacesSupporters }) { Bodies = [.. bodies], Decides = decided.Count > 0 };
    }

    // Body by body, so that each is gathered once.
    private IEnumerable<Offer> Motions(Intervention deed) =>
        motions
            .OpenTo(deed.Person)
            .Where(m => compiled.MayWin(m.Move.Target) && MayMeet(m.Move.By.Body.Index, deed))
            .OrderBy(m => m.Move.By.Body.Index)
            .Select(m => new Offer(
                deed with
                {
                    Kind = Moves,
                    Other = m.Move.Target,
                    Verb = m.Verb,
                    Body = m.Verb == MotionVerb.Remove ? new(m.Move.Object) : null,
                }
            )
            {
                Bodies = [m.Move.By.Body],
                Chance = Chance(m),
            })
            .OrderBy(o => compiled.HeadNumber(o.Deed.Other))
            .ThenByDescending(o => o.Chance)
            .DistinctBy(o => o.Deed);

    private double? Chance(AvailableMotion motion) =>
        seats.Sits(motion.Move.Sponsor.Index, motion.Move.By.Body.Index) ? floor.Weigh(motion.Move, motion.Rule.Power) : null;

    private IEnumerable<Intervention> Policies(Intervention deed) =>
        motions
            .OpenTo(deed.Person, onPolicy: true)
            .Where(m => MayMeet(m.Move.By.Body.Index, deed))
            .Select(m => deed with { Kind = Proposes, Topic = new(new IssueId(m.Move.Object)) });

    // A ballot for oneself stands for a ballot for anyone.
    private IEnumerable<Intervention> Ballots(Intervention deed)
    {
        if (!seats.Of(deed.Person.Index).IsEmpty)
            yield return deed with
            {
                Kind = Abstains,
            };
        foreach (var rule in compiled.Rules)
        {
            var elects = rule.Selection is { Choice: ChoiceByVote, Electors: { } by } && seats.Sits(deed.Person.Index, by.Index);
            if (!elects || !compiled.Scenario.Rules.Contains(rule.Rule))
                continue;
            foreach (var body in ((SelectionRule)rule.Rule).Fills)
                yield return deed with
                {
                    Kind = VotesToElect,
                    Other = deed.Person,
                    Body = body,
                };
        }
    }

    private bool MayMeet(int body, Intervention deed)
    {
        var calendar = compiled.Scenario.Calendar;
        return sittings.PutOff[body]
            || compiled.Meets.Take(calendar.At(deed.From).Index..(calendar.At(deed.Until).Index + 1)).Any(m => m[body]);
    }

    private bool InContest(PersonId person) => compiled.IsContender(person.Index) && contest.Active(compiled.HeadNumber(person));
}
