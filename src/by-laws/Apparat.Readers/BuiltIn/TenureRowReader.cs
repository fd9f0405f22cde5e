namespace Apparat.Readers;

/// <summary>Gives each body its own terms, and rules out another's for the board. In a plain text, it also has sizes and votes.</summary>
internal sealed class TenureRowReader : IWitness
{
    private readonly PassageIndex _passages;
    private readonly ResolvedText _text;
    private readonly NamedBody? _chair;
    private readonly TenureRows _tenure;

    public TenureRowReader(ImportedDocument document, BodyScopes scopes, RowNames naming, PassageIndex passages, CancellationToken cancel)
    {
        var (register, isFullyParsed) = (scopes.Register, !document.Links.FindUnread(cancel).DoubtsChoosers);
        (_passages, _text) = (passages, isFullyParsed ? WithTerms(document.Sources, register, cancel) : register.Text);
        _chair = _text.Find(register.Names.Chair);
        _tenure = new(_text, isFullyParsed, IdOf, ImpliedAt, sentence => passages[sentence.Index].Excerpt);

        string? IdOf(NamedBody body) =>
            body == _text.Board ? BodyIds.Board
            : body == _text.Members ? BodyIds.Members
            : body == _chair ? BodyIds.Chair
            : (register.Text.Find(body.Shown) is { } known ? register[known]?.Id : null)
                ?? (isFullyParsed && register.Linked.Find(body.Shown) is { IsSomebody: true } same ? naming.IdOf(same) : null);

        string? ImpliedAt(LinkSentence sentence) =>
            register.MentionsIn(ParsedText.Of(sentence.Text).Tokens).FirstOrDefault()?.Body.Id ?? scopes.ImpliedAt(sentence.Index)?.Id;
    }

    // Its rows say more than a short answer can, so they are weighed as rows.
    public IEnumerable<ProposedReading> Propose(ProposedReading likeliest, RowArbiter arbiter) => [];

    public bool RulesOut(ProposedReading proposal) =>
        proposal is { Question: BoardTerm or BoardTermLimit, Sentence.Id: var sentence }
        && _tenure.Figures.FindAll(figure => _passages[figure.Sentence.Index].Id == sentence) is [_, ..] figures
        && figures.TrueForAll(IsOfOthers);

    /// <summary>The rows of the other readers with its own. In a plain text, these replace a guess, and a misreading of the same sentence.</summary>
    public List<Row> AddTo(List<Row> decided)
    {
        var own = _tenure.Rows().ToList();
        if (!_tenure.IsFullyParsed)
            return RowArbiter.Unite(decided, own.Where(row => row.Key.Body != BodyIds.Board || row is RetirementRow));

        var standing = decided.Where(rival => !own.Exists(row => AreRivals(rival, row) && !Stands(rival, row)));
        var rows = RowArbiter.Unite(standing, own);
        var left = _tenure.SentencesLeftBy(rows);
        return rows.ConvertAll(Completed);

        Row Completed(Row row)
        {
            if (row is SeatRow seats)
                return _tenure.WithTerms(seats);
            return row is TermRow or RetirementRow && !row.IsGiven ? row with { Unweighed = [.. left.Union(Disputing(row))] } : row;
        }

        IEnumerable<Excerpt> Disputing(Row term) =>
            own.Where(row => AreRivals(row, term) && !SaysTheSame(row, term)).SelectMany(row => row.Sources);
    }

    // "One third retire each year" names no body, so no other reader has seen it.
    private static ResolvedText WithTerms(List<SourceSentence> sentences, DocumentRegister register, CancellationToken cancel)
    {
        var read = register.Text.Sentences.ConvertAll(sentence => sentence.Index);
        var further = Enumerable
            .Range(0, sentences.Count)
            .Except(read)
            .Where(at => TenureFinder.MayBear(ParsedText.Of(sentences[at].Text).Tokens))
            .ToList();
        return further is [] ? register.Text : LinkReader.Read(sentences, read.Concat(further).Order(), register.Names.Board, cancel);
    }

    private static bool AreRivals(Row one, Row other) => one.Key == other.Key && one is RuleRow == other is RuleRow;

    private static bool SaysTheSame(Row one, Row other) => FactWording.Of(one) == FactWording.Of(other);

    // A sure answer stands if it says the same, or comes from a sentence that this reader made nothing of.
    private static bool Stands(Row rival, Row own) =>
        rival.IsGiven
        || (
            rival is { Certainty: Certainty.Sure } and not (GapRow or PowerRow { IsShared: true })
            && (SaysTheSame(rival, own) || !rival.Sources.Intersect(own.Sources).Any())
        );

    // Where the board is its officers, the chair's term is the board's too.
    private bool IsOfOthers(TenureFigure figure) =>
        figure.Body == BodyIds.Chair
            ? _text.Choices.Exists(one =>
                one.Of == _text.Board && (_tenure.IsFullyParsed || (one.By.IsOnePerson && one.Patient.Share is null))
            )
                || (
                    _text.Choices.Exists(one => one.By == _text.Board && one.Of == _chair)
                    && _tenure.Figures.Exists(other => other.Body == BodyIds.Board)
                )
            : figure.Body != BodyIds.Board;
}
