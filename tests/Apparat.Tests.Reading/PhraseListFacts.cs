namespace Apparat.Tests.ByLaws;

public sealed class PhraseListFacts
{
    [Fact]
    public void Every_phrase_is_well_formed_and_starts_with_a_word()
    {
        IEnumerable<TokenPattern>[] lists =
        [
            PhraseList.Subjects.Patterns,
            PhraseList.Cues.Patterns,
            PhraseList.Clues.Patterns,
            PhraseList.Seats.Patterns,
            PhraseList.Steps.Patterns,
            PhraseList.Meetings.Patterns,
            PhraseList.Motions.Patterns,
            PhraseList.Topics.Patterns,
        ];

        Assert.All(lists.SelectMany(patterns => patterns), pattern => Assert.NotEmpty(pattern.First!));
    }
}
