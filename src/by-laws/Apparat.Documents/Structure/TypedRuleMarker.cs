using System.Text;
using Apparat.Documents.Formats;
using Apparat.English;

namespace Apparat.Documents.Structure;

/// <summary>Finds the rules that somebody has typed one to a line, without full stops. They are neither headings nor one wrapped sentence.</summary>
internal static class TypedRuleMarker
{
    private const int MostLines = 40;

    private static readonly HashSet<string> Verbs = WordScanner.Set(
        "elect appoint choose pick select name nominate hire vote run govern manage lead admit expel remove dismiss fill send decide control "
            + "accept refuse reject replace fire approve designate co-opt elected appointed chosen picked named selected is are can may shall"
    );

    public static List<ExtractedLine> Mark(List<ExtractedLine> lines)
    {
        if (lines.Count > MostLines)
            return lines;
        var hasFullStops = lines.Exists(line => ProseHeuristics.EndsSentence(line.Text));
        return [.. lines.Select((line, at) => line with { IsTypedRule = IsWhole(line, lines.ElementAtOrDefault(at + 1), hasFullStops) })];
    }

    private static bool IsWhole(ExtractedLine line, ExtractedLine? next, bool hasFullStops)
    {
        if (
            line is not { HeadingLevel: 0, Bold: "", Text: [.., not (',' or '-')] }
            || ProseHeuristics.EndsPhrase(line.Text)
            || ProseHeuristics.BreaksOff(line.Text)
        )
            return false;
        var opening = next?.Text.Split(' ')[0];
        var isBroken = next?.Gap != LineBreakKind.Wrap;
        var beginsAnother =
            opening is null
            || (char.IsUpper(opening[0]) && (isBroken || SentenceSplitter.Openers.Contains(opening)))
            || (isBroken && NumberingLabel.Read(next!.Text) is { Word: "", Mark: not '(' });
        return hasFullStops
            ? HasVerbInside(line.Text) && beginsAnother
            : (HasVerbInside(line.Text.ToLowerInvariant()) || char.IsLower(line.Text[0]))
                && opening is not ("by" or "and" or "who" or "which" or "of");
    }

    private static bool HasVerbInside(string text) =>
        NumberingLabel.After(text).Split(' ') is [not ("How" or "Who" or "What"), .. var inner, _]
        && inner.TakeWhile(word => word != "to").Any(word => Verbs.Contains(Inflection.Singular(word)));
}
