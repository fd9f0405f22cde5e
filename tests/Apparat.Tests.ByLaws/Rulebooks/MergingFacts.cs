namespace Apparat.Tests;

/// <summary>Which row <see cref="MeetingMerger"/> lets hold, where several could.</summary>
public sealed class MergingFacts
{
    [Theory]
    [InlineData(false, "a majority of the votes cast; or the most votes")]
    [InlineData(true, "two thirds of the votes cast; or the most votes")]
    public void An_election_takes_over_the_ordinary_majority_only_if_that_is_more_certain(bool isSure, string words)
    {
        var ordinary = TypedRulebook.Read("ordinary=2/3 of cast").Value! with
        {
            IsDraft = true,
            Certainty = isSure ? Certainty.Sure : Certainty.PleaseCheck,
        };

        Assert.Equal(words, Rulebook.Merge([ordinary], []).Meeting(BodyIds.Members).Find(RuleIds.Elect)!.Words);
    }
}
