using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>The mechanisms of docs/model/mechanisms.md, each with its switch on and off.</summary>
public sealed class StruggleFacts
{
    private static readonly Scenario Party = SmallParty.With(
        "P1: Committee censures Committee\nP2: Congress forbids factions",
        set: ("nu", 2)
    );

    [Fact]
    public void Nobody_is_attacked_while_a_founder_is_there()
    {
        var cast = Party.Cast with { Contenders = Party.Cast.Contenders[..3], Founders = [Party.Cast.Contenders[3]] };

        Assert.DoesNotContain(Runs(Party with { Cast = cast }), run => Attacks(run).Count > 0);
        Assert.Contains(Runs(Party with { Cast = cast with { Founders = [] } }), run => Attacks(run).Count > 0);
    }

    [Fact]
    public void No_sanction_has_to_come_first()
    {
        var first = Runs(Party).SelectMany(run => Attacks(run).DistinctBy(v => v.Person)).Select(v => v.Clause.Text).ToList();

        Assert.Contains("P1", first);
        Assert.Contains("S8", first);
    }

    [Theory]
    [InlineData("P1", 1, 0)]
    [InlineData("S8", 2, 1)]
    [InlineData("S9", 2, 1)]
    public void An_affair_earns_one_step_and_two_colleagues_ask_for_two_at_most(string clause, int atFirst, int afterAnAffair)
    {
        var w = TwoAgainstOne(Party.Set("repose", 2), clients: 0.5, out _);
        Assert.Equal(atFirst, Unearned(w, clause, mover: 0, victim: 1));

        foreach (var month in (int[])[0, 1])
        {
            w.Clock.Enter(month);
            w.Sanctions.Offend(1);
        }

        Assert.Equal(afterAnAffair, Unearned(w, clause, mover: 0, victim: 1));
    }

    [Fact]
    public void The_strongest_can_be_challenged_without_an_offence()
    {
        var w = TwoAgainstOne(Party, clients: 0.5, out _);

        Assert.Equal([0, 2], [Unearned(w, "S8", mover: 1, victim: 0), Unearned(w, "S8", mover: 0, victim: 1)]);
    }

    [Fact]
    public void Colleagues_speak_against_a_sanction_until_it_is_earned()
    {
        var w = TwoAgainstOne(Party, clients: 0.5, out _);
        Unearned(w, "P1", mover: 0, victim: 1);
        Assert.Equal(-1, w.Sides.StandOf(3));

        w.Sanctions.Offend(1);

        Unearned(w, "P1", mover: 0, victim: 1);
        Assert.Equal(1, w.Sides.StandOf(3));
    }

    [Fact]
    public void A_defeat_is_an_offence_for_all_who_lose_but_the_victim()
    {
        var w = TwoAgainstOne(Party.Set("b_step", 0.01).Set("b_loy", 50), clients: 0.5, out _);
        foreach (var member in w.Scene.Holders(SmallWorld.Committee).ToArray().Except(w.Compiled.Heads))
            w.TieBook.Owe(member, w.Compiled.Heads[0], 1);
        var (move, power) = Against(w, "P1", w.Compiled.Heads[0], w.Compiled.Heads[1]);

        Assert.True(w.Floor.PutToVote(move, power));

        Assert.Equal([1, 0], [Unearned(w, "P1", mover: 0, victim: 1), Unearned(w, "P1", mover: 0, victim: 2)]);
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void Under_a_ban_a_faction_that_loses_has_offended_twice(bool isBanned, int unearned)
    {
        var w = TwoAgainstOne((isBanned ? Party : Party.Struck("P2")).Set("b_step", 0.01).Set("b_loy", 50), clients: 0.5, out _);
        foreach (var member in w.Scene.Holders(SmallWorld.Committee).ToArray().Except(w.Compiled.Heads))
            w.TieBook.Owe(member, w.Compiled.Heads[0], 1);
        var (move, power) = Against(w, "P1", w.Compiled.Heads[0], w.Compiled.Heads[1]);

        Assert.True(w.Floor.PutToVote(move, power));

        Assert.Equal(unearned, Unearned(w, "S8", mover: 0, victim: 2));
    }

    [Fact]
    public void A_grudge_does_not_turn_a_leader_on_an_ally_while_their_opponent_sits()
    {
        var w = TwoAgainstOne(Party, clients: 0.5, out _);
        var (mover, ally) = (w.Compiled.Heads[1], w.Compiled.Heads[2]);
        w.TieBook.Resent(mover, ally, 1);
        w.Sanctions.Offend(2);
        var (move, power) = Against(w, "P1", mover, ally);

        Assert.Equal(-1, w.Tally.Worth(move, power, mover.Index));
    }

    [Fact]
    public void Policy_rests_after_a_vote_until_news_raises_one_issue()
    {
        var w = SmallWorld.Of(Party.Set("repose", 6));
        w.Placed(-0.9, 0.9, 0, 0);
        var motion = new Move(new ClauseId("P1"), 0, w.Compiled.Heads[0], PersonId.None, 0, -0.2, default) { Kind = MoveKind.Policy };
        Assert.False(w.Precedents.Bar(motion));

        w.Precedents.Note(motion);
        Assert.True(w.Precedents.Bar(motion with { Sponsor = w.Compiled.Heads[1] }));

        w.Precedents.Reopen(0);
        Assert.False(w.Precedents.Bar(motion));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_hopeless_motion_pays_only_as_the_protest_of_an_opposition(bool inOpposition)
    {
        var w = TwoAgainstOne(Party.Set("b_loy", 50).Set("sig", 0.5), clients: 0.5, out _);
        foreach (var member in w.Scene.Holders(SmallWorld.Committee).ToArray().Except(w.Compiled.Heads))
            w.TieBook.Owe(member, w.Compiled.Heads[0], 1);
        w.Blocs.Side[1] = inOpposition ? AllianceSide.Bloc : AllianceSide.Neutral;
        Array.Fill(w.Blocs.Threat, 0.25);
        var (move, power) = Against(w, "S8", w.Compiled.Heads[1], w.Compiled.Heads[0]);

        Assert.InRange(w.Floor.Weigh(move, power), 0, 0.001);
        Assert.Equal(inOpposition, w.Floor.IsWorthMoving(move, power));
    }

    [Fact]
    public void Nobody_takes_sides_while_a_founder_is_at_work()
    {
        var cast = Party.Cast with { Contenders = Party.Cast.Contenders[..3], Founders = [Party.Cast.Contenders[3]] };

        Assert.DoesNotContain(Runs(Party with { Cast = cast }).SelectMany(run => run.Entries), e => e.Kind == TraceKind.Allied);
        Assert.Contains(Runs(Party).SelectMany(run => run.Entries), e => e.Kind == TraceKind.Allied);
    }

    [Fact]
    public void A_leader_gains_by_hitting_an_opponent_and_not_an_ally_or_a_bystander()
    {
        var w = TwoAgainstOne(Party.Set("b_loy", 7).Set("b_step", 0), clients: 0.1, out _);
        Array.Fill(w.Blocs.Threat, 0.25);
        w.Esteemed(0.5, 0.5, 0.5, 0.5);

        Assert.Equal([true, false, false], [Gains(victim: 0), Gains(victim: 2), Gains(victim: 3)]);

        bool Gains(int victim)
        {
            var (move, power) = Against(w, "S8", w.Compiled.Heads[1], w.Compiled.Heads[victim]);
            return w.Tally.Worth(move, power, move.Sponsor.Index) > 0;
        }
    }

    [Fact]
    public void A_sanction_that_failed_rests_for_a_while() =>
        HappensOnlyWithout("repose", Party, run =>
            Attacks(run)
                .GroupBy(v => (v.Person, v.Move.Object))
                .Any(g => g.Zip(g.Skip(1)).Any(p => p.First.Value == 0 && p.Second.Turn.Index - p.First.Turn.Index < 3))
        );

    [Theory]
    [InlineData("foresight")]
    [InlineData("graduated")]
    public void A_retired_switch_is_read_changes_no_run_and_says_so(string name)
    {
        var off = new SetParameter(name, new Fixed(0)).Apply(Party);

        Assert.DoesNotContain(off.Parameters, parameter => parameter.Name == name);
        Assert.Equal(Runs(Party).Select(run => run.Fingerprint), Runs(off).Select(run => run.Fingerprint));
        Assert.StartsWith($"{name} has no effect", Assert.Single(RetiredParameters.NoticesFor(off)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1, new[] { 0.5, 0.3, 0.2, 0 })]
    [InlineData(0, new double[0])]
    public void The_list_is_shared_by_the_delegates_of_all_but_the_target(double shared, double[] parts)
    {
        var w = SmallWorld.Of(Party.Set("shared_list", shared));
        int[] heads = [.. Party.Cast.Contenders.Select(w.Compiled.HeadNumber)];
        int[] delegates = [25, 15, 10, 70];
        for (var k = 0; k < heads.Length; k++)
            w.ElectorClasses.Counts(SmallWorld.Congress.Index)[heads[k]] = delegates[k];
        w.Blocs.Side[heads[3]] = AllianceSide.Target;

        w.SharedLists.Bargain(SmallWorld.Congress.Index);

        var agreed = w.SharedLists.Parts(SmallWorld.Committee.Index, heads[0]).ToArray();
        Assert.Equal(parts, heads.Take(agreed.Length).Select(h => Math.Round(agreed[h], 12)));
    }

    [Fact]
    public void Partners_get_the_credit_for_their_part_of_the_list()
    {
        var onlyByList = SmallParty
            .With(set: [("nu", 0), ("delta", 0)])
            .Reading("S2", s => s with { Tails = [new Slate(SmallWorld.Secretary)] });

        Assert.Contains(Runs(onlyByList), OwesAPartner);
        Assert.DoesNotContain(Runs(onlyByList.Set("shared_list", 0)), OwesAPartner);

        static bool OwesAPartner(Trace run) =>
            run
                .Entries.TakeWhile(e => e.Kind != TraceKind.Renewed || e.Organ != SmallWorld.Committee)
                .Any(e =>
                    e is { Kind: TraceKind.Placed, By.IsNone: false } && e.Organ == SmallWorld.Committee && e.By != Party.Cast.Contenders[0]
                );
    }

    [Fact]
    public void A_higher_bar_does_not_turn_the_larger_side_against_its_motion()
    {
        var w = SmallWorld.Of(Party.Set("b_fear", 0).Set("b_step", 0));
        var (move, power) = Against(w, "S8", w.Compiled.Heads[0], w.Compiled.Heads[1]);
        foreach (var member in w.Scene.Holders(SmallWorld.Committee).ToArray().Except(w.Compiled.Heads).Take(7))
            w.TieBook.Owe(member, move.Sponsor, 0.5);

        Assert.Equal(Yes(Majority.Simple), Yes(Majority.Unanimous));

        int Yes(Majority bar)
        {
            var barred = move with { By = move.By with { Majority = bar } };
            w.Floor.Weigh(barred, power);
            w.Tally.CountVotes(barred, content: 1, out var yes, out _);
            Assert.InRange(yes, 8, 14);
            return yes;
        }
    }

    [Fact]
    public void Other_leaders_move_and_fall_but_need_not_be_beaten()
    {
        var (a, d) = (Party.Cast.Contenders[0], Party.Cast.Contenders[3]);
        var world = Party with { Cast = Party.Cast with { Contenders = Party.Cast.Contenders[..3], OtherLeaders = [d] } };
        Assert.Contains(Runs(world).SelectMany(Attacks), v => v.By == d);
        Assert.Contains(Runs(world).SelectMany(Attacks), v => v.Person == d);

        var w = SmallWorld.Of(world);
        foreach (var rival in world.Cast.Contenders[1..])
            w.Editor.Vacate(w.SeatOf(rival, SmallWorld.Bureau));

        Assert.True(w.Scene.Sits(d, SmallWorld.Bureau));
        Assert.True(new SitsAlone(SmallWorld.Bureau).Holds(w.Scene, a));
    }

    [Fact]
    public void Routine_turnover_does_not_reach_the_leading_body() =>
        HappensOnlyWithout("whole_list", Party.Set("nu", 0).Set("tau", 0.9), run =>
            run.Entries.Any(e => e is { Kind: TraceKind.Left, By.IsNone: true } && e.Organ == SmallWorld.Bureau)
        );

    [Fact]
    public void Leaders_do_not_vote_for_their_own_disgrace() =>
        HappensOnlyWithout("b_word", Party.Set("b_loy", 2), run =>
            Attacks(run).Exists(v => v.Roll!.Lines.Any(l => l.Voter == v.Person && l.Yes > 0))
        );

    [Fact]
    public void Alliances_stay_as_long_as_nothing_changes() =>
        HappensOnlyWithout("steady", Party.Set("nu", 0), run =>
            run.Entries.Any(e => e.Kind == TraceKind.Allied && e.Turn.Index is > 4 and < 12)
        );

    [Fact]
    public void Nobody_owes_a_seat_to_a_leader_who_is_ill()
    {
        Assert.Contains(Runs(Party), OwesB);
        Assert.DoesNotContain(Runs(SmallParty.With(events: "2000-01-01: B falls ill")), OwesB);

        static bool OwesB(Trace run) => run.Entries.Any(e => e.Kind == TraceKind.Placed && e.By == Party.Cast.Contenders[1]);
    }

    [Fact]
    public void The_most_esteemed_members_are_the_candidates_for_promotion()
    {
        var w = SmallWorld.Plain();
        var members = w.Scene.Holders(SmallWorld.Committee).ToArray().Except(w.Compiled.Heads);

        w.Candidates.Find(new Seat(SmallWorld.Bureau, 4), rule: null);

        Assert.Equal(members.OrderByDescending(w.Scene.EsteemOf).Take(5), w.Candidates.People.ToArray());
    }

    [Fact]
    public void A_threat_to_their_seats_turns_clients_by_the_risk_times_their_aversion()
    {
        var w = SmallWorld.Of(
            SmallParty.With(events: "2000-01-01: Secretary puts one quarter of Locals at risk", set: ("loss_aversion", 2)),
            new Betrayal()
        );
        w.TieBook.Owe(w.Cadre(), w.TheSecretary(), 0.8);

        w.DatedEvents.Run();

        Assert.Equal(0.4, w.Scene.Loyalty(w.Cadre(), w.TheSecretary()), 12);
        Assert.Equal(0.25, w.Scene.Hostility(w.Cadre(), w.TheSecretary()), 12);
    }

    [Theory]
    [InlineData(0.6, true, 0.5)]
    [InlineData(0.6, false, 0)]
    [InlineData(0.1, true, -0.5)]
    public void A_ban_stops_only_the_weaker_side_from_canvassing(double clients, bool isBanned, double pull)
    {
        var w = TwoAgainstOne((isBanned ? Party : Party.Struck("P2")).Set("b_org", 1), clients, out var move);
        var undecided = w.Scene.Holders(SmallWorld.Committee).ToArray().First(p => w.Scene.Patron(p).IsNone);
        double[] utility = [0];

        new Canvassing().Add(w.Scene, move, [undecided], utility);

        Assert.Equal(pull, utility[0], 12);
    }

    [Fact]
    public void A_vote_shows_more_of_a_leader_who_stands_alone()
    {
        var w = TwoAgainstOne(Party.Set("revealed", 0.5).Set("b_step", 0), clients: 0.1, out _);
        Array.Fill(w.Blocs.Following, 0.25);
        var (move, power) = Against(w, "S8", w.Compiled.Heads[0], w.Compiled.Heads[1]);

        w.Floor.PutToVote(move, power);

        Assert.Equal([0.125, 0.0625, 0.0625, 0], w.Blocs.Believed);
    }

    [Fact]
    public void A_bandwagon_makes_majorities_larger()
    {
        Assert.True(Majority(Party) > Majority(Party.Set("b_band", 0)) + 0.03);

        static double Majority(Scenario world) =>
            Runs(world).SelectMany(Attacks).Average(v => (double)Math.Max(v.Yes, v.No) / (v.Yes + v.No));
    }

    [Fact]
    public void Recorded_growth_needs_the_clause_that_allows_it()
    {
        var growing = SmallParty.With("P1: Congress enlarges Committee", "2001-01-01: Committee has 20 seats", set: ("enlargement", 0));

        Assert.Contains(Histories.Tell(growing, 1, 0).Entries, e => e.Kind == TraceKind.Resized);
        Assert.DoesNotContain(Histories.Tell(growing.Struck("P1"), 1, 0).Entries, e => e.Kind == TraceKind.Resized);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData(" by two thirds", false)]
    public void A_leader_removes_people_alone_only_where_no_vote_is_asked_for(string majority, bool removes)
    {
        var quiet = SmallParty.With($"P1: Bureau dismisses Locals{majority}", set: [("nu", 0), ("delta", 0)]).Struck("S6");

        Assert.Equal(removes, Runs(quiet).Any(run => run.Entries.Any(e => e.Kind == TraceKind.Left && e.Organ == SmallWorld.Locals)));
    }

    [Fact]
    public void A_members_power_over_a_seat_is_the_Banzhaf_index_for_the_majority_of_the_clause()
    {
        var w = SmallWorld.Of(SmallParty.With("P1: Committee dismisses Editor by two thirds"));
        var table = w.NewDependenceTable();

        table.Fill();

        // Ten of fifteen are needed: C(14, 9) / 2^14.
        Assert.Equal(2002.0 / 16384, table.Of(SmallWorld.Newspaper.Index)[0], 9);
    }

    // The first head, with some clients, moves against one of two allies who have a fifth of the body each.
    private static SimulationState TwoAgainstOne(Scenario world, double clients, out Move move)
    {
        var w = SmallWorld.Of(world);
        (w.Blocs.Side[0], w.Blocs.Side[1], w.Blocs.Side[2]) = (AllianceSide.Target, AllianceSide.Bloc, AllianceSide.Bloc);
        (w.Blocs.Clients[0], w.Blocs.Clients[1], w.Blocs.Clients[2]) = (clients, 0.2, 0.2);
        move = new Move(new ClauseId("S8"), 0, w.Compiled.Heads[0], w.Compiled.Heads[1], SmallWorld.Bureau.Index, 0, default)
        {
            Kind = MoveKind.Removal,
        };
        w.Sides.Take(move);
        return w;
    }

    private static (Move Move, PowerEffects Power) Against(SimulationState w, string clause, PersonId mover, PersonId victim)
    {
        var rule = w.Compiled.Rules.Single(r => r.Clause.Text == clause);
        var menu = w.NewMenu();
        menu.Open(mover, against: victim);
        menu.Ask(rule.Power!, rule.Clause, rule.Number);
        return menu[0];
    }

    private static int Unearned(SimulationState w, string clause, int mover, int victim)
    {
        var (move, power) = Against(w, clause, w.Compiled.Heads[mover], w.Compiled.Heads[victim]);
        w.Floor.Weigh(move, power);
        return w.Scene.UnearnedSteps;
    }

    private static void HappensOnlyWithout(string parameter, Scenario world, Predicate<Trace> happens)
    {
        Assert.DoesNotContain(Runs(world), happens);
        Assert.Contains(Runs(world.Set(parameter, 0)), happens);
    }

    private static IEnumerable<Trace> Runs(Scenario world) => Histories.Tell(world, 1, [.. Enumerable.Range(0, 16)], threads: 1);

    private static List<TraceEntry> Attacks(Trace run) =>
        [.. run.Entries.Where(e => e is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal })];
}
