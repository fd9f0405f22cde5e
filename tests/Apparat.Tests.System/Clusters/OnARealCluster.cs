using Apparat.Tests.Fitting;

namespace Apparat.Tests.Clusters;

/// <summary>The program as users start it, against Slurm's own daemons.</summary>
[Trait("Speed", "Slow")]
public sealed class OnARealCluster : IClassFixture<TestCluster>, IDisposable
{
    private const string Jury = "known-answers/condorcet-jury";
    private static readonly string[] Slurm = ["--cluster", "slurm"];
    private static readonly string[] ShortRun = ["run", Jury, "--runs", "400", "--no-files", .. Slurm];
    private static readonly string[] Program = ["dotnet", typeof(CommandLineRunner).Assembly.Location];
    private readonly TestCluster _cluster;
    private readonly DirectoryInfo _folder;

    public OnARealCluster(TestCluster cluster)
    {
        OtherPrograms.Require(cluster.Obstacle is null, cluster.Obstacle ?? "");
        (_cluster, _folder) = (cluster, Directory.CreateTempSubdirectory("apparat's 100%a "));
    }

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_dead_node_and_a_killed_submitter_change_no_byte_and_cost_no_second_job()
    {
        string[] run = ["run", Jury, "--runs", "600", "--turns", "0"];
        string[] onCluster = [.. run, .. Slurm, "--out", "cluster", "--tasks", "2", "--sbatch", "exclude=n[3-4]"];
        await _cluster.Until("sinfo -h -n n[1-2] -o %t", "idle");
        _cluster.Stall("n1");
        _cluster.Stall("n2");
        var first = Apparat(onCluster);
        await _cluster.Until("squeue -h -r -t running | wc -l", "2");
        _cluster.Release("n2");
        await _cluster.Until("squeue -h -r -o %T:%N", "RUNNING:n1");

        var twin = await Apparat(onCluster).End;
        await _cluster.Shell($"kill -KILL {first.Id}");
        await first.End;
        var second = Apparat(onCluster);
        await _cluster.Kill("n1");
        var said = await second.End;

        Assert.Contains("already running", twin.Error, StringComparison.Ordinal);
        Assert.True(said.Code == ExitCode.Done, said.Error);
        Assert.DoesNotContain("Submitted", said.Error, StringComparison.Ordinal);
        Assert.Contains("Restarts=1", await _cluster.Shell("scontrol show job"), StringComparison.Ordinal);
        await Apparat([.. run, "--out", "alone"]).End;
        AtTheConsole.Same(Path.Combine(_folder.FullName, "alone"), Path.Combine(_folder.FullName, "cluster"));
    }

    [Fact]
    public Task A_case_with_a_recorded_start_has_the_fingerprint_of_one_machine() =>
        AsOnOneMachine("run", "history/bolshevik-party", "--runs", "10", "--no-files");

    [Fact]
    public async Task A_fit_and_an_explanation_that_uses_it_are_those_of_one_machine()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder.FullName, "ten.yaml"), TenSeats.Text);

        await AsOnOneMachine("fit", "ten.yaml", "--until", TenSeats.Until, "--runs", "2000", "--save", "--force");
        await AsOnOneMachine("explain", "ten.yaml", "--runs", "10");

        Assert.Single(_folder.GetFiles("ten.fit.json"));
    }

    [Fact]
    public async Task Slurm_gets_the_options_and_Ctrl_C_cancels_the_job()
    {
        var program = Apparat(["run", Jury, "--no-files", .. Slurm, "-p", "main", "-A", "history", "-t", "1:30:00", "--sbatch", "--hold"]);
        await _cluster.Until("squeue -h -t pending -o '%P %a %l'", "main history 1:30:00");

        await _cluster.Shell($"kill -INT {program.Id}");

        Assert.Equal(ExitCode.Cancelled, (await program.End).Code);
        Assert.Equal("", await _cluster.Shell("squeue -h -t pending"));
    }

    [Fact]
    public async Task A_limit_on_jobs_is_met_with_fewer_tasks()
    {
        var said = await Apparat([.. ShortRun, "--tasks", "4", "--sbatch", "comment=limited"]).End;

        Assert.True(said.Code == ExitCode.Done, said.Error);
        Assert.Contains("400 runs in 2 tasks", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_job_that_arrives_after_sbatch_has_timed_out_is_found_and_not_submitted_twice()
    {
        var said = await _cluster
            .Start(_folder.FullName, ["env", _cluster.Impatient, .. Program, .. ShortRun, "--sbatch", "comment=slow"])
            .End;

        Assert.True(said.Code == ExitCode.Done, said.Error);
        Assert.Contains("Socket timed out", said.Error, StringComparison.Ordinal);
        Assert.Equal("1", await _cluster.Shell("squeue -h -t all -o %k | grep -c slow"));
    }

    [Fact]
    public async Task A_held_task_is_named_with_the_command_that_releases_it()
    {
        _cluster.Stall("n4");
        var program = _cluster.Start(
            _folder.FullName,
            ["sh", "-c", "exec \"$@\" 2>said", "sh", .. Program, .. ShortRun, "--sbatch", "nodelist=n4"]
        );
        await _cluster.Until("squeue -h -t running -o %N", "n4");
        await _cluster.Shell("scontrol requeuehold state=SpecialExit $(squeue -h -t running -o %i)");
        var advice = $"grep -o 'SPECIAL_EXIT.*scontrol release.*' \"{_folder.FullName}/said\"";
        await _cluster.Until($"{advice} | wc -l", "1");
        _cluster.Release("n4");

        await _cluster.Shell((await _cluster.Shell(advice)).Split(": ")[^1]);

        Assert.Equal(ExitCode.Done, (await program.End).Code);
    }

    [Theory]
    [InlineData("--cluster slurm --partition none", "partition")]
    [InlineData("--cluster slurm --time 2h", "days-hours")]
    [InlineData("--cluster slurm --sbatch job=mine", "could not follow")]
    [InlineData("--partition main", "Add --cluster slurm")]
    public async Task A_wrong_option_is_explained_and_leaves_nothing_behind(string options, string advice)
    {
        var said = await Apparat(["run", Jury, "--no-files", .. options.Split(' ')]).End;

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Contains(advice, said.Error, StringComparison.Ordinal);
        Assert.Empty(_folder.GetFileSystemInfos());
    }

    private async Task AsOnOneMachine(params string[] command)
    {
        var said = await Apparat([.. command, "--json", .. Slurm, "--progress", "json"]).End;
        // Only a study keeps its runs in the store.
        var alone = await Apparat(command is ["run", ..] ? [.. command, "--json"] : [.. command, "--json", "--fresh"]).End;

        Assert.True(said.Code == alone.Code, said.Error);
        Assert.Equal(alone.Out, said.Out);
        Assert.Contains("Submitted Slurm job", said.Error, StringComparison.Ordinal);
        Assert.Contains("apparat/progress/1", said.Error, StringComparison.Ordinal);
        Assert.Empty(_folder.GetDirectories("apparat-*"));
    }

    private (int Id, Task<Said> End) Apparat(string[] arguments) => _cluster.Start(_folder.FullName, [.. Program, .. arguments]);
}
