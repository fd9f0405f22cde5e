namespace Apparat.Tests.ByLaws;

/// <summary>A sentence in a scenario file may be as it stands in a document.</summary>
public sealed class ProseInScenarios
{
    private const string Club = """
        scenario: A rowing club
        from: 2020-01-01
        until: 2023-12-31
        bodies:
          Members:   {each: Member, count: 150, turnout: 0.4, meets: yearly, source: declared}
          Committee: {seats: 8, also called: [Crew Council], term: 2 years, meets: quarterly, source: declared}
          Cox:       {office of: Committee, source: declared}
        clauses:
        """;

    [Fact]
    public void It_may_state_several_rules_and_use_other_names()
    {
        const string sentence = "The Crew Council is empowered to choose and dismiss the Cox.";
        var read = Read(sentence);

        read.ShouldRead();
        Assert.Equal("Apparat reads this as \"Committee elects Cox\"; \"Committee dismisses Cox\".", read.ShouldSay("APP332").Message);
        Assert.Equal(2, read.Scenario!.Charter.Clauses[0].Rules.Length);
        Assert.Equal(sentence, Assert.Single(read.Sentences).Canonical);
    }

    [Fact]
    public void Every_word_that_is_left_out_is_told_and_kept_with_the_clause()
    {
        var read = Read("The Committee can dismiss the Cox on rainy days.");

        read.ShouldRead();
        Assert.EndsWith("That leaves out \"on rainy days\".", read.ShouldSay("APP333").Message, StringComparison.Ordinal);
        Assert.Equal(["on rainy days"], read.Scenario!.Charter.Clauses[0].Origin.LeftOut);
    }

    [Fact]
    public void One_that_is_not_understood_is_answered_with_sentences_to_choose_from() =>
        Assert.Equal(
            "If you mean one of these, write it: \"Members dismiss Cox\"; \"Committee dismisses Cox\".",
            Read("The Cox can be dismissed.").ShouldSay("APP303").Repair
        );

    [Fact]
    public void It_must_agree_with_the_bodies()
    {
        Read("The Committee is made up of eight (8) persons.").ShouldRead();
        Read("The Committee is made up of nine (9) persons.").ShouldSay("APP330");
    }

    [Fact]
    public void A_sentence_pattern_with_a_typing_mistake_stays_an_error() => Assert.False(Read("Committee elects Cox in secrt").IsUsable);

    [Theory]
    [InlineData("Members elect Committee by cumulative voting, in secret", "by cumulative voting")]
    [InlineData("Any two Members may dismiss the Cox.", "two Members")]
    public void A_repair_names_the_words_that_it_drops(string sentence, string words) =>
        Assert.EndsWith($"That leaves out \"{words}\".", Read(sentence).ShouldSay("APP303").Repair, StringComparison.Ordinal);

    [Theory]
    [InlineData("Any Member suspends any Member")]
    [InlineData("Any member may amend these by-laws.")]
    [InlineData("The Cox may be dismissed by any Member.")]
    [InlineData("any member of the Committee appoints Cox")]
    [InlineData("each Member appoints Cox")]
    public void The_power_of_one_person_does_not_become_a_vote(string sentence)
    {
        var read = Read(sentence);

        Assert.Contains("is one person", read.ShouldSay("APP334").Message, StringComparison.Ordinal);
        Assert.False(read.IsUsable);
    }

    [Theory]
    [InlineData("any Member is expelled by Members")]
    [InlineData("each Member elects Committee")]
    [InlineData("any Member nominates for Committee")]
    public void One_person_may_be_acted_on_and_may_take_part(string sentence) => Assert.True(Read(sentence).IsUsable);

    private static ReadResult Read(string sentence) => Reading.Text($"{Club}\n  1: {sentence} [declared]\n");
}
