namespace Apparat.Sentences;

/// <summary>Where a pattern was found, and the words it accounts for.</summary>
internal sealed class PatternMatch(Token[] tokens, int end)
{
    private readonly Stack<Token> _taken = [];
    private Dictionary<string, Range>? _named;

    public int Start { get; private set; }
    public int End => end;

    /// <summary>The tokens it matched, without those it passed over.</summary>
    public Token[] Words => field ??= [.. _taken];

    /// <summary>The tokens kept under a name; none if that part was left out.</summary>
    public Token[] this[string name] => _named is not null && _named.TryGetValue(name, out var range) ? tokens[range] : [];

    public bool Has(string name) => this[name].Length > 0;

    /// <summary>The one body kept under a name.</summary>
    public KnownBody? Body(string name) => this[name].Bodies() is [var body] ? body : null;

    public int? Number(string name) => this[name].Find(Token.Number)?.Value;

    public PatternMatch From(int at)
    {
        Start = at;
        return this;
    }

    public PatternMatch Take(int at)
    {
        _taken.Push(tokens[at]);
        return this;
    }

    public PatternMatch Close(string name, int at)
    {
        (_named ??= new())[name] = at..at;
        return this;
    }

    public PatternMatch Open(string name, int at)
    {
        _named![name] = at.._named[name].End;
        return this;
    }
}
