namespace Apparat.Tests.Recounting;

/// <summary>The sides of a story in a terminal. A member is w (with the holder), l (an ally), a (against) or n (neither).</summary>
public sealed class SideChartFacts
{
    private const string Key = "● Holt's side   × opponents";

    private static readonly StoryDay Budget = Step(2020, "wwan");

    [Fact]
    public void Each_vote_has_a_line_that_names_the_opponents_or_else_the_motion() =>
        Assert.Equal(
            [
                "Sides in the Board",
                "● Holt and those still allies in 2022   ○ allies whom Holt later defeated   × opponents",
                "May 2020     ● ○ × ×   against Member 3 and Member 4",
                "3 May 2021   ● ● ×     against Member 3",
                "May 2022     ● ●       Budget",
            ],
            Lines(
                87,
                Budget with
                {
                    Table = Budget.Table with { Vote = null },
                },
                Step(2020, "wlaa"),
                Step(2021, "wwa") with
                {
                    Label = "3 May 2021",
                },
                Step(2022, "ww")
            )
        );

    [Fact]
    public void Where_the_author_gives_captions_only_those_votes_are_shown() =>
        Assert.Equal(
            ["Sides in the Board", Key, "May 2020   ● ● ×   Holt wins"],
            Lines(80, Step(2019, "waa"), Budget with { Sides = "Holt wins" })
        );

    [Theory]
    [InlineData(49, Key, "May 2020   ● ● ×   against Member 3")]
    [InlineData(48, Key, "May 2020   ● ● ×", "   against Member 3")]
    [InlineData(26, "● Holt's side", "× opponents", "May 2020   ● ● ×", "   against Member 3")]
    public void In_a_narrow_terminal_the_caption_and_then_the_key_take_more_lines(int width, params string[] lines) =>
        Assert.Equal(lines, Lines(width, Budget).Skip(1));

    [Theory]
    [InlineData("wwwwwwwwwwwwwwa", "May 2020   ● ● ● ● ● ● ● ● ● ● ● ● ● ● ×   against Member 15")]
    [InlineData("wwwwwwwwwwwwwwwa", "May 2020   ● 15   × 1   against Member 16")]
    [InlineData("waaaaaaaaaaaaaaaa", "May 2020   ● 1   × 16   Budget")]
    public void More_than_fifteen_are_given_as_a_number(string sides, string line) => Assert.Equal(line, Lines(80, Step(2020, sides))[^1]);

    [Fact]
    public void A_story_without_votes_has_no_chart() => Assert.Empty(Lines(80, Budget with { Table = Budget.Table with { Vote = null } }));

    private static List<string> Lines(int width, params StoryDay[] steps) =>
        [.. new SideChart(new("Holt", "", [.. steps], [])).Lines(width)];

    private static StoryDay Step(int year, string sides)
    {
        var vote = new Vote("Budget", new(year, 5, 3), new("Board", []), MajorityRule.Simple);
        var seats = sides.Select(
            (side, at) => new LineUpSeat($"Member {at + 1}", (LineUpPosition)"nalw".IndexOf(side, StringComparison.Ordinal))
        );
        return new(vote.Date, new("Board", [.. seats], vote), null);
    }
}
