namespace Apparat.History;

/// <summary>
/// Finds the fact that a sentence is about, for its writer to compare. It judges nothing: a false wording leads to a fact
/// as a true one does.
/// </summary>
internal sealed class MatchingFactFinder(FactFinder finder)
{
    private const double LeastScore = 17;
    private const double LeastBesidesNames = 2.5;
    private const double OfRow = 0.6;
    private const double LeastOfWording = 0.6;
    private const double OfPerson = 1.5;
    private const double OfOtherWords = 0.5;
    private const double OfRestating = 4;
    private const double LeastToRestate = 0.75;
    private const double OfTerseRow = 0.85;

    /// <summary>One fact with a source, or the sides of one dispute; empty if none is close.</summary>
    public ImmutableArray<RecordedFact> For(ReadSentence read)
    {
        var words = read.Tokens.FindAll(token => token is { IsContent: true, Keys: [_, ..], IsDenial: false });
        var (said, restated) = (Terms(words), Restated(read));
        var (best, score) = Index
            .Near(words)
            .Where(IsSourced)
            .Select(statement => (Statement: statement, Score: Score(statement, words, said) + (statement == restated ? OfRestating : 0)))
            .DefaultIfEmpty()
            .MaxBy(found => found.Score);
        return (score >= LeastScore ? best : restated) switch
        {
            null => [],
            { IsDisputed: true } dispute => dispute.Rows,
            var statement => [statement.Rows[0]],
        };
    }

    private StatementIndex Index => finder.Index;

    private static bool IsSourced(RecordStatement statement) => statement.Rows.All(row => row.Grounds.IsChecked);

    // A short clause can say just what a wording says, and still have too few words for a high score.
    private RecordStatement? Restated(ReadSentence read) =>
        (
            from clause in read.Clauses
            from alignment in new ComparedClause(clause, read.Tokens, finder).Alignments
            where
                alignment is { Similarity: >= LeastToRestate, Pairs.Count: > 1, Statement.IsDisputed: false, IsOfSameEvent: true }
                && IsSourced(alignment.Statement)
            where alignment.Pairs.Exists(pair => pair.Own is { Name: not null, IsNeutral: false })
            orderby alignment.Similarity descending
            select alignment.Statement
        ).FirstOrDefault();

    // Every term that the words can stand for, with its likeness to the closest of them.
    private Dictionary<IndexedTerm, double> Terms(List<SentenceToken> words)
    {
        var said = new Dictionary<IndexedTerm, double>();
        foreach (var (term, likeness) in words.SelectMany(Index.Synonyms.Of))
            said[term] = Math.Max(likeness, said.GetValueOrDefault(term));
        return said;
    }

    // The sentence must have most of one wording. What else it shares with the fact helps.
    private double Score(RecordStatement statement, List<SentenceToken> words, Dictionary<IndexedTerm, double> said)
    {
        var ofWording = statement.Wordings.Max(wording => Shared(wording, said));
        var ofRow = SharedWithRow(statement, words, word => !word.IsPerson);
        var ofClaim = SharedWithRow(statement, words.FindAll(word => !SoughtWord.IsCommonVerb(word)), word => word.Name is null);
        if (ofWording == 0 || ofClaim < LeastBesidesNames || IsOnOthers(statement, words))
            return 0;
        var ofAllWordings = statement.Uses.Sum(use => Weight(use.Term) * said.GetValueOrDefault(use.Term) * Math.Sqrt(use.Share));
        var score = ofWording + (OfRow * ofRow) + (OfOtherWords * ofAllWordings);
        return statement.Rows[0].Text.EndsWith('.') ? score : OfTerseRow * score;
    }

    // The writer sees the row, and not its wordings. With names and common verbs alone it shares a subject, but not the claim.
    private double SharedWithRow(RecordStatement statement, List<SentenceToken> words, Func<SentenceToken, bool> counts) =>
        statement
            .OwnWords.Where(word => word is { IsContent: true, IsNeutral: false, Keys: [_, ..] } && counts(word))
            .DistinctBy(word => word.Key)
            .Sum(own => Index.Weight(own) * words.Select(word => SimilarTermFinder.Likeness(word, own)).DefaultIfEmpty().Max());

    // "Anna appointed Bert" is not on what Carl did, nor on what Bert did. A sentence without Bert is not on that either.
    private static bool IsOnOthers(RecordStatement statement, List<SentenceToken> words)
    {
        var (own, named) = (Array.FindAll(statement.OwnWords, word => word.IsPerson), words.FindAll(word => word.IsPerson));
        if (own is [{ IsPossessive: false } only] && IsActive(statement.OwnWords, only))
            return !named.Exists(word => word.Key == only.Key && word.Role != GrammaticalRole.Object);
        return own is not [] && named is not [] && !named.Exists(word => Array.Exists(own, person => person.Key == word.Key));
    }

    // The person opens a clause of the row, and no passive follows.
    private static bool IsActive(SentenceToken[] row, SentenceToken person)
    {
        var at = Array.IndexOf(row, person);
        return (at == 0 || row[at - 1] is { Lower: "," } or { Time: not null }) && row.ElementAtOrDefault(at + 1)?.Lower != "was";
    }

    private static double Shared(StatementWording wording, Dictionary<IndexedTerm, double> said)
    {
        var (shared, whole) = (0.0, 0.0);
        foreach (var term in wording.Terms)
        {
            var likeness = said.GetValueOrDefault(term);
            shared += Weight(term) * likeness;
            // A wording on somebody else is seldom on the same matter.
            whole += term.Sample.IsPerson && likeness == 0 ? 2 * Weight(term) : Weight(term);
        }
        return shared > LeastOfWording * whole ? shared * shared / whole : 0;
    }

    private static double Weight(IndexedTerm term) => term.Sample.IsPerson ? OfPerson : term.Weight;
}
