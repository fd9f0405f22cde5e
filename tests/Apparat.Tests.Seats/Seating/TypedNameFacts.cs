using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary>TypedNameResolver: which appointer or body the user means.</summary>
public sealed class TypedNameFacts
{
    [Theory]
    [InlineData("PARKS", "Parks|PARKS", "PARKS")]
    [InlineData("parks", "Parks Trust|Parks", "Parks")]
    [InlineData("trust", "Parks|Parks Trust", "Parks Trust")]
    [InlineData("Park", "Parks", null)]
    [InlineData(" ", "Parks", null)]
    public void A_whole_name_wins_over_words_of_one(string typed, string names, string? meant) =>
        Assert.Equal(meant, TypedNameResolver.Find(typed, [.. names.Split('|')], "body"));

    [Theory]
    [InlineData("A||Parks", "The list has no \"Zoo\". Which do you mean?", "A", "Parks")]
    [InlineData("Parks", "The list has no \"Zoo\". Which do you mean?", "Parks")]
    [InlineData("", "The list has no \"Zoo\".")]
    public void An_unknown_name_is_a_question_if_there_are_names_to_offer(string names, string message, params string[] offered)
    {
        var question = Assert.Throws<TableException>(() => TypedNameResolver.Require("Zoo", [.. names.Split('|')], "body"));

        Assert.Equal(message, question.Message);
        Assert.Equal(offered, question.Answers.Select(answer => answer.Value));
    }

    [Theory]
    [InlineData("Hotl", "Holt")]
    [InlineData("Nora B. Holt", "Nora Holt")]
    public void A_similar_name_may_be_the_listed_appointer_or_their_successor(string typed, string listed)
    {
        var question = Assert.Throws<TableException>(() => CountOnly($"Name,Appointed by|Ada,{listed}", Usual with { By = typed }));

        Assert.Equal([new("by", listed, listed), new("succeeds", listed, $"Somebody new, who follows {listed}")], question.Answers);
    }
}
