using System.Diagnostics;
using static Apparat.Tests.Rowers;

namespace Apparat.Tests;

/// <summary>Two versions of by-laws are compared: any circle, each change, who gains, and what adoption needs.</summary>
public sealed class ComparisonFacts : AtTheConsole
{
    private const string BoardExpels = "The Board may expel a member by majority vote.";
    private const string MembersExpel = "The members may expel a member by majority vote.";

    [Theory]
    [InlineData(BoardExpels, MembersExpel, "The Members gain the power to expel a member. The Board loses the power to expel a member.")]
    [InlineData("The boats are blue.", BoardExpels, "The Board gains the power to expel a member.")]
    [InlineData(
        "These by-laws may be amended by a majority of the members voting.",
        "These by-laws may be amended by two-thirds of the members voting.",
        "It becomes harder for the Members to adopt a change to these rules."
    )]
    [InlineData(
        "These by-laws may be amended by two-thirds of the members present.",
        "These by-laws may be amended by a majority of all members.",
        "The conditions of the power to adopt a change to these rules change."
    )]
    [InlineData(
        "Twenty percent of the members constitute a quorum.",
        "Ten percent of the members constitute a quorum.",
        "The quorum of the Members falls."
    )]
    public void A_changed_answer_says_who_gains_or_loses(string before, string after, string said) =>
        Assert.Equal(said, Assert.Single(Between(before, after).Powers).Text);

    [Theory]
    [InlineData("Minutes are sent within ten (10) days.", "Minutes are sent within 3 weeks.", "[-ten (10) days-]{+3 weeks+}")]
    [InlineData("Minutes are sent within 10 days.", "Minutes are sent within 10 working days.", "{+10 working days+}")]
    [InlineData("A loan needs a two-thirds vote.", "A loan needs a 60% vote.", "[-two-thirds-]{+60%+}")]
    [InlineData("A loan needs a simple majority.", "A loan needs an absolute majority.", "absolute")]
    [InlineData("The Treasurer may spend $1.50 alone.", "The Treasurer may spend $150 alone.", "[-1.50-]{+150+}")]
    [InlineData("Loans < 500 need no vote.", "Loans > 500 need no vote.", "[-<-]{+>+}")]
    [InlineData("The Treasurer signs all contracts.", "The Vice-President signs all contracts.", "[-Treasurer-]{+Vice-President+}")]
    [InlineData("The Board may publish its minutes.", "The Board shall publish its minutes.", "[-may-]{+shall+}")]
    [InlineData("Guests are allowed to speak.", "Guests are not allowed to speak.", "are {+not+} allowed")]
    [InlineData("Fees are set under Article 4.", "Fees are set under Article 5.", "[-4-]{+5+}")]
    [InlineData("Boats are blue. Article II Section 3 binds guests.", "Boats are blue. Article IV Section 3 binds guests.", "[-II-]{+IV+}")]
    [InlineData("The employer pays the fee.", "The employee pays the fee.", "[-employer-]{+employee+}")]
    [InlineData("Coxes are eligible for prizes.", "Coxes are ineligible for prizes.", "[-eligible-]{+ineligible+}")]
    [InlineData("Only Class A rowers race.", "Only Class rowers race.", "[-A-]")]
    [InlineData("5 members may borrow a boat.", "10 members may borrow a boat.", "[-5-]{+10+}")]
    [InlineData("Boats are blue.", "Boats are blue. The Treasurer may sell a boat.", "{+The Treasurer may sell a boat.+}")]
    [InlineData("Boats are blue. The President does not row.", "Boats are blue.", "[-The President does not row.-]")]
    public void A_change_of_substance_is_shown_as_a_redline(string before, string after, string shown)
    {
        var changes = Between(before, after);

        Assert.False(Assert.Single(changes.Passages).IsMinor);
        Assert.Contains(shown, PageOf(changes), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Minutes are sent within ten (10) days.", "Minutes are sent within 10 days.")]
    [InlineData("The Secretary keeps the minutes, the roll and the seal.", "The Secretary keeps the minutes, the roll, and the seal.")]
    [InlineData("The board will read the by-laws.", "The Board shall read the Bylaws.")]
    [InlineData("Guests recieve a badge.", "Guests receive a badge.")]
    [InlineData("Guests wear the the badge.", "Guests wear the badge.")]
    public void A_minor_edit_comes_last_and_is_never_called_harmless(string before, string after)
    {
        var changes = Between($"{before} Boats are blue.", $"{after} Boats are red.");

        Assert.Equal([false, true], changes.Passages.Select(passage => passage.IsMinor));
        Assert.Equal(Bearing.Other, changes.Passages[1].Bearing);
        Assert.Contains("<details><summary>Minor edits (1)", ComparisonMarkup.Html(new("a", "b", changes)), StringComparison.Ordinal);
        Assert.DoesNotContain("harmless", PageOf(changes), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(6, true)]
    [InlineData(4, false)]
    public void A_reference_is_minor_only_if_it_follows_its_clause(int cited, bool isMinor)
    {
        var changes = Of(
            Text("Boats are blue.", "Oars are painted as in section 5."),
            Text("Coxes are light.", "Boats are blue.", $"Oars are painted as in section {cited}.")
        );

        Assert.Equal(isMinor, Assert.Single(changes.Passages, passage => passage.Citation == "Clause 7").IsMinor);
    }

    [Fact]
    public void The_terminal_shows_fewer_words_around_an_edit_that_it_has_shown_before()
    {
        const string Rules = "On each racing day the skipper washes the boats. After a race on the river the skipper locks the doors.";

        var page = PageOf(Between(Rules, Rules.Replace("skipper", "cox")));

        Assert.Contains("On each racing day the [-skipper-]{+cox+} washes the boats. … river the [-skipper-]{+cox+} locks", page);
    }

    [Fact]
    public async Task A_circle_that_a_person_has_given_without_its_clause_comes_first()
    {
        var current = Write("current.md", Text());
        var proposed = Write("proposed.md", Text().Replace("The members shall elect the directors", "The usual patron settles the seats"));
        await Run("control", proposed, "--confirm", "link=The Chair appoints the Board");

        Assert.Contains("creates a circle", await Say("compare", current, proposed));
    }

    [Fact]
    public async Task The_page_quotes_what_a_resolution_says_beside_its_instructions()
    {
        const string Resolution =
            "Resolved, that clause 2 be amended by striking \"nine\" and inserting \"five\".\n\nThis resolution takes effect in May.";

        Assert.Contains("takes effect in May", await Say("compare", Write("current.md", Text()), Write("resolution.txt", Resolution)));
    }

    [Fact]
    public void A_new_circle_comes_first_and_adoption_follows_the_current_rules()
    {
        const string Amending = "These by-laws may be amended by {0} of the members present, after {1} days' written notice.";
        var current = Text(Amending.Replace("{0}", "two thirds").Replace("{1}", "thirty"));
        var proposed = Text(Amending.Replace("{0}", "a majority").Replace("{1}", "five"))
            .Replace("The members shall elect the directors", "The Chair shall appoint the directors");

        var changes = Of(current, proposed);

        Assert.True(changes.CreatesCircle);
        Assert.StartsWith(
            "This proposal creates a circle: the Chair chooses the people who choose the Chair. [clause 3]",
            PageOf(changes),
            StringComparison.Ordinal
        );
        Assert.Matches("(?s)at least 30 days.*two thirds of those present", string.Join('\n', changes.Adoption));
        Assert.StartsWith("This proposal breaks a circle.", Of(proposed, current).Circle, StringComparison.Ordinal);
        Assert.Equal("", Of(proposed, $"{proposed}6. Boats are blue.\n").Circle);
    }

    [Fact]
    public void A_nomination_for_an_honour_shifts_no_power() =>
        Assert.Empty(
            Between(
                "To be eligible for election as a Life Rower, a member must be nominated by a Life Rower.",
                "To be eligible for election as a Life Rower, a member must be nominated by a member of the Club."
            ).Powers
        );

    [Fact]
    public void Items_that_change_places_are_shown_with_their_list()
    {
        const string LeadIn = "If the Chair resigns, the office passes to the first of these who is willing:";

        var changes = Between(
            $"{LeadIn}\n   (a) the Treasurer;\n   (b) the oldest cox;\n   (c) a guest.",
            $"{LeadIn}\n   (a) the oldest cox;\n   (b) the Treasurer;\n   (c) a guest."
        );

        Assert.False(Assert.Single(changes.Passages).IsMinor);
        Assert.Matches(@"If the Chair resigns.*\(moved from clause 5\([ab]\)\)", PageOf(changes));
    }

    [Fact]
    public void A_changed_heading_is_shown_above_unchanged_sentences() =>
        Assert.Contains(
            "(heading) [-Coxes-]{+Directors+}",
            PageOf(Of($"{Text()}\n## Coxes\n\nThey may be removed.\n", $"{Text()}\n## Directors\n\nThey may be removed.\n")),
            StringComparison.Ordinal
        );

    [Fact]
    public void A_sentence_that_becomes_a_list_is_no_change_of_substance() =>
        Assert.All(
            Between(
                "The Secretary shall keep: (a) the minutes; (b) the roll; and (c) the seal.",
                "The Secretary shall keep:\n   (a) the minutes;\n   (b) the roll; and\n   (c) the seal."
            ).Passages,
            passage => Assert.True(passage.IsMinor)
        );

    [Theory]
    [InlineData("The members may vote to remove a director.", "Removal and expulsion")]
    [InlineData("The Board may strike any nominee from the list.", "Who may stand")]
    [InlineData("The annual meeting is optional.", "Meetings and votes")]
    [InlineData("Boats are washed on Sundays.", "Other changes")]
    public void Programs_get_the_topic_of_a_change(string added, string topic) =>
        Assert.Equal(topic, Assert.Single(Between("Oars are long.", $"Oars are long. {added}").Passages).Group);

    [Fact]
    public void Changes_on_choosing_and_amending_come_first_and_the_rest_keeps_its_order()
    {
        string[] clauses =
        [
            "Boats are painted in May.",
            "Amendments to these by-laws need a vote in May.",
            "Minutes of each meeting are filed in May.",
            "The Board nominates all candidates for election as directors in May.",
        ];

        var changes = Of(Text(clauses), Text(clauses).Replace("May", "June"));

        var citations = changes.Passages.Select(passage => passage.Citation).ToList();
        Assert.Equal(["Clause 6", "Clause 8"], citations[..2].Order());
        Assert.Equal(["Clause 5", "Clause 7"], citations[2..]);
        Assert.Matches("(?s)\nChanges on choosing and amending\n.*Clause 6.*\nFurther changes\n  Clause 5", PageOf(changes));
    }

    [Fact]
    public void A_change_to_the_sentence_of_a_circle_leads_and_only_given_rules_break_it()
    {
        var current = Text().Replace("The members shall elect the directors", "The Chair shall appoint the directors");

        var page = PageOf(Of(current, Text()));

        Assert.StartsWith(
            "This proposal changes a sentence that makes a circle: today the Chair chooses the people who choose the Chair. Check whether the new words end it. [clause 3]",
            page,
            StringComparison.Ordinal
        );
        Assert.DoesNotMatch("breaks|gain", page);
    }

    [Fact]
    public async Task Given_rules_break_a_circle_and_let_the_members_gain()
    {
        var current = Write("current.md", Text().Replace("The members shall elect the directors", "The Chair shall appoint the directors"));
        var proposed = Write("proposed.md", Text());
        await Run("control", current, "--confirm", "link=The Chair appoints the Board@3", "--confirm", "link=The Board elects the Chair@4");
        await Run("control", proposed, "--confirm", "link=The Members elect the Board@3", "--confirm", "link=The Board elects the Chair@4");

        var page = await Say("compare", current, proposed);

        Assert.StartsWith("This proposal breaks a circle.", page, StringComparison.Ordinal);
        Assert.Contains("The Members gain the power to fill the seats", page, StringComparison.Ordinal);
    }

    [Fact]
    public void Of_guessed_gains_and_losses_the_page_has_only_the_warnings()
    {
        Assert.DoesNotContain("gain", PageOf(Between(BoardExpels, MembersExpel)), StringComparison.Ordinal);
        Assert.Contains(
            "Apparat reads: The Board gains the power to expel a member. The Members lose the power to expel a member. [clause 5]",
            PageOf(Between(MembersExpel, BoardExpels)),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void The_clause_on_amending_is_quoted_whole_with_what_it_cites_and_its_head_count()
    {
        const string Amending = "These by-laws may be amended by two thirds of the Board, as clause 6 provides. The cox must nod first.";
        var current = Text(Amending, "A text is pinned up for a month.", "Boats are blue.");

        Assert.Equal(
            [$"Clause 5: “{Amending}” Apparat counts two thirds as 6 of 9.", "Clause 6: “A text is pinned up for a month.”"],
            Of(current, current.Replace("blue", "red")).ToAdopt
        );
    }

    [Fact]
    public void Nobody_is_guessed_to_amend()
    {
        const string Amending = "Weir by-laws and house policies may be amended at any ordinary sitting of the Weir Synod by a high vote.";

        var changes = Of(Text(Amending, "Boats are blue."), Text(Amending, "Boats are red."));

        Assert.Equal([$"Clause 5: “{Amending}”"], changes.ToAdopt);
        Assert.DoesNotContain("guess", string.Concat(changes.Adoption), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("amend=two thirds of those present@5", true)]
    [InlineData("quorum=20@6", false)]
    public async Task Steps_are_shown_only_from_given_rules(string given, bool hasSteps)
    {
        var rules = Text("These by-laws may be amended by two thirds of the members present.", "Twenty members are a quorum.");
        var current = Write("current.md", rules);
        Assert.Equal(ExitCode.Done, (await Run("meeting", current, "--confirm", given)).Code);

        var page = await Say("compare", current, Write("proposed.md", $"{rules}7. Boats are blue.\n"));

        Assert.Equal(hasSteps, page.Contains("Put it to the members. It needs two thirds", StringComparison.Ordinal));
        Assert.DoesNotContain("Have a quorum", page, StringComparison.Ordinal);
        Assert.Contains("Clause 6: “Twenty members are a quorum.”", page, StringComparison.Ordinal);
        Assert.Contains("“These by-laws may be amended by two thirds of the members present.”", page, StringComparison.Ordinal);
    }

    [Fact]
    public void A_notice_of_motions_has_no_current_rules_to_adopt_it_by()
    {
        var notice = Text("These by-laws may be amended by two thirds of the members.", "Boats are blue.")
            .Replace("By-laws of the Weir Rowers", "Notice of motions to amend");

        var changes = Of(notice, notice.Replace("blue", "red"));

        Assert.Single(changes.Passages);
        Assert.Empty(changes.Adoption.Concat(changes.ToAdopt));
    }

    [Fact]
    public void A_passage_on_power_that_was_not_understood_has_its_bearing()
    {
        var changes = Of(
            Text("Boats are blue.", "The President has the last word."),
            Text("Boats are red.", "The President has the first word.")
        );

        Assert.Empty(changes.Powers);
        Assert.Equal([Bearing.Other, Bearing.OnPower], changes.Passages.Select(passage => passage.Bearing));
    }

    [Fact]
    public void An_answer_that_differs_without_its_clause_is_no_change()
    {
        var (before, after) = (Draft(Read(Text(BoardExpels, "Boats are blue."))), Draft(Read(Text(BoardExpels, "Boats are red."))));
        var misread = after.Page["expelled_by"] with { Answer = new(CanonicalAnswer.Silent, []) };

        Assert.Empty(
            VersionChanges.Between(before.Reading, after.Reading with { Page = after.Page.With(misread) }, CancellationToken.None).Powers
        );
    }

    [Fact]
    public void A_figure_from_a_formula_is_not_compared()
    {
        var changes = Between(
            "At every general meeting of the club the quorum is ten members or a fifth.",
            "At every general meeting of the club the quorum is the square root of all members, rounded up."
        );

        Assert.Empty(changes.Powers);
        Assert.Equal("Meetings and votes", Assert.Single(changes.Passages).Group);
    }

    [Fact]
    public async Task Compare_takes_the_current_rules_first_and_saves_a_page_in_which_text_stays_text()
    {
        var (current, proposed) = (Write("old.txt", Text(BoardExpels)), Write("new.txt", Text(MembersExpel, "Boats are <script>blue.")));

        var said = await Run("compare", current, proposed, "--html", Path("page.html"));

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Contains("The [-Board-]{+members+} may expel", said.Out, StringComparison.Ordinal);
        Assert.Equal(said.Out, (await Run("rules", proposed, "--against", current)).Out);
        Assert.Contains("<del>Board</del><ins>members</ins>", File.ReadAllText(Path("page.html")), StringComparison.Ordinal);
        Assert.DoesNotContain("<script", File.ReadAllText(Path("page.html")), StringComparison.Ordinal);
        Assert.Equal(ExitCode.WrongUse, (await Run("compare", current, proposed, "--runs", "5")).Code);
        Assert.Equal(ExitCode.BadInput, (await Run("compare", current)).Code);
    }

    [Fact]
    public async Task An_amendment_that_renumbers_an_accepted_finding_does_not_reopen_it()
    {
        const string BoardAmends = "The Board may amend these by-laws by a majority vote.";
        var (file, baseline) = (Write("rules.md", Text(BoardExpels, BoardAmends)), Path("baseline.json"));
        Assert.Equal(ExitCode.Findings, (await Run("lint", file, "--fail-on", "note", "--write-baseline", baseline)).Code);
        Write(
            "baseline.json",
            File.ReadAllText(baseline).Replace("\"reason\": \"\"", "\"reason\": \"known\"").Replace("\"owner\": \"\"", "\"owner\": \"Ann\"")
        );

        Write("rules.md", Text("Boats are blue.", BoardExpels, BoardAmends));

        Assert.Equal(ExitCode.Done, (await Run("lint", file, "--fail-on", "note", "--baseline", baseline)).Code);
    }

    [Fact]
    public async Task A_changed_file_in_an_unusual_format_is_compared_or_named()
    {
        var file = Write("bylaws.adoc", Text(BoardExpels));
        Commit();
        Write("bylaws.adoc", Text(MembersExpel));

        Assert.Contains("{+members+}", (await Run("rules", file, "--changed-since", "HEAD")).Out, StringComparison.Ordinal);
        Assert.Contains(
            "It has changed, and was not read",
            (await Run("rules", Path(""), "--changed-since", "HEAD")).Out,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_command_compares_with_a_file_or_a_commit_and_keeps_text_as_text()
    {
        var (old, file) = (Write("old.txt", Text(MembersExpel)), Write("BYLAWS.txt", Text(MembersExpel)));
        Commit();
        Assert.Equal("", (await Run("rules", Path(""), "--changed-since", "HEAD", "--markdown")).Out);
        Write("BYLAWS.txt", Text(BoardExpels, "Boats | oars are <b>blue."));

        var said = await Run("rules", file, "--against", old, "--json");
        var summary = await Run("rules", Path(""), "--changed-since", "HEAD", "--markdown");

        Assert.Equal("expelled_by", (string?)said.Json["documents"]![0]!["powers"]![0]!["id"]);
        Assert.Contains("The Members lose the power to expel a member.", summary.Out, StringComparison.Ordinal);
        Assert.Contains("<del>members</del>", summary.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("<b>", summary.Out, StringComparison.Ordinal);
        Assert.Equal(ExitCode.WrongUse, (await Run("rules", file, "--against", old, "--confirm", "expelled_by")).Code);
        Assert.Equal(ExitCode.WrongUse, (await Run("rules", file, "--changed-since", "no-such-branch")).Code);
    }

    private static VersionChanges Between(string before, string after) => Of(Text(before), Text(after));

    private static VersionChanges Of(string current, string proposed) =>
        VersionChanges.Between(Draft(Read(current)).Reading, Draft(Read(proposed)).Reading, CancellationToken.None);

    private static string PageOf(VersionChanges changes) => ComparisonText.Of(new("old", "new", changes), width: 1000);

    private void Commit()
    {
        Git("init", "-q");
        Git("add", ".");
        Git("-c", "user.name=A", "-c", "user.email=a@example.org", "commit", "-qm", "Adopt");
    }

    private void Git(params string[] arguments)
    {
        OtherPrograms.Require("git");
        Assert.Equal(0, Process.Run("git", ["-C", Path(""), .. arguments]).ExitCode);
    }
}
