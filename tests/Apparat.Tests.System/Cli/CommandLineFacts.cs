using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>What holds for every command: help, exit codes, streams, standard input, signals.</summary>
public sealed class CommandLineFacts : AtTheConsole
{
    public static IEnumerable<TheoryDataRow<string>> Ours =>
        new[]
        {
            "run",
            "tell",
            "compare",
            "explain",
            "substitute",
            "decided",
            "responsible",
            "merge",
            "verify",
            "version",
            "reach",
            "control",
        }.Select(c => new TheoryDataRow<string>(c));

    [Theory]
    [MemberData(nameof(Ours))]
    public async Task Help_teaches_by_examples(string command)
    {
        var said = await Run(command, "--help");

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Contains("Examples:\n  apparat ", said.Out, StringComparison.Ordinal);
        Assert.Empty(said.Error);
        if (command is "run" or "compare" or "tell" or "merge" or "verify" or "substitute" or "decided" or "responsible")
            Golden.Holds(said.Out, "tests", "Cases", "cli", $"help-{command}.txt");
    }

    [Fact]
    public async Task Without_a_command_three_things_to_try_are_shown()
    {
        var said = await Run();

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Equal(["explain", "lint", "seats"], said.Out.Split("\n  apparat ").Skip(1).Select(rest => rest.Split(' ', '\n')[0]));
        Assert.Contains("apparat open\n", said.Out, StringComparison.Ordinal);
        Assert.EndsWith("apparat --help\n", said.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_thousands_of_runs_are_a_long_job()
    {
        Assert.True(PortableBuildLauncher.IsLongJob(["run", "board", "--runs", "5000"]));
        Assert.True(PortableBuildLauncher.IsLongJob(["fit", "--runs=60000", "board"]));
        Assert.False(PortableBuildLauncher.IsLongJob(["run", "board", "--seed", "9000", "--runs", "400"]));
        Assert.False(PortableBuildLauncher.IsLongJob(["run", "board", "--runs"]));
    }

    [Fact]
    public async Task Help_fits_one_screen_and_leads_to_the_other_commands()
    {
        var said = await Run("--help");

        Assert.InRange(said.Out.Split('\n').Length, 10, 24);
        Assert.Contains(UsageExamples.Of("apparat"), said.Out, StringComparison.Ordinal);
        Assert.Contains("\n  meeting ", said.Out, StringComparison.Ordinal);
        Assert.EndsWith("apparat --help --all\n", said.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_whole_help_gives_every_command_one_short_line_and_ends_with_the_exit_codes()
    {
        var said = await Run("--help", "--all");

        Assert.Equal(ExitCode.Done, said.Code);
        foreach (var command in AllCommands().Subcommands)
        {
            var line = Assert.Single(said.Out.Split('\n'), l => l.StartsWith($"  {command.Name} ", StringComparison.Ordinal));
            Assert.InRange(line.Length, 30, 80);
        }
        Assert.EndsWith(ExitCode.Table, said.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_option_of_another_command_is_answered_with_that_command() =>
        Assert.Matches("no option --confirm here. It goes with apparat .*rules", (await Run("lint", Board, "--confirm", "amend")).Error);

    [Theory]
    [InlineData("--jsno", "Did you mean --json?")]
    [InlineData("--format", "A file of that name needs -- in front of it.")]
    public async Task An_unknown_option_is_no_file(string option, string repair)
    {
        var said = await Run("lint", Board, option);

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Empty(said.Out);
        Assert.StartsWith($"apparat: There is no option {option}. {repair}\n", said.Error, StringComparison.Ordinal);
        Assert.Contains(option, (await Run("lint", "--", option)).Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--runs", "abc", "a whole number up to 2147483647")]
    [InlineData("--seed", "-1", "a whole number that is not below 0")]
    [InlineData("--until", "narrow", "a number such as 0.05")]
    [InlineData("--until", "0,05", "a number such as 0.05")]
    public async Task A_value_that_is_no_number_is_told_without_the_programs_own_types(string option, string value, string expected)
    {
        var said = await Run("run", Board, "--no-files", option, value);

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.StartsWith($"apparat: {option} takes {expected}, not \"{value}\".\n", said.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("System.", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void What_lies_under_dev_is_there_to_be_written_to_without_force()
    {
        Assert.Equal("/dev/null", NewTerminal().Files.EnsureWritable("/dev/null", force: false));
        var there = Environment.ProcessPath!;
        Assert.Throws<UsageException>(() => _ = NewTerminal().Files.EnsureWritable(there, force: false));
    }

    [Fact]
    public async Task Help_explains_a_command_as_well_as_a_rule()
    {
        var (all, command, rule, neither) = (
            await Run("help"),
            await Run("help", "run"),
            await Run("help", "CAP002"),
            await Run("help", "walk")
        );

        Assert.Equal($"{(await Run("--help")).Out}The codes of the lint rules: apparat help codes\n", all.Out);
        Assert.Contains("\nCAP002 ", (await Run("help", "codes")).Out, StringComparison.Ordinal);
        Assert.Equal((await Run("run", "--help")).Out, command.Out);
        Assert.Equal((ExitCode.Done, ExitCode.Done), (command.Code, rule.Code));
        Assert.Equal(ExitCode.WrongUse, neither.Code);
        Assert.Contains("no command or lint rule called walk", neither.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("help", "CAP001")]
    [InlineData("run", "--help")]
    [InlineData("run", Board, "--runs", "3", "--no-files")]
    [InlineData("words", "elects")]
    [Trait("Speed", "Slow")]
    public async Task Text_keeps_to_the_width_of_a_terminal_and_is_left_alone_off_one(params string[] args)
    {
        var piped = (await Run(args)).Out;
        ScreenWidth = 60;
        var shown = (await Run(args)).Out;

        Assert.Contains(piped.Split('\n'), line => line.Length > 60);
        Assert.DoesNotContain(shown.Split('\n'), line => line.Length > 60 && !line.TrimStart().Contains("  ", StringComparison.Ordinal));
        Assert.Equal(Words(piped), Words(shown));

        // Rules under headings are as long as these.
        static string[] Words(string text) =>
            [
                .. text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
                    .Where(w => w.Trim('-', '=').Length > 0)
                    .Order(StringComparer.Ordinal),
            ];
    }

    [Fact]
    public async Task A_folder_without_a_scenario_is_not_called_missing()
    {
        Directory.CreateDirectory(Path("empty"));

        var said = await Run("check", Path("empty"));

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Equal(
            "apparat: The folder \"DIR/empty\" has no scenario.yaml. If the scenario has another name, give the file itself.\n",
            Plain(said.Error)
        );
    }

    [Fact]
    public async Task A_scenario_without_outcomes_is_told_what_to_add()
    {
        var board = Write(
            "plain.yaml",
            "scenario: Plain\nfrom: 2020-01-01\nuntil: 2020-12-31\norgans:\n  Members: {count: 50}\n  Board: {seats: 3}\nclauses:\n  B1: Members elect Board\n  B2: Board decides policy\n"
        );

        var played = await Run("run", board, "--runs", "3", "--no-files");
        Assert.Equal(ExitCode.Done, played.Code);
        Assert.Contains("this scenario names no outcome for anyone", Plain(played.Out), StringComparison.Ordinal);
        Assert.Contains("This scenario has no contenders, so there is nothing to count.", Plain(played.Out), StringComparison.Ordinal);
        Assert.DoesNotContain("of 100", played.Out, StringComparison.Ordinal);
        var compared = await Run("compare", board, "--strike", "B2", "--runs", "3");
        Assert.Equal(ExitCode.WrongUse, compared.Code);
        Assert.StartsWith("apparat: This scenario has no outcomes", compared.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("run")]
    [InlineData("run", "nowhere/at-all")]
    [InlineData("run", "governance/self-perpetuating-board", "--runs", "0")]
    [InlineData("run", "governance/self-perpetuating-board", "--runs", "many")]
    [InlineData("run", "governance/self-perpetuating-board", "--no-files", "--seed", "-1")]
    [InlineData("run", "governance/self-perpetuating-board", "--no-files", "--threads", "-1")]
    [InlineData("run", "governance/self-perpetuating-board", "--no-files", "--slice", "4/3")]
    [InlineData("run", "governance/self-perpetuating-board", "--no-files", "--slice", "one")]
    [InlineData("run", "governance/self-perpetuating-board", "--no-files", "--runs", "2", "--slice", "3/3")]
    [InlineData("run", "governance/self-perpetuating-board", "--no-files", "--until", "2")]
    [InlineData("run", "governance/self-perpetuating-board", "--no-files", "--until", "0.1", "--slice", "1/2")]
    [InlineData("run", "governance/self-perpetuating-board", "--no-files", "--progress", "loud")]
    [InlineData("run", "governance/self-perpetuating-board", "--no-files", "--frobnicate")]
    [InlineData("run", "governance/self-perpetuating-board", "--no-files", "--design", "nowhere.csv")]
    [InlineData("tell", "governance/self-perpetuating-board", "--run", "-1")]
    [InlineData("merge", "--out", "x")]
    [InlineData("merge", "nowhere")]
    [InlineData("verify", "nowhere")]
    [InlineData("frobnicate")]
    public async Task Wrong_use_is_said_on_standard_error_with_exit_code_2(params string[] args)
    {
        var said = await Run(args);

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.StartsWith("apparat: ", said.Error, StringComparison.Ordinal);
        Assert.Empty(said.Out);
    }

    [Theory]
    [InlineData("run")]
    [InlineData("tell")]
    [InlineData("compare")]
    [InlineData("explain")]
    public async Task A_bad_scenario_is_shown_with_its_place_and_exit_code_3_in_every_format(string command)
    {
        var bad = Write(
            "bad.yaml",
            "scenario: Broken\nfrom: 2020-01-01\nuntil: 2019-01-01\norgans:\n  Board: {seats: 3}\nclauses:\n  B1: Board anoints Board\n"
        );
        string[] args = command == "compare" ? [command, bad, "--strike", "B1"] : [command, bad];
        var text = await Run(args);
        var json = await Run([.. args, "--json"]);

        Assert.Equal(ExitCode.BadInput, text.Code);
        Assert.Equal(ExitCode.BadInput, json.Code);
        Assert.Contains("bad.yaml:7:", text.Error, StringComparison.Ordinal);
        Assert.Empty(text.Out);
    }

    [Theory]
    [InlineData("run", "--runs", "5", "--with", "strike B77", "--no-files")]
    [InlineData("run", "--runs", "5", "--set", "nonsense=1", "--no-files")]
    [InlineData("run", "--runs", "5", "--set", "B1/slate.share=many", "--no-files")]
    [InlineData("tell", "--with", "nonsense")]
    [InlineData("compare", "--strike", "B77")]
    public async Task A_change_that_cannot_be_read_is_bad_input(string command, params string[] rest)
    {
        var said = await Run([command, Board, .. rest]);

        Assert.Equal(ExitCode.BadInput, said.Code);
        Assert.Empty(said.Out);
        Assert.NotEmpty(said.Error);
    }

    [Fact]
    public async Task Versions_are_printed_for_scripts()
    {
        var json = (await Run("version", "--json")).Json;

        Assert.Equal("apparat/version/1", (string)json["schema"]!);
        Assert.Equal(
            (ProgramVersion.Program, ProgramVersion.Model, ProgramVersion.Results),
            ((string)json["program"]!, (string)json["model"]!, (int)json["results_version"]!)
        );
        Assert.Contains(ProgramVersion.Program, (await Run("version")).Out, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Every_answer_for_machines_names_its_schema_and_holds_no_number_that_is_none()
    {
        await Run("run", Board, "--runs", "4", "--slice", "1/1", "--out", Path("a"));
        string[][] commands =
        [
            ["run", Board, "--runs", "4", "--no-files", "--json"],
            ["tell", Board, "--json"],
            ["compare", Board, "--strike", "B4", "--runs", "4", "--on", "rules(Third trustee)", "--json"],
            ["merge", Path("a"), "--out", Path("b"), "--json"],
            ["verify", Path("a"), "--json"],
            ["version", "--json"],
        ];
        foreach (var command in commands)
        {
            var said = await Run(command);
            Assert.Equal(ExitCode.Done, said.Code);
            Assert.StartsWith("apparat/", (string)said.Json["schema"]!, StringComparison.Ordinal);
            Assert.DoesNotContain("NaN", said.Out, StringComparison.Ordinal);
            Assert.DoesNotContain('\r', said.Out);
            Assert.EndsWith("}\n", said.Out, StringComparison.Ordinal);
        }
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task An_explanation_cancelled_is_answered_from_what_is_finished()
    {
        using var cancel = new CancellationTokenSource();
        var worlds = new HashSet<int>();
        var now = new List<string>();
        var said = await Run(
            ["explain", Board, "--runs", "200", "--fresh", "--html", Path("board.html"), "--progress", "json", "--json"],
            cancel.Token,
            line =>
            {
                if (!line.StartsWith('{'))
                    return;
                var told = JsonNode.Parse(line)!;
                if (told["now"] is { } work)
                {
                    now.Add((string)work!);
                    return;
                }
                worlds.Add((int)told["number"]!);
                if (worlds.Count == 3)
                    cancel.Cancel();
            }
        );

        Assert.Equal(ExitCode.Cancelled, said.Code);
        Assert.Equal(["drawing the page"], now);
        Assert.True(worlds.Count >= 3);
        Assert.NotNull(said.Json);
        Assert.True(File.Exists(Path("board.html")));
    }

    [Fact]
    public async Task Cancelled_before_anything_is_finished_there_is_an_answer_without_numbers()
    {
        var now = new CancellationToken(canceled: true);
        var source = ScenarioFile.LoadSource(Board);
        var change = ScenarioFile.Change(source.Scenario, ["strike B4"], [])!;

        var explanation = await Explain.Run(source.Scenario, 1, cancel: now);
        var runs = await Simulate.Run(
            new RunOrder
            {
                Source = source,
                Seed = 1,
                Runs = 5,
            },
            Path("a"),
            cancel: now
        );
        var answer = await Counterfactual.Run(
            source.Scenario,
            null,
            change,
            Counterfactual.About(source.Scenario, null),
            1,
            5,
            new LocalRunner(),
            cancel: now
        );

        Assert.False(explanation.IsComplete);
        Assert.False(answer.IsComplete);
        Assert.False(answer.Difference.Change.IsDefined);
        Assert.False(runs.IsComplete);
        Assert.Equal(0, runs.Runs);
        Assert.False(Directory.Exists(Path("a")));
    }

    [Fact]
    public async Task A_page_that_is_there_is_refused_before_anything_is_played()
    {
        Write("board.html", "mine");

        var said = await Run("explain", Board, "--runs", "1000000", "--html", Path("board.html"));

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Equal("mine", File.ReadAllText(Path("board.html")));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task The_program_reads_a_scenario_from_standard_input_and_is_silent_about_it()
    {
        var yaml = await File.ReadAllTextAsync(ScenarioFile.Find(Board));
        var (code, output, error) = await Process(yaml, null, "run", "-", "--runs", "30", "--seed", "9", "--json", "--out", Path("a"));
        var named = (await Run("run", Board, "--runs", "30", "--seed", "9", "--json", "--no-files")).Json;

        Assert.Equal(ExitCode.Done, code);
        Assert.Equal((string)named["fingerprint"]!, (string)JsonNode.Parse(output)!["fingerprint"]!);
        Assert.DoesNotContain('\u001b', error);
        Assert.Equal(ExitCode.Done, (await Run("verify", Path("a"))).Code);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task The_program_stopped_by_a_signal_keeps_what_is_finished_and_exits_with_130()
    {
        if (OperatingSystem.IsWindows())
            return;
        var (code, _, error) = await Process(
            "",
            PosixSignal.SIGTERM,
            "run",
            Board,
            "--runs",
            "10000000",
            "--progress",
            "json",
            "--out",
            Path("a")
        );

        Assert.Equal(ExitCode.Cancelled, code);
        Assert.Contains("Finished work is kept", error, StringComparison.Ordinal);
        Assert.True(File.ReadLines(Path("a/runs.csv")).Count() > 1);
        Assert.Empty(Directory.EnumerateFileSystemEntries(Path("."), "*.part"));
    }

    // Starts the program on its own; with a signal, sends it as soon as the program tells progress.
    private async Task<(int Code, string Out, string Error)> Process(string input, PosixSignal? signal, params string[] args)
    {
        var start = new ProcessStartInfo("dotnet")
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
            WorkingDirectory = Path("."),
            Environment = { ["APPARAT_STORE"] = Path("store") },
        };
        start.ArgumentList.Add(OtherPrograms.ApparatDll);
        foreach (var arg in args)
            start.ArgumentList.Add(arg);
        using var process = System.Diagnostics.Process.Start(start)!;
        var error = new StringBuilder();
        var told = false;
        process.ErrorDataReceived += (_, e) =>
        {
            error.Append(e.Data).Append('\n');
            if (signal is null || told || e.Data?.Contains("apparat/progress/1", StringComparison.Ordinal) != true)
                return;
            told = true;
            process.Signal(signal.Value);
        };
        process.BeginErrorReadLine();
        await process.StandardInput.WriteAsync(input);
        process.StandardInput.Close();
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return (process.ExitCode, output, error.ToString());
    }
}
