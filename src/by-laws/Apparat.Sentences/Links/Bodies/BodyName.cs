namespace Apparat.Sentences;

/// <summary>A name as one sentence gives it: its main noun, and the words that tell it from others with that noun.</summary>
internal sealed class BodyName
{
    private readonly NounPart _part;
    private readonly NounPart? _of;

    // "The chair of each committee" is not the Chair.
    private readonly bool _isOneOfEach;

    public BodyName(NounPart part, NounPart? of)
    {
        (_part, Head) = (part, part.Nouns[^1].Symbol);
        _isOneOfEach =
            Head.Is(WordClass.Office) && of is not null && of.Has("each", "every") && of.Nouns is [.., var unit] && unit.Is(WordClass.Body);
        var whose = of?.Nouns.LastOrDefault();
        Sitters =
            Head.Is(WordClass.Body)
            && whose is { IsPlural: true }
            && !whose.Is(WordClass.Seat | WordClass.Member | WordClass.People)
            && !of!.Has("the")
                ? whose.Symbol
                : null;
        _of = whose is not null && (_isOneOfEach || IsPartOfName(of!, whose)) ? of : null;
        Modifiers =
        [
            .. part.Nouns.SkipLast(1).Concat(whose?.Is(WordClass.Sitter) == true ? [] : _of?.Nouns ?? []).Select(word => word.Symbol),
        ];
        Key =
            string.Join(' ', Modifiers.Order(StringComparer.Ordinal).Append(Head))
            + ((Head.Is(WordClass.Sitter) || (Head.Is(WordClass.People) && Head.Is(WordClass.Outsider))) && !IsOneOfMany ? " alone" : "");
    }

    public string Head { get; }

    public string[] Modifiers { get; }

    /// <summary>"warden" for the Council of Wardens.</summary>
    public string? Sitters { get; }

    /// <summary>The same for equal names. "The Governor" is not one of "the governors".</summary>
    public string Key { get; }

    public bool IsPlural => _part.Nouns[^1].IsPlural;

    public bool IsOneOfMany =>
        IsPlural
        || _isOneOfEach
        || _part.Has("each", "every", "any", "no", "1", "another")
        || (
            _part.Has("a", "an")
            && Head.Is(WordClass.Sitter | WordClass.People)
            && Head != "commissioner"
            && (_part.Nouns is [_] || Head.Is(WordClass.People))
        );

    public bool HasArticle => _part.Words.Count > _part.Nouns.Count;

    public bool IsDefinite => _part.Has("the");

    public bool HasCapitals => _part.Nouns.TrueForAll(word => word.HasCapital());

    /// <summary>Whether it points to the body that was just named, as "that committee" does.</summary>
    public bool PointsBack => _part.Has("that", "this", "those", "these", "said", "such");

    public string Initials =>
        string.Concat(_part.Nouns.Concat(_of?.Nouns ?? []).SelectMany(word => word.Symbol.Split('-')).Select(part => part[0]));

    public IEnumerable<string> Words => Modifiers.Append(Head);

    /// <summary>As it is written, with a capital for each word.</summary>
    public string Shown(bool inPlural)
    {
        var own = inPlural && !IsPlural ? Inflection.Plural(Spell(_part)) : Spell(_part);
        return _of is null ? own
            : _of.Nouns[0].Start < _part.Nouns[0].Start ? $"{Spell(_of)}{(_of.Nouns[^1].IsPlural ? "'" : "'s")} {own}"
            : $"{own} of {(_of.Has("the") ? "the " : "")}{Spell(_of)}";
    }

    private static string Spell(NounPart part) =>
        string.Join(
            ' ',
            part.Words.SkipWhile(word => word != part.Nouns[0])
                .Where(word => part.Nouns.Contains(word) || word.Symbol == "and")
                .Select(Spell)
        );

    private static string Spell(Token word) =>
        word.Symbol == "and" ? word.Symbol
        : word.Text.Length > 0 ? Writing.Capital(word.Text)
        : word.Symbol == "sole-member" ? "Sole Member"
        : word.Symbol == "ceo" ? "Chief Executive"
        : Writing.Capital(word.IsPlural ? Inflection.Plural(word.Symbol) : word.Symbol);

    // "The Chamber of Commerce" is a name. "The Chair of the Board" and "a board of nine people" say nothing more than their first noun.
    private bool IsPartOfName(NounPart of, Token whose) =>
        Head.Is(WordClass.Delegate) ? whose.Is(WordClass.Body)
        : Head == "sole-member" ? false
        : Head.Is(WordClass.Sitter) && of.Nouns.Count > 1 && whose.Start < _part.Nouns[0].Start ? of.Nouns[0].Is(WordClass.Outsider)
        : of.Share is null
            && !whose.Is(WordClass.Organisation | WordClass.Board | WordClass.Seat | WordClass.Pronoun | WordClass.Time)
            && !of.Has("each", "every", "its", "their", "our", "my", "this");
}
