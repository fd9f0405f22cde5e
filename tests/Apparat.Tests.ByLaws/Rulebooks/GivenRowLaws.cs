namespace Apparat.Tests;

/// <summary>
/// No command says or asks what a given row denies. The words of the document give each power without a limit, and only the rows
/// narrow it. Where they do not, every command must see the power, so none can pass by saying nothing.
/// </summary>
public sealed class GivenRowLaws
{
    private const string Clause = "9";

    private static readonly Power[] Powers =
    [
        new("expel", "board", "The Board may expel a member.", "Can the Board expel a member?", "expelled_by", "free", "needs"),
        new(
            "admit",
            "board",
            "The Board decides who is admitted as a member.",
            "Can the Board admit a member?",
            "admitted_by",
            "free",
            "needs"
        ),
        new("amend", "board", "The Board may amend these rules.", "Can the Board amend the rules?", "board_amends", "free", "needs"),
        new(
            "remove",
            "board",
            "The Board may remove a director.",
            "Can the Board remove a director?",
            "board_removes",
            "free",
            "needs",
            "of",
            "on"
        ),
        new(
            "remove",
            "chair",
            "The President may remove a director.",
            "Can the President remove a director?",
            "",
            "free",
            "needs",
            "of",
            "on"
        ),
        new(
            "vacancy",
            "board",
            "The Board fills a vacancy on the Board.",
            "Can the Board fill a vacancy on the Board?",
            "vacancy_filled_by",
            "free",
            "needs",
            "of",
            "on"
        ),
    ];

    private static readonly (Power Power, string Limit)[] Cases =
    [
        .. Powers.SelectMany(power => power.Limits.Append(""), (power, limit) => (power, limit)),
    ];

    public static TheoryData<int> PowerSeeds => [.. Enumerable.Range(0, SampleCount.Of(8 * Cases.Length, few: Cases.Length))];

    public static TheoryData<int> SeatSeeds => [.. Enumerable.Range(0, SampleCount.Of(24, few: 4))];

    [Theory]
    [MemberData(nameof(PowerSeeds))]
    public void Every_command_judges_a_power_by_its_rows(int seed)
    {
        var (power, limit) = Cases[seed % Cases.Length];
        var (rows, words) = limit switch
        {
            "free" => ("free: no [9]", "at will"),
            "needs" => ("free: yes [9]\nneeds: members [9]", "must agree|consent"),
            "of" => ($"free: yes [9]\nof: {power.Holder} [9]", "seats filled by"),
            "on" => ("free: yes [9]\non: panel [9]", "Panel"),
            _ => ("free: yes [9]", ""),
        };
        var byLaws = Open(
            new(seed),
            $"filled: 1 by {power.Holder} [2]\nfilled: rest by members [2]",
            power.Sentence,
            $"DECISION {power.Id} = {power.Id} by the {power.Holder}\nby: {power.Holder} [9]\nvote: majority of cast [9]\n{rows}"
        );

        var (review, control, answer) = (byLaws.Review(), byLaws.Control(), byLaws.Ask(power.Question));

        Assert.Equal(limit == "", Warnings(review).Any(clauses => clauses.Any(clause => clause.Id == Clause)));
        Assert.Equal(limit == "", answer.Verdict == RuleAnswer.Yes);
        Assert.Empty(control.Questions);
        if (limit == "")
            return;
        var ofInsiders = control.Routes.Where(route => route.By is ControlGroup.Directors or ControlGroup.Office);
        Assert.DoesNotContain(ofInsiders.SelectMany(route => route.Steps).SelectMany(step => step.Clauses), clause => clause.Id == Clause);
        Assert.All(Lines(byLaws, power.Line).Where(line => !line.IsSilent), line => Assert.Matches(words, line.Text));
        if (power.Holder == "board" && limit != "on")
            Assert.Matches(words, Count(byLaws, power.Id));
    }

    [Theory]
    [MemberData(nameof(SeatSeeds))]
    public void Every_sentence_on_who_fills_the_board_names_those_who_must_agree(int seed)
    {
        var byLaws = Open(new(seed), $"filled: all by {(seed % 2 == 0 ? "chair" : "board")}, confirmed by members [2]");

        Assert.All(SentencesOnSeats(byLaws), text =>
            Assert.Matches("(?i)(confirmed by|consent of) the members|members must (agree|confirm)", text)
        );
        Assert.DoesNotContain(byLaws.Review().Top, point => point.Statement.Contains("alone chooses", StringComparison.Ordinal));
    }

    [Theory]
    [MemberData(nameof(SeatSeeds))]
    public void A_first_period_holds_in_every_command_until_a_person_says_that_it_is_over(int seed)
    {
        var during = Open(
            new(seed),
            "filled: all by members [2]\nfilled (until the last plot is sold): all by developer [9]",
            "The Developer has a say at first.",
            "BODY developer = Developer [9]\noutside: yes [9]"
        );

        var after = during.Confirm("board handover=yes");

        Assert.All(SentencesOnSeats(during), text => Assert.Contains("Developer", text, StringComparison.Ordinal));
        Assert.All(SentencesOnSeats(after), text => Assert.DoesNotContain("Developer", text, StringComparison.Ordinal));
        Assert.Equal((ChainEnd.Appointer, ChainEnd.Members), (during.Chain().Ends, after.Chain().Ends));
    }

    [Theory]
    [MemberData(nameof(SeatSeeds))]
    public void A_route_that_control_warns_of_is_an_error_of_lint(int seed)
    {
        var byLaws = Open(
            new(seed),
            "filled: all by members [2]",
            "The President may enlarge the Board.",
            "DECISION add = add directors\nby: chair [9]\nfree: yes [9]"
        );

        Assert.Equal(ControlGroup.Office, byLaws.Control().Warning!.By);
        Assert.Single(Lint.Run(new LintRequest("rules.md", byLaws.Draft)).Result.Findings, finding => finding.Severity == Severity.Error);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    public void Seats_that_the_members_fill_directly_and_through_the_chair_count_together(int appointed)
    {
        var byLaws = Open(
            new(appointed),
            $"filled: {appointed} by chair [2]\nfilled: rest by members [2]",
            Powers[0].Sentence,
            "DECISION expel = expel\nby: board [9]\nfree: yes [9]"
        );

        Assert.Contains(byLaws.Review().WeakPoints, point => point is { Key: "CAP003:Board", Severity: Severity.Error });
    }

    private static IEnumerable<IEnumerable<QuotedClause>> Warnings(ByLawReview review) =>
        review
            .WeakPoints.Select(point => (point.Severity, point.Clauses))
            .Concat(review.Questions.Select(question => (question.Severity, Clauses: question.ClausesToRead)))
            .Where(one => one.Severity >= Severity.Warning)
            .Select(one => one.Clauses.AsEnumerable());

    private static IEnumerable<SheetLine> Lines(ByLawDocument byLaws, string id) =>
        byLaws.Rules.Sections.SelectMany(section => section.Lines).Where(line => line.Id == id);

    private static string[] SentencesOnSeats(ByLawDocument byLaws) =>
        [
            byLaws.Review().Opening,
            byLaws.Review().Seats!.Text,
            byLaws.Control().Chain!.Text,
            Lines(byLaws, "board_chosen_by").Single().Text,
            byLaws.Ask("Who elects the Board?").Text,
        ];

    // All that a unanimous board is told of its vote.
    private static string Count(ByLawDocument byLaws, string decision) =>
        System.Text.Json.JsonSerializer.Serialize(
            byLaws
                .Meeting(
                    new(
                        MeetingKind.Board,
                        new()
                        {
                            Members = 7,
                            Present = 7,
                            Yes = 7,
                            No = 0,
                        },
                        [],
                        Decision: decision
                    )
                )
                .Count
        );

    private static ByLawDocument Open(Random random, string filled, string sentence = "Plots are let each March.", string blocks = "")
    {
        var (seats, years, quorum) = (7 + (2 * random.Next(2)), random.Next(2, 5), random.Next(15, 21));
        var text = $"""
            # Rules of the Orchard Society

            1. The Society is run by a Board of {seats} directors, of whom a majority is a quorum.
            2. The members elect the directors.
            3. Directors serve for {years} years.
            4. The members elect the President and the Panel every year.
            5. The quorum at a general meeting is {quorum}% of the members.
            6. The members may amend these rules by two thirds of the votes cast.
            7. The members may remove a director by a majority of the votes cast.
            8. Any member may nominate a candidate.
            9. {sentence}
            """;
        var reply = $"""
            BODY members = Members [2]
            quorum: {quorum}% of members [5]
            BODY board = Board [1]
            seats: {seats} [1]
            quorum: majority of members [1]
            term: {years} years [3]
            {filled}
            BODY chair = President [4]
            filled: 1 by members [4]
            term: 1 year [4]
            BODY panel = Panel [4]
            filled: all by members [4]
            DECISION amend = change the rules
            by: members [6]
            vote: 2/3 of cast [6]
            free: yes [6]
            DECISION remove = remove a director
            by: members [7]
            vote: majority of cast [7]
            free: yes [7]
            DECISION nominate = nominate
            by: members [8]
            {blocks}
            """;
        var unread = ByLawDocument.Of(Rowers.Read(text), Rowers.NoChoices);
        return unread.WithReply(KiteClub.ReplyTo(unread.Request, reply));
    }

    /// <summary>A power, with a question on it, its line on the page of rules, and the rows that can limit it.</summary>
    private sealed record Power(string Id, string Holder, string Sentence, string Question, string Line, params string[] Limits);
}
