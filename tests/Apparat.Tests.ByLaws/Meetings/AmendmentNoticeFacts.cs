namespace Apparat.Tests;

/// <summary>A period in the clause on amending is a deadline of a meeting that is to amend.</summary>
public sealed class AmendmentNoticeFacts : AtTheConsole
{
    private const string Topic = "What is due for a change of the rules?";

    private string Rules =>
        Write(
            "rules.md",
            Rowers.Text(
                "Notice of the annual meeting shall be sent at least 14 days before it.",
                "These by-laws may be amended by three quarters of the members. At least 4 weeks must pass between the notification of members and the acceptance of the change."
            )
        );

    [Fact]
    public async Task It_is_quoted_and_counted_back_if_an_amendment_is_on_the_agenda()
    {
        var said = await Say("meeting", Rules, "--on", "2027-03-16", "--add", "Amend rule 2");

        Assert.Contains(Topic, said, StringComparison.Ordinal);
        Assert.Contains("28 days before 16 March 2027 is 16 February 2027", said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_agenda_does_without_it() =>
        Assert.DoesNotContain(
            Topic,
            await Say("meeting", Rules, "--on", "2027-03-16", "--add", "Elect a Chair: Ada, Bo"),
            StringComparison.Ordinal
        );
}
