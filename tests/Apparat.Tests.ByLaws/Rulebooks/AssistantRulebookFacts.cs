using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>What an assistant can read and add, and how its quotations are held to the document.</summary>
public sealed class AssistantRulebookFacts : AtTheConsole
{
    private static readonly ByLawDocument Choir = KiteClub.Open(
        """
        # Rules of the Choir

        1. The members elect the Committee.
        2. The members may dismiss the Treasurer by two thirds of the votes cast, and shall then choose a successor by a majority of the votes cast.
        3. The Committee may fix the subscription. The members may expel any singer at a general meeting.
        4. No slip or delay in sending a notice shall make the meeting void.
        5. The Chair may close a debate at any time unless five members object.
        """
    );

    [Theory]
    [InlineData("dismiss the Treasurer by … a majority of the votes cast", "hides a figure")]
    [InlineData("The Committee may . . . expel any singer at a general meeting", "joins two sentences")]
    [InlineData("delay in sending a notice shall make the meeting void", "just after a \"no\"")]
    [InlineData("The Chair may close a debate at any time", "stops before an exception")]
    public void A_cut_that_turns_the_meaning_is_marked(string words, string doubt) =>
        Assert.Contains(doubt, Choir.CheckQuotation(words)!.Doubt);

    [Fact]
    public void A_plain_quotation_gets_its_whole_sentence_and_an_invented_one_nothing()
    {
        Assert.Equal(
            new("clause 3", "The Committee may fix the subscription.", null),
            Choir.CheckQuotation("Committee may fix the subscription")
        );
        Assert.Null(Choir.CheckQuotation("The Committee may expel any singer"));
    }

    [Fact]
    public void Counting_the_wrong_side_is_marked()
    {
        var call = """
            {"facts": {"yes": 10, "no": 8}, "tests": [{"quote": "choose a successor by a majority of the votes cast", "count": ["no"], "more_than": "1/2", "of": ["yes", "no"]}]}
            """;

        var count = CountTool.Run(new("", null, Choir, default), null, Call(call), default);

        Assert.Contains("votes against", (string?)count["tests"]![0]!["assistants_reading"]);
    }

    [Fact]
    public async Task An_assistant_sees_the_saved_answers_and_adds_its_reading_beside_them()
    {
        var file = Write("kites.md", KiteClub.Text);
        await Run("rules", file, "--confirm", "quorum=20@4");

        var read = RulebookTool.Read(ByLawDocument.Open([file]), Call("{}"), default);
        RulebookTool.Save(ByLawDocument.Open([file]), new(new() { ["reply"] = KiteClub.ReplyTo((string)read["request"]!) }), default);

        var saved = ByLawDocument.Open([file]);
        Assert.Equal("confirmed", (string?)Assert.Single(read["saved_rules"]!.AsArray())!["status"]);
        Assert.Contains((string)read["sentences_quote"]!, saved.Request);
        Assert.Equal(
            ("confirmed", "read by a language model"),
            (saved.Line("members_quorum").Certainty, saved.Line("board_quorum").Certainty)
        );
    }

    [Fact]
    public void A_missing_folder_is_left_out_unless_it_is_the_only_one()
    {
        Assert.Equal([Path("gone")], new AllowedFolders([Path(""), Path("gone")]).Missing);
        Assert.Throws<UsageException>(() => new AllowedFolders([Path("gone")]));
    }

    private static ToolArguments Call(string json) => new(JsonNode.Parse(json)!.AsObject());
}
