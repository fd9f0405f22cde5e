using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>Ranges of seats, bodies in parts and conditions in quotes, as a file says them.</summary>
public sealed class PartsAndConditions
{
    private const string Parts =
        "Staff: {count: 9}; Board: {term: 2 years}; Owners: {part of: Board, seats: 5}; Workers: {part of: Board, seats: 2}";
    private const string Nobody = "Anna: {}; Bert: {}; Carl: {}";

    [Fact]
    public void A_sentence_about_the_whole_is_spelt_out_for_its_parts_and_stays_as_written_in_the_file()
    {
        var text = Guild.Text(
            "Members elect Board; Staff elect Workers; [those who choose Board may remove them, Board decides policy]",
            Parts,
            Nobody
        );

        Assert.Equal(
            [
                "1 Members elect Owners",
                "2 Staff elects Workers",
                "3 Members dismiss Owners",
                "3/2 Board decides policy",
                "3/3 Staff dismisses Workers",
            ],
            ReadBack.Of(Stage.Read(text)).SelectMany(c => c.Sentences).Select(s => $"{s.Name} {s.Canonical}")
        );
        Assert.Contains(
            "those who choose Board may remove them",
            new ScenarioFormatter(StandardLexicon.Instance).Format(text).Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_range_starts_at_its_least_and_caps_the_body()
    {
        var board = Guild.With("Board has 3 to 9 seats", "Board: {seats: 3..9}").Charter.Organs[1];

        Assert.True(board is { Seats: 3, LeastSeats: 3, MostSeats: 9, IsCapped: true });
        Assert.False(Reading.Text(Guild.Text("Board has at least 4 seats", "Board: {seats: 3..9}")).IsUsable);
    }

    [Theory]
    [InlineData("APP121", "Board: {seats: 9..3}", "Members elect Board")]
    [InlineData("APP121", "Board: {seats: 2, least: 3}", "Members elect Board")]
    [InlineData("APP211", "Board: {seats: 9}; Owners: {part of: Board, seats: 5}", "Members elect Board")]
    [InlineData("APP212", "Board: {part of: Board}", "Members elect Board")]
    [InlineData("APP212", "Board: {part of: Members}", "Members elect Board")]
    [InlineData("APP622", Parts, "Members enlarge Board")]
    public void Seats_that_do_not_add_up_are_refused(string code, string bodies, string clause) =>
        Reading.Text(Guild.Text(clause, bodies, Nobody)).ShouldSay(code);

    [Theory]
    [InlineData("Members elect Board, unless \"the board, annually, says no\"")]
    [InlineData("The board shall be elected by the members unless “the board, annually, says no”.")]
    public void A_condition_keeps_its_own_words_and_is_told_as_not_played(string sentence)
    {
        var guild = Guild.With(sentence);

        Assert.Equal("unless the board, annually, says no", guild.Rules.Single().Condition);
        Assert.Equal(["1/proviso"], Assert.Single(NotPlayed.In(guild)).Provisions);
    }

    [Theory]
    [InlineData("unless Bord objects")]
    [InlineData("if \"never closed")]
    [InlineData("if \" \"")]
    public void Only_words_in_quotes_are_a_condition(string tail) =>
        Assert.False(Reading.Text(Guild.Text($"Members elect Board, {tail}")).IsUsable);
}
