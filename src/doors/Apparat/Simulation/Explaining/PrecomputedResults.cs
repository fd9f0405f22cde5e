using System.Text.Json;
using System.Text.Json.Serialization;
using Apparat.Vocabulary;

namespace Apparat;

/// <summary>The results that come with a scenario, so that nobody waits for them. <c>apparat explain --save</c> makes them.</summary>
/// <param name="ResultsVersion">The <see cref="ProgramVersion.Results"/> that made them.</param>
/// <param name="Digest">Of the scenario's files and its fit.</param>
/// <param name="Runs">Of the first comparison.</param>
/// <param name="Versions">How the runs of <see cref="AnswerVariants.Saved"/> ended, by the name of the version.</param>
/// <param name="FirstRuns">The fingerprint of each version's first run.</param>
/// <param name="Report">The tables of the whole study, unread until they are wanted.</param>
internal sealed record PrecomputedResults(
    int ResultsVersion,
    string Digest,
    ulong Seed,
    int Runs,
    SavedOutcomes Versions,
    Dictionary<string, string> FirstRuns,
    JsonElement Report
)
{
    /// <summary>With a recorded start: the number of the unchanged run that is <see cref="ClosestRun">closest to the record</see>.</summary>
    public int? ClosestRun { get; init; }

    /// <summary>How that run stands to the scenes of its case; null if it was picked without any.</summary>
    public SceneSearch? Search { get; init; }

    /// <summary>Why that run was picked, and what it lacks; null if none was.</summary>
    public RunPick? Pick =>
        (ClosestRun, Search) switch
        {
            (null, _) => null,
            (_, null) => new($"from {Figures.Count(Runs)}, as close to the real history.", []),
            ({ } run, { } search) => new(search.InWords(run), search.Departures),
        };

    /// <summary>One vote of that run, or else of the first; null if it has none to follow back.</summary>
    public VoteStory? Vote { get; init; }

    /// <summary>Whether it is just as Apparat made it. Only files without a checksum are read whole and checked by simulating.</summary>
    private bool IsIntact { get; init; }

    public static string PathOf(string name) => Path.ChangeExtension(ScenarioFile.Find(name), ".results.json");

    public static string OutOfDate(string name) => NotUsed(name, "are out of date");

    /// <summary>Simulates the whole study and every version that is saved.</summary>
    /// <param name="file">The scenario's file, beside which its scenes lie.</param>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static async Task<PrecomputedResults> Make(
        string file,
        Scenario scenario,
        FitResult? fit,
        ulong seed,
        int runs,
        Frame frame,
        IEnsembleRunner runner,
        IProgress<EnsembleProgress>? progress,
        CancellationToken cancel
    )
    {
        var scenes = ScenesFile.Beside(file, scenario);
        var (set, sizes) = (new EnsembleSet(), AnswerVariants.SizesOfTheStudy(scenario, new ExplainSizes().For(runs)));
        var answer = await Explain.Answer(Explain.Study(scenario, fit, seed, sizes), set, runner, progress, cancel).ConfigureAwait(false);
        var trials = new AnswerVariants(scenario, fit, seed, sizes);
        var plans = trials.Saved.ToList();
        var versions = await SimulationResults.Simulate(plans, set, runner, progress, cancel).ConfigureAwait(false);
        cancel.ThrowIfCancellationRequested();
        foreach (var name in versions.Keys.Except(trials.Tested.Append(trials.FromTheFirstDay).Select(plan => plan.WorldName)).ToList())
            versions[name] = versions[name].WithMediansOnly();
        (int? closest, SceneSearch? search) = (null, null);
        if (scenario.RealSeats is not null && scenes is not null)
            (closest, search) = Apparat.Runs.ClosestRun.ByScenes(trials.Unchanged, scenes, progress, cancel);
        else if (scenario.RealSeats is not null)
            closest = Apparat.Runs.ClosestRun.Among(trials.Unchanged, cancel);
        return new(
            ProgramVersion.Results,
            DigestOf(scenario, fit),
            seed,
            runs,
            SavedOutcomes.Of(versions),
            plans.ToDictionary(plan => plan.WorldName, plan => set.Rows(First(plan)).Fingerprint.ToString()),
            JsonSerializer.SerializeToElement(ExplanationReport.OfTheRuns(answer, frame), PrecomputedResultsJson.Default.Report)
        )
        {
            IsIntact = true,
            ClosestRun = closest,
            Search = search,
            Vote = FollowedVoteWording.StoryOf(trials.Unchanged, closest ?? 0),
        };
    }

    /// <summary>The file as it is, whatever it was made from; null if there is none, or it is damaged or edited.</summary>
    /// <param name="name">The scenario's file.</param>
    /// <param name="tell">Takes the reason why a file that is there is not used.</param>
    public static PrecomputedResults? Read(string name, Action<string>? tell = null)
    {
        if (name == ScenarioFile.StandardInput || !File.Exists(PathOf(name)))
            return null;
        var bytes = File.ReadAllBytes(PathOf(name));
        var isIntact = JsonChecksum.Matches(bytes);
        if (!isIntact && JsonChecksum.Fails(bytes))
        {
            tell?.Invoke(NotUsed(name, "were changed after Apparat saved them"));
            return null;
        }
        try
        {
            var saved = JsonSerializer.Deserialize(bytes, PrecomputedResultsJson.Default.PrecomputedResults) ?? throw new JsonException();
            if (isIntact)
                return saved with { IsIntact = true };
            // What is damaged must show now, and not halfway through an answer.
            _ = saved.Tables(hasSections: true);
            return saved with { Versions = SavedOutcomes.Of(saved.Versions) };
        }
        catch (JsonException)
        {
            tell?.Invoke(OutOfDate(name));
            return null;
        }
    }

    /// <summary>The results, if they are those of this scenario, fit and program; else null.</summary>
    /// <param name="hasSections">False for an answer that shows no table of the study.</param>
    public async Task<SimulationResults?> For(Scenario scenario, FitResult? fit, bool hasSections, CancellationToken cancel)
    {
        if (Runs < 1)
            return null;
        var trials = ResultsWithOtherTiming.VariantsOf(this, scenario, fit);
        return await Holds(scenario, fit, [trials.Period.With, trials.Period.Without], cancel).ConfigureAwait(false)
            ? new(trials, Versions, Tables(hasSections))
            {
                ToldRun = ClosestRun ?? 0,
                Pick = Pick,
                SavedVote = Vote,
            }
            : null;
    }

    /// <summary>Whether it has the runs of some plans, and they are those of this scenario, fit and program.</summary>
    public async Task<bool> Holds(Scenario scenario, FitResult? fit, EnsemblePlan[] plans, CancellationToken cancel)
    {
        if (!IsMadeFrom(scenario, fit) || !plans.All(plan => Versions.ContainsKey(plan.WorldName)))
            return false;
        // The results version says nothing about the code of somebody's own words.
        if (IsIntact && Words.Of(scenario) == StandardLexicon.Instance)
            return true;
        return await Repeats(scenario, plans, cancel).ConfigureAwait(false);
    }

    /// <summary>Whether every version fits the scenario, and the first run of each plan ends as saved if it is simulated again.</summary>
    public async Task<bool> Repeats(Scenario scenario, IEnumerable<EnsemblePlan> plans, CancellationToken cancel)
    {
        var columns = SupporterColumns.Of(scenario)?.Count ?? 0;
        if (!Versions.Values.All(IsWhole))
            return false;
        var (firstRuns, again) = (plans.Select(First).ToList(), new EnsembleSet());
        var endings = await SimulationResults.Simulate(firstRuns, again, new LocalRunner(), null, cancel).ConfigureAwait(false);
        cancel.ThrowIfCancellationRequested();
        return firstRuns.TrueForAll(IsAsSaved);

        bool IsAsSaved(EnsemblePlan plan) =>
            FirstRuns.GetValueOrDefault(plan.WorldName) == again.Rows(plan).Fingerprint.ToString()
            && Versions.GetValueOrDefault(plan.WorldName)?.Fates.FirstOrDefault() == endings[plan.WorldName].Fates[0];

        bool IsWhole(RunOutcomes version) =>
            version.Support.Length == version.Fates.Length
            && Array.TrueForAll(version.Fates, fates => fates?.Length == scenario.Cast.Contenders.Length)
            && Array.TrueForAll(version.Supporters ?? [], run => SupporterShares.IsWhole(run, columns));
    }

    /// <summary>The saved fit, if these results were made with it from the same files. It was checked then, so its own runs need no repeating.</summary>
    public FitResult? FitOf(Scenario scenario, FitResult? fit) => IsMadeFrom(scenario, fit) ? fit : null;

    public string ToJson() => JsonChecksum.AddTo(JsonSerializer.Serialize(this, PrecomputedResultsJson.Default.PrecomputedResults)) + "\n";

    private Report Tables(bool hasSections)
    {
        if (hasSections)
            return Report.Deserialize(PrecomputedResultsJson.Default.Report) ?? throw new JsonException();
        return new(Report.GetProperty("title").GetString()!, Lines("lead"), [], Lines("colophon"));

        ImmutableArray<string> Lines(string field) => [.. Report.GetProperty(field).EnumerateArray().Select(line => line.GetString()!)];
    }

    private bool IsMadeFrom(Scenario scenario, FitResult? fit) =>
        ResultsVersion == ProgramVersion.Results && Digest == DigestOf(scenario, fit);

    private static string NotUsed(string name, string why) =>
        $"The saved results {why}, and are not used. To renew them: apparat explain {name} --save --force";

    private static string DigestOf(Scenario scenario, FitResult? fit) => (fit?.ApplyTo(scenario) ?? scenario).Digest;

    private static EnsemblePlan First(EnsemblePlan plan) => RunOutcomes.Plan(plan.Scenario, plan.Change, plan.Seed, 0, 1);
}

// The charts keep their rows in tuples, and a share of no runs is not a number.
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    IncludeFields = true,
    IgnoreReadOnlyProperties = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(PrecomputedResults))]
[JsonSerializable(typeof(RunOutcomes))]
[JsonSerializable(typeof(Report))]
internal sealed partial class PrecomputedResultsJson : JsonSerializerContext;
