using System.Text.RegularExpressions;

namespace Apparat.Seats;

/// <summary>How a reader changes what an answer assumed: with an option, or with a field of the web page. A print has neither.</summary>
internal sealed partial record RecountOptionHints(
    string OnTies,
    string OnRule,
    string OnMajority,
    string OnResult,
    string OnAppointers,
    string OnWhom
)
{
    public static RecountOptionHints ByOptions { get; } =
        new(
            $"If a member has a casting vote, name them with --casting-vote. If somebody else breaks ties, add --casting-vote {ChairAndHolderFinder.Outsider}.",
            "Give the rule, such as --majority \"two thirds\" or \"half of all\", or for the votes with some words in them with --majority \"WORDS=two thirds\". Other votes may need it too.",
            "If a decision needed more, add --majority.",
            "If such a word means lost, add --side \"WORD=against\". Write for if it means carried, or none to go by the ballots.",
            "Say who appointed whom, or choose a date after which members count as new (--since).",
            "Choose an appointer or a group (--by), or a date after which members count as new (--since)."
        );

    public static RecountOptionHints ByFields { get; } =
        new(
            "Say who breaks a tie under “Rules and dates”.",
            "Give the rule under “Rules and dates”. Other votes may need it too.",
            "You can change that under “Rules and dates”.",
            "Say which side won under “Read it differently”.",
            "Say who appointed whom, or give a date under “Rules and dates”.",
            "Choose an appointer or a group below, or give a date under “Rules and dates”."
        );

    private string[] All => [OnTies, OnRule, OnMajority, OnResult, OnAppointers, OnWhom];

    [GeneratedRegex(
        @" ((If|To) [^.]* )?--(column|sheet|presume|side|majority) .*$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking
    )]
    private static partial Regex ClosingOption { get; }

    /// <summary>The advice in a paragraph of the answer; empty if it has none.</summary>
    public static string In(string paragraph) =>
        ByOptions.All.Concat(ByFields.All).FirstOrDefault(paragraph.Contains) ?? ClosingOption.Match(paragraph).Value;

    /// <summary>For words in the titles of votes that may name their majority.</summary>
    public string OnWords(string words) =>
        this == ByFields ? OnMajority : $"If those give the rule, add --majority \"{words}=RULE\", since the answer may change.";

    /// <summary>A notice without its last sentence, if that advises an option.</summary>
    public static string Omit(string notice) => ClosingOption.Replace(notice, "");
}
