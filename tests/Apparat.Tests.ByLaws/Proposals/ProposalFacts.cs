using static Apparat.Tests.ProposalSamples;

namespace Apparat.Tests;

/// <summary>A proposal, whose two documents are read as any other is.</summary>
public sealed class ProposalFacts
{
    private static readonly string Amended = Choir.Replace("elected by the members", "appointed by the Chair");

    public static TheoryData<string, string> Forms =>
        new()
        {
            { Amended, nameof(ProposalForm.WholeText) },
            { Choir.Replace("elected by the members", "~~elected by the members~~ appointed by the Chair"), nameof(ProposalForm.Redline) },
            { "In section 3, strike \"elected by the members\" and insert \"appointed by the Chair\".", nameof(ProposalForm.Resolution) },
        };

    [Theory]
    [MemberData(nameof(Forms))]
    public void Every_form_is_read_as_the_text_that_it_makes(string text, string form)
    {
        static IEnumerable<string> Readings(ImportedDocument document) =>
            document.Sentences.Select(s => $"{s.Key} {s.Id} {s.Reading.Status}");
        var proposal = Proposal.Read([File(Choir)], [File(text, "proposal.txt")]);
        Assert.Equal(form, $"{proposal.Form}");
        Assert.Empty(proposal.Unplaced);
        Assert.Equal(Readings(Import.ReadAll([File(Choir)])), Readings(proposal.Current));
        Assert.Equal(Readings(Import.ReadAll([File(Amended)])), Readings(proposal.Proposed));
    }

    [Fact]
    public void What_is_not_placed_is_given_in_its_own_words() =>
        Assert.Equal(
            new(
                "Section 9 is repealed.",
                "Apparat finds no Section 9 in the current rules. Cite the clause by the number that it has there."
            ),
            Assert.Single(Proposal.Read([File(Choir)], [File("Section 9 is repealed.")]).Unplaced)
        );

    [Fact]
    public void A_text_without_marks_needs_the_current_rules() =>
        Assert.Equal(
            "rules.txt has no tracked changes or crossed-out words, so it holds only one version: name the current rules too.",
            Assert.Throws<DocumentException>(() => Proposal.Read([], [File(Choir)])).Message
        );

    [Fact]
    public void Reading_can_be_cancelled() =>
        Assert.Throws<OperationCanceledException>(() => Proposal.Read([File(Choir)], [File(Amended)], cancel: new(canceled: true)));
}
