namespace Apparat.Tests;

/// <summary>Which signs of a sentence a file of answers keeps, so that it notices when only they change.</summary>
public sealed class SentenceMarkFacts
{
    [Theory]
    [InlineData("A fee of £10.", "A fee of $10.", false)]
    [InlineData("> 10 members", "< 10 members", false)]
    [InlineData("0-9 members", "0.9 members", false)]
    [InlineData("It has 9-0 votes.", "It has 90 votes.", false)]
    [InlineData("It has 5-9 seats.", "It has 5–9 seats.", true)]
    [InlineData("A 14-day notice.", "A 14 day notice.", true)]
    [InlineData("- See annex A-1.", "See annex A 1.", true)]
    [InlineData("| Quorum | 10 |", "Quorum: 10", true)]
    [InlineData("A roll of 1,000.", "A roll of 1000.", true)]
    public void Only_signs_that_change_the_meaning_change_the_mark(string before, string now, bool isSame) =>
        Assert.Equal(isSame, SentenceHash.Of("18fc33", "", before) == SentenceHash.Of("18fc33", "", now));

    [Theory]
    [InlineData("", "The quorum is ten.", "^18fc33-$")]
    [InlineData("4", "The quorum is ten.", "^18fc33-[0-9a-f]{4}$")]
    [InlineData("Fees", "The fee is £10.", "^18fc33-[0-9a-f]{4}-[0-9a-f]{4}$")]
    public void A_mark_is_saved_without_empty_signs_and_read_back(string heading, string text, string form)
    {
        var mark = SentenceHash.Of("18fc33", heading, text);

        Assert.Matches(form, $"{mark}");
        Assert.Equal(mark, SentenceHash.Parse($"{mark}"));
    }
}
