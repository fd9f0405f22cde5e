using static Apparat.Reviewing.Meetings.MeetingKind;
using static Apparat.Tests.KiteClub;

namespace Apparat.Tests;

/// <summary>The reply of a language model fills the rulebook, and everything follows it until a person says otherwise.</summary>
public sealed class ModelReadingFacts
{
    private const string ByModel = "read by a language model";

    [Fact]
    public void The_request_has_every_sentence_with_its_number() =>
        Assert.Contains("[12] (12) The quorum of the Committee is five.\n\nThat was the whole document.", Unread.Request);

    [Theory]
    [InlineData(Annual, "ordinary", 12, 7, 5, CountVerdict.Carried)]
    [InlineData(Annual, "ordinary", 11, 7, 4, CountVerdict.NoQuorum)]
    [InlineData(Adjourned, "ordinary", 3, 2, 1, CountVerdict.Carried)]
    [InlineData(Special, "ordinary", 20, 14, 6, CountVerdict.Lost)]
    [InlineData(Special, "ordinary", 20, 15, 5, CountVerdict.Carried)]
    [InlineData(Annual, "amend", 30, 19, 10, CountVerdict.Lost)]
    [InlineData(Annual, "amend", 30, 27, 3, CountVerdict.Carried)]
    [InlineData(Board, "amend", 9, 5, 4, CountVerdict.Lost)]
    [InlineData(Board, "expel", 4, 4, 0, CountVerdict.NoQuorum)]
    public void A_meeting_counts_by_it(MeetingKind kind, string decision, int present, int yes, int no, CountVerdict verdict) =>
        Assert.Equal(verdict, Read.Count(kind, decision, present, yes, no).Verdict);

    [Fact]
    public void An_exception_with_a_figure_is_asked_only_where_it_changes_the_result()
    {
        var open = Read.Count(Annual, "amend", 30, 21, 9);
        var id = Assert.Single(open.Exceptions).Id;

        Assert.Equal(CountVerdict.Open, open.Verdict);
        Assert.Equal(CountVerdict.Lost, Read.Count(Annual, "amend", 30, 21, 9, new ExceptionAnswer(id, true)).Verdict);
        Assert.Equal(CountVerdict.Carried, Read.Count(Annual, "amend", 30, 21, 9, new ExceptionAnswer(id, false)).Verdict);
        Assert.DoesNotContain(Read.Count(Annual, "amend", 30, 29, 1).Exceptions, exception => exception.Id == id);
    }

    [Fact]
    public void An_exception_without_a_figure_stands_with_the_verdict_of_its_row_alone()
    {
        Assert.Contains("Is this an election?", Read.Count(Annual, "ordinary", 20, 10, 10).Text);
        Assert.DoesNotContain("election", Read.Count(Annual, "ordinary", 20, 11, 9).Text);
        Assert.Equal(CountVerdict.Open, Read.Count(Annual, "ordinary", 20, 10, 10, new ExceptionAnswer("tie-a", true)).Verdict);
    }

    [Fact]
    public void A_carried_motion_asks_for_the_consent_that_it_needs_and_its_minutes_are_marked()
    {
        var count = Read.Count(Annual, "amend", 30, 29, 1);
        var consent = Assert.Single(count.Exceptions).Id;
        var refused = Read.Count(Annual, "amend", 30, 29, 1, new ExceptionAnswer(consent, true));

        Assert.EndsWith("Was the consent of the Committee refused? It takes two thirds of those present. (clause 8)", count.Text);
        Assert.Contains("[Read by a language model: the majority and the quorum.] [Not settled: Was the consent", count.Minutes);
        Assert.Equal(CountVerdict.Carried, Read.Count(Annual, "amend", 30, 29, 1, new ExceptionAnswer(consent, false)).Verdict);
        Assert.Equal((CountVerdict.Lost, ""), (refused.Verdict, refused.Minutes));
        Assert.Empty(Read.Count(Annual, "amend", 30, 1, 29).Exceptions);
    }

    [Theory]
    [InlineData(true, CountVerdict.NoQuorum)]
    [InlineData(false, CountVerdict.Carried)]
    public void A_further_condition_of_the_quorum_decides_by_its_answer(bool isMissed, CountVerdict verdict)
    {
        var lines = Lines.Replace("quorum: 12", "fails (quorum): Is no officer present? [4]\nquorum: 12");
        var byLaws = Unread.WithReply(ReplyTo(Unread.Request, lines));

        Assert.Equal(verdict, byLaws.Count(Annual, "ordinary", 20, 15, 5, new ExceptionAnswer("quorum-a", isMissed)).Verdict);
    }

    [Theory]
    [InlineData(11, CountVerdict.NoQuorum)]
    [InlineData(12, CountVerdict.Open)]
    public void Proxies_that_are_banned_make_no_quorum_and_carry_nothing(int present, CountVerdict verdict)
    {
        var tally = new MeetingTally
        {
            Members = 80,
            Present = present,
            Proxies = 5,
            Yes = present,
            No = 5,
        };
        var byLaws = With(Lines.Replace("quorum: 12", "proxies: no [4]\nquorum: 12"));

        Assert.Equal(verdict, byLaws.Meeting(new(Annual, tally, [], Decision: "ordinary")).Count!.Verdict);
    }

    [Fact]
    public void A_refused_consent_does_not_defeat_the_way_that_needs_none()
    {
        var byLaws = With($"{Lines}\nDECISION amend = change them without the Committee\nby: members [9]\nvote: 9/10 of present [9]");
        ExceptionAnswer refused = new("amend-b", true);

        Assert.Equal(CountVerdict.Carried, byLaws.Count(Annual, "amend", 30, 29, 1, refused, new("amend-c", true)).Verdict);
        Assert.Equal(
            CountVerdict.Lost,
            byLaws.Count(Annual, "amend", 30, 29, 1, new("amend-a", false), refused, new("amend-c", false)).Verdict
        );
    }

    [Fact]
    public void A_way_to_fail_that_names_no_row_is_asked_with_the_vote() =>
        Assert.Contains(
            "Does the Founder object?",
            With(Lines.Replace("quorum: 12", "fails: Does the Founder object? [7]\nquorum: 12")).Count(Annual, "ordinary", 20, 15, 5).Text
        );

    [Theory]
    [InlineData(true, CountVerdict.NoQuorum)]
    [InlineData(false, CountVerdict.Carried)]
    public void A_persons_proviso_is_saved_and_asked_at_each_count(bool isMissed, CountVerdict verdict)
    {
        const string Rule = "12 members, provided two members of the Committee are present";
        var byLaws = Open(Text, Unread.Confirm($"quorum={Rule}@4", Annual).Confirm("quorum", Annual).Answers);

        Assert.Equal(Rule, byLaws.Meeting(new(Annual, new(), [])).Quorum.Words);
        Assert.Equal(verdict, byLaws.Count(Annual, "ordinary", 20, 18, 2, new ExceptionAnswer("quorum-a", isMissed)).ByFigures);
    }

    [Theory]
    [InlineData("quorum=12 members, in person@4", true)]
    [InlineData("quorum=30 members@4", false)]
    public void A_quorum_that_is_corrected_at_a_special_meeting_holds_for_all_if_its_sentence_does(string rule, bool holds) =>
        Assert.Equal(holds, Unread.Confirm(rule, Special).Meeting(new(Regular, new(), [])).Quorum.IsConfirmed);

    [Fact]
    public void A_clause_that_has_only_items_is_found_by_its_number()
    {
        var byLaws = Open(
            $"{Text}\n## 13. Dissolution\n\n(a) It takes three quarters of the votes cast.\n\n(b) The assets go to a charity.\n"
        );
        var meeting = byLaws.Confirm("dissolve=75% of the votes cast@13", Annual).Meeting(new(Annual, new(), [], Decision: "dissolve"));

        Assert.Contains("13(a)", meeting.Chosen!.Rule.Clauses[0].Citation);
    }

    [Fact]
    public void Without_a_quorum_no_majority_is_asked_for() =>
        Assert.Equal(CountVerdict.NoQuorum, Read.Count(Annual, "dissolve", 11, 11, 0).Verdict);

    [Fact]
    public void A_majority_that_the_model_does_not_give_is_not_guessed()
    {
        var text = $"{Text}\n13. The members may dissolve the club by three quarters of the votes cast.\n";
        var unread = Open(text);

        Assert.Equal(CountVerdict.Carried, unread.Count(Annual, "dissolve", 30, 29, 1).ByFigures);
        Assert.Equal(CountVerdict.Open, unread.WithReply(ReplyTo(unread.Request)).Count(Annual, "dissolve", 30, 29, 1).Verdict);
    }

    [Theory]
    [InlineData("members_quorum", "is 12 members")]
    [InlineData("board_chosen_by", "4 by the Members; the rest by the President")]
    [InlineData("members_amend", "two thirds of the votes cast")]
    [InlineData("amendment_consent", "approval of the Committee")]
    [InlineData("board_amends", "The reading has nothing on changes by the Committee alone")]
    [InlineData("notice_days", "14 clear days")]
    [InlineData("appeal_to", "The reading has nothing on an appeal")]
    public void The_page_follows_it_and_says_so(string id, string words)
    {
        Assert.Contains(words, Read.Line(id).Text);
        Assert.Equal(ByModel, Read.Line(id).Certainty);
    }

    [Fact]
    public void An_answer_follows_it_and_is_not_confirmed()
    {
        var answer = Read.Ask("What is the quorum of a general meeting?");

        Assert.Equal(("12", false), (answer.Verdict, answer.IsConfirmed));
        Assert.Contains(answer.Caveats, caveat => caveat.Contains("a language model's reading", StringComparison.Ordinal));
    }

    [Fact]
    public void The_review_opens_with_the_seats_and_quotes_whole_sentences_for_the_models_points()
    {
        var review = Read.Review();
        var point = Assert.Single(review.Top, point => point.IsOfModel);

        Assert.Contains("But the President can choose five of the Committee", review.Opening);
        Assert.Equal("CAP001:seats", review.Top[0].Key);
        Assert.Equal((ByModel, 2), (point.Certainty, point.Clauses.Length));
        Assert.All(point.Clauses, clause => Assert.Contains($". {clause.Text}\n", Text));
    }

    [Fact]
    public void A_person_outranks_it_in_either_order_and_keeps_its_exceptions()
    {
        var first = Unread.Confirm("quorum=20@4").WithReply(ReplyTo(Unread.Request));
        var last = Read.Confirm("quorum=20").Confirm("amend");

        Assert.All([first, last], byLaws => Assert.Equal(CountVerdict.NoQuorum, byLaws.Count(Special, "ordinary", 19, 19, 0).Verdict));
        Assert.Equal(CountVerdict.Carried, last.Count(Adjourned, "ordinary", 3, 2, 1).Verdict);
        Assert.Single(last.Count(Annual, "amend", 30, 21, 9).Exceptions);
        Assert.Equal("confirmed", last.Line("members_amend").Certainty);
    }

    [Fact]
    public void A_models_row_for_the_annual_meeting_replaces_no_rule_of_a_person()
    {
        var byLaws = Unread.Confirm("quorum=20@4").WithReply(ReplyTo(Unread.Request, Lines.Replace("quorum: 12", "quorum (annual): 12")));

        Assert.Equal(CountVerdict.NoQuorum, byLaws.Count(Annual, "ordinary", 19, 19, 0).Verdict);
    }

    [Theory]
    [InlineData("", "members dissolve=nine tenths of those present@8", Special, 24, CountVerdict.Lost)]
    [InlineData("", "ordinary=two thirds of the votes cast", Annual, 16, CountVerdict.Lost)]
    [InlineData("", "quorum", Annual, 16, CountVerdict.Carried)]
    [InlineData("vote (no notice was given): 9/10 of present [9]", "quorum", Annual, 20, CountVerdict.Open)]
    [InlineData("quorum (no notice was given): 40 [9]", "quorum", Annual, 20, CountVerdict.Carried)]
    public void A_decision_without_a_general_row_follows_the_ordinary_one(
        string row,
        string confirmed,
        MeetingKind kind,
        int yes,
        CountVerdict verdict
    )
    {
        var byLaws = With($"{Lines}\nDECISION dissolve = end the club\nby: General Meeting [8]\n{row}").Confirm(confirmed);

        Assert.Equal(verdict, byLaws.Count(kind, "dissolve", 30, yes, 30 - yes).Verdict);
    }

    [Fact]
    public void Confirmed_seats_keep_the_body_that_the_model_named()
    {
        var read = With($"{Lines.Replace("rest by chair", "5 by parish")}\nBODY parish = Parish Committee [3]");

        Assert.All([read, Unread], byLaws =>
            Assert.Contains(
                "5 by the Parish Committee",
                byLaws.Confirm("seats=4 by the members; 5 by the Parish Committee@3").Line("board_chosen_by").Text
            )
        );
    }

    [Fact]
    public void It_is_saved_whole_and_a_line_lapses_with_its_sentence()
    {
        var same = Open(Text, Read.Answers);
        var changed = Open(Text.Replace("twelve members", "thirty members"), Read.Answers);

        Assert.Equal(Lines.Split('\n'), same.Draft.Choices.Answers.Reading!.Lines);
        Assert.Equal(("", null), (same.ReadBy, changed.ReadBy));
        Assert.Equal("not confirmed", changed.Meeting(new(Annual, new(), [])).Quorum.Status);
        Assert.Equal(ByModel, changed.Line("board_quorum").Certainty);
        Assert.Contains(changed.Notices, notice => notice.Contains("without thirty members", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("2/3 of cast", "Majority", "two thirds of the votes cast")]
    [InlineData("majority of unstated", "Majority", "a majority of the votes cast; or a majority of those present")]
    [InlineData("2/3 of present ?? 2/3 of members", "Majority", "two thirds of those present; or two thirds of all members")]
    [InlineData("2/3 of others", "Majority", "two thirds of the other members")]
    [InlineData("majority of seats", "Majority", "a majority of all seats")]
    [InlineData("all of present", "Majority", "all of those present")]
    [InlineData("most", "Majority", "the most votes")]
    [InlineData("2/3 of cast and majority of members", "Majority", "two thirds of the votes cast and a majority of all members")]
    [InlineData("lesser(20, 10% of members)", "Quorum", "10% of the members or 20, whichever is fewer")]
    [InlineData("greater(1/3 of members, 4)", "Quorum", "one third of the members or 4, whichever is more")]
    [InlineData("1/2 of members plus 1", "Quorum", "half of the members plus one")]
    [InlineData("1/4 of members in person", "Quorum", "one quarter of the members, in person")]
    [InlineData("70% of votes", "Quorum", "70% of all votes")]
    [InlineData("more than 1/3 of members", "Request", "more than one third of all members")]
    [InlineData("10-60 days", "Deadline", "at least 10 days and at most 60 days")]
    [InlineData("48 hours", "Deadline", "at least 2 days")]
    [InlineData("2 weeks", "Deadline", "at least 14 days")]
    [InlineData("5 working days", "Deadline", "at least 5 working days")]
    public void The_short_forms_are_those_of_everyday_words(string brief, string part, string words)
    {
        var key = new RuleKey(BodyIds.Members, "x");

        Assert.Equal(
            RuleGrammar.Read(key, Enum.Parse<MeetingRuleKind>(part), words).Value!.Words,
            RuleGrammar.Read(key, Enum.Parse<MeetingRuleKind>(part), brief).Value?.Words
        );
    }

    [Fact]
    public void Chatter_fences_bullets_and_long_dashes_change_nothing()
    {
        var dressed = ReplyTo(Unread.Request, Lines.Replace("\nquorum:", "\n- **quorum:**").Replace("[8,10]", "[8, 10]"));

        var read = Unread.WithReply(
            $"Sure! Here’s the “rulebook”:\r\n```text\r\n{dressed.ReplaceLineEndings("\r\n")}\r\n```\r\nAnything else?"
        );

        Assert.Equal(ReviewText.Usual.InBrief(Read.Review()), ReviewText.Usual.InBrief(read.Review()));
    }

    [Theory]
    [InlineData("\nEND", "", "cut off")]
    [InlineData("RULEBOOK ", "RULEBOOK 0", "no reply to the request")]
    [InlineData("RULEBOOK", "I cannot help with", "has no line")]
    [InlineData(Lines, "Nothing.", "no rule")]
    public void A_reply_that_cannot_be_used_is_refused(string part, string replacement, string message) =>
        Assert.Contains(
            message,
            Assert.Throws<ReplyException>(() => Unread.WithReply(ReplyTo(Unread.Request).Replace(part, replacement))).Message
        );

    [Theory]
    [InlineData("vote: most of them [8]")]
    [InlineData("vote: 2/3 of cast [99]")]
    [InlineData("majority: 2/3 of cast [8]")]
    [InlineData("vote 2/3 of cast [8]")]
    public void A_line_that_cannot_be_read_is_named_and_never_means_the_ordinary_majority(string line)
    {
        var said = new List<string>();
        var rulebook = Lines.Replace("vote: 2/3 of cast [8]\nvote (no notice was given): 9/10 of present [9]", line);

        var read = Unread.WithReply(ReplyTo(Unread.Request, rulebook), tell: said.Add);

        Assert.Contains(line, Assert.Single(said));
        Assert.NotEqual(CountVerdict.Carried, read.Count(Annual, "amend", 30, 16, 14).Verdict);
        Assert.Equal(ByModel, read.Line("members_quorum").Certainty);
    }

    [Fact]
    public void A_figure_that_its_sentence_lacks_is_kept_and_marked()
    {
        var quorum = With(Lines.Replace("quorum: 12", "quorum: 21")).Meeting(new(Annual, new(), [])).Quorum;

        Assert.StartsWith("21 members", quorum.Words);
        Assert.Contains("does not see this figure", quorum.Caution);
        Assert.Empty(Read.Meeting(new(Annual, new(), [])).Quorum.Caution);
    }

    [Fact]
    public void Markup_and_terminal_codes_stay_text()
    {
        var review = With(Lines.Replace("The Committee can expel", "<script>x</script>\e[2J\a They can expel")).Review();

        Assert.Contains("&lt;script&gt;", ReviewPage.Render(review));
        Assert.DoesNotContain(ReviewText.Usual.Render(review), c => char.IsControl(c) && c != '\n');
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Damage_to_a_reply_crashes_nothing_and_harms_no_saved_answer(int seed)
    {
        var (random, confirmed) = (new Random(seed), Unread.Confirm("quorum=20@4"));
        string[] scraps =
        [
            "",
            "\n",
            "0",
            "99999999999",
            "[",
            "]",
            "(",
            "??",
            " by ",
            "=",
            ":",
            "\"",
            "#",
            "-",
            "rest",
            "board",
            "\0",
            "\ud800",
        ];
        for (var round = 0; round < SampleCount.Of(12, few: 4); round++)
        {
            var lines = Lines.Split('\n').Where(_ => random.Next(12) > 0).Select(line => random.Next(4) > 0 ? line : Damage(line));

            var read = Open(Text, confirmed.WithReply(ReplyTo(Unread.Request, string.Join('\n', lines))).Answers);

            Assert.NotEmpty(read.Review().Title);
            Assert.All(Enum.GetValues<MeetingKind>(), kind => Assert.NotEmpty(read.Count(kind, "amend", 8, 4, 4).Text));
            var quorum = read.Meeting(new(Annual, new(), [])).Quorum;
            Assert.Equal((true, "20 members"), (quorum.IsConfirmed, quorum.Words));
        }

        string Damage(string line)
        {
            var at = random.Next(line.Length);
            return line[..at] + scraps[random.Next(scraps.Length)] + line[Math.Min(line.Length, at + random.Next(8))..];
        }
    }
}
