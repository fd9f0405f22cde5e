using System.Text.RegularExpressions;

namespace Apparat.ByLaws;

/// <summary>Finds the figures and quoted words in an assistant's own sentences that nothing bears out.</summary>
internal static partial class UnsupportedFigureFinder
{
    private static readonly HashSet<string> AfterAShare = WordScanner.Set(
        "can could may must shall will would is are to or and but vote majority"
    );

    [GeneratedRegex(
        @"[""“](?<words>[^""“”]*)[""”]|(?<!\w)['‘](?<words>\w[^‘\n]*?)['’](?!\w)",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Quoted { get; }

    // "Clause 4", "rules 4 and 5", "IV.2", "4(a)".
    [GeneratedRegex(
        @"\b((?i:clause|section|article|rule|paragraph|by-?law|art\.)( [0-9][\w.-]*|s [0-9][\w.]*((,| and| to) [0-9][\w.]*)+)|([0-9]+|[A-Z]+)(\.\w+)+\b(?! ?%| per| (hours|days|weeks|months|years|times|million)\b)|[0-9]+\([a-z]+\))(\(\w+\))*|(?<=\w\))\.[0-9]+|§ ?[0-9.]+",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Reference { get; }

    /// <summary>Where they stand in the text, in order.</summary>
    /// <param name="text">The assistant's words.</param>
    /// <param name="quotations">What it quotes.</param>
    /// <param name="sums">Its facts, and the sums that were checked.</param>
    /// <param name="document">Has any words that stand in quotation marks.</param>
    public static List<Range> Unsupported(string text, FoundQuotation[] quotations, IEnumerable<string> sums, QuotableDocument document)
    {
        var worked = sums.SelectMany(sum => ParsedText.Of(sum).Tokens).ToList();
        // "A two-thirds majority" bears out no simple one.
        List<Token> known =
        [
            .. quotations
                .Select(quotation => quotation.Tokens)
                .SelectMany(words =>
                    words.Where((word, at) => word.Symbol != "majority" || !RequiredCountReader.IsPartOfAnother(words, at))
                ),
            .. worked,
        ];
        var misquoted = Quoted
            .Matches(text)
            .Where(quoted => quoted.Value.Count(' ') >= 3 && document.Find(quoted.Groups["words"].Value) is null)
            .Select(quoted => (Start: quoted.Index, End: quoted.Index + quoted.Length))
            .ToList();
        var tokens = ParsedText.Of(text).Tokens;
        var passed = Reference
            .Matches(text)
            .Select(found => (Start: found.Index, End: found.Index + found.Length))
            .Concat(misquoted)
            .ToList();
        var figures = tokens
            .Select(
                (token, at) =>
                    (
                        token.Start,
                        End: !IsBorneOut(tokens, at, known) || RateOrDateMismatchCheck.Differs(tokens, at, known) ? token.End
                        : RequiredCountReader.IsPartOfAnother(tokens, at) ? 0
                        : QuotedMajorityBases.FindOther(tokens, token, quotations) is [.., var last] ? last.End
                        : IsMisplaced(tokens, at, quotations, worked) ? token.End
                        : 0
                    )
            )
            .Where(figure => figure.End > 0)
            .Where(figure => !passed.Exists(words => figure.Start < words.End && figure.End > words.Start));
        // A marked phrase may hold a marked word.
        var marks = new List<Range>();
        foreach (var (start, end) in misquoted.Concat(figures).Order())
        {
            if (marks is [.., var open] && start < open.End.Value)
                marks[^1] = open.Start..Math.Max(end, open.End.Value);
            else
                marks.Add(start..end);
        }
        return marks;
    }

    // The figure is quoted, but only where the sentence speaks of something else.
    private static bool IsMisplaced(Token[] tokens, int at, FoundQuotation[] quotations, List<Token> sums) =>
        (
            from quotation in quotations
            from figure in quotation.Tokens
            where
                tokens[at].Text is not "one"
                && FigureContext.AreAlike(tokens[at], figure)
                && IsBorneOut(tokens, at, [figure])
                && (tokens[at].Count is null || figure.Count?.Amount == tokens[at].Count!.Amount)
            select FigureContext.FitsAnother(tokens, tokens[at], quotation, figure)
        )
            .DefaultIfEmpty()
            .All(fitsAnother => fitsAnother) && (sums is [] || !IsBorneOut(tokens, at, sums));

    // The 3 of "a third", which needs no "of" in a story. "A third term" is no share.
    private static int? BareShare(Token word) =>
        word.Article?.Symbol == "a"
        && NumberWords.Denominator(word.Symbol) is > 0 and var part
        && string.Concat(word.Source.Skip(word.End).SkipWhile(c => c is ' ' or '-').TakeWhile(char.IsLetter)) is var next
        && (next is "" || AfterAShare.Contains(next))
            ? part
            : null;

    private static bool IsBorneOut(Token[] tokens, int at, List<Token> known)
    {
        var token = tokens[at];
        return token.Symbol switch
        {
            // "One person" is seldom a figure.
            Token.Number when token.Period is null => token.Text.Equals("one", StringComparison.OrdinalIgnoreCase)
                || known.Exists(k => (k.Symbol, k.Value) == (Token.Number, token.Value) || Digits(k) == token.Text),
            Token.Number or Token.Length => known.Exists(IsSameLength),
            Token.Share => known.Exists(IsSameShare),
            "unanimous" or "unanimously" or "unanimity" => known.Exists(k => IsSameShare(k) || k.Symbol is "all" or "every" or "consensus"),
            // "A majority of the board" is said of any body, and is wrong only against another share or a plurality.
            "majority" => token.Count is null
                || RequiredCountReader.IsPartOfAnother(tokens, at)
                || known.Exists(IsSameShare)
                || !known.Exists(k =>
                    (k.Has("plurality") && !tokens.Any(word => word.Has("plurality", "not", "no", "without")))
                    || (k.Count?.Amount is { IsShare: true } share && 2 * share.Number > share.OutOf)
                ),
            _ when BareShare(token) is { } part => known.Exists(k =>
                BareShare(k) == part || k.Count?.Amount is { Number: 1 } share && share.OutOf == part || k.Symbol == $"{token.Symbol}ly"
            ),
            _ => !token.Text.Any(char.IsNumber) || known.Exists(k => Digits(k) == Digits(token)),
        };

        // "21 days" may stand for "21 clear days", but not the other way round.
        bool IsSameLength(Token other) =>
            (token.Period, other.Period) is ({ } said, { } quoted) && said.Count == quoted.Count && quoted.Kind != DayKind.Months
                ? said.Kind == quoted.Kind || said.Kind == DayKind.Plain
                : (token.Period is not null && token.Period == other.Period)
                    || ((token.Symbol, other.Symbol) is (Token.Length, Token.Length) && InDays(other) == InDays(token));

        bool IsSameShare(Token other) =>
            other.Count?.Amount is { IsShare: true } share
            && (share.Number, share.OutOf) == (token.Count?.Amount.Number, token.Count?.Amount.OutOf);

        // "1st" is 1.
        static string Digits(Token word) =>
            word.Text is [.. var number, _, _] && word.Text[^2..] is "st" or "nd" or "rd" or "th" ? number : word.Text;

        // A year is twelve months.
        static int InDays(Token length) =>
            length.Value * (length.Unit == NumberTokenReader.Year ? 12 * NumberTokenReader.Month : length.Unit);
    }
}
