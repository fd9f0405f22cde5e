namespace Apparat.Tests;

/// <summary>What must hold of the count of years in any rules, on seeded small ones.</summary>
public sealed class YearLaws
{
    private static IEnumerable<SmallPyramid> Pyramids => Enumerable.Range(0, SampleCount.Of(3000, few: 300)).Select(SmallPyramid.Draw);

    [Fact]
    public void The_count_equals_a_replay_of_every_seat() => Assert.All(Pyramids, pyramid =>
        {
            var (replay, count) = (pyramid.Replay().ToList(), CountOf(pyramid));
            var needed = (pyramid.Bodies[^1].Seats / 2) + 1;
            var untilFull = replay[..(replay.IndexOf(replay.Max()) + 1)];
            int? alone = replay.Max() < needed ? null : replay.FindIndex(own => own >= needed);

            Assert.Equal(
                Told(untilFull, needed, alone),
                Told(count.Holder == "Chair" ? count.Own : [0], count.Needed, count.Holder == "Chair" ? count.AloneFrom : null)
            );

            string Told(IEnumerable<int> own, int needed, int? alone) => $"{pyramid.Rows}: {string.Join(' ', own)}, {needed} from {alone}";
        });

    [Fact]
    public void The_samples_have_a_holder_who_gets_through_four_tiers_and_one_who_never_does()
    {
        var tall = Pyramids
            .Where(pyramid => pyramid.Bodies.Length == 4)
            .ToLookup(pyramid => pyramid.Replay().Last() > pyramid.Bodies[^1].Seats / 2);

        Assert.All([true, false], wins => Assert.True(tall[wins].Count() >= 10));
    }

    [Fact]
    public void A_headline_names_no_year_if_a_term_that_counts_is_only_guessed() =>
        Assert.All(
            Pyramids.Where(pyramid => !pyramid.Bodies[^1].IsAtWill && pyramid.Replay().Last() > pyramid.Bodies[^1].Seats / 2).Take(40),
            pyramid =>
            {
                var guessed = pyramid.Rows.Replace("board term=", "guessed: board term=", StringComparison.Ordinal);

                Assert.Matches("(Within|In about) [a-z-]+ year", CountOf(pyramid).Headline);
                Assert.DoesNotMatch("(?i)(within|in about) [a-z-]+ year", CountOf(guessed).Headline);
            }
        );

    private static YearCount CountOf(SmallPyramid pyramid) => CountOf(pyramid.Rows);

    private static YearCount CountOf(string rows) =>
        new YearCounter(new(MarkedRulebook.Of(rows), new(), TestContext.Current.CancellationToken)).Count()!.Value.Years;
}
