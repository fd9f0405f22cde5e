using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>What becomes of those who offer to resign, and of those who vote on it.</summary>
public sealed class ResignationFacts
{
    private const string Offers = "P1: Secretary offers to resign to Committee";

    [Fact]
    public void Whoever_was_taken_at_his_word_does_not_take_the_office_back_before_it_is_filled_anew_at_its_term()
    {
        var accepted = 0;
        var stage = new Stage(SmallParty.With(Offers, set: [("resigning", 0.5), ("nu", 0), ("b_loy", 2), ("b_band", 0), ("camps", 0)]));
        for (var run = 0; run < 300; run++)
        {
            var gone = PersonId.None;
            foreach (var e in stage.Play(1, run).Where(e => e.Organ == SmallWorld.Secretary || e.Clause.Text == "P1"))
            {
                if (e is { Kind: TraceKind.Voted, Value: > 0 })
                    (gone, accepted) = (e.Person, accepted + 1);
                // The yearly election fills the office before it is told as renewed.
                else if (e.Kind == TraceKind.Renewed || (e.Turn.Index > 0 && e.Turn.Index % 12 == 0))
                    gone = PersonId.None;
                else if (e.Kind == TraceKind.Placed)
                    Assert.NotEqual(gone, e.Person);
            }
        }
        Assert.True(accepted > 10);
    }

    [Fact]
    public void Whoever_stands_in_for_the_holder_has_no_office_to_offer()
    {
        var party = SmallParty.With(
            $"{Offers}\nP2: Editor stands in for Secretary",
            "2000-04-10: A falls ill",
            set: [("resigning", 1), ("nu", 0)]
        );
        var stage = new Stage(party);
        var offers = 0;
        for (var run = 0; run < 20; run++)
        {
            var secretary = party.Cast.People.Single(p => p.Name == "A").Id;
            foreach (var e in stage.Play(1, run).Where(e => e.Organ == SmallWorld.Secretary || e.Clause.Text == "P1"))
            {
                if (e.Kind == TraceKind.Placed)
                    secretary = e.Person;
                if (e.Kind != TraceKind.Voted)
                    continue;
                Assert.Equal(secretary, e.Person);
                offers++;
            }
        }
        Assert.True(offers > 20);
    }

    [Fact]
    public void It_is_decided_as_the_clause_says_and_by_simple_majority_where_that_is_struck()
    {
        var twoThirds = SmallParty.With($"{Offers} by two thirds", set: [("resigning", 1), ("nu", 0)]);
        Assert.Equal(10, Needed(twoThirds));
        Assert.Equal(8, Needed(twoThirds.Struck("P1/threshold")));

        static int Needed(Scenario scenario) => new Stage(scenario).Play(1, 0).First(e => e.Clause.Text == "P1").Needed;
    }

    [Theory]
    [InlineData(40, 0.3, 0.5)]
    [InlineData(-40, 0.6, 0)]
    public void A_client_who_votes_to_let_his_patron_go_breaks_with_him_also_where_nobody_has_moved_it(
        double bias,
        double tie,
        double grudge
    )
    {
        var w = Stage.FirstDay(SmallParty.With() with { Bonds = [new Betrayal()], Motives = [new StatusQuo()] });
        w.Loyalties.Reset(w.Loyalties.WeakestTie);
        var (patron, client) = (w.TheSecretary(), new PersonId(w.Seats.HoldersOf(SmallWorld.Committee.Index)[^1]));
        w.TieBook.Owe(client, patron, 0.6);
        var by = new Decision(SmallWorld.Committee, Majority.Simple, Open: true);
        var move = new Move(new ClauseId("S8"), 0, PersonId.None, patron, SmallWorld.Bureau.Index, 0, by)
        {
            Kind = MoveKind.Removal,
            Bias = bias,
        };

        w.Floor.PutToVote(move, null);

        Assert.Equal(tie, w.Scene.Loyalty(client, patron), 12);
        Assert.Equal(grudge, w.Scene.Hostility(client, patron), 12);
    }
}
