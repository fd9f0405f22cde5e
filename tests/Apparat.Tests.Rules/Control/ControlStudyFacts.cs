using static Apparat.Tests.ControlRows;
using static Apparat.Tests.TypedRoutes;

namespace Apparat.Tests;

/// <summary>What a <see cref="ControlStudy"/> counts, and the limits of its <see cref="Organisation"/>.</summary>
public sealed class ControlStudyFacts
{
    [Theory]
    [InlineData($"{Staggered}|{BoardAmends}", ControlGroup.Directors)]
    [InlineData($"{Staggered}|amend-by=guild|guild amend-free=yes", ControlGroup.Members)]
    [InlineData("board seats=5 by guild|board term=1 year", ControlGroup.Office)]
    public void The_answer_opens_with_a_warning_or_else_with_the_members(string rows, ControlGroup group) =>
        Assert.Equal(group, Study(Complete(rows)).Foremost?.Group.Kind);

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void A_damaged_reading_is_mentioned_once(bool isComplete, int times) =>
        Assert.Equal(
            times,
            Study(Complete(Staggered) with { IsComplete = isComplete })
                .WithUntriedMotion()
                .MainAssumptions.Count(line => line.StartsWith("Apparat could not use some lines", StringComparison.Ordinal))
        );

    [Fact]
    public void A_guessed_power_opens_no_route()
    {
        var book = Complete($"{Staggered}|{BoardAmends}");
        var rows = book.Rows.Select(row => row is PowerRow ? row with { Certainty = Certainty.PleaseCheck } : row);

        Assert.Equal("11 members on 547", Figures(Study(book with { Rows = [.. rows] }).Routes));
    }

    [Fact]
    public void That_the_members_can_win_is_no_warning() => Assert.Null(Study(Complete(Staggered)).Warning);

    [Theory]
    [InlineData(true, 14)]
    [InlineData(false, 11)]
    public void A_majority_counts_only_if_somebody_gave_it(bool isGiven, int votes)
    {
        var row = TypedRulebook.Read("amend=2/3 of cast").Value! with { Certainty = isGiven ? Certainty.Confirmed : Certainty.Sure };

        Assert.Equal(votes, Study(Rulebook.Merge([row], [])).Organisation.VoteOf(BodyIds.Members, RuleIds.Amend).Fewest());
    }

    [Fact]
    public void A_body_may_have_ten_thousand_seats_and_no_more()
    {
        Organise("board seats=10000 by members", new(100_000_000)).EnsureWithinLimits();

        Assert.Equal(
            "Apparat works out control for up to 10,000 seats in one body, and here there are 10,001. Check that figure.",
            Refusal(Complete("board seats=10000 by members; 1 by mayor"))
        );
    }

    [Theory]
    [InlineData(24, "up to 24 bodies with a say on the board, and here there are 25.")]
    [InlineData(201, "up to 200 powers, and here there are 201.")]
    public void Too_many_bodies_or_powers_are_refused(int wards, string refusal)
    {
        var rows = Enumerable
            .Range(0, wards)
            .SelectMany(at => new Row[] { new PowerRow(new($"ward-{at}", "amend")), new FreeRow($"ward-{at}", "amend", IsFree: true) });

        Assert.Contains(refusal, Refusal(new([.. rows.Select(row => row with { Certainty = Certainty.Confirmed })], [])));
    }

    [Theory]
    [InlineData(ControlGroup.Directors)]
    [InlineData(ControlGroup.Members)]
    public void Each_search_can_be_stopped(ControlGroup group) =>
        Assert.Throws<OperationCanceledException>(() =>
            new RouteSearch(new(Complete(Staggered), new(), new(canceled: true))).By(group).ToList()
        );

    private static string Refusal(Rulebook book) => Assert.Throws<ByLawException>(() => Study(book)).Message;
}
