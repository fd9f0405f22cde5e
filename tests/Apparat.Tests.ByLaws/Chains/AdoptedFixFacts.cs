namespace Apparat.Tests;

/// <summary>Once Apparat's own motion stands in the rules, the warning that it was written for is gone.</summary>
public sealed class AdoptedFixFacts
{
    private const string Union =
        "1. The General Secretary appoints the Branch Secretaries and may dismiss them at any time.{0}\n"
        + "2. The Branch Secretaries elect the Executive Committee.\n3. The Executive Committee elects the General Secretary.";

    private const string Council =
        "1. The members elect the Council.\n2. The quorum for the Council is 8.\n3. These rules can be changed by a two-thirds vote of the Council. ";

    [Fact]
    public void An_election_that_holds_despite_an_appointment_ends_the_circle()
    {
        var motion =
            " Despite anything else in these rules, the Branch Secretaries shall be elected by the members, and not chosen by the General Secretary.";

        Assert.EndsWith(
            "let an independent body elect the Executive Committee.",
            TypedRules.Open(Union.Replace("{0}", "", StringComparison.Ordinal)).Chain().Fix,
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "Who chooses the Executive Committee? Apparat reads: the members",
            TypedRules.Open(Union.Replace("{0}", motion, StringComparison.Ordinal)).Chain().Headline,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("two of the Branch Secretaries shall be elected by the members, and not chosen by the General Secretary")]
    [InlineData("if a branch asks, the Branch Secretaries shall be elected by the members, and not chosen by the General Secretary")]
    [InlineData("the members elect the Branch Secretaries, and the General Secretary may not appoint the Auditor")]
    public void A_narrower_election_gives_no_all_clear(string election) =>
        Assert.NotEqual(
            ChainEnd.Members,
            TypedRules
                .Open(Union.Replace("{0}", $" Despite anything else in these rules, {election}.", StringComparison.Ordinal))
                .Chain()
                .Ends
        );

    [Theory]
    [InlineData("", true)]
    [InlineData("No amendment takes effect without the approval of the members if it raises the dues.", true)]
    [InlineData("No amendment takes effect without the approval of the members or of the Council.", true)]
    [InlineData(
        "An amendment adopted by the Council takes effect only after approval by the members, by a majority of the votes cast.",
        false
    )]
    [InlineData("An amendment adopted by the Council takes effect only after approval by the members.", false)]
    [InlineData("No amendment takes effect without the approval of the members.", false)]
    [InlineData("An amendment that lowers the quorum takes effect only after approval by the members.", true)]
    public void A_board_no_longer_amends_alone_once_the_members_approve_every_amendment(string added, bool amendsAlone) =>
        Assert.Equal(amendsAlone, !TypedRules.Open(Council + added).Draft.Page[RuleQuestion.BoardAmends].Answer.Value.IsSilent);

    [Theory]
    [InlineData("4. The Club has a code of conduct.", true)]
    [InlineData("4. The Club has a code of conduct.\n5.", true)]
    [InlineData("## Code of conduct\n\n4.", true)]
    [InlineData("## Amendments to the code of conduct\n\n4.", true)]
    [InlineData("4.", false)]
    public void An_approval_that_stands_with_another_paper_leaves_the_board_its_power(string before, bool amendsAlone)
    {
        var byLaws = KiteClub.Open($"# Rules\n\n{Council}\n\n{before} No amendment takes effect without the approval of the members.");

        Assert.Equal(amendsAlone, !byLaws.Draft.Page[RuleQuestion.BoardAmends].Answer.Value.IsSilent);
    }
}
