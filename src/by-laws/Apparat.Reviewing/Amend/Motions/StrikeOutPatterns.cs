using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>The words that a motion can strike out. They must be found to the letter, which a phrasebook cannot do.</summary>
internal static partial class StrikeOutPatterns
{
    [GeneratedRegex(
        @"\b(?<article>(a|the) )?((simple|bare)[ -])?majority\b(?=(?<noun> (vote|decision)\b)|(?<of> of\b)|)",
        WordPatterns.AnyCase,
        Timeout.Infinite
    )]
    public static partial Regex BareMajority { get; }

    [GeneratedRegex(
        @"\b((either )?with (cause )?or )?without (good |stated |showing )?(cause|reason)\b|\bfor any (reason|cause)( or (for )?no reason)?",
        WordPatterns.AnyCase,
        Timeout.Infinite
    )]
    public static partial Regex WithoutCause { get; }

    [GeneratedRegex(
        @",? without (the |a |any )?(assent|consent|approval|vote|action)( or \w+)? (of|by) (the |its )?(members|membership),?",
        WordPatterns.AnyCase,
        Timeout.Infinite
    )]
    public static partial Regex WithoutMembers { get; }

    [GeneratedRegex(
        @"^(the|its|such|this|that|any|all) ([\w'’]+ ){0,4}decisions?( [\w'’]+,?){0,8} (is|are|be) (final|conclusive)( and (binding|conclusive))?\.$",
        WordPatterns.AnyCase,
        Timeout.Infinite
    )]
    public static partial Regex FinalDecision { get; }

    [GeneratedRegex(@"\bappeal( \w+){0,4} to (?<body>the( \w+){1,7})(?=\.$)", WordPatterns.AnyCase, Timeout.Infinite)]
    public static partial Regex AppealTo { get; }

    [GeneratedRegex(
        @"\b(for the ((remainder|rest|balance) of (the|that) (unexpired )?|unexpired (portion of the )?)term|until the (end|expiration|expiry) of the (\w+ )?term)( of [^.,;]*)?(?=[.;]$)",
        WordPatterns.AnyCase,
        Timeout.Infinite
    )]
    public static partial Regex RestOfTheTerm { get; }

    /// <summary>A whole sentence that is short, and has no word that could bring in a second rule.</summary>
    [GeneratedRegex(
        @"^(?!.*([;:]|\(\w\) .*\(\w\) |\b(except\w*|provid(ed|ing)|unless|but|however|if|including|which\w*|who\w*|and)\b))([^ ]+ ){0,32}[^ ]+\.$",
        WordPatterns.AnyCase,
        Timeout.Infinite
    )]
    public static partial Regex OneRule { get; }
}
