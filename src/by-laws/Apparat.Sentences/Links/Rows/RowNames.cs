namespace Apparat.Sentences;

/// <summary>Gives the bodies of a text their ids in the rulebook, and its sentences their citations.</summary>
internal sealed class RowNames
{
    private readonly Dictionary<NamedBody, string> _ids = [];
    private readonly HashSet<string> _taken = [];
    private readonly HashSet<NamedBody> _rivalElectorates;
    private readonly Func<int, Excerpt> _cite;

    /// <param name="roles">Who is who on the page of rules.</param>
    /// <param name="cite">Gives the sentence with an index.</param>
    public RowNames(ResolvedText text, RoleNames roles, Func<int, Excerpt> cite)
    {
        _cite = cite;
        if (text.Find(roles.Members) is { } people && text.AreCalledMembers(people))
            _ids[people] = BodyIds.Members;
        if (text.Find(roles.Chair) is { IsElectorate: false } officer)
            (Chair, _ids[officer]) = (officer, BodyIds.Chair);
        (_ids[text.Members], _ids[text.Board]) = (BodyIds.Members, BodyIds.Board);

        // "Owners" and "residents" are the same people, unless each have seats of their own.
        var seated = text.Choices.Where(choice =>
            choice.By.IsElectorate
            && choice.Of == text.Board
            && choice.Patient.Share is not null
            && (choice.Statement.Agents is [_] || choice.Statement.SaysEach)
        );
        _rivalElectorates =
        [
            .. seated
                .OrderBy(choice => choice.By != text.Members)
                .ThenByDescending(choice => choice.Patient.Share!.Seats)
                .Select(choice => choice.By)
                .Distinct()
                .Skip(1),
        ];
    }

    /// <summary>Null if the text does not name one.</summary>
    public NamedBody? Chair { get; }

    /// <summary>Those that have got an id of their own so far.</summary>
    public List<NamedBody> Further { get; } = [];

    public string IdOf(NamedBody body)
    {
        if (_ids.TryGetValue(body, out var known))
            return known;
        if (body.IsElectorate && !_rivalElectorates.Contains(body))
            return BodyIds.Members;
        Further.Add(body);
        _taken.Add(_ids[body] = BodyIds.NewFor(body.Shown, _taken.Contains));
        return _ids[body];
    }

    public NamedBody BodyWith(string id) => _ids.First(known => known.Value == id).Key;

    public Row RowOf(NamedBody body) =>
        new BodyRow(IdOf(body), body.Shown)
        {
            Role = RoleOf(body),
            IsProperName = body.IsProperName,
            IsPerson = body.IsPerson,
            Sources = [Cite(body)],
            Certainty = Certainty.Sure,
        };

    public SeatChooser ChooserOf(NamedBody body) => new(RoleOf(body), body.Shown) { Id = IdOf(body) };

    public string RoleOf(NamedBody body) =>
        BodyIds.IsMain(IdOf(body)) ? IdOf(body)
        : !body.IsChosen && body.HasOutsideName ? BodyIds.Outside
        : body.IsOnePerson ? BodyIds.Officer
        : BodyIds.Committee;

    public Excerpt Cite(LinkSentence sentence) => _cite(sentence.Index);

    public Excerpt Cite(NamedBody body) => _cite(body.Sentence);

    /// <summary>A power that a body can use at will, or may be able to.</summary>
    public Row[] AtWill(NamedBody holder, string decision, NamedBody over, bool isSure, params IEnumerable<LinkSentence> sentences)
    {
        var power = new PowerRow(new(IdOf(holder), RuleIds.On(decision, IdOf(over))))
        {
            Sources = [.. sentences.Distinct().Select(Cite)],
            Certainty = Certainty.Sure,
        };
        return
        [
            power,
            new FreeRow(power.Key.Body, power.Way, IsFree: true)
            {
                Sources = power.Sources,
                Certainty = isSure ? Certainty.Sure : Certainty.PleaseCheck,
            },
        ];
    }

    public UnreadRow Unread(NamedBody over, LinkKind kind, params IEnumerable<LinkSentence> sentences) =>
        new(IdOf(over), kind) { Sources = [.. sentences.Distinct().Select(Cite)] };
}
