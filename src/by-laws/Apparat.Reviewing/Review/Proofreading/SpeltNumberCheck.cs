namespace Apparat.Reviewing;

/// <summary>Finds numbers that are given in words and in figures, and differ: "ten (15) days".</summary>
internal static class SpeltNumberCheck
{
    // "Two thirds (66%)" is rounded, and not wrong.
    private const double Rounding = 0.015;

    public static IEnumerable<ProofreadingRemark> In(ProofreadDocument proof) =>
        from sentence in proof.Typed
        where sentence.Text.Contains('(', StringComparison.Ordinal)
        let tokens = sentence.Tokens
        let slips = tokens.Where((token, at) => Differs(token) && !IsEndOfNumber(tokens, at)).Select(token => $"“{token.Text}”").ToList()
        where slips.Count > 0
        select new ProofreadingRemark(
            $"In {PrintedNumbers.Cite(sentence)}, words and figures disagree: {Writing.List(slips.Distinct())}",
            sentence
        );

    private static bool Differs(Token token)
    {
        var (open, close) = (
            Array.FindIndex(token.Parts, p => p.Symbol == "<open>"),
            Array.FindIndex(token.Parts, p => p.Symbol == "<close>")
        );
        if (
            open < 0
            || close < open
            || NumberTokenReader.Fold(token.Parts[..open]) is not [var first]
            || NumberTokenReader.Fold(token.Parts[(open + 1)..close]) is not [var second]
        )
            return false;
        if (first.Symbol != second.Symbol || char.IsLetter(first.Text[0]) == char.IsLetter(second.Text[0]) || second.Text[0] == '0')
            return false;
        return first.Symbol == Token.Share
            ? Math.Abs(((double)first.Value / first.Unit) - ((double)second.Value / second.Unit)) > Rounding
            : first.Symbol == Token.Number && first.Value != second.Value && !IsItem(first, second.Value);
    }

    // Of "two and one half (2 1/2)" or "two point five (2.5)" only the end is one token.
    private static bool IsEndOfNumber(Token[] tokens, int at) =>
        tokens.At(at - 1) is Token.Number or Token.Share or "point"
        || (tokens.At(at - 1) == "and" && tokens.At(at - 2) == Token.Number && !tokens[at - 2].Has("<close>"));

    // "(1) this meeting or the next one (2) ...".
    private static bool IsItem(Token words, int figure) =>
        words.Value == 1 && words.Source[..words.Start].Contains($"({figure - 1})", StringComparison.Ordinal);
}
