namespace Apparat.Tests;

/// <summary>What a program gets from <see cref="Recount.Run"/> and <see cref="Beliefs.About"/>.</summary>
public sealed class PublicCallFacts : AtTheConsole
{
    private const string Flagship = "history/bolshevik-party";

    private readonly string _votes;

    public PublicCallFacts()
    {
        _votes = Write(
            "council.csv",
            "Motion,Date,Ann,Bo,Cy,Di,Eve\nHall,2023-06-12,Yes,No,No,Yes,Yes\nDues,2023-09-04,Yes,Yes,Yes,No,Yes\n"
        );
        Write("members.csv", "name,appointed_by\nAnn,\nBo,\nCy,\nDi,Ann\nEve,Ann\n");
    }

    [Fact]
    public void A_recount_gives_each_vote_with_the_sides_of_old_and_new_members()
    {
        var votes = Recount.Run(_votes, new() { By = ["Ann"] }).Votes;

        Assert.Equal(
            [
                ("Hall", new(2023, 6, 12), RecountVerdict.MadeTheMajority, new(1, 2), new(2, 0)),
                ("Dues", new(2023, 9, 4), RecountVerdict.NotNeeded, new(3, 0), new(1, 1)),
            ],
            votes.Select(vote => (vote.Title, vote.Date, vote.Verdict, vote.Old, vote.New))
        );
        Assert.Equal([votes[1]], Recount.Run(_votes, new() { By = ["Ann"], Vote = "dues" }).Votes);
    }

    [Fact]
    public void An_order_that_does_not_fit_the_votes_is_refused() =>
        Assert.All<RecountOrder>(
            [new() { Since = "2023", By = ["Ann"] }, new() { By = ["Zed"] }, new() { Vote = "Pool" }, new() { Presume = "maybe" }],
            order => Assert.Throws<VoteChoiceException>(() => Recount.Run(_votes, order))
        );

    [Fact]
    public void Beliefs_out_of_range_are_refused() =>
        Assert.All<BeliefOrder>(
            [new() { Support = 30 }, new() { Support = double.NaN }, new() { Deference = -1 }, new() { Runs = 0 }],
            order => Assert.Throws<VoteChoiceException>(() => Beliefs.About(Flagship, order))
        );

    [Fact]
    [Trait("Speed", "Slow")]
    public void The_chosen_beliefs_change_the_chances_but_no_verdict()
    {
        var (usual, deferring) = (Beliefs.About(Flagship).Votes, Beliefs.About(Flagship, new() { Deference = 2 }).Votes);

        Assert.All(usual, vote => Assert.True(vote.Date >= vote.PowersEnd));
        Assert.Equal(usual.Select(vote => vote with { Fails = 0 }), deferring.Select(vote => vote with { Fails = 0 }));
        Assert.True(deferring.Sum(vote => vote.Fails) < usual.Sum(vote => vote.Fails));
    }
}
