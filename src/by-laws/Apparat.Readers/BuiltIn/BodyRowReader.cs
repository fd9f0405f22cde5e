namespace Apparat.Readers;

/// <summary>Gives each body its own seats, and rules out one body's figure for another.</summary>
internal sealed class BodyRowReader(ImportedDocument document, BodyScopes scopes, PassageIndex passages) : IWitness
{
    /// <summary>More "members" than this are hardly those of a board.</summary>
    private const int MostSeats = 40;

    private static readonly TokenPattern AsTheBoard = new(
        "body/as-the-board",
        "Meetings and actions of committees shall be governed by the rules on meetings of the Board.",
        "meeting and action|proceeding of [such] committee [of board] [shall] be governed by ... meeting .. board|director"
    );

    /// <summary>The further bodies.</summary>
    public IEnumerable<BodyRow> Bodies =>
        scopes.Register.Further.Select(body => new BodyRow(body.Id, body.Name)
        {
            Role = BodyIds.Committee,
            HoldsGeneralMeeting = body.HoldsGeneralMeeting,
            IsCommittee = body.IsCommittee,
            Sources = [passages[body.Sentence].Excerpt],
        });

    /// <summary>Adds a row for each further body that has a rule among these.</summary>
    public List<Row> WithTheirBodies(List<Row> rows)
    {
        var ruled = rows.Where(row => row is not BodyRow && !row.Sources.IsEmpty).Select(row => row.Key.Body).ToHashSet();
        var (known, own) = (rows.OfType<BodyRow>().ToList(), Bodies.ToList());
        ImmutableArray<Excerpt> asTheBoard = [.. passages.With(AsTheBoard.IsIn).Take(1).Excerpts()];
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
            body is { Id: BodyIds.Members, Certainty: Certainty.PleaseCheck } ? body with { IsSpokenOf = SpeaksOfMembers() }
            : own.Find(one => one.Id == body.Id) is { } same
                ? body with
                {
                    HoldsGeneralMeeting = same.HoldsGeneralMeeting,
                    IsCommittee = same.IsCommittee,
                }
            : body;
    }

    /// <summary>All sizes but that of the board, which is proposed.</summary>
    public IEnumerable<Row> Read()
    {
        foreach (
            var (index, sentence) in document
                .Sentences.Where(one => !one.Clause.IsNote)
                .Index()
                .Where(one => one.Item.Tokens.Has(Token.Number))
        )
        {
            var implied = scopes.ImpliedAt(index);
            if (SizeReader.OfFurther(sentence.Tokens, scopes.Register.MentionsIn(sentence.Tokens, implied), implied) is { } size)
                yield return Cited(size, index);
        }
        // "The twenty senators" gives a size in passing.
        var sizes = new SizeReader(scopes.Register.Text);
        foreach (var body in scopes.Register.Text.Bodies)
        {
            if (scopes.Register[body] is { IsCommittee: false } further && sizes.Of(body) is { } size)
                yield return Cited(size.ToRow(further.Id), size.Sentence.Index);
        }
    }

    // The sentences that describe the board have its seats and term, where the learned reader is in doubt.
    public IEnumerable<ProposedReading> Propose(ProposedReading likeliest, RowArbiter arbiter)
    {
        if (
            likeliest is not { Question: BoardSize or BoardTerm, IsWeak: true }
            || RulebookBodies.Find(document.Reading.Bodies, scopes.Register.Names.Board) is not { } board
        )
            return [];
        var text = (likeliest.Question, board.Term?.Split(' ')) switch
        {
            (BoardSize, _) => board.LeastSeats == board.MostSeats ? $"{board.LeastSeats}" : $"{board.LeastSeats}-{board.MostSeats}",
            (_, [var years, ['y', ..]]) => $"{AnswerParser.Whole(years) * 12}",
            (_, [var months, ['m', ..]]) => months,
            _ => "",
        };
        var described = document
            .Sentences.Where(one => one.Reading.Describes.Contains(board.Name))
            .Select(one => passages.WithId(one.Id))
            .OfType<Passage>()
            .ToList();
        var cited = arbiter.Learned(likeliest.Question).Select(one => one.Sentence).Intersect(described).Concat(described).FirstOrDefault();
        return CanonicalAnswer.Parse(likeliest.Question, text) is { } read && read != likeliest.Value && cited is not null
            ? [likeliest.Refined(new(read, [cited]), ProposedReading.Outright)]
            : [];
    }

    // The weights and the frames know only the members and the board, and may take the figure of any other body for theirs.
    public bool RulesOut(ProposedReading proposal) =>
        proposal.Sentence is { } sentence
        && proposal.Question switch
        {
            MembersQuorum or MembersProxies or MembersCallMeeting or NoticeDays => IsOnlyOnFurther(sentence, mayBeGeneralMeeting: false),
            BoardQuorum or BoardSize or BoardTerm or BoardTermLimit => IsOnlyOnFurther(sentence, mayBeGeneralMeeting: true),
            ChairRemovedBy => IsOnlyOnFurther(sentence, mayBeGeneralMeeting: true) && !MayRemoveOfficer(sentence),
            _ => false,
        };

    private bool SpeaksOfMembers() =>
        !scopes.Register.Linked.Has(Sign.NoMembers) && passages.With(words => words.Has("member")).Any(IsOnOrdinaryMembers);

    // "Members" may be those of a board, unless they pay dues, or are counted as the organisation's or in large numbers.
    private bool IsOnOrdinaryMembers(Passage sentence)
    {
        var words = sentence.Tokens;
        if (words.Has("no", "not") || !scopes.Register.PartiesIn(words).SetEquals([BodyIds.Members]))
            return false;
        var areCounted = words.Find(Token.Number) is { } count && (count.Value > MostSeats || words.Has("organisation", "we", "our"));
        return areCounted || sentence.Words.Find(PhraseList.Subjects).Contains(Subject.Dues);
    }

    private bool MayRemoveOfficer(Passage sentence) =>
        scopes.Register.PartiesIn(sentence.Tokens).Count > 1 || PhraseList.Subjects.NamesIn(sentence.Words.Stems).Contains(Subject.Remove);

    private bool IsOnlyOnFurther(Passage sentence, bool mayBeGeneralMeeting) =>
        passages.IndexOf(sentence.Id) is var index
        && scopes.IsOnlyOnFurther(index)
        && (mayBeGeneralMeeting || scopes[index] is { Body.HoldsGeneralMeeting: false });

    private Row Cited(Row row, int sentence) => row with { Sources = [passages[sentence].Excerpt] };
}
