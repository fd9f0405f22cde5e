namespace Apparat;

/// <summary>What <see cref="Lint"/> is asked to check.</summary>
/// <param name="File">A scenario as <see cref="ScenarioFile.Find"/> takes it, or the path of a document.</param>
/// <param name="Draft">The scenario that was drafted from the document; null if the file is a scenario.</param>
internal sealed record LintRequest(string File, ScenarioDraft? Draft = null)
{
    /// <summary>Changes to make first, as for <see cref="ScenarioFile.Change"/>.</summary>
    public IReadOnlyCollection<string> Changes { get; init; } = [];
}

/// <summary>Finds weak points in the rules of a scenario or a document, without simulating.</summary>
public static class Lint
{
    /// <summary>Everything the rules find in the charter of a scenario, unless it is stopped.</summary>
    /// <exception cref="OperationCanceledException">It was stopped.</exception>
    public static LintResult Run(Scenario scenario, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        return CharterLinter.Lint(new LintContextFactory(scenario).Of(scenario, cancel));
    }

    /// <summary>The charter of a scenario as rules and searches see it.</summary>
    internal static LintContext Context(Scenario scenario) => new LintContextFactory(scenario).Of(scenario, CancellationToken.None);

    /// <summary>All that is found in a scenario or a document, as every door reports it. A document also gets its review, without motions.</summary>
    /// <exception cref="FileNotFoundException">There is no such scenario.</exception>
    /// <exception cref="ScenarioException">It has errors.</exception>
    internal static LintedCharter Run(LintRequest request, CancellationToken cancel = default)
    {
        if (request.Draft is { } draft)
            return OfDocument(draft, request, cancel);
        var read = ScenarioFile.Read(request.File);
        if (read.IsUsable && request.Changes.Count > 0)
            read = read with { Scenario = ScenarioFile.Change(read.Scenario!, request.Changes, [])!.Apply(read.Scenario!) };
        return Of(read, PathOf(request.File), cancel: cancel);
    }

    /// <summary>The path by which the places of a scenario are named: from the current folder with forward slashes, the same on every machine.</summary>
    /// <param name="name">A scenario as <see cref="ScenarioFile.Find"/> takes it.</param>
    /// <exception cref="FileNotFoundException">There is no such scenario.</exception>
    internal static string PathOf(string name) =>
        ScenarioFile.FromHere(name == ScenarioFile.StandardInput ? "standard-input" : ScenarioFile.Find(name));

    private static LintedCharter OfDocument(ScenarioDraft draft, LintRequest request, CancellationToken cancel)
    {
        var source = request.Changes.Count > 0 ? WithoutRows(draft, cancel) : draft.ReviewSource;
        var scenario = ScenarioFile.Amended(draft.Scenario, request.Changes, []);
        // Without lines no output offers to edit the document as if it were YAML.
        var read = new ReadResult(scenario, [], ImmutableDictionary<string, ImmutableArray<string>>.Empty, []);
        return Of(read, request.File, source, [.. AlertsOnAnswers(draft)], cancel);
    }

    private static IEnumerable<Diagnostic> AlertsOnAnswers(ScenarioDraft draft)
    {
        if (draft.Page.Saved.Versions.Change is not { } change)
            yield break;
        var severity = change == DocumentChange.Unknown ? Severity.Note : Severity.Warning;
        yield return new(LintedCharter.RulesOutOfDate, severity, SourceSpan.Nowhere, $"{change}");
    }

    /// <summary>All that is found in a scenario that was read. Its places are named by <paramref name="file"/>.</summary>
    internal static LintedCharter Of(
        ReadResult read,
        string file,
        ReviewSource? source = null,
        Diagnostic[]? alerts = null,
        CancellationToken cancel = default
    )
    {
        if (!read.IsUsable)
            throw new ScenarioException(read);
        var scenario = read.Scenario!;
        source ??= IsImported(scenario.Charter) || !scenario.Unread.IsEmpty ? ReviewSource.Of(scenario.Charter) : null;
        var result = source switch
        {
            null => Run(scenario, cancel),
            { Document: null } => CharterLinter.Measure(new LintContextFactory(scenario).Of(scenario, cancel)),
            _ => new([], scenario.Charter.Coverage, new(Size: null, [], IsExact: false, AtLeast: 0, States: 0), Seats: 0, []),
        };
        var charter = new LintedCharter(ScenarioFile.FromHere(file), scenario.Name, result)
        {
            Lines = read.Lines,
            Alerts = [.. DocumentAlerts.Of(scenario), .. alerts ?? []],
            SettingsWithoutEffect = [.. RetiredParameters.NoticesFor(scenario)],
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
