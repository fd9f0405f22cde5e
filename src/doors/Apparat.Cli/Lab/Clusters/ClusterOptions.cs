using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using System.Text.RegularExpressions;

namespace Apparat.Cli;

/// <summary><c>--cluster slurm</c> and the options that go with it.</summary>
internal sealed partial class ClusterOptions(Terminal terminal)
{
    /// <summary>The one option whose values may look like options.</summary>
    public const string Sbatch = "--sbatch";

    // With these options of sbatch, Apparat could not follow its jobs.
    private static readonly string[] Reserved =
    [
        "array",
        "chdir",
        "clusters",
        "error",
        "job-name",
        "output",
        "quiet",
        "test-only",
        "wait",
        "wrap",
    ];

    // A restart may differ in these and still be the same work.
    private static readonly string[] Incidental = ["--threads", "--progress", "--json", "--full", "--force", "--fresh", "--html", "--out"];

    private readonly Option<string?> _cluster = new("--cluster")
    {
        Description = "Simulate on the nodes of a cluster, with --threads cores per task (default 1). The results do not depend on it.",
    };
    private readonly Option<string?> _partition = new("--partition", "-p") { Description = "The Slurm partition.", HelpName = "NAME" };
    private readonly Option<string?> _account = new("--slurm-account", "-A")
    {
        Description = "The Slurm account to charge.",
        HelpName = "NAME",
    };
    private readonly Option<string?> _time = new("--time", "-t")
    {
        Description = "The time limit of each Slurm task, such as 30 (minutes), 2:00:00 or 1-12.",
        HelpName = "TIME",
    };
    private readonly Option<int> _tasks = SharedOptions.AtLeast(
        1,
        SharedOptions.Value<int>(
            "--tasks",
            "N",
            $"The most tasks in a job array; if you leave it out, one per {SlurmRunner.RunsPerTask} runs, up to {SlurmRunner.UsualMostTasks}."
        )
    );
    private readonly Option<string?> _shared = SharedOptions.Text(
        "--shared",
        "DIR",
        "A folder that all nodes share; if you leave it out, the current folder."
    );
    private readonly Option<string[]> _sbatch = new(Sbatch)
    {
        Description = "Another option for sbatch, by its long name, such as mem=1G or qos=short.",
        HelpName = "NAME=VALUE",
    };
    private IEnsembleRunner? _runner;

    private Option[] All => [_cluster, _partition, _account, _time, _tasks, _shared, _sbatch];

    [GeneratedRegex(
        @"^(([0-9]+-)?[0-9]+(:[0-9]+){0,2}|infinite|unlimited)\z",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase,
        1000
    )]
    private static partial Regex TimeLimit { get; }

    /// <summary>Inside the command's action: the cluster if one was asked for, or else this computer.</summary>
    public IEnsembleRunner Runner(int threads) => _runner ?? new LocalRunner(threads);

    /// <summary>Gives a finished command these options, and sees that no job outlives it.</summary>
    public Command AddTo(Command command)
    {
        _cluster.AcceptOnlyFromAmong("slurm");
        command.AddOptions(All);
        var action = (AsynchronousCommandLineAction)command.Action!;
        command.SetAction((parse, cancel) => Run(parse, () => action.InvokeAsync(parse, cancel), cancel));
        return command;
    }

    private async Task<int> Run(ParseResult parse, Func<Task<int>> action, CancellationToken cancel)
    {
        if (parse.GetValue(_cluster) is null)
            return Given(parse).FirstOrDefault(g => All.Contains(g.Option)) is { } stray
                ? throw new UsageException($"{stray.Option.Name} is for a cluster. Add --cluster slurm.")
                : await action();
        var options = ForSbatch(parse);
        var folder = Path.GetFullPath(Path.Combine(parse.GetValue(_shared) ?? ".", NameOfWork(parse)));
        var slurm = new SlurmClient($"apparat-{parse.CommandResult.Command.Name}-{Short(folder)}", options, SlurmClient.Call);
        _runner = RunnerOn(slurm, folder, parse);
        return await ClusterSession.Run(terminal, slurm, folder, action, cancel);
    }

    private SlurmRunner RunnerOn(SlurmClient slurm, string folder, ParseResult parse)
    {
        if (!VocabularyPluginOption.CanLoad)
            throw new UsageException(
                "This is the native program, which cannot send work to a cluster. Use the .NET tool or the single file."
            );
        return new(slurm, folder, NodeTask.Script(parse.GetValue<string[]>("--words") ?? []), SayOverTheBar)
        {
            Tasks = parse.GetValue(_tasks) is > 0 and var tasks ? tasks : null,
        };
    }

    private string[] ForSbatch(ParseResult parse)
    {
        if (parse.GetValue(_time) is { } time && !TimeLimit.IsMatch(time))
            throw new UsageException($"--time takes minutes (30), hours:minutes:seconds (2:00:00) or days-hours (1-12), not \"{time}\".");
        string[] more = [.. (parse.GetValue(_sbatch) ?? []).Select(m => m.TrimStart('-'))];
        // sbatch also accepts the beginning of an option's name.
        if (more.FirstOrDefault(m => Reserved.Any(r => r.StartsWith(m.Split('=')[0], StringComparison.Ordinal))) is { } refused)
            throw new UsageException($"Apparat could not follow its jobs with --sbatch {refused}. Leave it out.");
        if (Environment.GetEnvironmentVariable("SBATCH_CLUSTERS") is { Length: > 0 })
            throw new UsageException("SBATCH_CLUSTERS would send the jobs where squeue does not look. Set SLURM_CLUSTERS instead.");
        (string Name, string? Value)[] named =
        [
            ("cpus-per-task", $"{Math.Max(1, parse.GetValue<int>("--threads"))}"),
            ("partition", parse.GetValue(_partition)),
            ("account", parse.GetValue(_account)),
            ("time", parse.GetValue(_time)),
        ];
        return [.. named.Where(n => n.Value is not null).Select(n => $"--{n.Name}={n.Value}"), .. more.Select(m => $"--{m}")];
    }

    // The same question gets the same folder, which is how a restart finds its results.
    private string NameOfWork(ParseResult parse)
    {
        var arguments = parse.CommandResult.Children.OfType<ArgumentResult>().SelectMany(a => a.Tokens).Select(t => t.Value);
        var options = Given(parse)
            .Where(g => !All.Contains(g.Option) && !Incidental.Contains(g.Option.Name))
            .OrderBy(g => g.Option.Name, StringComparer.Ordinal)
            .SelectMany(g => g.Tokens.Select(t => t.Value).Prepend(g.Option.Name));
        var question = string.Join('\n', [Environment.UserName, Environment.CurrentDirectory, .. arguments, .. options]);
        return $"apparat-{parse.CommandResult.Command.Name}-{Short(question)}";
    }

    private static IEnumerable<OptionResult> Given(ParseResult parse) =>
        parse.CommandResult.Children.OfType<OptionResult>().Where(o => !o.Implicit);

    private static string Short(string text) => Fingerprint.Of(text).ToString()[..12];

    private void SayOverTheBar(string text)
    {
        if (terminal.Moves)
            terminal.Error.Write("\r\u001b[K");
        terminal.Say(text);
    }
}
