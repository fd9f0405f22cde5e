using static Apparat.Tests.Importing.Samples;

namespace Apparat.Tests.Importing;

/// <summary>One text in several formats, and several files as one text. LibreOffice made the .doc, .odt and .rtf files from the .docx.</summary>
public sealed class FormatFacts
{
    private static string[] FromWord => InventedByLaws.Draft("theatre-trust.docx").Source.Document.Cited();

    [Theory]
    [InlineData("theatre-trust.odt")]
    [InlineData("theatre-trust.rtf")]
    public void Another_word_processor_gives_the_same_clauses_whatever_the_file_is_called(string name) =>
        Assert.Equal(FromWord, DocumentReader.Read(Stored(name), "a.doc").Cited());

    [Theory]
    [InlineData("sailing-club.tex")]
    [InlineData("sailing-club.rst")]
    public void Markup_is_read_as_it_prints(string name)
    {
        var document = DocumentReader.Read(Stored(name), name);

        Assert.Equal(
            [
                "I.1 [Members] 20% of the members shall constitute a quorum.",
                "I.2 [Members] The Board of Directors may:",
                "I.2(a) [Members] expel a member by a 2/3 vote; and",
                "I.2(b) [Members] fill a vacancy under Article II.",
                "II [Size] The Board of Directors shall consist of 9 directors.",
                "II [Election] The directors shall be elected by the members.",
            ],
            document.Cited()
        );
        Assert.Equal("By-laws of the Tern Sailing Club", document.Title);
        Assert.Equal(16, document.Sentences.Single(s => s.Id == "I.2.a").Place.Line);
    }

    [Theory]
    [InlineData("rtf", @"The caf\'e9\rquote s fee is \u8364?5.")]
    [InlineData("rtf", @"\ansicpg1251 The caf\u233\'3f\uc0\u8217 s fee is \'885.")]
    [InlineData("tex", @"The caf\'e’s fee is \euro 5.")]
    public void Escaped_letters_are_decoded(string format, string body) =>
        Assert.Equal(["The café’s fee is €5."], Read(format, body).Rules());

    [Fact]
    public void A_command_that_may_print_words_is_named() =>
        Assert.Contains(@"\seats", Assert.Single(Read("tex", @"The Board has \seats{} seats.").Notices), StringComparison.Ordinal);

    [Theory]
    [InlineData("club-constitution.txt", "2019 bylaws.md", "Constitution", "Bylaws")]
    [InlineData("a/rules.txt", "b/rules.txt", "File-1", "File-2")]
    public void Two_files_are_one_document_whose_clauses_know_their_file(string first, string second, string one, string other)
    {
        var document = DocumentReader.ReadAll([
            new(first, Bytes("txt", "1. GOOD")),
            new(second, Bytes("txt", "1. The Board may:\n\n(a) expel a member.")),
        ]);

        Assert.Equal(
            [(first, $"{one} 1"), (second, $"{other} 1"), (second, $"{other} 1(a)")],
            document.Clauses.Select(c => (c.FileName, c.Number))
        );
        Assert.Equal($"{other}.1", document.Sentences.Last().LeadIn?.Id);
    }
}
