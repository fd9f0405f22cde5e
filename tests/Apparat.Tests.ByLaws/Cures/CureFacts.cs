using Apparat.Linting.Reviews;
using Apparat.Rulebooks.Chains;
using static Apparat.Tests.CureSamples;

namespace Apparat.Tests;

/// <summary>Which cure a chain gets, and what its draft says.</summary>
public sealed class CureFacts
{
    private const string Members = "The members may amend these rules by a majority at the annual general meeting.";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData($"The Chair appoints the Board. The Board elects the Chair. {Members}", "members-elect")]
    [InlineData(
        $"The members elect the Board. Only the Nominating Committee may nominate candidates for the Board. The Board appoints the Nominating Committee. {Members}",
        "open-nominations"
    )]
    [InlineData(
        "The members elect the Board. The Board admits new members at its discretion. The Board may expel any member at any time without giving a reason.",
        "secure-membership"
    )]
    [InlineData(Alder, "outside-appointers term-limits")]
    [InlineData($"The Founder appoints the Board. The Founder serves for life. {Members}", "elected-appointer members-elect")]
    [InlineData("The Founder appoints the Board. The Founder serves for life.", "")]
    [InlineData(
        "The Board has nine seats. The Chair appoints four of the directors. The members elect five of the directors. The Board elects the Chair. Directors serve for three years.",
        "members-elect"
    )]
    public void Each_chain_gets_the_cures_that_fit(string rules, string cures) =>
        Assert.Equal(cures, string.Join(' ', DraftOf(rules).Offers.Where(offer => offer.Fits).Select(offer => offer.Id)));

    [Fact]
    public void A_long_section_is_not_restated()
    {
        var duties = string.Concat(Enumerable.Range(1, 13).Select(boat => $" Boat {boat} is painted in May."));

        var resolution = DraftOf(Heron.Replace("outgoing Board.", $"outgoing Board.{duties}")).Resolution;

        Assert.Contains(
            "In clause 2, strike “The directors shall be elected each year by the outgoing Board.” and insert “The members",
            resolution
        );
        Assert.DoesNotContain("painted", resolution);
    }

    [Fact]
    public void Rules_without_a_circle_get_no_cure() => Assert.Null(CureOf("The members elect the Board. The Board elects the Chair."));

    [Fact]
    public void Where_none_fits_Apparat_asks_who_should_choose()
    {
        var draft = DraftOf("The Founder appoints the Board. The Founder serves for life.");

        Assert.StartsWith("Who should choose the Board?", draft.Question);
        Assert.Equal((null, ""), (draft.Cure, draft.Resolution));
    }

    [Fact]
    public void Each_part_stands_where_the_old_rule_stood() =>
        Assert.Equal(
            """
            Resolved, that the Bylaws be amended as follows:
            Article II, Section 1 is amended to read: “The affairs of the Guild shall be managed by a Board. The Board has seven seats.”
            Article II, Section 2 is amended to read: “(a) The members elect the Board by secret ballot at their annual meeting. Any two members may nominate a qualified candidate. The candidates with most votes win; ties are settled by lot.
            (b) Each director shall serve for a term of three years.
            (c) No director may be paid & no director may borrow.”
            Article II, Section 3 is amended to read: “The members may remove any director by a majority of the votes cast.”
            Article II, Section 4 is amended to read: “The Board may fill a vacancy only until the next meeting of the members.”
            Article II, Section 5 is repealed.
            Article IV is amended to read: “These Bylaws may be amended by a majority of the Board. An amendment that affects Article II, Section 1; Article II, Section 2; Article II, Section 3; Article II, Section 4 or this sentence also requires approval by two thirds of the members voting at a meeting.”
            Transition: Today's members shall hold the first election by 1 May 2028. Present terms end at its close.
            """,
            DraftOf(Kiln, With(("seats", "seven"), ("date", "1 May 2028"))).Resolution
        );

    [Fact]
    public void What_the_rules_do_not_say_stays_open_and_marked() =>
        Assert.Equal(["[fill in: number of seats]", "[fill in: date]"], DraftOf(Kiln).Blanks);

    [Fact]
    public void A_figure_about_something_else_fills_no_slot() =>
        Assert.DoesNotContain(
            "six years",
            DraftOf($"{Heron}\n\n6. Personal records shall be destroyed six years after they were last needed.").Resolution
        );

    [Fact]
    public void The_remarks_name_references_losses_and_the_adopter()
    {
        var draft = DraftOf(Kiln);

        Assert.Equal(
            [
                "Article III, Section 2 refers to Article II, Section 2: “The Chair shall announce each election under Article II, Section 2.”",
            ],
            draft.Remarks("Clauses that refer")
        );
        Assert.Contains("Article II, Section 2 loses “two-thirds” and “Founders Circle”.", draft.Remarks("Figures and names"));
        Assert.Matches(@"the Board \(.*IV\) must adopt it", draft.Remarks("Who must adopt")[0]);
    }

    [Fact]
    public void Members_without_a_meeting_get_one_in_a_new_section() =>
        Assert.Contains(
            "\nAfter clause 1, insert: “1A. The members meet annually, on 21 days' written notice from the Board, which keeps their roll. A special meeting",
            DraftOf("1. The Chair appoints the Board.\n2. The Board elects the Chair.\n3. The members may amend these rules.").Resolution
        );

    [Fact]
    public void The_draft_closes_the_ways_back()
    {
        var left = DraftOf(Kiln).Remarks(CureDraft.WaysBack);

        Assert.DoesNotContain(left, remark => remark.Contains("way back", StringComparison.Ordinal));
        Assert.StartsWith("The Board can still change the rules that the draft does not protect", left[^1]);
    }

    [Fact]
    public void A_way_back_that_a_person_keeps_is_named()
    {
        var draft = DraftOf(Kiln);
        var (removal, amending) = (draft.At("Article II, Section 3").Sentences[0], draft.At("Article IV"));
        var choices = CureChoices.None with
        {
            Strikes = new() { [removal.Id] = false },
            Texts = new() { [amending.Key] = amending.Sentences[0].Text },
        };

        var left = DraftOf(Kiln, choices).Remarks(CureDraft.WaysBack);

        Assert.Contains(
            $"Article II, Section 3 stays, and may be a way back through removal from office without cause: “{removal.Text}”",
            left
        );
        Assert.StartsWith("The Board can repeal all this", left[^1]);
    }

    [Fact]
    public void Term_limits_say_that_the_circle_and_the_power_to_repeal_remain()
    {
        var draft = DraftOf(Alder, CureChoices.None with { Cure = "term-limits" });

        Assert.StartsWith("Each trustee serves for a term of two years. No trustee may serve more than nine", draft.At("Clause 4").Text);
        Assert.DoesNotContain("no limit", draft.Resolution);
        Assert.Equal(["The circle itself remains: the Board still chooses every trustee."], draft.Remarks(CureDraft.NotCured));
        Assert.Equal(["The Board can repeal all this (clause 5)."], draft.Remarks(CureDraft.WaysBack));
    }

    [Theory]
    [InlineData(
        "three",
        "The City appoints three trustees. The Friends of the Park appoint three trustees. The Board appoints the remaining one.",
        ""
    )]
    [InlineData(
        "1",
        "The City appoints 1 trustee. The Friends of the Park appoint 1 trustee. The Board appoints the remaining five.",
        "only 2 of 7"
    )]
    [InlineData("4", "The City appoints 4 trustees.", "do not add up")]
    public void Outside_appointers_must_fill_most_seats(string each, string clause, string problem)
    {
        var draft = DraftOf(Alder, With(("A", "the City"), ("B", "the Friends of the Park"), ("n", each)));

        Assert.StartsWith(clause, draft.At("Clause 3").Text);
        Assert.Equal(problem.Length > 0, draft.Remarks("Check first").Any(remark => remark.Contains(problem, StringComparison.Ordinal)));
    }

    [Fact]
    public void A_slot_fills_its_blank_in_an_edited_section_and_is_no_wording_itself()
    {
        var key = DraftOf(Kiln).At("Article II, Section 1").Key;
        var choices = With(("seats", "{board}\n$1")) with
        {
            Texts = new() { [key] = " It has  [fill in: number of seats] seats.\r\n\r\n" },
        };

        Assert.Equal("It has {board} $1 seats.", DraftOf(Kiln, choices).At("Article II, Section 1").Text);
    }

    [Fact]
    public void An_unknown_cure_is_refused_with_the_known_ones() =>
        Assert.Contains(
            "members-elect",
            Assert.Throws<ByLawException>(() => DraftOf(Kiln, CureChoices.None with { Cure = "lots" })).Message
        );

    [Theory]
    [InlineData(Heron)]
    [InlineData(Kiln)]
    public void The_amended_document_has_no_circle_and_differs_only_in_the_changed_sections(string rules)
    {
        var (cure, choices) = (CureOf(rules), With(("seats", "seven"), ("term", "one year")));
        var draft = cure.Draft(choices, Cancel);
        var touched = draft.Sections.SelectMany(section => section.Sentences).Select(sentence => sentence.Id).ToHashSet();

        var amended = cure.Amended(choices, Cancel);

        Assert.Equal(ChainEnd.Members, amended.Chain(Cancel).Ends);
        Assert.All(
            TypedRules
                .Open(rules, file: rules == Kiln ? "rules.md" : "rules.txt")
                .Draft.Source.Sentences.Where(old => !touched.Contains(old.Id)),
            old => Assert.Contains(amended.Draft.Source.Sentences, now => (now.Id, now.Text) == (old.Id, old.Text))
        );
        Assert.Contains("breaks", cure.Compare(choices, Cancel).Changes.Circle);
    }
}
