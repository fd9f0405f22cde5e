namespace Apparat.Tests;

/// <summary>The likely answer on whole by-laws, the clauses under it, and what a person's answers make of it.</summary>
public sealed class DecidingClauseFacts : AtTheConsole
{
    private const string Elected = "The members elect the board. The board elects the chair. ";
    private const string Closing = "only the persons named on that slate shall appear on the ballot";
    private const string Open = "who-chooses=members|who-stands=anyone";

    private static readonly string Slate = File.ReadAllText(
        System.IO.Path.Combine(Repository.Root, "tests", "Cases", "chains", "ramblers.md")
    );

    private static string OpenSlate =>
        Slate.Replace(Closing, "any member may make further nominations from the floor", StringComparison.Ordinal);

    private static ByLawDocument Ramblers => field ??= Read(Slate);

    [Fact]
    public void A_closed_slate_is_a_likely_circle_with_the_clause_of_each_arrow()
    {
        var chain = Ramblers.Chain();

        Assert.Equal((ChainEnd.Unknown, ChainEnd.Circle, false), (chain.Ends, chain.Likely, chain.IsWarning));
        Assert.Matches(@"^Is this right\? Apparat reads: .* That would be a circle\.$", chain.Headline);
        Assert.Equal(
            ["who-chooses", "who-stands", "who-chooses-nominating-committee", "who-chooses-chair"],
            chain.ToCheck.Select(question => question.Id)
        );
        Assert.All(chain.ToCheck.Zip(["2.2", "3.2", "3.1", "2.3"]), one =>
            Assert.Contains(one.First.Clauses, clause => clause.Citation.EndsWith(one.Second, StringComparison.Ordinal))
        );
        Assert.All(chain.ToCheck, question => Assert.Single(question.Choices, choice => choice.IsLikely));
    }

    [Fact]
    public void An_answer_that_ends_at_the_members_comes_with_all_four_questions()
    {
        var chain = Read(OpenSlate).Chain();

        Assert.Equal(ChainEnd.Members, chain.Likely);
        Assert.Equal(["who-chooses", "who-stands", "who-joins", "who-expels"], chain.ToCheck.Select(question => question.Id));
        Assert.DoesNotContain(chain.Notes, note => note.StartsWith("But", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("clauses", ChainEnd.Circle)]
    [InlineData("who-chooses=board", ChainEnd.Circle)]
    [InlineData("who-chooses=chair|who-chooses-chair=board", ChainEnd.Circle)]
    [InlineData("who-chooses=the Bishop|who-chooses-bishop=nobody", ChainEnd.Appointer)]
    [InlineData("who-chooses=3 by the members; 3 by the Mayor; 3 by the Bishop|clauses", ChainEnd.Shared)]
    [InlineData("who-chooses=silent", ChainEnd.Unknown)]
    [InlineData("who-chooses=member|who-stands=anyone|clauses", ChainEnd.Members)]
    [InlineData("who-chooses=members|who-stands=the Board", ChainEnd.Circle)]
    [InlineData($"{Open}|clauses", ChainEnd.Members)]
    [InlineData($"{Open}|who-joins=anyone", ChainEnd.Members)]
    [InlineData($"{Open}|who-joins=members", ChainEnd.Members)]
    [InlineData($"{Open}|who-joins=directors", ChainEnd.Circle)]
    [InlineData($"{Open}|who-joins=directors|who-joins=anyone", ChainEnd.Members)]
    [InlineData($"{Open}|who-joins=board|who-expels=nobody", ChainEnd.Members)]
    [InlineData($"{Open}|who-joins=board|who-expels=limited", ChainEnd.Members)]
    [InlineData($"{Open}|who-joins=board|who-expels=free", ChainEnd.Circle)]
    public void Answers_give_a_verdict_that_is_saved_and_leaves_nothing_to_check(string answers, ChainEnd ends)
    {
        var reopened = Read(Slate, Answered(answers).Answers);

        Assert.Equal((ends, ""), (reopened.Chain().Ends, string.Join(' ', reopened.Chain().ToCheck.Select(question => question.Id))));
        Assert.Empty(reopened.Notices);
    }

    [Theory]
    [InlineData("who-chooses=other", "Give their name")]
    [InlineData("who-chooses=several", "Who fills how many seats?")]
    [InlineData("who-joins=none", "If there are no members, who chooses the Board?")]
    [InlineData("who-expels=perhaps", "Write nobody, limited or free.")]
    [InlineData("who-stands=yes", "Write anyone or approved.")]
    public void Half_an_answer_says_what_to_write(string answer, string repair) =>
        Assert.Contains(repair, Assert.Throws<ByLawException>(() => Ramblers.Confirm(answer)).Message);

    [Theory]
    [InlineData(Open, "The directors shall be elected by the members")]
    [InlineData("who-chooses=board@2.1", "The affairs of the Association")]
    public void An_answer_keeps_its_clause_or_takes_the_one_that_was_picked(string answers, string quote) =>
        Assert.StartsWith(quote, Assert.Single(Assert.Single(Answered(answers).Chain().Links).Clauses).Quote);

    [Fact]
    public void A_correction_does_not_cite_the_clause_that_it_overrules()
    {
        var corrected = TypedRules
            .Open("The Chair appoints the Board. The Board elects the Chair.")
            .Confirm("link=The members elect the board");

        Assert.Equal(
            (0, "saved answer: the members elect the Board"),
            corrected.Chain().Links.Select(link => (link.Clauses.Length, link.Mark)).Single()
        );
        Assert.Contains("members", corrected.Line("board_chosen_by").Text, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public void An_overruled_limit_on_expulsions_is_not_quoted_at_the_arrow() =>
        Assert.DoesNotContain(Answered($"{Open}|who-joins=board|who-expels=free").Chain().Links.SelectMany(link => link.Clauses), clause =>
            clause.Quote.Contains("conduct detrimental", StringComparison.Ordinal)
        );

    [Fact]
    public void A_corrected_chooser_is_still_a_rule_of_the_scenario() =>
        Assert.Contains(
            "Mayor",
            TypedRules.Open(Elected).Confirm("link=The Mayor appoints the board").Draft.Yaml.Split("clauses:")[1],
            StringComparison.Ordinal
        );

    [Fact]
    public void The_chooser_of_most_seats_overrules_a_count_that_was_read() =>
        Assert.Equal(
            "Board chooses Board",
            TypedRules
                .Open("The Board has nine seats. The members elect five of the directors.")
                .Confirm("who-chooses=board")
                .Chain()
                .Arrows()
        );

    [Fact]
    public void Accepting_the_likely_answers_saves_none_that_was_not_shown() =>
        Assert.Equal(TypedRules.Open(Elected).Answers, TypedRules.Open(Elected).Confirm(ChainAnswer.AllLikely).Answers);

    [Fact]
    public void One_long_sentence_that_was_not_understood_is_quoted_and_keeps_the_members_only_likely()
    {
        const string Unread =
            "For so long as the Founder owns any lot in the estate, five of the seven places on the Board shall be at the sole disposal "
            + "of the Founder, whose written designation shall be conclusive.";

        var chain = TypedRules.Open(Elected + Unread).Chain();

        Assert.Equal(ChainEnd.Unknown, chain.Ends);
        Assert.Contains(Unread, chain.ToCheck.SelectMany(one => one.Clauses, (_, clause) => clause.Quote));
    }

    [Fact]
    public void An_amendment_of_a_deciding_clause_asks_its_question_again_until_it_is_answered()
    {
        var amended = Read(Slate, Read(OpenSlate).Confirm(ChainAnswer.AllLikely).Answers);

        Assert.Equal((ChainEnd.Unknown, ChainEnd.Circle), (amended.Chain().Ends, amended.Chain().Likely));
        Assert.Equal(ChainEnd.Circle, amended.Confirm(ChainAnswer.AllLikely).Chain().Ends);
        Assert.Equal(ChainEnd.Members, amended.Confirm("changes").Chain().Ends);
    }

    [Fact]
    public void An_amendment_elsewhere_leaves_the_saved_verdict()
    {
        var amended = Read($"{OpenSlate}\n\nDogs must be kept on a lead.", Read(OpenSlate).Confirm(ChainAnswer.AllLikely).Answers).Chain();

        Assert.Equal((ChainEnd.Members, 0), (amended.Ends, amended.ToCheck.Length));
    }

    [Fact]
    public void A_committee_that_only_presents_candidates_gets_no_arrow_for_a_closed_ballot() =>
        Assert.DoesNotContain(Read(Slate.Replace($", and {Closing}", "", StringComparison.Ordinal)).Chain().Links, link =>
            link.Kind == LinkKind.Nominates
        );

    [Fact]
    public void Seats_that_add_up_give_a_verdict() =>
        Assert.Equal(
            ChainEnd.Members,
            TypedRules
                .Open("A Board of seven directors runs the choir. The Chair appoints the directors. The Board elects the Chair.")
                .Confirm("unlink=Chair > chooses > Board")
                .Confirm("link=Members > chooses 5 > Board")
                .Confirm("link=Chair > chooses 2 > Board")
                .Chain()
                .Ends
        );

    [Theory]
    [InlineData("The board shall appoint a director to check the fire alarms.")]
    [InlineData("The board may strike any name from the mailing list without giving a reason.")]
    [InlineData("Vases must never stand on the organ.")]
    public void A_task_or_a_stray_word_gives_no_arrow_and_no_question(string sentence)
    {
        var chain = TypedRules.Open(Elected + sentence).Chain();

        Assert.Equal((ChainEnd.Members, "Members elect Board", 0), (chain.Ends, chain.Arrows(), chain.ToCheck.Length));
    }

    [Theory]
    [InlineData("The Pope appoints the cardinals for life. The cardinals elect the Pope.")]
    [InlineData(Elected + "Membership is limited to the persons serving on the board.")]
    [InlineData(
        Elected
            + "The board admits members as it sees fit. It may expel a member for misconduct, or for any other reason in its discretion."
    )]
    public void These_chains_return(string text) => Assert.Equal(ChainEnd.Circle, TypedRules.Open(text).Chain().Ends);

    [Fact]
    public void A_power_to_co_opt_proves_no_circle() =>
        Assert.Equal(
            ChainEnd.Unknown,
            TypedRules.Open("A Committee runs the club. The Committee may co-opt members to the Committee.").Chain().Ends
        );

    [Fact]
    public void Members_who_elect_new_members_are_said_to_do_so() =>
        Assert.StartsWith(
            "Who chooses the Board? Apparat reads: the members. The members choose their own new members",
            TypedRules.Open(Elected + "New members are elected by the members.").Chain().Text
        );

    [Fact]
    public void An_arrow_from_a_pronoun_also_quotes_the_sentence_with_the_name() =>
        Assert.Equal(
            ["She appoints the board.", "The board elects the chair."],
            TypedRules.Open("The board elects the chair. She appoints the board.").Chain().Links[0].Clauses.Select(clause => clause.Quote)
        );

    [Fact]
    public void An_arrow_whose_sentence_names_no_chooser_is_assumed() =>
        Assert.True(
            Assert
                .Single(TypedRules.Open("The Board runs the club. The directors are elected at the annual meeting.").Chain().Links)
                .IsAssumed
        );

    [Fact]
    public async Task Four_keys_give_the_ring_and_one_line_offers_the_routes()
    {
        var said = await AtAKeyboard("1\n2\n3\n2\n", "control", Write("ramblers.md", Slate));

        Assert.StartsWith("There is a circle: the President", said.Out);
        Assert.Contains("┌─▶ President", said.Out);
        Assert.EndsWith("--routes", said.Error.TrimEnd());
    }

    [Fact]
    public async Task Scripts_get_the_likely_answer_the_clauses_and_the_questions_on_routes()
    {
        var said = await Run("control", Write("ramblers.md", Slate), "--json");
        var chain = said.Json["chain"]!;

        Assert.Equal((ExitCode.BadInput, "unknown", "circle"), (said.Code, $"{chain["ends"]}", $"{chain["likely"]}"));
        Assert.Equal("Apparat reads: the members", $"{chain["to_check"]![0]!["reading"]}");
        Assert.NotEmpty(said.Json["questions"]!.AsArray());
    }

    private static ByLawDocument Answered(string answers) =>
        answers.Split('|').Aggregate(Ramblers, (sofar, answer) => sofar.Confirm(answer));

    private static ByLawDocument Read(string text, string answers = "") => TypedRules.Open(text, answers, "ramblers.md");
}
