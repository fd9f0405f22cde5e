using System.CommandLine.Parsing;

namespace Apparat.Tests;

/// <summary>No command replaces an input, or a file that Apparat did not make, unless <c>--force</c> says so.</summary>
public sealed class OutputFileFacts : AtTheConsole
{
    private const string Mine = "Minutes of the meeting\n";
    private const string Party = "history/bolshevik-party";

    // A command for each option that names an output; that option comes last. RULES is a document, and KEPT the folder of released files.
    private static readonly string[] Writers =
    [
        $"amend {Board} --out",
        $"cards {Party} --for-site",
        $"cards {Party} --html",
        $"cards {Party} --out",
        $"claims {Party} --new",
        $"compare {Board} --strike B4 --runs 2 --html",
        $"decided {Board} --runs 2 --html",
        $"explain {Board} --html",
        $"explain {Board} --bibtex",
        $"explain {Board} --figures",
        $"explain {Board} --latex",
        $"explain {Board} --markdown",
        $"explain {Board} --pdf",
        $"explain {Board} --shares",
        "fit history/cpsu-1953 --until 1956-03-01 --html",
        "forecast governance/federal-reserve-board/1953 --html",
        "import RULES --out",
        $"lint {Board} --exit-zero --html",
        $"lint {Board} --exit-zero --out",
        $"lint {Board} --write-baseline",
        "lint RULES --exit-zero --motions",
        "meeting RULES --on 2027-04-20 --calendar",
        "meeting RULES --on 2027-04-20 --notice",
        "meeting RULES --present 20 --decision ordinary --for 15 --against 5 --minutes",
        "meeting RULES --sheet",
        "merge KEPT/part1 KEPT/part2 --out",
        "recount KEPT/votes --html",
        "recount KEPT/votes --write-matrix",
        "recount KEPT/votes --write-members",
        $"robustness {Party} --html",
        "seats seats/sailing-club --on 2027-01-04 --calendar",
        "seats seats/sailing-club --on 2027-01-04 --html",
        "seats seats/sailing-club --on 2027-01-04 --svg",
        "rules RULES --html",
        $"run {Board} --runs 2 --out",
        $"sensitivity {Board} --html",
        $"substitute {Board} --html",
        $"tell {Board} --html",
    ];

    private static readonly string[] Inputs =
    [
        "--account",
        "--answers",
        "--baseline",
        "--claims",
        "--design",
        "--essay",
        "--list",
        "--leaders",
        "--members",
        "--observed",
        "--reply",
        "--table",
        "--votes",
        "--words",
        // Each visit to a cluster makes a folder of its own in there.
        "--shared",
    ];

    public static TheoryData<string> Commands => [.. Writers];

    private static IEnumerable<(string Name, string Option, bool IsFolder)> OptionsWithPaths =>
        from command in AllCommands().Subcommands
        from option in command.Options
        where option.HelpName is "FILE" or "FORM[=FILE]" or "DIR" or "FOLDER"
        select (command.Name, option.Name, option.HelpName is "DIR" or "FOLDER");

    [Fact]
    public void Every_option_that_names_a_path_is_an_input_or_is_tested_here() =>
        Assert.Equal(
            OptionsWithPaths.Where(o => !Inputs.Contains(o.Option)).Select(o => $"{o.Name} {o.Option}").Order(StringComparer.Ordinal),
            Writers.Select(command => $"{command.Split(' ')[0]} {command.Split(' ')[^1]}").Order(StringComparer.Ordinal)
        );

    [Theory]
    [MemberData(nameof(Commands))]
    public async Task A_file_of_the_user_is_left_as_it_is(string command)
    {
        var rules = Write("by-laws.md", Rowers.Text("The Board may amend these by-laws by a majority vote."));
        var args = CommandLineParser
            .SplitCommandLine(command)
            .Select(word => word.Replace("RULES", rules).Replace("KEPT", OnReleasedFiles.Kept("files")))
            .ToArray();
        Directory.CreateDirectory(Path("mine"));
        string[] files = [Write("mine/scenario.yaml", Mine), Write("mine/figures.pdf", Mine), Write("mine/runs.csv", Mine)];
        var target = OptionsWithPaths.Contains((args[0], args[^1], true)) ? Path("mine") : files[0];

        var said = await Run([.. args, (args[0], args[^1]) is ("lint", "--out") ? $"text={target}" : target]);

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Matches("already (exists|has|holds)|contains other files", said.Error);
        Assert.Equal([Mine, Mine, Mine], Directory.GetFileSystemEntries(Path("mine")).Select(File.ReadAllText));
    }

    [Fact]
    public async Task The_document_that_is_checked_is_replaced_only_by_force()
    {
        var file = Write("by-laws.md", Rowers.Text());
        File.CreateSymbolicLink(Path("link.md"), "by-laws.md");

        foreach (var name in new[] { file, Path("link.md") })
        {
            var said = await Run("lint", file, "--out", $"markdown={name}");
            Assert.Equal((ExitCode.WrongUse, Rowers.Text()), (said.Code, await File.ReadAllTextAsync(file)));
            Assert.Contains("is what this command reads", said.Error, StringComparison.Ordinal);
        }
        await Run("lint", file, "--out", $"markdown={file}", "--force");
        Assert.StartsWith("## By-laws", await File.ReadAllTextAsync(file), StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_that_turns_up_while_the_disk_is_busy_is_kept()
    {
        bool OtherWriterIsQuicker() => !File.Exists(Write("report.txt", Mine));

        Assert.Throws<IOException>(() => WholeFile.Write(Path("report.txt"), "Report", OtherWriterIsQuicker));
        Assert.Equal(Mine, File.ReadAllText(Path("report.txt")));
    }

    [Fact]
    public async Task Of_many_writers_at_once_one_saves_its_report_and_the_others_are_refused()
    {
        using var start = new Barrier(8);
        var folder = Path("new");
        bool Saves(int writer)
        {
            var files = NewTerminal().Files;
            files.Protect(AllCommands().Parse(["lint", $"rules-{writer}.txt"]));
            start.SignalAndWait(TestContext.Current.CancellationToken);
            return Xunit.Record.Exception(() => files.WriteReport($"{folder}/report.txt", $"Report {writer}\n", "text", force: false))
                is null;
        }

        var saved = await Task.WhenAll(
            Enumerable
                .Range(0, start.ParticipantCount)
                .Select(writer =>
                    Task.Factory.StartNew(
                        () => Saves(writer),
                        TestContext.Current.CancellationToken,
                        TaskCreationOptions.LongRunning,
                        TaskScheduler.Default
                    )
                )
        );

        var winner = Assert.Single(saved.Index(), writer => writer.Item).Index;
        var report = await File.ReadAllTextAsync(Assert.Single(Directory.GetFiles(folder)));
        Assert.StartsWith($"Report {winner}\n", report, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Saved_results_replace_no_file_of_the_user()
    {
        await Run("new", Path("club"));
        var file = Write("club/scenario.results.json", Mine);

        var said = await Run("explain", Path("club"), "--save", "--html", Path("page.html"));

        Assert.Equal((ExitCode.WrongUse, Mine), (said.Code, await File.ReadAllTextAsync(file)));
    }

    [Theory]
    [InlineData("text", "REPORT\nWe should discuss this.\n")]
    [InlineData("text", "REPORT  We should discuss this.\n")]
    [InlineData("text", "ABC123 Rowing Club\nThis is not legal advice.\n")]
    [InlineData("text", "Minutes\nApparat found three things.\nThis is not legal advice.\n")]
    [InlineData("markdown", "# Minutes\n\nREPORT")]
    [InlineData("markdown", "## Minutes\n\nThe Board met. This is not legal advice.\n")]
    [InlineData("junit", "<?xml version=\"1.0\"?>\n<testsuites>\n<testsuite name=\"a\">\n<testcase classname=\"a\" name=\"adds\"/>")]
    public async Task A_report_with_the_users_own_words_or_from_another_program_stays(string form, string text)
    {
        var file = Write("report", text.Replace("REPORT", (await Run("lint", Board, "--out", form)).Out));

        Assert.Equal(ExitCode.WrongUse, (await Run("lint", Board, "--out", $"{form}={file}")).Code);
    }

    [Fact]
    public async Task A_pipe_and_a_device_are_written_to()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no such files.");
        await OtherPrograms.Run(new("mkfifo", [Path("pipe")]));
        var reader = OtherPrograms.Run(new("cat", [Path("pipe")]));
        File.CreateSymbolicLink(Path("nowhere"), "/dev/null");
        Assert.True(WholeFile.IsDevice(Path("nowhere")));
        Assert.False(WholeFile.IsDevice("/dev/shm/by-laws.md"));

        var said = await Run("lint", Board, "--exit-zero", "--out", $"badge={Path("pipe")}", "--out", "json=/dev/null");

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.StartsWith("{\"schemaVersion\"", (await reader).Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("results.lock")]
    [InlineData("results.part/notes.txt")]
    [InlineData("results.whole/notes.txt")]
    public async Task What_is_named_like_the_work_files_of_a_run_stays(string name)
    {
        Directory.CreateDirectory(System.IO.Path.GetDirectoryName(Path(name))!);
        var file = Write(name, Mine);

        Assert.Equal(ExitCode.WrongUse, (await Run("run", Board, "--runs", "2", "--out", Path("results"))).Code);
        Assert.Equal(Mine, await File.ReadAllTextAsync(file));
    }

    [Fact]
    public void The_site_replaces_no_file_of_another_site()
    {
        var file = Write("apparat.css", Mine);
        var site = new SiteFiles(new Dictionary<string, byte[]> { [SiteFiles.FirstPage] = [], ["apparat.css"] = [] });

        Assert.Throws<OpenQuestionException>(() => site.WriteTo(NewTerminal(), Path("."), force: false));
        Assert.Equal(Mine, File.ReadAllText(file));
    }
}
