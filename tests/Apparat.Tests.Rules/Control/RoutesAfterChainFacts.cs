using static Apparat.Tests.ControlRows;

namespace Apparat.Tests;

/// <summary>Routes through other bodies than the board, and rules without a term, a ceiling or a meeting.</summary>
public sealed class RoutesAfterChainFacts
{
    private const string Delegates = "board seats=9 by Congress|board term=1 year|congress size=30|congress term=1 year";
    private const string ElectedDelegates = $"{Delegates}|congress seats=30 by members";
    private const string Purge = $"remove-by=board|board remove-free=yes|{BoardRefills}";
    private const string ChairKeeps = "The Chair can keep control, together with those whom they chose.";

    [Theory]
    [InlineData($"{Yearly}|chair seats=1 by members|nominate-by=Panel|nominate-chair-by=Panel|panel seats=3 by chair", ChairKeeps)]
    [InlineData($"{ElectedDelegates}|chair seats=1 by board|vet-congress-by=chair|chair vet-congress-free=yes", ChairKeeps)]
    [InlineData("board seats=9 by members|members seats=120 by chair|chair seats=1 by board", ChairKeeps)]
    [InlineData("board seats=6 by chair, confirmed by board; 1 ex officio|chair term=life", ChairKeeps)]
    [InlineData(
        "board seats=5 by chair, confirmed by board|chair seats=1 by members",
        "The Chair can keep control while in office, together with those whom they chose."
    )]
    [InlineData(
        $"{ElectedDelegates}|remove-congress-by=chair|chair remove-congress-free=yes|vacancy-congress-by=chair|chair vacancy-congress-free=yes",
        "The Chair alone can take control when the seats next come up, with 9 of 9 seats."
    )]
    [InlineData($"{Elected}|add-by=board|board add-free=yes", "Five of the nine directors can keep control by themselves.")]
    [InlineData($"{Elected}|{Purge}", "Five of the nine directors can keep control by themselves.")]
    [InlineData(
        "board size=9|board seats=most by board; a minority by members",
        "Five of the nine directors can keep control by themselves."
    )]
    [InlineData("board size=9|board seats=a minority by board; the rest by members", null)]
    public void It_warns_of_those_who_hold_their_electors(string rows, string? warning) =>
        Assert.Equal(warning, Unasked(rows).Warning?.Text);

    [Theory]
    [InlineData($"{Yearly}|{Purge}")]
    [InlineData($"{Elected}|{Purge}|board remove=3/4 of those present")]
    public void A_hold_that_an_election_breaks_is_listed_without_a_warning(string rows)
    {
        var answer = Unasked(rows);

        Assert.Null(answer.Warning);
        Assert.EndsWith("would lack the votes for that after losing the next election.", answer.Routes[0].Text);
    }

    [Theory]
    [InlineData("board seats=5 by members", 11, null, "A majority of voters can change control as seats fall vacant.")]
    [InlineData(
        $"board seats=5 by members|board term=life|{MembersAmend}|meets=none",
        11,
        null,
        "A majority of voters can change control as seats fall vacant."
    )]
    [InlineData(
        $"{ExOfficioBoard}|{MembersAmend}|quorum=80|amend-at=no meeting",
        11,
        null,
        "A majority of voters can change control without a meeting."
    )]
    [InlineData(
        $"{ExOfficioBoard}|{MembersAmend}|quorum=80|amend-at=no meeting|amend-request=5",
        5,
        null,
        "5 of an assumed 100 members can change control without a meeting."
    )]
    [InlineData(
        $"{Delegates}|congress seats=one for each local by members",
        null,
        182,
        "A majority in 16 of the 30 locals can change control when the seats next come up."
    )]
    public void No_election_and_no_meeting_is_invented(string rows, int? people, int? days, string text)
    {
        var route = Assert.Single(Unasked(rows).Routes, route => route.By == ControlGroup.Members);

        Assert.Equal((people, days, text), (route.People, route.Days, route.Text));
        Assert.All(route.Steps, step => Assert.DoesNotMatch("meeting|quorum", step.Needs));
    }

    [Theory]
    [InlineData("regulate-congress-by=board", "The Board can set the rules for electing the Congress")]
    [InlineData("remove-congress-by=chair", "The Chair can remove somebody from the Congress")]
    [InlineData("admit-congress-by=automatic", "People can join the Congress without being chosen")]
    [InlineData("dissolve-locals-by=board|board dissolve-locals-free=yes", "The Board can dissolve locals")]
    public void A_power_that_the_search_cannot_use_is_listed_and_nobody_is_cleared(string rows, string power)
    {
        var answer = Unasked($"{ElectedDelegates}|{rows}");

        Assert.Equal(power, Assert.Single(answer.NotCounted).Text);
        Assert.StartsWith("Apparat could not weigh every power", answer.Summary[^1]);
        Assert.DoesNotContain("the Board", answer.NoRoute);
    }

    [Fact]
    public void Without_any_route_it_says_on_whom_control_depends() =>
        Assert.StartsWith(
            "A change of control depends on the Board and the members",
            Unasked("board seats=5 by board, confirmed by members").Headline
        );

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void What_the_text_plainly_says_is_not_asked(bool isSure)
    {
        var read = Change(TypedRulebook.Of("board size=5|board seats=5 by Mayor|mayor outside=yes"), row =>
            row with
            {
                Certainty = isSure ? Certainty.Sure : Certainty.PleaseCheck,
            }
        );
        var answer = Answer(read);

        Assert.Equal(
            isSure ? ["amend-by", "remove-by"] : ["board size", "amend-by", "remove-by"],
            answer.Questions.Where(question => !question.IsAskedByChain).Select(question => question.Id)
        );
        Assert.Equal(isSure, answer.Basis.Contains("what Apparat read by itself", StringComparison.Ordinal));
    }
}
