using static Apparat.History.PronounCues;

namespace Apparat.History;

/// <summary>
/// How much a reader has each person in mind, and so whom a pronoun most likely means (salience, after Lappin and Leass). A mention
/// counts by its place in the sentence. Most of it fades within two sentences, and a little lasts.
/// </summary>
/// <param name="holder">Whom the whole case is about.</param>
/// <param name="strangers">Finds the people whom the record does not know.</param>
internal sealed class PersonSalience(NamedEntity? holder, UnknownPersonFinder strangers)
{
    // The figures of this file were tuned on 700 pronouns of the training essays.
    private const double RecentKept = 0.4;
    private const double LastingKept = 0.9;
    private const double LastingShare = 0.15;
    private const double OfHolder = 0.1;
    private const double MostLasting = 0.45;
    private const double OfNamedLater = 0.2;

    private readonly Dictionary<NamedEntity, (double Recent, double Lasting)> _people = [];

    public bool IsEmpty => _people.Count == 0;

    /// <summary>The woman who is most in mind.</summary>
    public NamedEntity? Woman => Known.Where(n => n.IsWoman).MaxBy(Of);

    private IEnumerable<NamedEntity> Known => _people.Keys.Append(holder).OfType<NamedEntity>().Distinct();

    private IEnumerable<NamedEntity> Men => Known.Where(n => !n.IsWoman);

    /// <summary>Whom "he", "him" or "his" can mean, the likeliest first.</summary>
    /// <param name="before">The sentence so far.</param>
    /// <param name="rest">The pronoun and what follows.</param>
    public List<(NamedEntity Man, double Weight)> Rank(List<SentenceToken> before, List<SentenceToken> rest)
    {
        var later = NamedLater(before, rest);
        var own = Mentions([.. before, .. rest])
            .Where(m => m.At < before.Count && !m.Who.IsWoman)
            .ToLookup(m => m.Who, m => InOwnSentence(before, m.At, rest[0]));
        double Weight(NamedEntity man) =>
            man == later ? Of(man) + (rest[0].Lower == "his" ? 6 : 1)
            : own.Contains(man) ? Of(man) + own[man].Max()
            : Of(man) * (rest.Exists(t => t.Name == man) ? OfNamedLater : 1);
        return
        [
            .. from man in Men.Union(own.Select(same => same.Key).Append(later).OfType<NamedEntity>()).Except(Others(before, rest))
            let weight = Weight(man)
            orderby weight descending
            select (man, weight),
        ];
    }

    /// <summary>What follows a heading or a question is about the one person whom it names, or about nobody in particular.</summary>
    public void TurnTo(List<NamedEntity> people)
    {
        _people.Clear();
        if (people is [var only])
            _people[only] = (1, MostLasting);
    }

    public void Remember(List<TextClause> clauses)
    {
        var all = clauses.SelectMany(c => Mentions(c.Tokens), (clause, m) => (Clause: clause, m.At, m.Who)).ToList();
        var main = all.Find(m => m.Clause.IsMain && IsSubject(m.Clause, m.At)).Clause;
        var mentions = all.Where(m => !m.Clause.Tokens[m.At].IsCarried)
            .GroupBy(m => m.Who, (who, same) => (Who: who, Worth: same.Max(m => Worth(m.Clause, m.At, main))))
            .ToList();
        if (mentions.Count == 0)
            return;
        var (first, most) = (IsEmpty, mentions.MaxBy(m => m.Worth));
        foreach (var (who, (recent, lasting)) in _people)
            _people[who] = (recent * (1 - ((1 - RecentKept) * most.Worth)), lasting * LastingKept);
        foreach (var (who, worth) in mentions)
        {
            var (recent, lasting) = _people.GetValueOrDefault(who);
            _people[who] = (
                Math.Max(recent, worth),
                first && who == most.Who ? MostLasting : Math.Min(MostLasting, lasting + (LastingShare * worth))
            );
        }
    }

    private static bool IsSubject(TextClause clause, int at) =>
        clause.Tokens[at] is { IsPossessive: false } token
        && (token.Name is null ? at < clause.Tokens.FindIndex(t => t.IsFinite) : clause.Subject.Contains(token));

    // "After Anna's death" only tells the time.
    private static bool IsLandmark(List<SentenceToken> tokens, int at) =>
        tokens.Skip(at - 2).Take(5).Any(t => t.Means("die", "ill"))
        && tokens
            .Take(at)
            .TakeLast(4)
            .Any(t => t.IsIn(WordClasses.Subordinators) || t.Lower is "at" or "during" || (t.Lower == "on" && tokens[at].IsPossessive));

    // What a mention is worth in the sentences that follow. `main` is the first main clause with a person as its subject.
    private static double Worth(TextClause clause, int at, TextClause? main) =>
        clause.Tokens[at] switch
        {
            { IsReference: true, IsOneOfSeveral: false } => main is null || IsSubject(clause, at) ? 1 : 0.7,
            var token when token.IsOneOfSeveral || IsListed(clause.Tokens, at) => 0.2,
            _ when IsLandmark(clause.Tokens, at) || (!clause.IsMain && clause.Tokens.Exists(t => t.Means("die", "ill"))) => 0.15,
            // After "Bert praised him", the text goes on about him.
            _ when IsSubject(clause, at) => clause == main && !clause.Tokens.Exists(t => t.Lower == "him") ? 1 : 0.6,
            _ when main is not null => 0.2,
            // "The new chair was Anna", "Anna's first mistake was".
            { Role: GrammaticalRole.Doer or GrammaticalRole.Owner } => 0.85,
            _ => 0.6,
        };

    // What it is worth to have been named earlier in the pronoun's own sentence.
    private static double InOwnSentence(List<SentenceToken> before, int at, SentenceToken pronoun)
    {
        var (token, previous) = (before[at], before.ElementAtOrDefault(at - 1));
        var verb = before.Skip(at + 1).FirstOrDefault(t => t.IsVerb && t.IsContent);
        var isFirstNamed = !before.Take(at).Any(t => t.IsPerson) && before.Take(at).Any(t => t.IsFinite);
        return token switch
        {
            { IsReference: true, IsOneOfSeveral: false } => 6,
            _ when IsLandmark(before, at) => 0.15,
            _ when token.IsOneOfSeveral || IsListed(before, at) => 0.3,
            { IsPossessive: true } => 1.5,
            _ when previous is not null && (previous.IsIn(WordClasses.Prepositions) || previous.IsVerb) => isFirstNamed ? 1.5 : 0.3,
            // "Anna was one of his helpers".
            _ when pronoun.Lower == "his"
                    && before.Skip(at + 1).Any(t => t.IsIn(WordClasses.Be))
                    && !before.Skip(at + 1).Any(t => t.IsContent) => 0,
            // "Anna said he was rude".
            _ when verb?.Means("report") == true && (pronoun.Lower == "he" || before.Skip(at).Any(t => t.Lower == "that")) => 1.2,
            _ when previous?.IsIn(WordClasses.Subordinators) == true && verb is not null => 0.8,
            _ => 6,
        };
    }

    private double Of(NamedEntity person) =>
        _people.GetValueOrDefault(person).Recent + _people.GetValueOrDefault(person).Lasting + (person == holder ? OfHolder : 0);

    private IEnumerable<(int At, NamedEntity Who)> Mentions(List<SentenceToken> tokens) =>
        from at in Enumerable.Range(0, tokens.Count)
        let who = tokens[at].Name is { } name ? (name.Person is not null || name.IsOutsider ? name : null) : strangers.At(tokens, at)
        where who is not null
        select (at, who);
}
