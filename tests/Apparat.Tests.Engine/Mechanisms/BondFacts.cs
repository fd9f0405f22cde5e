using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>What single deeds do to ties, each bond alone.</summary>
public sealed class BondFacts
{
    [Fact]
    public void A_client_whom_his_patron_did_not_protect_is_half_as_loyal_and_bears_a_grudge()
    {
        var (w, client) = World(new Betrayal());
        var patron = w.Compiled.Heads[1];
        w.TieBook.Owe(client, patron, 0.8);
        var before = w.Scene.Loyalty(client, patron);

        w.TieBook.After(new Deed(DeedKind.Removed, client, PersonId.None, 1));

        Assert.Equal(0.8, before, 12);
        Assert.Equal(0.4, w.Scene.Loyalty(client, patron), 12);
        Assert.Equal(0.5, w.Loyalties.HostilityTo(client.Index, 1), 12);
    }

    [Fact]
    public void Whoever_votes_against_his_patron_is_half_as_loyal_and_against_another_as_loyal_as_before()
    {
        var (w, client) = World(new Betrayal());
        w.TieBook.Owe(client, w.Compiled.Heads[1], 0.8);

        w.TieBook.After(new Deed(DeedKind.VotedAgainst, client, w.Compiled.Heads[2], 1));
        Assert.Equal(0.8, w.Scene.Loyalty(client, w.Compiled.Heads[1]), 12);

        w.TieBook.After(new Deed(DeedKind.VotedAgainst, client, w.Compiled.Heads[1], 1));
        Assert.Equal(0.4, w.Scene.Loyalty(client, w.Compiled.Heads[1]), 12);
    }

    [Fact]
    public void A_follower_of_the_dead_follows_the_nearest_of_the_living_half_as_much_and_never_himself()
    {
        var (w, client) = World(new Inheritance());
        var (dead, near, far) = (w.Compiled.Heads[0], w.Compiled.Heads[1], w.Compiled.Heads[2]);
        foreach (var (head, at) in new[] { (dead, 0.0), (near, 0.3), (far, 0.9), (w.Compiled.Heads[3], 1.0) })
            w.Population.SetTrait(head.Index, Trait.Issue1, at);
        w.Population.SetTrait(client.Index, Trait.Issue1, 0.2);
        w.TieBook.Owe(client, dead, 0.6);
        w.TieBook.Owe(near, dead, 0.6);

        w.Editor.Stand(dead, Standing.Dead);

        Assert.Equal(0.3, w.Scene.Loyalty(client, near), 12);
        Assert.Equal(0, w.Scene.Loyalty(client, far), 12);
        Assert.Equal(0, w.Loyalties.Unfaded(client.Index)[0], 12);
        // Nearest to a head is he himself; his tie goes to the next.
        Assert.Equal(0.3, w.Scene.Loyalty(near, far), 12);
    }

    [Theory]
    [InlineData(Standing.Dead)]
    [InlineData(Standing.Exiled)]
    public void Of_the_members_who_leaned_to_someone_who_is_gone_half_lean_to_whoever_was_nearest_to_him(Standing gone)
    {
        var (w, _) = World(new Inheritance());
        foreach (var (head, at) in new[] { (0, 0.0), (1, 0.9), (2, 0.3), (3, 1.0) })
            w.Population.SetTrait(w.Compiled.Heads[head].Index, Trait.Issue1, at);
        w.Membership.Leaning.AsSpan().Fill(0.2);

        w.Editor.Stand(w.Compiled.Heads[0], gone);

        for (var branch = 0; branch < w.Membership.BranchMembers.Length; branch++)
            Assert.Equal(
                [0, 0.2, 0.3, 0.2],
                w.Membership.Leaning.AsSpan(branch * w.Compiled.HeadCount, w.Compiled.HeadCount).ToArray(),
                (a, b) => Math.Abs(a - b) < 1e-12
            );
    }

    [Theory]
    [InlineData(Standing.Dead)]
    [InlineData(Standing.Exiled)]
    public void Nobody_who_followed_someone_who_is_gone_follows_a_head_in_exile(Standing gone)
    {
        var (w, client) = World(new Inheritance());
        var (followed, exiled, far) = (w.Compiled.Heads[0], w.Compiled.Heads[1], w.Compiled.Heads[2]);
        w.Placed(0, 0.1, 0.9, 1);
        w.Population.SetTrait(client.Index, Trait.Issue1, 0.1);
        w.Editor.Stand(exiled, Standing.Exiled);
        w.TieBook.Owe(client, followed, 0.6);
        w.Membership.Leaning.AsSpan().Fill(0.2);

        w.Editor.Stand(followed, gone);

        Assert.Equal((0, 0.3), (w.Scene.Loyalty(client, exiled), w.Scene.Loyalty(client, far)));
        Assert.Equal([0, 0.2, 0.3, 0.2], w.Membership.Leaning.AsSpan(0, w.Compiled.HeadCount).ToArray(), (a, b) => Math.Abs(a - b) < 1e-12);
    }

    // The first day of a small party under one bond, and a cadre without ties.
    private static (SimulationState World, PersonId Client) World(Bond bond)
    {
        var w = Stage.FirstDay(SmallParty.With() with { Bonds = [bond] });
        var client = w.Seats.Holder[w.Compiled.SeatOffset[0]];
        w.Loyalties.Reset(w.Loyalties.WeakestTie);
        return (w, new PersonId(client));
    }
}
