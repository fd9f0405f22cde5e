namespace Apparat.History;

/// <summary>Who acts on whom in a question such as "Why did Anna dismiss Bert?". What Anna does "with" Bert goes both ways.</summary>
internal sealed record Direction(string[] Doers, string[] Objects)
{
    public static Direction Of(List<SentenceToken> tokens)
    {
        var clause = tokens.SkipWhile(t => t.Lower is not ("did" or "does" or "do")).Skip(1).SkipWhile(t => t.IsDenial).ToList();
        var subject = clause.TakeWhile(t => t.IsPerson || t.Lower is "and" or ",").ToList();
        return new(People(subject), People(clause.Skip(subject.Count).TakeWhile(t => t.Lower != "with")));
    }

    public bool Reverses(Direction other) => Doers.Intersect(other.Objects).Any() && Objects.Intersect(other.Doers).Any();

    private static string[] People(IEnumerable<SentenceToken> tokens) =>
        [.. tokens.Where(t => t is { IsPerson: true, IsPossessive: false }).Select(t => t.Key)];
}
