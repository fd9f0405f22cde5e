namespace Apparat.Tests;

/// <summary>What the site and a draft make of a few typed rules.</summary>
public sealed class SketchFacts
{
    private const string Circle = "The Chair appoints the nine directors. The Board elects the Chair.";
    private const string SoleNomination =
        "The club has 120 members. The members elect the seven directors. Only the Chair may nominate candidates. The Board elects the Chair.";
    private const string Party =
        "The General Secretary appoints the provincial secretaries. The provincial secretaries pick the delegates to the Congress. "
        + "The Congress elects the Central Committee. The Central Committee elects the General Secretary.";

    [Theory]
    [InlineData("chair -> board -> chair", "Chair chooses Board; Board chooses Chair")]
    [InlineData("captain → selectors\nselectors => captain", "Captain chooses Selectors; Selectors choose Captain")]
    [InlineData("chair <-> board", "Chair chooses Board; Board chooses Chair")]
    [InlineData("members -> board, board -> chair", "Members choose Board")]
    public void An_arrow_means_chooses(string jotted, string arrows) => Assert.Equal(arrows, TypedRules.Open(jotted).Chain().Arrows());

    [Theory]
    [InlineData("chair -> board -> chair", true)]
    [InlineData("The chair appoints the board.", true)]
    [InlineData("the chair appoints the board.txt", false)]
    [InlineData("rules of the club", false)]
    [InlineData("When the Pope dies, the cardinals elect a new Pope.", true)]
    [InlineData("when does the board elect the chair", false)]
    [InlineData("Who elects the chair?", false)]
    [InlineData("Stalin appointed the delegates", false)]
    public void Words_are_rules_only_if_they_cannot_be_a_file_or_a_question(string words, bool areRules) =>
        Assert.Equal(areRules, JottedRules.Are(words));

    [Fact]
    public void Only_the_view_of_a_sketch_lacks_the_points_on_missing_clauses()
    {
        const string Jotted = "captain -> selectors -> captain";
        var (asSketch, asByLaws) = (ViewOf(Jotted), ViewOf(Jotted, "rules.md"));

        Assert.Equal((true, false), (asSketch.Sketch is not null, asByLaws.Sketch is not null));
        Assert.Equal((false, true), (LacksTerm(asSketch), LacksTerm(asByLaws)));
        Assert.Contains(TypedRules.Open(Jotted).Review(TestContext.Current.CancellationToken).Top, point => point.Rule == "TEN002");

        static bool LacksTerm(CheckView view) => view.Findings.Any(point => point.Title.Contains("no clause", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(Circle)]
    [InlineData(SoleNomination)]
    public void A_circle_can_be_broken_and_gets_its_motion(string text)
    {
        var (byLaws, mended) = (TypedRules.Open(text), ViewOf(text).Chain.Mended!);
        var cancel = TestContext.Current.CancellationToken;

        Assert.DoesNotContain("circle", mended.Headline, StringComparison.Ordinal);
        Assert.Contains(">Chair<", mended.Ring, StringComparison.Ordinal);
        Assert.NotNull(ProposedCure.For(byLaws, cancel)!.Draft(CureChoices.None, cancel).Cure);
    }

    [Theory]
    [InlineData(Circle, true)]
    [InlineData(Party, false)]
    [InlineData("The Pope appoints the 120 cardinals for life. The cardinals elect the Pope.", false)]
    public void The_game_is_offered_only_with_a_player_in_the_office(string text, bool isOffered) =>
        Assert.Equal(isOffered, ViewOf(text).Chain.CanBePlayed);

    [Fact]
    public void A_draft_keeps_stated_numbers_and_begins_with_the_arrow_that_it_lacks()
    {
        var vetting = SoleNomination.Replace(
            "Only the Chair may nominate candidates",
            "The Chair may bar any candidate",
            StringComparison.Ordinal
        );
        var draft = TypedRules.Open(vetting).Draft;

        Assert.StartsWith(
            "# This draft lacks an arrow of the document: the Chair can bar candidates for the Board.\n# Drafted",
            draft.Yaml,
            StringComparison.Ordinal
        );
        Assert.Matches(@"(?s)count: +120\n.*seats: +7\n", draft.Yaml);
        Assert.DoesNotContain("lacks an arrow", TypedRules.Open(Circle).Draft.Yaml, StringComparison.Ordinal);
    }

    private static CheckView ViewOf(string text, string file = "rules.txt")
    {
        var (byLaws, cancel) = (TypedRules.Open(text, file: file), TestContext.Current.CancellationToken);
        return CheckView.Of(byLaws.Draft, byLaws.Draft.Scenario, byLaws.Draft.ReviewSource, byLaws.Review(cancel), [], cancel);
    }
}
