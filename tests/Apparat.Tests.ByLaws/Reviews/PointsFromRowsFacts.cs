using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>The points that follow from typed rows, in a club whose 200 members elect nine directors. A "?" marks a question.</summary>
public sealed class PointsFromRowsFacts
{
    private const string Amend = "amend-by=members|amend=two thirds of the votes cast";
    private const string Remove = "remove-by=board|board remove=two thirds of those present";

    private static readonly Scenario Club = new ScenarioReader(StandardLexicon.Instance)
        .ReadText(
            """
            scenario: A club
            from: 2027-01-01
            until: 2027-12-31
            bodies:
              Members: {count: 200, turnout: 0.25, meets: yearly}
              Board: {seats: 9, term: 3 years}
            clauses:
              1: Members elect Board by majority
            """
        )
        .Scenario!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("quorum=1", "")]
    [InlineData("quorum=2", "MTG002:insiders")]
    [InlineData("quorum=13", "MTG002:insiders")]
    [InlineData("quorum=14", "")]
    [InlineData($"quorum=20|{Amend}", "MTG002:Members (usual)")]
    [InlineData($"quorum=21|{Amend}", "")]
    [InlineData($"quorum=9%|{Amend}", "MTG002:Members")]
    [InlineData("quorum=20|amend-by=members", "MTG002:Members? (usual)")]
    [InlineData("quorum=50|amend-by=members|amend=a majority of the votes cast", "MTG002:Members")]
    [InlineData("quorum=51|amend-by=members|amend=a majority of the votes cast", "")]
    [InlineData("quorum=20|amend-by=members|amend=two thirds of all members", "")]
    [InlineData($"quorum=20|{Amend}|amend-quorum=100", "")]
    [InlineData("quorum=20|amend-by=board", "")]
    [InlineData(Remove, "")]
    [InlineData($"{Remove}|vacancy-by=board", "CAP006:dismissing")]
    [InlineData($"{Remove}|board quorum=7", "CAP006:dismissing?")]
    [InlineData($"{Remove}|board quorum=8", "")]
    [InlineData($"{Remove}|board quorum=7|vacancy-by=board", "CAP006:dismissing")]
    [InlineData($"{Remove}|vacancy-by=members", "")]
    [InlineData("remove-by=board|board remove=a majority of those present", "CAP006:dismissing")]
    [InlineData("remove-by=members", "")]
    [InlineData("expel-by=chair", "CAP003:Board?")]
    [InlineData("expel-by=board", "")]
    [InlineData("admit-by=members", "")]
    [InlineData("board seats=9 by the chair|chair seats=1 by the members", "CAP001:chair")]
    [InlineData("board seats=9 by the chair|chair seats=1 by the chair", "CAP001:chair (serious)")]
    public void A_few_rows_together_make_a_point(string rows, string points)
    {
        var rules = RulesOf(rows);

        Assert.Equal(points, Said(new RulebookPoints(rules, rules.Scenario.Charter.Organs.Single(body => body.Name == "Board").Id).All()));
    }

    [Theory]
    [InlineData("newcomers", "wait=60 days", "")]
    [InlineData("newcomers", "wait=1 day", "")]
    [InlineData("newcomers", "quorum=20", "CAP009:newcomers?")]
    [InlineData("expelling", "expel-by=board", "CAP003:expelling?")]
    [InlineData("expelling", "expel-by=board|appeal-by=members", "CAP003:expelling? (usual)")]
    [InlineData("expelling", "expel-by=board|appeal-by=chair", "CAP003:expelling?")]
    [InlineData("expelling", "expel-by=members", "")]
    [InlineData("admitting", "admit-by=automatic", "")]
    [InlineData("admitting", "admit-by=board", "CAP008:admitting?")]
    [InlineData("nominators", "nominate-by=members", "BAL001:nominators? (usual)")]
    [InlineData("nominators", "nominate-by=board", "BAL001:nominators?")]
    [InlineData("nominators", "quorum=20", "BAL001:nominators?")]
    [InlineData("", "board seats=7 by the members; 2 by the chair", "CAP005:appointing?")]
    [InlineData("", "board seats=9 by the members", "")]
    [InlineData("", "board seats=7 by the board; 2 by the chair", "")]
    public void A_suspected_loophole_is_asked_about_unless_confirmed_rows_deny_it(string suspected, string rows, string points)
    {
        var draft = KiteClub.Read.Draft;
        var checks = draft.Scenario.Checks! with { Loopholes = draft.Scenario.Checks.Loopholes.Clear().Add(suspected, ["1"]) };
        var source = new ReviewSource(ReviewSource.Of(draft.Scenario.Charter).Sentences) { Book = TypedRulebook.Of(rows) };
        var rules = new ReviewContext(draft.Scenario with { Checks = checks }, source, Cancel);

        Assert.Equal(points, Said(new LoopholePoints(rules, rules.Board!.Value).Beside([])));
    }

    [Theory]
    [InlineData("expel-by=board", "expel", "PowerRow board")]
    [InlineData("remove-by=board", "remove", "GapRow members")]
    [InlineData("board seats=9 by the members", "elect", "SeatRow board")]
    [InlineData("quorum=12", "quorum", "RuleRow members")]
    [InlineData("board quorum=5", "quorum", "GapRow members")]
    public void A_rule_of_the_members_is_found_in_its_row_or_is_a_gap(string rows, string id, string found)
    {
        var row = RulesOf(rows).Rows.On(new(BodyIds.Members, id));

        Assert.Equal(found, $"{row.GetType().Name} {row.Key.Body}");
    }

    private static ReviewContext RulesOf(string rows) => new(Club, new([]) { Book = TypedRulebook.Of(rows) }, Cancel);

    private static string Said(IEnumerable<Point> points) => string.Join(", ", points.Select(Said));

    private static string Said(Point point) =>
        point.Key + (point.IsQuestion ? "?" : "") + (point.IsUsual ? " (usual)" : "") + (point.Grade == Grade.Error ? " (serious)" : "");
}
