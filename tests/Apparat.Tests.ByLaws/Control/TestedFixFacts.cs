namespace Apparat.Tests;

/// <summary>The chain, its fix, the routes and the first motion, as one answer.</summary>
public sealed class TestedFixFacts : AtTheConsole
{
    private const string Text = """
        # Rules of the Heron League

        1. The Board has five directors.
        2. The Chair appoints the Board.
        3. The Board elects the Chair.
        4. The Board may appoint as many further directors as it wishes.
        5. The members may amend these rules by two thirds of the votes cast.
        6. Candidates shall be nominated by a Nominating Committee. Other names may be called out from the floor.
        """;

    private const string Bodies = "BODY members = Members [5]\nBODY board = Board [1]\nseats: 5 [1]\nterm: 1 year [1]";
    private const string Circle = $"{Bodies}\nfilled: 5 by chair [2]\nBODY chair = Chair [3]\nfilled: 1 by board [3]";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_circle_has_one_fix_and_the_first_motion_enacts_it()
    {
        var said = await Say("lint", Read($"{Circle}\nWEAK = The Chair stays\nhow: Friends vote. [2, 3]\nfix: Draw lots."), "--motions");

        Assert.Contains("To break it, let the members elect the Board.", said);
        Assert.DoesNotMatch("Draw lots|own successors|Tested fix", said);
        Assert.Matches("Motion 1, [^“]*The members elect the Board by secret ballot[^“]*it replaces Clause 2 “", said);
    }

    [Fact]
    public async Task The_fix_of_a_route_is_moved_even_without_a_finding() =>
        Assert.Matches(
            "Motion 1, [^“]*in clause 4 [^”]*no extra seat on the Board",
            await Say("lint", Read($"{Bodies}\nfilled: 5 by members [2]\nDECISION add = add\nby: board [4]\nfree: yes [4]"), "--motions")
        );

    [Fact]
    public async Task An_appointer_for_life_has_a_fix() =>
        Assert.Equal(
            "To change that, let the members elect the Board.",
            (string?)
                (await Run("control", Read($"{Bodies}\nfilled: 5 by chair [2]\nBODY chair = Chair [3]\nterm: life [3]"), "--json")).Json[
                    "chain"
                ]!["fix"]
        );

    [Theory]
    [InlineData("filled (until the last plot is sold): 5 by Builder [2]", "until the last plot is sold, has not ended")]
    [InlineData("unless (filled): Does the Builder own a plot? [2]", "The answer to this is no: “Does the Builder own a plot?”")]
    public async Task A_condition_on_seats_is_never_dropped(string line, string assumed) =>
        Assert.Contains(assumed, await Say("control", Read($"{Bodies}\nfilled: 5 by members [3]\n{line}")));

    [Fact]
    public async Task Past_a_limit_of_the_routes_the_chain_is_still_shown()
    {
        var wards = Enumerable
            .Range(1, 30)
            .Select(at => $"\nBODY ward{(char)('a' + (at / 10))}{(char)('a' + (at % 10))} = Ward {at} [5]")
            .ToList();
        var powers = wards.Select(ward => $"{ward}\nDECISION amend = amend\nby: {ward.Split(' ')[1]} [5]\nfree: yes [5]");
        var said = await Run("control", Read(Circle + string.Concat(powers)));

        Assert.StartsWith("There is a circle", said.Out);
        Assert.Contains("up to 24 bodies", said.Error);
    }

    [Fact]
    public async Task Questions_quote_the_whole_section_and_ask_whether_a_fixed_size_can_be_raised()
    {
        var said = await Say(
            "control",
            Write("league.md", Text),
            "--routes",
            "--confirm",
            "board seats=5 by the members",
            "--confirm",
            "board size=5"
        );

        Assert.Matches("the likely sentence: “Candidates shall[^?]*from the floor", said);
        Assert.Contains("Who can put extra voting members on the Board", said);
    }

    [Fact]
    public async Task A_review_says_once_that_it_uses_saved_answers()
    {
        var file = Read(Circle);
        Assert.DoesNotContain("saved answers", await Say("lint", file));

        await Run("control", file, "--confirm", "board size=5");

        Assert.Equal(1, (await Say("lint", file)).AsSpan().Count("saved answers"));
    }

    [Theory]
    [InlineData("stalin", "Provincial Secretaries", 2)]
    [InlineData("trade-union", "Branch Organisers", 1)]
    public async Task A_scenario_shows_its_circle_and_then_the_route_of_the_linter(string name, string tier, int people)
    {
        var said = await Run("control", name, "--json");

        Assert.Equal((ExitCode.Done, people), (said.Code, (int)said.Json["routes"]![0]!["people"]!));
        Assert.Equal(
            $"To break it, let the members elect the {tier}, and allow a removal of the {tier} only on stated grounds, unless the members vote for it.",
            (string?)said.Json["chain"]!["fix"]
        );
        Assert.StartsWith("There is a circle", await Say("lint", name));
    }

    [Fact]
    public async Task An_imported_draft_keeps_its_circle()
    {
        var draft = Write("draft.yaml", ByLawDocument.Open([Read(Circle)], cancel: Cancel).Draft.FormattedYaml);

        Assert.StartsWith("There is a circle: the Chair chooses", await Say("control", draft));
        Assert.Contains("There is a circle: the Chair chooses", await Say("lint", draft));
    }

    private string Read(string rulebook)
    {
        var unread = KiteClub.Open(Text);
        Write("league.answers.yaml", unread.WithReply(KiteClub.ReplyTo(unread.Request, rulebook), cancel: Cancel).Answers);
        return Write("league.md", Text);
    }
}
