namespace Apparat.Rulebooks;

/// <summary>What people call a rule in place of its id: "rule changes" for "amend".</summary>
internal static class RuleNames
{
    private const string Rules = "rule|bylaw|byelaw|constitution|constitutional|article|statute";
    private const string Changing = "amend|amending|amendment|change|changing|alter|alteration";
    private const string Directors = $"[of] [a|an|the] [{NameGrammar.BoardWords}|officer] [member]";

    private static readonly (string Id, string[] Phrases)[] Names =
    [
        (
            RuleIds.Amend,
            [
                $"{Changing} [of|to] [the] {Rules}",
                $"{Changing} [of|to] [the] by|bye law",
                $"{Rules} [{Changing}]",
                $"by|bye law [{Changing}]",
                "amend|amending|amendment",
            ]
        ),
        (RuleIds.Dissolve, ["dissolve|dissolving|dissolution", "wind|winding up"]),
        (RuleIds.RemoveChair, ["remove|removing|removal [of] [the] chair|chairman|president"]),
        (RuleIds.Expel, ["expel|expelling|expulsion [of] [a] [member]"]),
        (
            RuleIds.Remove,
            [
                $"remove|removing|removal|recall [of] [a|an|the] {NameGrammar.BoardWords}|officer [member]",
                "remove|removing|removal|recall|sacking",
                "[vote] [of] no confidence",
            ]
        ),
        (RuleIds.Elect, [$"elect|electing|election {Directors}"]),
        (RuleIds.Tie, ["tie|tied|tiebreak [vote|break]", "casting vote"]),
        (RuleIds.Ordinary, ["ordinary|normal [motion|resolution|business|vote|decision|majority]", "motion|vote|voting|majority|decision"]),
        (RuleIds.Notice, ["notice [period]"]),
        (RuleIds.Quorum, ["quorum|quorate", "minimum attendance|turnout"]),
        (RuleIds.Request, ["request|requisition|petition|signature", "call|calling [a|an] [special] [general] meeting|sgm|egm"]),
        ("limit", ["[term] limit"]),
        ("term", ["term of office", "length of term", "term [length]"]),
        ("size", ["size", "number of seat"]),
        (RuleIds.Seats, ["seat|filled"]),
        ("proxies", ["proxy [vote|voting]"]),
    ];

    // The other ids are one letter away from other words.
    private static readonly string[] OftenMistyped =
    [
        RuleIds.Quorum,
        RuleIds.Notice,
        RuleIds.Request,
        RuleIds.Ordinary,
        RuleIds.Amend,
        RuleIds.Dissolve,
    ];

    /// <summary>The id for the name that stands here, if any.</summary>
    public static string? Take(WordCursor words) => Array.Find(Names, name => words.Take(name.Phrases)).Id;

    /// <summary>The usual id from which another differs by one slip of the fingers; null if there is none.</summary>
    public static string? MistypedAs(string id) =>
        id.All(char.IsLetter)
            ? Array.Find(OftenMistyped, usual =>
                id.StartsWith(usual[..1], StringComparison.OrdinalIgnoreCase) && Nearest.Edits(id.ToLowerInvariant(), usual) == 1
            )
            : null;
}
