namespace Apparat.Tests;

/// <summary>What it costs to be voted out, censured or exiled, and when whoever was voted out may stand again: by hand.</summary>
public sealed class SanctionFacts
{
    [Theory]
    [InlineData("S8", "D", 1)]
    [InlineData("S8", "A", 2)]
    [InlineData("S9", "D", 2)]
    [InlineData("S9", "A", 3)]
    public void Whoever_is_voted_out_keeps_nine_tenths_of_his_esteem_for_each_seat_he_loses(string clause, string target, int seats)
    {
        var (w, head) = Esteemed(target);
        var before = w.Seats.Of(head.Index).Length;

        Assert.True(Put(w, clause, head, carried: true));

        Assert.Equal(seats, before - w.Seats.Of(head.Index).Length);
        Assert.Equal(0.8 * Math.Pow(0.9, seats), w.Population.TraitOf(head.Index, Trait.Prestige), 12);
    }

    [Fact]
    public void Whoever_keeps_his_seats_keeps_his_esteem_but_for_what_a_censure_takes_once()
    {
        var (w, head) = Esteemed("D");

        Assert.False(Put(w, "S8", head, carried: false));
        Assert.Equal(0.8, w.Population.TraitOf(head.Index, Trait.Prestige));

        Assert.True(Put(w, "P1", head, carried: true));
        Assert.Equal(0.8 * 0.7, w.Population.TraitOf(head.Index, Trait.Prestige), 12);
    }

    [Fact]
    public void Whoever_was_voted_out_at_a_renewal_is_not_elected_at_the_same_and_may_be_at_the_next()
    {
        var party = Stage.Read(
            """
            scenario: A renewal
            from: 2000-01-01
            until: 2000-12-31
            organs:
              Council: {seats: 5}
              Board:   {seats: 1, rank: 1, pool: [Council], closed: yes}
            people:
              Favourite: {holds: [Council, Board]}
              A: {holds: [Council]}
              B: {holds: [Council]}
              C: {holds: [Council]}
              D: {holds: [Council]}
            contenders: [Favourite]
            clauses:
              1: Council elects Board by majority
            """
        );
        // All vote to remove him, and all want him back.
        var w = SmallWorld.Of(party with { Motives = [new Wanted()], Criteria = [new Favoured()] });
        var (favourite, board) = (w.Compiled.Heads[0], new OrganId(1));
        w.Esteemed(0);
        var mover = party.Cast.People.Single(p => p.Name == "A").Id;
        w.Population.SetTrait(mover.Index, Trait.Prestige, 1);
        w.TieBook.Resent(mover, favourite, 0.1);

        Renew();
        Assert.False(w.Seats.Sits(favourite.Index, board.Index));
        Assert.Equal(0, w.Seats.Vacant[board.Index]);

        w.Editor.Vacate(new Seat(board, 0));
        Renew();
        Assert.True(w.Seats.Sits(favourite.Index, board.Index));

        void Renew() => w.Renewals.Renew(board.Index, w.Rulebook.RenewalRule(board.Index)!);
    }

    [Fact]
    public void Exile_costs_the_expelled_as_much_as_readmission_would_bring_although_he_holds_no_seat()
    {
        var w = SmallWorld.Of(SmallParty.With("P1: Committee exiles the expelled"));
        var target = w.Compiled.Heads[2];
        w.Editor.Stand(target, Standing.Expelled);
        Assert.Equal(0, w.Seats.Of(target.Index).Length);

        w.Stakes.Prepare(Motion(w, "P1", target, MoveKind.Other) with { Sponsor = PersonId.None }, Power(w, "P1"));

        Assert.Equal([(target, -0.25)], w.Stakes.OfHeads.ToArray());
    }

    // All hold a seat in the committee and one in the bureau, and A is its secretary.
    private static (SimulationState World, PersonId Head) Esteemed(string target)
    {
        var w = SmallWorld.Of(SmallParty.With("P1: Committee censures Bureau", set: ("censure", 0.3)));
        w.Esteemed(0.8, 0.8, 0.8, 0.8);
        return (w, w.Compiled.Scenario.Cast.People.Single(p => p.Name == target).Id);
    }

    private static bool Put(SimulationState w, string clause, PersonId target, bool carried) =>
        w.Floor.PutToVote(Motion(w, clause, target, MoveKind.Removal) with { Bias = carried ? 40 : -40 }, Power(w, clause));

    private static Move Motion(SimulationState w, string clause, PersonId target, MoveKind kind) =>
        new(
            new ClauseId(clause),
            0,
            w.Compiled.Heads.First(h => h != target),
            target,
            SmallWorld.Bureau.Index,
            0.3,
            new Decision(SmallWorld.Committee, Majority.Simple, Open: true)
        )
        {
            Kind = kind,
        };

    private static PowerEffects Power(SimulationState w, string clause) =>
        w.Compiled.Rules.First(r => r.Clause.Text == clause && r.Provision >= 0).Power!;

    private sealed record Wanted : Motive
    {
        public override void Add(Situation now, in Move move, ReadOnlySpan<PersonId> voters, Span<double> utility)
        {
            foreach (ref var u in utility)
                u += 40;
        }
    }

    private sealed record Favoured : Criterion
    {
        public override void Add(
            Situation now,
            ReadOnlySpan<PersonId> choosers,
            Seat seat,
            ReadOnlySpan<PersonId> candidates,
            Span<double> utility
        )
        {
            if (candidates.IndexOf(now.Contenders[0]) is >= 0 and var at)
                utility.Slice(at * choosers.Length, choosers.Length).Fill(200);
        }
    }
}
