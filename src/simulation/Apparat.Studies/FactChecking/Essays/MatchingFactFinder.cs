namespace Apparat.Studies;

/// <summary>
/// Finds the fact that a sentence is about, for its writer to compare. It judges nothing: a false wording leads to a fact
/// as a true one does.
/// </summary>
internal sealed class MatchingFactFinder(StatementIndex index)
{
    private const double LeastScore = 17;
    private const double LeastBesidesNames = 2.5;
    private const double OfRow = 0.6;
    private const double LeastOfWording = 0.6;
    private const double OfPerson = 1.5;
    private const double OfOtherWords = 0.5;
    private const double OfFinding = 4;
    private const double OfTerseRow = 0.85;

    /// <summary>One fact with a source, or the sides of one dispute; empty if none is close.</summary>
    public ImmutableArray<RecordedFact> For(AnalysedEssaySentence line)
    {
        if (line.Read.Clauses.Select(one => OfAnotherDay(one.Clause)).OfType<RecordedFact>().FirstOrDefault() is { } dated)
            return [dated];
        var words = Compared(line.Read.Tokens);
        var said = Terms(words);
        var (best, score) = index
            .Near(words)
            .Where(statement => statement.Rows.All(row => row.Grounds.IsChecked))
            .Select(statement => (Statement: statement, Score: Score(statement, words, said, line.Marked)))
            .DefaultIfEmpty()
            .MaxBy(found => found.Score);
        return best is null || score < LeastScore ? []
            : best.IsDisputed ? best.Rows
            : [best.Rows[0]];
    }

    private static List<SentenceToken> Compared(List<SentenceToken> tokens) =>
        tokens.FindAll(token => token is { IsContent: true, Keys: [_, ..], IsDenial: false });

    // A day that is a little off is never called wrong, since calendars differ. So near a day, few words are enough to show which fact is meant.
    private RecordedFact? OfAnotherDay(TextClause clause)
    {
        var days = clause
            .Times.Select(token => token.Time!)
            .Where(time => time is { IsOrder: false, Days: { Word: DaysWord.In, First.IsDay: true } });
        if (days.FirstOrDefault()?.Days!.First is not { } day)
            return null;
        var words = Compared(clause.Tokens);
        var (said, nearby) = (Terms(words), TimeComparer.Widened(day, TimePhrase.UsualSlack));
        var meant =
            from statement in index.Near(words)
            where statement.Rows[0] is { Grounds.IsChecked: true, When: { } when } && nearby.Contains(when) && !IsOnOthers(statement, words)
            let score = statement.Wordings.Max(wording => Shared(wording, said))
            where score > 0
            orderby score descending
            select statement.Rows[0];
        return meant.FirstOrDefault() is { } fact && !fact.When!.Value.Meets(day) ? fact : null;
    }

    // Every term that the words can stand for, with its likeness to the closest of them.
    private Dictionary<IndexedTerm, double> Terms(List<SentenceToken> words)
    {
        var said = new Dictionary<IndexedTerm, double>();
        foreach (var (term, likeness) in words.SelectMany(index.Synonyms.Of))
            said[term] = Math.Max(likeness, said.GetValueOrDefault(term));
        return said;
    }

    // The sentence must have most of one wording. What else it shares with the fact helps, as does a finding of the judge.
    private double Score(RecordStatement statement, List<SentenceToken> words, Dictionary<IndexedTerm, double> said, MarkedSentence marked)
    {
        var ofWording = statement.Wordings.Max(wording => Shared(wording, said));
        var ofRow = SharedWithRow(statement, words, word => !word.IsPerson);
        var ofClaim = SharedWithRow(statement, words.FindAll(word => !SoughtWord.IsCommonVerb(word)), word => word.Name is null);
        if (ofWording == 0 || ofClaim < LeastBesidesNames || IsOnOthers(statement, words))
            return 0;
        var ofAllWordings = statement.Uses.Sum(use => Weight(use.Term) * said.GetValueOrDefault(use.Term) * Math.Sqrt(use.Share));
        var score =
            ofWording + (OfRow * ofRow) + (OfOtherWords * ofAllWordings) + (marked.Facts.Contains(statement.Rows[0]) ? OfFinding : 0);
        return statement.Rows[0].Text.EndsWith('.') ? score : OfTerseRow * score;
    }

    // The writer sees the row, and not its wordings. With names and common verbs alone it shares a subject, but not the claim.
    private double SharedWithRow(RecordStatement statement, List<SentenceToken> words, Func<SentenceToken, bool> counts) =>
        statement
            .OwnWords.Where(word => word is { IsContent: true, IsNeutral: false, Keys: [_, ..] } && counts(word))
            .DistinctBy(word => word.Key)
            .Sum(own => index.Weight(own) * words.Select(word => SimilarTermFinder.Likeness(word, own)).DefaultIfEmpty().Max());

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
