using System.Text.Json.Nodes;
using Apparat.Tests.Importing;
using static Apparat.Tests.Rowers;

namespace Apparat.Tests;

/// <summary>A review shows at most five points, the same in every form, and names the rest in one line.</summary>
public sealed class TopPointFacts
{
    private const string Suspends = "The Board may suspend a member for any conduct that it dislikes.";

    [Theory]
    [MemberData(nameof(InventedByLaws.Names), MemberType = typeof(InventedByLaws))]
    public void Every_form_shows_the_same_few_points_and_names_each_rule_that_fails(string name)
    {
        var linted = Linted(InventedByLaws.Draft(name));
        var review = linted.Review!;
        var (text, page) = (
            string.Join(' ', ReviewText.Usual.InBrief(review, Severity.Note).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)),
            ReviewPage.Render(review)
        );

        Assert.InRange(review.AfterOpening.Count(), 0, 3);
        Assert.InRange(text.Split(' ').Length, 1, 560);
        Assert.Equal(
            review.Top.Select(point => point.Key),
            ReviewJson.Of(review)["shown"]!.AsArray().Select(point => (string)point!["key"]!)
        );
        Assert.Equal(review.AfterOpening.Count(), page.AsSpan().Count("<section class=\"point "));
        Assert.All(review.AfterOpening, point => Assert.Contains($"{point.Statement}. [{point.Rule}]", text, StringComparison.Ordinal));
        Assert.All(RulesOf(linted), rule => Assert.Contains(rule, text, StringComparison.Ordinal));
        Assert.DoesNotContain(review.Top, point => point.Rule == "GAP006");
        Assert.All(linted.Open.Where(f => f.Severity >= Severity.Warning), f =>
            Assert.Contains(f.Rule.Id, ReviewText.Usual.InBrief(review), StringComparison.Ordinal)
        );
        Assert.DoesNotContain("GAP006", ReviewText.Usual.InBrief(review), StringComparison.Ordinal);
    }

    [Fact]
    public void It_opens_with_who_is_in_control_and_then_the_gravest_point()
    {
        var review = Linted(
            Confirmed(Draft(Read(Text("The Board may amend these by-laws by a majority vote."))), "board_amends", "majority", "5")
        ).Review!;

        Assert.StartsWith("Who chooses the Board? Apparat reads: the members.", review.Opening, StringComparison.Ordinal);
        Assert.Equal(("CAP007", true, "5"), (review.Top[0].Rule, review.Top[0].IsCertain, review.Top[0].Clause!.Id));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void One_answer_accepts_or_dismisses_each_likely_point(bool isThere)
    {
        var likely = InventedByLaws
            .Names.Select(row => InventedByLaws.Draft(row.Data))
            .SelectMany(draft => ReviewOf(draft).Gravest.Where(point => !point.IsCertain).Take(1), (draft, point) => (draft, point.Key))
            .ToList();

        Assert.NotEmpty(likely);
        Assert.All(likely, one =>
        {
            var asked = ReviewOf(one.draft).Questions.First(open => open.Key == one.Key);
            var after = ReviewOf(
                Import.Draft(
                    one.draft.Source,
                    one.draft.Choices with
                    {
                        Answers = SavedAnswersEditor.Verdict(one.draft.Reading, asked, isThere),
                    }
                )
            );
            Assert.Equal(isThere, after.WeakPoints.Any(point => point.Key == one.Key));
            Assert.DoesNotContain(after.Questions, open => open.Key == one.Key);
        });
    }

    [Theory]
    [InlineData("The Board may expel a member by majority vote, subject to ratification by a vote of the members.")]
    [InlineData("An expulsion must be proposed by the Board and approved by two thirds of the members.")]
    public void A_point_is_not_shown_with_words_that_may_refute_it(string clause) =>
        Assert.DoesNotContain(ReviewOf(Draft(Read(Text(clause)))).Top, point => point.Rule == "CAP003");

    [Theory]
    [InlineData("CAP008", Suspends, true)]
    [InlineData("CAP008", "The Board may suspend any part of these by-laws for a time by a vote of its whole membership.", false)]
    [InlineData("CAP006", "Any officer may be removed from office by a two-thirds vote of the Board.", false)]
    [InlineData("CAP012", "These by-laws may be amended by a qualified majority of the members at a general meeting.", false)]
    [InlineData("BAL001", "Directors are nominated from the floor, or by a nominating committee that the Board appoints.", false)]
    [InlineData("CAP017", "The Executive Committee may exercise all the powers of the Board between its meetings.", false)]
    [InlineData("CAP012", "These by-laws may be amended by a simple majority of the members at a general meeting.", true)]
    [InlineData("BAL001", "The Board shall appoint a nominating committee, which prepares a slate of candidates.", true)]
    [InlineData(
        "BAL001",
        "The Board shall appoint a nominating committee, which prepares a slate of candidates. Any member may nominate others.",
        false
    )]
    [InlineData(
        "BAL001",
        "The Board shall appoint a nominating committee, which prepares a slate of candidates. There shall be no nominations from the floor.",
        true
    )]
    [InlineData("MTG004", "The quorum at a general meeting is thirty members, including at least two officers.", true)]
    [InlineData("MTG004", "The quorum at a general meeting is thirty members, including officers.", false)]
    [InlineData("CAP006", "The Board may remove a director who is absent from three consecutive meetings.", false)]
    [InlineData("MTG004", "The quorum at a general meeting is thirty members, not including the President.", false)]
    [InlineData(
        "CAP007",
        "Any member may propose an amendment to these by-laws. The club may vote to adopt the amendment by a two-thirds vote of active officers.",
        true
    )]
    [InlineData(
        "CAP007",
        "An amendment to these by-laws needs a vote of the Board. It is then adopted by two thirds of the members.",
        false
    )]
    [InlineData("CAP011", "The Chair may veto any decision of the Board.", true)]
    [InlineData("TEN004", "The Board shall interpret these by-laws, and its ruling is final.", true)]
    public void A_clause_is_a_point_only_if_it_gives_an_unusual_power_over_people(string rule, string clause, bool isShown) =>
        Assert.Equal(isShown, ReviewOf(Draft(Read(Text(clause)))).Gravest.Any(point => point.Rule == rule));

    [Fact]
    public void A_quorum_by_formula_is_not_shown_as_missing()
    {
        var draft = Draft(Read(Text("The quorum at a meeting of the members is half of the average attendance of the past year.")));

        Assert.False(draft.Page["members_quorum"].Answer.Value.IsSilent);
        Assert.DoesNotContain(ReviewOf(draft).Top, point => point.Key == "GAP004:Members");
    }

    [Theory]
    [InlineData("advisor")]
    [InlineData("liaison")]
    public void A_faculty_adviser_does_not_make_the_faculty_the_voters(string title)
    {
        var duties = new[] { "signs cheques", "books rooms", "keeps the key", "attends trips" }.Select(duty =>
            $"The faculty {title} {duty}."
        );

        Assert.Equal("Members", Draft(Read(Text([.. duties]))).Page.Names.Members);
    }

    [Theory]
    [MemberData(nameof(InventedByLaws.Names), MemberType = typeof(InventedByLaws))]
    public void A_rule_that_is_switched_off_has_no_point(string name)
    {
        var linted = Lint.Run(new LintRequest("by-laws.md", InventedByLaws.Draft(name))) with { RulesOff = ["CAP003", "CAP006"] };

        Assert.DoesNotContain(Review.WithoutMotions(linted, TestContext.Current.CancellationToken).Review!.Top, point =>
            point.Rule is "CAP003" or "CAP006"
        );
    }

    [Fact]
    public void A_question_has_every_field_of_a_finding_and_does_not_repeat_itself()
    {
        var charter = JsonNode.Parse(JsonFindings.Render([Linted(Draft(Read(Text(MayExpel, Suspends))))]))!["charters"]![0]!;
        var fields = charter["findings"]![0]!.AsObject().Select(field => field.Key).ToList();
        var questions = charter["review"]!["questions"]!.AsArray();

        Assert.NotEmpty(questions);
        Assert.All(questions, question => Assert.Empty(fields.Except(question!.AsObject().Select(field => field.Key))));
        Assert.All(questions, question => Assert.Equal(1, ((string)question!["text"]!).AsSpan().Count('?')));
    }

    [Fact]
    public void A_long_quotation_is_not_cut()
    {
        var clause = $"The Board may expel a member {string.Concat(Enumerable.Repeat("when a boat sinks, ", 30))}or whenever it likes.";

        Assert.Contains(ReviewOf(Confirmed(Draft(Read(Text(clause))), "expelled_by", "board", "5")).Top, point =>
            point.Clause?.Text == clause
        );
    }

    [Theory]
    [InlineData("Appointing", "The Board may co-opt two further directors.", true)]
    [InlineData("Appointing", "The Board may co-opt two further directors. They have no vote.", false)]
    [InlineData("Expelling", MayExpel, true)]
    [InlineData("Expelling", "The Board may terminate the lease of the boathouse.", false)]
    [InlineData("Purging", "The Board may remove an officer appointed by the Board.", false)]
    [InlineData("Amending", "Amendments may be proposed by the Board.", false)]
    [InlineData("Calling", "The Chair may call a meeting on two days' notice.", true)]
    [InlineData("Calling", "The Chair may call a meeting on nine days' notice.", false)]
    [InlineData("Amending", "The Board may amend these by-laws and any policy without the approval of the members.", true)]
    [InlineData("Amending", "Amendments may be proposed by any director and adopted by the Board.", true)]
    [InlineData("Amending", "The Board may amend the policy on boats.", false)]
    [InlineData("Purging", "The Board may remove a director who misses three meetings.", false)]
    [InlineData("Purging", "The Board may remove a director who misses three meetings, or for any other reason.", true)]
    [InlineData("Purging", "The Board may remove a director for misconduct, or for missing three meetings.", true)]
    [InlineData("Amending", "The Board is empowered to amend these by-laws. The budget must be ratified by the members.", true)]
    [InlineData("Suspending", "The Board may suspend members for breach of these by-laws.", true)]
    [InlineData("Suspending", "The Board may not suspend any member.", false)]
    [InlineData("Appointing", "The Chair may appoint up to ten voting directors.", true)]
    [InlineData("Successor", "New directors are chosen by the sitting directors.", true)]
    [InlineData("Successor", "The election of the Board takes place in April.", false)]
    [InlineData("Appointing", "The Chair appoints the heads of the working groups.", false)]
    [InlineData("Suspending", "The Board may warn, suspend, or expel the member.", true)]
    [InlineData("Expelling", "The Board may expel any member, or remove from office any officer.", true)]
    [InlineData("Running", "The ballots are counted by the Secretary.", true)]
    [InlineData("Running", "The Board appoints two tellers for each election.", false)]
    public void A_quotation_must_show_its_point(string kind, string clause, bool shows)
    {
        var draft = Draft(Read(Text(clause)));
        var rules = new ReviewContext(draft.Scenario, draft.ReviewSource, TestContext.Current.CancellationToken);
        var test = new LoopholeQuoteChecker(Enum.Parse<Loophole>(kind), "Board", draft.Page.Rulebook.Rows);
        var words = rules.Document.Quote(rules.Source.Sentences.First(sentence => sentence.Number == "5"));

        Assert.Equal(shows, test.Shows(words.Citation, words.Text, rules.Document.After(words.Id)));
    }

    [Fact]
    public void A_certain_point_is_not_counted_among_those_to_be_checked()
    {
        var linted = Linted(Draft(Read(Text(Suspends))));
        var point = linted.Review!.Gravest.Single(shown => shown.Clause?.Id == "5") with { Check = "" };
        var others = linted.Review.Questions.Where(question => question.Key != point.Key).Sum(question => question.Findings.Length);

        Assert.Contains(linted.Review.Questions, question => question.Key == point.Key);
        Assert.EndsWith(
            $"({others} to be checked)",
            (linted with { Review = linted.Review with { Gravest = [point] } }).Count,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Many_unread_parts_are_counted_and_their_advice_is_given_once()
    {
        var scenario = Draft(Read(Text())).Scenario with
        {
            Unread = [.. Enumerable.Range(1, 8).Select(part => $"Part {part} was not read. Use a PDF.")],
        };

        Assert.StartsWith(
            "Part 1 was not read. Part 2 was not read. Part 3 was not read. Use a PDF. In all, 8 parts were not read.",
            DocumentAlerts.Of(scenario).Single().Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_gap_that_rules_of_order_fill_is_no_point() =>
        Assert.DoesNotContain(ChessClub.ReviewOf($"{ChessClub.Plain}|Robert's Rules of Order govern the club.").Top, point =>
            point.Rule == "TEN001"
        );

    [Fact]
    public void A_veto_over_the_amendments_of_a_board_makes_its_point_a_question()
    {
        var draft = Draft(Read(Text("The Board may amend these by-laws by a majority vote, subject to a veto by the members.")));

        Assert.EndsWith(
            "Is their vote all that it takes?",
            ReviewOf(Confirmed(draft, "board_amends", "majority", "5")).Gravest.Single(point => point.Rule == "CAP007").Check,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_missing_power_of_removal_quotes_nothing() =>
        Assert.Null(ChessClub.ReviewOf(ChessClub.Plain).Top.Single(point => point.Rule == "TEN001").Clause);

    [Fact]
    public void Expelling_and_suspending_are_one_point()
    {
        var review = ReviewOf(Draft(Read(Text(MayExpel, Suspends))));

        Assert.Equal("CAP003", review.Top.Single(point => point.Clause?.Id is "5" or "6").Rule);
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("appeal_to", true)]
    public void A_saved_no_denies_a_power_only_if_that_was_asked(string? asked, bool stays)
    {
        var draft = Draft(Read(Text("The Board may expel a member who is on probation.")));
        var question = ReviewOf(draft).Questions.Single(q => q.Key == "CAP003:Board") with { AskedAnswerId = asked };
        var file = System.Text.Encoding.UTF8.GetBytes(
            AnswersFile.Write(SavedAnswersEditor.Verdict(draft.Reading, question, isThere: false))
        );

        var after = Import.Draft(draft.Source, draft.Choices with { Answers = AnswersFile.Read("a.yaml", file) });

        Assert.Equal(stays, after.Page["expelled_by"].Answer.Value.Text == "board");
    }

    private static ByLawReview ReviewOf(ScenarioDraft draft) => Review.Of(draft.Scenario, draft.ReviewSource);
}
