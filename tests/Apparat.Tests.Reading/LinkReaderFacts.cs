namespace Apparat.Tests;

/// <summary>The limits of the reader of links, and what it tells its callers besides its rows.</summary>
public sealed class LinkReaderFacts
{
    private const string Voting = "Each member may vote by ballot.";

    [Fact]
    public void Appeals_of_the_staff_are_kept_apart_from_those_of_members()
    {
        var text = Read("The members elect the board.", "Members may appeal.", "Employees may appeal.", "Employees are paid monthly.");

        var appeals = new MembershipReader(text, NamesIn(text)).AppealsOfOthers;

        Assert.Equal(["Employees may appeal."], appeals.Select(sentence => sentence.Text));
    }

    [Fact]
    public void People_whom_the_page_calls_the_members_get_the_id_of_the_members()
    {
        var text = Read("The council appoints the maintainers.", "The maintainers elect the council.");

        var id = NamesIn(text, members: "Maintainers").IdOf(text.Find("Maintainers")!);

        Assert.Equal(BodyIds.Members, id);
    }

    [Fact]
    public void Seats_that_were_read_are_a_draft()
    {
        var text = Read("The members elect the board.");

        var seats = new LinkRows(text, NamesIn(text)).Write().OfType<SeatRow>();

        Assert.True(Assert.Single(seats).IsDraft);
    }

    [Fact]
    public void An_answer_is_read_together_with_its_question() =>
        Assert.Equal(
            ["Who appoints the board? The founder does.", "Dues are low."],
            Read("Who appoints the board?", "The founder does.", "Dues are low.").Sentences.Select(sentence => sentence.Text)
        );

    [Theory]
    [InlineData(2000, false)]
    [InlineData(2001, true)]
    public void More_than_2000_different_links_are_too_many(int links, bool areTooMany)
    {
        var sentences = Enumerable
            .Range(0, links)
            .Select(number => $"{(number % 5 == 4 ? "and " : "")}the {NameFor(number % 5)} Committee")
            .Chunk(5)
            .Select((chosen, number) => $"The {NameFor(number)} Council appoints {string.Join(", ", chosen)}.");

        Assert.Equal(areTooMany, LinkReader.HasTooManyLinks(sentences));

        static string NameFor(int number) => $"Z{(char)('a' + (number / 26))}{(char)('a' + (number % 26))}ton";
    }

    [Fact]
    public void Reading_can_be_stopped() =>
        Assert.Throws<OperationCanceledException>(() => LinkReader.Read([new(Voting, [])], [0], board: null, new(canceled: true)));

    private static ResolvedText Read(params string[] sentences) =>
        LinkReader.Read(
            [.. sentences.Select(text => new SourceSentence(text, []))],
            Enumerable.Range(0, sentences.Length),
            board: null,
            CancellationToken.None
        );

    private static RowNames NamesIn(ResolvedText text, string members = "Members") =>
        new(text, new(text.Board.Shown, members, "Chair"), at => new($"{at + 1}", "", ""));
}
