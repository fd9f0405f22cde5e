namespace Apparat.Tests;

/// <summary>How sure the essay check must be of an error depends on the text around it.</summary>
public sealed class EssayCautionFacts
{
    private const string ByPronoun = "Bukharin edited Pravda. He left the Politburo in 1926.";

    private static readonly Lazy<Claims> Shipped = new(() => Claims.Load("history/bolshevik-party"));

    private static readonly string[] Sound = [.. Enumerable.Repeat("The winter was cold.", 20)];

    [Fact]
    public void A_long_text_without_other_errors_gets_only_a_warning_for_one_that_rests_on_a_pronoun()
    {
        Assert.Equal(SentenceMark.Contradicted, Last(ByPronoun).Mark);
        AssertDoubted(Last([.. Sound, ByPronoun]));
    }

    [Fact]
    public void A_plain_error_is_contradicted_in_any_text() =>
        Assert.Equal(SentenceMark.Contradicted, Last([.. Sound, "Bukharin left the Politburo in 1926."]).Mark);

    [Fact]
    public void A_thing_that_an_aside_goes_on_about_is_no_guess() =>
        Assert.Equal(SentenceMark.Contradicted, Last([.. Sound, "The ban on factions, passed in 1923, showed that fear."]).Mark);

    [Fact]
    public void Other_errors_make_a_long_text_less_trusted() =>
        Assert.Equal(SentenceMark.Contradicted, Last([.. Sound, "Lenin died in 1922.", ByPronoun]).Mark);

    [Fact]
    public void A_pronoun_in_a_long_sentence_gives_only_a_warning() =>
        AssertDoubted(
            Last(
                "Bukharin edited Pravda. Although the winter was long and cold, and although the roads were so bad that no cart or "
                    + "sledge could use them, he left the Politburo in 1926."
            )
        );

    [Fact]
    public void An_item_of_a_list_gives_only_a_warning() => AssertDoubted(Last("Bukharin edited Pravda.", "Led the Cheka from 1917"));

    [Fact]
    public void The_subject_that_a_note_leaves_out_is_never_its_error() =>
        Assert.NotEqual(SentenceMark.Contradicted, Last("Trotsky", "Formed the triumvirate: Stalin, Zinoviev and Kamenev.").Mark);

    [Theory]
    [InlineData("Zinoviev")]
    [InlineData("Zinoviev's posts")]
    [InlineData("Posts of Zinoviev")]
    public void A_heading_says_whom_the_notes_below_are_about(string heading) =>
        Assert.Equal(
            ["\"he\" is taken to be Zinoviev."],
            Last("Stalin was patient. He waited. He watched. He won.", heading, "Head of the Comintern from 1919.").Pronouns
        );

    private static void AssertDoubted(MarkedSentence sentence) =>
        Assert.Equal((SentenceMark.Unknown, true), (sentence.Mark, sentence.NeedsChecking));

    private static MarkedSentence Last(params string[] paragraphs) =>
        Shipped.Value.Mark(paragraphs, CancellationToken.None).Sentences.Last();
}
