using static Apparat.Tests.ControlRows;

namespace Apparat.Tests;

/// <summary>Which Safeguards a FixSearch offers, what they change, and how RouteChanges tells the difference.</summary>
public sealed class ControlFixFacts
{
    private const string TwoThirds = "Require two thirds of the Board for every decision on its seats or on the rules.";

    [Theory]
    [InlineData($"{Yearly}|{BoardAmends}", "Let every change of the rules need the approval of the members.")]
    [InlineData($"{ExOfficioBoard}|{BoardAmends}", "Let every change of the rules need the approval of an independent body.", TwoThirds)]
    [InlineData("board seats=5 by the chair", "Let an independent body elect the Board.")]
    [InlineData(
        $"board seats=5 by the Guild|{BoardRefills}|remove-by=board|board remove-free=yes",
        "Allow a removal from the Board only on stated grounds.",
        TwoThirds
    )]
    public void A_fix_turns_to_the_members_if_there_are_any(string rows, params string[] changes) =>
        Assert.Equal(changes, Unasked(rows).Fixes.SelectMany(fix => fix.Changes));

    // Eleven members can win the Chair. To put up candidates for the Board, they would have to be 25.
    [Fact]
    public void A_change_that_hinders_the_members_is_not_offered()
    {
        var answer = Unasked(
            "board seats=5 by the chair|board term=1 year|chair seats=1 by the members|chair term=1 year|nominate-by=members|nominate-request=25"
        );

        Assert.NotNull(answer.Warning);
        Assert.Empty(answer.Fixes);
    }

    // A Chair who can refill only two seats gains nothing by a removal.
    [Fact]
    public void A_change_that_a_later_one_makes_needless_is_left_out() =>
        Assert.Equal(
            ["Let an independent body elect the Board."],
            Unasked("board seats=5 by the chair|remove-by=chair|chair remove-free=yes").Fixes.SelectMany(fix => fix.Changes)
        );

    // New members wait 90 days already.
    [Fact]
    public void A_change_that_leaves_the_warning_as_it_was_is_not_offered() =>
        Assert.Empty(Unasked($"{Yearly}|{Recall}|{AnyoneJoins}|wait=90 days").Fixes);

    [Fact]
    public void A_fix_tells_only_the_cheapest_new_route_of_the_members() =>
        Assert.Equal(
            "Apparat finds no route to warn of. A majority of voters can change control in three annual elections.",
            Assert.Single(Unasked($"{Elected}|nominate-by=board|board method=proportional").Fixes).After
        );

    [Theory]
    [InlineData("1 by the members; 2 by the Guild; 5 by the chair; 1 ex officio", 9, "members 1, guild 2, members 5")]
    [InlineData("1 by the members; 2 by the Guild; 3 by the chair; 3 ex officio", 9, "members 1, guild 2, members 3")]
    public void The_members_get_the_seats_of_one_chooser_and_all_others_keep_theirs(string before, int size, string after)
    {
        var board = new Safeguard(SafeguardKind.Elect, Chooser: BodyIds.Chair).AddTo(Organise($"board seats={before}")).Board;

        Assert.Equal((size, after), (board.Size, string.Join(", ", board.Classes.Select(seats => $"{seats.Chooser} {seats.Seats}"))));
    }

    [Theory]
    [InlineData("", 8, 9)]
    [InlineData("board amend=a majority of those present", 8, 9)]
    [InlineData("board amend=5/6 of those present", 10, 10)]
    [InlineData("board ordinary=5/6 of those present", 10, 10)]
    public void A_higher_majority_never_lowers_the_votes_needed(string rows, int twoThirds, int threeQuarters)
    {
        var study = Study(Complete($"board seats=12 ex officio|{BoardAmends}|{rows}"));

        Assert.Equal(twoThirds, study.With(new(SafeguardKind.TwoThirds)).Warning!.Group.Size);
        Assert.Equal(threeQuarters, study.With(new(SafeguardKind.ThreeQuarters)).Warning!.Group.Size);
    }

    [Fact]
    public void A_route_that_opens_or_closes_is_told_with_its_clauses()
    {
        const string none = "Apparat found no route.";
        const string route = "The Chair alone can take control at once (clause 3).";

        Assert.Equal([new(ControlGroup.Office, "A route opens for an office-holder.", none, route)], Changes("", ChairAmends));
        Assert.Equal([new(ControlGroup.Office, "A route closes for an office-holder.", route, none)], Changes(ChairAmends, ""));
    }

    [Theory]
    [InlineData($"{BoardAmends}|board notice=7 days", "The route changes for the Board.")]
    [InlineData($"{BoardAmends}|board amend=2/3 of those present", "The route changes for the Board.")]
    [InlineData("add-by=board|board add-free=yes", "The route changes for the Board.")]
    [InlineData($"board term=1 year|{BoardAmends}")]
    public void A_route_changes_with_its_day_people_or_last_step_but_not_its_clause_numbers(string after, params string[] changes) =>
        Assert.Equal(changes, Changes(BoardAmends, after).Select(change => change.Text));

    private static IEnumerable<RouteChange> Changes(string before, string after) =>
        RouteChanges.Between(Study(Complete($"{ExOfficioBoard}|{before}")), Study(Complete($"{ExOfficioBoard}|{after}")));
}
