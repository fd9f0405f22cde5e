namespace Apparat.Reporting;

/// <summary>Report metadata: the program, the command and other context that is not part of the answer.</summary>
/// <param name="Program">Name and versions of the program.</param>
/// <param name="Command">The command that gives the same answer again.</param>
/// <param name="Provisions">The provisions of the charter in words, under the names by which they are struck.</param>
public sealed record Frame(string Program, string Command, ImmutableDictionary<string, string> Provisions)
{
    /// <summary>What is claimed of the case, judged; null if nothing is.</summary>
    internal Ledger? Claims { get; init; }

    /// <summary>The divisions of the record; none if it has no such file.</summary>
    internal ImmutableArray<RecordedDivision> Divisions { get; init; } = [];

    /// <summary>The recount of the scenario's recorded votes, with which the answer opens; null if it has none.</summary>
    internal Report? Recount { get; init; }

    /// <summary>What one would have to believe about those votes; null if that was not worked out.</summary>
    internal Report? Beliefs { get; init; }

    /// <summary>The answers beside the explanation; null if they were not asked for.</summary>
    internal Companions? Companions { get; init; }

    /// <summary>The scenario as it was named on the command line; empty if nobody named it.</summary>
    public string Named { get; init; } = "";
}
