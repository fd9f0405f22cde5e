namespace Apparat;

/// <summary>Finds the smallest amendments of a charter that cure a finding.</summary>
internal static class Amend
{
    /// <summary>The most remedies told of one finding.</summary>
    public const int MostRemedies = RemedySearch.MostRemedies;

    /// <summary>The most findings looked into at once, unless more are asked for.</summary>
    public const int MostFindings = RemedySearch.MostFindings;

    /// <summary>The smallest amendments against findings of a scenario's charter.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="finding">The id of a rule, or a fingerprint; null for every finding that is at least a warning.</param>
    /// <param name="goal">What is to be brought about.</param>
    /// <param name="most">The most changes tried at once, at least 1.</param>
    public static ImmutableArray<AmendAnswer> Of(Scenario scenario, string? finding, AmendGoal goal, int most = 2) =>
        Report(scenario, finding, goal, most, int.MaxValue).Answers;

    /// <summary>The same for a charter with any number of findings: the gravest are looked into first, and some of every kind.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="finding">The id of a rule, or a fingerprint; null for every finding that is at least a warning.</param>
    /// <param name="goal">What is to be brought about.</param>
    /// <param name="most">The most changes tried at once, at least 1.</param>
    /// <param name="mostFindings">The most findings looked into.</param>
    /// <param name="progress">Told which part is done.</param>
    /// <param name="cancel">When cancelled, the answers there are by then are kept.</param>
    /// <exception cref="OperationCanceledException">It was stopped before there was an answer.</exception>
    public static AmendReport Report(
        Scenario scenario,
        string? finding,
        AmendGoal goal,
        int most = 2,
        int mostFindings = MostFindings,
        IProgress<double>? progress = null,
        CancellationToken cancel = default
    )
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(most, 1);
        return RemedySearch.Report(scenario, finding, goal, most, mostFindings, progress, cancel);
    }
}
