namespace Apparat.Readers;

/// <summary>A weak point as a language model tells it.</summary>
internal sealed record ReplyPoint(string Danger, string How, string Fix, ImmutableArray<Passage> Sources);

/// <summary>What the saved rulebook of a language model says of this version of a document.</summary>
internal sealed class ParsedModelRulebook
{
    private readonly ReplyParser _parsed;
    private readonly HashSet<Passage> _cited;

    public ParsedModelRulebook(SavedModelRulebook saved, PassageIndex passages)
    {
        (Saved, _parsed) = (saved, new(saved, passages));
        Blocks = _parsed.Blocks;
        IsOfThisVersion = new SentenceAlignment(saved.Sentences, passages).IsSameText;
        Context = new([.. BodyIdsInUse.Union([BodyIds.Chair]).Select(id => new SeatChooser(RoleOf(id), NameOf(id)) { Id = id })])
        {
            OtherBody = name => new(BodyIds.Outside, name.Contains(' ', StringComparison.Ordinal) ? name : NameOf(BodyIds.For(name))),
            HasMembers = Body(BodyIds.Members) is not null,
            IsReply = true,
        };
        Blocks.ForEach(FindBodies);
        Blocks = [.. Blocks.SelectMany(OnEachBody)];
        // What only a weak point cites has no place among the rules.
        _cited = [.. Blocks.Where(block => block.HasRules).SelectMany(block => block.Rows).SelectMany(row => row.Sources)];
        var rules = new ReplyRules(this);
        // The rules come last, so that they know every line that was left out.
        Rows = [.. new ReplyFacts(this).OfBodies(), .. Verdict(), .. rules.Powers(), .. rules.All()];
        if (!passages.IsEnglish)
            Rows = [.. Rows.Select(CitedFigureChecker.Withdraw)];
        Points = [.. Blocks.Where(block => block.Kind == BlockKind.Weak).Select(PointOf).OfType<ReplyPoint>()];
    }

    public SavedModelRulebook Saved { get; }

    /// <summary>Its bodies, as its rows name them.</summary>
    public RowContext Context { get; }

    public bool IsOfThisVersion { get; }

    /// <summary>Whether a body or decision that it lacks is not in the document either, if the model is right.</summary>
    public bool IsComplete => !_parsed.HasGaps && !Blocks.Exists(block => block is { IsDamaged: true, HasRules: true });

    public List<ReplyBlock> Blocks { get; }

    public List<LeftOutLine> LeftOut => _parsed.LeftOut;

    public ImmutableArray<Row> Rows { get; }

    /// <summary>The gravest first.</summary>
    public ImmutableArray<ReplyPoint> Points { get; }

    /// <summary>Its weak points, without those on a power whose holders a person has since corrected.</summary>
    public IEnumerable<ReplyPoint> PointsUnder(Rulebook book)
    {
        var read = Rows.OfType<PowerRow>().ToList();
        var added = book.Rows.Where(row =>
            row.IsConfirmed
            && RuleIds.KnownDecisions.Contains(row.Id)
            && (row is PowerRow || (row is GapRow && !RuleIds.IsAskedOfEachBody(row.Id)))
        );
        List<Row> corrected =
        [
            .. read.Where(power => book.Denies(power.Key)),
            .. added.ExceptBy(read.Select(power => power.Key), row => row.Key),
        ];
        return Points.Where(point => !corrected.Exists(power => IsAbout(point, power)));
    }

    /// <summary>Those of the members, the board and each further body that has a block.</summary>
    public IEnumerable<string> BodyIdsInUse =>
        new[] { BodyIds.Members, BodyIds.Board }.Union(Blocks.Where(block => block.Kind == BlockKind.Body).Select(block => block.Id));

    public ReplyBlock? Body(string id) => Blocks.Find(block => block.Kind == BlockKind.Body && block.Id == id);

    /// <summary>Each way to a decision.</summary>
    public List<ReplyBlock> Ways(string id) => Blocks.FindAll(block => block.Kind == BlockKind.Decision && block.Id == id);

    public bool Cites(Passage sentence) => _cited.Contains(sentence);

    /// <summary>The role of the page that a body has.</summary>
    public string RoleOf(string id) =>
        AnswerRoles.Named.Contains(id) ? id
        : Body(id) is not { } body ? AnswerRoles.Outside
        : body.Row("seats")?.Value == "1" ? AnswerRoles.Officer
        : AnswerRoles.Committee;

    public string NameOf(string id) => Body(id)?.Name ?? Writing.Capital(id.Replace('-', ' '));

    public void LeaveOut(ReplyBlock block, ReplyRow row, string reason)
    {
        foreach (var lines in new[] { LeftOut, block.LeftOut }.Where(lines => !lines.Exists(known => known.Line == row.Line)))
            lines.Add(new(row.Line, reason));
    }

    /// <summary>Leaves a row out, and names the words that a grammar left over, or else what it expects.</summary>
    public void LeaveOut<T>(ReplyBlock block, ReplyRow row, Parsed<T> read, string expected)
        where T : class =>
        LeaveOut(
            block,
            row,
            read.Value is not null ? "it cites no sentence"
                : read.Beginning is null ? expected
                : $"\"{read.Unread}\" is left over"
        );

    private static bool IsAbout(ReplyPoint point, Row power) =>
        point.Sources.Any(sentence => power.Sources.Any(cited => cited.Id == sentence.Id))
        || PhraseList.Subjects.NamesIn(ParsedText.Of($"{point.Danger}. {point.How}").Stems).Any(subject => subject.Name == power.Id);

    private void FindBodies(ReplyBlock block)
    {
        var rows = block
            .Rows.SelectMany(row =>
                row.Key == "by" ? Deciders(block, row)
                : row.Key == "needs" ? Consents(block, row)
                : [row]
            )
            .ToList();
        block.Rows.Clear();
        block.Rows.AddRange(rows);
        if (
            block is
            { Kind: BlockKind.Decision, By: [], IsDamaged: false, Rows: [var first, ..], Id: not (RuleIds.Call or RuleIds.CallBoard) }
        )
            LeaveOut(block, first, "its block needs a row \"by\"");
        foreach (
            var row in rows.Where(row =>
                block.Kind == BlockKind.Body
                && row.Key is "request" or "needs" or "rejected" or "meetings" or "at" or "on" or "of" or "free" or "within"
            )
        )
            LeaveOut(block, row, "it belongs under a DECISION");
    }

    // "remove" with "on: chair" is "remove-chair". A power over somebody unknown must not read as one over the board.
    private IEnumerable<ReplyBlock> OnEachBody(ReplyBlock block)
    {
        if (block.Kind != BlockKind.Decision || !RuleIds.OnBodies.Contains(block.Id) || block.Row("on") is not { } row)
            return [block];
        var words = new WordCursor(row.Value);
        if (words.TakeBodies(Context, "[,] and|or", ",|/") is { } bodies && words.Rest.Length == 0)
            return bodies.Select(body => block with { Id = RuleIds.On(block.Id, body.Id) });
        LeaveOut(block, row, "it needs the id of a body");
        return [block with { Id = RuleIds.On(block.Id, SeatChooser.Unknown.Id) }];
    }

    private IEnumerable<VerdictRow> Verdict()
    {
        if (Blocks.FindLast(block => block.Kind == BlockKind.Control) is not { } own || own.Row("ends") is not { } row)
            yield break;
        if (Enum.GetValues<ChainEnd>().Where(end => new WordCursor(row.Value).Sees($"{end}".ToLowerInvariant())).ToList() is [var ends])
            yield return new(ends, own.Name) { Sources = own.Sources.Union(row.Sources).Excerpts(), Certainty = Certainty.ReadByModel };
        else
            LeaveOut(own, row, "write circle, appointer, members, shared or unknown");
    }

    // A decision by nobody who is known must not read as one that nobody has.
    private List<ReplyRow> Deciders(ReplyBlock block, ReplyRow row)
    {
        var key = DecidersRow.KeyOf(block.Id);
        var read = RowGrammar.Read(key, RowKind.Of(key)!, row.Value, Context);
        if (
            read.Value is DecidersRow { Bodies: var bodies }
            && bodies.Any(body => body.Id == BodyIds.Automatic || Context.Bodies.Contains(body))
        )
            return [row with { Bodies = bodies }];
        LeaveOut(block, row, read with { Value = null }, "no BODY has that id");
        return [];
    }

    // "a and b or c, COUNT" gives one row for each consent that is needed.
    private List<ReplyRow> Consents(ReplyBlock block, ReplyRow row)
    {
        var (words, consents) = (new WordCursor(row.Value), new List<ReplyRow>());
        if (words.Try(() => words.Take("none|nobody") && words.Rest.Length == 0))
            return [];
        while (words.Try(Next) is { } bodies)
            consents.Add(row with { Bodies = [.. bodies] });
        if (consents is [])
            LeaveOut(block, row, "it needs the id of a body");
        if (consents is [] || words.Rest.Length == 0)
            return consents;
        var vote = RuleGrammar.Read(new(consents[^1].Ids[0], RuleIds.Ordinary), MeetingRuleKind.Majority, words.Rest, Context);
        if (vote.Value is not null)
            return [.. consents[..^1], consents[^1] with { Vote = words.Rest }];
        LeaveOut(block, row, $"\"{vote.Unread}\" is left over");
        return [];

        List<SeatChooser>? Next() =>
            consents is [] || words.Take("[,] and", "plus") ? words.TakeBodies(Context, "or|/|??")
            : words.Take(",") && words.TakeKnownBody(Context) is { } known ? [known]
            : null;
    }

    private static ReplyPoint? PointOf(ReplyBlock block) =>
        block.Row("how") is { } how
            ? new(block.Name.TrimEnd('.'), how.Value, block.Row("fix")?.Value ?? "", [.. how.Sources.Union(block.Sources)])
            : null;
}
