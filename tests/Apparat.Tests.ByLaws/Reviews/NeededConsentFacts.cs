using static Apparat.Tests.Rowers;

namespace Apparat.Tests;

/// <summary>A power that needs somebody else's consent is never told as if its holder could act alone.</summary>
public sealed class NeededConsentFacts
{
    [Theory]
    [InlineData("the River Authority", "The Board may amend these by-laws by a majority, with the written consent of the River Authority.")]
    [InlineData("Lockside College", "The Board may amend these by-laws by a majority, provided that Lockside College agrees.")]
    [InlineData(
        "the Bishop of Ely",
        "The Board may amend these by-laws by a majority. Each amendment must be approved by the Bishop of Ely."
    )]
    [InlineData("the Landlord", "The Board may amend these by-laws by a majority. No amendment is valid without the Landlord's consent.")]
    [InlineData("the Town Council", "The Board may amend these by-laws by a majority. The Town Council may veto an amendment.")]
    public void A_board_that_amends_with_an_outsiders_consent_is_told_so(string outsider, string clause) =>
        Assert.Equal(
            $"The Board can rewrite these rules without a vote of the Members, if {outsider} agrees",
            Review(clause).Top.Single(point => point.Rule == "CAP007").Statement
        );

    [Theory]
    [InlineData("The Board may amend these by-laws by a majority, without the consent of the Landlord.")]
    [InlineData("The Board may amend these by-laws. An amendment must be approved by two thirds of the directors.")]
    [InlineData("The Board may amend these by-laws by a majority, if the text is approved at two meetings.")]
    public void A_waived_consent_or_the_boards_own_vote_is_nobody_elses(string clause) =>
        Assert.Equal(
            "The Board can rewrite these rules without anybody else's vote",
            Review(clause).Top.Single(point => point.Rule == "CAP007").Statement
        );

    [Fact]
    public void The_page_has_the_further_approval_as_a_guess()
    {
        var fact = Draft(Read(Text("The Board may amend these by-laws by a majority, but only if the Landlord agrees."))).Page[
            "amendment_consent"
        ];

        Assert.Equal(("outside", Certainty.PleaseCheck), (fact.Answer.Value.Text, fact.Certainty));
    }

    [Theory]
    [InlineData("The Board may remove a director by a majority vote, but only if the Sponsor agrees.")]
    [InlineData("The Board may remove a director by a majority vote, with the written consent of the Sponsor.")]
    [InlineData("The Board may remove a director by a majority vote.", "A removal has no effect until the Sponsor has approved it.")]
    public void Each_point_on_a_removal_names_the_consent(params string[] clauses)
    {
        var points = Review(clauses).Gravest.Where(point => point.Rule is "CAP016" or "CAP006").ToList();

        Assert.NotEmpty(points);
        Assert.All(points, point => Assert.EndsWith(", if the Sponsor agrees", point.Statement));
    }

    private static ByLawReview Review(params string[] clauses) => TypedRules.Open(Text(clauses), file: "by-laws.md").Review();
}
