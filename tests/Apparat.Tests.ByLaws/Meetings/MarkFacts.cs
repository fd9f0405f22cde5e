namespace Apparat.Tests;

/// <summary>What the terminal says of each decision, and of the deadlines of an agenda.</summary>
public sealed class MarkFacts : AtTheConsole
{
    private const string Rules = """
        Rules of the Millpond Anglers

        1. The members elect a Committee of five.
        2. Motions are decided by a majority of the votes cast.
        3. The quorum at a general meeting is 10 members.
        4. These rules may be amended by three quarters of the votes cast at a general meeting.
        5. A loan needs 75% of those present.
        6. Members shall have 14 days' notice of a general meeting.
        7. Nominations must reach the Secretary at least 7 days before the annual general meeting.
        8. A proposed amendment of these rules must reach the Secretary at least 30 days before the meeting.
        """;

    private static readonly string[] Confirmed = ["quorum", "ordinary", "amend", "new loans=75% of those present"];

    [Fact]
    public async Task Each_decision_has_a_mark_with_its_rule_and_the_screen_counts_them()
    {
        var said = await Hold(
            ("That the gardener be thanked", "carried 20-5"),
            ("Amend rule 3", "carried 20-10"),
            ("That we take out a loan", "carried 20-5")
        );

        Assert.Contains(
            "Carried 20-5 Holds. Ordinary motion: a majority of the votes cast (clause 2). Quorum: 10 members (clause 3).",
            said
        );
        Assert.Contains("Carried 20-10 Fails. Objection:", said);
        Assert.Contains("Carried 20-5 Not checked. Which kind of motion is it? Under “Loans” it needs", said);
        Assert.Contains("Of 3 decisions, 1 holds, 1 fails and 1 is not checked.", said);
    }

    [Theory]
    [InlineData("carried", "1 decision not checked")]
    [InlineData("carried 20-5", "the minutes are ready")]
    public async Task The_minutes_are_called_ready_only_if_every_decision_is_checked(string result, string state) =>
        Assert.Contains($"20 April: {state}.", await Hold(("That the gardener be thanked", result)));

    [Theory]
    [InlineData("That the gardener be thanked", false, false)]
    [InlineData("Elect a Treasurer: Ada, Bo", true, false)]
    [InlineData("Amend rule 3", false, true)]
    public async Task Only_business_on_the_agenda_has_a_deadline(string item, bool nominations, bool amendments)
    {
        var said = await Say("meeting", Write("rules.txt", Rules), "--on", "2027-04-20", "--add", item);

        Assert.Equal((nominations, amendments), (said.Contains("Nominations:"), said.Contains("Changes to the rules")));
    }

    private Task<string> Hold(params (string Item, string Result)[] votes) =>
        Say([
            "meeting",
            Write("rules.txt", Rules),
            .. "--on 2027-04-20 --members 50 --present 31".Split(' '),
            .. Confirmed.SelectMany(rule => new[] { "--confirm", rule }),
            .. votes.SelectMany((vote, at) => new[] { "--add", vote.Item, "--vote", $"{at + 1}={vote.Result}" }),
        ]);
}
