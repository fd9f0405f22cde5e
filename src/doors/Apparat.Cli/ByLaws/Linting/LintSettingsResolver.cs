namespace Apparat.Cli;

/// <summary>The <c>apparat.yaml</c> of each scenario that is linted, each read once.</summary>
/// <param name="named">The files and folders the user named.</param>
/// <param name="today">The day on which the expiry of accepted findings is judged.</param>
/// <param name="areAll">Whether every scenario of these folders is linted.</param>
internal sealed class LintSettingsResolver(Terminal terminal, string[] named, DateOnly today, bool areAll)
{
    private readonly Dictionary<string, LintSettingsFile> _byPath = [];
    private readonly List<(LintSettingsFile Settings, LintedCharter Charter)> _used = [];

    /// <summary>The settings that hold for a scenario; null if there are none, or no such scenario.</summary>
    /// <exception cref="ScenarioException">They have errors.</exception>
    public LintSettingsFile? Of(string scenario)
    {
        var path = LintSettingsFile.Find(scenario == ScenarioFile.StandardInput ? scenario : ScenarioFile.Find(scenario));
        return path is null ? null
            : _byPath.TryGetValue(path, out var known) ? known
            : _byPath[path] = LintSettingsFile.Read(path);
    }

    /// <summary>Whether the search of a folder is to pass over a file.</summary>
    public bool Skip(string file) => File.Exists(file) && Of(file)?.Skips(file) == true;

    /// <summary>A charter as the settings of its scenario have it.</summary>
    public LintedCharter Apply(LintedCharter charter, LintSettingsFile? settings)
    {
        if (settings is null)
            return charter;
        _used.Add((settings, charter));
        return settings.Apply(charter, today);
    }

    /// <summary>Says what there is to say about the settings themselves.</summary>
    public void Tell()
    {
        foreach (var used in _used.GroupBy(u => u.Settings, u => u.Charter))
        {
            var remarks = used.Key.Remarks([.. used], today, areAll && named.Any(n => Holds(n, used.Key.Path)));
            terminal.Say(remarks, remarks.Diagnostics);
        }
    }

    private static bool Holds(string folder, string file) =>
        Directory.Exists(folder)
        && file.StartsWith(
            Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder)) + Path.DirectorySeparatorChar,
            StringComparison.Ordinal
        );
}
