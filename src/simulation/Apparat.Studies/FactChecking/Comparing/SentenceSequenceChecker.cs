namespace Apparat.Studies;

/// <summary>Reads sentences one after the other, each in the light of those before.</summary>
internal sealed class SentenceSequenceChecker(ClauseFactChecker finder)
{
    /// <summary>More tokens than this are a list or a table, and would take long to compare.</summary>
    private const int MostTokens = 200;

    private readonly CoreferenceResolver _discourse = new(finder.Holder, finder.Index.Knows);
    private ClauseContext? _previous;

    public CheckedSentence Read(string sentence)
    {
        var read = Peek(sentence);
        _discourse.Remember(
            read.Tokens,
            [.. read.Clauses.Select(c => c.Clause)],
            read.Findings.Where(f => f.Bears).SelectMany(f => f.Core).ToList(),
            !read.Has(Truth.Fails)
        );
        _previous = read.Context;
        _previous.Facts.UnionWith(read.Findings.Where(f => f.Bears).SelectMany(f => f.Rows));
        return read;
    }

    /// <summary>Reads a sentence without taking note of it. A pronoun is never the cause of an error if it can mean somebody else.</summary>
    private CheckedSentence Peek(string sentence)
    {
        var tokens = finder.Lexer.Read(sentence, mend: true);
        // Each reading changes its tokens.
        List<SentenceToken> Resolved(List<NamedEntity>? guess = null) => _discourse.Resolve(tokens.ConvertAll(t => t.Copy()), guess);
        if (tokens.Count > MostTokens)
            return new(new(tokens, _previous), []);
        var likeliest = Compare(Resolved());
        if (Fit(likeliest) != Truth.Fails)
            return likeliest;
        var others = _discourse
            .Candidates(tokens)
            .Select(Resolved)
            .Where(other => !other.Select(t => t.Name).SequenceEqual(likeliest.Tokens.Select(t => t.Name)))
            .Select(Compare)
            .ToList();
        var faults = likeliest.Findings.Where(f => f.Truth == Truth.Fails).ToList();
        var fitting = others.Find(r =>
            Fit(r) == Truth.Holds
            && faults.TrueForAll(fault => Mends(r, fault))
            && !r.Unchecked.Exists(t =>
                t is { IsReference: true, Role: GrammaticalRole.Doer or GrammaticalRole.Object, IsCarried: false }
                && r.Clauses.Exists(c => c.Findings.Exists(f => !f.IsFaint) && c.Clause.Tokens.Contains(t))
            )
        );

        return fitting is not null
            ? fitting with
            {
                IsAmbiguous = true,
            }
            : likeliest with
            {
                IsAmbiguous = others.Exists(IsOfOutsider) || faults.TrueForAll(fault => IsOfLastNamed(fault, tokens)),
            };
    }

    // The fact that would correct it is about the person whom the sentence before named last, and this one does not name the other.
    private bool IsOfLastNamed(ClauseFinding fault, List<SentenceToken> sentence) =>
        _previous?.Tokens.FindLast(t => t is { IsPerson: true, IsReference: false, IsPossessive: false })?.Name is { } last
        && fault.Core.Append(fault.Differs).Where(t => t is { IsReference: true, IsPerson: true }).ToList() is [_, ..] pronouns
        && !sentence.Exists(named => named.Name == pronouns[0]!.Name)
        && fault.Rows.Any(row =>
            row.Text.Contains(last.Title, StringComparison.Ordinal)
            && !pronouns.Exists(t => row.Text.Contains(t!.Name!.Title, StringComparison.Ordinal))
        );

    // Another reading mends an error only if a fact then vouches for most of the words that showed it.
    private static bool Mends(CheckedSentence other, ClauseFinding fault)
    {
        var open = other.Unchecked.ConvertAll(t => t.Text);
        var words = fault.Core.Where(t => !t.IsPerson && !t.IsNeutral).ToList();
        return !open.Contains(fault.Differs?.Text ?? "") && 2 * words.Count(t => open.Contains(t.Text)) <= words.Count;
    }

    // The record cannot say whether it is true of somebody whom it does not know.
    private static bool IsOfOutsider(CheckedSentence read) => read.Tokens.Exists(t => t is { IsReference: true, Name.IsOutsider: true });

    private static bool IsOfPronoun(ClauseFinding finding) =>
        !finding.IsFaint && finding.Core.Append(finding.Differs).Any(t => t is { IsReference: true, IsPerson: true });

    // What the record makes of the statements about a pronoun; null if it has nothing on them.
    private static Truth? Fit(CheckedSentence read)
    {
        var truths = read.Findings.Where(IsOfPronoun).Select(f => f.Truth).ToList();
        return truths.Count == 0 ? null : Array.Find([Truth.Fails, Truth.Holds, Truth.Disputed, Truth.Unknown], truths.Contains);
    }

    private CheckedSentence Compare(List<SentenceToken> tokens) =>
        new SentenceComparer(finder, new(tokens, _previous) { Topic = _discourse.Topic }).Compare();
}
