using Apparat.Cli;

namespace Apparat.Tests;

/// <summary>A meeting is kept in one file, from its agenda to its minutes.</summary>
public sealed class AgendaFacts : AtTheConsole
{
    private const string Election = "Elect a Treasurer: Ada Lee, Bo";
    private const string Kept = "annual-2027-04-20.meeting.yaml";

    private static readonly string[] Room =
        "--members 60 --present 30 --confirm quorum --confirm ordinary --confirm amend --confirm elect".Split(' ');

    private string Rules => field ??= Write("rules.md", Case("rules.md"));

    internal static string Case(string name) => File.ReadAllText($"{Golden.Root}/tests/Cases/meeting/{name}");

    [Fact]
    public async Task Two_commands_lead_from_the_agenda_to_the_minutes()
    {
        (string Item, string Result)[] agenda =
        [
            ("That the minutes of 2026 be approved", "agreed, moved by Ada Lee and seconded by Bo"),
            ("That the accounts be approved", "25-2-3, note: The surplus was £1,200; Bo asked why."),
            ("Amend rule 2: replace “ten” with “twelve”", "20 for, 10 against"),
            ("Let plot #3 to the school", "14-14, casting vote against, present 31"),
            ("That the fee be £30", "22 to 13, postal 4"),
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

        var said = await AtAKeyboard("v||agreed||agreed|".Replace('|', '\n'), "meeting", Path(Kept));

        Assert.Contains("2 of 3 items recorded", said.Error);
        Assert.Equal(1, said.Error.AsSpan().Count("t type another answer"));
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

        var minutes = await Minutes("--members", "35", "--present", "30", "--add", "Amend rule 2", "--vote", "1=28-1-1");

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
            $"1|1||20 April 2027|7pm|Shed|Buy a mower|{Election}||v|Cy|Eve|60|30||Ada, Bo||y|what|25-2|y|Ada|Bo|present 31|15 15|y|2|Kim|9pm|1 March 2027";

        var said = await AtAKeyboard(typed.Replace('|', '\n'), "meeting", Rules);

        Assert.True(File.Exists(Path("annual-2027-04-20-minutes.docx")), said.Error);
        Assert.DoesNotContain("still lack", said.Error);
        Assert.Matches(
            @"(?s)Ada, Bo; from item 2, Kim.*Notice sent: 1 March.*Moved by Ada, seconded by Bo.*carried.*Now present: 31.*by lot\. Bo was elected.*closed at 9pm",
            await Minutes()
        );
    }

    [Theory]
    [InlineData(Election, "Ada 9, Bo 8, none of these 13", "Nobody was elected. The place stays open.")]
    [InlineData("Elect a Chair", "Ada 10, Re-open nominations 20", "Nobody was elected.")]
    [InlineData("Elect a Chair: Ada", "Ada 10, against 20", "Nobody was elected.")]
    [InlineData("Elect a Chair", "Ada 10, Ron 20", "Ron was elected.")]
    [InlineData("Elect 3 trustees: Ada, Bo", "unopposed", "Ada and Bo were elected unopposed. One place stays open.")]
    [InlineData(Election, "15-15, Bo by casting vote", "on a casting vote. Bo was elected.")]
    [InlineData("Buy a mower", "14-14, no casting vote", "was lost")]
    [InlineData("Buy a mower", "agreed, present 9", "Nothing could be decided.")]
    [InlineData("Buy a mower", "12-1, present 9, postal 4, postal=yes", "was carried")]
    [InlineData("Buy a mower", "withdrawn", "This item was withdrawn.")]
    [InlineData("That we buy a new mower for the junior section", "17-13", "was carried")]
    [InlineData("Add a new section 4", "17-13", "was lost")]
    [InlineData("Elect a Chair", "Ada elected", "Ada was elected")]
    [InlineData("Elect a Chair: Flat 3=", "unopposed", "Flat 3 was elected")]
    [InlineData(Election, "12 14, Ada elected, counted by ranked ballot", "Ada Lee was elected")]
    [InlineData("Elect 3 auditors: Di, Ed, Flo, Gus", "Di, Ed and Flo elected, nominated by Bo", "Di, Ed and Flo were elected")]
    [InlineData(Election, "Ada elected, counted by STV, ballots 25", "The 25 ballots were counted by STV")]
    [InlineData(Election, "14 13, abstain 1, spoilt 2", "with 1 abstaining and 2 blank or spoilt")]
    [InlineData("Report", "noted, note: All is well", "All is well.")]
    public async Task A_result_is_recorded_without_invented_figures(string item, string result, string expected) =>
        Assert.Contains(expected, await Minutes([.. Room, "--add", item, "--vote", $"1={result}"]));

    [Theory]
    [InlineData(Election, "unopposed", "2 candidates cannot all be elected")]
    [InlineData(Election, "Ada 16", "Give the votes for Bo")]
    [InlineData(Election, "Adda 16, Bo 14", "\"Adda\" is not one of the candidates")]
    [InlineData(Election, "15 15", "--vote \"1=Bo by lot\"")]
    [InlineData(Election, "16 14, Bo elected", "The figures give another result")]
    [InlineData("Amend rule 2", "19-11, carried", "The figures give another result")]
    [InlineData("Dissolve the Society", "agreed", "Too few are present")]
    [InlineData("Buy a mower", "12-1, present 9, postal 4", "Do postal votes count towards the quorum?")]
    [InlineData("Buy a mower", "25-9", "only 30 took part")]
    [InlineData("Buy a mower", "25-2 or so", "is not understood")]
    [InlineData("Buy a mower", "5-25, carried, counted by the tellers", "The figures give another result")]
    [InlineData("Buy a mower", "2-20, unopposed", "The figures give another result")]
    [InlineData("Buy a mower", "20-2, seconded by Bo present 25", "Put a comma before \"present 25\"")]
    [InlineData(Election, "5 20, Ada elected, counted by the tellers", "Another candidate has more votes")]
    [InlineData(Election, "Ada 16, Lee 3, Bo 10", "a second total")]
    public async Task A_result_that_does_not_hold_together_is_not_recorded(string item, string result, string expected)
    {
        var said = await Run(["meeting", Rules, .. Room, "--add", item, "--vote", $"1={result}"]);

        Assert.NotEqual(ExitCode.Done, said.Code);
        Assert.Contains(expected, said.Out + said.Error);
    }

    [Fact]
    public async Task Only_a_change_alters_a_vote_and_confirming_its_rule_takes_the_mark_away()
    {
        Assert.Contains("[Not confirmed", await Minutes("--present 30 --decision amend --for 20 --against 10".Split(' ')));
        Assert.Matches(@"was carried[^[]*$", await Minutes("--present 31 --confirm amend --confirm quorum".Split(' ')));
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
            "# Ask Bo\nPresent: 30 # by eye\nagenda:\n- motion: Buy a mower\n  for: 20\n  against: 9\n- election: Chair\n  candidates: {Ada: 16, Bo: 14}"
        );
        Assert.Matches("(?s)was carried.*Ada was elected", await Minutes());

        Write(Name, Read(Name).Replace("for: 20", "for: 2", StringComparison.Ordinal));

        Assert.Matches("(?s)was lost, with 2 for.*Ada was elected", await Minutes());
        Assert.Contains("# Ask Bo\n# by eye\n", Read(Name));
    }

    [Theory]
    [InlineData("format: 2", ":1: This file has format 2")]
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
    [InlineData("meeting --present 30 --decision ordinary --for 14 --against 14", "found no clause on ties")]
    [InlineData("meeting --present 30 --candidate Ada", "Ada was elected unopposed")]
    [InlineData("minutes", "--add")]
    [InlineData("deadlines --on 2027-04-20", "29 March 2027")]
    [InlineData("summarise", "apparat meeting")]
    [InlineData("meeting --present 30 --candidate Ada:17", "Put = before the votes")]
    [InlineData("meeting --present 30 --add Amend-rules --vote 1=17-13", "it would be carried")]
    [InlineData("meeting --add Dig", "(clause 3). [not confirmed]")]
    [InlineData("meeting --record --on 2027-04-20", "[not confirmed]")]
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
    [InlineData("--change 1=lost", "Nothing was changed")]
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

        Write(Kept, text.Replace("for: 20", "for: 19", StringComparison.Ordinal));
        Assert.Contains("Was: Carried 20-10. Now: Lost 19-10.", (await Run("meeting", Path(Kept))).Error);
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
            "Item 1: Give the number present",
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
