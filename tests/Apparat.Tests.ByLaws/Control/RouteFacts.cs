namespace Apparat.Tests;

/// <summary>Routes that can be worked out by hand, and what a review makes of them.</summary>
public sealed class RouteFacts
{
    private const string Members = "BODY members = Members";
    private const string Elected = $"{Members}|BODY board = Board|seats: 9|filled: 9 by members|term: 3 years|retire: 3";
    private const string Recall =
        "DECISION call = call|by: members|request: 10|within: 42 days|DECISION remove = remove|by: members|free: yes";
    private const string Refill = "DECISION vacancy = refill|by: board|free: yes";
    private const string Purge = $"{Elected}|{Refill}|DECISION remove = remove|by: board";
    private const string Mayor =
        "BODY board = Board|seats: 9|filled: 4 by mayor|filled: 3 by panel|filled: 2 ex officio|term: 3 years|BODY mayor = Mayor|seats: 1|BODY panel = Panel|seats: 5|filled: 5 by mayor";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    // There are 100 members, of whom 20 vote.
    [Theory]
    [InlineData(Elected, "Members 11 547")]
    [InlineData($"{Elected}|method: proportional", "Members 11 912, Members 16 547")]
    [InlineData($"{Elected}|lead: 5 working days", "Members 11 554")]
    [InlineData($"{Members}|quorum: 50|BODY board = Board|seats: 9|filled: 9 by members|term: 1 year", "Members 30 182")]
    [InlineData($"{Elected}|DECISION amend = amend|by: members|vote: 1/2 of cast|free: yes", "Members 11 182")]
    [InlineData(
        $"{Elected}|DECISION amend = amend|by: members|vote: 2/3 of cast ?? 3/4 of cast|free: yes",
        "Members 11 547, Members 15 182"
    )]
    [InlineData($"{Elected}|DECISION amend = amend|by: members|needs: board|free: yes", "Members 11 547")]
    [InlineData($"{Elected}|{Recall}", "Members 11 42")]
    [InlineData($"{Elected}|quorum: 3|notice: 6 clear days|{Recall}|{Refill}", "Members 11 189")]
    [InlineData($"{Elected}|quorum: 5|{Recall}|{Refill}", "Members 11 547")]
    [InlineData($"{Elected}|{Recall}|DECISION admit = join|by: automatic|free: yes", "Members 11 42, Newcomers 21 42!")]
    [InlineData($"{Purge}|vote: 2/3 of others|free: yes", "Directors 6 0!, Members 11 547")]
    [InlineData($"{Purge}|free: no", "Members 11 547")]
    [InlineData($"{Elected}|DECISION nominate = nominate|by: board", "Directors 5 0!")]
    [InlineData($"{Elected}|DECISION nominate = nominate|by: board|DECISION nominate = petition|by: members|request: 25", "Members 25 547")]
    [InlineData($"{Mayor}|term: 1 year", "Office 1 182!")]
    [InlineData(
        $"{Elected}|DECISION admit = join|by: automatic|free: yes|DECISION call = call|by: members|DECISION remove = remove|by: members|vote: 2/3 of cast|notice: 28 days|free: yes|DECISION amend = amend|by: members|vote: 2/3 of members|notice: 14 days|free: yes",
        "Members 11 547, Members 67 14, Newcomers 21 547, Newcomers 40 28!, Newcomers 200 14"
    )]
    [InlineData(
        $"{Members}|BODY board = Board|seats: 5-15|filled: up to 5 by board|filled: up to 10 by members|term: 1 year",
        "Members 11 182"
    )]
    [InlineData(Mayor, "Office 1 !, Office 4 182")]
    [InlineData("BODY board = Board|seats: 3-|filled: rest by synod|term: 1 year|BODY synod = Synod", "Office  182")]
    public void A_route_has_its_people_and_days(string rows, string expected) =>
        Assert.Equal(
            expected,
            string.Join(
                ", ",
                With(rows).Control(Cancel).Routes.Select(route => $"{route.By} {route.People} {route.Days}{(route.IsWarning ? "!" : "")}")
            )
        );

    [Fact]
    public void A_review_opens_with_a_route_only_to_warn()
    {
        var (healthy, captured) = (
            With($"{Elected}|DECISION amend = amend|by: members|free: yes").Review(Cancel),
            With(Mayor).Review(Cancel)
        );

        Assert.DoesNotContain("control", healthy.Opening);
        Assert.Contains(
            "How control could change\nA majority of voters can change control at the next annual meeting",
            ReviewText.Usual.Render(healthy)
        );
        Assert.DoesNotContain("How control could change", ReviewText.Usual.InBrief(healthy));
        Assert.DoesNotContain("two thirds", ReviewText.Usual.Render(healthy));
        Assert.StartsWith(
            "Who chooses the Mayor?\nThe Mayor alone can take control as seats fall vacant, with 7 of 9 seats.",
            captured.Opening
        );
        Assert.DoesNotContain("no grave", ReviewText.Usual.InBrief(captured));
    }

    [Fact]
    public void The_page_draws_the_circle_and_numbers_the_route()
    {
        var review = With($"{Elected}|BODY panel = Panel & Co|seats: 3|filled: 3 by board|DECISION nominate = nominate|by: panel")
            .Review(Cancel);

        Assert.Contains("Board chooses Panel &amp; Co. Panel &amp; Co alone nominates for Board.", ReviewPage.Render(review));
        Assert.Matches("How control could change.*<ol><li>[^<]+</li><li>[^<]*Panel &amp; Co", ReviewPage.Render(review));
    }

    [Fact]
    public void A_power_that_may_not_be_free_is_asked_about_and_gives_no_figure()
    {
        var (byLaws, answer) = (With(Purge), With(Purge).Control(Cancel));

        Assert.Empty(answer.Routes);
        Assert.Empty(answer.NoRouteBy);
        Assert.Null(byLaws.Review(Cancel).Control);
        Assert.Equal(
            5,
            byLaws.Confirm(Assert.Single(answer.Questions).Choices[0].Rules[0], cancel: Cancel).Control(Cancel).Warning!.People
        );
    }

    [Theory]
    [InlineData("How many people does it take to take over the Board?", true)]
    [InlineData("What would a takeover need?", true)]
    [InlineData("Who can take over as Chair?", false)]
    [InlineData("Who must keep control of the funds?", false)]
    public void A_question_on_a_takeover_gets_the_routes(string question, bool getsThem) =>
        Assert.Equal(getsThem, With(Elected).Ask(question, cancel: Cancel).Text.Contains("in two annual elections"));

    [Fact]
    public void Two_thirds_of_six_is_no_fix()
    {
        var fix = With("BODY board = Board|seats: 6|filled: 6 by board").Control(Cancel).Fixes[^1];

        Assert.Contains("three quarters", Assert.Single(fix.Changes));
        Assert.StartsWith("Four of the six", fix.Before);
        Assert.StartsWith("Five of the six", fix.After);
    }

    [Fact]
    public void A_fix_also_closes_the_route_behind_the_first()
    {
        var fix = Assert.Single(With($"{Purge}|free: yes|DECISION amend = amend|by: board|free: yes").Control(Cancel).Fixes);

        Assert.Equal(2, fix.Changes.Length);
        Assert.Equal("Apparat finds no route to warn of.", fix.After);
    }

    [Fact]
    public void Two_versions_differ_by_the_routes_that_open_or_close()
    {
        var (safe, open) = (With(Elected), With($"{Elected}|DECISION nominate = nominate|by: board"));

        Assert.Equal(
            ["A route opens for the Board.", "A route closes for the members."],
            open.CompareWith(safe, Cancel).Routes.Select(route => route.Text)
        );
        Assert.Contains("not compared", KiteClub.Unread.CompareWith(safe, Cancel).OnRoutes);
    }

    [Theory]
    [InlineData("retire: 2", false)]
    [InlineData("DECISION elect = elect|by: members|note: two retire each year", false)]
    [InlineData("DECISION elect = elect|by: members", true)]
    public void Seats_that_retire_in_turn_need_no_term(string rows, bool isReported) =>
        Assert.Equal(
            isReported,
            ReviewText
                .Usual.Render(With($"{Members}|BODY board = Board|seats: 6|filled: 6 by members|{rows}").Review(Cancel))
                .Contains("TEN002")
        );

    [Fact]
    public void Long_quotations_hide_no_point_of_a_model()
    {
        var clause = new QuotedClause("1", "Clause 1", string.Join(' ', Enumerable.Repeat("word", 200)), IsVerbatim: true);
        var point = new WeakPoint
        {
            Key = "model",
            Rule = "",
            Severity = default,
            Statement = "Danger",
            Effect = "How.",
            Fix = "Fix.",
            IsOfModel = true,
            Clauses = [clause],
        };

        var shown = TopPoints.Choose([], [.. Enumerable.Repeat(point, 5)]);

        Assert.Equal(5, shown.Length);
        Assert.All(shown, one => Assert.Equal(clause, one.Clause));
    }

    [Theory]
    [InlineData(
        "admit",
        "The Board can admit or refuse new members, but that counts as control only where it also has the last word on expulsions"
    )]
    [InlineData("add", "The Board can fill extra seats, but it has at most 9 seats")]
    public void A_power_of_the_board_that_makes_no_route_is_named_with_the_reason(string decision, string text) =>
        Assert.Equal(
            text,
            Assert
                .Single(
                    With(
                            $"{Members}|BODY board = Board|seats: 7-9|filled: all by members|DECISION {decision} = take in|by: board|free: yes"
                        )
                        .Control(Cancel)
                        .NotCounted
                )
                .Text
        );

    [Fact]
    public void A_membership_that_lapses_is_expelled_by_nobody() =>
        Assert.True(With($"{Elected}|DECISION expel = lapse|by: automatic|free: no").Draft.Page["expelled_by"].Answer.Value.IsSilent);

    [Fact]
    public void The_search_refuses_past_its_limits_and_can_be_stopped()
    {
        var book = With(Elected).Draft.Page.Rulebook;

        Assert.Contains(
            "up to 100,000,000 members",
            Assert.Throws<ByLawException>(() => new ControlStudy(book, new(int.MaxValue), Cancel)).Message
        );
        Assert.Throws<OperationCanceledException>(() => new ControlStudy(book, new(), new(canceled: true)));
    }

    private static ByLawDocument With(string rows) => KiteClub.With(string.Join('\n', rows.Split('|').Select(row => $"{row} [1]")));
}
