namespace Apparat;

/// <summary>An <c>apparat.yaml</c>: it holds for the scenarios of its folder and of those below that have none of their own.</summary>
internal sealed class LintSettingsFile
{
    private readonly string _folder;
    private readonly LintSettings _settings;
    private readonly ReadResult _read;

    private LintSettingsFile(string path, LintSettings settings, ReadResult read) =>
        (Path, _folder, _settings, _read) = (path, System.IO.Path.GetDirectoryName(path)!, settings, read);

    /// <summary>Its full path.</summary>
    public string Path { get; }

    /// <summary>The settings that hold for a scenario: those of its folder, or else of the nearest one above; null if there are none.</summary>
    /// <param name="scenario">The file of the scenario.</param>
    public static string? Find(string scenario)
    {
        for (var folder = Directory.GetParent(System.IO.Path.GetFullPath(scenario)); folder is not null; folder = folder.Parent)
        {
            var file = System.IO.Path.Combine(folder.FullName, LintSettingsReader.FileName);
            if (File.Exists(file))
                return file;
        }
        return null;
    }

    /// <summary>Reads settings.</summary>
    /// <exception cref="ScenarioException">They have errors.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static LintSettingsFile Read(string file)
    {
        var path = System.IO.Path.GetFullPath(file);
        var folder = System.IO.Path.GetDirectoryName(path)!;
        var diagnostics = new Diagnostics();
        var settings = new LintSettingsReader([.. CharterLinter.Rules.Select(r => r.Id)], name =>
            System.IO.Path.Exists(System.IO.Path.Combine(folder, name))
        ).Read(LintSettingsReader.FileName, InputFile.Read(path), diagnostics, out var lines);
        var read = new ReadResult(
            null,
            [.. diagnostics.All],
            ImmutableDictionary<string, ImmutableArray<string>>.Empty.Add(LintSettingsReader.FileName, lines),
            []
        )
        {
            Folder = ScenarioFile.FolderOf(path),
        };
        if (diagnostics.HasErrors)
            throw new ScenarioException(read);
        return new LintSettingsFile(path, settings, read);
    }

    /// <summary>A charter without the findings of rules that are off, and with those accepted that the settings accept on a day.</summary>
    public LintedCharter Apply(LintedCharter charter, DateOnly today)
    {
        var accepted =
            from finding in charter.Result.Findings
            let entry = _settings.Accepted.FirstOrDefault(a => !IsOver(a, today) && Accepts(a, charter, finding))
            where entry is not null
            select new Accepted(finding.Fingerprint, entry.Rule, entry.Reason, entry.Owner, entry.Expires);
        return charter with
        {
            Result = charter.Result with { Findings = [.. charter.Result.Findings.Where(f => _settings.IsOn(f.Rule.Id))] },
            RulesOff = [.. CharterLinter.Rules.Select(r => r.Id).Where(r => !_settings.IsOn(r))],
            Accepted = charter.Accepted.SetItems(accepted.Select(a => KeyValuePair.Create(a.Fingerprint, a))),
        };
    }

    /// <summary>What there is to say about the settings: what has expired, and what accepts nothing that is found.</summary>
    /// <param name="charters">What was linted under these settings.</param>
    /// <param name="today">The day on which expiry is judged.</param>
    /// <param name="areAll">Whether these are all the charters that the settings cover. Only then can an unused entry be reported.</param>
    public ReadResult Remarks(IReadOnlyCollection<LintedCharter> charters, DateOnly today, bool areAll)
    {
        return _read with { Diagnostics = [.. _read.Diagnostics, .. _settings.Accepted.Select(Remark).OfType<Diagnostic>()] };

        Diagnostic? Remark(AcceptedFindings entry) =>
            IsOver(entry, today)
                ? new(
                    "APP874",
                    Severity.Warning,
                    entry.Place,
                    Invariant($"{entry.Rule} was accepted by {entry.Owner} until {entry.Expires:yyyy-MM-dd}; it counts again."),
                    Repair: "Fix the finding, or accept it for longer."
                )
            : areAll && !charters.Any(c => c.Result.Findings.Any(f => Accepts(entry, c, f)))
                ? new(
                    "APP875",
                    Severity.Warning,
                    entry.Place,
                    $"No finding of {entry.Rule} matches this entry.",
                    Repair: "Remove the entry."
                )
            : null;
    }

    /// <summary>Whether the search of a folder is to pass over a file.</summary>
    internal bool Skips(string file) => _settings.Skipped.Any(place => IsIn(FullPath(place), file));

    private string FullPath(string place) => System.IO.Path.GetFullPath(System.IO.Path.Combine(_folder, place));

    private static bool IsOver(AcceptedFindings entry, DateOnly today) => entry.Expires < today;

    private bool Accepts(AcceptedFindings entry, LintedCharter charter, Finding finding) =>
        finding.Rule.Id == entry.Rule
        && (entry.About.Length == 0 || Subjects(finding).Contains(entry.About, StringComparer.OrdinalIgnoreCase))
        && (entry.In.Length == 0 || IsIn(FullPath(entry.In), charter.File) || IsIn(FullPath(entry.In), charter.DraftFile ?? charter.File));

    private static IEnumerable<string> Subjects(Finding finding) =>
        finding.Organs.Concat(finding.Evidence.SelectMany(e => new[] { e.Name, e.Clause?.Text ?? e.Name }));

    private static bool IsIn(string place, string file) =>
        System.IO.Path.GetFullPath(file) is var path
        && (
            path == place
            || path.StartsWith(
                System.IO.Path.TrimEndingDirectorySeparator(place) + System.IO.Path.DirectorySeparatorChar,
                StringComparison.Ordinal
            )
        );
}
