using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary><c>--confirm</c>, <c>--majority</c> and <c>--share</c> have one grammar.</summary>
public sealed class MajorityLaws
{
    [Fact]
    [Trait("Speed", "Slow")]
    public void A_majority_gives_one_number_through_all_three_options()
    {
        var random = new Random(1);
        string[] amounts =
        [
            "a majority",
            "at least half",
            "more than half",
            "two thirds",
            "3/4",
            "60%",
            "more than 2/3",
            "at least three fifths",
        ];
        string[] bases = ["the votes cast", "those present", "all members", "those present plus one"];
        var rules = ByLawDocument.Open(
            [Path.Combine(Repository.Root, "scenarios", "by-laws", "rowing-club.md")],
            cancel: TestContext.Current.CancellationToken
        );
        var majorities = Enumerable
            .Range(0, SampleCount.Of(3 * amounts.Length * bases.Length))
            .Select(at => $"{amounts[at % amounts.Length]} of {bases[(at + (at / amounts.Length)) % bases.Length]}");
        foreach (var words in majorities.Append("half of those present plus one"))
        {
            var size = random.Next(40, 90);
            var needed = Count("Name,Appointed by|Ada,Holt", Usual with { Share = words, Seats = size }).Bodies[0].Needed;
            var confirmed = rules.Confirm($"amend={words}", cancel: TestContext.Current.CancellationToken);

            Assert.Equal(needed, new SideCount(size, 0).Needed(VoteReadingOptions.None.WithRules([words]).RuleFor("")));
            var form = new MeetingForm(
                MeetingKind.Annual,
                new()
                {
                    Members = size,
                    Present = size,
                    Yes = size,
                    No = 0,
                },
                Holidays: [],
                Decision: "amend"
            );
            Assert.Equal(needed, confirmed.Meeting(form, TestContext.Current.CancellationToken).Count!.Needed);
        }
    }

    [Theory]
    [InlineData("simple", "more than half of the votes cast")]
    [InlineData("50%", "more than half of the votes cast")]
    [InlineData("absolute majority", "more than half of all members")]
    [InlineData("Two-thirds majority", "two thirds of the votes cast")]
    [InlineData("2/3 of those present and voting", "two thirds of the votes cast")]
    [InlineData("2/3 members present", "two thirds of those present")]
    [InlineData("2/3 of members", "two thirds of all members")]
    [InlineData("5 votes", "5 of the votes")]
    [InlineData("half, and 2/3 of those present in Senate", "more than half of the votes cast and two thirds of those present in senate")]
    [InlineData("9 and 5 of the owners", "9 of the votes and 5 of the votes in owners")]
    [InlineData("9 and 5 permanent members", "9 of the votes and 5 of the votes in permanent members")]
    [InlineData("half and half of all", "more than half of the votes cast and more than half of all members")]
    [InlineData("half in Senate", null)]
    [InlineData("150%", null)]
    public void A_released_spelling_keeps_its_meaning(string words, string? meaning) =>
        Assert.Equal(meaning, MajorityRule.Read(words)?.ToString());

    [Fact]
    public void Unused_words_are_named() =>
        Assert.Contains(
            "cannot use \"on Sundays\"",
            Assert.Throws<TableException>(() => Count("Name,Appointed by|Ada,Holt", Usual with { Share = "half on Sundays" })).Message
        );
}
