using System.Formats.Tar;
using System.IO.Compression;

namespace Apparat.Tests.Importing;

/// <summary>One text, as Chromium and LibreOffice printed it on 2, 3 and 10 pages. tests/pages/print-layouts.mjs prints it again.</summary>
public sealed class PrintedLayoutFacts
{
    private const string Title = "Rules of the Fernhill Society";
    private const string Box = "Our gardens in the summer of 1952";

    // Its boxes may give a notice. Every other layout has to give the sentences.
    private const string WithBoxes = "boxes-in-the-text";

    private static readonly Dictionary<string, byte[]> Files = Unpacked();

    public static TheoryData<string> ShortPrints => [.. Prints.Where(name => !name.EndsWith(".10", StringComparison.Ordinal))];

    public static TheoryData<string> LongPrints => [.. Prints.Where(name => name.EndsWith(".10", StringComparison.Ordinal))];

    private static IEnumerable<string> Prints => Files.Keys.Select(file => file[..^".pdf".Length]).Distinct();

    [Fact]
    public void Each_layout_is_stored_from_two_programs_in_three_lengths() => Assert.Equal(23 * 2 * 3, Prints.Count());

    [Theory]
    [MemberData(nameof(ShortPrints))]
    public void A_print_gives_the_sentences_of_the_text_or_names_the_page(string name)
    {
        var printed = DocumentReader.Read(Files[$"{name}.pdf"], "rules.pdf");
        var plain = Sentences(DocumentReader.Read(Files[$"{name}.txt"], "rules.txt"));
        var unsure = printed.Clauses.Where(clause => clause.Aside == "text in an unclear order").ToList();
        bool IsSetAside(string sentence) =>
            unsure.Exists(clause =>
                sentence.StartsWith($"{clause.Number} {string.Join(' ', clause.Text.Split(' ').Take(3))}", StringComparison.Ordinal)
            );

        Assert.Equal(plain.Where(sentence => !IsSetAside(sentence)), Sentences(printed));
        // A sentence may begin on the page before the one that is named.
        Assert.All(unsure, clause =>
            Assert.Contains(printed.Unread.SelectMany(part => part.Pages), page => page - clause.Place.Page is 0 or 1)
        );
        if (name.StartsWith("balloons", StringComparison.Ordinal))
            Assert.EndsWith(
                "without the comments and tracked changes in the margin.",
                Assert.Single(printed.Notices),
                StringComparison.Ordinal
            );
        else if (!name.StartsWith(WithBoxes, StringComparison.Ordinal))
            Assert.Empty(printed.Notices);
    }

    [Theory]
    [Trait("Speed", "Slow")]
    [MemberData(nameof(LongPrints))]
    public void So_does_a_print_of_ten_pages(string name) => A_print_gives_the_sentences_of_the_text_or_names_the_page(name);

    private static IEnumerable<string> Sentences(Document document) =>
        document
            .Clauses.Where(clause => !clause.IsNote && clause.Text != Title && !Box.Contains(clause.Text, StringComparison.Ordinal))
            .SelectMany(clause => clause.Sentences.Select(sentence => $"{clause.Number} {sentence.Text}"));

    private static Dictionary<string, byte[]> Unpacked()
    {
        using var packed = new BrotliStream(new MemoryStream(Samples.Stored("printed-layouts.tar.br")), CompressionMode.Decompress);
        using var archive = new TarReader(packed);
        var files = new Dictionary<string, byte[]>();
        while (archive.GetNextEntry() is { DataStream: { } data } entry)
            data.ReadExactly(files[entry.Name] = new byte[entry.Length]);
        return files;
    }
}
