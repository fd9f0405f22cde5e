namespace Apparat.Reviewing;

/// <summary>Finds two sentences that give one body sizes which cannot both be right.</summary>
internal static class BodySizeConflictCheck
{
    private const string Seats = "director|trustee|member|person|people|seat";

    // Nothing may follow that adds seats.
    private const string Range =
        $"( atleast|between|from least=<number> [{Seats}] [,] [and|but|or|nor] [[atmost | more than | to] most=<number>] "
        + $"| atmost most=<number> | least=<number> to most=<number> | exact=<number> ) [{Seats}] $";

    private static readonly TokenPattern Statement = new([
        new(
            "seats/body-consists-of",
            "The Board shall consist of five directors.",
            $"^ body=( .. board|committee|council [of director|trustee|governor] ) [shall|be] ( consist [of] | have ) {Range}"
        ),
        new(
            "seats/number-is",
            "The number of directors is five.",
            $"^ [authorised|authorized|total] number of body=director|trustee [of ..] be {Range}"
        ),
        new(
            "seats/managed-by",
            "The club is managed by a Board of five.",
            $"managed|governed|conducted by body=( board [of director|trustee] ) [,] [consist] of {Range}"
        ),
    ]);

    private static readonly HashSet<string> Occasions = WordScanner.Set("initial first interim transition until unless class if");

    public static IEnumerable<ProofreadingRemark> In(ProofreadDocument proof)
    {
        foreach (var sizes in proof.Typed.Select(SizeIn).OfType<Size>().GroupBy(size => size.Body))
        {
            var (low, high) = (sizes.MinBy(size => size.Most)!, sizes.MaxBy(size => size.Least)!);
            if (low.Most >= high.Least || low == high)
                continue;
            var (first, second) = sizes.First(size => size == low || size == high) == low ? (low, high) : (high, low);
            yield return new(
                $"The rules give the {first.Name} two different sizes: {first.Words} in {PrintedNumbers.Cite(first.Sentence)}, and {second.Words} in {PrintedNumbers.Cite(second.Sentence)}",
                first.Sentence,
                second.Sentence
            );
        }
    }

    private static Size? SizeIn(ImportedSentence sentence)
    {
        if (
            Statement.Find(sentence.Tokens) is not { } size
            || ParsedText.Of(sentence.Heading).Words.Concat(sentence.WithLeadIn.Words).Any(Occasions.Contains)
        )
            return null;
        var body = size["body"];
        var name = sentence.Text[body[0].Start..body[^1].End];
        // "The Committee" is another one under each heading.
        if (
            name.ToLowerInvariant() is "committee" or "council"
            || body.TakeWhile(t => t.Symbol is not ("board" or "committee" or "council")).Any(t => body.Length > 1 && !t.IsCapital)
        )
            return null;
        var (least, most) = (
            size.Number("exact") ?? size.Number("least") ?? 0,
            size.Number("exact") ?? size.Number("most") ?? int.MaxValue
        );
        var isBoard = name.ToLowerInvariant() is "directors" or "trustees" or "board of directors" or "board of trustees" or "board";
        return new(
            isBoard ? "board" : name.ToLowerInvariant(),
            isBoard && name.EndsWith('s') && !name.Contains(' ', StringComparison.Ordinal) ? "Board" : name,
            least,
            most,
            sentence
        );
    }

    private sealed record Size(string Body, string Name, int Least, int Most, ImportedSentence Sentence)
    {
        public string Words =>
            Least == Most ? Writing.Count(Least, "seat")
            : Most == int.MaxValue ? $"at least {Writing.Count(Least, "seat")}"
            : Least == 0 ? $"at most {Writing.Count(Most, "seat")}"
            : $"{Least} to {Most} seats";
    }
}
