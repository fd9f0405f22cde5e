using System.Globalization;
using static System.FormattableString;

namespace Apparat.Tests;

/// <summary>What the rows and the opening of a review make of one point on the board of the <see cref="KiteClub"/>.</summary>
public sealed class PointJudgingFacts
{
    [Theory]
    [InlineData("GAP004", "board quorum=5", true, "dropped")]
    [InlineData("GAP004", "board quorum=5", false, "asked, 0.20")]
    [InlineData("TEN002", "board term=3 years", true, "dropped")]
    [InlineData("TEN002", "board retire=3", true, "dropped")]
    [InlineData("TEN001", "remove-by=members", true, "dropped")]
    [InlineData("TEN001", "board retire=3", true, "stated")]
    [InlineData("BAL001", "nominate-by=board", true, "asked, 0.35")]
    public void A_sure_rule_ends_the_claim_that_there_is_none_and_a_guessed_one_makes_it_a_question(
        string rule,
        string rows,
        bool isSure,
        string verdict
    )
    {
        var certainty = isSure ? Certainty.Sure : Certainty.PleaseCheck;
        var book = ControlRows.Change(ControlRows.Complete(rows), row => row with { Certainty = certainty, Chance = 0.6 });
        var rules = RulesWith(book, null);

        var judged = new PointJudge(rules).Judge(PointOn(rules, rule, "2") with { Kind = PointTable.Kinds[rule] with { AlsoNeeds = [] } });

        Assert.Equal(
            verdict,
            judged is null ? "dropped"
                : judged.IsQuestion ? Invariant($"asked, {new PointWriter(rules, judged).Write().Probability:0.00}")
                : "stated"
        );
    }

    [Theory]
    [InlineData(ChainEnd.Members, "Members", "2", false, false)]
    [InlineData(ChainEnd.Members, "Members", "3", false, true)]
    [InlineData(ChainEnd.Members, "Committee", "2", false, true)]
    [InlineData(ChainEnd.Appointer, "Mayor", "3", false, false)]
    [InlineData(ChainEnd.Unknown, "Council", "2", true, false)]
    [InlineData(ChainEnd.Unknown, "Council", "2", false, true)]
    [InlineData(ChainEnd.Unknown, "Council", "3", true, true)]
    public void A_board_is_not_said_to_choose_itself_once_the_chain_has_read_that_others_do(
        ChainEnd ends,
        string chooser,
        string clause,
        bool isGuess,
        bool stays
    )
    {
        var chain = ChainOf(ends, Link(chooser, "Committee", "2"));
        var rules = RulesWith(TypedRulebook.Of(""), chain);
        var point = PointOn(rules, "CAP001", clause) with { Provisions = [clause], Rows = isGuess ? [new Doubt()] : [] };

        Assert.Equal(stays ? [point] : [], new OpeningPoints(rules, chain).AddTo([point]));
    }

    [Theory]
    [InlineData(ChainEnd.Circle, "Committee", "CAP001:chain on 3")]
    [InlineData(ChainEnd.Circle, "President", "CAP002:chain on 2, 3")]
    [InlineData(ChainEnd.Appointer, "Founder", "TEN002:chain on 3")]
    public void A_warning_that_no_point_retells_becomes_a_serious_point(ChainEnd ends, string chooser, string point)
    {
        ChainLink[] back = chooser == "President" ? [Link("Committee", chooser, "2")] : [];
        var aside = Link("Members", "Committee", "4") with { IsOnMainLine = false };
        var chain = ChainOf(ends, [.. back, Link(chooser, "Committee", "3"), aside]) with { IsWarning = true };

        var added = Assert.Single(new OpeningPoints(RulesWith(TypedRulebook.Of(""), chain), chain).AddTo([]));

        Assert.Equal(point, $"{added.Key} on {string.Join(", ", added.Clauses.Select(clause => clause.Id))}");
        Assert.Equal((added.Key[..6], Grade.Error, true, true), (added.Rule, added.Grade, added.IsSettled, added.IsInOpening));
    }

    [Fact]
    public void The_gravest_stated_point_that_retells_a_warning_carries_it()
    {
        var chain = ChainOf(ChainEnd.Circle, Link("Committee", "Committee", "3")) with { IsWarning = true };
        var rules = RulesWith(TypedRulebook.Of(""), chain);
        List<Point> points =
        [
            PointOn(rules, "CAP001", "3") with
            {
                IsUsual = true,
                Provisions = ["3"],
            },
            PointOn(rules, "CAP002", "3") with
            {
                Rows = [new Doubt()],
            },
            PointOn(rules, "CAP001", "2", "3") with
            {
                Key = "CAP001:seats",
            },
        ];

        var told = new OpeningPoints(rules, chain).AddTo(points);

        Assert.Equal(
            [("CAP001:Committee", Grade.Error, true), ("CAP002:Committee", Grade.Warning, true), ("CAP001:seats", Grade.Warning, false)],
            told.Select(point => (point.Key, point.Grade, point.IsInOpening))
        );
        Assert.False(told[0].IsUsual);
        Assert.False(told[1].IsQuestion);
    }

    [Fact]
    public void Among_points_of_one_grade_a_rule_without_words_of_its_own_comes_last()
    {
        var rules = RulesWith(TypedRulebook.Of(""), null);
        string[] found = ["TEN005", "TEN006", "CAP001", "CAP017"];

        var ranked = found.OrderBy(id => PointTable.RankOf(Point.Of(rules, id, FallbackStory.Kind, rules.Board!.Value, [])));

        Assert.Equal(["CAP017", "CAP001", "TEN006", "TEN005"], ranked);
    }

    private static ChainLink Link(string from, string to, string clause) =>
        new(from, "chooses", to, LinkKind.Chooses, [ControlRows.Clause(int.Parse(clause, CultureInfo.InvariantCulture))])
        {
            IsOnMainLine = true,
        };

    private static ChainAnswer ChainOf(ChainEnd ends, params ChainLink[] links) => new(ends, "", [.. links]) { Bodies = ["Committee"] };

    private static Point PointOn(ReviewContext rules, string rule, params string[] clauses) =>
        Point.Of(rules, $"{rule}:Committee", PointTable.Kinds[rule], rules.Board!.Value, clauses);

    private static ReviewContext RulesWith(Rulebook book, ChainAnswer? chain)
    {
        var scenario = KiteClub.Read.Draft.Scenario;
        var source = ReviewSource.Of(scenario.Charter).WithFixedChain(chain) with { Book = book };
        return new(scenario, source, TestContext.Current.CancellationToken);
    }
}
