using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>The answer on a chain, from a reply and after a person's corrections.</summary>
public sealed class ChainAnswerFacts
{
    private const string Board = "BODY members = Members [2]\nBODY board = Board [1]\n";
    private const string Chair = "\nBODY chair = Pastor [3]\n";
    private const string Circle = "The chair appoints the board. The board elects the chair.";

    [Theory]
    [InlineData("filled: all by board [2]", "The Board chooses its own successors. Many charities work this way.", true)]
    [InlineData(
        "filled: 5 by chair [3]\nfilled: 2 by members [2]" + Chair + "term: life [3]",
        "The Pastor chooses five of the seven people on the Board, and serves for life.",
        true
    )]
    [InlineData(
        "filled: most by chair, confirmed by members [3]\nfilled: some by members [2]" + Chair + "outside: yes",
        "The Pastor chooses most of the Board. The members must agree",
        false
    )]
    [InlineData(
        "filled: 3 by city [2]\nfilled: 3 by county [2]",
        "Nobody chooses most of the Board: the City fills three of the seats and the County three.",
        false
    )]
    [InlineData(
        "filled: one for each branch by members [2]\nDECISION regulate = rules\nby: board [4]",
        "Under these rules, the members elect the Board. But the Board can set the rules for electing the Board (clause 4).",
        false
    )]
    [InlineData("filled: all by unknown", "Who chooses the Board?", false)]
    [InlineData(
        "seats: 5-15 [1]\nfilled: 4 by board [3]\nfilled: rest by members [2]",
        "How many voting seats are there on the Board?",
        false
    )]
    [InlineData("filled: all by members [2]" + Chair + "DECISION nominate = nominate\nby: chair [3]", "Who chooses the Pastor?", false)]
    [InlineData(
        "filled: all by members [2]\nDECISION vet = bar\nby: board [3]",
        "Can the Board decide at will who may stand for the Board?",
        false
    )]
    [InlineData(
        "filled: all by synod [2]\nBODY synod = Synod [2]\nfilled: all by members [2]\nDECISION remove = remove\non: synod\nby: board [3]\nfree: yes\nDECISION vacancy = refill\non: synod\nby: board [3]\nfree: yes",
        "There is a circle: the Board chooses the people who choose the Board.",
        true
    )]
    public void A_reply_gives_each_kind_of_end(string rows, string text, bool warns)
    {
        var chain = KiteClub.With($"{Board}quorum: 5 [12]\n{rows}").Chain();

        Assert.StartsWith(text, chain.Text);
        Assert.Equal(warns, chain.IsWarning);
    }

    [Fact]
    public void A_saved_chooser_does_not_take_the_sentence_of_another()
    {
        var open = TypedRules.Open("The board has nine seats. The Mayor appoints two of the directors.");

        var links = open.Choose("The Board itself").Chain().Links;

        Assert.Equal([("Board", 0), ("Mayor", 1)], links.Select(link => (link.From, link.Clauses.Length)));
    }

    [Fact]
    public void The_page_of_rules_names_an_appointer_beside_the_members()
    {
        var byLaws = TypedRules.Open(
            "The Hall is managed by a Board of five trustees. Three trustees are appointed by the Mayor and two are elected by the members."
        );

        Assert.True(byLaws.Draft.Page[RuleQuestion.BoardChosenBy].Answer.Value.Names("outside"));
    }

    [Theory]
    [InlineData("The board has such number of directors established by the board.")]
    [InlineData("The board admits members. The board appoints the chair, and may revoke the appointment at any time.")]
    public void A_power_over_a_thing_makes_no_circle(string rules) =>
        Assert.Equal(ChainEnd.Members, TypedRules.Open($"The members elect the board. {rules}").Chain().Ends);

    [Theory]
    [InlineData("A majority of the directors is a quorum.", ChainEnd.Unknown)]
    [InlineData("Each member has one vote.", ChainEnd.Members)]
    public void An_election_at_the_annual_meeting_clears_whole_by_laws_only_if_members_vote(string rule, ChainEnd ends)
    {
        const string Rules =
            "The Board of Directors manages the club. The directors shall be elected at the annual meeting. "
            + "The President may call a special meeting of members.";
        var boats = Enumerable.Range(1, 50).Select(at => $"\n\nBoat {at} is kept in the shed over the winter.");

        Assert.Equal(ends, TypedRules.Open($"{Rules} {rule}{string.Concat(boats)}").Chain().Ends);
    }

    [Fact]
    public void A_first_period_gets_both_answers_and_a_question()
    {
        var byLaws = KiteClub.With(Board + "filled (until the last plot is sold): all by builder [3]\nfilled: all by members [2]");

        Assert.Equal(
            "The Builder chooses the Board. That holds only until the last plot is sold. Afterwards, the members elect the Board (clause 2).",
            byLaws.Chain().Text
        );
        Assert.Equal(ChainEnd.Members, byLaws.Choose("Yes").Chain().Ends);
        Assert.True(byLaws.Choose("Not yet").Chain() is { Ends: ChainEnd.Appointer, Question: null });
    }

    [Fact]
    public void A_reply_that_disagrees_with_its_own_rules_leaves_the_chain_open()
    {
        const string Reply = Board + "filled: all by members [2]\nCONTROL = The President has the last word [3]\nends: ";
        var disputed = KiteClub.With(Reply + "circle");

        Assert.Equal(ChainEnd.Members, KiteClub.With(Reply + "members").Chain().Ends);
        Assert.Equal(ChainEnd.Unknown, disputed.Chain().Ends);
        Assert.StartsWith(
            "The language model says: “The President has the last word” (clause 3). But by the rules that it listed, the members elect",
            disputed.Chain().Text
        );
        Assert.Equal(ChainEnd.Members, disputed.Choose("The members").Chain().Ends);
    }

    [Theory]
    [InlineData("The Board", ChainEnd.Circle)]
    [InlineData("The members", ChainEnd.Members)]
    [InlineData("Nobody: that is an outside person or body", ChainEnd.Appointer)]
    [InlineData("Nobody: they are the ordinary members or voters", ChainEnd.Members)]
    public void An_open_chain_asks_at_the_missing_link(string choice, ChainEnd ends)
    {
        var byLaws = TypedRules.Open("The board runs the party. The Congress elects the board.");

        Assert.Equal(("Who chooses the Congress?", "Congress elects Board"), (byLaws.Chain().Headline, byLaws.Chain().Arrows()));
        Assert.Equal(ends, byLaws.Choose(choice).Chain().Ends);
    }

    [Theory]
    [InlineData("Members elect Chair; Chair appoints Board", "link=The members elect the chair")]
    [InlineData("Chair appoints Board", "link=The board does not elect the chair")]
    [InlineData("Chair appoints Board", "unlink=Board > chooses > Chair")]
    [InlineData("Synod chooses Chair; Chair appoints Board", "unlink=Board > chooses > Chair", "link=the Synod")]
    [InlineData("Congress chooses Board", "board seats=all by the Congress@appoints the board")]
    [InlineData(
        "Members elect five of Board; Chair appoints two of Board; Board elects Chair",
        "board size=7",
        "link=Members > chooses 5 > Board"
    )]
    [InlineData("Members elect Board", "link=Members > chooses > Board", "link=Chair > vets > Board", "unlink=Chair > vets > Board")]
    [InlineData(
        "Members elect Board",
        "link=Members > chooses > Board",
        "link=Chair > nominates > Board",
        "unlink=Chair > nominates > Board"
    )]
    [InlineData(
        "Board chooses <b>A&B</b>: \"1\"; <b>A&B</b>: \"1\" chooses Board",
        "link=<b>A&B</b>: \"1\" > chooses > Board",
        "link=Board > chooses > <b>A&B</b>: \"1\""
    )]
    public void A_person_corrects_adds_or_deletes_a_link_and_that_is_saved(string arrows, params string[] changes)
    {
        var answers = changes.Aggregate(TypedRules.Open(Circle), (byLaws, change) => byLaws.Confirm(change)).Answers;

        Assert.Equal(arrows, TypedRules.Open(Circle, answers).Chain().Arrows());
    }

    [Theory]
    [InlineData(Circle, "The members elect a minority of the board", "There is a circle")]
    [InlineData(Circle, "The Mayor appoints five directors. The members elect the rest", "How many voting seats")]
    [InlineData(Circle, "The Mayor and the members choose the board", "Who chooses most of the Board?")]
    [InlineData(Circle, "The Mayor appoints the board", "The Mayor chooses the Board.")]
    [InlineData(Circle, "The staff elect the board", "Under these rules, the staff elects the Board.")]
    [InlineData(Circle, "The members elect the chair for life", "The Chair chooses the Board, and serves for life.")]
    [InlineData(
        "The Founder serves for life. The Founder appoints the Board.",
        "The members elect the Founder",
        "Who chooses the Board? Apparat reads: the members"
    )]
    [InlineData(
        "The members elect the board. The Founder may veto any candidate.",
        "The Founder may not veto candidates",
        "Who chooses the Board? Apparat reads: the members"
    )]
    [InlineData(
        "The members elect the board. Only the board may nominate candidates.",
        "Any member may nominate candidates",
        "Who chooses the Board? Apparat reads: the members"
    )]
    [InlineData("The Mayor appoints the Management Committee.", "Members > chooses > Committee", "Under these rules, the members")]
    [InlineData("The Warden appoints the board.", "nobody", "The Warden chooses the Board.")]
    [InlineData(
        "The Developer appoints the Board until all lots are sold. Thereafter the members elect the Board.",
        "The Developer appoints the Board",
        "The Developer chooses the Board. That holds only until all lots are sold. Afterwards, the members"
    )]
    public void A_correction_in_plain_words_keeps_its_shares_and_its_ends(string rules, string words, string text) =>
        Assert.StartsWith(text, TypedRules.Open(rules).Confirm($"link={words}").Chain().Text);

    [Theory]
    [InlineData(
        "members elect",
        "The chair appoints a majority of the board. The members elect the rest. The board elects the chair.",
        "There is a circle"
    )]
    [InlineData("Mayor appoints", Circle, "There is a circle")]
    [InlineData("members elect", "The Congress elects the board.", "Who chooses the Congress?")]
    public void The_answer_on_a_changed_chooser_lapses(string before, string now, string headline)
    {
        var saved = TypedRules.Open($"The {before} the board. The board elects the chair.").Confirm($"link=The {before} the board");
        var changed = TypedRules.Open(now, saved.Answers);

        Assert.NotNull(changed.Change);
        Assert.StartsWith(headline, changed.Chain().Headline);
    }

    [Theory]
    [InlineData("The Founder serves for life. The Founder appoints the board.", null)]
    [InlineData("The members elect the board.", "link=Board > vets > Board")]
    [InlineData("The board meets monthly. The board has nine seats.", "link=Board > chooses > Board")]
    public void A_warning_of_the_chain_is_an_error_that_no_unrelated_change_cures(string rules, string? link)
    {
        var draft = (link is null ? TypedRules.Open(rules) : TypedRules.Open(rules).Confirm(link)).Draft;

        foreach (var changes in new string[][] { [], ["there are no alliances"] })
            Assert.Contains(
                "\"level\": \"error\"",
                JsonNode.Parse(SarifFindings.Render([Lint.Run(new LintRequest("rules.txt", draft) { Changes = changes })], "1"))!["runs"]![
                    0
                ]!["results"]!.ToString()
            );
    }

    [Theory]
    [InlineData("The Board elects the Board.")]
    [InlineData(Circle + " The Board has 7 members.")]
    [InlineData("The Chair appoints the Panel. The Panel appoints the Board. The Board elects the Chair. The charity has no members.")]
    public void A_fix_gives_no_power_to_members_who_do_not_exist(string rules) =>
        Assert.Contains("an independent body", TypedRules.Open(rules).Chain().Fix);

    [Theory]
    [InlineData(
        "The Founder appoints the Board. The Founder holds office for life. The Founder may remove any director at any time.",
        "let an independent body elect the Board, and allow a removal from the Board only on stated grounds."
    )]
    [InlineData("The Members appoint the Trustees. The Trustees appoint the Members.", "let an independent body elect the Trustees.")]
    public void A_fix_is_one_that_the_organisation_could_adopt_and_that_ends_the_hold(string rules, string fix) =>
        Assert.EndsWith(fix, TypedRules.Open(rules).Chain().Fix, StringComparison.Ordinal);

    [Fact]
    public void A_parliament_that_fills_some_seats_is_not_the_governing_body() =>
        Assert.Equal(
            "There is a circle: the Judicial Council chooses the people who choose the Judicial Council.",
            TypedRules
                .Open(
                    "The Judicial Council has eleven members. The Chief Justice appoints six members of the Judicial Council. "
                        + "Parliament elects the other five. The Chief Justice is chosen by the Judicial Council."
                )
                .Chain()
                .Headline
        );

    [Fact]
    public void Another_weak_point_in_a_sentence_of_the_circle_is_still_listed()
    {
        var review = TypedRules
            .Open(
                "1. The Chair appoints the Board, and may expel any member at will.\n2. The Board elects the Chair.\n3. The members meet every year."
            )
            .Review();

        Assert.Equal([("CAP001", true), ("CAP003", false)], review.Gravest.Select(point => (point.Rule, point.IsInOpening)));
    }

    [Fact]
    public void A_paper_that_is_sent_is_no_body() =>
        Assert.Equal(
            ["Board", "Members"],
            TypedRules.Open("The Members elect the Board. The text of an amendment is sent to the Members.").Chain().Bodies
        );

    [Fact]
    public void An_answer_for_an_earlier_version_does_not_clear_a_new_circle()
    {
        const string Before = "The Congress elects the Board.";
        var changed = TypedRules.Open(
            $"{Before} The Chair appoints the Congress. The Board elects the Chair.",
            TypedRules.Open(Before).Choose("The members").Answers
        );

        Assert.Equal(ChainEnd.Circle, changed.Chain().Ends);
    }

    [Theory]
    [InlineData("link=It rains in May", "found no link")]
    [InlineData("unlink=Members > chooses > Board", "There is no link")]
    [InlineData("link=Chair > admits > Board", "Only ordinary members")]
    public void Words_that_give_no_link_are_refused(string change, string reason) =>
        Assert.Contains(reason, Assert.Throws<ByLawException>(() => TypedRules.Open(Circle).Confirm(change)).Message);

    [Fact]
    public void Two_hundred_bodies_that_all_choose_one_another_are_refused_before_they_are_read()
    {
        var names = Enumerable.Range(0, 200).Select(at => $"the L{at}x Council").ToList();
        var text = string.Concat(names.Select(name => $"T{name[1..]} appoints {Writing.List(names)}.\n"));

        Assert.Contains("more than 2,000 pairs", Assert.Throws<DocumentException>(() => TypedRules.Open(text)).Message);
    }

    [Fact]
    public void Too_many_bodies_get_a_clear_refusal()
    {
        var bodies = Enumerable.Range(0, 200).Select(at => $"BODY b{at} = Lodge {at} [1]\nfilled: all by b{(at + 1) % 200} [1]\n");

        Assert.StartsWith(
            "Apparat follows up to 60 bodies",
            KiteClub.With($"{Board}filled: all by b0 [1]\n{string.Concat(bodies)}").Chain().Headline
        );
    }
}
