namespace Apparat.Readers;

/// <summary>Holds the figures of an answer against those of its quotation.</summary>
internal static class QuotedFigureChecker
{
    private const int DaysInAMonth = 30;

    /// <summary>The quotation's words for its figures, if it has figures of that kind and the answer has another; otherwise none.</summary>
    public static List<string> Against(RuleQuestion question, CanonicalAnswer answer, Token[] tokens)
    {
        var figures = tokens
            .Where((token, at) => token.Symbol is not "majority" || !RequiredCountReader.IsPartOfAnother(tokens, at))
            .Select(token => (token.Text, Means: MeaningsOf(token, question.Kind)))
            .Where(f => f.Means.Length > 0)
            .ToList();
        var given = answer.Text.Split(['(', ',', ')', '-']).Where(part => part is "majority" or [>= '0' and <= '9', ..]);
        // Seats may be a sum, as of "the officers and five others".
        var isSum =
            question.Kind == AnswerKind.Seats
            && (tokens.Any(token => token.Symbol is "and" or "plus") || tokens.Count(token => token.Symbol == ",") > 1);
        return isSum || given.All(part => figures.Exists(figure => figure.Means.Contains(part)))
            ? []
            : [.. figures.Select(f => f.Text).Distinct()];
    }

    // "Half" is a majority with "more than" or "plus one". A bare number may begin a period: "10 to 60 days".
    private static string[] MeaningsOf(Token token, AnswerKind kind) =>
        (token.Symbol, kind) switch
        {
            ("majority", AnswerKind.Vote or AnswerKind.Amount) => ["majority"],
            (Token.Share, AnswerKind.Vote or AnswerKind.Amount) when CanonicalAnswer.Share(token.Value, token.Unit).Text is var share =>
                share is "1/2" ? [share, "majority"] : [share],
            (Token.Number, AnswerKind.Vote or AnswerKind.Amount)
                when token.Count is { } count && (count.Amount.IsShare || kind == AnswerKind.Amount) =>
            [
                count.Spelling.Text,
                CanonicalAnswer.Of(token.Value).Text,
            ],
            (Token.Number, AnswerKind.Amount or AnswerKind.Seats or AnswerKind.Days) => [CanonicalAnswer.Of(token.Value).Text],
            (Token.Length, AnswerKind.Days) => [CanonicalAnswer.Of(token.Value * token.Unit).Text],
            (Token.Length, AnswerKind.Months) when token.Unit >= DaysInAMonth =>
            [
                CanonicalAnswer.Of(token.Value * (token.Unit / DaysInAMonth)).Text,
            ],
            _ => [],
        };
}
