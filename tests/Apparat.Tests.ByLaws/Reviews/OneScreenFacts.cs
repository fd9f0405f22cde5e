namespace Apparat.Tests;

/// <summary>The top of a short review, and the questions that follow it.</summary>
public sealed class OneScreenFacts : AtTheConsole
{
    private const string Elected = "1. The Board runs the Association.\n2. The owners elect the Board.\n";

    private const string Involved =
        "The Treasurer, who is appointed for that purpose after due inquiry, shall keep the books of the society in good order, "
        + "and shall report on them";

    private static string Ramblers => File.ReadAllText(System.IO.Path.Combine(Repository.Root, "tests", "Cases", "chains", "ramblers.md"));

    [Theory]
    [InlineData("The Promoter may at any time name three persons as an Interim Board.", "the Promoter")]
    [InlineData(
        "Nothing here takes away the right of the Declarant to appoint directors while it still holds a single plot of the estate.",
        "the Declarant"
    )]
    [InlineData("Nothing here limits the right of the Declarant to name and replace the Board.", "the Declarant")]
    public void Two_choosers_are_both_quoted_and_the_headline_asks(string sentence, string appointer)
    {
        var chain = TypedRules.Open($"{Elected}3. {sentence}").Chain();

        Assert.Equal(ChainEnd.Unknown, chain.Ends);
        Assert.Matches($@"^Who chooses the Board now: {appointer} or the (owners|members)\?$", chain.Headline);
        Assert.Equal(["The owners elect the Board.", sentence], chain.Sentences.Take(2).Select(one => one.Quote));
    }

    [Fact]
    public void Only_an_answer_ends_the_question_between_two_choosers()
    {
        var byLaws = TypedRules.Open($"{Elected}3. The Promoter may at any time name three persons as an Interim Board.");
        var promoter = byLaws.Chain().ToCheck[0].Choices[^1];

        Assert.True(byLaws.Confirm(ChainAnswer.AllLikely).Chain().NamesTwoChoosers);
        Assert.False(byLaws.Confirm("who-chooses=members").Chain().NamesTwoChoosers);
        Assert.Equal("Promoter", byLaws.Confirm(promoter.Rules[0]).Chain().Links.Single().From);
    }

    [Fact]
    public void The_short_sentence_that_causes_a_caution_is_quoted()
    {
        const string Left = "Directors serve for two years, unless the Bishop prefers others.";

        var chain = TypedRules.Open($"A Board of seven directors runs the Society. The members elect the directors. {Left}").Chain();

        Assert.NotEmpty(chain.Caution);
        Assert.Contains(Left, chain.Sentences.Select(one => one.Quote));
    }

    [Fact]
    public void A_limit_on_terms_needs_no_size() =>
        Assert.StartsWith(
            "The Chair may have to leave before having enough seats",
            TypedRules
                .Open(
                    "The Chair appoints the directors for four years. The Board elects the Chair for one year. The Chair may serve at most two terms."
                )
                .Chain()
                .Years!.Headline
        );

    [Theory]
    [InlineData("The Association may create further committees.")]
    [InlineData("The Board shall select a web developer.")]
    [InlineData("The Developer shall not appoint any director to the Board.")]
    [InlineData("The Patron may appoint an Advisory Board.")]
    [InlineData("The developers of the software may appoint a release manager, who reports to the Board.")]
    public void These_name_no_second_chooser(string sentence) =>
        Assert.False(TypedRules.Open($"{Elected}3. {sentence}").Chain().NamesTwoChoosers);

    [Fact]
    public void No_election_is_reported_that_no_sentence_mentions() =>
        Assert.NotEqual(
            ChainEnd.Members,
            TypedRules
                .Open(
                    "1. A Committee governs the choir.\n2. Membership is open to every singer.\n3. Members may attend the annual meeting.\n4. The Conductor asks good singers to join the Committee."
                )
                .Chain()
                .Likely
        );

    [Fact]
    public void A_text_that_was_read_whole_gets_no_caution() =>
        Assert.Equal(
            "Who chooses the Board? Apparat reads: the members.",
            TypedRules.Open("The Board has seven directors. The members elect the directors for two years.").Chain().Text
        );

    [Fact]
    public void A_line_of_a_table_of_contents_is_never_quoted()
    {
        var text = Ramblers.Replace("\n\n", "\n\nThe directors are elected by the members ........ 4\n\n", StringComparison.Ordinal);

        Assert.DoesNotContain(
            "........",
            ReviewText.Usual.InBrief(TypedRules.Open(text, file: "rules.md").Review(TestContext.Current.CancellationToken))
        );
    }

    [Fact]
    public void A_doubt_on_who_may_stand_is_named_and_its_sentence_quoted()
    {
        var others = Enumerable
            .Range(4, 9)
            .Select(number => $"\n\n{number}. {Involved} to the committee number {number} whenever it asks.");
        var chain = TypedRules
            .Open(
                "By-laws\n\n1. The members shall elect the Board.\n\n2. The Board shall elect the President.\n\n"
                    + $"3. The Board shall select the nominees.{string.Concat(others)}"
            )
            .Chain();

        Assert.Equal("That does not rule out a circle. Apparat is not sure who may stand.", chain.Caution);
        Assert.Contains(chain.Sentences, one => one.Quote.Contains("select the nominees", StringComparison.Ordinal));
    }

    [Fact]
    public void No_arrow_rests_on_a_table_of_contents() =>
        Assert.Equal(
            "Owners elect Board",
            TypedRules.Open($"{Elected}3. Directors Appointed by the Mayor ..............").Chain().Arrows()
        );

    [Fact]
    public void The_sentences_of_a_likely_circle_stand_under_their_questions() =>
        Assert.Matches(
            @"Who may stand for election\?\n  Clause 3\.2: .*\n.*\nWho chooses the Nominating Committee\?\n  Clause 3\.1: ",
            ReviewText.Usual.InBrief(TypedRules.Open(Ramblers, file: "rules.md").Review(TestContext.Current.CancellationToken))
        );

    [Theory]
    [InlineData("The General governs the country. The General appoints the next General.")]
    [InlineData("The Prime Minister governs. The King and the Assembly choose the Prime Minister.")]
    public async Task An_office_is_no_body_with_seats(string text) =>
        Assert.DoesNotMatch(
            "most of the (General|Prime)|on the (General|Prime)|majority of the (General|Prime)",
            (await Run("explain", Write("rules.txt", text))).Out.ReplaceLineEndings(" ")
        );

    [Fact]
    public async Task Without_a_size_and_a_term_the_ring_is_drawn_and_both_are_asked_for()
    {
        var said = await Run("explain", Write("rules.txt", "chair -> board -> chair"));

        Assert.Contains("┌─▶ Chair", said.Out);
        Assert.Contains("Apparat needs the size and the term of the Board.", said.Out);
        Assert.DoesNotMatch(@"\d|nine|five", said.Out);
        Assert.Contains("board size=NUMBER", said.Error);
    }

    [Fact]
    public async Task The_garden_society_keeps_its_ring_its_years_and_its_cure()
    {
        var said = (await Run("lint", "garden-society")).Out + (await Run("explain", "garden-society")).Out;

        Assert.All(["┌─▶ Chair", "Within two years", "●●●●●●●  7 of 7", "To break it, let the members elect the Board."], part =>
            Assert.Contains(part, said)
        );
    }

    [Fact]
    public async Task At_a_terminal_the_ring_comes_before_each_of_the_four_questions()
    {
        var said = await AtAKeyboard("1\n2\n3\n2\n", "control", Write("ramblers.md", Ramblers));

        Assert.Equal([1, 1, 1, 1, 0], said.Error.Split("Choose a number").Select(turn => turn.AsSpan().Count("┌─▶ President")));
    }
}
