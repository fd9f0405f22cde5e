namespace Apparat;

/// <summary>Finds weak points in a scenario's rules, without simulating.</summary>
public static class Lint
{
    /// <summary>Everything the rules find in the charter of a scenario.</summary>
    public static LintResult Run(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        return CharterLinter.Lint(Context(scenario));
    }

    /// <summary>Everything the rules find in the charter of a scenario, unless it is stopped.</summary>
    /// <exception cref="OperationCanceledException">It was stopped.</exception>
    public static LintResult Run(Scenario scenario, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        return CharterLinter.Lint(new LintContextFactory(scenario).Of(scenario, cancel));
    }

    /// <summary>The charter of a scenario as rules and searches see it.</summary>
    public static LintContext Context(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        return new LintContextFactory(scenario).Of(scenario, CancellationToken.None);
    }

    /// <summary>Everything the rules find in a file.</summary>
    /// <param name="name">A scenario: a short name, a folder, a file, or - for standard input.</param>
    /// <exception cref="FileNotFoundException">There is no such scenario.</exception>
    /// <exception cref="ScenarioException">It has errors.</exception>
    /// <param name="changes">Changes made first, as for <see cref="ScenarioFile.Change"/>.</param>
    public static LintedCharter File(string name, IReadOnlyCollection<string>? changes = null) =>
        File(name, changes, CancellationToken.None);

    /// <summary>Everything the rules find in a scenario, unless the work is stopped.</summary>
    /// <exception cref="OperationCanceledException">It was stopped.</exception>
    public static LintedCharter File(string name, IReadOnlyCollection<string>? changes, CancellationToken cancel)
    {
        var read = ScenarioFile.Read(name);
        return Of(
            changes is { Count: > 0 } && read.IsUsable
                ? read with
                {
                    Scenario = ScenarioFile.Change(read.Scenario!, changes, [])!.Apply(read.Scenario!),
                }
                : read,
            PathOf(name),
            cancel
        );
    }

    /// <summary>The path by which the places of a scenario are named: from the current folder with forward slashes, the same on every machine.</summary>
    /// <param name="name">A scenario as <see cref="File(string, IReadOnlyCollection{string}?)"/> takes it.</param>
    /// <exception cref="FileNotFoundException">There is no such scenario.</exception>
    public static string PathOf(string name) =>
        ScenarioFile.FromHere(name == ScenarioFile.StandardInput ? "standard-input" : ScenarioFile.Find(name));

    /// <summary>Everything the rules find in what was read.</summary>
    /// <param name="read">What reading gave.</param>
    /// <param name="file">The path by which places are named.</param>
    /// <exception cref="ScenarioException">It has errors.</exception>
    public static LintedCharter Of(ReadResult read, string file) => Of(read, file, CancellationToken.None);

    /// <summary>Everything the rules find in a document, with places in the document itself.</summary>
    /// <param name="draft">The scenario drafted from it.</param>
    /// <param name="file">The path of the document.</param>
    /// <param name="changes">Changes made first, as for <see cref="ScenarioFile.Change"/>.</param>
    /// <param name="cancel">Stops the work.</param>
    public static LintedCharter Document(ScenarioDraft draft, string file, IEnumerable<string> changes, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(draft);
        var source = changes.Any() ? WithoutRows(draft, cancel) : draft.ReviewSource;
        // Without lines no output offers to edit the document as if it were YAML.
        return Of(
            new(ScenarioFile.Amended(draft.Scenario, changes, []), [], ImmutableDictionary<string, ImmutableArray<string>>.Empty, []),
            file,
            cancel,
            source,
            draft.Page.Saved.Versions.Change is { } change
                ?
                [
                    new(
                        LintedCharter.RulesOutOfDate,
                        change == DocumentChange.Unknown ? Severity.Note : Severity.Warning,
                        SourceSpan.Nowhere,
                        $"{change}"
                    ),
                ]
                : []
        );
    }

    private static LintedCharter Of(
        ReadResult read,
        string file,
        CancellationToken cancel,
        ReviewSource? source = null,
        Diagnostic[]? alerts = null
    )
    {
        ArgumentNullException.ThrowIfNull(read);
        if (!read.IsUsable)
            throw new ScenarioException(read);
        var scenario = read.Scenario!;
        source ??= IsImported(scenario.Charter) || !scenario.Unread.IsEmpty ? ReviewSource.Of(scenario.Charter) : null;
        var result = source is null
            ? Run(scenario, cancel)
            : CharterLinter.MeasureLater(new LintContextFactory(scenario).Of(scenario, cancel));
        var charter = new LintedCharter(ScenarioFile.FromHere(file), scenario.Name, result)
        {
            Lines = read.Lines,
            Alerts = [.. DocumentAlerts.Of(scenario), .. alerts ?? []],
            SettingsWithoutEffect = [.. scenario.SettingsWithoutEffect],
            NotPlayed = NotPlayed.In(scenario),
            Scenario = scenario,
            Source = source,
            Chain = source is null ? ScenarioChain.Of(scenario, Context(scenario)) : null,
        };
        return charter.Source is null ? charter : Review.Narrow(charter, cancel);
    }

    // The rows of a document do not follow a change of its scenario. A circle that only they show must not seem cured by it.
    private static ReviewSource WithoutRows(ScenarioDraft draft, CancellationToken cancel)
    {
        var chain = DocumentChain.WithoutFix(draft.Reading, cancel);
        var isOnlyInRows = chain.IsWarning && ScenarioChain.Of(draft.Scenario, Context(draft.Scenario)) is not { IsWarning: true };
        var kept = isOnlyInRows
            ? chain with
            {
                Notes = chain.Notes.Add("This is the document as it stands. Apparat cannot test your changes against these links."),
            }
            : null;
        return draft.ReviewSource.WithFixedChain(kept);
    }

    private static bool IsImported(Charter charter) =>
        charter.Clauses.Any(c => c.Origin is not { Number: null, Heading: "" }) || charter.Organs.Any(o => !o.Assumed.IsEmpty);
}
