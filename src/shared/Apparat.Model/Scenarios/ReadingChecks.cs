namespace Apparat.Model;

/// <summary>
/// How far the reading behind a drafted scenario can be relied on. A review states a finding only if all that it rests on is listed here.
/// </summary>
/// <param name="Board">The name of the main governing body.</param>
/// <param name="Members">The name of the voting members.</param>
/// <param name="Chair">The name of the highest office.</param>
public sealed record ReadingChecks(string Board, string Members, string Chair)
{
    /// <summary>The answers on the page of rules that Apparat is sure of, by the id of the question.</summary>
    public ImmutableDictionary<string, string> Sure { get; init; } = [];

    /// <summary>The answers of which it is sure only in the main: of a power, but not of its majority.</summary>
    public ImmutableDictionary<string, string> RoughlySure { get; init; } = [];

    /// <summary>What a person has confirmed: answers by their question, "yes" by the id of a clause, "yes" or "no" by the key of a weak point.</summary>
    public ImmutableDictionary<string, string> Confirmed { get; init; } = [];

    /// <summary>The ids of the clauses that may open a loophole, by its kind. With none, a guess of the page at that power raises no question.</summary>
    public ImmutableDictionary<string, ImmutableArray<string>> Loopholes { get; init; } = [];

    /// <summary>Whether too little was understood to judge the rules.</summary>
    public bool IsLittleUnderstood { get; init; }

    /// <summary>Whether every rule was written from a rulebook, so that a review does not search the words of its clause.</summary>
    public bool IsFromRows { get; init; }
}
