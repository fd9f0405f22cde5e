using System.Text;

namespace Apparat.Tests;

/// <summary>A file is read through to its rules, with nothing above the readers.</summary>
public sealed class DocumentRulesFacts
{
    private const string Rules = """
        # Rules of the Fenside Garden Society

        1. The Committee consists of nine members, who are elected by the members at the annual general meeting.
        2. The quorum at a general meeting is ten members.
        3. The Committee may expel a member.
        """;

    [Fact]
    public void A_file_gives_its_bodies_and_its_rows_with_their_sentences()
    {
        var read = Read(ImportChoices.None);

        var quorum = read.Book.Meeting(BodyIds.Members, MeetingKind.Annual).Quorum;
        Assert.Equal(("10 members", "clause 2", false), (quorum.Words, quorum.Sources[0].Citation, quorum.IsGiven));
        Assert.Equal(BodyIds.Board, Assert.Single(read.Book.Powers(RuleIds.Expel)).Key.Body);
        Assert.Equal("Committee", read.Bodies.Single(body => body.Governs).Name);
        Assert.Empty(read.Notices);
    }

    [Fact]
    public void A_saved_answer_outranks_the_reader()
    {
        var answers = AnswersFile.Read("rules.answers.yaml", "format: 2\nrules:\n  members quorum:\n    answer: 12 members\n"u8.ToArray());

        var quorum = Read(ImportChoices.None).With(answers, default).Book.Meeting(BodyIds.Members, MeetingKind.Annual).Quorum;

        Assert.Equal(("12 members", true), (quorum.Words, quorum.IsConfirmed));
    }

    [Fact]
    public void A_size_that_the_document_does_not_allow_gets_a_notice() =>
        Assert.StartsWith(
            "You gave Committee a size of 12",
            Assert.Single(Read(ImportChoices.None with { Sizes = ImportChoices.None.Sizes.Add("Committee", 12) }).Notices),
            StringComparison.Ordinal
        );

    [Fact]
    public void These_tests_build_no_review() => Assert.Empty(Directory.GetFiles(AppContext.BaseDirectory, "Apparat.Reviewing.dll"));

    private static DocumentRules Read(ImportChoices choices) =>
        DocumentRules.Read(ImportedDocument.Of(DocumentReader.Read(Encoding.UTF8.GetBytes(Rules), "rules.md")), choices, default);
}
