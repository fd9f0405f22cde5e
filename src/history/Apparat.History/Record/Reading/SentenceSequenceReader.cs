namespace Apparat.History;

/// <summary>Reads sentences one after the other, each in the light of those before.</summary>
internal sealed class SentenceSequenceReader(FactFinder finder)
{
    /// <summary>More tokens than this are a list or a table, and would take long to compare.</summary>
    private const int MostTokens = 200;

    private const int SentencesUnderDate = 4;

    private readonly CoreferenceResolver _discourse = new(finder.Holder, finder.Index.Knows);
    private Stretch? _time;
    private int _sentencesSinceTime;

    public ReadSentence Read(string sentence)
    {
        var tokens = finder.Lexer.Read(sentence, mend: true);
        var read = tokens.Count > MostTokens ? new(sentence, tokens, []) : WithNames(sentence, tokens);
        _discourse.Remember(read.Tokens, read.Clauses);
        if (tokens.FindLast(t => t.Time?.Days is not null)?.Time!.Days is { } days)
            (_time, _sentencesSinceTime) = (days.Last ?? days.First, 0);
        return read with { Time = _sentencesSinceTime++ <= SentencesUnderDate ? _time : null };
    }

    // Only a date or number can be held against the wrong person, so other sentences need no second reading.
    private ReadSentence WithNames(string sentence, List<SentenceToken> tokens)
    {
        var hasFigure = tokens.Exists(t => t.Kind is TokenKind.Time or TokenKind.Number);
        return Reading(guess: null) with { OtherReadings = hasFigure ? [.. _discourse.Candidates(tokens).Select(Reading)] : [] };

        ReadSentence Reading(List<NamedEntity>? guess)
        {
            var resolved = _discourse.Resolve(tokens.ConvertAll(t => t.Copy()), guess);
            return new(sentence, resolved, ClauseSplitter.Of(resolved));
        }
    }
}
