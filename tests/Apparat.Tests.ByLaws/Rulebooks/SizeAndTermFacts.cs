namespace Apparat.Tests;

/// <summary>Which size and which term a body gets from typed rules.</summary>
public sealed class SizeAndTermFacts
{
    private const string Circle = "The Chair appoints the Board. The Board elects the Chair.";

    [Theory]
    [InlineData("The Board consists of the Chair and six other directors.", 7)]
    [InlineData("The Board consists of the Chair, the Treasurer and five others.", 7)]
    [InlineData("The Board has nine directors, who serve three years.", 9)]
    [InlineData("The Board consists of nine directors, four appointed in spring and five appointed in autumn.", 9)]
    [InlineData("Eleven people sit on the Board.", 11)]
    [InlineData("Board: 5 seats, 3-year terms.", 5)]
    public void A_size_is_added_up(string sentence, int seats) =>
        Assert.Equal(seats, TypedRules.Open($"{sentence} {Circle}").Chain().Years!.Seats);

    [Fact]
    public void The_chain_knows_the_same_size_as_the_count_of_years()
    {
        const string Rules =
            "The Assembly has 20 members, who serve five-year terms. The President appoints 8 members of the Assembly. The Assembly elects the President.";

        var years = TypedRules.Open(Rules).Chain().Years!;

        Assert.Equal((20, 8, null), (years.Seats, years.Own[^1], years.AloneFrom));
    }

    [Theory]
    [InlineData("The officers of the Club shall be a President and a Secretary. They shall be chosen annually by the Board.")]
    [InlineData("The Club has a Secretary and a Treasurer. They are elected by the members for one year.")]
    [InlineData("The Board elects a President and a Secretary. They serve one-year terms.")]
    [InlineData("The Board elects the officers. They serve one-year terms.")]
    public void They_after_the_officers_means_the_officers(string sentences)
    {
        var book = TypedRules.Open($"The members elect the Board. The Board appoints the Audit Committee. {sentences}").Book;

        var withTerm = book.Rows.OfType<TermRow>().Where(term => term is { Months: 12, IsSure: true }).Select(term => term.Body).ToList();
        Assert.NotEmpty(withTerm);
        Assert.Empty(withTerm.Intersect([BodyIds.Board, "audit-committee"]));
        Assert.Equal([BodyIds.Board], book.SeatsOf("audit-committee")!.Choosers.Select(by => by.Id));
    }

    [Theory]
    [InlineData("six months", "one term", "The Chair must leave after 6 months, with 0 of the 9")]
    [InlineData("six months", "three terms", "The Chair must leave after 18 months, with 3 of the 9")]
    [InlineData("18 months", "two terms", "Within two years, people whom a new Chair chose are enough to choose the next Chair.")]
    [InlineData("six months", "five terms", "Within two years, people whom a new Chair chose are enough to re-elect the Chair.")]
    public void A_limit_counts_in_months(string term, string limit, string headline)
    {
        var rules =
            "The Board has nine directors, who serve three-year terms. One third retire each year. The Chair appoints the directors. "
            + $"The Board elects the Chair for {term}. The Chair may serve at most {limit}.";

        Assert.StartsWith(headline, TypedRules.Open(rules).Chain().Years!.Headline, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("The Chair may not be a director.", false)]
    public void Only_a_holder_who_may_sit_is_told_of_their_own_vote(string sentence, bool isTold)
    {
        var rules =
            $"The Board has seven directors. The Chair appoints three directors and the members elect four. The Board elects the Chair. {sentence}";

        Assert.Equal(isTold, TypedRules.Open(rules).Chain().Years!.Text.Contains("holds one of the other seats", StringComparison.Ordinal));
    }
}
