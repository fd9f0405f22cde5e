namespace Apparat.Tests.Answering;

/// <summary>
/// A reason is true: the run is played again from its first day, the cause is taken away for good just before the choice, and the choice
/// must change. Nothing here uses the code that found the reason.
/// </summary>
public sealed class ReasonLaws
{
    private const ulong Seed = 121;

    public static TheoryData<string> Cases => ["history/bolshevik-party", "history/cpsu-1953", "governance/self-perpetuating-board"];

    [Theory]
    [MemberData(nameof(Cases))]
    public void Asking_for_reasons_changes_no_run(string name)
    {
        var world = ScenarioFile.Load(name);
        for (var run = 0; run < SampleCount.Of(100, few: 4); run++)
        {
            var (plain, reasoned) = (Histories.Tell(world, Seed, run), Histories.TellWithReasons(world, Seed, run));

            Assert.Equal(plain.Fingerprint, reasoned.Fingerprint);
            Assert.Equal(plain.Entries, reasoned.Entries.Select(e => e with { Why = null }));
            Assert.Equal(plain.FirstUses, reasoned.FirstUses);
            Assert.Equal<DeedResult>(plain.Deeds, reasoned.Deeds);
            Assert.Empty(plain.Asides);
        }
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void Every_shipped_scenario_is_told_with_reasons_on_one_page()
    {
        foreach (var world in ScenarioFile.Shipped().Select(name => ScenarioFile.Read(name).Scenario).OfType<Scenario>())
        {
            var run = Histories.TellWithReasons(world, Seed, 0);
            var page = ChronicleText.Render(Chronicle.Of(run).OnOnePage([]));

            Assert.Equal(Histories.Tell(world, Seed, 0).Fingerprint, run.Fingerprint);
            Assert.InRange(OnePage.Words(page), 1, 999);
            Assert.All(Chronicle.Of(run, everything: true).Entries, line =>
                Assert.DoesNotMatch(@"Why: \.|  |NaN|\bnobody's", line.WithReason)
            );
        }
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public void Taking_away_a_named_cause_changes_the_choice_and_a_vague_reason_hides_none(string name)
    {
        var world = ScenarioFile.Load(name);
        var loop = new TurnLoop(new CompiledScenario(world));
        var reasons = new List<Reason>();
        for (var run = 0; run < SampleCount.Of(40, few: 2); run++)
        {
            foreach (var choice in Choices(Histories.TellWithReasons(world, Seed, run)))
            {
                Check(choice, causes => new Replay(loop, choice, causes).IsStillChosen(run));
                reasons.Add(choice.Why);
            }
        }

        var (several, chance) = (reasons.Count(why => why.IsSeveralThings), reasons.Count(why => why.IsChance));
        TestContext.Current.TestOutputHelper!.WriteLine($"{name}: {reasons.Count} reasons, {several} several things, {chance} chance");
        Assert.InRange(several + chance, 0, reasons.Count / 4);
        Assert.NotEmpty(reasons);
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public void No_large_change_of_a_following_goes_untold(string name)
    {
        var world = ScenarioFile.Load(name);
        for (var run = 0; run < SampleCount.Of(40, few: 2); run++)
        {
            var trace = Histories.TellWithReasons(world, Seed, run);
            var seats = world.Charter[world.Question!.DecisiveBody].Seats;
            foreach (var leader in world.Cast.Contenders)
            {
                var swings = trace.Asides.OfType<Swing>().Where(swing => swing.Person == leader).ToList();
                Assert.All(swings, swing => Assert.Equal(trace.Shares[swing.Turn.Index][leader], swing.To, tolerance: 1e-9));
                Assert.All(swings, swing => Assert.False(swing.Why.IsChance));
                foreach (var (turn, shares) in trace.Shares.Index())
                {
                    if (swings.FindLast(swing => swing.Turn.Index <= turn) is { } last)
                        Assert.InRange(Math.Abs(shares[leader] - last.To), 0, Math.Max(0.15, 3.0 / seats));
                }
            }
        }
    }

    private static void Check(Choice choice, Func<ChoiceCause[], bool> isChosenWithout)
    {
        // These are no terms of a choice, but what puts the motion on the menu at all.
        if (choice.Why.Each is [{ Kind: CauseKind.Answer or CauseKind.Age or CauseKind.Recanted or CauseKind.Unrepentant } opening])
        {
            Assert.True(HasHappened(choice, opening), $"{choice}: {opening}");
            return;
        }
        Assert.True(isChosenWithout([]), $"{choice} is not repeated");
        Assert.All(choice.Why.Each, cause => Assert.False(isChosenWithout([cause]), $"{choice} does not need {cause}"));
        if (!choice.Why.Together.IsEmpty)
            Assert.False(isChosenWithout([.. choice.Why.Together]), $"{choice} does not need its causes together");
        if (choice.Why.Each.IsEmpty)
            Assert.All(Suspects(choice), cause => Assert.True(isChosenWithout([cause]), $"{choice} has the single cause {cause}"));
    }

    private static bool HasHappened(Choice choice, ChoiceCause opening)
    {
        var earlier = choice.Run.Entries.Take(choice.Place).ToList();
        if (opening.Kind == CauseKind.Age)
            return opening.Number >= 65 && choice.Run.Entries[choice.Place].Asks!.Parts[0].What is "to pension off ";
        if (opening.Kind != CauseKind.Answer)
            return earlier.FindLast(e => e.Kind == TraceKind.Stood && e.Person == choice.Target).Value == (int)Standing.Expelled
                && choice.Motion!.Value.Bias < 0 == (opening.Kind == CauseKind.Unrepentant);
        var challenge = earlier.FindLastIndex(e => e.Kind == TraceKind.Voted && (e.By, e.Person) == (opening.Who, choice.Person));
        return challenge >= 0 && (earlier[challenge].Value == 0 || earlier[challenge + 1].Kind is TraceKind.Referendum or TraceKind.Vetoed);
    }

    private static IEnumerable<Choice> Choices(Trace run)
    {
        foreach (var (place, e) in run.Entries.Index())
        {
            if (e is { Kind: TraceKind.Voted, By.IsNone: false, Person.IsNone: false })
                yield return new(run, e.Turn, place, e.By, e.Person, Assert.IsType<Reason>(e.Why)) { Motion = e.Move };
            else if (e is { Kind: TraceKind.Allied, Why: { } why })
                yield return new(run, e.Turn, place, e.By, e.Person, why) { Joins = true };
        }
        foreach (var parting in run.Asides.OfType<Parting>())
            yield return new(run, parting.Turn, parting.Place, parting.Person, parting.Target, parting.Why);
    }

    private static IEnumerable<ChoiceCause> Suspects(Choice choice)
    {
        CauseKind[] kinds =
            choice.Motion is not null
                ? [CauseKind.Grudge, CauseKind.Fear, CauseKind.Alliance, CauseKind.Offences, CauseKind.Faction, CauseKind.Revolt]
            : choice.Joins ? [CauseKind.Grudge, CauseKind.Following, CauseKind.Fame, CauseKind.DeedEnded, CauseKind.TruceEnded]
            : [CauseKind.Friend, CauseKind.Weaker, CauseKind.DeedEnded, CauseKind.LyingLow];
        var (allies, issues) = (
            choice.Run.Entries.Where(e => e is { Kind: TraceKind.Allied } && e.Turn == choice.Turn),
            choice.Run.Scenario.Issues
        );
        return
        [
            new(CauseKind.Given),
            .. kinds.Select(kind => new ChoiceCause(kind, choice.Target)),
            .. choice.Joins ? issues.Select((_, issue) => new ChoiceCause(CauseKind.Policy, choice.Target, issue)) : [],
            .. choice.Joins ? allies.Where(e => e.By != choice.Person).Select(e => new ChoiceCause(CauseKind.Friend, e.By)) : [],
        ];
    }

    private sealed record Choice(Trace Run, Turn Turn, int Place, PersonId Person, PersonId Target, Reason Why)
    {
        public Move? Motion { get; init; }

        public bool Joins { get; init; }

        public override string ToString() =>
            $"In run {Run.Number}, turn {Turn.Index}, {Run.Names[Person]}'s {(Motion is null ? Joins ? "joining" : "leaving" : "motion")} against {Run.Names[Target]}";
    }

    private sealed class Replay(TurnLoop loop, Choice choice, ChoiceCause[] causes) : IChoiceWatcher, IRunObserver
    {
        private readonly SimulationState _state = loop.State;
        private readonly List<TraceEntry> _entries = [];
        private (TrackedDeed[] Deeds, uint LyingLow, double[] Believed, double[] Prestige) _last = ([], 0, [], []);
        private bool _isRemoved;

        public int LastTurn => choice.Turn.Index;

        private int Own => Head(choice.Person);

        private IEnumerable<int> Victims => choice.Motion?.Struck.Select(Head).Where(head => head >= 0) ?? [Head(choice.Target)];

        public bool IsStillChosen(int run)
        {
            loop.Play(Seed, run, this);
            (_state.Journal.Trace, _state.Journal.Watcher) = (null, null);
            Assert.True(_isRemoved, $"{choice} never comes up");
            if (choice.Motion is { } motion)
                return _entries.ElementAtOrDefault(choice.Place).Move == motion;
            var sides = (_state.Blocs.Side[Own], _state.Blocs.Side[Head(choice.Target)]);
            return sides == (AllianceSide.Bloc, AllianceSide.Target) == choice.Joins;
        }

        public void Begin(SimulationState state) => (state.Journal.Trace, state.Journal.Watcher) = (_entries, this);

        public void BeforeSides(Action choose)
        {
            if (choice.Motion is null && _state.Clock.Turn == LastTurn)
                RemoveCauses();
            var prestige = _state.Compiled.Heads.Select(head => _state.Population.TraitOf(head.Index, Trait.Prestige));
            _last = ([.. _state.Deeds.InForce], _state.Submissions.LyingLow, [.. _state.Blocs.Believed], [.. prestige]);
        }

        public void BeforeMotion(Move move, Func<bool> isChosen)
        {
            if (move == choice.Motion && _state.Clock.Turn == LastTurn && _entries.Count == choice.Place && !_isRemoved)
                RemoveCauses();
        }

        public Reason? WhyJoined(int contender) => null;

        public Reason? Voted(Move move) => null;

        public void Prompts(Move move, ChoiceCause cause) { }

        public void AfterVote() { }

        public void Weeds(int person, int organ) { }

        public void Dismissed(int seat) { }

        public void Publishes(int head, double part) { }

        public void EndTurn(SimulationState state) { }

        public void End(SimulationState state) { }

        private void RemoveCauses()
        {
            _isRemoved = true;
            foreach (var cause in causes)
            {
                if (cause.Kind == CauseKind.Given)
                    _state.Deeds.PutInForce([]);
                else if (choice.Motion is null)
                    RemoveFromSides(cause, Head(cause.Who));
                else
                    Victims.ToList().ForEach(victim => RemoveFromMotion(cause.Kind, victim));
            }
        }

        private void RemoveFromMotion(CauseKind kind, int victim)
        {
            var (origins, contenders) = (_state.Sanctions.OriginsOf(victim), _state.Compiled.Contenders);
            if (kind == CauseKind.Grudge)
                Forgive(choice.Person, victim);
            else if (kind == CauseKind.Alliance)
                Array.Clear(_state.Blocs.Side);
            else if (kind == CauseKind.Fear && Own >= 0 && Own < contenders)
                (_state.Blocs.Threat[(Own * contenders) + victim], _state.Blocs.Threat[(Own * contenders) + Own]) = (0, 1e-9);
            else if (kind != CauseKind.Fear)
                _state.Sanctions.SetOffences(victim, Offences(kind, origins));

            static int Offences(CauseKind without, OffenceOrigins origins) =>
                without == CauseKind.Faction ? origins.WithoutBan
                : without == CauseKind.Revolt ? origins.WithoutRevolt
                : 0;
        }

        private void RemoveFromSides(ChoiceCause cause, int other)
        {
            var rest = _state.Contest.StillActive.ToArray().Where(k => k != other).ToList();
            var (believed, prestige) = (
                _state.Blocs.Believed,
                (Func<int, double>)(k => _state.Scene.TraitOf(_state.Compiled.Heads[k], Trait.Prestige))
            );
            switch (cause.Kind)
            {
                case CauseKind.DeedEnded:
                    _state.Deeds.PutInForce([.. _last.Deeds.Union(_state.Deeds.InForce.ToArray())]);
                    break;
                case CauseKind.TruceEnded:
                    _state.Submissions.LyingLow |= _last.LyingLow & (1u << Own);
                    break;
                case CauseKind.LyingLow:
                    _state.Submissions.LyingLow &= ~(1u << Own);
                    break;
                case CauseKind.NewTarget:
                    _state.Submissions.LyingLow &= ~(1u << other);
                    Seem(other, 1, 1);
                    break;
                case CauseKind.Weaker:
                    Seem(other, _last.Believed[other], _last.Prestige[other]);
                    break;
                case CauseKind.Following:
                    Seem(other, Math.Min(believed[other], rest.Average(k => believed[k])), prestige(other));
                    break;
                case CauseKind.Fame:
                    Seem(other, believed[other], Math.Min(prestige(other), rest.Average(prestige)));
                    break;
                case CauseKind.Policy
                    when _state.Scene.Position(cause.Who, cause.Number) is var view
                        && Math.Abs(view - _state.Scene.Position(choice.Person, cause.Number)) >= 0.25:
                    _state.Population.SetTrait(choice.Person.Index, Trait.Issue1 + cause.Number, view);
                    break;
                case CauseKind.Friend when _state.Loyalties.LoyaltyTo(choice.Person.Index, other) >= _state.Loyalties.WeakestTie:
                    _state.Loyalties.Set(choice.Person.Index, other, 0);
                    break;
                case CauseKind.Grudge:
                    Forgive(choice.Person, other);
                    Forgive(cause.Who, Own);
                    break;
            }
        }

        private void Seem(int head, double following, double prestige)
        {
            _state.Blocs.Believed[head] = following;
            _state.Population.SetTrait(_state.Compiled.Heads[head].Index, Trait.Prestige, prestige);
        }

        private void Forgive(PersonId person, int head) =>
            _state.Loyalties.Resent(person.Index, head, -_state.Loyalties.HostilityTo(person.Index, head));

        private int Head(PersonId person) => _state.Compiled.HeadNumber(person);
    }
}
