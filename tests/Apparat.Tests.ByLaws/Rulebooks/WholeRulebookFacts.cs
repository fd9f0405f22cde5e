using System.Text;
using CsCheck;

namespace Apparat.Tests;

/// <summary>The page, the scenario and the review of a reply come from its rows, and from nothing else.</summary>
public sealed class WholeRulebookFacts
{
    private const string EveryKind = """
        BODY members = Area Council [1]
        quorum: 20 [2]
        quorum (adjourned): any [3]
        vote: majority of cast [4]
        tie: casting [5]
        proxies: 2 [6]
        notice: 14 days [7]
        delivery: 2 days [8]
        wait: 60 days [8]
        meets: 3 months [8]
        BODY board = Committee [9]
        seats: 9 [9]
        filled: 6 by members [10]
        filled: rest by guild [11]
        term: 3 years [12]
        limit: 2 terms [13]
        retire: 1/3 [14]
        method: proportional [14]
        lead: 1 year [14]
        tie: fails [14]
        BODY chair = Warden [15]
        filled: 1 by board [15]
        BODY guild = Guild [16]
        seats: 52 [16]
        DECISION amend = change the rules
        by: members [17]
        vote: 2/3 of cast [17]
        quorum: 50 [18]
        request: 13 [19]
        needs: guild [20]
        DECISION expel = expel a member
        by: board [21]
        note: only for theft [21]
        DECISION appeal = hear an appeal
        by: members [22]
        DECISION call = call a meeting
        by: members [23]
        request: 10 [23]
        within: 21-42 days [23]
        DECISION sell = sell the hall
        by: members [24]
        vote: 3/4 of members [24]
        DECISION vacancy = fill a vacancy
        by: chair [25]
        of: guild [25]
        DECISION add = co-opt
        by: board [12]
        free: no [12]
        DECISION remove-chair = remove the Warden
        by: members [15]
        at: annual [15]
        meetings: 2 [15]
        DECISION nominate = nominate
        by: guild [26]
        DECISION admit = admit a member
        by: board [27]
        free: no [27]
        DECISION written = decide in writing
        by: board [28]
        vote: all of members [28]
        DECISION dissolve = dissolve
        by: guild [29]
        DECISION remove = remove
        by: board [30]
        vote: 2/3 of others [30]
        """;

    private static readonly string German = string.Concat(
        Enumerable
            .Range(1, 30)
            .Select(n =>
                $"{n}. Die Regel {(char)('A' + (n % 6))}{(char)('a' + (n / 6))}ling wird von der Versammlung und dem Vorstand beachtet.\n"
            )
    );
    private static readonly ByLawDocument Foreign = InGerman(EveryKind);

    [Theory]
    [InlineData(2, "20 Area Council")]
    [InlineData(3, "whoever is present")]
    [InlineData(4, "policy by majority")]
    [InlineData(5, "Warden breaks ties")]
    [InlineData(6, "at most 2 each")]
    [InlineData(7, "14 days")]
    [InlineData(8, "Delivery")]
    [InlineData(8, "Area Council of at least 60 days votes")]
    [InlineData(8, "Time between regular meetings")]
    [InlineData(12, "Co-opt")]
    [InlineData(27, "It cannot be used at will")]
    [InlineData(14, "Seats that come up each year")]
    [InlineData(14, "Method of election")]
    [InlineData(14, "Time from election to office")]
    [InlineData(15, "dismisses Warden")]
    [InlineData(15, "The meetings that can decide it")]
    [InlineData(15, "It must pass at 2 meetings")]
    [InlineData(23, "Time from request to meeting")]
    [InlineData(25, "Only for the seats filled by the Guild")]
    [InlineData(10, "Committee seats of the Area Council")]
    [InlineData(11, "Guild elects Committee seats of the Guild")]
    [InlineData(13, "at most 2")]
    [InlineData(14, "the motion is lost")]
    [InlineData(15, "Committee elects Warden")]
    [InlineData(17, "by two thirds")]
    [InlineData(18, "with a quorum of 50")]
    [InlineData(19, "on petition of 13")]
    [InlineData(20, "with the consent of Guild")]
    [InlineData(21, "Only for theft")]
    [InlineData(22, "appeals against Committee")]
    [InlineData(23, "a meeting of Area Council")]
    [InlineData(24, "Sell the hall: three quarters")]
    [InlineData(25, "Warden fills vacancies")]
    [InlineData(26, "Guild nominates")]
    [InlineData(27, "Committee admits")]
    [InlineData(28, "in writing")]
    [InlineData(29, "Guild dissolves")]
    [InlineData(30, "without the vote of the person concerned")]
    public void Each_kind_of_row_is_in_the_scenario_or_listed_as_left_out(int clause, string words)
    {
        var sentence = Foreign.Draft.Sentences[clause - 1];

        Assert.Null(sentence.Problem);
        Assert.Contains(words, string.Join('\n', sentence.Readings.Concat(sentence.LeftOut)));
    }

    [Fact]
    public void Each_body_and_group_of_seats_has_its_size()
    {
        var organs = Foreign.Draft.Scenario.Charter.Organs;

        Assert.Equal(52, organs.Single(organ => organ.Name == "Guild").Seats);
        Assert.Equal(
            [(6, 36), (3, 36)],
            organs.Where(organ => organ.PartOf is not null).Select(part => (part.Seats, part.Term.Months ?? 0))
        );
    }

    [Fact]
    public void Another_language_is_counted_and_reviewed_without_the_built_in_reader()
    {
        Assert.False(Foreign.Draft.Source.HasBuiltInReading);
        Assert.Equal(CountVerdict.NoQuorum, Foreign.Count(MeetingKind.Annual, "amend", 49, 49, 0).Verdict);
        Assert.Equal("The quorum of the Area Council is 20 members.", Foreign.Line("members_quorum").Text);
        Assert.StartsWith("The Area Council elects 6 of the 9 seats", Foreign.Review().Seats!.Text);
    }

    [Fact]
    public void A_reply_gives_the_same_page_and_counts_after_a_trip_through_JSON() =>
        Assert.All([Foreign, KiteClub.Read.Confirm("board_amends=silent")], BuiltInRowFacts.AssertStandsAlone);

    [Theory]
    [InlineData("has_members", "no")]
    [InlineData("board_size", "3-9")]
    [InlineData("board_chosen_by", "members+chair")]
    [InlineData("board_term", "indefinite")]
    [InlineData("term_limit", "no")]
    [InlineData("members_remove", "special")]
    [InlineData("board_removes", "yes")]
    [InlineData("admitted_by", "automatic")]
    [InlineData("expelled_by", "silent")]
    [InlineData("members_quorum", "min(20,10%)")]
    [InlineData("notice_days", "30")]
    [InlineData("proxies", "no")]
    [InlineData("members_amend", "silent")]
    [InlineData("board_amends", "3/4")]
    [InlineData("chair_succeeded_by", "deputy")]
    [InlineData("amendment_consent", "board")]
    [InlineData("amendment_notice", "21")]
    [InlineData("amendment_limits", "yes")]
    public void A_persons_short_answer_becomes_rows_that_give_it_back(string id, string answer)
    {
        var fact = Foreign.Confirm($"{id}={answer}@4").Draft.Page[id];

        Assert.Equal((answer, Certainty.Confirmed), (fact.Answer.Value.Text, fact.Certainty));
    }

    [Fact]
    public void A_sentence_that_the_reply_passes_over_is_a_question_and_fills_no_row()
    {
        var lines = KiteClub.Lines[..KiteClub.Lines.IndexOf("DECISION expel", StringComparison.Ordinal)];
        var byLaws = KiteClub.Open(KiteClub.Text, KiteClub.With(lines.Replace("4 by members", "7 by members")).Answers);

        Assert.StartsWith("Who can expel a member? Clause 10:", byLaws.Line("expelled_by").Text);
        Assert.Empty(byLaws.Draft.Page.Rulebook!.Powers(RuleIds.Expel));
        Assert.Contains(byLaws.Review().Questions, question => question.Key == "CAP003:expelling");
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("note: only in a leap year [3]", false)]
    public void An_outside_body_that_amends_is_named_and_a_condition_makes_that_a_question(string note, bool isStated)
    {
        var review = InGerman(
                $"BODY board = Council [1]\nseats: 7 [1]\nterm: 3 years [1]\nBODY diet = Diet [2]\nDECISION amend = amend\nby: diet [2]\n{note}"
            )
            .Review();

        Assert.Equal(isStated, review.WeakPoints.Any(point => point.Key == "CAP007:Diet"));
        Assert.Equal(!isStated, review.Questions.Any(question => question.Key == "CAP007:Diet"));
    }

    [Theory]
    [InlineData("amend-quorum=half of the members@5")]
    [InlineData("amend=two thirds of those present and a majority of all members@4")]
    public void No_finding_contradicts_a_confirmed_rule_that_the_page_has_no_room_for(string rule)
    {
        var low = KiteClub
            .Open(
                """
                1. The Board consists of seven directors.
                2. The members elect the Board.
                3. The quorum at a general meeting is 5 members.
                4. The members may amend these rules by two thirds of those present.
                5. Business under rule 4 is taken only when half of the roll is in the room.
                """
            )
            .Confirm("quorum=5 members@3")
            .Confirm("amend=two thirds of those present@4");

        Assert.Contains(low.Review().WeakPoints, point => point.Statement.Contains("rewrite the rules"));
        Assert.DoesNotContain(low.Confirm(rule, MeetingKind.Annual).Review().WeakPoints, point =>
            point.Statement.Contains("rewrite the rules")
        );
    }

    [Fact]
    public void The_same_rows_give_the_same_page_and_findings_in_any_words() =>
        InventedRulebook.Any.Sample(
            rules => Assert.Equal(Shown(rules.ReadByModel(inFiller: false)), Shown(rules.ReadByModel(inFiller: true))),
            iter: SampleCount.Of(8)
        );

    [Fact]
    public void Confirmed_rows_give_the_same_quorums_and_amending_rules_in_any_words()
    {
        InventedRulebook.Any.Sample(
            rules => Assert.Equal(Written(rules.Confirmed(inFiller: false)), Written(rules.Confirmed(inFiller: true))),
            iter: SampleCount.Of(6)
        );

        static string Written(ByLawDocument byLaws) =>
            string.Join(
                '\n',
                byLaws
                    .Draft.Sentences.SelectMany(sentence => sentence.Rules)
                    .Where(rule => rule.Contains(" need ") || rule.Contains(" amend "))
            );
    }

    [Theory]
    [InlineData("The quorum at a General Meeting is 20 members.")]
    [InlineData("Business needs a score in the room.")]
    public void A_confirmed_quorum_stands_only_in_its_own_clause_though_another_has_the_same_figure(string quorum)
    {
        var byLaws = KiteClub
            .Open(
                $"""
                1. The Board consists of seven directors.
                2. {quorum}
                3. The members may amend these rules by two thirds of those present.
                4. The quorum for an amendment is 20 members.
                """
            )
            .Confirm("quorum=20 members@2")
            .Confirm("amend-quorum=20 members@4", MeetingKind.Annual);

        var stating = Assert.Single(byLaws.Draft.Sentences, sentence => sentence.Rules.Contains("Members need 20 Members"));
        Assert.Equal(quorum, stating.Source.Text);
        Assert.DoesNotContain(byLaws.Draft.Sentences.Skip(1), sentence => sentence.Aside == "read under bodies");
    }

    [Fact]
    public void A_sentence_that_adds_a_condition_to_a_confirmed_figure_keeps_it()
    {
        var byLaws = KiteClub
            .Open(
                """
                1. The Board consists of seven directors.
                2. The members elect the Board.
                3. Twenty members may call a special general meeting, with 21 days notice.
                4. A requisition needs a score of names.
                """
            )
            .Confirm("members_call_meeting=20 members@4");

        Assert.Contains("20 Members call a meeting of Members with 21 days notice", byLaws.Draft.Sentences.SelectMany(one => one.Rules));
    }

    [Fact]
    public void Rows_of_every_kind_give_the_same_cards_scenario_and_routes_in_any_words()
    {
        // Each of these sentences would give a row of its own to a command that read it.
        string[] decoys =
        [
            "The Committee may amend these rules by a simple majority",
            "Three members are a quorum at a general meeting",
            "The Warden appoints the Committee for life",
            "The members may remove the Committee without cause by two thirds",
            "Anybody may join, and may vote at once",
        ];
        var english = string.Concat(Enumerable.Range(1, 30).Select(n => $"{n}. {decoys[n % 5]} in hall {(char)('A' + (n / 5))}a.\n"));
        string[] atWill = ["by: members [17]", "by: board [21]", "by: chair [25]", "by: board [30]"];
        string[] optional = ["retire", "method", "lead", "wait", "meets", "within", "of", "at", "meetings", "needs", "note"];
        var lines = EveryKind
            .Replace("by: guild [26]", "by: members [26]")
            .Split('\n')
            .Select(line => atWill.Contains(line) ? $"{line}\nfree: yes {line[^4..]}" : line);
        var random = new Random(2);

        for (var round = 0; round < SampleCount.Of(6, few: 4); round++)
        {
            var rows = string.Join('\n', lines.Where(line => round == 0 || !optional.Contains(line.Split(':')[0]) || random.Next(2) > 0));
            Assert.Equal(Counted(Replied(German, rows)), Counted(Replied(english, rows)));
        }

        static string[] Counted(ByLawDocument byLaws)
        {
            var routes = byLaws.Control().Routes;
            Assert.NotEmpty(routes);
            return
            [
                .. routes.SelectMany(route => route.Steps.Select(step => step.Text).Prepend(route.Text)),
                .. DecisionCard
                    .AllIn(byLaws.Book)
                    .Select(card => $"{card.Decider} {card.Power.Way} {card.Request?.Words} {card.Quorum?.Words} {card.Majority?.Words}"),
                .. byLaws.Draft.Sentences.SelectMany(sentence => sentence.Rules),
                .. byLaws.Draft.Page.Facts.Select(fact => fact.Answer.Value.Text),
            ];
        }
    }

    [Fact]
    public void Any_bodies_with_any_powers_give_a_scenario_and_a_review()
    {
        var random = new Random(1);
        string[] bodies = ["members", "board", "chair", "guild"];
        for (var round = 0; round < 25; round++)
        {
            var lines = EveryKind
                .Split('\n')
                .Where(line => char.IsUpper(line[0]) || random.Next(5) > 0)
                .Select(line =>
                    bodies.Aggregate(line, (now, body) => now.Replace($"by {body}", $"by {Any()}").Replace($"by: {body}", $"by: {Any()}"))
                );
            var byLaws = Foreign.WithReply(KiteClub.ReplyTo(Foreign.Request, string.Join('\n', lines)));

            Assert.Empty(byLaws.Notices.Concat(byLaws.Draft.Sentences.Select(sentence => sentence.Problem).OfType<string>()));
            Assert.NotEmpty(byLaws.Review().Opening);
        }

        string Any() => bodies[random.Next(bodies.Length)];
    }

    private static string[] Shown(ByLawDocument byLaws)
    {
        var review = byLaws.Review();
        return
        [
            review.Opening,
            .. review.WeakPoints.Where(point => !point.Key.StartsWith("PRF", StringComparison.Ordinal)).Select(point => point.Statement),
            .. review.Questions.Select(question => question.Key),
            .. byLaws.Draft.Page.Facts.Select(fact => fact.Answer.Value.Text),
        ];
    }

    private static ByLawDocument InGerman(string rulebook) => Replied(German, rulebook);

    private static ByLawDocument Replied(string text, string rulebook)
    {
        var unread = ByLawDocument.Of(
            Import.ReadSentences([new("satzung.md", Encoding.UTF8.GetBytes(text))], null, null, default),
            Rowers.NoChoices
        );
        return unread.WithReply(KiteClub.ReplyTo(unread.Request, rulebook));
    }
}
