using System.Text;

namespace Apparat.Tests;

/// <summary>A meeting is kept in one file, from its agenda to its minutes.</summary>
public sealed class AgendaFacts : AtTheConsole
{
    private const string Election = "Elect a Treasurer: Ada Lee, Bo";
    private const string Listed =
        "<table><tr><th>Name<th>Appointed by<tr><td>Ada Finch<td>Chair<tr><td>Bo Wren<td>Members<tr><td>Cy Lark<td>Chair</table>";
    private const string Kept = "annual-2027-04-20.meeting.yaml";

    private static readonly string[] Room =
        "--members 60 --present 30 --confirm quorum --confirm ordinary --confirm amend --confirm elect".Split(' ');

    private string Rules => field ??= Write("rules.md", Case("rules.md"));

    internal static string Case(string name) => File.ReadAllText($"{Golden.Root}/tests/Cases/meeting/{name}");

    [Fact]
    public async Task Votes_that_nobody_gave_are_not_told_as_given()
    {
        var rules = Write("rowers.md", Rowers.Text("Motions are decided by a majority of the votes cast."));

        var said = await Say(
            "meeting",
            rules,
            "--on",
            "2027-04-20",
            "--present",
            "30",
            "--add",
            "Buy a boat",
            "--vote",
            "1=carried, 2 against"
        );

        Assert.DoesNotContain("28 for", said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Two_commands_lead_from_the_agenda_to_the_minutes()
    {
        (string Item, string Result)[] agenda =
        [
            ("That the minutes of 2026 be approved", "agreed, moved by Ada Lee and seconded by Bo"),
            ("That the accounts be approved", "25-2-3, note: The surplus was £1,200; Bo asked why."),
            ("Amend rule 2: replace “ten” with “twelve”", "20 for, 10 against"),
            ("Let plot #3 to the school", "14-14, casting vote against, present 31"),
            ("That the fee be £30", "22 to 13, postal 4, decision ordinary"),
            ("Elect a Chair: Cy", "unopposed"),
            (Election, "Ada 15, Bo 15, Ada by lot"),
            ("Elect two auditors: Di, Ed and Flo", "Di and Flo elected, counted by ranked ballot"),
        ];
        var details = "--on 2027-04-20 --time 19:30 --place Shed --chair Cy --secretary Eve".Split(' ');

        await Run(["meeting", Rules, .. details, .. agenda.SelectMany(one => new[] { "--add", one.Item }), "--notice", Path("n.txt")]);
        var said = await Run([
            "meeting",
            Rules,
            .. Room,
            .. agenda.SelectMany((one, at) => new[] { "--vote", $"{at + 1}={one.Result}" }),
            "--minutes",
            Path("m.txt"),
        ]);

        Assert.True(said.Code == ExitCode.Done, said.Out + said.Error);
        Assert.Contains("7. Election of a Treasurer\n    Standing: Ada Lee and Bo", Read("n.txt"));
        Assert.Contains("clauses: clause 5 and clause 2", Read(Kept));
        Golden.Holds(Read("m.txt"), "tests", "Cases", "meeting", "minutes.txt");
    }

    [Fact]
    public async Task A_file_of_format_1_gives_its_minutes_under_any_rules()
    {
        Write("rules.md", Rowers.Text("The quorum at a general meeting is 50 members."));

        var said = await Run(Write("old.meeting.yaml", Case("format-1.meeting.yaml")), "--json");

        Assert.Equal(Case("format-1-minutes.txt"), (string?)said.Json["minutes"]);
    }

    [Fact]
    public async Task A_marked_tie_of_format_1_stays_lost_and_loses_its_mark_once_its_rule_is_confirmed()
    {
        Write(
            "old.meeting.yaml",
            """
            format: 1
            agenda:
              - motion: Dig
                decision: ordinary
                for: 14
                against: 14
                result: tied
                attendance: { members: 60, present: 30 }
                recorded:
                  result: Lost 14-14
                  rule: a majority of the votes cast; quorum 10 members
                  minutes: The motion was lost, with 14 for and 14 against. A quorum was present.
                  marks: "[Not confirmed: the majority and the quorum.]"
            """
        );

        Assert.Matches("^[^[]*The motion was lost[^[]*$", await Minutes("--confirm", "quorum", "--confirm", "ordinary"));
    }

    [Fact]
    public async Task A_skipped_rule_is_not_asked_again_at_the_next_vote()
    {
        await Run(
            "meeting",
            Rules,
            "--on",
            "2027-04-20",
            "--members",
            "60",
            "--present",
            "30",
            "--add",
            "Dig",
            "--add",
            "Sow",
            "--add",
            "Reap"
        );

        var said = await AtAKeyboard("v||agreed|||agreed|".Replace('|', '\n'), "meeting", Path(Kept));

        Assert.Contains("2 of 3 items recorded", said.Error);
        Assert.Equal(2, said.Error.AsSpan().Count("none of these clauses"));
    }

    [Fact]
    public async Task The_minutes_have_the_bare_name_and_the_share_on_which_all_readings_agree()
    {
        File.WriteAllText(
            Rules,
            """
            # Fenside Chess Club Constitution as adopted in 2021

            1. The members shall elect the Committee at the annual general meeting.
            2. The quorum at a general meeting is eight members, or one fifth of the membership, whichever is the lower.
            3. These rules may be amended by a two-thirds majority at a general meeting.
            """
        );

        var minutes = await Minutes(
            "--members",
            "35",
            "--present",
            "30",
            "--confirm",
            "amend",
            "--confirm",
            "quorum",
            "--add",
            "Amend rule 2",
            "--vote",
            "1=21-8-1"
        );

        Assert.Contains("Fenside Chess Club\n", minutes);
        Assert.Contains("It needed two thirds.", minutes);
        Assert.DoesNotContain("another size", minutes);
    }

    [Theory]
    [InlineData("22 20 16", "The votes on 30 ballots were.*that is 16. Of those who had enough, the most votes decided.")]
    [InlineData("22 17 17, Ed by lot", @"decided by lot.*that is 16\.(?! Of those)")]
    public async Task The_minutes_say_why_a_candidate_with_a_majority_lost(string votes, string pattern) =>
        Assert.Matches(
            pattern,
            await Minutes([
                .. Room,
                "--confirm",
                "elect=a majority of the votes cast",
                "--add",
                "Elect 2 auditors: Di, Ed, Flo",
                "--vote",
                $"1={votes}, ballots 30",
            ])
        );

    [Fact]
    public async Task The_prompts_lead_to_minutes_for_Word()
    {
        var typed =
            $"1|1||20 April 2027|7pm|Shed|Buy a mower|{Election}||v|Cy|Eve|60|30||Ada, Bo||y|25-9|25-2|y|Ada|Bo|present 31|15 15|y|2|Kim|9pm|1 March 2027";

        var said = await AtAKeyboard(typed.Replace('|', '\n'), "meeting", Rules);

        Assert.True(File.Exists(Path("annual-2027-04-20-minutes.docx")), said.Error);
        Assert.DoesNotContain("still lack", said.Error);
        Assert.Matches(
            @"(?s)Ada, Bo; from item 2, Kim.*Notice sent: 1 March.*Moved by Ada, seconded by Bo.*carried.*Now present: 31.*by lot\. Bo was elected.*closed at 9pm",
            await Minutes()
        );
    }

    [Theory]
    [InlineData(Election, "Adda 16, Bo 14", ExitCode.WrongUse, "\"Adda\" is not one of the candidates")]
    [InlineData(Election, "15 15", ExitCode.BadInput, "--vote \"1=Bo by lot\"")]
    [InlineData("Elect the Auditors: Di, Ed, Flo", "12 9 7", ExitCode.BadInput, "--vote \"1=places N\"")]
    [InlineData(
        "Amend rule 2",
        "19-11, carried",
        ExitCode.Done,
        "Objection: You recorded “carried”. As a change of the rules it needed 20"
    )]
    public async Task The_terminal_says_what_is_open_and_how_to_answer(string item, string result, int code, string expected)
    {
        var said = await Run(["meeting", Rules, .. Room, "--add", item, "--vote", $"1={result}"]);

        Assert.Contains(expected, said.Out + said.Error);
        Assert.Equal(code, said.Code);
    }

    [Fact]
    public async Task An_objection_is_in_the_JSON_and_is_shown_before_the_minutes_are_saved_until_it_is_answered()
    {
        var said = await Run([
            "meeting",
            Rules,
            .. Room,
            "--add",
            "Amend rule 2",
            "--vote",
            "1=carried, 19-11",
            "--minutes",
            Path("m.txt"),
            "--json",
        ]);

        Assert.EndsWith("it needed 20 votes, and had 19 (clause 5).", (string?)said.Json["objections"]![0]!["text"]);
        Assert.Matches("(?s)Objection to item 1.*Saved the minutes", said.Error);
        Assert.Contains("The motion was carried, with 19 for and 11 against.\n", Read("m.txt"));
        Assert.Empty((await Run("meeting", Rules, "--change", "1=stands", "--json")).Json["objections"]!.AsArray());
    }

    [Fact]
    public async Task A_meeting_keeps_the_rules_of_its_day_until_it_is_counted_again()
    {
        await Minutes([
            .. Room,
            "--on",
            "2027-04-20",
            "--add",
            "Amend rule 5",
            "--add",
            "Amend rule 4",
            "--vote",
            "1=21-9, decision amend",
        ]);
        Write("rules.md", Case("rules.md").Replace("two thirds", "three quarters", StringComparison.Ordinal));
        await Run("meeting", Rules, "--confirm", "amend=three quarters of those present", "--confirm", "changes");

        var corrected = await Minutes("--change", "1=20-10, moved by Ann", "--vote", "2=22-8");

        Assert.Matches(@"^[^[]*was carried, with 20 for[^[]*was carried, with 22 for and 8 against. It needed two thirds[^[]*$", corrected);
        Assert.Contains("today's rule is “three quarters of those present”", (await Run("meeting", Path(Kept))).Out);
        Assert.Contains("Item 2 has changed. Was: Carried 22-8. Now: Lost 22-8.", (await Run("meeting", Path(Kept), "--recount")).Error);
    }

    [Fact]
    public async Task A_vote_that_is_kept_as_figures_gets_its_result_with_its_rule()
    {
        Assert.Matches(
            @"(?s)21 for and 10 against.*Result: _",
            await Minutes("--members 60 --present 31 --decision amend --for 21 --against 10".Split(' '))
        );
        Assert.Matches(@"was lost[^[]*$", await Minutes("--confirm", "amend=75% of those present", "--confirm", "quorum"));
    }

    [Theory]
    [InlineData("--head-count corrected", "15 of 180 members. No quorum")]
    [InlineData("--change 1", "15 of 180 members. No quorum")]
    [InlineData("--head-count changed", "15 of 18 members. A quorum")]
    public async Task A_head_count_that_would_turn_a_result_marks_it_until_somebody_says_why(string answer, string expected)
    {
        string[] rules = ["--confirm", "quorum=one third of the members", "--confirm", "ordinary"];
        await Minutes([.. rules, .. "--members 18 --present 15 --add Sell --vote 1=12-3".Split(' ')]);

        Assert.Contains("[Not settled: the head count has changed since.]", await Minutes("--members", "180"));
        Assert.Matches($"^[^[]*{expected}[^[]*$", await Minutes(["--members", "180", .. answer.Split(' ')]));
    }

    [Fact]
    public async Task A_corrected_head_count_brings_an_objection_to_a_declared_result()
    {
        string[] rules = ["--confirm", "quorum=one third of the members", "--confirm", "ordinary"];
        await Minutes([.. rules, .. "--members 18 --present 15 --add Sell --vote 1=carried,12-3".Split(' ')]);

        var said = await Run("meeting", Rules, "--record", "--members", "180", "--head-count", "corrected");

        Assert.Contains("Objection:", said.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_list_gives_the_names_and_the_last_meeting_the_place_and_the_officers()
    {
        await Finish();
        var list = Write("door.csv", "Name,Present,Guest\nAnn Lee,yes,\n\"Ray, Bo\",yes,\nCy Fox,apologies,\nDi Orr,no,\nEd Poe,yes,yes");

        var minutes = await Minutes("--on", "2028-04-20", "--list", list);

        Assert.Contains(
            "In the chair: Cy\nPresent: 2 of 4 members, 1 guest.\nAttending: Ann Lee; Ray, Bo\nGuests: Ed Poe\nApologies: Cy Fox\n",
            minutes
        );
    }

    [Fact]
    public async Task A_second_list_replaces_the_first()
    {
        var first = Write("first.csv", "Name,Present,Guest\nAnn Lee,yes,\nCy Fox,apologies,\nDi Orr,no,\nEd Poe,yes,yes");
        var second = Write("second.csv", "Name,Present\nAnn Lee,yes\nCy Fox,yes\nDi Orr,no");
        await Minutes("--list", first);

        Assert.Matches("Present: 2 of 3 members.\nAttending: Ann Lee, Cy Fox\n\n?Signed", await Minutes("--list", second));
    }

    [Theory]
    [InlineData("Ann Lee,yes\nCy Fox,yes")]
    [InlineData("Ann Lee,yes\nCy Fox,yes\nDi Orr,no")]
    public async Task A_list_replaces_no_typed_number(string rows)
    {
        await Minutes("--members", "200", "--proxies", "3");

        var minutes = await Minutes("--list", Write("door.csv", $"Name,Present\n{rows}"));

        Assert.Contains("Present: 2 of 200 members, 3 more by proxy.", minutes);
    }

    [Fact]
    public async Task A_lists_number_does_not_become_a_typed_one_when_people_come_and_go()
    {
        await Minutes("--members", "40", "--list", Door(2));
        await Minutes("--list", Door(3), "--head-count", "changed");

        Assert.Contains("Present: 4 of 40 members.", await Minutes("--list", Door(4), "--head-count", "changed"));

        string Door(int present) =>
            Write(
                $"door{present}.csv",
                $"Name,Present\n{string.Concat("Ann Lee,Bo Chen,Cy Fox,Di Orr".Split(',')[..present].Select(name => $"{name},yes\n"))}"
            );
    }

    [Fact]
    public async Task A_lists_guests_are_not_taken_from_a_typed_head_count()
    {
        await Minutes("--members", "40", "--present", "2");

        var minutes = await Minutes("--list", Write("door.csv", "Name,Present,Guest\nAnn Lee,yes,no\nCy Fox,yes,no\nDi Orr,yes,yes"));

        Assert.Contains("Present: 2 of 40 members", minutes);
    }

    [Fact]
    public async Task A_typed_number_is_still_typed_after_a_list_has_agreed_with_it()
    {
        await Minutes("--members", "3", "--list", Write("first.csv", "Name,Present\nAnn Lee,yes\nCy Fox,no\nDi Orr,no"));
        var second = Write("second.csv", "Name,Present\nAnn Lee,yes\nCy Fox,yes\nDi Orr,no\nEd Poe,no");

        Assert.Contains("Present: 2 of 3 members.", await Minutes("--list", second));
        Assert.Contains("Present: 2 of 4 members.", await Minutes("--list", second, "--members", "4"));
    }

    [Theory]
    [InlineData("Ann Lee\nCy Fox\nDi Orr", "Present: 2 of 3 members.")]
    [InlineData("Ann Lee\nCy Fox", "Present: 2 members.")]
    public async Task A_list_of_those_who_came_takes_its_members_from_a_longer_roll(string roll, string line)
    {
        await Minutes("--list", Write("roll.csv", $"Name\n{roll}"));

        Assert.Contains(line, await Minutes("--list", Write("door.csv", "Name,Present\nAnn Lee,yes\nCy Fox,yes")));
    }

    [Fact]
    public async Task A_list_replaces_no_typed_name_and_says_where_it_differs()
    {
        await Minutes("--names", "Ann Lee and Bo Chen", "--apologies", "Cy Fox, Di Orr");
        var list = Write("door.csv", "Name,Present\nAnn Lee,yes\nCy Fox,yes\nDi Orr,no");

        var said = await Run("meeting", Rules, "--record", "--json", "--list", list);

        Assert.Contains("Attending: Ann Lee and Bo Chen\nApologies: Cy Fox, Di Orr\n", (string)said.Json["minutes"]!);
        Assert.Matches(
            @"(?s)""names"".*Only you have Bo Chen\. Only the list has\s+Cy Fox\..*""apologies"".*Only you have Cy Fox\.",
            said.Error
        );
    }

    [Fact]
    public async Task A_lists_names_do_not_become_typed_ones_when_people_come_and_go()
    {
        await Minutes("--list", Write("first.csv", "Name,Present\nAnn Lee,yes\nCy Fox,no\nDi Orr,no"));
        var second = Write("second.csv", "Name,Present\nAnn Lee,yes\nCy Fox,yes\nDi Orr,no");

        Assert.Contains("Attending: Ann Lee, Cy Fox\n", await Minutes("--list", second, "--head-count", "changed"));
    }

    [Theory]
    [InlineData("3", "Attending (2 are named, and the count was 3): Ann Lee, Cy Fox")]
    [InlineData("2", "Attending: Ann Lee, Cy Fox")]
    [InlineData("1", "Attending (2 are named, and the count was 1): Ann Lee, Cy Fox")]
    public async Task The_minutes_say_so_if_the_names_are_not_those_of_the_head_count(string present, string line)
    {
        await Minutes("--list", Write("door.csv", "Name,Present\nAnn Lee,yes\nCy Fox,yes\nDi Orr,no"));

        Assert.Contains(line, await Minutes("--present", present));
    }

    [Theory]
    [InlineData(3, "", true)]
    [InlineData(3, "--record", true)]
    [InlineData(90, "--record", false)]
    [InlineData(-3, "--record", false)]
    [InlineData(3, "--record --sent 2020-01-01", false)]
    public async Task A_deadline_that_has_passed_gets_a_warning(int daysAhead, string options, bool warns)
    {
        var day = DateText.Iso(new ByLawOptions().Today.AddDays(daysAhead));

        var said = await Run([
            "meeting",
            Rules,
            "--on",
            day,
            "--confirm",
            "notice=14 days",
            .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries),
        ]);

        Assert.Equal(
            (ExitCode.Done, warns),
            (said.Code, said.Error.Contains("Notice of the meeting: the last safe day was", StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData("Bob and Ann and Cy", "Ann 15, Bob 9 and Cy 6")]
    [InlineData("Ann Lee and Bob and Cy", "Ann Lee 15, Bob 9 and Cy 6")]
    [InlineData("Anne and Bbo and Cy", "Anne 15, Bbo 9 and Cy 6")]
    [InlineData("Bob and Cy and Dee", null)]
    [InlineData("Ann and Bob and Dee", null)]
    public async Task Votes_stay_with_the_name(string candidates, string? totals)
    {
        await Minutes([.. Room, "--add", "Elect a Chair: Ann, Bob, Cy", "--vote", "1=Ann 15, Bob 9, Cy 6"]);

        var said = await Run("meeting", Rules, "--json", "--change", $"1=candidates {candidates}");

        Assert.Contains(totals ?? "Give the votes for Dee", totals is null ? said.Error : (string)said.Json["minutes"]!);
    }

    [Theory]
    [InlineData("", "Present: 28 of 60")]
    [InlineData("--head-count changed", "Present: 30 of 60")]
    public async Task An_open_vote_follows_a_new_head_count_unless_people_came_and_went(string why, string expected)
    {
        await Run(["meeting", Rules, .. Room, "--add", "Buy a mower", "--vote", "1=12-12"]);
        await Run(["meeting", Rules, "--record", "--present", "28", .. why.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);

        Assert.Contains(expected, await Minutes("--vote", "1=casting vote for"));
    }

    [Theory]
    [InlineData("Name,Present,Guest\nAnn Lee,yes,\nBo Ray,no,\nCy Fox,yes,yes", true)]
    [InlineData("Member;Attended;Paid\nAnn Lee;x;yes\nBo Ray;;no", true)]
    [InlineData("Name,Present,Budget,Dues\nAnn Lee,yes,yes,no\nBo Ray,yes,no,no", false)]
    [InlineData("Motion,Name,Present,Vote\nBudget,Ann Lee,yes,for\nBudget,Bo Ray,yes,against", false)]
    [InlineData("Motion,For,Against,Absent\nBudget,12,3,2\nDues,7,8,2", false)]
    public void A_list_of_attendance_is_told_from_votes(string text, bool isAttendance) =>
        Assert.Equal(
            isAttendance ? FileKind.Attendance : FileKind.Other,
            FileKinds.Of("a.csv", Encoding.UTF8.GetBytes(text), TestContext.Current.CancellationToken)
        );

    [Fact]
    public async Task A_meeting_is_known_by_its_content_and_hidden_files_are_passed_over()
    {
        var copy = Write("annual.meeting (1).yaml", await Finish());
        File.Delete(Path(Kept));
        Write($"._{Kept}", "\0\u0005\u0016");

        Assert.Equal("Buy a mower", (string?)(await Run(copy, "--json")).Json["agenda"]![0]!["title"]);
        Assert.Contains("Moved by Ann", await Minutes("--vote", "1=moved by Ann"));
    }

    [Theory]
    [InlineData("board.json", """[{"name": "Ada Finch", "appointed by": "Chair"}, {"name": "Bo Wren", "appointed by": "Members"}]""", true)]
    [InlineData("board.html", Listed, true)]
    [InlineData("rules.html", $"<p>The Chair shall preside. The quorum shall be three.</p>{Listed}", false)]
    public void A_list_of_members_is_known_by_its_content(string name, string text, bool isList) =>
        Assert.Equal(
            isList,
            FileKinds.Of(name, Encoding.UTF8.GetBytes(text), TestContext.Current.CancellationToken) == FileKind.ListOfMembers
        );

    [Fact]
    public async Task Two_writers_at_once_lose_no_vote_and_the_lock_of_a_killed_one_stops_neither()
    {
        await Run(["meeting", Rules, .. Room, "--on", "2027-04-20", "--add", "Dig\nSow"]);
        var agenda = Read(Kept);
        for (var trial = 0; trial < SampleCount.Of(50, few: 5); trial++)
        {
            Write(Kept, agenda);
            Write(FileLock.OfMeetings, "");

            var both = await Task.WhenAll(
                Enumerable.Range(1, 2).Select(item => Task.Run(() => Run("meeting", Path(Kept), "--vote", $"{item}=2{item}-3")))
            );

            Assert.All(both, said => Assert.Equal(ExitCode.Done, said.Code));
            Assert.Matches("(?s)Carried 21-3.*Carried 22-3", Read(Kept));
        }
    }

    [Fact]
    public async Task A_file_of_format_2_gives_its_minutes_and_its_objection_under_any_rules()
    {
        Write("rules.md", Rowers.Text("The quorum at a general meeting is 50 members."));

        var said = await Run(Write("old.meeting.yaml", Case("format-2.meeting.yaml")), "--json");

        Assert.Equal(Case("format-2-minutes.txt"), (string?)said.Json["minutes"]);
        Assert.Equal(3, (int)Assert.Single(said.Json["objections"]!.AsArray())!["item"]!);
    }

    [Fact]
    public async Task Only_a_change_alters_a_vote_and_confirming_its_rule_takes_the_mark_away()
    {
        Assert.Contains("Result: ___", await Minutes("--present 30 --decision amend --for 20 --against 10".Split(' ')));
        Assert.Matches(
            @"was carried[^[]*$",
            await Minutes("--present 31 --head-count changed --confirm amend --confirm quorum".Split(' '))
        );
        Assert.Equal(ExitCode.WrongUse, (await Run("meeting", Rules, "--vote", "1=19-11")).Code);
        Assert.Contains("was carried", await Minutes("--change", "1"));
        Assert.Contains("was carried", await Minutes("--confirm", "amend=75% of those present"));
        Assert.Contains("was lost", await Minutes("--change", "1"));
    }

    [Fact]
    public async Task Votes_can_be_typed_and_corrected_in_the_file()
    {
        const string Name = "a.meeting.yaml";
        Write(
            Name,
            "# Ask Bo\nPresent: 30 # by eye\nagenda:\n- motion: Buy a mower\n  for: 20\n  against: 9\n- election: Chair\n  candidates: {Ada: 16, Bo: 14}\n"
                + "- election: Cook\n  candidates: [Al, Di]\n  result: Di elected unopposed\n- motion: Dig\n  result: lost 3-9"
        );
        Assert.Matches(
            "(?s)was carried.*Ada was elected.*Di was elected unopposed.*was lost 3-9",
            await Minutes("--confirm", "quorum", "--confirm", "ordinary", "--confirm", "elect")
        );

        Write(Name, Read(Name).Replace("for: 20", "for: 2", StringComparison.Ordinal));

        Assert.Matches("(?s)was lost, with 2 for.*Ada was elected", await Minutes());
        Assert.Contains("# Ask Bo\n# by eye\n", Read(Name));
    }

    [Theory]
    [InlineData("format: 3", ":1: This file has format 3")]
    [InlineData("agenda:\n- motion: Let plot #3", ":2: A # begins a comment")]
    [InlineData("agenda:\n- motion: Dig\n  agianst: 3", ":3: There is no \"agianst\" here. Did you mean \"against\"?")]
    [InlineData("day: 3/4/2027", ":1: \"day\" takes a day")]
    [InlineData("agenda:\n- motion: Dig\n  for: 20\n  For: 2", ":4: \"for\" is given twice")]
    [InlineData("agenda:\n- election: Chair\n  candidates: [Ada 16, Bo 14]", ":3: Put = before the votes")]
    public async Task A_mistake_in_the_file_is_named_and_the_file_stays(string text, string expected)
    {
        var said = await Run("meeting", Rules, Write("a.meeting.yaml", text));

        Assert.Contains(expected, said.Error);
        Assert.Equal((ExitCode.BadInput, text), (said.Code, Read("a.meeting.yaml")));
    }

    [Fact]
    public async Task A_confirmed_rule_with_two_readings_is_asked_about_where_they_differ()
    {
        var rules = Write(
            "r.md",
            Rowers.Text("The quorum at a general meeting is ten members.", "Questions at a general meeting are decided by simple majority.")
        );
        string[] count = ["meeting", rules, .. "--present 31 --decision ordinary --for 14 --against 14 --abstain 3".Split(' ')];

        Assert.Contains(
            "Which holds? Add --confirm \"ordinary=",
            (await Run([.. count, "--confirm", "ordinary", "--confirm", "quorum"])).Out
        );
        Assert.Contains("The motion was lost", (await AtAKeyboard("2\n", count)).Out);
    }

    [Theory]
    [InlineData("meeting --present 30 --decision ordinary --for 14 --against 14 --confirm ordinary --confirm quorum --members 60", "tied")]
    [InlineData("meeting --present 30 --candidate Ada --confirm quorum", "Ada was elected")]
    [InlineData("minutes", "--add")]
    [InlineData("deadlines --on 2027-04-20", "21 clear days before 20 April 2027 is 29 March 2027")]
    [InlineData("summarise", "apparat meeting")]
    [InlineData("meeting --present 30 --candidate Ada:17", "Put = before the votes")]
    [InlineData(
        "meeting --present 30 --add Adopt-new-rules --vote 1=17-13 --confirm ordinary --confirm amend --confirm quorum --members 60",
        "As an ordinary motion it may have been carried"
    )]
    [InlineData("meeting --add Dig", "not answered yet (clause 3)")]
    [InlineData("meeting --record --on 2027-04-20", "not confirmed]")]
    public async Task A_short_command_gets_its_answer(string line, string expected)
    {
        var words = line.Split(' ');
        var said = await Run([words[0], Rules, .. words[1..]]);

        Assert.Contains(expected, said.Out + said.Error);
    }

    [Theory]
    [InlineData("--chair Zed", "Which meeting?")]
    [InlineData("--add Dig", "Which meeting?")]
    [InlineData("--change 1=200-10", "Nothing was changed")]
    [InlineData("--vote 1=lost", "Nothing was changed")]
    public async Task A_slip_leaves_a_finished_meeting_as_it_was(string options, string expected)
    {
        var before = await Finish();

        Assert.Contains(expected, (await Run(["meeting", Rules, .. options.Split(' ')])).Error);
        Assert.Equal(before, Read(Kept));
    }

    [Fact]
    public async Task A_finished_meeting_is_corrected_by_its_day_and_keeps_its_figures()
    {
        await Finish();

        Assert.Matches("(?s)chair: Zed.*with 20 for", await Minutes("--on 2027-04-20 --chair Zed --change 1=carried".Split(' ')));
    }

    [Fact]
    public async Task No_edit_of_the_file_counts_a_vote_again_in_silence()
    {
        var text = await Finish();
        Write(Kept, text[..text.IndexOf("      check:", StringComparison.Ordinal)] + "    note:\n      Treasurer: all well");
        Assert.Matches("(?s)Treasurer: all well.*was carried", await Minutes("--confirm", "ordinary=75% of those present"));

        Write(Kept, text.Replace("for: 20", "for: 9", StringComparison.Ordinal));
        Assert.Contains("Was: Carried 20-10. Now: Lost 9-10.", (await Run("meeting", Path(Kept))).Error);
    }

    [Fact]
    public async Task A_notice_changes_no_meeting_and_passes_over_a_broken_one()
    {
        var before = await Finish();
        Write("other.meeting.yaml", "day: soon");

        var said = await Run("meeting", Rules, "--on", "2027-04-20", "--place", "Hall", "--notice", Path("n.txt"));

        Assert.Contains("other.meeting.yaml:1", said.Error);
        Assert.Matches("(?s)at Hall.*Buy a mower", Read("n.txt"));
        Assert.Equal(before, Read(Kept));
    }

    [Fact]
    public async Task Attendance_does_not_reach_back_to_an_earlier_vote() =>
        Assert.Contains(
            "Give the number present for item 1 first",
            (await Run("meeting", Rules, "--add", "Amend rule 2\nDig", "--vote", "1=20-10", "--vote", "2=20-5, present 40")).Error
        );

    [Fact]
    public async Task The_winner_of_a_lot_is_not_said_to_have_needed_a_majority()
    {
        var minutes = await Minutes([
            .. Room,
            "--confirm",
            "elect=a majority of the votes cast",
            "--add",
            Election,
            "--vote",
            "1=12 12, Bo by lot",
        ]);

        Assert.Contains("Bo was elected", minutes);
        Assert.DoesNotContain("needed", minutes);
    }

    private async Task<string> Finish()
    {
        await Minutes([.. Room, "--on", "2027-04-20", "--chair", "Cy", "--add", "Buy a mower", "--vote", "1=20-10"]);
        return Read(Kept);
    }

    private string Read(string name) => File.ReadAllText(Path(name));

    private async Task<string> Minutes(params string[] options)
    {
        var said = await Run(["meeting", Rules, "--record", "--json", .. options]);
        Assert.True(said.Code == ExitCode.Done, said.Error + said.Out);
        return (string)said.Json["minutes"]!;
    }
}
