namespace Apparat.Tests;

/// <summary>The search for the fewest seats that lead to control, where it cannot go through all ways.</summary>
public sealed class CutSearchFacts
{
    private static readonly string[] Names = "Alder Birch Cedar Elm Fir Hazel Larch Maple Oak Pine Rowan Willow".Split(' ');

    [Fact]
    public void Twelve_bodies_that_fill_one_anothers_seats_get_their_finding_and_it_says_that_the_search_was_cut_short()
    {
        var result = Lint.Run(DenseRing(12), TestContext.Current.CancellationToken);

        var notes = Assert.Single(result.Findings, finding => finding.Circles.Length > 1).Notes;
        Assert.StartsWith("At least 100 selection loops", notes[0], StringComparison.Ordinal);
        Assert.StartsWith("Apparat cut the search for the fewest seats short.", notes[1], StringComparison.Ordinal);
        Assert.False(result.Cost.IsExact);
    }

    // Each of three councils has two seats, and takes both to decide. Two whole councils fill the third.
    // One whole council fills a seat of each other, so one more seat is enough: three.
    [Fact]
    public void Wherever_a_search_is_cut_its_bounds_hold_and_it_stops_soon()
    {
        var game = Lint.Context(DenseRing(3)).Game;
        var target = game.FillAll(_ => true);
        var cancel = TestContext.Current.CancellationToken;
        var whole = MinimalCaptureSet.Of(game, target, int.MaxValue, long.MaxValue, out var wholeWork, cancel);
        Assert.Equal((3, true), (whole.Size, whole.IsExact));

        for (var allowed = 0L; allowed < wholeWork; allowed += 1 + (wholeWork / 200))
        {
            var cut = MinimalCaptureSet.Of(game, target, int.MaxValue, allowed, out var work, cancel);

            Assert.InRange(3, cut.AtLeast, Assert.NotNull(cut.Size));
            Assert.True(!cut.IsExact || cut.Size == 3);
            Assert.InRange(work, 0, allowed + 2000);
        }
    }

    private static Scenario DenseRing(int bodies)
    {
        var sentences =
            from one in Names.Take(bodies)
            from other in Names.Take(bodies)
            where one != other
            select $"The {one} Council appoints one member of the {other} Council.";
        return TypedRules.Open(string.Join('\n', sentences)).Draft.Scenario;
    }
}
