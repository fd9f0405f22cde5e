namespace Apparat.Studies;

/// <summary>The claims that the ledger contradicts, known by their very words: a few words more can make one true.</summary>
internal sealed class MythDetector
{
    private readonly Dictionary<string, JudgedClaim> _byWords = [];
    private readonly NamedEntity? _holder;

    public MythDetector(Ledger ledger, ClauseFactChecker finder)
    {
        _holder = finder.Holder;
        foreach (var myth in ledger.Claims.Where(claim => claim.Verdict == Verdict.Contradicted))
        {
            // An essay ranges beyond the years of the case, so a myth about one year needs its date.
            var isDated = myth.Claim.Words.Any(char.IsAsciiDigit);
            foreach (var wording in myth.Claim.Also.Prepend(myth.Claim.Words).Where(words => !isDated || words.Any(char.IsAsciiDigit)))
                _byWords.TryAdd(KeyOf(finder.Lexer.Read(wording)), myth);
        }
    }

    /// <summary>The sentence, as an error if it states a myth.</summary>
    public CheckedSentence In(CheckedSentence read)
    {
        if (
            read.Clauses is not [var (clause, _), ..]
            || read.Tokens.Exists(t => t.IsQuoted)
            || !_byWords.TryGetValue(KeyOf(read.Tokens), out var myth)
        )
            return read;
        var error = new ClauseFinding(
            Truth.Fails,
            [.. myth.Readings.SelectMany(r => r.Against).Distinct()],
            read.Tokens.FindAll(t => t.IsContent)
        );
        return read with { Clauses = [(clause, [ErrorCertaintyThreshold.InSentence(error, read.Tokens).OnCheckedRows()])] };
    }

    // The ledger says "he" for the person whom the case is about.
    private string KeyOf(List<SentenceToken> tokens) =>
        string.Join(
            ' ',
            from token in tokens
            where token.Text.Any(char.IsLetterOrDigit) && token.Lower is not ("the" or "also" or "then")
            select token.Name?.Title ?? (PronounCues.IsHe(token) ? _holder?.Title : null) ?? token.Lower
        );
}
