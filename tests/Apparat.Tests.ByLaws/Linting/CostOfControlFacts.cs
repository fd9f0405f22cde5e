namespace Apparat.Tests;

/// <summary>What control takes, what stands in its way, and what is offered against it.</summary>
public sealed class CostOfControlFacts
{
    private const string Trust = """
        bodies:
          Board: {seats: 7, term: 3 years}
          Chair: {office of: Board, term: 1 year}
        clauses:
          2: Board elects Chair

        """;

    [Theory]
    [InlineData("", 23)]
    [InlineData("  2: Senate decides policy by two thirds", 30)]
    public void Control_of_a_body_takes_the_seats_that_decide_there(string clause, int seats)
    {
        var scenario = PeopleFacts.Scenario(
            $"bodies:\n  Members: {{count: 9000, turnout: 0.5}}\n  Senate: {{seats: 44, term: 1 year}}\nclauses:\n  1: Members elect Senate\n{clause}"
        );

        Assert.Equal([("Senate", seats)], Assert.Single(Lint.Run(scenario).Cost.Sets).Select(one => (one.Class.Name, one.Seats)));
    }

    [Theory]
    [InlineData("51%", false)]
    [InlineData("10%", true)]
    public void A_second_meeting_is_a_safeguard_only_if_it_needs_fewer_people(string second, bool isSafeguard)
    {
        var scenario = PeopleFacts.Scenario(
            $$"""
            bodies:
              Members: {count: 100, turnout: 0.6}
              Board: {seats: 9, term: 1 year}
            clauses:
              1: Members elect Board
              2: Members need 51% of Members
              3: when adjourned, Members need {{second}} of Members
            """
        );

        var story = Lint.Run(scenario).Findings.Single(f => f.Rule.Id == "MTG004").Story!;

        Assert.Equal(isSafeguard, story.Text.Contains("needs fewer people", StringComparison.Ordinal));
    }

    [Fact]
    public void To_strike_an_election_is_no_cure_where_control_then_takes_fewer_seats() =>
        Assert.Empty(Cures($"{Trust}  1: Board elects Board"));

    [Fact]
    public void Where_one_seat_gives_control_before_and_after_it_is_offered_only_for_want_of_another()
    {
        const string FromSlate = $"{Trust}  1: Board elects Board from the slate of Chair";

        Assert.Equal(["strike 1"], Cures(FromSlate));
        Assert.StartsWith(
            "redraft 1: Members elect Board",
            Assert.Single(Cures(FromSlate.Replace("bodies:", "bodies:\n  Members: {count: 500, turnout: 0.25}")))
        );
    }

    [Fact]
    public void Nor_does_lint_call_it_a_fix()
    {
        var finding = Lint.Run(PeopleFacts.Scenario($"{Trust}  1: Board elects Board")).Findings.Single(f => f.Rule.Id == "CAP001");

        Assert.Null(finding.Cure);
        Assert.Contains(finding.Notes, note => note.StartsWith("Removing clause 1 is no fix", StringComparison.Ordinal));
    }

    private static IEnumerable<string> Cures(string scenario) =>
        Assert.Single(RemedySearch.Answers(PeopleFacts.Scenario(scenario), "CAP001", new())).Remedies.SelectMany(r => r.Changes);
}
