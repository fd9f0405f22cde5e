using System.Text;
using System.Text.Json;

namespace Apparat.Tests;

/// <summary>Arrows are read at any length within the limits, wherever they are typed.</summary>
public sealed class ArrowLaws : AtTheConsole
{
    private const int FewTiers = 12;

    // The chair and the board are bodies too.
    private const int MostTiers = ChooserGraph.MostBodies - 2;

    private static readonly string[] Tiers =
    [
        .. from place in "north south east west upper lower coastal inland river harbour".Split(' ')
        from kind in "council panel college senate bureau chamber".Split(' ')
        select $"{place} agricultural cooperative {kind}",
    ];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, SampleCount.Of(24, few: 4))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public Task A_ring_of_arrows_gives_its_circle_and_its_years(int seed)
    {
        var random = new Random(seed);
        return Holds(random.Next(2, FewTiers), random);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public Task That_holds_with_as_many_bodies_as_a_chain_may_have() => Holds(MostTiers, new(1));

    [Fact]
    public void The_longest_ring_is_parsed_to_its_end()
    {
        var (ring, cancel) = (Ring([.. Tiers[..MostTiers], "board"], new(1)), TestContext.Current.CancellationToken);

        var text = Import.ReadSentences([JottedRules.AsDocument(ring)], null, null, cancel).Links.Read(null, cancel);

        Assert.Equal(MostTiers + 2, text.Choices.Count);
    }

    [Theory]
    [InlineData(
        "Der Vorsitzende ernennt den Vorstand -> das ist die Regel, und der Vorstand wird von dem Vorsitzenden mit einer Frist eingeladen -> Sitzung."
    )]
    [InlineData(
        "→ Zarząd wybiera przewodniczącego na trzy lata.\n→ Przewodniczący powołuje wszystkich członków zarządu.\n→ Walne zebranie odbywa się raz w roku."
    )]
    public void Arrows_do_not_make_another_language_English(string text) =>
        Assert.Equal(DocumentProblem.OtherLanguage, Assert.Throws<DocumentException>(() => TypedRules.Open(text)).Problem);

    // Each body has nine seats, of which three come up each year.
    private static string Ring(string[] bodies, Random random)
    {
        var arrow = random.GetItems([" -> ", " => ", " → ", "->"], 1)[0];
        return string.Join(arrow, ["chair", .. bodies.Select(body => $"{body} (9 seats, 3-year terms, 3 each year)"), "chair"]);
    }

    private static CheckView OnTheSite(string text)
    {
        var call = new CheckCall(new("a", "Your rules.txt", Encoding.UTF8.GetBytes(text)), new([], [], []), new(2027, 1, 1));
        var calls = new PageCallDispatcher(() => CallJson.Default);
        var reply = calls.Answer(JsonSerializer.Serialize(call, CallJson.Default.Call), _ => { }, CancellationToken.None);
        return JsonSerializer.Deserialize(reply, CallJson.Default.Reply)!.Check!;
    }

    // A majority of the first tier takes two years, and each later body adds one.
    private async Task Holds(int tiers, Random random)
    {
        var ring = Ring([.. Tiers.OrderBy(_ => random.Next()).Take(tiers), "board"], random);

        foreach (var rules in new[] { ring, Write("ring.txt", ring) })
        {
            var answer = (await Run("control", rules, "--json")).Json;
            Assert.Equal("circle", (string?)answer["chain"]!["ends"]);
            Assert.Equal(tiers + 2, answer["chain"]!["links"]!.AsArray().Count);
            Assert.Equal(tiers + 2, (int?)answer["years"]!["alone_from"]);
        }

        var shown = OnTheSite(ring).Chain.Answer;
        Assert.Equal((ChainEnd.Circle, tiers + 2), (shown.Ends, shown.Years!.AloneFrom));
    }
}
