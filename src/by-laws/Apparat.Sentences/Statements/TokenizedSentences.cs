namespace Apparat.Sentences;

/// <summary>The sentences of a document as tokens, with lists and their lead-ins put together.</summary>
internal sealed class TokenizedSentences
{
    /// <summary>Longer sentences are left open, which keeps the cost linear. The longest in real by-laws have half as many words.</summary>
    public const int MostTokens = 400;

    private const int DeepestList = 6;
    private const int LongestEntry = 16;

    private static readonly TokenPattern OpensEntries = new([
        new(
            "list/of-entries",
            "The Board consists of:\nthe Chair\nthe Treasurer",
            "( consist [of] | be|include|elect|appoint|namely|officer|member|position | as follow | following ) [atleast] [:|,] $"
        ),
        new(
            "list/of-the-following",
            "The club has the following posts each season:\nthe Chair\nthe Treasurer",
            "following [elected] officer|person|post|position ... : $"
        ),
    ]);
    private static readonly TokenPattern Holder = new([
        new(
            "list/person-ceases",
            "A person ceases to be a director if they:\nare removed by the members",
            "person [shall] cease to be who=.. if"
        ),
        new("list/holder-ceases", "A director shall leave if they:\nare removed by the members", "[office of] who=.. 's|shall|cease|be"),
    ]);
    private static readonly HashSet<string> RunsOn = WordScanner.Set(
        "shall be have to of by for if unless when who that they not and or on from elect appoint"
    );

    private readonly IReadOnlyList<SourceSentence> _sentences;
    private readonly ILookup<int?, int> _items;

    public TokenizedSentences(IReadOnlyList<SourceSentence> sentences, CancellationToken cancel)
    {
        _sentences = sentences;
        _items = Enumerable.Range(0, Count).ToLookup(LeadIn);
        (AsWritten, Tokens) = (new Token[Count][], new Token[Count][]);
        for (var i = 0; i < Count; i++)
        {
            cancel.ThrowIfCancellationRequested();
            AsWritten[i] = ParsedText.Of(sentences[i].Text).Tokens;
            Tokens[i] = WithoutLabel(sentences[i], AsWritten[i]);
        }
    }

    public int Count => _sentences.Count;
    public Token[][] AsWritten { get; }

    /// <summary>The same without a label that repeats the heading.</summary>
    public Token[][] Tokens { get; }

    /// <summary>The headings of list items, which often name an office: "(a) Treasurer: keeps the books".</summary>
    public IEnumerable<Token[]> ItemHeadings(int index) =>
        _items[index]
            .Select(i => _sentences[i].Headings)
            .Where(h => !h.IsDefaultOrEmpty && h.Length > _sentences[index].Headings.AsSpan().Length)
            .Select(h => ParsedText.Of(h[^1]).Tokens)
            .Where(t => t.Length is > 0 and <= LongestEntry);

    public int? LeadIn(int index) => _sentences[index].LeadIn is >= 0 and var lead && lead < index ? lead : null;

    /// <summary>A sentence with its list, if that only names who belongs: "The officers are: a Chair; a Treasurer".</summary>
    public Token[] WithItems(int index)
    {
        var (lead, items) = (Tokens[index], _items[index].Select(i => Tokens[i].Trimmed()).Where(t => t.Length > 0).ToList());
        if (lead.Has("officer") && ItemHeadings(index).ToList() is [_, _, ..] offices)
            items = offices;
        if (
            items.Count == 0
            || !OpensEntries.IsIn(lead)
            || items.Count(t =>
                t.TakeWhile(w => w.Symbol is not ("," or "who")).ToArray() is { Length: <= LongestEntry } entry
                && !entry.Has("shall", "be")
                && entry.At(0) != "to"
            ) * 2
                <= items.Count
        )
            return lead;
        Token[] whole = [.. Opening(lead), .. items.SelectMany(item => item.Append(Mark(",", item[^1]))).SkipLast(1)];
        return whole.Length <= MostTokens ? whole : lead;
    }

    /// <summary>A list item as the sentence that it makes with its lead-ins.</summary>
    public Token[] Whole(int index)
    {
        var words = WithItems(index).Trimmed();
        for (var depth = 0; depth < DeepestList && LeadIn(index) is { } lead && Tokens[lead].Length <= MostTokens; depth++, index = lead)
        {
            var opening = Opening(Tokens[lead]);
            // "Membership ends if: the member is expelled by the Board" gives the Board a power.
            var givesGrounds =
                opening is [.., { Symbol: "if" or "when" }]
                && opening.Has("terminated", "terminate", "cease", "end", "vacant", "vacated")
                && words.Has("removed", "expelled");
            if (
                opening is [.., { Symbol: "if" }, { Symbol: "they" }]
                && words is [{ Symbol: "be" }, { Symbol: "removed" or "expelled" }, ..]
                && Holder.At(opening, 0) is { } holder
            )
                return [.. holder["who"], .. words];
            if ((givesGrounds || opening is [.., { Symbol: ":" }]) && StandsAlone(words))
                break;
            words = [.. opening, .. opening.At(opening.Length - 1) is "to" or "shall" && words.At(0) == "to" ? words[1..] : words];
        }
        return words;
    }

    // "Quorum: Five members ..." under the heading "Quorum"
    private static Token[] WithoutLabel(SourceSentence sentence, Token[] words)
    {
        if (sentence.Headings.AsSpan() is not [.., var label] || !sentence.Text.StartsWith(label + ":", StringComparison.OrdinalIgnoreCase))
            return words;
        var rest = Array.FindAll(words, t => t.Start > label.Length);
        return StatementGrammar.MainVerb(rest) > 0 ? rest : words;
    }

    private static Token[] Opening(Token[] lead)
    {
        var words = lead is [.. var before, { Symbol: ":" or "," }] ? before : lead;
        return words.Length == 0 || RunsOn.Contains(words[^1].Symbol) ? words : [.. words, Mark(":", words[^1])];
    }

    private static bool StandsAlone(Token[] item) =>
        item.At(0) is "if" or "when"
            ? item.Has("shall") && item.Has(",")
            : item.At(0) is not ("to" or "by" or "on") && !WordLists.Verbs.Contains(item.At(0)) && StatementGrammar.MainVerb(item) > 0;

    private static Token Mark(string symbol, Token after) => new(symbol, after.Source, after.End - 1, after.End);
}
