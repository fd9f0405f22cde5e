namespace Apparat.Reviewing;

/// <summary>Finds the sentences of a document that the answer on its chain quotes.</summary>
internal sealed class ChainDocument(DocumentRules document, CancellationToken cancel) : IChainDocument
{
    private const int FewSentences = 5;

    private readonly Rulebook _book = document.Book;
    private readonly PassageIndex _passages = new(document.Source);

    private RepeatedSentences Repeated => field ??= new(document.Source);

    public bool IsAllRead => !HasUnread && !Left.Any();

    public bool HasUnread => Unread is { DoubtsChoosers: true } or { Involved: [_, ..] };

    public bool IsLearned => Unread is { DoubtsChoosers: true };

    private UnreadClauses? Unread => document.Page.Clauses is null ? null : document.Source.Links.FindUnread(cancel);

    private ResolvedText? Text => document.Page.Clauses?.Scores.Text;

    private IEnumerable<LinkSentence> Left =>
        Text?.Sentences.Where(sentence => Unread!.Indices.Contains(sentence.Index) && !GaveRule(sentence)) ?? [];

    private DecidingClauses? Deciding =>
        document.Page.Clauses is { } clauses
            ? new(clauses.Scores, _passages, Find, IsLearned ? [] : [.. Unread!.Involved.Union(Left)])
            {
                Place = (clause, question) => Repeated.Place(clause, _passages, question, _book),
            }
            : null;

    public IEnumerable<Excerpt> SectionOn(string body)
    {
        if (
            Find(body) is { } named
            && Text!.Sentences.FindAll(one => one.Mentions.Bodies().Contains(named)) is { Count: > 0 and <= FewSentences } naming
        )
            return naming.Select(Cite);
        var likely = (_book.SeatsOf(body)?.Sources ?? [])
            .Concat(new SentencesToRead(document).For(new(body, RuleIds.Seats)))
            .Concat(_book.Find<BodyRow>(body)?.Sources ?? []);
        return likely.Take(1).SelectMany(_passages.SectionOf).Excerpts();
    }

    public IEnumerable<ImmutableArray<Excerpt>> ClausesFor(List<ClauseQuestion> questions) =>
        Deciding?.For(questions) ?? questions.Select(question => question.Sources);

    public IEnumerable<Excerpt> BestFor(List<ClauseQuestion> questions) =>
        Deciding?.BestFor(questions, AppointerClause.AllIn(document.Source.Sources, Text!))
        ?? questions.SelectMany(question => question.Sources);

    public ImmutableArray<Excerpt>? SupportOf(Link link) => SentencesFor(link) is { } sentences ? Placed(sentences, link) : null;

    // A sentence on the whole board may be repeated for each officer, and an arrow to one of them needs that officer's copy.
    private ImmutableArray<Excerpt> Placed(ImmutableArray<Excerpt> sentences, Link link)
    {
        string[] ends = link.Rows.All(row => row.IsGiven) ? [link.To] : [link.To, link.From, BodyIds.Chair];
        return [.. sentences.Select(one => Repeated.Place(one, _passages, ends.Select(_book.NameOf))).Distinct()];
    }

    // A person or a language model vouches for the sentences that they cite.
    private ImmutableArray<Excerpt>? SentencesFor(Link link)
    {
        if (Text is not { } text || link.Rows.All(row => row.IsGiven))
            return link.Sources.IsEmpty ? null : link.Sources;
        if ((Find(link.From), Find(link.To)) is not ({ } from, { } to))
            return null;
        var cited = text.Sentences.FindAll(sentence => link.Sources.Contains(Cite(sentence)));
        if (IsLearned)
            return IsSaidBy(cited, link.Kind, from, to) ? WithBoard(link, cited) : null;
        if (from == to && link.Kind == LinkKind.Chooses && cited.Exists(one => text.Names(one, to)))
            return cited.Exists(one => text.Names(one, from, to)) ? link.Sources : null;
        var naming = new[] { from, to }
            .Select(body => cited.Find(one => text.Names(one, body)) ?? (cited is [] ? null : Antecedent(body, cited, link)))
            .ToList();
        return naming.Contains(null) ? null : [.. link.Sources.Union(naming.Select(Cite!)).SelectMany(WithQuestion)];
    }

    // A short sentence that gave no link may say who governs, let anyone stand, or give a size or a term.
    // If it names somebody else too, it may say more.
    private bool GaveRule(LinkSentence sentence)
    {
        var namesOthers = sentence
            .Mentions.Bodies()
            .Any(body => body != Text!.Board && !body.IsElectorate && !body.Head.Is(WordClass.Organisation));
        var saysWhoGoverns = sentence.Statements is [{ Act: VerbMeaning.Govern } only] && only.Actors.Contains(Text!.Board);
        var rules = _book.Rows.Where(row => row is { IsSure: true } and not (BodyRow or OutsideRow or ElectorateRow));
        return !namesOthers && (saysWhoGoverns || sentence.OpensBallot || rules.Any(row => row.Sources.Contains(Cite(sentence))));
    }

    private bool IsSaidBy(List<LinkSentence> cited, LinkKind kind, NamedBody from, NamedBody to)
    {
        var scores = document.Page.Clauses!.Scores;
        return kind == LinkKind.Chooses
            ? cited.Exists(one => scores.SaysChoice(one, from, to))
            : scores.SayPower(cited, kind) && new[] { from, to }.All(end => cited.Exists(one => Text!.Names(one, end)));
    }

    // "The members elect the officers" needs the sentence by which those are the board.
    private ImmutableArray<Excerpt>? WithBoard(Link link, List<LinkSentence> cited) =>
        link is not { To: BodyIds.Board, From: BodyIds.Members } ? link.Sources
        : document.Page.Clauses!.Scores.NamingBoard(cited) is { } naming ? [.. link.Sources.Union([Cite(naming)])]
        : null;

    private Excerpt[] WithQuestion(Excerpt answer) =>
        _passages.Before(Passage.Of(answer)) is { Quote: [.., '?'] } question ? [question.Excerpt, answer] : [answer];

    // "She appoints them" and "any candidate" rest on an earlier sentence, which is then quoted too.
    private LinkSentence? Antecedent(NamedBody body, List<LinkSentence> cited, Link link)
    {
        var isMeant = link.Kind != LinkKind.Chooses || cited.Exists(one => one.Mentions.Bodies().Contains(body));
        return Text!
            .Sentences.Where(one => isMeant && Text.Names(one, body))
            .MinBy(one => (one.Place > cited[0].Place, Math.Abs(one.Place - cited[0].Place)));
    }

    private NamedBody? Find(string id) =>
        id switch
        {
            BodyIds.Board => Text?.Board,
            BodyIds.Members => Text?.Members,
            _ => Text?.Bodies.Find(body => body.Shown == _book.NameOf(id)) ?? Text?.Find(_book.NameOf(id)),
        };

    private Excerpt Cite(LinkSentence sentence) => _passages[sentence.Index].Excerpt;
}
