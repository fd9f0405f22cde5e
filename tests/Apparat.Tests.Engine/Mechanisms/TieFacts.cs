using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>Ties, grudges and esteem at their bounds; who follows whom, who seems near and who seems a threat, by numbers worked out by hand.</summary>
public sealed class TieFacts
{
    [Fact]
    public void A_tie_of_the_weakest_strength_makes_a_client_and_the_least_weaker_one_does_not()
    {
        var w = SmallWorld.Plain();
        var (client, stranger) = (w.Cadre(0), w.Cadre(1));

        w.TieBook.Owe(client, w.Compiled.Heads[1], w.Loyalties.WeakestTie);
        w.TieBook.Owe(stranger, w.Compiled.Heads[1], Math.BitDecrement(w.Loyalties.WeakestTie));

        Assert.Equal((1, -1), (w.Loyalties.PatronOf(client.Index), w.Loyalties.PatronOf(stranger.Index)));
    }

    [Fact]
    public void Each_of_several_makers_favours_those_of_his_own_head()
    {
        var w = SmallWorld.Plain();
        var (maker, stranger, his) = (w.Cadre(0), w.Cadre(1), w.Cadre(2));
        w.TieBook.Owe(maker, w.Compiled.Heads[1], 0.8);
        w.TieBook.Owe(his, w.Compiled.Heads[1], 0.8);
        var utility = new double[6];

        new Favour().Add(w.Scene, [maker, stranger], w.SeatOf(maker, SmallWorld.Locals), [w.Cadre(3), his, w.Cadre(4)], utility);

        // A row a candidate, a column a maker: who follows nobody favours nobody.
        Assert.True(utility[2] > 0);
        Assert.Equal([0, 0, 0], new[] { utility[1], utility[3], utility[5] });
    }

    [Fact]
    public void Of_two_heads_the_one_more_is_owed_to_is_followed_as_long_as_he_lives()
    {
        var w = SmallWorld.Plain();
        var client = w.Cadre();
        w.TieBook.Owe(client, w.Compiled.Heads[1], 0.3);
        w.TieBook.Owe(client, w.Compiled.Heads[2], 0.5);
        Assert.Equal(2, w.Loyalties.PatronOf(client.Index));

        w.Editor.Stand(w.Compiled.Heads[2], Standing.Expelled);
        Assert.Equal(2, w.Loyalties.PatronOf(client.Index));
        w.Editor.Stand(w.Compiled.Heads[2], Standing.Dead);
        Assert.Equal(1, w.Loyalties.PatronOf(client.Index));
    }

    [Fact]
    public void A_head_follows_himself_whatever_he_owes_to_others()
    {
        var w = SmallWorld.Plain();
        w.TieBook.Owe(w.Compiled.Heads[0], w.Compiled.Heads[1], 0.9);

        Assert.Equal(0, w.Loyalties.PatronOf(w.Compiled.Heads[0].Index));
        Assert.Equal(1, w.Loyalties.LoyaltyTo(w.Compiled.Heads[0].Index, 0));
    }

    [Fact]
    public void A_debt_only_ever_raises_a_tie_and_none_passes_one()
    {
        var w = SmallWorld.Plain();
        var (client, head) = (w.Cadre(), w.Compiled.Heads[1]);
        Assert.Equal(0.6, After(() => w.TieBook.Owe(client, head, 0.6)));
        Assert.Equal(0.6, After(() => w.TieBook.Owe(client, head, 0.4)));
        Assert.Equal(1, After(() => w.TieBook.Owe(client, head, 1.7)));
        Assert.Equal(0.25, After(() => w.TieBook.Scale(client, head, 0.25)));
        Assert.Equal(1, After(() => w.TieBook.Scale(client, head, 9)));
        Assert.Equal(0, After(() => w.TieBook.Scale(client, head, -1)));

        double After(Action change)
        {
            change();
            return w.Loyalties.LoyaltyTo(client.Index, 1);
        }
    }

    [Fact]
    public void Grudges_add_up_to_one_and_nobody_bears_himself_any()
    {
        var w = SmallWorld.Plain();
        var client = w.Cadre();
        w.TieBook.Resent(client, w.Compiled.Heads[2], 0.4);
        Assert.Equal(0.4, w.Scene.Hostility(client, w.Compiled.Heads[2]));
        w.TieBook.Resent(client, w.Compiled.Heads[2], 0.7);
        w.TieBook.Resent(w.Compiled.Heads[2], w.Compiled.Heads[2], 0.7);

        Assert.Equal((1, 0, 0), (Felt(client, 2), Felt(client, 1), Felt(w.Compiled.Heads[2], 2)));
        Assert.Equal(-1, Leaning(client, 2));
        Assert.Equal(1, Leaning(w.Compiled.Heads[2], 2));

        double Felt(PersonId by, int head) => w.Scene.Hostility(by, w.Compiled.Heads[head]);
        double Leaning(PersonId of, int head)
        {
            double[] into = [7];
            w.Loyalties.Leanings([of], head, into);
            return into[0];
        }
    }

    [Theory]
    [InlineData(0.5, 0.2, 0.7)]
    [InlineData(0.5, 0.9, 1)]
    [InlineData(0.5, -0.9, 0)]
    public void Esteem_stays_between_nothing_and_one(double before, double change, double after)
    {
        var w = SmallWorld.Plain();
        w.Esteemed(before);

        w.TieBook.Esteem(w.Compiled.Heads[0], change);

        Assert.Equal(after, w.Population.TraitOf(w.Compiled.Heads[0].Index, Trait.Prestige), 12);
    }

    [Fact]
    public void A_tie_loses_the_same_share_every_month_from_when_it_was_last_renewed()
    {
        var w = Stage.FirstDay(SmallParty.With().Set("lam", 0.1));
        var client = w.Cadre();
        w.Loyalties.Reset(w.Loyalties.WeakestTie);
        w.Clock.Turn = 2;
        w.Loyalties.FadeUntil(2);
        w.TieBook.Owe(client, w.Compiled.Heads[1], 0.8);
        Assert.Equal(0.8, w.Loyalties.LoyaltyTo(client.Index, 1), 12);
        w.Clock.Turn = 5;
        w.Loyalties.FadeUntil(5);
        Assert.Equal(0.8 * 0.9 * 0.9 * 0.9, w.Loyalties.LoyaltyTo(client.Index, 1), 12);
        w.TieBook.Owe(client, w.Compiled.Heads[1], 0.7);
        Assert.Equal(0.7, w.Loyalties.LoyaltyTo(client.Index, 1), 12);
    }

    [Fact]
    public void Ties_fade_by_the_same_part_however_many_months_have_passed()
    {
        var w = Stage.FirstDay(SmallParty.With().Set("lam", 0.5));
        w.Loyalties.Reset(w.Loyalties.WeakestTie);
        var (old, young) = (w.Cadre(0), w.Cadre(1));
        for (var month = 0; month < 1500; month++)
        {
            w.Loyalties.FadeUntil(month);
            if (month % 500 == 0)
                w.TieBook.Owe(old, w.Compiled.Heads[1], 0.8);
            if (month % 10 == 0)
                w.TieBook.Owe(young, w.Compiled.Heads[1], 0.8);
            Assert.Equal(1, w.Loyalties.LoyaltyTo(old.Index, 1) / (0.8 * Math.Pow(0.5, month % 500)), 12);
            Assert.Equal(0.8 * Math.Pow(0.5, month % 10), w.Loyalties.LoyaltyTo(young.Index, 1), 12);
        }
    }

    [Fact]
    public void Where_ties_fade_at_once_there_are_only_those_of_the_month()
    {
        var w = Stage.FirstDay(SmallParty.With().Set("lam", 1));
        var client = w.Cadre();
        for (var month = 1; month < 4; month++)
        {
            w.Loyalties.FadeUntil(month);
            Assert.Equal((0, -1), (w.Loyalties.LoyaltyTo(client.Index, 1), w.Loyalties.PatronOf(client.Index)));
            w.TieBook.Owe(client, w.Compiled.Heads[1], 0.8);
            Assert.Equal((0.8, 1), (w.Loyalties.LoyaltyTo(client.Index, 1), w.Loyalties.PatronOf(client.Index)));
        }
    }

    [Fact]
    public void Which_of_two_ties_is_the_stronger_does_not_hang_on_when_it_is_asked()
    {
        var w = Stage.FirstDay(SmallParty.With().Set("lam", 0.01));
        w.Loyalties.Reset(w.Loyalties.WeakestTie);
        var clients = Enumerable.Range(w.Compiled.People, w.Compiled.Cadres).Select(i => new PersonId(i)).ToArray();
        for (var i = 0; i < clients.Length; i++)
            w.TieBook.Owe(clients[i], w.Compiled.Heads[0], 0.5 + (0.003 * i));
        w.Loyalties.FadeUntil(7);
        // As much as is left of the older tie: which of them is the stronger is a matter of the last digit.
        foreach (var client in clients)
            w.TieBook.Owe(client, w.Compiled.Heads[1], w.Loyalties.LoyaltyTo(client.Index, 0));
        var patrons = Patrons();
        Assert.Equal([0, 1], patrons.Distinct().Order());

        for (var month = 8; month < 40; month++)
        {
            w.Loyalties.FadeUntil(month);
            for (var p = 0; p < w.Compiled.Persons; p++)
                w.Loyalties.Scale(p, 1);
            Assert.Equal(patrons, Patrons());
        }

        int[] Patrons() => [.. clients.Select(c => w.Loyalties.PatronOf(c.Index))];
    }

    [Fact]
    public void Only_those_who_hold_a_seat_and_are_members_earn_esteem_by_service()
    {
        var w = SmallWorld.Plain();
        var (removed, ill) = (w.Cadre(0), w.Compiled.Heads[2]);
        Assert.True(Earns(removed));
        Assert.True(Earns(ill));

        w.Editor.Vacate(w.SeatOf(removed, SmallWorld.Locals));
        w.Editor.Stand(ill, Standing.Incapacitated);

        Assert.False(Earns(removed));
        Assert.False(Earns(ill));

        bool Earns(PersonId person)
        {
            var before = w.Scene.EsteemOf(person);
            w.TieBook.EsteemByRank(0.1);
            return w.Scene.EsteemOf(person) > before;
        }
    }

    [Fact]
    public void From_one_end_of_the_range_of_policy_to_the_other_is_one()
    {
        var w = SmallWorld.Plain();
        w.Placed(-1, 1, 0.5, 0.5);

        Assert.Equal((1, 0.25, 0), (w.Contest.Distance(0, 1), w.Contest.Distance(1, 2), w.Contest.Distance(2, 3)));
    }

    [Fact]
    public void A_bloc_is_as_far_as_its_farthest_member_and_without_one_all_others_but_the_target_count()
    {
        var w = SmallWorld.Plain();
        w.Placed(-0.5, 0.5, 0.1, 0.9);
        Assert.Equal(0.5, w.Contest.DistanceToBloc(0, 3), 12);

        w.Blocs.LastSide[0] = AllianceSide.Bloc;
        Assert.Equal(0.5, w.Contest.DistanceToBloc(0, 3), 12);
        w.Blocs.LastSide[2] = AllianceSide.Bloc;
        Assert.Equal(0.3, w.Contest.DistanceToBloc(0, 3), 12);
        w.Blocs.LastSide[1] = AllianceSide.Bloc;
        Assert.Equal(0.5, w.Contest.DistanceToBloc(0, 3), 12);

        w.Editor.Stand(w.Compiled.Heads[1], Standing.Expelled);
        Assert.Equal(0.3, w.Contest.DistanceToBloc(0, 3), 12);
        w.Editor.Stand(w.Compiled.Heads[2], Standing.Expelled);
        Assert.Equal(0, w.Contest.DistanceToBloc(0, 3));
    }

    [Fact]
    public void Whose_only_ally_has_become_the_target_compares_himself_with_all_others()
    {
        var w = SmallWorld.Plain();
        w.Placed(-0.5, 0.5, 0.1, 0.9);
        w.Blocs.LastSide[3] = AllianceSide.Bloc;
        Assert.Equal(0.5, w.Contest.DistanceToBloc(0, 3), 12);
        w.Blocs.LastSide[0] = AllianceSide.Bloc;
        Assert.Equal(0.5, w.Contest.DistanceToBloc(0, 3), 12);
    }

    [Fact]
    public void Whoever_has_lost_his_place_has_no_part_of_what_is_seen()
    {
        var w = SmallWorld.Plain();
        w.Esteemed(0.2, 0.3, 0.5, 0.6);
        Assert.Equal(0.2 / 1.6, w.Contest.VisibleShare(0), 12);
        Assert.Equal(4, w.Contest.ActiveCount);

        w.Editor.Stand(w.Compiled.Heads[3], Standing.Expelled);
        Assert.Equal(0.2, w.Contest.VisibleShare(0), 12);
        Assert.Equal((3, false), (w.Contest.ActiveCount, w.Contest.Active(3)));

        // Out of the bureau he still sits in the committee, and out of both he has lost his place.
        w.Editor.Vacate(w.SeatOf(w.Compiled.Heads[2], SmallWorld.Bureau));
        Assert.True(w.Contest.Active(2));
        w.Editor.Vacate(w.SeatOf(w.Compiled.Heads[2], SmallWorld.Committee));
        Assert.False(w.Contest.Active(2));

        w.Esteemed(0, 0, 0, 0);
        Assert.Equal(0, w.Contest.VisibleShare(0));
    }

    [Theory]
    [InlineData(0.2)]
    [InlineData(0.5)]
    [InlineData(0)]
    public void Members_follow_as_the_exponentials_of_their_ties_say_and_without_softness_their_patron_alone(double temperature)
    {
        var w = SmallWorld.Of(SmallParty.With(set: ("temperature", temperature)));
        w.TieBook.Owe(w.Cadre(0), w.Compiled.Heads[0], 0.9);
        var members = w.Gathering.Gather(SmallWorld.Committee.Index).ToArray();
        for (var i = 0; i < members.Length; i++)
        {
            if (w.Compiled.HeadNumber(members[i]) >= 0)
                continue;
            w.TieBook.Owe(members[i], w.Compiled.Heads[i % 3], 0.1 + (0.05 * i));
            w.TieBook.Owe(members[i], w.Compiled.Heads[3], 0.2);
        }

        w.Followings.Count();

        for (var h = 0; h < w.Compiled.HeadCount; h++)
            Assert.Equal(members.Average(m => Part(m.Index, h)), w.Followings.Following[h], 9);

        double Part(int member, int head) =>
            temperature == 0
                ? w.Loyalties.PatronOf(member) == head
                    ? 1
                    : 0
                : Math.Exp(w.Loyalties.LoyaltyTo(member, head) / temperature)
                    / Enumerable.Range(0, w.Compiled.HeadCount).Sum(j => Math.Exp(w.Loyalties.LoyaltyTo(member, j) / temperature));
    }

    [Fact]
    public void The_dead_are_followed_by_nobody_and_the_living_share_what_there_is()
    {
        var w = SmallWorld.Of(SmallParty.With(set: ("temperature", 0.5)));
        var orphan = w.Gathering.Gather(SmallWorld.Committee.Index).ToArray().First(m => w.Compiled.HeadNumber(m) < 0);
        w.TieBook.Owe(orphan, w.Compiled.Heads[3], 0.9);
        w.TieBook.Owe(orphan, w.Compiled.Heads[0], 0.5);
        w.Editor.Stand(w.Compiled.Heads[3], Standing.Dead);
        var members = w.Gathering.Gather(SmallWorld.Committee.Index).Length;

        w.Followings.Count();

        // The three heads who live have one follower among themselves each, and all others but one are divided evenly.
        var (first, second) = (Math.E / (Math.E + 2), 1 / (Math.E + 2));
        Assert.Equal((1 + first + ((members - 4) / 3.0)) / members, w.Followings.Following[0], 9);
        Assert.Equal((1 + second + ((members - 4) / 3.0)) / members, w.Followings.Following[1], 9);
        Assert.Equal((1 + second + ((members - 4) / 3.0)) / members, w.Followings.Following[2], 9);
        Assert.Equal(0, w.Followings.Following[3]);
    }

    [Fact]
    public void A_threat_is_part_visible_esteem_and_part_the_following_of_some_months_ago()
    {
        var w = SmallWorld.Of(SmallParty.With(set: [("chi", 0.6), ("threat_noise", 0), ("lag", 2), ("hidden", 0)]));
        w.Esteemed(0.2, 0.3, 0.1, 0.4);
        w.Clock.Turn = 3;
        for (var h = 0; h < w.Compiled.HeadCount; h++)
            w.Followings.Following[(1 * w.Compiled.HeadCount) + h] = 0.1 * (h + 1);
        w.Editor.Stand(w.Compiled.Heads[2], Standing.Expelled);

        w.Compiled.Scenario.Alliances.Perceive(w.Contest);

        for (var by = 0; by < 4; by++)
        {
            for (var of = 0; of < 4; of++)
            {
                var seen = by == of || by == 2 || of == 2 ? 0 : (0.6 * w.Contest.VisibleShare(of)) + (0.4 * 0.1 * (of + 1));
                Assert.Equal(seen, w.Contest.Threat(by, of), 12);
            }
        }
        Assert.Equal(0.4 / 0.9, w.Contest.VisibleShare(3), 12);
    }

    [Fact]
    public void Before_there_was_anything_to_see_what_was_followed_first_is_seen()
    {
        var w = SmallWorld.Plain();
        w.Followings.Following[1] = 0.7;
        w.Clock.Turn = 2;

        Assert.Equal(0.7, w.Contest.Following(1, 2));
        Assert.Equal(0.7, w.Contest.Following(1, 5));
        Assert.Equal(0, w.Contest.Following(1, 1));
    }

    [Fact]
    public void Whoever_learns_to_look_at_following_is_misled_the_less_the_later_it_is()
    {
        var w = SmallWorld.Of(SmallParty.With(set: [("chi", 0.8), ("threat_noise", 0), ("lag", 0), ("learning", 0.5)]));
        w.Esteemed(0.2, 0.3, 0.1, 0.4);
        foreach (var turn in new[] { 0, 1, 4 })
        {
            w.Clock.Turn = turn;
            w.Compiled.Scenario.Alliances.Perceive(w.Contest);
            Assert.Equal(0.8 * Math.Exp(-0.5 * turn) * 0.3, w.Contest.Threat(0, 1), 9);
        }
    }

    [Fact]
    public void A_bloc_stands_with_any_mover_against_its_target_but_without_its_expelled()
    {
        var w = SmallWorld.Plain();
        var motion = new Move(
            new ClauseId("S8"),
            0,
            w.Compiled.Heads[0],
            w.Cadre(),
            0,
            0,
            new Decision(SmallWorld.Committee, Majority.Simple, true)
        );

        w.Sides.Take(motion);

        Assert.Equal([1, 0, 0, 0], Enumerable.Range(0, 4).Select(w.Sides.StandOf));

        (w.Blocs.Side[1], w.Blocs.Side[2], w.Blocs.Side[3]) = (AllianceSide.Bloc, AllianceSide.Neutral, AllianceSide.Target);
        w.Sides.Take(motion with { Target = w.Compiled.Heads[3] });
        Assert.Equal([1, 1, 0, -1], Enumerable.Range(0, 4).Select(w.Sides.StandOf));
        w.Editor.Stand(w.Compiled.Heads[1], Standing.Expelled);
        w.Sides.Take(motion with { Second = w.Compiled.Heads[3] });
        Assert.Equal([1, 0, 0, -1], Enumerable.Range(0, 4).Select(w.Sides.StandOf));
    }
}
