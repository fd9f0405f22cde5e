using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>What a cure lets some people decide by a vote.</summary>
internal enum CureDecision
{
    Elect,
    Remove,
    Expel,
}

/// <summary>Finds the majorities that the usual wording of a cure could lower. It reads no figure: the wording gets a blank instead.</summary>
internal static partial class Majorities
{
    [GeneratedRegex(
        @"\b(thirds?|fourths?|quarters?|fifths?|unanim\w+|consensus|per ?cent|(super|absolute|special)[- ]?(majority|resolution)|\d/\d\w*)\b|[%⅔¾]"
            + @"|\b(\d+|two|three|four|five|six|seven|eight|nine|ten)\)? (\w+ )?(votes|(out )?of (the )?(\d+|three|four|five|six|seven|nine))\b"
            + @"|\bvotes? of (at least|not? (less|fewer) than|all|\d+|two|three|four|five|six|seven|eight|nine|ten)\b"
            + @"|\bmajority (vote )?of (all|the (entire|whole|total|full)|(the )?(\w+ )?members(hip)?\b(?!.{0,40}\b(present|voting|cast)))",
        WordPatterns.AnyCase,
        Timeout.Infinite
    )]
    private static partial Regex HighMajority { get; }

    [GeneratedRegex(@"\b(majority|more than half)\b", WordPatterns.AnyCase, Timeout.Infinite)]
    private static partial Regex SimpleMajority { get; }

    [GeneratedRegex(
        @"\b((re-?)?elect(s|ed|ions?)?|appoint\w*|chosen|selected|candidates?|nominees?)\b",
        WordPatterns.AnyCase,
        Timeout.Infinite
    )]
    private static partial Regex Electing { get; }

    [GeneratedRegex(@"\b(remov|dismiss|recall|impeach|no confidence)", WordPatterns.AnyCase, Timeout.Infinite)]
    private static partial Regex Removing { get; }

    [GeneratedRegex(@"\b(expel|expuls|suspen[ds]|terminat|revok|remov)", WordPatterns.AnyCase, Timeout.Infinite)]
    private static partial Regex Expelling { get; }

    [GeneratedRegex(@"\b(remov|vacan|amend)|\b(be|is|are|constitutes?) a quorum", WordPatterns.AnyCase, Timeout.Infinite)]
    private static partial Regex NoElection { get; }

    [GeneratedRegex(
        @"\b(all|every) (\w+ )?(decision|question|resolution|motion|matter)|^decisions\b",
        WordPatterns.AnyCase,
        Timeout.Infinite
    )]
    private static partial Regex EveryDecision { get; }

    /// <summary>Whether a sentence may ask for more votes than the usual wording: a plurality to elect, or else a simple majority.</summary>
    public static bool IsNamed(PlannedSentence sentence, CureDecision decision)
    {
        var isForAll = EveryDecision.IsMatch(sentence.Text);
        var isHigh = HighMajority.IsMatch(sentence.Text);
        // Any words may set a higher hurdle for a removal, so only a simple majority is taken for the usual one.
        if (decision == CureDecision.Remove && sentence.Matters.Contains(Matter.Removal) && !SimpleMajority.IsMatch(sentence.Text))
            return true;
        if (decision != CureDecision.Elect)
            return isHigh && (isForAll || IsAbout(sentence, decision == CureDecision.Remove ? Removing : Expelling));
        // The usual rules of order elect nobody without a majority.
        if (sentence.Text.Contains("rules of order", StringComparison.OrdinalIgnoreCase))
            return true;
        var isOnElection =
            sentence.Matters.Contains(Matter.Choosing) || (IsAbout(sentence, Electing) && !NoElection.IsMatch(sentence.Text));
        return (isHigh || SimpleMajority.IsMatch(sentence.Text)) && (isForAll || isOnElection);
    }

    // The figure often has a sentence of its own: "That takes two thirds of the votes."
    private static bool IsAbout(PlannedSentence sentence, Regex subject) =>
        subject.IsMatch($"{sentence.Section.Heading} {sentence.LeadIn?.Text} {sentence.Line.Label} {sentence.Line.Clause.Text}");
}
