using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>What documents do to whom, who has heard them, who answers for a division, and what voters weigh: by hand.</summary>
public sealed class PaperFacts
{
    private static readonly DocumentId Paper = new(0);
    private static readonly PersonId A = new(0);

    [Fact]
    public void A_paper_harms_the_holder_of_the_office_it_asks_to_empty_in_two_independent_ways()
    {
        var w = SmallWorld.Plain();
        var holder = w.TheSecretary();
        foreach (var head in w.Compiled.Heads)
            Assert.Equal(head == holder ? 1 - (0.7 * 0.4) : 0.3, w.Papers.Damage(0, head.Index), 12);
        Assert.Equal(0, w.Papers.Damage(0, w.Cadre().Index));
    }

    [Fact]
    public void A_paper_lowers_esteem_among_those_who_heard_it_the_less_the_more_loyal_they_are()
    {
        var w = SmallWorld.Plain();
        w.Esteemed(0.5, 0.5, 0.5, 0.5);
        var (head, other) = (w.Compiled.Heads.First(h => h != w.TheSecretary()), w.Compiled.Heads.Last(h => h != w.TheSecretary()));
        w.TieBook.Owe(other, head, 0.6);
        Assert.Equal(0.5, w.Scene.Prestige(other, head));

        w.Editor.Tell(Paper, SmallWorld.Bureau);

        Assert.Equal(0.5 * (1 - (0.3 * 0.4)), w.Scene.Prestige(other, head), 12);
        Assert.Equal(0.5, w.Scene.Prestige(head, head), 12);
        Assert.Equal(0.5 * 0.7, w.Scene.Prestige(w.TheSecretary(), head), 12);
        Assert.Equal(0.5, w.Scene.Prestige(w.Cadre(), head), 12);
        Assert.True(w.Scene.Heard(Paper, SmallWorld.Bureau));
        Assert.False(w.Scene.Heard(Paper, SmallWorld.Locals));
    }

    [Fact]
    public void A_paper_read_to_a_joint_meeting_is_heard_by_the_members_of_each_of_its_parts()
    {
        var w = SmallWorld.Of(SmallParty.WithPlenum);
        w.Esteemed(0.5, 0.5, 0.5, 0.5);
        var head = w.Compiled.Heads.First(h => h != w.TheSecretary());
        var editor = w.Cadre();
        w.Editor.Place(editor, new Seat(SmallWorld.Newspaper, 0));

        w.Editor.Tell(Paper, w.Compiled.Organs.Single(o => o.Name == "Plenum").Id);

        Assert.Equal(0.5 * 0.7, w.Scene.Prestige(w.TheSecretary(), head), 12);
        Assert.Equal(0.5 * 0.7, w.Scene.Prestige(editor, head), 12);
        Assert.Equal(0.5, w.Scene.Prestige(w.Cadre(1), head), 12);
    }

    [Fact]
    public void A_paper_read_to_members_who_are_only_counted_lowers_esteem_among_those_who_vote()
    {
        var w = Stage.FirstDay(
            Stage.Read(
                """
                scenario: Read to members
                from: 2000-01-01
                until: 2001-02-28
                organs:
                  Members: {count: 300, meets: yearly}
                  Board: {seats: 2, rank: 1}
                people: {A: {holds: [Board]}, B: {holds: [Board]}}
                contenders: [A, B]
                branches: {number: 3, members: 100, leanings: {A: 0.3, B: 0.3}}
                traits: {heads: {prestige: {base: 0.8}}}
                documents:
                  the Paper: {harms: {A: 0.5}, audiences: [Members]}
                clauses:
                  1: Members dismiss Board
                """
            )
        );
        var (head, members) = (new PersonId(0), new OrganId(0));

        w.Editor.Tell(Paper, members);

        var voters = w.Gathering.Gather(members.Index).ToArray();
        Assert.Equal(3, voters.Length);
        Assert.All(voters, v => Assert.Equal(0.8 * (1 - (0.5 * (1 - w.Scene.Loyalty(v, head)))), w.Scene.Prestige(v, head), 12));
    }

    [Fact]
    public void The_first_telling_hands_a_paper_over_and_the_next_settles_who_hears_it()
    {
        var w = SmallWorld.Plain();
        Assert.Equal((false, false), (w.Scene.Delivered(Paper), w.Scene.Settled(Paper)));
        w.Editor.Tell(Paper, SmallWorld.Secretary);
        Assert.Equal((true, false), (w.Scene.Delivered(Paper), w.Scene.Settled(Paper)));
        w.Editor.Tell(Paper, SmallWorld.Bureau);
        Assert.Equal((true, true), (w.Scene.Delivered(Paper), w.Scene.Settled(Paper)));
    }

    [Fact]
    public void A_paper_speaks_against_the_holder_of_an_office_and_not_against_his_deputy()
    {
        var stage = new Stage(
            SmallParty.With(
                "P1: Editor stands in for Secretary\nP2: Secretary serves at the pleasure of Committee\nP3: Committee decides who hears the Paper",
                "2000-04-10: A falls ill\n2000-05-10: D adds a postscript to the Paper\n2000-06-10: the Paper is delivered to Committee",
                set: ("nu", 0)
            )
        );
        var asked = Enumerable
            .Range(0, 60)
            .SelectMany(run => stage.Play(6, run).Where(e => IsAsked(e) || e.Kind == TraceKind.Appended))
            .ToArray();

        Assert.Contains(asked, IsAsked);
        Assert.All(asked, e => Assert.Equal(A, e.Person));
    }

    [Fact]
    public void A_paper_does_not_ask_for_the_removal_of_whoever_has_followed_the_man_it_names()
    {
        var stage = new Stage(
            SmallParty.With(
                "P1: Committee decides who hears the Paper\nP2: Secretary serves at the pleasure of Committee",
                "2000-04-10: D adds a postscript to the Paper\n2002-06-10: the Paper is delivered to Committee"
            )
        );
        var (asked, successors) = (0, 0);
        for (var run = 0; run < 200; run++)
        {
            var entries = stage.Play(6, run);
            var named = entries.Find(e => e.Kind == TraceKind.Appended).Person;
            asked += entries.Count(e => IsAsked(e) && e.Person == named);
            successors += entries.Count(e => IsAsked(e) && e.Person != named);
        }
        Assert.True(asked > 0);
        Assert.Equal(0, successors);
    }

    [Fact]
    public void A_paper_that_is_not_withheld_is_read_to_its_widest_audience_when_that_meets()
    {
        var stage = new Stage(
            SmallParty
                .With("P1: Bureau decides who hears the Paper", "2000-04-10: the Paper is delivered to Bureau", set: ("leak", 1))
                .Set("b_band", 0)
                .Set("b_loy", 0)
                .Meeting("Committee", new Meetings([], EveryMonths: 6))
        );
        var read = 0;
        for (var run = 0; run < 60; run++)
        {
            var entries = stage.Play(6, run);
            var withheld = entries.Exists(e => e is { Kind: TraceKind.Voted, Clause.Text: "P1", Value: > 0 });
            var heard = Assert.Single(entries, e => e.Kind == TraceKind.Heard && e.Organ == SmallWorld.Committee);
            // What is withheld leaks at once, whoever meets.
            Assert.Equal(withheld ? 3 : 6, heard.Turn.Index);
            read += withheld ? 0 : 1;
        }
        Assert.InRange(read, 1, 59);
    }

    [Fact]
    public void What_a_paper_asks_for_is_decided_as_the_charter_says_when_those_meet_who_may()
    {
        var stage = new Stage(
            SmallParty
                .With(
                    "P1: Committee dismisses Secretary by two thirds, in secret",
                    "2000-04-10: the Paper is delivered to Committee",
                    set: ("nu", 0)
                )
                .Meeting("Committee", new Meetings([], EveryMonths: 6))
        );
        for (var run = 0; run < 20; run++)
        {
            var asked = Assert.Single(stage.Play(6, run), IsAsked);
            Assert.Equal((6, 10, false), (asked.Turn.Index, asked.Needed, asked.Move.By.Open));
        }
    }

    [Fact]
    public void A_paper_that_leaks_asks_for_nothing()
    {
        var stage = new Stage(
            SmallParty
                .WithPapers(
                    "the Memo: {harms: {B: 0.2}, audiences: [Bureau, Locals, Committee]}",
                    "P1: Bureau decides who hears the Paper\nP2: Bureau decides who hears the Memo\nP3: Secretary serves at the pleasure of Committee",
                    "2000-04-10: the Paper is delivered to Bureau\n2002-06-10: the Memo is delivered to Bureau"
                )
                .Set("leak", 1)
                .Set("nu", 0)
                .Set("b_band", 0)
        );
        var leaked = 0;
        for (var run = 0; run < 60; run++)
        {
            var entries = stage.Play(6, run);
            var withheld = entries.Exists(e => e is { Kind: TraceKind.Voted, Clause.Text: "P1", Value: > 0 });
            Assert.Contains(entries, e => e is { Kind: TraceKind.Heard, Value: 1 } && e.Organ == SmallWorld.Committee);
            Assert.Equal(withheld ? 0 : 1, entries.Count(IsAsked));
            leaked += withheld ? 1 : 0;
        }
        Assert.InRange(leaked, 1, 59);
    }

    [Fact]
    public void Whoever_heard_a_part_is_moved_by_that_part_until_he_hears_the_whole()
    {
        var w = SmallWorld.Plain();
        w.Esteemed(0.5, 0.5, 0.5, 0.5);
        var head = w.Compiled.Heads.First(h => h != w.TheSecretary());
        w.Editor.Tell(Paper, SmallWorld.Secretary);
        w.Hearsay.Tell(Paper.Index, SmallWorld.Bureau.Index, 0.4);
        var member = w.Compiled.Heads.Last(h => h != w.TheSecretary());

        Assert.Equal(0.5 * (1 - (0.4 * 0.3)), w.Scene.Prestige(member, head), 12);
        // The secretary had heard it whole before, and goes on knowing it.
        Assert.Equal(0.5 * 0.7, w.Scene.Prestige(w.TheSecretary(), head), 12);
        // Of those who have heard nothing, none suspects anything yet.
        Assert.Equal(0.5, w.Scene.Prestige(w.Cadre(), head), 12);

        w.Hearsay.Suspect(Paper.Index, 0);
        Assert.Equal(0.5, w.Scene.Prestige(w.Cadre(), head), 12);
        w.Hearsay.Suspect(Paper.Index, 0.2);
        Assert.Equal(0.5 * (1 - (0.2 * 0.3)), w.Scene.Prestige(w.Cadre(), head), 12);

        w.Editor.Tell(Paper, SmallWorld.Committee);
        Assert.Equal(0.5 * 0.7, w.Scene.Prestige(member, head), 12);
    }

    [Theory]
    [InlineData("leak", 0.2)]
    [InlineData("read_part", 0.5)]
    [InlineData("ups", 0.3)]
    [InlineData("alarm", 4)]
    public void A_paper_that_is_never_handed_over_changes_nothing_for_the_one_after_it(string parameter, double value)
    {
        const string Clauses = "P1: Committee decides who hears the Paper\nP2: Secretary serves at the pleasure of Committee";
        const string Events =
            "2000-03-10: D may add a postscript to the Paper\n2000-06-10: the Paper is delivered to Secretary\n2000-09-10: the Paper is delivered to Committee";
        var alone = SmallParty.WithPapers("", Clauses, Events).Set(parameter, value);
        var second = SmallParty
            .WithPapers("the Other: {harms: {A: 0.5, B: 0.1}, audiences: [Locals, Congress]}", Clauses, Events)
            .Set(parameter, value);
        Assert.Equal((1, 2), (alone.Documents.Length, second.Documents.Length));
        var (one, two) = (new Stage(alone), new Stage(second));

        var moved = 0;
        for (var run = 0; run < 30; run++)
        {
            var first = one.Play(6, run).Select(Nameless).ToArray();
            Assert.Equal(first, two.Play(6, run).Select(Nameless));
            moved += first.Any(e => e.Kind == TraceKind.Voted && e.By.IsNone) ? 1 : 0;
        }
        // The motion that the paper asks for is put by nobody.
        Assert.True(moved > 0);

        // The number of the paper is the only thing that differs.
        static TraceEntry Nameless(TraceEntry e) =>
            e with
            {
                Value = e.Kind is TraceKind.Heard or TraceKind.Appended or TraceKind.Happened ? 0 : e.Value,
                Roll = null,
                Asks = null,
            };
    }

    [Theory]
    [InlineData(true, 8, 8, 1)]
    [InlineData(true, 9, 8, 0.5)]
    [InlineData(true, 11, 8, 0.25)]
    [InlineData(false, 9, 8, 0)]
    [InlineData(false, 7, 8, 1)]
    [InlineData(false, 6, 8, 0.5)]
    [InlineData(true, 7, 8, 0)]
    public void Whoever_won_answers_the_less_the_more_others_would_have_had_to_change_first(
        bool saidYes,
        int yes,
        int needed,
        double answer
    )
    {
        var w = SmallWorld.Plain();
        var head = w.Compiled.Heads[1].Index;
        w.Divisions.Note(head, saidYes, yes, needed);
        Assert.Equal(answer, w.Divisions.Of(1));

        w.Divisions.Note(head, saidYes: true, 8, 8);
        Assert.Equal((answer + 1) / 2, w.Divisions.Of(1));
        w.Divisions.Note(w.Cadre().Index, saidYes: true, 8, 8);
        Assert.Equal(0, w.Divisions.Of(0));
    }

    [Fact]
    public void A_paper_read_to_a_body_costs_whom_it_harms_as_far_as_that_body_reaches_in_the_decisive_one()
    {
        var w = SmallWorld.Plain();
        var head = w.Compiled.Heads.First(h => h != w.TheSecretary());
        Assert.Equal(-0.3 * 5 / 15, Change(SmallWorld.Bureau), 12);
        Assert.Equal(-0.3 * 12 / 15, Change(SmallWorld.Locals), 12);
        Assert.Equal(-0.3, Change(SmallWorld.Committee), 12);
        Assert.Equal(-0.3, Change(SmallWorld.Congress), 12);
        w.DryRun.Otherwise = true;
        Assert.Equal(0.3, Change(SmallWorld.Congress), 12);
        w.DryRun.Otherwise = false;
        w.Editor.Tell(Paper, SmallWorld.Bureau);
        Assert.Equal(0, Change(SmallWorld.Bureau));

        double Change(OrganId audience)
        {
            w.DryRun.Reset();
            w.DryRun.Tell(Paper, audience);
            return w.DryRun.ChangeOf(head.Index);
        }
    }

    [Theory]
    [InlineData(0.25)]
    [InlineData(1)]
    [InlineData(0)]
    public void A_paper_of_which_a_part_is_read_costs_that_part(double part)
    {
        var w = SmallWorld.Of(SmallParty.With("P1: Bureau decides who hears the Paper", set: ("read_part", part)));
        var power = w.Compiled.Rules.Select(r => r.Rule).OfType<DecidesWhoHears>().Single();
        var head = w.Compiled.Heads.First(h => h != w.TheSecretary());
        w.DryRun.Reset();

        power.Do(new Move(new ClauseId("P1"), 0, head, PersonId.None, SmallWorld.Committee.Index, 0, default), w.DryRun);

        Assert.Equal(-0.3 * part, w.DryRun.ChangeOf(head.Index), 12);
    }

    [Fact]
    public void Whom_a_motion_would_remove_has_his_standing_at_stake_although_nobody_sponsors_it()
    {
        var w = SmallWorld.Of(SmallParty.With(set: ("stake", 0.75)));
        var target = w.Compiled.Heads.First(h => h != w.TheSecretary());
        var by = new Decision(SmallWorld.Committee, Majority.Simple, Open: true);
        var removal = new Move(new ClauseId("S8"), 0, PersonId.None, target, SmallWorld.Bureau.Index, 0, by) { Kind = MoveKind.Removal };
        var power = (Power)w.Compiled.Rules.Single(r => r.Clause.Text == "S8").Rule;

        // The seat alone would cost him half of the highest rank.
        w.Stakes.Prepare(removal, power.Compiled());

        Assert.Equal([(target, -0.75)], w.Stakes.OfHeads.ToArray());
    }

    [Fact]
    public void Voters_fear_the_longest_arm_of_each_side_as_likely_as_it_wins()
    {
        var w = Struggling(out var removal, out var members);
        w.Floor.Weigh(removal, null);
        var q = w.Tally.Forecast;
        Assert.InRange(q, 0.001, 0.999);
        var fears = new Fears();
        var weight = w.Scene[fears.Weight] * w.Scene[fears.Severity];
        var utility = Utility(w, fears, removal, members);
        Assert.Contains(utility, u => u != 0);
        for (var i = 0; i < members.Length; i++)
        {
            var expected = (weight * q * Reach(1, members[i])) - (weight * (1 - q) * Reach(-1, members[i]));
            Assert.Equal(expected, utility[i], 9);
        }
        Assert.All(Utility(w, fears, removal with { By = removal.By with { Open = false } }, members), u => Assert.Equal(0, u));

        double Reach(int side, PersonId voter)
        {
            var most = 0.0;
            foreach (var head in w.Sides.Of(side))
                most = Math.Max(most, w.Dependences.Of(voter.Index, w.Compiled.HeadNumber(head)));
            return most;
        }
    }

    [Fact]
    public void Voters_who_fear_all_together_fear_that_any_of_a_side_reaches_them()
    {
        var w = Struggling(out var removal, out var members);
        w.Floor.Weigh(removal, null);
        var q = w.Tally.Forecast;
        var fears = new JointFears();
        var weight = w.Scene[fears.Weight] * w.Scene[fears.Severity];
        var utility = Utility(w, fears, removal, members);
        for (var i = 0; i < members.Length; i++)
            Assert.Equal((weight * q * Reach(1, members[i])) - (weight * (1 - q) * Reach(-1, members[i])), utility[i], 9);

        double Reach(int side, PersonId voter)
        {
            var spared = 1.0;
            foreach (var head in w.Sides.Of(side))
                spared *= 1 - w.Dependences.Of(voter.Index, w.Compiled.HeadNumber(head));
            return 1 - spared;
        }
    }

    [Fact]
    public void Policy_is_weighed_by_the_squares_or_by_the_lengths_of_the_ways_to_it()
    {
        var w = Struggling(out var removal, out var members);
        w.Opinions.Policy[0] = 0.2;
        var motion = removal with { Kind = MoveKind.Policy, Object = 0, Position = -0.4, Target = PersonId.None };
        w.Floor.Weigh(motion, null);
        var (squares, lengths) = (Utility(w, new Policies(), motion, members), Utility(w, new PoliciesByDistance(), motion, members));
        var weight = w.Scene[new Policies().Weight];
        for (var i = 0; i < members.Length; i++)
        {
            var at = w.Population.TraitOf(members[i].Index, Trait.Issue1);
            Assert.Equal(weight * (Math.Pow((0.2 - at) / 2, 2) - Math.Pow((-0.4 - at) / 2, 2)), squares[i], 9);
            Assert.Equal(weight * (Math.Abs(0.2 - at) - Math.Abs(-0.4 - at)) / 2, lengths[i], 9);
        }
        Assert.All(Utility(w, new Policies(), removal, members), u => Assert.Equal(0, u));
        Assert.All(Utility(w, new PoliciesByDistance(), removal, members), u => Assert.Equal(0, u));
    }

    [Fact]
    public void A_side_is_esteemed_as_its_best_head_is_and_a_little_for_its_numbers()
    {
        var w = Struggling(out var removal, out var members);
        w.Floor.Weigh(removal, null);
        var deference = new Deference();
        var (weight, size) = (w.Scene[deference.Weight], w.Scene[deference.Size]);
        var (best, summed) = (Utility(w, deference, removal, members), Utility(w, new SummedPrestige(), removal, members));
        Assert.Equal((2, 2), (w.Sides.Of(1).Length, w.Sides.Of(-1).Length));
        for (var i = 0; i < members.Length; i++)
        {
            Assert.Equal(weight * (Of(1, i).Max() - Of(-1, i).Max()), best[i], 9);
            Assert.Equal(weight * (Of(1, i).Sum() - Of(-1, i).Sum()), summed[i], 9);
        }

        // Two against one: the greater number counts by the logarithm of one more than it.
        w.Blocs.Side[w.Compiled.HeadNumber(removal.Second)] = AllianceSide.Neutral;
        w.Blocs.Threat.AsSpan().Clear();
        var lone = removal with { Second = PersonId.None };
        w.Floor.Weigh(lone, null);
        Assert.Equal((2, 1), (w.Sides.Of(1).Length, w.Sides.Of(-1).Length));
        best = Utility(w, deference, lone, members);
        for (var i = 0; i < members.Length; i++)
            Assert.Equal(weight * (Of(1, i).Max() - Of(-1, i).Max() + (size * Math.Log(3.0 / 2))), best[i], 9);

        double[] Of(int side, int member) => [.. w.Sides.Of(side).ToArray().Select(h => w.Scene.Prestige(members[member], h))];
    }

    [Fact]
    public void Allies_weigh_the_threat_above_an_even_share_and_nobody_else_does()
    {
        var w = Struggling(out var removal, out var members);
        var (target, ally, stranger) = (
            w.Compiled.HeadNumber(removal.Target),
            w.Compiled.HeadNumber(removal.Sponsor),
            w.Compiled.HeadNumber(removal.Second)
        );
        w.Blocs.Side.AsSpan().Clear();
        (w.Blocs.Side[target], w.Blocs.Side[ally]) = (AllianceSide.Target, AllianceSide.Bloc);
        (w.Blocs.Threat[(ally * 4) + target], w.Blocs.Threat[(stranger * 4) + target]) = (0.65, 0.9);
        removal = removal with { Second = PersonId.None };
        w.Floor.Weigh(removal, new Dismisses(SmallWorld.Committee, [SmallWorld.Bureau]).Compiled());
        var threat = new CommonThreat();
        var change = w.Scene.Stakes.ToArray().Single(s => s.Head == removal.Target).Change;
        Assert.True(change < 0);

        var utility = Utility(w, threat, removal, members);

        for (var i = 0; i < members.Length; i++)
            Assert.Equal(members[i] == removal.Sponsor ? -w.Scene[threat.Sensitivity] * (0.65 - 0.25) * change : 0, utility[i], 9);
    }

    [Fact]
    public void Of_those_who_would_vote_no_and_may_sit_the_one_nearest_to_a_yes_is_bought_and_no_head_ever()
    {
        var w = Struggling(out var removal, out var members);
        removal = removal with { Bias = -4 };
        w.Floor.Weigh(removal, null);
        var first = w.Tally.NearestToYes(removal, SmallWorld.Newspaper.Index);
        Assert.True(first >= 0);
        Assert.True(w.Compiled.HeadNumber(members[first]) < 0);
        w.Gathering.Voters.Promises[first] = 0.5;
        var second = w.Tally.NearestToYes(removal, SmallWorld.Newspaper.Index);
        Assert.NotEqual(first, second);
        Assert.True(second >= 0);
        // All of them sit in the committee: none may be promised what he has.
        Assert.Equal(-1, w.Tally.NearestToYes(removal, SmallWorld.Committee.Index));
    }

    // Nobody moves what a paper asks for.
    private static bool IsAsked(TraceEntry e) => e.Kind == TraceKind.Voted && e.By.IsNone && e.Organ == SmallWorld.Committee;

    private static double[] Utility(SimulationState w, Motive motive, in Move move, PersonId[] voters)
    {
        var utility = new double[voters.Length];
        motive.Add(w.Scene, move, voters, utility);
        return utility;
    }

    // Two heads stand together against two others before the committee; each has some power over the seats of those who vote.
    private static SimulationState Struggling(out Move removal, out PersonId[] members)
    {
        var w = SmallWorld.Of(SmallParty.With("P1: Editor dismisses Committee\nP2: Secretary dismisses Committee"));
        w.Esteemed(0.7, 0.6, 0.5, 0.4);
        foreach (var name in new[] { "P1", "P2" })
            w.Compliance.SetShare(w.Compiled.Provisions.Single(p => p.Name == name).Index, name == "P1" ? 0.3 : 0.45);
        var sponsor = w.TheSecretary();
        var rivals = w.Compiled.Heads.Where(h => h != sponsor).ToArray();
        var editor = w.Officers.ActorOf(SmallWorld.Newspaper.Index);
        var target = rivals.Single(h => h.Index == editor);
        var (second, ally) = (rivals.First(h => h != target), rivals.Last(h => h != target));
        (
            w.Blocs.Side[w.Compiled.HeadNumber(target)],
            w.Blocs.Side[w.Compiled.HeadNumber(second)],
            w.Blocs.Side[w.Compiled.HeadNumber(ally)]
        ) = (AllianceSide.Target, AllianceSide.Target, AllianceSide.Bloc);
        members = w.Gathering.Gather(SmallWorld.Committee.Index).ToArray();
        removal = new Move(
            new ClauseId("S8"),
            0,
            sponsor,
            target,
            SmallWorld.Bureau.Index,
            0,
            new Decision(SmallWorld.Committee, Majority.Simple, Open: true)
        )
        {
            Kind = MoveKind.Removal,
            Second = second,
        };
        return w;
    }
}
