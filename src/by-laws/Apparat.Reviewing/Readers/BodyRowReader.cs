using Apparat.ByLaws.Links;
using Apparat.Importing;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Readers;

/// <summary>Gives each body its own seats and terms, and rules out one body's figure for another.</summary>
internal sealed class BodyRowReader : IWitness
{
    private static readonly TokenPattern AsTheBoard = new(
        "body/as-the-board",
        "Meetings and actions of committees shall be governed by the rules on meetings of the Board.",
        "meeting and action|proceeding of [such] committee [of board] [shall] be governed by ... meeting .. board|director"
    );

    private readonly ImportedDocument _document;
    private readonly BodyScopes _scopes;
    private readonly PassageIndex _passages;
    private readonly List<Row> _tenure;

    public BodyRowReader(ImportedDocument document, BodyScopes scopes, PassageIndex passages)
    {
        (_document, _scopes, _passages) = (document, scopes, passages);
        var reader = new TenureReader(scopes.Register, scopes.Register.IdOf, sentence => scopes.ImpliedAt(sentence)?.Id);
        _tenure = [.. scopes.Register.Text.Sentences.SelectMany(sentence => reader.In(sentence).Select(row => Cited(row, sentence.Index)))];
    }

    /// <summary>The further bodies.</summary>
    public IEnumerable<BodyRow> Bodies =>
        _scopes.Register.Further.Select(body => new BodyRow(body.Id, body.Name)
        {
            Role = BodyIds.Committee,
            HoldsGeneralMeeting = body.HoldsGeneralMeeting,
            IsCommittee = body.IsCommittee,
            Sources = [_passages[body.Sentence].Excerpt],
        });

    /// <summary>Adds a row for each further body that has a rule among these.</summary>
    public List<Row> WithTheirBodies(List<Row> rows)
    {
        var ruled = rows.Where(row => row is not BodyRow && !row.Sources.IsEmpty).Select(row => row.Key.Body).ToHashSet();
        var (known, own) = (rows.OfType<BodyRow>().ToList(), Bodies.ToList());
        ImmutableArray<Excerpt> asTheBoard = [.. _passages.With(AsTheBoard.IsIn).Take(1).Excerpts()];
        var further = own.FindAll(body =>
            ruled.Contains(body.Id) || (body.IsCommittee && (ruled.Contains(BodyIds.Committee) || asTheBoard is [_]))
        );
        if (asTheBoard is [_] || rows.Exists(row => row is not PowerRow && row.Key.Body == BodyIds.Committee && !row.Sources.IsEmpty))
            further.Add(new(BodyIds.Committee, FurtherBody.AnyCommittee.Name) { FollowsBoard = asTheBoard is [_], Sources = asTheBoard });
        return
        [
            .. rows.Select(row => row is BodyRow body ? WithItsKind(body) : row),
            .. further.ExceptBy(known.Select(body => body.Id), body => body.Id),
        ];

        BodyRow WithItsKind(BodyRow body) =>
            own.Find(one => one.Id == body.Id) is { } same
                ? body with
                {
                    HoldsGeneralMeeting = same.HoldsGeneralMeeting,
                    IsCommittee = same.IsCommittee,
                }
                : body;
    }

    /// <summary>All sizes and terms but those of the board, which are proposed.</summary>
    public IEnumerable<Row> Read()
    {
        foreach (
            var (index, sentence) in _document
                .Sentences.Where(one => !one.Clause.IsNote)
                .Index()
                .Where(one => one.Item.Tokens.Has(Token.Number))
        )
        {
            if (
                CompositionReader.In(
                    sentence.Tokens,
                    _scopes.Register.MentionsIn(sentence.Tokens, _scopes.ImpliedAt(index)),
                    _scopes.ImpliedAt(index)
                ) is
                { } size
            )
                yield return Cited(size, index);
        }
        // "The twenty senators" gives a size in passing.
        var sizes = new SizeReader(_scopes.Register.Text);
        foreach (var body in _scopes.Register.Text.Bodies)
        {
            if (_scopes.Register[body] is { IsCommittee: false } further && sizes.Of(body) is var (size, sentence))
                yield return Cited(new SizeRow(further.Id, size.Least, size.Seats), sentence.Index);
        }
        foreach (var row in _tenure.Where(row => row.Key.Body != BodyIds.Board || row is RetirementRow))
            yield return row;
    }

    // The sentences that describe the board have its seats and term, where the learned reader is in doubt.
    public IEnumerable<Proposal> Propose(Proposal likeliest, RowArbiter arbiter)
    {
        if (
            likeliest is not { Question: BoardSize or BoardTerm, IsWeak: true }
            || RulebookBodies.Find(_document.Reading.Bodies, _scopes.Register.Names.Board) is not { } board
        )
            return [];
        var text = (likeliest.Question, board.Term?.Split(' ')) switch
        {
            (BoardSize, _) => board.LeastSeats == board.MostSeats ? $"{board.LeastSeats}" : $"{board.LeastSeats}-{board.MostSeats}",
            (_, [var years, ['y', ..]]) => $"{AnswerParser.Whole(years) * 12}",
            (_, [var months, ['m', ..]]) => months,
            _ => "",
        };
        var described = _document
            .Sentences.Where(one => one.Reading.Describes.Contains(board.Name))
            .Select(one => _passages.WithId(one.Id))
            .OfType<Passage>()
            .ToList();
        var cited = arbiter.Learned(likeliest.Question).Select(one => one.Sentence).Intersect(described).Concat(described).FirstOrDefault();
        return CanonicalAnswer.Parse(likeliest.Question, text) is { } read && read != likeliest.Value && cited is not null
            ? [likeliest.Refined(new(read, [cited]), Proposal.Outright)]
            : [];
    }

    // The weights and the frames know only the members and the board, and may take the figure of any other body for theirs.
    public bool RulesOut(Proposal proposal) =>
        proposal.Sentence is { } sentence
        && proposal.Question switch
        {
            MembersQuorum or MembersProxies or NoticeDays => IsOnlyOnFurther(sentence, mayBeGeneralMeeting: false),
            BoardQuorum or BoardSize => IsOnlyOnFurther(sentence, mayBeGeneralMeeting: true),
            ChairRemovedBy => IsOnlyOnFurther(sentence, mayBeGeneralMeeting: true) && !MayRemoveOfficer(sentence),
            BoardTerm or BoardTermLimit => IsOnlyOnFurther(sentence, mayBeGeneralMeeting: true)
                || _tenure.FindAll(row => row.Sources[0].Id == sentence.Id) is [_, ..] rows && rows.TrueForAll(IsOwnTerm),
            _ => false,
        };

    private bool MayRemoveOfficer(Passage sentence) =>
        _scopes.Register.PartiesIn(sentence.Tokens).Count > 1 || PhraseList.Subjects.NamesIn(sentence.Words.Stems).Contains(Subject.Remove);

    // Where the board is its officers, the chair's term is the board's too.
    private bool IsOwnTerm(Row row)
    {
        var text = _scopes.Register.Text;
        return row.Key.Body == BodyIds.Chair
            ? text.Choices.Exists(one => one.Of == text.Board && one.By.IsOnePerson && one.Patient.Share is null)
                || (
                    text.Choices.Exists(one => one.By == text.Board && one.Of == _scopes.Register.Chair)
                    && _tenure.Exists(other => other.Key.Body == BodyIds.Board)
                )
            : row.Key.Body != BodyIds.Board;
    }

    private bool IsOnlyOnFurther(Passage sentence, bool mayBeGeneralMeeting) =>
        _passages.IndexOf(sentence.Id) is var index
        && _scopes.IsOnlyOnFurther(index)
        && (mayBeGeneralMeeting || _scopes[index] is { Body.HoldsGeneralMeeting: false });

    private Row Cited(Row row, int sentence) => row with { Sources = [_passages[sentence].Excerpt] };
}
