using System.Globalization;

namespace Apparat.Runs;

/// <summary>Reads the scenes that lie beside a scenario.</summary>
internal sealed class ScenesFile
{
    private const int MostRuns = 10_000_000;

    private readonly Scenario _scenario;
    private readonly SceneSentences _sentences;

    private ScenesFile(Scenario scenario) => (_scenario, _sentences) = (scenario, new(scenario));

    public static string PathOf(string name) => Path.ChangeExtension(ScenarioFile.Find(name), ".scenes.yaml");

    /// <summary>Null if the scenario has no such file.</summary>
    /// <exception cref="RefusedCallException">The file has a mistake.</exception>
    public static SceneList? Beside(string name, Scenario scenario) =>
        name != ScenarioFile.StandardInput && PathOf(name) is var path && File.Exists(path)
            ? Read(Path.GetFileName(path), InputFile.Read(path), scenario)
            : null;

    /// <exception cref="RefusedCallException">The file has a mistake.</exception>
    public static SceneList Read(string file, byte[] bytes, Scenario scenario)
    {
        var diagnostics = new Diagnostics();
        var root = YamlText.Read(file, bytes, diagnostics).Root;
        if (diagnostics.All.FirstOrDefault(one => one.Severity == Severity.Error) is { } error)
            throw RefusedCallException.At(error.Span, error.Message);
        if (root?["scenes"] is not { Entries: [_, ..] scenes } || root["search"] is not { } search)
            throw new RefusedCallException($"{file} needs \"search\" with a number of runs, and \"scenes\" with at least one scene.");
        Allow(root, "search", "also", "scenes", "details");
        if (!int.TryParse(search.Text, NumberStyles.None, CultureInfo.InvariantCulture, out var runs) || runs is < 1 or > MostRuns)
            throw RefusedCallException.At(search.Span, Invariant($"Write how many runs to search, from 1 to {MostRuns}."));
        if (root["details"] is { Entries: [] } noScenes)
            throw RefusedCallException.At(noScenes.Span, "Write the details like the scenes: each with its name, and its sentences below.");
        var reader = new ScenesFile(scenario);
        return new(
            [.. scenes.Select(scene => reader.SceneOf(scene.Key, scene.Value))],
            [.. (root["details"]?.Entries ?? []).Select(detail => reader.SceneOf(detail.Key, detail.Value))],
            runs,
            [.. OneOrMore(root["also"]).Select(RunNumber)]
        );
    }

    private static int RunNumber(Node number) =>
        int.TryParse(number.Text, NumberStyles.None, CultureInfo.InvariantCulture, out var run)
            ? run
            : throw RefusedCallException.At(number.Span, "Write the number of a run, such as 12.");

    private static IEnumerable<Node> OneOrMore(Node? list) =>
        list switch
        {
            null => [],
            { Kind: NodeKind.List } => list.Items,
            _ => [list],
        };

    private static void Allow(Node map, params string[] keys)
    {
        if (map.Entries.Select(entry => entry.Key).FirstOrDefault(key => !keys.Contains(key.Text)) is { } unknown)
            throw RefusedCallException.At(unknown.Span, $"There is no key \"{unknown.Text}\" here. Use {Writing.List(keys, "or")}.");
    }

    private Scene SceneOf(Node name, Node scene)
    {
        Allow(scene, "in", "from", "until", "happens", "never");
        var calendar = _scenario.Calendar;
        var first = (scene["from"] ?? scene["in"]) is { } from ? Month(from) : calendar.From;
        var last = (scene["until"] ?? scene["in"]) is { } until ? Month(until).AddMonths(1).AddDays(-1) : calendar.Until;
        if (first > last || first > calendar.Until || last < calendar.From)
            throw RefusedCallException.At(
                name.Span,
                $"This scene has no month in the scenario. Use months from {Figures.Month(calendar.From)} to {Figures.Month(calendar.Until)}, the earlier one first."
            );
        var (happens, never) = (Facts(scene["happens"]), Facts(scene["never"]));
        if (happens.Length + never.Length == 0)
            throw RefusedCallException.At(name.Span, "This scene says nothing. Give it sentences under \"happens\" or \"never\".");
        return new(name.Text, TurnOf(first), TurnOf(last), happens, never);

        Turn TurnOf(DateOnly day) =>
            calendar.At(DateOnly.FromDayNumber(Math.Clamp(day.DayNumber, calendar.From.DayNumber, calendar.Until.DayNumber)));
    }

    private static DateOnly Month(Node text) =>
        DateOnly.TryParseExact(text.Text, "yyyy-MM", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) && day.Year < 9999
            ? day
            : throw RefusedCallException.At(text.Span, "Write a month, such as 1925-12.");

    private SceneFact[] Facts(Node? list) => [.. OneOrMore(list).Select(Fact)];

    private SceneFact Fact(Node sentence) =>
        _sentences.Read(sentence.Text)
        ?? throw RefusedCallException.At(
            sentence.Span,
            $"A scene cannot say \"{sentence.Text}\". With the scenario's own names, write {SceneSentences.Forms}."
        );
}
