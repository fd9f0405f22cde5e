using System.Diagnostics;
using Apparat.Cli;
using Apparat.Reviewing.Comparing;
using CsCheck;
using static Apparat.Tests.Rowers;

namespace Apparat.Tests;

/// <summary>Two versions of by-laws are compared: who gains or loses which power, and what changes in each sentence.</summary>
public sealed class VersionChangeFacts : AtTheConsole
{
    private const string BoardExpels = "The Board may expel a member by majority vote.";
    private const string MembersExpel = "The members may expel a member by majority vote.";

    [Theory]
    [InlineData(BoardExpels, MembersExpel, "The Members gain the power to expel a member. The Board loses the power to expel a member.")]
    [InlineData("The boats are blue.", BoardExpels, "The Board gains the power to expel a member.")]
    [InlineData(
        "These by-laws may be amended by a majority of the members voting.",
        "These by-laws may be amended by two-thirds of the members voting.",
        "It becomes harder for the Members to adopt a change to these rules."
    )]
    [InlineData(
        "Twenty percent of the members constitute a quorum.",
        "Ten percent of the members constitute a quorum.",
        "The quorum of the Members falls."
    )]
    public void A_changed_answer_says_who_gains_or_loses(string before, string after, string said) =>
        Assert.Equal(said, Assert.Single(Between(before, after).Powers).Text);

    [Theory]
    [InlineData(
        "Minutes are sent within ten (10) days.",
        "Minutes are sent within 3 weeks.",
        "A period gets longer: “ten (10) days” becomes “3 weeks”"
    )]
    [InlineData("Minutes are sent within ten days.", "Minutes are sent within 10 days.", "Only the punctuation or the way of writing")]
    [InlineData("Minutes are sent within 10 days.", "Minutes are sent within 9 working days.", "A period changes")]
    [InlineData("A loan needs a two-thirds vote.", "A loan needs a 60% vote.", "A share falls: “two-thirds” becomes “60%”")]
    [InlineData("The Treasurer may spend $500 alone.", "The Treasurer may spend $2,000 alone.", "A number rises: “500” becomes “2,000”")]
    [InlineData("The Treasurer signs all contracts.", "The Vice-President signs all contracts.", "“Treasurer” becomes “Vice-President”")]
    [InlineData("The Board may publish its minutes.", "The Board shall publish its minutes.", "What was allowed is now required")]
    [InlineData("The Board may borrow money.", "The Board may not borrow money.", "What was allowed is now forbidden")]
    [InlineData("Guests are allowed to speak.", "Guests are not allowed to speak.", "A negation is added")]
    [InlineData("Fees are set under Article 4.", "Fees are set under Article 5.", "A reference changes")]
    [InlineData(
        "The Board may borrow money.",
        "The Board may borrow money, unless a tenth of those who row object in writing before the next regatta has begun.",
        "A condition or exception is added after"
    )]
    [InlineData(
        "Boats are blue.",
        "Boats are blue. The Treasurer may sell a boat.",
        "A power is given to “The Treasurer”: to “sell a boat”."
    )]
    [InlineData("Boats are blue. The Secretary shall count the oars.", "Boats are blue.", "A duty is lifted from “The Secretary”")]
    [InlineData("Boats are blue. The President does not row.", "Boats are blue.", "A ban is lifted from “The President”: not to “row”.")]
    [InlineData("Boats are blue.", "Boats are blue. A director may be fined.", "From now on “A director” may “be fined”.")]
    [InlineData("Loans need the consent of all rowers.", "Loans need the consent of half the rowers.", "A share falls")]
    [InlineData("The fee is n / 2 + 1 coins.", "The fee is n / 2 + 3 coins.", "A number rises")]
    [Trait("Speed", "Slow")]
    public void A_changed_sentence_is_said_in_words(string before, string after, string said) =>
        Assert.Contains(said, Assert.Single(Assert.Single(Between(before, after).Passages).Statements), StringComparison.Ordinal);

    [Fact]
    public void A_passage_on_power_that_was_not_understood_is_shown_before_the_rest()
    {
        var changes = Between("Boats are blue. The President has the last word.", "Boats are red. The President has the first word.");

        Assert.Empty(changes.Powers);
        Assert.Equal([Bearing.OnPower, Bearing.Other], changes.Passages.Select(passage => passage.Bearing));
    }

    [Fact]
    public void An_answer_that_differs_without_its_clause_is_no_change()
    {
        var (before, after) = (Draft(Read(Text(BoardExpels, "Boats are blue."))), Draft(Read(Text(BoardExpels, "Boats are red."))));
        var misread = after.Page["expelled_by"] with { Answer = new(Apparat.ByLaws.Questions.CanonicalAnswer.Silent, []) };

        Assert.Empty(VersionChanges.Between(before, after with { Page = after.Page.With(misread) }, CancellationToken.None).Powers);
    }

    [Fact]
    public void Any_two_sentences_are_compared_without_losing_a_word()
    {
        string[] words = [.. "( ) / - % . 0 2/0 1e999 two thirds per cent working days vice Board may not shall all the if 😀".Split(' ')];
        var sentence = Gen.Int[0, words.Length - 1].Select(index => words[index]).Array[0, 9].Select(some => string.Join(' ', some));
        var reader = new PhraseReader();

        Gen.Select(sentence, sentence)
            .Sample(
                (before, after) =>
                {
                    var (old, now) = (reader.Read(before), reader.Read(after));
                    var edits = PhraseEdit.Between(old, now);
                    Assert.Equal(after, string.Concat(PhraseEdit.Marked(after, edits.Select(e => e.Inserted)).Select(part => part.Text)));
                    Assert.Equal(old.Select(p => p.Meaning).SequenceEqual(now.Select(p => p.Meaning)), edits.Count == 0);
                    Assert.All(edits, edit => Assert.NotEmpty(new EditWording(before, after).Say(edit)));
                    Assert.NotEqual("", EditWording.OfWhole(after, now, isAdded: true));
                },
                iter: SampleCount.Of(5000, few: 500)
            );
    }

    [Fact]
    public void A_figure_from_a_formula_is_not_compared()
    {
        var changes = Between(
            "At every general meeting of the club the quorum is ten members or a fifth.",
            "At every general meeting of the club the quorum is the square root of all members, rounded up."
        );

        Assert.Empty(changes.Powers);
        Assert.Equal(
            ["The quorum changes from “ten members or a fifth” to “the square root of all members, rounded up”."],
            Assert.Single(changes.Passages).Statements
        );
    }

    [Theory]
    [InlineData(
        "Boats are blue.",
        "A new boat requires two thirds of the votes.",
        "From now on “A new boat” requires “two thirds of the votes”."
    )]
    [InlineData(
        "The crew has the following: A cox.",
        "Two rowers from each shed.",
        "An item is added to the list “The crew has the following:”"
    )]
    public void An_added_sentence_is_said_in_words(string kept, string added, string said) =>
        Assert.Equal([said], Assert.Single(Between(kept, $"{kept} {added}").Passages).Statements);

    [Fact]
    public void A_change_in_the_seats_of_a_body_is_named() =>
        Assert.Equal(
            "The make-up of a body changes.",
            Assert
                .Single(Between("The Boat Panel consists of three coxes.", "The Boat Panel consists of the Chair and two coxes.").Passages)
                .Statements[0]
        );

    [Theory]
    [InlineData("Three absences constitute a resignation.", "Four absences constitute a resignation.")]
    [InlineData("If a quorum is present, two coxes may spend 50 dollars.", "If a quorum is present, three coxes may spend 90 dollars.")]
    public void A_passing_word_makes_no_change_of_seats_or_quorum(string before, string after) =>
        Assert.All(
            Assert.Single(Between(before, after).Passages).Statements,
            said => Assert.StartsWith("A number", said, StringComparison.Ordinal)
        );

    [Fact]
    public void Moving_a_clause_is_no_change() =>
        Assert.Equal("No sentence has changed.", Between($"{BoardExpels} Boats are blue.", $"Boats are blue. {BoardExpels}").Summary);

    [Fact]
    public async Task The_command_compares_with_a_file_or_a_commit_and_keeps_text_as_text()
    {
        var (old, file) = (Write("old.txt", Text(BoardExpels)), Write("BYLAWS.txt", Text(BoardExpels)));
        Git("init", "-q");
        Git("add", ".");
        Git("-c", "user.name=A", "-c", "user.email=a@example.org", "commit", "-qm", "Adopt");
        Assert.Equal("", (await Run("rules", Path(""), "--changed-since", "HEAD", "--markdown")).Out);
        Write("BYLAWS.txt", Text(MembersExpel, "Boats | oars are <b>blue."));

        var said = await Run("rules", file, "--against", old, "--json");
        var summary = await Run("rules", Path(""), "--changed-since", "HEAD", "--markdown");

        Assert.Equal("expelled_by", (string?)said.Json["documents"]![0]!["powers"]![0]!["id"]);
        Assert.Contains("The Board loses the power to expel a member.", summary.Out, StringComparison.Ordinal);
        Assert.Contains("<del>Board</del>", summary.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("<b>", summary.Out, StringComparison.Ordinal);
        Assert.Equal(ExitCode.WrongUse, (await Run("rules", file, "--against", old, "--confirm", "expelled_by")).Code);
        Assert.Equal(ExitCode.WrongUse, (await Run("rules", file, "--changed-since", "no-such-branch")).Code);
    }

    [Theory]
    [InlineData("expel", "read")]
    [InlineData("CAP003", "amend", "--finding", "CAP003", "--most", "1", "--members", "40")]
    [InlineData("Board", "reach", "--anyone", "--body", "Board")]
    public async Task Other_commands_take_a_document_as_lint_does(string said, string command, params string[] options) =>
        Assert.Contains(said, (await Run([command, Write("club.md", Text(BoardExpels)), .. options])).Out, StringComparison.Ordinal);

    private static VersionChanges Between(string before, string after) =>
        VersionChanges.Between(Draft(Read(Text(before))), Draft(Read(Text(after))), CancellationToken.None);

    private void Git(params string[] arguments)
    {
        OtherPrograms.Require("git");
        using var git = Process.Start("git", ["-C", Path(""), .. arguments]);
        git.WaitForExit();
        Assert.Equal(0, git.ExitCode);
    }
}
