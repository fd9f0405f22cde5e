using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>Seats taken, lost, added and worn out, what a deed would change for whom, and how far seats hang on a head: by hand.</summary>
public sealed class SeatFacts
{
    [Fact]
    public void A_body_that_shrinks_loses_its_lowest_member_at_its_election_and_none_grows_past_its_most_or_below_nothing()
    {
        var w = SmallWorld.Plain();
        var (committee, at) = (SmallWorld.Committee, w.Compiled.SeatOffset[SmallWorld.Committee.Index]);
        var (last, next) = (w.Seats.Holder[at + 14], w.Seats.Holder[at + 13]);

        w.Population.SetTrait(next, Trait.Prestige, 0);
        w.Editor.Resize(committee, 14);
        Assert.Equal(15, w.Seats.Size[committee.Index]);
        w.BodySizes.BeforeElection(committee.Index);
        Assert.Equal((14, -1, last), (w.Seats.Size[committee.Index], w.Seats.Holder[at + 14], w.Seats.Holder[at + 13]));
        Assert.False(w.Seats.Sits(next, committee.Index));
        w.Editor.Resize(committee, 100);
        Assert.Equal((60, 46), (w.Seats.Size[committee.Index], w.Seats.Vacant[committee.Index]));
        Assert.Equal(at + 14, w.Seats.EmptyIn(committee.Index));
        w.Editor.Resize(committee, -3);
        Assert.Equal((0, 0, -1), (w.Seats.Size[committee.Index], w.Seats.Vacant[committee.Index], w.Seats.EmptyIn(committee.Index)));
        Assert.False(w.Seats.Sits(last, committee.Index));
    }

    [Fact]
    public void Ordinary_members_choose_from_among_themselves()
    {
        var (filled, turns) = (0, 0);
        var stage = new Stage(
            Stage.Read(
                """
                scenario: A club
                from: 2000-01-01
                until: 2001-12-31
                organs:
                  Members: {count: 100, turnout: 1, meets: monthly}
                  Board:   {seats: 3, turnover: 0.5}
                clauses:
                  1: Members elect Board from among themselves
                """
            ),
            w => (filled, turns) = (filled + (w.Seats.Vacant[1] == 0 ? 1 : 0), turns + 1)
        );
        stage.Play(1, 0);
        Assert.Equal((24, 24), (filled, turns));
    }

    [Fact]
    public void Seats_added_by_lot_are_filled_at_once_and_others_are_not()
    {
        var w = SmallWorld.Plain();
        w.Editor.Resize(SmallWorld.Committee, 18, byLot: true);
        Assert.Equal((18, 0), (w.Seats.Size[SmallWorld.Committee.Index], w.Seats.Vacant[SmallWorld.Committee.Index]));
        w.Editor.Resize(SmallWorld.Committee, 20);
        Assert.Equal(2, w.Seats.Vacant[SmallWorld.Committee.Index]);
    }

    [Fact]
    public void Whoever_holds_as_many_seats_as_anyone_can_leaves_the_first_for_one_more()
    {
        var w = SmallWorld.Plain();
        var cadre = w.Cadre(0);
        for (var k = 1; k < SeatTable.MostAPerson; k++)
            w.Editor.Place(cadre, new Seat(SmallWorld.Locals, k));
        Assert.Equal((SeatTable.MostAPerson, cadre.Index), (w.Seats.Of(cadre.Index).Length, w.Seats.Holder[w.Compiled.SeatOffset[0]]));

        w.Editor.Place(cadre, new Seat(SmallWorld.Locals, 8));

        Assert.Equal(SeatTable.MostAPerson, w.Seats.Of(cadre.Index).Length);
        Assert.Equal(
            (-1, cadre.Index, cadre.Index),
            (
                w.Seats.Holder[w.Compiled.SeatOffset[0]],
                w.Seats.Holder[w.Compiled.SeatOffset[0] + 1],
                w.Seats.Holder[w.Compiled.SeatOffset[0] + 8]
            )
        );
    }

    [Fact]
    public void Whoever_is_put_in_anothers_seat_drives_him_out_and_in_his_own_changes_nothing()
    {
        var w = SmallWorld.Plain();
        var (first, second) = (w.Cadre(0), w.Cadre(1));
        var before = w.Fingerprint;
        w.Editor.Place(first, new Seat(SmallWorld.Locals, 0));
        w.Editor.Stand(first, Standing.Member);
        Assert.Equal(before, w.Fingerprint);

        w.Clock.Turn = 4;
        w.Editor.Place(second, new Seat(SmallWorld.Locals, 0));
        Assert.Equal((0, 2), (w.Seats.Of(first.Index).Length, w.Seats.Of(second.Index).Length));
        Assert.Equal(4, w.Seats.Since[w.Compiled.SeatOffset[0]]);
        Assert.Equal(0, w.Seats.Vacant[0]);
    }

    [Fact]
    public void Whoever_leaves_a_body_leaves_its_office_and_not_the_other_way_round()
    {
        var w = SmallWorld.Plain();
        var head = w.TheSecretary();
        w.Editor.Vacate(new Seat(SmallWorld.Secretary, 0));
        Assert.True(w.Seats.Sits(head.Index, SmallWorld.Bureau.Index));
        w.Editor.Place(head, new Seat(SmallWorld.Secretary, 0));

        w.Editor.Vacate(w.SeatOf(head, SmallWorld.Bureau));

        Assert.False(w.Seats.Sits(head.Index, SmallWorld.Secretary.Index));
        Assert.True(w.Seats.Sits(head.Index, SmallWorld.Committee.Index));
        Assert.Equal(-1, w.Officers.ActorOf(SmallWorld.Bureau.Index));
    }

    [Theory]
    [InlineData(Standing.Incapacitated, true)]
    [InlineData(Standing.Expelled, false)]
    [InlineData(Standing.Exiled, false)]
    [InlineData(Standing.Dead, false)]
    public void The_ill_keep_their_seats_and_the_expelled_the_exiled_and_the_dead_keep_none(Standing standing, bool kept)
    {
        var w = SmallWorld.Plain();
        var head = w.Compiled.Heads[0];

        w.Editor.Stand(head, standing);

        Assert.Equal(kept ? 3 : 0, w.Seats.Of(head.Index).Length);
        Assert.False(w.Population.IsActive(head.Index));
    }

    [Fact]
    public void Policy_stays_within_its_range_and_reproof_takes_a_part_of_what_esteem_there_is()
    {
        var w = SmallWorld.Plain();
        w.Editor.Steer(0, 3);
        Assert.Equal(1, w.Opinions.Policy[0]);
        w.Editor.Steer(0, -3);
        Assert.Equal(-1, w.Opinions.Policy[0]);

        w.Esteemed(0.8);
        Assert.Equal(0.6, After(0.25), 12);
        Assert.Equal(0.6, After(-0.5), 12);
        Assert.Equal(0, After(1.5), 12);

        double After(double part)
        {
            w.Editor.Reprove(w.Compiled.Heads[0], 0, part);
            return w.Population.TraitOf(w.Compiled.Heads[0].Index, Trait.Prestige);
        }
    }

    [Fact]
    public void Whoever_is_readmitted_gives_up_as_much_of_esteem_position_and_following_as_the_terms_say()
    {
        var w = SmallWorld.Plain();
        var (head, client) = (w.Compiled.Heads[1], w.Cadre());
        w.Esteemed(0.5, 0.8);
        w.Placed(0, -0.6);
        w.Opinions.Policy[0] = 0.4;
        w.TieBook.Owe(client, head, 0.5);
        w.Editor.Stand(head, Standing.Expelled);
        w.Struggle.Recants(1) = true;

        w.Editor.Readmit(head, 0.25);

        Assert.True(w.Population.IsActive(head.Index));
        Assert.False(w.Struggle.Recants(1));
        Assert.Equal(0.6, w.Population.TraitOf(head.Index, Trait.Prestige), 12);
        Assert.Equal(-0.35, w.Population.TraitOf(head.Index, Trait.Issue1), 12);
        Assert.Equal(0.375, w.Loyalties.LoyaltyTo(client.Index, 1), 12);
        Assert.Equal(1, w.Loyalties.LoyaltyTo(head.Index, 1));
    }

    [Fact]
    public void Whoever_is_readmitted_owes_it_to_the_head_whom_his_sponsor_follows_as_far_as_that_tie_goes()
    {
        var w = SmallWorld.Of(SmallParty.With(set: ("l0", 0.8)), new Gratitude());
        var (readmitted, patron, sponsor) = (w.Compiled.Heads[1], w.Compiled.Heads[2], w.Cadre());
        w.TieBook.Owe(sponsor, patron, 0.5);
        w.Editor.Stand(readmitted, Standing.Expelled);

        w.Journal.Hand = sponsor.Index;
        w.Editor.Readmit(readmitted, 0.25);

        Assert.Equal(0.8 * 0.25 * 0.5, w.Loyalties.LoyaltyTo(readmitted.Index, 2), 12);
    }

    [Fact]
    public void Losing_a_seat_costs_the_difference_to_the_next_best_and_gaining_one_brings_it()
    {
        var w = SmallWorld.Plain();
        var (member, cadre) = (w.Compiled.Heads[2], w.Cadre());
        Assert.Equal(-0.5, Change(d => d.Vacate(w.SeatOf(member, SmallWorld.Bureau)), member), 12);
        Assert.Equal(0, Change(d => d.Vacate(w.SeatOf(member, SmallWorld.Committee)), member), 12);
        Assert.Equal(-1, Change(d => d.Stand(member, Standing.Expelled), member), 12);
        Assert.Equal(0, Change(d => d.Stand(member, Standing.Incapacitated), member), 12);
        Assert.Equal(0.75, Change(d => d.Place(cadre, w.SeatOf(member, SmallWorld.Bureau)), cadre), 12);
        Assert.Equal(-0.5, Change(d => d.Place(cadre, w.SeatOf(member, SmallWorld.Bureau)), member), 12);
        Assert.Equal(-0.3, Change(d => d.Reprove(member, 0.3, 0.7), member), 12);
        Assert.Equal(0.25, Change(d => d.Readmit(member, 0.7), member), 12);
        Assert.Equal(0, Change(d => d.Readmit(member, 0.7), cadre), 12);

        double Change(Action<MotionDryRun> deed, PersonId person)
        {
            w.DryRun.Reset();
            deed(w.DryRun);
            return w.DryRun.ChangeOf(person.Index);
        }
    }

    [Fact]
    public void Whoever_draws_up_the_list_gains_the_part_that_new_seats_make_up_as_far_as_his_list_goes()
    {
        var w = SmallWorld.Plain();
        Assert.Equal(0.8 * 5 / 20, Change(20, byLot: false), 12);
        Assert.Equal(0, Change(20, byLot: true));
        Assert.Equal(0, Change(15, byLot: false));
        Assert.Equal(0, Change(10, byLot: false));

        double Change(int seats, bool byLot)
        {
            w.DryRun.Reset();
            w.DryRun.Resize(SmallWorld.Committee, seats, byLot);
            return w.DryRun.ChangeOf(w.TheSecretary().Index);
        }
    }

    [Theory]
    [InlineData(1, 0.7)]
    [InlineData(0, 0.5)]
    [InlineData(0.5, 0.6)]
    public void Two_powers_of_one_head_add_up_as_independent_chances_or_count_as_the_stronger(double joint, double expected)
    {
        var w = SmallWorld.Of(SmallParty.With(set: ("joint_reach", joint)));
        Share("S5", 0.5);
        Share("S6", 0.4);

        var (his, anothers) = (w.Compiled.HeadNumber(w.TheSecretary()), w.Compiled.HeadNumber(w.TheSecretary()) == 0 ? 1 : 0);
        Assert.Equal(expected, Over(SmallWorld.Locals, his), 12);
        Assert.Equal(0, Over(SmallWorld.Locals, anothers));
        Share("S6", 0);
        Assert.Equal(0.5, Over(SmallWorld.Locals, his), 12);
        Share("S5", 0);
        Assert.Equal(0, Over(SmallWorld.Locals, his));
        Assert.Equal(0u, Powers().Reaching(SmallWorld.Locals.Index));

        double Over(OrganId organ, int head) => Powers().Of(organ.Index)[head];

        LeaderPowerOverOrgans Powers()
        {
            var table = w.NewDependenceTable();
            table.Fill();
            return table;
        }

        void Share(string provision, double share) =>
            w.Compliance.SetShare(w.Compiled.Provisions.Single(p => p.Name == provision).Index, share);
    }

    [Fact]
    public void An_office_has_one_voice_and_a_member_of_a_body_the_power_of_one_vote_among_equals()
    {
        var w = SmallWorld.Plain();
        var first = w.TheSecretary().Index;
        var second = w.Compiled.Heads.First(h => h.Index != first).Index;
        Assert.Equal((1, 0), (Voice(SmallWorld.Secretary, first), Voice(SmallWorld.Secretary, second)));
        // The bureau has a head; the committee has none, and of its 15 votes one decides when the other 14 are equal.
        Assert.Equal((1, 0), (Voice(SmallWorld.Bureau, first), Voice(SmallWorld.Bureau, second)));
        Assert.Equal(3432.0 / 16384, Voice(SmallWorld.Committee, second), 12);
        Assert.Equal(0, Voice(SmallWorld.Committee, w.Cadre().Index));
        Assert.Equal(0, Voice(SmallWorld.Congress, first));
        w.Editor.Stand(new PersonId(second), Standing.Incapacitated);
        Assert.Equal(0, Voice(SmallWorld.Committee, second));

        double Voice(OrganId organ, int person) => w.VoiceIn(organ, person);
    }

    [Fact]
    public void Of_more_organs_than_there_are_bits_everybody_sits_where_he_holds_a_seat_and_nowhere_else()
    {
        var organs = string.Join("\n", Enumerable.Range(0, 130).Select(i => $"  Board {i}: {{seats: 2, turnover: 0}}"));
        var clauses = string.Join("\n", Enumerable.Range(0, 130).Select(i => $"  {i}: Board {i} coopts Board {i}"));
        var w = Stage.FirstDay(
            Stage.Read($"scenario: Many boards\nfrom: 2000-01-01\nuntil: 2000-02-28\norgans:\n{organs}\ncadres: 300\nclauses:\n{clauses}\n")
        );
        for (var organ = 0; organ < 130; organ++)
        {
            var holders = w.Seats.HoldersOf(organ).ToArray();
            Assert.DoesNotContain(-1, holders);
            Assert.Equal(holders.Order(), Enumerable.Range(0, w.Compiled.People + w.Compiled.Cadres).Where(p => w.Seats.Sits(p, organ)));
        }
    }

    [Fact]
    public void A_seat_is_lost_in_the_month_in_which_what_wears_it_reaches_its_limit()
    {
        var w = SmallWorld.Of(SmallParty.With(set: ("delta", 0.125)).Struck("S5").Struck("S6"));
        var at = w.Compiled.SeatOffset[SmallWorld.Locals.Index];
        Array.Fill(w.Tenures.Limit, TenureHazards.NoLimit);
        (w.Tenures.Limit[at], w.Tenures.Limit[at + 1], w.Tenures.Limit[at + 2]) = (0.125, Math.BitIncrement(0.125), 0.25);

        w.HeadRoutine.PlayAll();
        w.NaturalTurnover.Wear();
        Assert.Equal([true, false, false, false], Enumerable.Range(0, 4).Select(k => w.Seats.Holder[at + k] < 0));
        w.HeadRoutine.PlayAll();
        w.NaturalTurnover.Wear();
        Assert.Equal([true, true, true, false], Enumerable.Range(0, 4).Select(k => w.Seats.Holder[at + k] < 0));
    }

    [Fact]
    public void Whoever_is_dismissed_holds_it_against_a_patron_who_did_not_protect_him_and_whoever_leaves_by_nature_does_not()
    {
        var w = Stage.FirstDay(SmallParty.With(set: [("delta", 0.125), ("kappa", 0.25)]).Struck("S5") with { Bonds = [new Betrayal()] });
        w.Loyalties.Reset(w.Loyalties.WeakestTie);
        var (at, patron) = (w.Compiled.SeatOffset[SmallWorld.Locals.Index], w.Compiled.Heads.First(h => h != w.TheSecretary()));
        var (dismissed, gone) = (w.Cadre(0), w.Cadre(1));
        foreach (var client in new[] { dismissed, gone })
            w.TieBook.Owe(client, patron, 0.8);
        Array.Fill(w.Tenures.Limit, TenureHazards.NoLimit);
        // By nature alone nobody gets beyond 0.125 in a month, by the head alone a stranger gets to 0.25.
        (w.Tenures.Limit[at], w.Tenures.Limit[at + 1]) = (0.2, 0.3);

        w.HeadRoutine.PlayAll();
        w.NaturalTurnover.Wear();

        Assert.Equal([true, true, false], Enumerable.Range(0, 3).Select(k => w.Seats.Holder[at + k] < 0));
        Assert.Equal((0.4, 0.8), (w.Scene.Loyalty(dismissed, patron), w.Scene.Loyalty(gone, patron)));
        Assert.Equal((0.5, 0), (w.Scene.Hostility(dismissed, patron), w.Scene.Hostility(gone, patron)));
    }

    [Fact]
    public void A_head_gets_through_as_many_removals_as_he_is_diligent_and_spares_himself()
    {
        var w = SmallWorld.Of(SmallParty.With().Struck("S5"));
        var at = w.Compiled.SeatOffset[SmallWorld.Locals.Index];
        var maker = w.TheSecretary();
        w.Editor.Place(maker, new Seat(SmallWorld.Locals, 3));
        w.TieBook.Owe(w.Cadre(0), maker, 0.5);
        w.TieBook.Resent(w.Cadre(1), maker, 0.5);
        Array.Clear(w.Tenures.Hazard);
        w.Population.SetTrait(maker.Index, Trait.Capacity, 1);

        w.HeadRoutine.Provision = w.Compiled.Provisions.Single(p => p.Name == "S6").Index;
        w.HeadRoutine.Weed(SmallWorld.Secretary, SmallWorld.Locals, 0.1);

        Assert.Equal(0.2 * Logistic(-1), w.Tenures.Hazard[at], 9);
        Assert.Equal(0.2 * Logistic(1), w.Tenures.Hazard[at + 1], 9);
        Assert.Equal(0.2 * Logistic(0), w.Tenures.Hazard[at + 2], 9);
        Assert.Equal(0, w.Tenures.Hazard[at + 3]);

        var ordinary = w.Tenures.Hazard.AsSpan(at, 12).ToArray();
        foreach (var capacity in new[] { 0.5, 3 })
        {
            Array.Clear(w.Tenures.Hazard);
            w.Population.SetTrait(maker.Index, Trait.Capacity, capacity);
            w.HeadRoutine.Weed(SmallWorld.Secretary, SmallWorld.Locals, 0.1);
            for (var k = 0; k < ordinary.Length; k++)
                Assert.Equal(capacity * ordinary[k], w.Tenures.Hazard[at + k], 12);
        }

        static double Logistic(double x) => 1 / (1 + Math.Exp(-x));
    }

    [Fact]
    public void Whoever_holds_an_office_and_is_no_head_dismisses_those_whom_his_patron_would_rather_lose()
    {
        var w = SmallWorld.Plain();
        var (at, official, patron) = (w.Compiled.SeatOffset[SmallWorld.Locals.Index], w.Cadre(3), w.Compiled.Heads[2]);
        w.Editor.Place(official, new Seat(SmallWorld.Secretary, 0));
        w.Population.SetTrait(official.Index, Trait.Capacity, 1);
        w.TieBook.Owe(official, patron, 0.5);
        w.TieBook.Owe(w.Cadre(0), patron, 0.5);
        w.TieBook.Resent(w.Cadre(1), patron, 0.5);
        Array.Clear(w.Tenures.Hazard);

        w.HeadRoutine.Provision = w.Compiled.Provisions.Single(p => p.Name == "S6").Index;
        w.HeadRoutine.Weed(SmallWorld.Secretary, SmallWorld.Locals, 0.1);

        Assert.Equal(0.2 / (1 + Math.E), w.Tenures.Hazard[at], 9);
        Assert.Equal(0.2 / (1 + (1 / Math.E)), w.Tenures.Hazard[at + 1], 9);
        Assert.Equal(0.2 / 2, w.Tenures.Hazard[at + 2], 9);
        Assert.Equal(0, w.Tenures.Hazard[at + 3]);
    }

    [Fact]
    public void Whoever_has_the_agenda_sets_it_and_where_nobody_has_members_do_as_they_are_esteemed()
    {
        var w = SmallWorld.Plain();
        Assert.Equal(w.TheSecretary(), w.Agenda.Setter(SmallWorld.Congress.Index, 1));

        var members = w.Gathering.Gather(SmallWorld.Bureau.Index).ToArray();
        w.Esteemed(0.1, 0.2, 0.3, 0);
        var all = members.Sum(m => w.Population.TraitOf(m.Index, Trait.Prestige));
        var set = Enumerable.Range(0, 6000).Select(i => w.Agenda.Setter(SmallWorld.Bureau.Index, i)).ToArray();
        Assert.DoesNotContain(w.Compiled.Heads[3], set);
        foreach (var member in members)
        {
            var sample = new Sample();
            foreach (var setter in set)
                sample.Add(setter == member ? 1 : 0);
            sample.HasProbability(w.Population.TraitOf(member.Index, Trait.Prestige) / all, "sets the agenda");
        }
    }

    [Fact]
    public void What_delegates_raise_is_moved_by_the_heads_they_follow_each_as_likely_as_he_has_followers_times_his_esteem()
    {
        var w = SmallWorld.Plain();
        w.Compliance.SetShare(w.Compiled.Provisions.Single(p => p.Name == "S10").Index, 0);
        double[] leaning = [0.5, 0.25, 0.125, 0];
        for (var i = 0; i < w.Membership.Leaning.Length; i++)
            w.Membership.Leaning[i] = leaning[i % 4];
        w.Esteemed(0.2, 0.4, 0.8, 0.8);
        w.Delegations.Send(SmallWorld.Locals, SmallWorld.Congress, w.Compiled.Rules.Single(r => r.Clause.Text == "S1").Rule, byLot: true);
        var followers = w.Electorates.Of(SmallWorld.Congress.Index)[(w.Compiled.HeadCount + 1)..].ToArray();

        var movers = Enumerable.Range(0, 6000).Select(i => w.Agenda.Setter(SmallWorld.Congress.Index, i)).ToArray();

        double[] voices = [0.2 * followers[0], 0.4 * followers[1], 0.8 * followers[2], 0];
        for (var h = 0; h < 4; h++)
        {
            var sample = new Sample();
            foreach (var mover in movers)
                sample.Add(mover == w.Compiled.Heads[h] ? 1 : 0);
            sample.HasProbability(voices[h] / voices.Sum(), $"head {h} moves");
        }
    }

    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    [InlineData(8)]
    public void As_many_stand_as_are_looked_for_although_many_seats_of_the_body_they_come_from_are_empty(int candidates)
    {
        var w = SmallWorld.Of(SmallParty.With(set: ("candidates", candidates)));
        w.Editor.Resize(SmallWorld.Committee, 40, byLot: true);
        Assert.Equal(60, w.Compiled.SeatsOf(SmallWorld.Committee.Index));

        for (w.Clock.Moment = 0; w.Clock.Moment < 100; w.Clock.Moment++)
            Assert.Equal(candidates, w.Candidates.Find(new Seat(SmallWorld.Bureau, 4), null));
    }

    [Fact]
    public void A_clause_that_fills_a_part_of_the_vacancies_has_filled_no_more_than_that_part_after_a_year()
    {
        var w = SmallWorld.Of(SmallParty.With("P1: {means: Bureau fills vacancies of Committee, share: 0.4}"));
        var rule = w.Rulebook.VacancyRule(SmallWorld.Committee.Index)!;
        var filled = new Sample();
        for (var run = 0; run < 40; run++)
        {
            w.Draws.Refresh(7, run);
            w.Clock.Turn = 0;
            w.Editor.Resize(SmallWorld.Committee, 0);
            w.Editor.Resize(SmallWorld.Committee, 60);
            for (; w.Clock.Turn < 12; w.Clock.Turn++)
            {
                w.Clock.Moment = w.Compiled.Scenario.Calendar.AddressOf(new Turn(w.Clock.Turn));
                w.SeatFiller.FillEmpty(SmallWorld.Committee.Index, rule);
            }
            foreach (var holder in w.Seats.HoldersOf(SmallWorld.Committee.Index))
                filled.Add(holder >= 0 ? 1 : 0);
        }
        filled.HasProbability(0.4, "filled");
    }

    [Fact]
    public void Of_a_branch_a_thousand_elect_as_its_members_lean_and_never_more()
    {
        var w = SmallWorld.Plain();
        var (branch, free) = (2, w.Compiled.HeadCount + 1);
        double[] leaning = [0.25, 0.5, 0, 0.125];
        leaning.CopyTo(w.Membership.Leaning.AsSpan(branch * w.Compiled.HeadCount));
        Assert.Equal([250, 500, 0, 125, 125], w.Electorates.OfBranch(new Seat(SmallWorld.Locals, branch))[free..].ToArray());
        leaning = [0.75, 0.5, 0.25, 0];
        leaning.CopyTo(w.Membership.Leaning.AsSpan(branch * w.Compiled.HeadCount));
        Assert.Equal([750, 250, 0, 0, 0], w.Electorates.OfBranch(new Seat(SmallWorld.Locals, branch))[free..].ToArray());
    }

    [Fact]
    public void Those_of_one_patron_elect_together_with_the_mean_of_their_ties_and_positions()
    {
        var w = SmallWorld.Plain();
        var members = w.Gathering.Gather(SmallWorld.Committee.Index).ToArray().Where(m => w.Compiled.HeadNumber(m) < 0).ToArray();
        w.TieBook.Owe(members[0], w.Compiled.Heads[2], 0.4);
        w.TieBook.Owe(members[1], w.Compiled.Heads[2], 0.8);
        w.TieBook.Owe(members[1], w.Compiled.Heads[3], 0.3);
        w.Population.SetTrait(members[0].Index, Trait.Issue1, 0.1);
        w.Population.SetTrait(members[1].Index, Trait.Issue1, 0.5);
        w.Placed(0, 0, -0.3, 0);

        var counts = w.Electorates.Of(SmallWorld.Committee.Index).ToArray();

        var free = w.Compiled.HeadCount + 1;
        Assert.Equal([1, 1, 3, 1, members.Length - 2], counts[free..]);
        Assert.All(counts[..free], n => Assert.Equal(0, n));
        var class2 = w.Compiled.ClassOffset[SmallWorld.Committee.Index] + free + 2;
        Assert.Equal((0.4 + 0.8 + 1) / 3, w.Loyalties.LoyaltyTo(class2, 2), 12);
        Assert.Equal(0.1, w.Loyalties.LoyaltyTo(class2, 3), 12);
        Assert.Equal(0, w.Loyalties.LoyaltyTo(class2, 1));
        Assert.Equal(0.1, w.Population.TraitOf(class2, Trait.Issue1), 12);
    }

    [Fact]
    public void Electors_carry_the_mean_of_their_grudges_into_a_vote_and_new_delegates_none_of_older_ones()
    {
        var w = SmallWorld.Plain();
        var members = w.Gathering.Gather(SmallWorld.Committee.Index).ToArray().Where(m => w.Compiled.HeadNumber(m) < 0).ToArray();
        var (followed, resented, free) = (w.Compiled.Heads[2], w.Compiled.Heads[1], w.Compiled.HeadCount + 1);
        w.TieBook.Owe(members[0], followed, 0.4);
        w.TieBook.Resent(members[0], resented, 0.75);
        Assert.Equal(2, w.Electorates.Of(SmallWorld.Committee.Index)[free + 2]);
        Assert.Equal(0.375, w.Scene.Hostility(new PersonId(w.Compiled.ClassOffset[SmallWorld.Committee.Index] + free + 2), resented), 12);

        var delegates = new PersonId(w.Compiled.ClassOffset[SmallWorld.Congress.Index] + free + 2);
        w.TieBook.Resent(delegates, resented, 0.75);
        w.Delegations.Send(SmallWorld.Locals, SmallWorld.Congress, w.Compiled.Rules.Single(r => r.Clause.Text == "S1").Rule, byLot: true);
        Assert.Equal(0, w.Scene.Hostility(delegates, resented));
    }
}
