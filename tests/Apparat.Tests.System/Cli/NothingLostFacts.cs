using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>What is finished is never replaced by less, and the answer comes out whatever happens to the files.</summary>
[Trait("Speed", "Slow")]
public sealed class NothingLostFacts : AtTheConsole
{
    [Fact]
    public async Task A_cancelled_explanation_leaves_the_finished_page_in_place()
    {
        var page = Write("board.html", "finished");

        var said = await Run(["explain", Board, "--runs", "400", "--html", page, "--force"], new CancellationToken(canceled: true));

        Assert.Equal(ExitCode.Cancelled, said.Code);
        Assert.NotEmpty(said.Out);
        Assert.Contains("has not changed", said.Error, StringComparison.Ordinal);
        Assert.Equal("finished", await File.ReadAllTextAsync(page));
    }

    [Fact]
    public async Task A_page_leaves_its_usual_name_to_a_file_of_the_user()
    {
        await Run("new", Path("club"));
        Write("club.html", "my own notes");

        Assert.Equal(ExitCode.Done, (await RunApart(".", ["explain", "club", "--runs", "4"])).Code);
        Assert.Equal("my own notes", await File.ReadAllTextAsync(Path("club.html")));
        Assert.Contains("<meta name=\"generator\" content=\"Apparat\"/>", await File.ReadAllTextAsync(Path("club-2.html")));
    }

    [Fact]
    public async Task The_answer_comes_out_though_its_files_cannot_be_written()
    {
        // A file where a folder should be stands in the way of root as well.
        Write("file", "");

        foreach (
            var command in new string[][]
            {
                ["explain", Board, "--runs", "4", "--html", Path("file/a.html")],
                ["compare", Board, "--strike", "B4", "--runs", "4", "--html", Path("file/a.html")],
                ["run", Board, "--runs", "4", "--out", Path("file/a")],
            }
        )
        {
            var said = await Run(command);
            Assert.Equal(ExitCode.WrongUse, said.Code);
            Assert.NotEmpty(said.Out);
            Assert.Contains("could not be written", said.Error, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Of_two_runs_into_one_folder_the_second_is_told()
    {
        var second = default(Exception);
        var runner = new Meanwhile(async () =>
            second = await Xunit.Record.ExceptionAsync(() => Simulate.Run(Order(2), Path("a"), force: true))
        );

        var summary = await Simulate.Run(Order(1), Path("a"), runner: runner);

        Assert.Contains("Another run is writing", Assert.IsType<ResultException>(second).Message, StringComparison.Ordinal);
        Assert.Equal(Path("a"), summary.Folder);
        Assert.Equal(1, (int)JsonNode.Parse(await File.ReadAllTextAsync(Path("a/plan.json")))!["seed"]!);
    }

    [Fact]
    public async Task Results_put_there_while_a_run_was_at_work_stay()
    {
        var runner = new Meanwhile(() =>
        {
            Directory.CreateDirectory(Path("a"));
            Write("a/letter.txt", "dear");
            return Task.CompletedTask;
        });

        var summary = await Simulate.Run(Order(1), Path("a"), runner: runner);

        Assert.Equal(Path("a-2"), summary.Folder);
        Assert.Equal(["letter.txt"], Files(Path("a")).Keys);
        Assert.Equal(ExitCode.Done, (await Run("verify", Path("a-2"))).Code);
    }

    [Fact]
    public async Task A_cancelled_run_never_replaces_results_and_a_finished_one_only_those()
    {
        await Simulate.Run(Order(1), Path("a"));
        Write("a/notes.txt", "mine");
        var before = Files(Path("a"));

        using var stop = new CancellationTokenSource();

        var cancelled = await Simulate.Run(
            Order(2),
            Path("a"),
            force: true,
            runner: new Meanwhile(stop.CancelAsync, after: 1),
            cancel: stop.Token
        );

        Assert.Equal(Path("a-2"), cancelled.Folder);
        Assert.Equal(before, Files(Path("a")));
        await Simulate.Run(Order(2) with { TurnsOf = 0 }, Path("a"), force: true);
        Assert.Equal("mine", await File.ReadAllTextAsync(Path("a/notes.txt")));
        Assert.False(File.Exists(Path("a/turns.csv")));
        Assert.Equal(ExitCode.Done, (await Run("verify", Path("a"))).Code);
    }

    [Theory]
    [InlineData(PosixSignal.SIGKILL)]
    [InlineData(PosixSignal.SIGINT)]
    public async Task A_run_stopped_at_any_moment_leaves_whole_results(PosixSignal signal)
    {
        if (OperatingSystem.IsWindows())
            return;
        await Simulate.Run(Order(1), Path("a"));
        // One moment in each quarter of the time that the command takes.
        foreach (var moment in Enumerable.Range(0, 4).Select(quarter => (400 * quarter) + Random.Shared.Next(400)))
        {
            using var process = Program("exec", "run", Board, "--runs", "300", "--seed", "7", "--out", Path("a"), "--force");
            if (!process.WaitForExit(moment))
                process.Signal(signal);
            await process.WaitForExitAsync();

            Assert.True((await Run("verify", Path("a"))).Code == ExitCode.Done, $"Damaged after {moment} ms.");
            Assert.True((bool)JsonNode.Parse(await File.ReadAllTextAsync(Path("a/provenance.json")))!["is_complete"]!);
        }
        // What the killed ones left is gone with the next that ends.
        await Simulate.Run(Order(1), Path("a"), force: true);
        Assert.Equal(
            ["a"],
            Directory
                .EnumerateFileSystemEntries(Path("."), "a*")
                .Select(System.IO.Path.GetFileName)
                .Where(name => name is not ['a', '-', _])
        );
    }

    [Fact]
    public async Task In_a_read_only_folder_the_answer_comes_out_and_what_was_there_stays()
    {
        if (!OperatingSystem.IsLinux())
            return;
        Write("page.html", "old");
        var mode = File.GetUnixFileMode(Path("."));
        File.SetUnixFileMode(Path("."), UnixFileMode.UserRead | UnixFileMode.UserExecute);
        try
        {
            // Root may write anywhere, unless it gives that up.
            var start = Environment.IsPrivilegedProcess ? "exec setpriv --bounding-set=-dac_override --inh-caps=-dac_override" : "exec";
            await AnswersWithoutFiles(start);
        }
        finally
        {
            File.SetUnixFileMode(Path("."), mode);
        }

        Assert.Equal(["page.html"], Files(Path(".")).Keys);
        Assert.Equal("old", await File.ReadAllTextAsync(Path("page.html")));
    }

    [Fact]
    public async Task On_a_full_disk_the_answer_comes_out_and_what_was_there_stays()
    {
        if (OperatingSystem.IsWindows())
            return;
        await Simulate.Run(Order(1), Path("a"));
        Write("page.html", "old");
        var before = Files(Path("a"));

        // A limit on the size of files stands for the full disk: it needs no rights.
        await AnswersWithoutFiles("trap '' XFSZ; ulimit -f 16; exec");

        Assert.Equal(before, Files(Path("a")));
        Assert.Equal("old", await File.ReadAllTextAsync(Path("page.html")));
        Assert.Empty(Directory.EnumerateFileSystemEntries(Path("."), "*.part"));
    }

    [Theory]
    [InlineData(PosixSignal.SIGINT)]
    [InlineData(PosixSignal.SIGTERM)]
    public async Task A_command_that_does_not_listen_is_stopped_all_the_same(PosixSignal signal)
    {
        if (OperatingSystem.IsWindows())
            return;
        // It waits for a scenario on standard input that never ends.
        using var process = Program("exec", "lint", "-");
        // More than a pipe holds, so that this ends only once the program is reading.
        await process.StandardInput.WriteAsync(new string('\n', 1 << 20));
        process.Signal(signal);

        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(20));
        await process.WaitForExitAsync(patience.Token);

        Assert.Equal(ExitCode.Cancelled, process.ExitCode);
    }

    [Fact]
    public async Task The_store_is_shown_and_cleared_and_touches_nothing_else()
    {
        await Run("compare", Board, "--strike", "B4", "--runs", "4");
        Write("store/mine.txt", "mine");

        Assert.Equal(2, (int)(await Run("store", "--json")).Json["tables"]!);
        Assert.Contains("The limit is 2048 MB", (await Run("store")).Out, StringComparison.Ordinal);
        Assert.Equal(2, (int)(await Run("store", "--clear", "--json")).Json["removed"]!);
        Assert.Equal(["mine.txt"], Files(Path("store")).Keys);
    }

    [Fact]
    public async Task Annotations_name_files_from_the_top_of_the_repository()
    {
        Directory.CreateDirectory(Path("repository/.git"));
        await Run("new", Path("repository/rules"));
        var said = await RunApart(
            "repository/rules",
            ["lint", "scenario.yaml", "--out", "github", "--out", "sarif=a.sarif", "--exit-zero"]
        );

        Assert.All(said.Out.Trim().Split('\n'), line => Assert.Contains(" file=rules/scenario.yaml,", line, StringComparison.Ordinal));
        Assert.Contains(
            "\"uri\": \"rules/scenario.yaml\"",
            await File.ReadAllTextAsync(Path("repository/rules/a.sarif")),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("=1+2", "'=1+2")]
    [InlineData("@anna", "'@anna")]
    [InlineData("-Ivan, junior", "\"'-Ivan, junior\"")]
    [InlineData("-0.5", "-0.5")]
    [InlineData("+3e-7", "+3e-7")]
    [InlineData("Anna \"A\"", "\"Anna \"\"A\"\"\"")]
    public void Text_stays_text_in_a_spreadsheet_and_numbers_stay_numbers(string text, string cell) =>
        Assert.Equal(cell, CsvText.Cell(text));

    [Fact]
    public void Nothing_in_a_file_moves_the_cursor_of_a_terminal() =>
        Assert.Equal("Anna[2J\n\tB", Terminal.Clean("An\u0007na\u001b[2J\r\n\tB\u009b"));

    private async Task AnswersWithoutFiles(string start)
    {
        foreach (
            var command in new string[][]
            {
                ["run", Board, "--runs", "500", "--out", Path("a"), "--force"],
                ["compare", Board, "--strike", "B4", "--runs", "4", "--html", Path("page.html"), "--force"],
            }
        )
        {
            using var process = Program(start, command);
            var answer = await process.StandardOutput.ReadToEndAsync();
            var error = await process.StandardError.ReadToEndAsync();
            await process.WaitForExitAsync();
            Assert.True(process.ExitCode == ExitCode.WrongUse, error);
            Assert.NotEmpty(answer);
            Assert.Contains("could not be written", error, StringComparison.Ordinal);
        }
    }

    private static RunOrder Order(ulong seed) =>
        new()
        {
            Source = ScenarioFile.LoadSource(Board),
            Seed = seed,
            Runs = 20,
            TurnsOf = 2,
        };

    private Process Program(string first, params string[] args)
    {
        var program = OtherPrograms.ApparatDll;
        // Tests started in the background would pass on that Ctrl-C is ignored.
        var listening = OperatingSystem.IsLinux() ? "env --default-signal=INT" : "";
        var start = new ProcessStartInfo("/bin/sh", ["-c", $"{first} {listening} dotnet \"$0\" \"$@\"", program, .. args])
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["APPARAT_STORE"] = Path("store");
        // The runtime would map its code through a file larger than the limit.
        start.Environment["DOTNET_EnableWriteXorExecute"] = "0";
        return Process.Start(start)!;
    }

    /// <summary>Does something else before it plays, or after some batches.</summary>
    private sealed class Meanwhile(Func<Task> act, int after = 0) : IEnsembleRunner
    {
        private int _batches;

        public async Task<Ensemble> Run(EnsemblePlan plan, IProgress<EnsembleProgress>? progress = null, CancellationToken cancel = default)
        {
            if (_batches++ == after)
                await act();
            return await new LocalRunner().Run(plan, progress, cancel);
        }
    }
}
