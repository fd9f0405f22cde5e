namespace Apparat.Tests.Clusters;

public sealed class SlurmRunnerFacts : IDisposable
{
    private const string Policy = "Job violates accounting/QOS policy (job submit limit, user's size and/or time limits)";
    private const string TimeOut = "Socket timed out on send/recv operation";

    private static readonly EnsemblePlan Plan = EnsemblePlan.Of(ScenarioFile.Load("known-answers/condorcet-jury"), null, 3, 450);
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("apparat-test-");
    private readonly List<string> _said = [];

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task The_plans_of_a_round_share_one_array_and_stored_ones_stay_at_home()
    {
        var (slurm, store) = (new MockSlurm(), Explain.Store(_folder.FullName));
        EnsemblePlan[] plans = [Plan, Plan with { Seed = 4 }, Plan with { Numbers = [] }, Plan with { Seed = 5, Numbers = [3, 9] }];
        store.Keep(await new LocalRunner(1).Run(plans[1]));

        var tables = await new StoringRunner(On(slurm), store).RunAll(plans).ToArrayAsync();

        Assert.Equal((1, 452), (slurm.Arrays.Count, slurm.RunsSaved));
        foreach (var (i, plan) in plans.Index())
            PlainDataFacts.Same(await new LocalRunner(1).Run(plan), tables[i]);
    }

    [Theory]
    [InlineData("MaxArraySize            = 3", 3)]
    [InlineData("MaxArraySize = 100001\nSchedulerParameters = defer,max_array_tasks=2", 2)]
    [InlineData("", 5)]
    public async Task An_array_is_no_larger_than_the_cluster_allows_or_the_work_needs(string config, int tasks)
    {
        var slurm = new MockSlurm { Config = config };

        await Finishes(slurm, tasks: 5000);

        Assert.Equal(tasks, Assert.Single(slurm.Arrays).Tasks);
    }

    [Theory]
    [InlineData("TIMEOUT")]
    [InlineData("PREEMPTED")]
    [InlineData(null)]
    public async Task What_tasks_leave_undone_is_submitted_again(string? state)
    {
        var slurm = new MockSlurm { Fate = (2, state) };

        await Finishes(slurm);

        Assert.Equal(3, slurm.Arrays.Count);
    }

    [Theory]
    [InlineData("TIMEOUT", 0, 1, "--time")]
    [InlineData("OUT_OF_MEMORY", 0, 1, "mem=")]
    [InlineData("FAILED", 0, 1, "--shared")]
    [InlineData("NODE_FAIL", 0, 3, "NODE_FAIL")]
    [InlineData("CANCELLED", 2, 1, "cancelled outside")]
    public async Task A_failure_is_explained_and_a_restart_goes_on_from_there(string state, int batches, int arrays, string advice)
    {
        var slurm = new MockSlurm { Fate = (batches, state) };

        var failure = await Assert.ThrowsAsync<IOException>(() => On(slurm).Run(Plan));

        Assert.Contains(advice, failure.Message, StringComparison.Ordinal);
        Assert.Equal(arrays, slurm.Arrays.Count);
        slurm.Fate = (int.MaxValue, "COMPLETED");
        await Finishes(slurm, tasks: 2);
    }

    [Fact]
    public async Task Results_that_show_a_minute_after_their_job_has_ended_are_waited_for()
    {
        var slurm = new MockSlurm { Fate = (0, "COMPLETED") };
        await On(new MockSlurm()).Run(Plan);
        var bytes = await File.ReadAllBytesAsync(Journal.FullName);
        Journal.Directory!.Delete(recursive: true);
        slurm.Meanwhile = () =>
            File.WriteAllBytes(
                Path.Combine(slurm.Arrays[0].Folder.Location, "0-late.results"),
                slurm.Now.TotalSeconds < 60 ? [.. bytes[..100], .. new byte[bytes.Length - 100]] : bytes
            );

        PlainDataFacts.Same(await new LocalRunner(1).Run(Plan), await On(slurm).Run(Plan));
        Assert.Single(slurm.Arrays);
    }

    [Fact]
    public async Task A_requeued_task_repeats_only_the_batch_that_its_node_was_writing()
    {
        var slurm = new MockSlurm();
        await Finishes(slurm);
        using (var torn = Journal.OpenWrite())
            torn.SetLength(torn.Length - 1);

        var again = await NodeTask.Play(slurm.Arrays[0].Folder, 0, new LocalRunner(1)).ToArrayAsync();

        Assert.Equal(Plan.Numbers[400..], Assert.Single(again).Plan.Numbers);
        await Finishes(slurm);
    }

    [Theory]
    [InlineData(3, 1)]
    [InlineData(4, 2)]
    public async Task A_restart_waits_for_an_earlier_job_only_if_it_does_the_same_work(ulong earlierSeed, int arrays)
    {
        using var killed = new CancellationTokenSource();
        var slurm = new MockSlurm { StartsAt = TimeSpan.FromSeconds(5), Meanwhile = killed.Cancel };
        var nothing = await On(slurm).Run(Plan with { Seed = earlierSeed }, null, killed.Token);

        await Finishes(slurm);

        Assert.Equal((0, false), (nothing.Runs, nothing.IsComplete));
        Assert.Equal(arrays, slurm.Arrays.Count);
    }

    [Fact]
    public async Task An_hour_in_the_queue_survives_a_restart_of_the_controller_and_asks_little_of_it()
    {
        var slurm = new MockSlurm { AnswersAt = TimeSpan.FromMinutes(5), StartsAt = TimeSpan.FromHours(1) };

        await Finishes(slurm);

        Assert.InRange(slurm.Questions, 50, 80);
        Assert.Single(_said, s => s.Contains("Unable to contact", StringComparison.Ordinal));
        Assert.Single(_said, s => s.Contains("PartitionDown", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData($"QOSMaxSubmitJobPerUserLimit\n{Policy}")]
    [InlineData($"AssocGrpSubmitJobsLimit\n{Policy}")]
    [InlineData(Policy)]
    [InlineData("Resource temporarily unavailable")]
    [InlineData("MaxJobCount limit reached")]
    public async Task A_limit_on_jobs_is_met_with_fewer_tasks(string message)
    {
        var slurm = new MockSlurm { Refusal = tasks => tasks > 2 ? message : null };

        await Finishes(slurm, tasks: 5);

        Assert.Equal(2, Assert.Single(slurm.Arrays).Tasks);
        Assert.Single(_said, s => s.Contains("--tasks", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_controller_that_limits_the_rate_of_requests_is_asked_again()
    {
        var slurm = new MockSlurm();
        slurm.Refusal = _ => slurm.Now.TotalMinutes < 1 ? "Rate limit exceeded, please retry momentarily" : null;

        await Finishes(slurm, tasks: 5);

        Assert.Equal(5, Assert.Single(slurm.Arrays).Tasks);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task After_a_time_out_a_job_is_submitted_again_only_if_it_has_not_arrived(bool arrives)
    {
        var slurm = new MockSlurm { LosesOnlyAnswers = arrives };
        slurm.Refusal = _ => slurm.Now.TotalMinutes < 5 ? TimeOut : null;

        await Finishes(slurm);

        Assert.Single(slurm.Arrays);
        Assert.Single(_said, s => s.Contains(TimeOut, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData($"AssocMaxSubmitJobLimit\n{Policy}", "another partition or account.", 0)]
    [InlineData($"QOSMaxWallDurationPerJobLimit\n{Policy}", Policy, 0)]
    [InlineData(TimeOut, TimeOut, 15)]
    public async Task A_refusal_that_nothing_mends_ends_the_command(string message, string ending, int minutes)
    {
        var slurm = new MockSlurm { Refusal = _ => message };

        var failure = await Assert.ThrowsAsync<IOException>(() => On(slurm, tasks: 5).Run(Plan));

        Assert.EndsWith(ending, failure.Message, StringComparison.Ordinal);
        Assert.Equal(minutes, (int)slurm.Now.TotalMinutes);
    }

    [Theory]
    [InlineData("REQUEUE_HOLD", "JobHeldAdmin", true)]
    [InlineData("PENDING", "launch failed requeued held", true)]
    [InlineData("SPECIAL_EXIT", "None", true)]
    [InlineData("SUSPENDED", "None", false)]
    public async Task A_task_that_gets_nowhere_is_named_once_with_its_state_and_reason(string state, string reason, bool isHeld)
    {
        await Finishes(new MockSlurm { Waiting = $"{state}|{reason}", StartsAt = TimeSpan.FromMinutes(5) });

        var told = Assert.Single(_said, s => s.Contains($"({state}). Slurm's reason: {reason}.", StringComparison.Ordinal));
        Assert.Equal(isHeld, told.EndsWith("scontrol release 1", StringComparison.Ordinal));
    }

    private FileInfo Journal => _folder.GetFiles("*.results", SearchOption.AllDirectories).Single();

    private SlurmRunner On(MockSlurm slurm, int? tasks = null) =>
        new(new SlurmClient("test", [], slurm.Call), _folder.FullName, "", _said.Add) { Tasks = tasks, Time = slurm };

    /// <summary>The table is that of one machine, and no run was simulated twice.</summary>
    private async Task Finishes(MockSlurm slurm, int? tasks = null)
    {
        PlainDataFacts.Same(await new LocalRunner(1).Run(Plan), await On(slurm, tasks).Run(Plan));
        Assert.Equal(Plan.Numbers.Length, slurm.RunsSaved);
    }
}
