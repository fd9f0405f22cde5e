using Apparat.Reviewing.Asking;

namespace Apparat.Tests;

/// <summary>A yes or no uses every number, the clause for that very decision and its exceptions, and says what became of the quorum.</summary>
public sealed class AskAccountsFacts
{
    private const string Quorum = "Twenty members are a quorum at a general meeting.";
    private const string Amend = "These by-laws may be amended by two-thirds of the members present at a general meeting.";
    private const string Elect = "Each officer is elected by a majority of the members present and voting.";

    [Fact]
    public void The_turnout_of_an_election_is_no_candidate()
    {
        var draft = Rowers.Draft(Rowers.Read(Rowers.Text(Elect)));

        var answer = Ask.About(draft).Answer(Ask.Read(draft, "30 of 40 members voted for Chair: Ada 12, Bo 10, Cy 8. Who is elected?"));

        Assert.DoesNotContain("Totals: 30", answer.Understood, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "We had 45 people in the hall, including 9 visitors. The amendment got 25 yes and 11 no. Did it pass?",
        "yes",
        "It takes 24",
        Amend
    )]
    [InlineData(
        "30 members were in the room. The amendment got 18 for and 12 against, and we had 10 proxies in favour. Did it pass?",
        "yes",
        "you have 28",
        Amend
    )]
    [InlineData(
        "30 members were in the room. The amendment got 18 for and 12 against, and we had 10 proxies. Did it pass?",
        null,
        "how the 10 proxies voted",
        Amend
    )]
    [InlineData(
        "Members holding 60% of the votes voted to remove a director. Is he out?",
        "no",
        "and you have 60%",
        "A director may be removed by members who hold 75% of the total votes."
    )]
    [InlineData(
        "Four members stood for treasurer and got 15, 11, 6 and 2 votes. Who is elected?",
        null,
        "Nobody is elected. It takes 18",
        Elect
    )]
    [InlineData("For secretary, Ada got 21 and Bo got 14. Who won?", null, "with 21 is elected", Elect)]
    [InlineData(
        "The election of the Secretary was tied. Does the Chair get a casting vote?",
        "no",
        "leaves out",
        "The Chair has a casting vote, except in an election."
    )]
    [InlineData(
        "Our AGM is on 20 April 2027. When must the notice go out?",
        null,
        "By 29 March 2027",
        "Members shall have twenty-one clear days' notice of the annual general meeting."
    )]
    [InlineData(
        "The candidate for coach got 35 yes and 15 no. Is she elected?",
        "no",
        "It takes 40",
        "For any motion on everyday business, a majority of the members who are present is sufficient.",
        "The Coach is engaged by the members with no fewer than 80% of the ballots."
    )]
    [InlineData(
        "We have 40 members and 25 came. The amendment got 24 for and 1 against. Did it pass?",
        "no",
        "no quorum",
        "These by-laws may be amended at a general meeting if two thirds of the members are present and three quarters of those present agree."
    )]
    [InlineData(
        "The Board dismissed the boatman, but the members voted 40 to 25 to keep him. Is he still dismissed?",
        null,
        "Read clause 6",
        "The Board alone engages and dismisses the boatman.",
        Amend
    )]
    public void A_question_gets_the_count_of_its_own_rule(string question, string? verdict, string words, params string[] clauses)
    {
        var answer = Answer(question, clauses);
        Assert.Contains(words, answer.Text);
        Assert.Equal(verdict, answer.Verdict);
    }

    [Fact]
    public void An_unread_exception_gives_the_clause_and_the_filled_in_form()
    {
        var answer = Answer("An amendment got 25 for and 5 against. Did it pass?", $"{Amend[..^1]}, unless the founder objects.");
        Assert.Null(answer.Verdict);
        Assert.Contains("“unless the founder objects”", answer.Text);
        Assert.Equal(("amend", 25, 5), (answer.Form!.Decision, answer.Form.Tally.Yes, answer.Form.Tally.No));
    }

    [Theory]
    [InlineData("An amendment got 9 for and 8 against. Did it pass?", "not checked the quorum")]
    [InlineData("An amendment got 25 for and 5 against. Did it pass?", "The quorum is met")]
    public void The_quorum_is_tested_or_said_to_be_untested(string question, string words) =>
        Assert.Contains(words, string.Concat(Answer(question, Amend) is var answer ? answer.Caveats.Concat(answer.Arithmetic) : []));

    private static RuleAnswer Answer(string question, params string[] clauses)
    {
        var draft = Import.Draft(Rowers.Read(Rowers.Text([Quorum, .. clauses])), Importing.InventedByLaws.NoChoices);
        return Ask.About(draft).Answer(Ask.Read(draft, question));
    }
}
