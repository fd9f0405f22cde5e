namespace Apparat.Reviewing;

/// <summary>Makes a row of any kind, for any body, from what a person gives.</summary>
internal sealed class RowConfirmer
{
    private const int MostOffered = 10;

    private readonly RuleIndex _rules;
    private readonly TypedRow _typed;
    private readonly RowContext _context;
    private readonly ResolvedMeetingRules _meeting;
    private readonly RowName _name;
    private readonly bool _isCalledNew;
    private readonly bool _saysWhatElse;

    /// <param name="rules">The document.</param>
    /// <param name="meeting">The meeting at which it is given. Its name may point to another.</param>
    /// <param name="typed">What was given.</param>
    public RowConfirmer(RuleIndex rules, ResolvedMeetingRules meeting, TypedRow typed)
    {
        (_rules, _typed, _context) = (rules, typed, ContextOf(rules));
        var ending = RuleIds.WhatElse("");
        _saysWhatElse = typed.Name.EndsWith(ending, StringComparison.OrdinalIgnoreCase);
        var named = _saysWhatElse ? new(typed.Name[..^ending.Length], null, null) : typed;
        var names = new RowNameResolver(rules.Book, _context, meeting, named);
        (_name, _isCalledNew) = (names.Resolve(), names.IsCalledNew);
        _meeting =
            _name.Body is { } body && (body != meeting.Body || _name.Case is not null)
                ? rules.Book.Meeting(body, body == BodyIds.Members ? _name.Case ?? MeetingKind.Annual : null)
                : meeting;
    }

    /// <summary>Whether an unknown name is added without a question.</summary>
    public bool MayBeNew { get; init; }

    /// <summary>Whether it has the name of a row, or words that could be a new rule.</summary>
    public bool IsRow => !_name.IsUnknown || _name.Body is not null || AsRule is { HasFigure: true };

    private RuleRow? AsRule =>
        RuleGrammar.Read(new(_meeting.Body, _name.Id), _typed.Words ?? "", _context) is var read ? read.Value ?? read.Beginning : null;

    private ImmutableArray<Excerpt>? Cited =>
        _typed.Clause is { } place ? [.. _rules.At(place).Select(sentence => sentence.Excerpt)] : null;

    /// <summary>With the bodies that only a person has named.</summary>
    public static RowContext ContextOf(RuleIndex rules)
    {
        var known = rules.Page.Saved.Context;
        var named = rules
            .Book.Bodies.Where(body => body.IsConfirmed)
            .Select(body => new SeatChooser(body.Role, body.Name) { Id = body.Id });
        return known with { Bodies = [.. known.Bodies.UnionBy(named, body => body.Id)], HasMembers = rules.Page.HasMembers };
    }

    /// <exception cref="ByLawException">There is no such row or clause, or the words give none. It may have choices.</exception>
    public Row Read()
    {
        var builder = new ConfirmedRowBuilder(_rules, _meeting, _context);
        if (_saysWhatElse)
            return ForNamedMeeting(builder.WithWhatElse(_name.Id, _typed));
        if (_name.IsUnknown)
            EnsureItIsMeantAsNew();
        else if (RowKind.Of(new(_meeting.Body, _name.Id)) is { } kind && !IsRuleWithIdOf(kind))
            return ReadFact(kind);
        var part = _name.Id == RuleIds.Tie ? MeetingRuleKind.Tie : AsRule?.Part ?? RuleGrammar.PartsOf(_name.Id)[0];
        return ForNamedMeeting(builder.RowFor(_name.Id, part, _typed));
    }

    private RuleRow ForNamedMeeting(RuleRow row) =>
        _name.Body is null || row.Part == MeetingRuleKind.Deadline ? row : row with { Key = row.Key with { Case = _name.Case } };

    // "Proxies" is also a deadline, and a user may have called a decision "limit".
    private bool IsRuleWithIdOf(RowKind kind) =>
        _typed.Words is null or RowWording.None
            ? _meeting.Find(_name.Id) is not null
            : (_meeting.Find(_name.Id) is not null || kind.Name == "proxies")
                && RowGrammar.Read(new(_meeting.Body, _name.Id), _typed.Words, _context).Value is RuleRow;

    // A name that is close to a known one may be a correction that went astray.
    private void EnsureItIsMeantAsNew()
    {
        var mistyped = RuleNames.MistypedAs(_name.Id);
        if (mistyped is not null)
            throw new ByLawException($"There is no rule \"{_name.Id}\". Did you mean {mistyped}?")
            {
                Choices = [Renamed(RuleIds.TitleOf(mistyped), mistyped)],
            };
        // With only a body or a meeting for a name, the words may be any of its rules.
        string[] general = [RuleIds.Notice, RuleIds.Quorum, RuleIds.Request, RuleIds.Ordinary, "term", RuleIds.Seats];
        if (_name is { Id: "", Body: not null } && general.SelectMany(Proposals).ToArray() is [_, ..] proposals)
            throw new ByLawException($"Which rule of \"{_typed.Name}\" is this?") { Choices = proposals };
        if (AsRule is not { } rule || _name.Id.Length == 0 || !_name.Id.All(c => char.IsLetterOrDigit(c) || c is '-' or '.'))
            throw new ByLawException(
                $"There is no rule \"{_typed.Name}\". Use {Writing.List(_meeting.Rows.Select(known => known.View.TypedAs), "or")}. A new one needs a name of letters and hyphens, and words such as {RowWording.Examples(MeetingRuleKind.Majority)}."
            );
        var isDeadline = rule.Part == MeetingRuleKind.Deadline;
        var alike = _meeting
            .Rows.Where(row => row.Part != MeetingRuleKind.Tie && (row.Part == MeetingRuleKind.Deadline) == isDeadline)
            .ToList();
        var near = Nearest.To(_name.Id, alike.Select(row => row.Id));
        var hasOwnClause = Cited is not null && (isDeadline || !alike.Exists(row => row.Id == near && HasSameClause(row)));
        // A bare number may as well be a quorum.
        var isMajority = rule.Part == MeetingRuleKind.Majority && (Cited is not null || !_typed.Words!.All(char.IsDigit));
        var isPlainlyNew = (isDeadline || isMajority) && (near is null || hasOwnClause);
        if (_isCalledNew || MayBeNew || (isPlainlyNew && _typed.Name.EndsWith(_name.Id, StringComparison.OrdinalIgnoreCase)))
            return;
        var offered = alike.OrderBy(row => (row.Id != near, !HasSameClause(row), row.Part != rule.Part)).Take(MostOffered);
        throw new ByLawException($"There is no rule \"{_typed.Name}\". Which do you mean?")
        {
            Choices =
            [
                .. offered.Select(row => Renamed(row.View.Label, row.Id)),
                new($"A new {(isDeadline ? "deadline" : "decision")}: {_name.Id}", $"new {_typed}"),
            ],
        };

        bool HasSameClause(Row row) => row.Sources.Intersect(Cited ?? []).Any();
    }

    private IEnumerable<RuleChoice> Proposals(string id) =>
        new RowProposer(_typed, _context, _meeting).Offer(new(_meeting.Body, id, id == RuleIds.Request ? null : _name.Case)).Take(3);

    private RuleChoice Renamed(string label, string id) =>
        new(label, $"{_typed with { Name = _name.Body is { } body ? $"{new RuleKey(body, id, _name.Case)}" : id }}");

    private Row ReadFact(RowKind kind)
    {
        var way = _name.Id[..Math.Max(0, _name.Id.Length - kind.Name.Length - 1)];
        var powers = _rules.Book.Rows.OfType<PowerRow>().Where(power => power.Way == way).ToList();
        var key = new RuleKey((_name.Case is null ? _name.Body : null) ?? OwnerOf(kind, powers), _name.Id);
        var row = _typed.Words is { } words
            ? _typed.Require(Parse(key, kind, words), TypedRow.ExamplesOf(kind), new RowProposer(_typed, _context, _meeting).For(key))
            : Held(key) ?? DecidersAsRead(key, way, powers) ?? throw AskForWords(kind);
        var sources = Cited
            ?? Held(row.Key)?.Sources
            ?? [.. powers.Where(power => IsAbout(row, power)).SelectMany(power => power.Sources).Distinct()];
        return row with { Sources = sources };

        static bool IsAbout(Row row, PowerRow power) =>
            row is DecidersRow deciders ? deciders.Bodies.Any(body => body.Id == power.Key.Body) : row.Key.Body == power.Key.Body;
    }

    // "seats=9" gives their number.
    private Parsed<Row> Parse(RuleKey key, RowKind kind, string words) =>
        key.Id == RuleIds.Seats && RowGrammar.Read(key with { Id = "size" }, words, _context) is { Value: SizeRow } size
            ? size
            : RowGrammar.Read(key, kind, words, _context);

    private Row? Held(RuleKey key) =>
        ($"{key}" == SeatRow.OfBoard ? _rules.Page.Seats : null)
        ?? _rules.Book.Rows.FirstOrDefault(row => row.Key == key && row is not (GapRow or PowerRow or BodyRow));

    // A rulebook holds the powers in place of that row.
    private DecidersRow? DecidersAsRead(RuleKey key, string way, List<PowerRow> powers) =>
        powers is [_, ..] && key.Id == DecidersRow.KeyOf(way).Id
            ? new(way, [.. powers.Select(power => power.Key.Body).Distinct().Select(_rules.Book.ChooserOf)])
            : null;

    private string OwnerOf(RowKind kind, List<PowerRow> powers) =>
        kind.Name switch
        {
            _ when powers is [var only] => only.Key.Body,
            "wait" => BodyIds.Members,
            "meets" or "proxies" or "delivery" => _meeting.Body,
            _ => _meeting.Body == BodyIds.Members && RowKind.OfBodies.Contains(kind) ? BodyIds.Board : _meeting.Body,
        };

    private ByLawException AskForWords(RowKind kind) =>
        new($"{kind.Title}: Apparat found no rule. Choose one, or write your own in the same way.")
        {
            Choices = [.. kind.Examples.Select(words => new RuleChoice(words, $"{_typed with { Words = words }}"))],
        };
}
