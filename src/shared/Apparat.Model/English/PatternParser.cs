using System.Collections.Concurrent;
using Piece = System.Func<Apparat.Model.PatternStep, Apparat.Model.PatternStep>;

namespace Apparat.Model;

internal enum PatternStepKind
{
    Word,

    Either,
    Open,
    Close,
    Start,
    End,
    Break,
    IsNext,
    IsNotNext,
    FewWords,
    AnyWords,
    WithinPhrase,
    WithinSentence,
    Done,
}

/// <summary>One step of a pattern, and what follows it.</summary>
internal sealed class PatternStep(PatternStepKind kind, PatternStep? next)
{
    public PatternStepKind Kind => kind;
    public PatternStep? Next => next;

    /// <summary>The way that is tried first, or the phrase that is looked ahead for.</summary>
    public PatternStep? Other { get; set; }
    public HashSet<string>? Words { get; init; }
    public string? Name { get; init; }
}

/// <summary>
/// Reads the notation in which the wordings of by-laws and claims are written:
/// <code>
/// elect|appoint     one of these words         ( a b | c )   one of these phrases
/// [a b]             may be left out            {a b}         any number of times
/// BODIES            a phrase of the lexicon    who=BODIES    kept under a name
/// !a  &amp;a            a is not next, is next     ^  $          start, end
/// ..                a few words of one clause  ...           any words
/// ~                 a new phrase starts        #             any number in figures
/// *                 a few words of one phrase  **            many words of one sentence
/// </code>
/// Each piece is a function from the steps after it to the steps with it.
/// </summary>
internal sealed class PatternParser(
    string text,
    IReadOnlyDictionary<string, string>? lexicon = null,
    Func<string, IEnumerable<string>>? spell = null
)
{
    private static readonly PatternStep Done = new(PatternStepKind.Done, null);
    private static readonly ConcurrentDictionary<string, Piece> Phrases = new();

    private readonly string _text = text + "\n";
    private int _at;

    public PatternStep Parse() => Choice('\n')(Done);

    private Piece Choice(char close)
    {
        var pieces = new Stack<Piece>();
        for (SkipSpaces(); _text[_at] != '|' && _text[_at] != close; SkipSpaces())
            pieces.Push(One());
        Piece sequence = next => pieces.Aggregate(next, (after, piece) => piece(after));
        if (_text[_at++] == close)
            return sequence;
        var others = Choice(close);
        return next => new(PatternStepKind.Either, others(next)) { Other = sequence(next) };
    }

    private Piece One() =>
        _text[_at++] switch
        {
            '(' => Choice(')'),
            '[' => Optional(Choice(']')),
            '{' => Repeated(Choice('}')),
            '!' => Ahead(PatternStepKind.IsNotNext, One()),
            '&' => Ahead(PatternStepKind.IsNext, One()),
            '^' => next => new(PatternStepKind.Start, next),
            '~' => next => new(PatternStepKind.Break, next),
            '$' => next => new(PatternStepKind.End, next),
            _ => Word(_at - 1),
        };

    private Piece Word(int start)
    {
        _at = start + _text.AsSpan(start).IndexOfAny(" )]}=\n");
        var word = _text[start.._at];
        if (word.Length == 0)
            throw new FormatException($"The brackets of this pattern do not match: {_text}");
        if (_text[_at] == '=')
        {
            _at++;
            var named = One();
            return next => new(PatternStepKind.Open, named(new(PatternStepKind.Close, next) { Name = word })) { Name = word };
        }
        if (word is ".." or "...")
            return next => new(word == ".." ? PatternStepKind.FewWords : PatternStepKind.AnyWords, next);
        if (word is "*" or "**")
            return next => new(word == "*" ? PatternStepKind.WithinPhrase : PatternStepKind.WithinSentence, next);
        if (lexicon?.GetValueOrDefault(word) is { } notation)
            return Phrases.GetOrAdd(notation, phrase => new PatternParser(phrase, lexicon).Choice('\n'));
        var words = Spelled(word.Split('|'));
        return next => new(PatternStepKind.Word, next) { Words = words };
    }

    // A name for a long list stands in many patterns, which share its set.
    private HashSet<string> Spelled(string[] words)
    {
        if (spell is null)
            return [.. words];
        var spelled = Array.ConvertAll(words, word => spell(word));
        return spelled is [HashSet<string> list] ? list : [.. spelled.SelectMany(forms => forms)];
    }

    private static Piece Optional(Piece piece) => next => new(PatternStepKind.Either, next) { Other = piece(next) };

    private static Piece Ahead(PatternStepKind kind, Piece piece) => next => new(kind, next) { Other = piece(Done) };

    private static Piece Repeated(Piece piece) =>
        next =>
        {
            var loop = new PatternStep(PatternStepKind.Either, next);
            loop.Other = piece(loop);
            return loop;
        };

    private void SkipSpaces()
    {
        while (_text[_at] == ' ')
            _at++;
    }
}
