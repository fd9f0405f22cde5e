namespace Apparat.Tests;

/// <summary>No reading depends on the length of a text.</summary>
public sealed class UnrelatedWordsLaws
{
    private const int MostWords = 2000;

    private static readonly string[] HouseRules = File.ReadAllLines(
        Path.Combine(Repository.Root, "tests", "Cases", "chains", "house-rules.txt")
    )[1..];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 24)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Unrelated_words_before_between_or_after_the_clauses_change_no_stated_chain(int seed)
    {
        var random = new Random(seed);
        var (text, stated) = random
            .GetItems(TypedRules.Invented, 20)
            .Select(one => (one.Text, Chain: Stated(one.Text)))
            .First(one => one.Chain is not null);

        Assert.Equal(stated, Stated(Padded(text, seed == 1 ? MostWords : random.Next(MostWords), random)));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void That_holds_for_every_invented_text()
    {
        var random = new Random(1);
        var changed =
            from one in TypedRules.Invented
            let stated = Stated(one.Text)
            let padded = Stated(Padded(one.Text, 450, random))
            where stated != padded
            select $"{one.Name}: {stated} became {padded}\n";

        Assert.True(string.Concat(changed) is var all && all.Length == 0, all);
    }

    private static string? Stated(string text) =>
        TypedRules.ChainOf(text) is { Ends: not ChainEnd.Unknown } chain ? $"{chain.Ends}: {chain.Arrows()}" : null;

    // A line without a full stop may go on in the next, so nothing is put behind it.
    private static string Padded(string text, int words, Random random)
    {
        List<string> parts = ["", .. text.Replace(".\n", ".¶", StringComparison.Ordinal).Split('¶')];
        while (HouseRules[random.Next(HouseRules.Length)] is var rule && (words -= rule.Count(' ') + 1) >= 0)
            parts[random.Next(parts.Count)] += $"\n\n{rule}";
        return string.Join("\n\n", parts);
    }
}
