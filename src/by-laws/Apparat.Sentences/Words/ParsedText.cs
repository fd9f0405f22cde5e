using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace Apparat.Sentences;

/// <summary>
/// A sentence, heading or question with its words, figures and phrases. Each is worked out once, on first use, and every reader gets
/// the same.
/// </summary>
internal sealed class ParsedText
{
    // Real sentences are shorter. A lead-in is joined to each of its items, so the limit keeps the cost linear.
    private const int MostJoined = 400;

    private const int MostQuoted = 32;

    // The public records of a document hold plain strings. A parse is kept with its string, for as long as that lives.
    private static readonly ConditionalWeakTable<string, ParsedText> Known = [];

    private readonly ParsedText[]? _parts;

    private ParsedText(string text, ParsedText[]? parts = null) => (Text, _parts) = (text, parts);

    public string Text { get; }

    /// <summary>What a <see cref="TokenPattern"/> sees: set phrases are folded, and figures are read.</summary>
    public Token[] Tokens => field ??= Collect(part => part.Tokens) ?? Tokenizer.Read(Text);

    /// <summary>Its words as typed, in small letters.</summary>
    public string[] Words => field ??= Collect(part => part.Words) ?? [.. WordScanner.Words(Text)];

    /// <summary>What a <see cref="PhraseList"/> sees.</summary>
    public string[] Stems => field ??= Array.ConvertAll(PlacedStems, stem => stem.Symbol);

    private Token[] PlacedStems => field ??= Collect(part => part.PlacedStems) ?? StemTokenizer.Read(Text);

    // For each list of phrases, the set of its entries that were found.
    private ConcurrentDictionary<object, object> Tags => field ??= new(concurrencyLevel: 1, capacity: 1);

    public static ParsedText Of(string text) => Known.GetValue(text, own => new(own));

    /// <summary>Texts that are read as one, such as a lead-in and its item. None is parsed again.</summary>
    public static ParsedText Join(params IEnumerable<string?> texts)
    {
        ParsedText[] parts = [.. texts.Where(text => !string.IsNullOrEmpty(text)).Select(text => Of(text!))];
        return parts is [var only] && only.PlacedStems.Length <= MostJoined
            ? only
            : new(string.Join(' ', parts.Select(part => part.Shortened)), parts);
    }

    /// <summary>The entries of a list that it has a phrase of.</summary>
    public IReadOnlySet<T> Find<T>(PhraseList<T> list)
        where T : struct, Enum => (HashSet<T>)(Tags.TryGetValue(list, out var found) ? found : Tags.GetOrAdd(list, list.NamesIn(Stems)));

    /// <summary>The stems from one of its tokens up to another. Null stands for its start or its end.</summary>
    public string[] StemsBetween(Token? first, Token? next) =>
        Stems[(first is null ? 0 : CountStems(first, first.Start))..(next is null ? Stems.Length : CountStems(next, next.Start))];

    /// <summary>The stems from one of its tokens to the end of another.</summary>
    public string[] StemsOf(Token first, Token last) => Stems[CountStems(first, first.Start)..CountStems(last, last.End)];

    /// <summary>Its stems with <c>@</c> in the place of a figure.</summary>
    public string[] StemsAround(Token figure) => [.. StemsBetween(null, figure), "@", .. Stems[CountStems(figure, figure.End)..]];

    /// <summary>The words around a stem as typed: all of a short sentence, or else as many whole phrases as fit. Not for joined texts.</summary>
    public string QuoteAround(int stem)
    {
        if (Stems.Length == 0)
            return $"“{Text}”";
        int[] ends = [-1, .. Enumerable.Range(0, Stems.Length).Where(at => Stems[at] is "," or ";" or ":"), Stems.Length];
        var (first, next) = (
            from start in ends.Where(at => at < stem).TakeLast(MostQuoted)
            from end in ends.Where(at => at > stem).Take(MostQuoted)
            where end - start <= MostQuoted
            select (From: start + 1, To: end)
        )
            .DefaultIfEmpty(Window(ends.Last(at => at < stem) + 1, ends.First(at => at > stem)))
            .MaxBy(span => span.To - span.From);
        var words = Text[(first == 0 ? 0 : PlacedStems[first].Start)..(next < Stems.Length ? PlacedStems[next].Start : Text.Length)];
        return $"“{(first > 0 ? "… " : "")}{words.TrimEnd('.', ',', ';', ':', '(', ' ')}{(next < Stems.Length - 1 ? " …" : "")}”";

        (int From, int To) Window(int start, int end)
        {
            start = Math.Max(start, Math.Min(stem - (MostQuoted / 2), end - MostQuoted));
            return (start, Math.Min(end, start + MostQuoted));
        }
    }

    private string Shortened => PlacedStems.Length > MostJoined ? Text[..PlacedStems[MostJoined].Start] : Text;

    // Those before a place in the text of a token.
    private int CountStems(Token token, int place) =>
        (_parts ?? []).TakeWhile(part => !ReferenceEquals(part.Text, token.Source)).Sum(part => Math.Min(MostJoined, part.Stems.Length))
        + Of(token.Source).PlacedStems.Take(_parts is null ? int.MaxValue : MostJoined).TakeWhile(stem => stem.Start < place).Count();

    private T[]? Collect<T>(Func<ParsedText, T[]> layer) => _parts?.SelectMany(part => layer(part).Take(MostJoined)).ToArray();
}
