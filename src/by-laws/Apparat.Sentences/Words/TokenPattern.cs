namespace Apparat.Sentences;

/// <summary>
/// Something to look for among tokens, in one or more wordings. Of two that start at the same place, the earlier wins.
/// The words that dots pass over are not part of the match, so a reading has to account for them.
/// </summary>
internal sealed class TokenPattern
{
    private const int FewWords = 12;
    private const int AnyWords = 60;
    private const int WordsOfPhrase = 4;

    /// <summary>The most words that <c>**</c> passes over.</summary>
    public const int WordsOfSentence = 22;

    private readonly PatternWording[] _wordings;
    private readonly Lazy<(PatternStep[] Starts, HashSet<string>? First)> _steps;

    public TokenPattern(string name, string example, string notation)
        : this([new(name, example, notation)]) { }

    // Wordings are parsed on first use, because most documents need only some patterns.
    public TokenPattern(PatternWording[] wordings, Func<string, IEnumerable<string>>? spell = null) =>
        (_wordings, _steps) = (wordings, new(() => Parse(spell)));

    /// <summary>The symbols that a match can start with; null if it can start with any.</summary>
    public HashSet<string>? First => _steps.Value.First;

    public bool IsIn(Token[] tokens) => Find(tokens) is not null;

    /// <summary>The first match at or after a place.</summary>
    public PatternMatch? Find(Token[] tokens, int from = 0)
    {
        for (var at = from; at < tokens.Length; at++)
        {
            if (At(tokens, at) is { } match)
                return match;
        }
        return null;
    }

    public IEnumerable<PatternMatch> All(Token[] tokens)
    {
        for (var match = Find(tokens); match is not null; match = Find(tokens, Math.Max(match.End, match.Start + 1)))
            yield return match;
    }

    /// <summary>The match that starts exactly at a place.</summary>
    public PatternMatch? At(Token[] tokens, int at)
    {
        var (starts, first) = _steps.Value;
        if (first is not null && !Fits(first, tokens.At(at)))
            return null;
        for (var i = 0; i < starts.Length; i++)
        {
            if (Walk(starts[i], tokens, at) is not { } match)
                continue;
            WordingTrace.Note(_wordings[i], tokens, at, match.End);
            return match.From(at);
        }
        return null;
    }

    private (PatternStep[], HashSet<string>?) Parse(Func<string, IEnumerable<string>>? spell)
    {
        var starts = Array.ConvertAll(_wordings, w => new PatternParser(w.Notation, WordLists.Phrases, spell).Parse());
        var first = new HashSet<string>();
        return (starts, Array.TrueForAll(starts, start => CollectFirst(start, first, [])) ? first : null);
    }

    // A match is built on the way back from its end, so a failed attempt leaves nothing to undo.
    private static PatternMatch? Walk(PatternStep step, Token[] tokens, int at) =>
        step.Kind switch
        {
            PatternStepKind.Word => at < tokens.Length && Fits(step.Words!, tokens[at].Symbol)
                ? Walk(step.Next!, tokens, at + 1)?.Take(at)
                : null,
            PatternStepKind.Either => Walk(step.Other!, tokens, at) ?? Walk(step.Next!, tokens, at),
            PatternStepKind.Open => Walk(step.Next!, tokens, at)?.Open(step.Name!, at),
            PatternStepKind.Close => Walk(step.Next!, tokens, at)?.Close(step.Name!, at),
            PatternStepKind.Start => at == 0 ? Walk(step.Next!, tokens, at) : null,
            PatternStepKind.End => at == tokens.Length ? Walk(step.Next!, tokens, at) : null,
            PatternStepKind.Break => at < tokens.Length && tokens[at].StartsPhrase ? Walk(step.Next!, tokens, at) : null,
            PatternStepKind.IsNext => Walk(step.Other!, tokens, at) is null ? null : Walk(step.Next!, tokens, at),
            PatternStepKind.IsNotNext => Walk(step.Other!, tokens, at) is null ? Walk(step.Next!, tokens, at) : null,
            >= PatternStepKind.FewWords and <= PatternStepKind.WithinSentence => PassOver(step, tokens, at),
            _ => new PatternMatch(tokens, at),
        };

    private static bool Fits(HashSet<string> words, string symbol) =>
        words.Contains(symbol) || (StemTokenizer.Number(symbol) is not null && words.Contains("#"));

    private static PatternMatch? PassOver(PatternStep step, Token[] tokens, int at)
    {
        var most = step.Kind switch
        {
            PatternStepKind.FewWords => FewWords,
            PatternStepKind.AnyWords => AnyWords,
            PatternStepKind.WithinPhrase => WordsOfPhrase,
            _ => WordsOfSentence,
        };
        for (var last = Math.Min(tokens.Length, at + most); at <= last; at++)
        {
            if (Walk(step.Next!, tokens, at) is { } match)
                return match;
            if (EndsGap(step.Kind, tokens.At(at)))
                break;
        }
        return null;
    }

    private static bool EndsGap(PatternStepKind gap, string symbol) =>
        gap switch
        {
            PatternStepKind.FewWords => symbol is "shall" or "not" or ";",
            PatternStepKind.WithinPhrase => StemTokenizer.EndsPhrase(symbol),
            PatternStepKind.WithinSentence => StemTokenizer.EndsSentence(symbol),
            _ => false,
        };

    private static bool CollectFirst(PatternStep step, HashSet<string> first, HashSet<PatternStep> seen)
    {
        if (!seen.Add(step))
            return true;
        first.UnionWith(step.Words ?? []);
        return step.Kind switch
        {
            PatternStepKind.Word => true,
            PatternStepKind.Either => CollectFirst(step.Other!, first, seen) && CollectFirst(step.Next!, first, seen),
            >= PatternStepKind.FewWords => false,
            _ => CollectFirst(step.Next!, first, seen),
        };
    }
}
