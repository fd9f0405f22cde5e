namespace Apparat.Scenarios;

/// <summary>Parameters that the model no longer has. A stored scenario or plan may still set one; nothing reads its value.</summary>
internal static class RetiredParameters
{
    private static readonly SortedDictionary<string, string> Reasons = new(StringComparer.Ordinal)
    {
        ["b_ban"] = "a faction is an offence. Strike the clause to lift the ban.",
        ["ban_memory"] = "offences are not forgotten. You can remove it.",
        ["foresight"] = "every motion is chosen by its expected gain. You can remove it.",
        ["graduated"] = "no sanction has to come first. Use b_step for the reluctance to skip one.",
        ["slow_step"] = "everything is brought up to date every turn. You can remove it.",
    };

    /// <summary>Their names, but for any that a word of the scenario has taken for a parameter of its own.</summary>
    public static IEnumerable<string> NamesIn(Scenario scenario) => Reasons.Keys.Except(scenario.Parameters.Select(p => p.Name));

    public static string NoticeOf(string name) => $"{name} has no effect: {Reasons[name]}";

    /// <summary>A notice for each of them that a scenario sets.</summary>
    public static IEnumerable<string> NoticesFor(Scenario scenario) =>
        NamesIn(scenario).Where(scenario.Settings.ContainsKey).Select(NoticeOf);
}
