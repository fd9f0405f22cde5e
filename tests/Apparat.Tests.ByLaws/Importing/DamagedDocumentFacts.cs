using System.IO.Compression;
using System.Text.RegularExpressions;
using static Apparat.Tests.Importing.Samples;

namespace Apparat.Tests.Importing;

/// <summary>A damaged or oversized file is read or refused with a repair. It never crashes or hangs.</summary>
[Trait("Speed", "Slow")]
public sealed class DamagedDocumentFacts
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    [Theory]
    [InlineData("theatre-trust.odt", 200)]
    [InlineData("theatre-trust.rtf", 300)]
    [InlineData("sailing-club.tex", 1000)]
    [InlineData("sailing-club.rst", 1000)]
    [InlineData("theatre-trust.doc", 3)]
    [InlineData("../Unreadable/scan.pdf", 5)]
    public Task Damaged_bytes(string name, int seeds) => Survives(name, seeds, random => Damaged(Stored(name), random));

    // Damage to the bytes of an .odt file seldom gets past its checksum and its XML parser.
    [Fact]
    public async Task Wrong_values_inside_an_odt_file()
    {
        string[] values = ["", "0", "-1", "2147483647", "-2147483648", "1e99in", "true", "none", "Standard", "Outline"];
        using var zip = new ZipArchive(new MemoryStream(Stored("theatre-trust.odt")));
        var parts = zip
            .Entries.Where(e => e.Name is "content.xml" or "styles.xml")
            .Select(e => (e.Name, Xml: new StreamReader(e.Open()).ReadToEnd()))
            .ToList();
        var value = new Regex("(?<= (?:text|style|fo):[a-z-]+=\")[^\"]*", RegexOptions.None, Patience);
        await Survives("a.odt", 100, random =>
            Zip(
                parts.Select(part =>
                    (part.Name, value.Replace(part.Xml, old => random.Next(8) == 0 ? values[random.Next(values.Length)] : old.Value))
                )
            )
        );
    }

    [Theory]
    [InlineData("odt", "<p>", "<span>", 1000)]
    [InlineData("odt", "", "<p/>", 4_000_000)]
    [InlineData("rtf", "", "{", 1000)]
    [InlineData("rtf", "", "GOOD ", 200_000)]
    [InlineData("tex", "", "{", 1000)]
    [InlineData("tex", @"\def\a{\a\a}", @"\a", 1)]
    [InlineData("tex", @"\def\a#1{\a{#1#1}}", @"\a x", 1)]
    [InlineData("tex", @"\def\a{\footnote{\a}}", @"\a", 1)]
    [InlineData("tex", "", "GOOD ", 250_000)]
    [InlineData("rst", ".. |a| replace:: GOOD GOOD GOOD\n\n", "|a| ", 100_000)]
    [InlineData("rst", "", "#. a\n", 500_000)]
    public Task A_file_past_a_limit_is_refused(string format, string start, string repeated, int times) =>
        InTime(() =>
        {
            var refusal = Assert.Throws<DocumentException>(() => Read(format, start + string.Concat(Enumerable.Repeat(repeated, times))));
            Assert.Equal(DocumentProblem.TooLarge, refusal.Problem);
        });

    [Theory]
    [InlineData("theatre-trust.odt")]
    [InlineData("theatre-trust.rtf")]
    [InlineData("sailing-club.tex")]
    public void A_file_that_is_cut_short_is_not_read_as_if_it_were_whole(string name) =>
        Assert.Equal(
            DocumentProblem.Broken,
            Assert.Throws<DocumentException>(() => DocumentReader.Read(Stored(name)[..^200], name)).Problem
        );

    private static Task InTime(Action work) => Task.Factory.StartNew(work, TaskCreationOptions.LongRunning).WaitAsync(Patience);

    private static async Task Survives(string name, int seeds, Func<Random, byte[]> make)
    {
        foreach (var seed in Enumerable.Range(0, seeds))
        {
            var failure = await Xunit.Record.ExceptionAsync(() =>
                InTime(() => DocumentReader.ReadAll([new(name, make(new(seed)))], new ExternalConverters()))
            );
            Assert.True(failure is null or DocumentException, $"Seed {seed}: {failure}");
            if (failure is not null)
                Assert.Matches($@"^{Regex.Escape(name)} .+: .+\.$", failure.Message);
        }
    }

    private static byte[] Damaged(byte[] whole, Random random)
    {
        const string Signs = "\\{}[]%#&|+-=:`*.\n 019";
        var bytes = whole.ToList();
        for (var changes = random.Next(1, 8); changes > 0; changes--)
        {
            var at = random.Next(bytes.Count);
            var length = Math.Min(random.Next(1, 40), bytes.Count - at);
            switch (random.Next(4))
            {
                case 0:
                    bytes.RemoveRange(at, length);
                    break;
                case 1:
                    bytes.InsertRange(random.Next(bytes.Count), bytes.GetRange(at, length));
                    break;
                case var kind:
                    bytes[at] = (byte)(kind == 2 ? random.Next(256) : Signs[random.Next(Signs.Length)]);
                    break;
            }
        }
        return [.. bytes];
    }
}
