namespace Apparat.Tests;

/// <summary>What an interview prints between its questions, and what it remembers of those left open.</summary>
public sealed class InterviewTurnFacts : IDisposable
{
    private static readonly ControlQuestion Quorum = new(
        "quorum",
        "What is the quorum?",
        [new("a", "clause 4", "Ten suffice.") { Heading = "Meetings" }, new("b", "clause 5", "Or five.") { Heading = "Meetings" }],
        [new("Ten", ["quorum=10"])]
    )
    {
        Example = "9",
    };

    private static readonly ControlQuestion Proxies = new("proxies", "Are proxies allowed?", [], [new("Yes", ["proxies=yes"])]);

    private readonly StringWriter _screen = new();

    public void Dispose() => _screen.Dispose();

    [Fact]
    public void Skipped_questions_are_counted_down_and_what_is_known_is_told_once()
    {
        var interview = Typing("\nt\n\n");

        Ask(interview, Quorum, Proxies);

        Assert.Equal(["proxies", "quorum"], interview.Skipped.Order(StringComparer.Ordinal));
        Golden.Holds($"{_screen}", "tests", "Cases", "meeting", "interview.txt");
    }

    [Fact]
    public void After_a_stop_nothing_is_asked_until_it_starts_over()
    {
        var interview = Typing("q\n\n");

        Ask(interview, Quorum, Proxies);
        Assert.Equal(["proxies", "quorum"], interview.Skipped.Order(StringComparer.Ordinal));
        Assert.Equal("", Ask(interview, Proxies));

        interview.StartOver();
        Assert.EndsWith("Enter skip, q stop: \n", Ask(interview, Proxies), StringComparison.Ordinal);
        Assert.Equal("proxies", Assert.Single(interview.Skipped));
    }

    [Fact]
    public void Nothing_is_printed_without_a_question_or_where_questions_are_turned_off()
    {
        Assert.Equal("", Ask(Typing("\n")));
        Assert.Equal("", Ask(Typing("\n", isWanted: false), Quorum));
    }

    [Fact]
    public void A_rule_that_the_by_laws_lacked_is_named_when_it_is_added()
    {
        Typing("").Confirm(KiteClub.Unread, "new-fee=2/3 of those present for a new fee");

        Assert.Equal("Added a new rule: new-fee.\n", $"{_screen}");
    }

    [Theory]
    [InlineData("Y", true)]
    [InlineData("no", false)]
    [InlineData("", null)]
    public void A_question_takes_yes_no_or_neither(string typed, bool? answer)
    {
        Assert.Equal(answer, new Keyboard(TerminalWith(typed), isWanted: true, CancellationToken.None).ReadYesOrNo("Still so?"));
        Assert.Equal("Still so?\ny yes, n no, Enter skip: ", $"{_screen}");
    }

    [Fact]
    public void Only_a_question_with_an_example_can_be_answered_in_words() =>
        Assert.Equal(
            ["  Answer: --choose \"quorum=CHOICE\", or in words: --confirm quorum=9", "  Answer: --choose \"proxies=CHOICE\""],
            new[] { Quorum, Proxies }.Select(question => QuestionText.WithOptions(TerminalWith(""), question).Split('\n')[^2])
        );

    private string Ask(Interview interview, params ControlQuestion[] questions)
    {
        _screen.GetStringBuilder().Clear();
        interview.Run(KiteClub.Unread, _ => new(questions, "The Committee has nine seats."));
        return $"{_screen}";
    }

    private Interview Typing(string lines, bool isWanted = true)
    {
        var terminal = TerminalWith(lines);
        return new(terminal, new(terminal, isWanted, CancellationToken.None), CancellationToken.None);
    }

    private Terminal TerminalWith(string typed) =>
        new()
        {
            Input = new StringReader(typed),
            Output = TextWriter.Null,
            Error = _screen,
            StoreFolder = "",
            HasKeyboard = true,
            ErrorIsScreen = true,
        };
}
