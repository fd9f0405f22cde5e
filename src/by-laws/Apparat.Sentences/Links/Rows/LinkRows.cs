namespace Apparat.Sentences;

/// <summary>All that the reader of links has found, as rows of a rulebook.</summary>
internal sealed class LinkRows(ResolvedText text, RowNames names)
{
    /// <summary>The rows of a text by themselves. Each sentence is cited by its index.</summary>
    public static Rulebook Alone(ResolvedText text, RoleNames roles) =>
        new(new LinkRows(text, new(text, roles, index => new($"{index}", "", ""))).Write(), []);

    public ImmutableArray<Row> Write()
    {
        var sizes = new SizeReader(text);
        var reader = new SeatRowReader(text, names, sizes);
        var bodies = text.Bodies.Where(IsWorthRows).Union([text.Board, text.Members]).ToList();
        List<Row> rows =
        [
            .. bodies.SelectMany(reader.Of),
            .. new BallotReader(text, names, sizes).Read(),
            .. new ReplacementReader(text, names, sizes).Read(),
            .. new MembershipReader(text, names).Read(),
            .. PowersOfNobody(),
        ];
        var seated = rows.OfType<SeatRow>().ToLookup(row => row.Body);
        if (
            seated[BodyIds.Board].Any(row => row.Choosers.Any(by => by.Id == BodyIds.Members))
            && text.Sentences.Find(one => SpeaksAgainstMembers(one) || KeepsDeclarantInPlay(one)) is { } rival
        )
            rows.Add(names.Unread(text.Board, LinkKind.Chooses, rival));
        rows.AddRange(TermsForLife());
        foreach (var body in bodies.Union(names.Further).ToList().Where(body => names.IdOf(body) != BodyIds.Members))
        {
            var id = names.IdOf(body);
            rows.Add(names.RowOf(body));
            if (body.IsElectorate)
                rows.Add(Sure(new ElectorateRow(id, IsElectorate: true), names.Cite(body)));
            else if (body != text.Board && !seated.Contains(id) && IsOutside(body, seated[BodyIds.Board].FirstOrDefault()))
                rows.Add(Sure(new OutsideRow(id, IsOutside: true), names.Cite(body)));
            if (sizes.Of(body) is { } size)
                rows.Add(Sure(size.ToRow(id), names.Cite(size.Sentence)));
            else if (body == text.Board && body.IsOnePerson)
                rows.Add(Sure(new SizeRow(id, 1, 1), names.Cite(body)));
        }

        return [.. rows.DistinctBy(row => row.Key)];
    }

    private static Row Sure(Row row, Excerpt source) => row with { Sources = [source], Certainty = Certainty.Sure };

    private static bool IsWorthRows(NamedBody body) => !body.IsElectorate && (body.IsSomebody || body.Head.Is(WordClass.Outsider));

    private static bool SpeaksAgainstMembers(LinkSentence sentence) =>
        sentence.Has(Sign.NoMembers) || sentence.Has(Sign.OwnSuccessor, isDenied: false) || OutvotesMembers(sentence);

    // The developer of an estate has a hand in the seats, although no sentence was read as its choice.
    private bool KeepsDeclarantInPlay(LinkSentence sentence) =>
        sentence.Mentions.Bodies().Any(body => body.Head == "declarant" && !text.Choices.Exists(choice => choice.By == body))
        && sentence.Statements.Exists(one =>
            one is { Act: VerbMeaning.Choose or VerbMeaning.Remove, IsDenied: false } && !one.Has(Sign.Former)
        );

    // "The Founder has one vote more than all other members together."
    private static bool OutvotesMembers(LinkSentence sentence) =>
        sentence.Has(Sign.Outvoting, isDenied: false)
        && sentence.Mentions.FirstOrDefault()?.Body is { IsElectorate: false, HasOutsideName: true }
        && !sentence.Statements.Exists(statement => statement.IsPower);

    // Somebody may remove or bar people at will, but the reader does not know who, or whom.
    private IEnumerable<Row> PowersOfNobody() =>
        from statement in text.Statements
        where
            statement is { Act: VerbMeaning.Bar or VerbMeaning.Remove or VerbMeaning.Replace, IsAsserted: true }
            && statement.Sentence.Has(Sign.AtWill)
        where
            !statement.Actors.Any()
            || (
                statement.Act != VerbMeaning.Bar
                && statement.Patients.TrueForAll(who => who.Body is null)
                && statement.Sentence.Has(Sign.Refilling)
            )
        select names.Unread(text.Board, statement.Act == VerbMeaning.Bar ? LinkKind.Vets : LinkKind.Replaces, statement.Sentence);

    private IEnumerable<Row> TermsForLife() =>
        from statement in text.Statements
        where !statement.IsDenied && statement.Has(Sign.ForLife)
        let holder = HoldersForLife(statement).FirstOrDefault()?.Body
        where holder is { IsElectorate: false } && holder != text.Board
        select Sure(new TermRow(names.IdOf(holder), null) { IsForLife = true }, names.Cite(statement.Sentence));

    // "The council elects the president for life", but "for life, the founder appoints the board".
    private IEnumerable<Mention> HoldersForLife(VerbClause statement)
    {
        if (statement.Act != VerbMeaning.Choose)
            return statement.Subjects;
        var (sentence, chosen) = (statement.Sentence, statement.Patients);
        var followsChosen = sentence.Words.Has("life") && sentence.PlaceOf(Sign.ForLife) > chosen.FirstOrDefault()?.Start;
        return followsChosen && (!chosen.Bodies().Contains(text.Board) || chosen.Exists(who => who.IsPlural)) ? chosen : statement.Agents;
    }

    // Nobody is said to choose it. That ends the chain only if its name or its place shows that it is no organ of the organisation.
    private bool IsOutside(NamedBody body, SeatRow? board)
    {
        var isOrgan = body.Head.Is(WordClass.Office | WordClass.Delegate | WordClass.Assembly) || body.IsLesser;
        var isOneOfSeveral =
            board?.Choosers.Count() > (body.IsMany || body.Head.Is(WordClass.Body) ? 2 : 1)
            && board.Choosers.Any(by => by.Id == names.IdOf(body))
            && !isOrgan;
        return body.HasOutsideName || isOneOfSeveral || body.IsProperName || IsSaidToBeOutside(body);
    }

    private bool IsSaidToBeOutside(NamedBody body) =>
        text.Statements.Exists(statement =>
            (statement.Has(Sign.Unchosen) && statement.Subjects.Concat(statement.Objects).Any(one => one.Body == body))
            || (
                statement.Act == VerbMeaning.Is
                && statement.Subjects.Exists(one => one.Body == body)
                && statement.Objects.Exists(what => what.Name?.Words.Any(word => word.Is(WordClass.Outsider)) == true)
            )
        );
}
