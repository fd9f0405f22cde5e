namespace Apparat.Scenarios;

/// <summary>One power for several, any of whom may use it: "by the President or any two Directors". Each has a sentence of its own.</summary>
internal sealed class SeveralPowerHoldersIdiom : Idiom
{
    public override IEnumerable<string> InOtherWords(string text, DeclaredNames names, ParseProgress reach)
    {
        var tokens = ScenarioToken.Of(text);
        for (var i = 0; i < tokens.Count; i++)
        {
            if (i > 0 && tokens[i - 1].Text != "by")
                continue;
            var (holders, end) = Holders(text, tokens, i, names);
            if (holders.Count < 2)
                continue;
            foreach (var holder in holders)
                yield return $"{text[..tokens[i].Start]}{holder}{text[tokens[end - 1].End..]}";
            yield break;
        }
    }

    public override IdiomRefusal? Refuse(string text, IReadOnlyCollection<Word> meanings, DeclaredNames names) =>
        new(
            "This sentence gives the same power to several people or bodies. Write one sentence for each.",
            $"means: [{string.Join(", ", InOtherWords(text, names, new ParseProgress()).Select(s => s.Contains(',') ? $"\"{s}\"" : s))}]",
            "Write them as a list. Then you can remove each of them separately."
        );

    private static (List<string> Holders, int End) Holders(string text, List<ScenarioToken> tokens, int at, DeclaredNames names)
    {
        var (holders, end, or) = (new List<string>(), at, false);
        while (true)
        {
            var start = at < tokens.Count && tokens[at].Text is "any" ? at + 1 : at;
            var who = QuantitySyntax.ReadQuantity(tokens, start) is (not null, var counted) ? counted : start;
            if (who > start && who < tokens.Count && tokens[who].Text == "of")
                who++;
            if (names.Organ(tokens, who) is not (>= 0, var next))
                break;
            holders.Add(text[tokens[start].Start..tokens[next - 1].End]);
            (at, end) = (next, next);
            while (at < tokens.Count && tokens[at].Text is "," or "or" or "by")
                or |= tokens[at++].Text == "or";
            if (at == end)
                break;
        }
        return or ? (holders, end) : ([], end);
    }
}
