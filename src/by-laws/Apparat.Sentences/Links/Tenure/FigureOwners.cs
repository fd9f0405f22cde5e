namespace Apparat.Sentences;

/// <summary>Says whose seats a figure in a sentence is about. A term is that of those who are chosen, and not of those who choose.</summary>
internal sealed class FigureOwners
{
    private readonly ResolvedText _text;
    private readonly Dictionary<LinkSentence, (NamedBody? Any, NamedBody? Person, NamedBody Group)> _spokenOfBefore = [];

    public FigureOwners(ResolvedText text)
    {
        _text = text;
        (NamedBody? Any, NamedBody? Person, NamedBody Group) last = (null, null, text.Board);
        foreach (var sentence in text.Sentences)
        {
            _spokenOfBefore[sentence] = last;
            foreach (var body in sentence.Statements.SelectMany(SeatsIn))
                last = body.IsPerson ? last with { Any = body, Person = body } : last with { Any = body, Group = body };
        }
    }

    /// <summary>The statement in which a word stands; null if its sentence has no verb.</summary>
    public static VerbClause? StatementAt(LinkSentence sentence, Token word) =>
        sentence.Statements.FindLast(one => one.Start <= word.Start) ?? sentence.Statements.FirstOrDefault();

    /// <summary>Those whom the sentence names for it; mostly one, and none if it leaves that to the sentences before.</summary>
    public List<NamedBody> Named(LinkSentence sentence, Token figure)
    {
        var statements = sentence.Statements.FindAll(one => one.Start <= figure.Start || one == sentence.Statements[0]);
        if (statements is [.., var own] && SeatsIn(own) is [_, ..] bodies)
            return bodies;

        // "The Chair's term is two years", "nobody may be Chair for more than two terms".
        var isOfVoters = statements is [.., { Act: VerbMeaning.Choose }];
        if (!isOfVoters && NamedBetween(sentence, statements.LastOrDefault()?.Start ?? 0, figure.Start).LastOrDefault() is { } named)
            return [named];
        return statements.Select(SeatsIn).LastOrDefault(some => some is [_, ..]) ?? [];
    }

    /// <summary>The body that "all serve two years" or "her term" means.</summary>
    /// <param name="sentence">A sentence that names none.</param>
    /// <param name="mayBePerson">Whether it may speak of the office that was named last.</param>
    public NamedBody Meant(LinkSentence sentence, bool mayBePerson)
    {
        var (any, person, group) = _spokenOfBefore[sentence];
        return (sentence.Words.Has("he", "she", "his", "her") ? person : null) ?? (mayBePerson ? any : null) ?? group;
    }

    /// <summary>The bodies and offices whose nouns stand within a stretch of a sentence.</summary>
    public IEnumerable<NamedBody> NamedBetween(LinkSentence sentence, int start, int end) =>
        from word in sentence.Words
        where word.Start >= start && word.Start < end
        let mentioned = sentence.Mentions.LastOrDefault(one => one.Start <= word.Start && one.Has(word.Symbol))?.Body
        let body = mentioned?.HasNameWith(word.Symbol) == true
            ? mentioned
            : _text.Bodies.Find(one => one.HasNameWith(word.Symbol) && HasSeats(one))
        where body is not null && HasSeats(body)
        select body;

    private bool HasSeats(NamedBody body) =>
        body == _text.Board || body is { IsElectorate: false } and ({ IsChosen: true } or { Acts: true } or { IsPerson: true });

    private List<NamedBody> SeatsIn(VerbClause statement) =>
        [
            .. (statement.Act >= VerbMeaning.Choose ? statement.Patients : statement.Subjects)
                .Bodies()
                .Where(body => HasSeats(body) || body is { IsElectorate: false, IsSomebody: true }),
        ];
}
