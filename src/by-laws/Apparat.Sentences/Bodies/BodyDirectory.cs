namespace Apparat.Sentences;

/// <summary>The bodies and offices of one document, under all their names.</summary>
internal sealed class BodyDirectory
{
    private readonly Dictionary<string, KnownBody> _byKey = [];
    private readonly Dictionary<string, int> _longestFrom = [];

    public List<KnownBody> All { get; } = [];

    /// <summary>The ordinary members; null for a foundation that has none.</summary>
    public KnownBody? Membership { get; set; }

    /// <summary>Whether the document says only that no members vote, so that it may have others.</summary>
    public bool MayHaveVotelessMembers { get; set; }

    /// <summary>What "general meeting" means: the members, unless a scenario declares their meeting separately.</summary>
    public KnownBody? GeneralMeeting
    {
        get => field ?? Membership;
        set;
    }

    public KnownBody? Governing { get; set; }

    /// <summary>What "the officers" means.</summary>
    public IReadOnlyList<KnownBody> Officers { get; set; } = [];

    /// <summary>Whether the document itself says who the officers are.</summary>
    public bool ListsOfficers { get; set; }

    /// <summary>What stands for the committees that a document allows but does not name.</summary>
    public KnownBody? UnnamedCommittee { get; set; }

    /// <summary>The bodies that a scenario declares.</summary>
    public static BodyDirectory Of(IReadOnlyList<Body> bodies)
    {
        var who = new BodyDirectory();
        foreach (var body in bodies)
        {
            var noun = ParsedText.Of(body.Name).Tokens.TakeWhile(t => t.Symbol != "of").LastOrDefault()?.Symbol ?? "";
            var known = who.Add(new(body.Name, body.Kind, noun) { Each = body.Each });
            foreach (var name in body.Also.Prepend(body.Each ?? body.Name).Prepend(body.Name))
                who.Call(known, KeyOf(name), name);
            who.Governing ??= body.Governs ? known : null;
        }
        foreach (var (body, known) in bodies.Zip(who.All))
            known.Of = body.Of is null ? null : who.Find(KeyOf(body.Of));
        who.Membership = who.Find("member") ?? who.All.Find(b => b.Kind == BodyKind.Membership);
        who.GeneralMeeting = who.All.Find(b => b.Kind == BodyKind.Meeting);
        who.Officers = who.Find("officer") is { } officers ? [officers] : who.All.FindAll(b => b.IsOffice);
        return who;
    }

    public static string KeyOf(Token[] name) => string.Join(' ', name.Select(t => t.Symbol));

    public static string KeyOf(string name) => KeyOf(ParsedText.Of(name).Tokens);

    public KnownBody Add(KnownBody body)
    {
        All.Add(body);
        return body;
    }

    /// <summary>Gives a body a name, unless another body has it.</summary>
    public void Call(KnownBody body, string key, string spelt)
    {
        if (!_byKey.TryAdd(key, body))
            return;
        var words = key.Split(' ');
        _longestFrom[words[0]] = Math.Max(words.Length, _longestFrom.GetValueOrDefault(words[0]));
        body.Also.Add(spelt);
    }

    public KnownBody? Find(string key) => _byKey.GetValueOrDefault(key);

    /// <summary>The body with the longest name that starts at a token.</summary>
    public (KnownBody Body, int End)? At(Token[] tokens, int at)
    {
        for (var end = Math.Min(tokens.Length, at + _longestFrom.GetValueOrDefault(tokens[at].Symbol)); end > at; end--)
        {
            if (Find(KeyOf(tokens[at..end])) is { } body && tokens[end - 1] is not { Symbol: "elect", IsPlural: true })
                return (body, end);
        }
        return null;
    }
}
