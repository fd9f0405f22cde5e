namespace Apparat.Scenarios;

/// <summary>What an <c>apparat.yaml</c> says: which lint rules are on, and which findings are accepted.</summary>
/// <param name="Rules">Whether rules are on, by their ids (GAP004), their families (GAP) or <see cref="All"/>.</param>
/// <param name="Accepted">The accepted findings, in the order of the file.</param>
internal sealed record LintSettings(ImmutableDictionary<string, bool> Rules, ImmutableArray<AcceptedFindings> Accepted)
{
    /// <summary>What stands for every rule.</summary>
    public const string All = "all";

    /// <summary>The files and folders that the search of a folder passes over, from the folder of the settings.</summary>
    public ImmutableArray<string> Skipped { get; init; } = [];

    /// <summary>Whether a rule is on. What is said of the rule itself counts before what is said of its family, and that before <see cref="All"/>.</summary>
    public bool IsOn(string rule) =>
        !(Rules.TryGetValue(rule, out var on) || Rules.TryGetValue(FamilyOf(rule), out on) || Rules.TryGetValue(All, out on)) || on;

    /// <summary>The family of a rule: the letters of its id.</summary>
    public static string FamilyOf(string rule) => rule.TrimEnd('0', '1', '2', '3', '4', '5', '6', '7', '8', '9');
}

/// <summary>Findings of a rule that somebody has accepted.</summary>
/// <param name="Rule">The id of the rule.</param>
/// <param name="About">The body or clause that the findings are about; empty for every one.</param>
/// <param name="In">The file or folder of the scenarios, from the folder of the settings; empty for all of them.</param>
/// <param name="Reason">Why they are accepted.</param>
/// <param name="Owner">Who answers for that.</param>
/// <param name="Expires">The last day on which it holds; null if it has no end.</param>
/// <param name="Place">Where it is written.</param>
internal sealed record AcceptedFindings(
    string Rule,
    string About,
    string In,
    string Reason,
    string Owner,
    DateOnly? Expires,
    SourceSpan Place
);
