namespace Apparat.Tests;

/// <summary>What makes matching fast changes no result.</summary>
public sealed class MatchingFacts
{
    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    [InlineData(20)]
    public void A_ranking_is_the_start_of_a_stable_sort(int most)
    {
        string[] words = ["oar", "boat", "cox", "rudder", "crew", "a", "stroke", "bow"];
        var ranking = new TopScoredItems<string>(most);

        foreach (var word in words)
            ranking.Add(word, word.Length);

        Assert.Equal(words.OrderByDescending(word => word.Length).Take(most), ranking.ToList());
    }

    [Fact]
    public void Wordings_that_share_tokens_keep_their_own_roles()
    {
        var anna = SentenceToken.Of("Anna", new("Anna", NamedEntity.PersonKind) { Person = new(0) });
        var praised = new SentenceToken("praised", TokenKind.Word) { Keys = ["prais"] };

        StatementWording[] wordings = [new([anna, praised], isTrue: true), new([praised, anna], isTrue: true)];

        Assert.Equal([GrammaticalRole.Doer, GrammaticalRole.Object], wordings.Select(w => w.Words.Single(t => t.IsPerson).Role));
        Assert.Equal(GrammaticalRole.None, anna.Role);
    }
}
