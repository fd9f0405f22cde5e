namespace Apparat.Reviewing;

/// <summary>Marks every number of a quotation, in words or in digits. No reader has a say in it.</summary>
internal static class NumberMarker
{
    /// <summary>So many words after a share may say that it is not one of people.</summary>
    private const int WordsOnTheWhole = 4;

    public static NumberedClause Mark(Excerpt clause)
    {
        var tokens = ParsedText.Of(clause.Quote).Tokens;
        var read = tokens.Select((_, at) => NumberAt(tokens, at, clause.Quote)).OfType<MarkedNumber>().ToList();
        var others = FiguresIn(clause.Quote).Where(figure => !read.Exists(one => one.Start < figure.End && figure.Start < one.End));
        return new(clause, [.. read.Select(number => AfterItsWords(number, clause.Quote)).Concat(others).OrderBy(number => number.Start)]);
    }

    private static MarkedNumber AfterItsWords(MarkedNumber number, string text) =>
        text[..number.Start].ToLowerInvariant().Split(' ', StringSplitOptions.RemoveEmptyEntries) switch
        {
            [.., TickBox.Empty] => new(number.Start, number.End),
            [.., "no" or "not" or "nor", "more", "than"] or [.., "at", "most"] => number with { IsUpperBound = true },
            [.., "more", "than"] => number with { MustBeExceeded = true },
            _ => number,
        };

    private static MarkedNumber? NumberAt(Token[] tokens, int at, string text)
    {
        var token = tokens[at];
        var mark = new MarkedNumber(token.Start, token.End);
        return token.Symbol switch
        {
            _ when token.Period is { } period => tokens.At(at + 1) is "after" or "following" ? mark : mark with { Period = period },
            Token.Number => mark with { Amount = new(token.Value), Period = PeriodBefore(tokens, at, text) },
            Token.Share => IsOfPeople(tokens, at) ? mark with { Amount = CanonicalAnswer.Reduced(token.Value, token.Unit) } : mark,
            // In "a two-thirds majority" the share is the number.
            "majority" when tokens.At(at - 1) == Token.Share => null,
            "majority" when token.Count is null || !IsOfPeople(tokens, at) => mark,
            "majority" when token.Has("plus") => mark with { Amount = new(1, 2), Plus = 1 },
            "majority" => mark with { Amount = Quantity.Majority },
            Token.Length or Token.Unclear => mark,
            _ => token.Count is { } all ? mark with { Amount = all.Amount } : null,
        };
    }

    // "14 days' notice (21 for the annual meeting)". After hours, weeks or months, the unit of a bare number is anybody's guess.
    private static NoticeLength? PeriodBefore(Token[] tokens, int at, string text) =>
        tokens.At(at - 1) is "<open>" or "or" or "and" or "but" or "," or ";"
        && tokens.At(at + 1) is "for" or "in" or "if" or "at" or "<close>"
        && tokens[..at].LastOrDefault(IsNumber) is { Symbol: Token.Length, Period: { } period } length
        && text[length.Start..length.End].Contains("day", StringComparison.OrdinalIgnoreCase)
        && !tokens[Math.Max(0, at - 3)..at].Has("rule", "clause", "section", "article")
            ? period with
            {
                Count = tokens[at].Value,
            }
            : null;

    private static bool IsNumber(Token token) => token.Symbol is Token.Number or Token.Length;

    // "Half of that required for the first meeting" is a share of another figure.
    private static bool IsOfPeople(Token[] tokens, int at) =>
        tokens[at].Count is not null
        && !(
            tokens.At(at + 1) == "of"
            && (tokens.At(at + 2) == "that" || tokens.Skip(at).Take(WordsOnTheWhole).ToArray().Has("quorum", "required"))
        );

    // The numbers of clauses, dates and sums of money are no figures for the readers.
    private static IEnumerable<MarkedNumber> FiguresIn(string text)
    {
        for (var (start, before) = (0, ""); start < text.Length; start = WordScanner.End(text, start))
        {
            var word = text[start..WordScanner.End(text, start)].ToLowerInvariant();
            var isSpelt = (NumberWords.Value(word) ?? NumberTokenReader.Multiple(word)) is not null || word is "twice" or "double";
            if (word.Any(char.IsNumber) || (isSpelt && (before, word) is not ("no", "one")))
                yield return new(start, start + word.Length);
            before = char.IsLetter(word[0]) ? word : before;
        }
    }
}
