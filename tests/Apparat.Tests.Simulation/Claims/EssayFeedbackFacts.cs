using System.Text;

namespace Apparat.Tests;

/// <summary>An essay gets only the marks that are about its sentences, and at most three things to do next.</summary>
public sealed class EssayFeedbackFacts
{
    private const string Office = "Stalin used his post as General Secretary to appoint his supporters.";
    private const string Allies = "In 1923 the triumvirate helped Stalin against Trotsky.";
    private const string Ideas = "His ideas helped. Socialism in one country won him support.";
    private const string Falls = "Trotsky and Zinoviev were beaten in 1927, and Bukharin in 1929.";

    private static readonly Lazy<Claims> Shipped = new(() => Claims.Load("history/bolshevik-party"));

    [Fact]
    public void A_cause_that_a_long_text_names_in_passing_gets_no_credit() =>
        Assert.All(Mark($"{Falls} Lenin died. He was mourned. It was cold. Crowds came. Stalin spoke. {Allies}").Causes, cause =>
            Assert.Equal(CauseUse.Omitted, cause.Use)
        );

    [Theory]
    [InlineData("Stalin became General Secretary in 1922 November.", "contradicted")]
    [InlineData("Stalin became General Secretary in 1922 April.", "supported")]
    [InlineData("Stalin made himself General Secretary.", "contradicted")]
    [InlineData("Stalin became honorary General Secretary in 1922.", "unknown")]
    [InlineData("Stalin was made General Secretary.", "supported")]
    [InlineData("1927|Lenin dies", "contradicted")]
    [InlineData("7 1929|7.2 Lenin dies", "contradicted")]
    [InlineData("The struggle between Trotsky and Stalin", "unknown")]
    [InlineData("1924|Lenin dies", "supported")]
    [InlineData("1927|Trotsky expelled from the party|Lenin dies", "contradicted")]
    [InlineData("1927|The end of the opposition|Lenin dies", "supported")]
    [InlineData("What happened in 1925?|Trotsky was expelled from the party.", "contradicted")]
    [InlineData("Stalin was General Secretary of the Politburo.", "contradicted")]
    [InlineData("Stalin rose.|He appointed the members of the Politburo.", "contradicted")]
    [InlineData("1921|Lenin died. Stalin became General Secretary.", "contradicted")]
    [InlineData("At that point Stalin was the General Secretary of the Communist Party.", "supported")]
    [InlineData("Stalin appointed many party officials.", "unknown")]
    [InlineData("Stalin won because Lenin picked him in his will.", "unknown")]
    [InlineData("Trotsky was the leader of the Mensheviks.", "unknown")]
    [InlineData("Lenin had left a Testament, and it called for Stalin to be expelled from the Communist Party.", "unknown")]
    [InlineData("In 1927 there was a war scare because Hitler had just come to power in Germany.", "unknown")]
    [InlineData("Stalin appointed all party officials.", "unknown")]
    [InlineData("Only Trotsky built the Red Army.", "unknown")]
    [InlineData("Stalin killed all his rivals.", "unknown")]
    [InlineData("Lenin Enrolment numbers", "unknown")]
    [InlineData("Stalin rose.|Swapping sides", "unknown")]
    [InlineData("So that is why Stalin won.", "unknown")]
    [InlineData("That is why Trotsky was expelled from the party in 1925.", "contradicted")]
    [InlineData("Lenin's funeral was one example.", "unknown")]
    [InlineData("Trotsky was put off the Politburo in 1926.", "supported")]
    [InlineData("The recruits had little schooling.|This meant Stalin could easily sway them.", "opinion")]
    [InlineData("Stalin lied to Trotsky about the date of the funeral.", "contested")]
    [InlineData("Bukharin edited Pravda.Lenin died in 1922.", "contradicted")]
    [InlineData("When did Stalin become General Secretary?|1924", "contradicted")]
    [InlineData("When did Lenin die?|1924", "supported")]
    [InlineData("Lenin died in 1924.|Stalin was head of Sovnarkom.", "contradicted")]
    [InlineData("The war ended in 1945.|Stalin was head of Sovnarkom.", "unknown")]
    [InlineData("Stalin exiled Trotsky in 1927.", "contradicted")]
    [InlineData("In 1929 Bukharin, Rykov and Tomsky were removed from the Politburo.", "contradicted")]
    [InlineData("Lenin chose Trotsky as his successor.", "contradicted")]
    [InlineData("The letter said that Trotsky should be his successor.", "contradicted")]
    [InlineData("Lenin wanted Trotsky to take over.", "contested")]
    [InlineData("Stalin rose. He waited. He watched. He planned. He hid. He won.|Trotsky lost. He was Jewish.", "supported")]
    [InlineData("Stalin abandoned the NEP and then supported the NEP.", "unknown")]
    public void The_last_sentence_is_marked(string paragraphs, string mark) =>
        Assert.Equal(mark, MarkedEssay.Word(Mark(paragraphs.Split('|')).Sentences.Last().Mark));

    [Theory]
    [InlineData("Stalin was appointed a member of the Politburo.")]
    [InlineData("Stalin was General Secretary and in the Politburo.")]
    [InlineData("After the war Stalin headed Sovnarkom.")]
    [InlineData("Many people believed that Lenin had picked Trotsky as his heir.")]
    [InlineData("Lenin did not name Trotsky as his successor.")]
    [InlineData("If the Testament was published, Stalin would have lost.")]
    [InlineData("Trotsky's Red Army would only have helped in a coup, which he was unwilling to attempt.")]
    [InlineData("Before Lenin died, in 1922, he had two strokes.")]
    [InlineData("Zinoviev said: \"Stalin appointed the members of the Politburo.\"")]
    public void What_only_resembles_a_myth_is_not_wrong(string text) =>
        Assert.NotEqual(SentenceMark.Contradicted, Mark(text).Sentences.Single().Mark);

    [Fact]
    public void A_date_of_the_main_clause_does_not_count_against_a_clause_that_only_resembles_a_fact()
    {
        var sentence = Mark("Stalin was made General Secretary in April 1922, when Lenin proposed the new post.").Sentences.Single();

        Assert.NotEqual(SentenceMark.Contradicted, sentence.Mark);
        Assert.DoesNotContain(sentence.Facts, fact => fact.Text.Contains("postscript", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("Worried by the revolt at Kronstadt, Lenin had factions banned at the Twelfth Party Congress in 1921.", "Tenth Congress")]
    [InlineData("The most obvious choice would have been Trotsky, with his quick mind and clever speeches.", "famous speaker")]
    [InlineData("Stalin was responsive to the mood of the times.", null)]
    public void The_matching_fact_stands_beside_a_sentence(string sentence, string? words)
    {
        var shown = Mark(sentence).Sentences.Single().Note?.Facts ?? [];

        Assert.Equal(words is null ? 0 : 1, shown.Count(fact => fact.Text.Contains(words ?? "", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_fact_on_what_somebody_did_does_not_stand_beside_what_was_done_to_him() =>
        Assert.DoesNotContain(
            Mark("Lenin appointed Stalin as General Secretary of the party, a dull position that no man of power wanted.")
                .Sentences.Single()
                .ToCompare,
            fact => fact.Text.Contains("oversaw appointments", StringComparison.Ordinal)
        );

    [Fact]
    public void The_summary_leads_with_what_was_not_judged_and_gives_no_all_clear() =>
        Assert.Equal(
            "Apparat could not judge 1 of 1 sentence. A sentence without a mark may be right or wrong.",
            Mark("Trotsky liked French novels.").Summary
        );

    [Fact]
    public void A_fact_that_has_two_rows_is_cited_once() =>
        Assert.Single(Mark("Trotsky missed Lenin's funeral in 1924.").Sentences.Single().Facts);

    [Fact]
    public void A_wrong_title_is_corrected_with_the_title_that_the_person_had() =>
        Assert.Matches(
            "The record says: Khrushchev was First Secretary .* Stalin was chairman",
            Mark("Khrushchev was premier in 1953.").NextSteps[0]
        );

    [Fact]
    public void Him_in_a_relative_clause_can_be_the_subject_of_the_sentence() =>
        Assert.Contains(
            "\"him\" is taken to be Stalin.",
            Mark("Lenin fell ill in 1922. Stalin could rely on the officials who owed their jobs to him.").Sentences.Last().Pronouns
        );

    [Fact]
    public void A_date_is_not_held_against_somebody_whom_only_pronouns_stand_for() =>
        Assert.DoesNotContain(
            "1953",
            Mark(
                "Stalin rose slowly. Stalin was patient, and he was General Secretary. "
                    + "While he was leader, Lenin had strokes that kept him away until his death on 24th January 1924."
            ).NextSteps[0],
            StringComparison.Ordinal
        );

    [Fact]
    public void Search_words_get_the_facts_and_no_verdict()
    {
        var answer = Shipped.Value.Ask("Lenin Enrolment numbers");

        Assert.True(answer.Verdict is null or Verdict.NotInTheRecord);
        Assert.Contains(answer.Nearest, fact => fact.Text.Contains("Enrolment", StringComparison.OrdinalIgnoreCase));
    }

    [Theory]
    [InlineData("Kirov was killed in December 1934 and Stalin blamed his enemies.")]
    [InlineData("Stalin was also lucky.")]
    [InlineData("Trotsky left in 1929. Stalin totally controlled the government.")]
    [InlineData("Trotsky was able. Lenin liked him, but there was Bukharin too. Lenin called him the whole party's favourite.")]
    [InlineData("Stalin used the funeral. He knew Trotsky was away and carried the coffin himself.")]
    [InlineData("Trotsky, Zinoviev and Kamenev formed the Left Opposition.")]
    [InlineData("Stalin flattered Lenin until he died in 1924.")]
    [InlineData("Then came the United Opposition, which the 1921 ban helped him to beat.")]
    [InlineData("The Soviet government had a cabinet and the Secretariat.")]
    [InlineData("Stalin needed Kamenev and Zinoviev who ran Moscow and Petrograd.")]
    [InlineData("We must ask whether the post of General Secretary was the most important reason.")]
    [InlineData("The post of General Secretary was the key to Stalin's success. Do you agree?")]
    [InlineData("Lenin made Stalin General Secretary in 1922, which gave him government jobs for his allies.")]
    public void What_takes_no_side_is_neither_disputed_nor_wrong(string text) =>
        Assert.DoesNotContain(Mark(text).Sentences, s => s.Mark is SentenceMark.Contested or SentenceMark.Contradicted);

    [Theory]
    [InlineData("In 1922 Stalin became General Secretary. At the time few people wanted the job.", "")]
    [InlineData("This essay shows that patronage helped Stalin to power.", "")]
    [InlineData("Patronage, the Testament and Trotsky's mistakes helped Stalin to power.", "")]
    [InlineData("The purges began in 1936. Stalin's ruthlessness helped him to keep power.", "")]
    [InlineData("Stalin used industrialisation because the country was poor.", "")]
    [InlineData("The party machine let Stalin reward his supporters.", "The party machine")]
    [InlineData("Stalin sided with Bukharin. This helped him to a majority.", "Alliances and tactics")]
    public void A_cause_is_credited_only_where_it_is_said_to_bear_on_the_contest(string text, string causes) =>
        Assert.Equal(causes, string.Join('|', Mark(text).Causes.Where(c => c.Use != CauseUse.Omitted).Select(c => c.Name)));

    [Theory]
    [InlineData(
        $"Lenin died in 1922.|{Office}",
        "Correct “Lenin died in 1922”. The record says: Lenin died at|Give each of your points|End by"
    )]
    [InlineData("Lenin died in 1922. Trotsky died in 1924.", "Correct “Lenin|Correct “Trotsky|End by weighing your reasons")]
    [InlineData(Allies, "Name Stalin's post|Test your argument on the defeat of Zinoviev and Kamenev, then of Bukharin:|End by")]
    [InlineData(
        $"{Falls}|In 1922 {Office}|{Ideas}",
        "Give the paragraph that begins “His ideas helped”|Develop a full point on the weaknesses|End by weighing ideas and policy against Stalin's post"
    )]
    [InlineData($"{Falls}|In 1922 {Office}|Overall he was lucky.", "Develop a full point on the weaknesses|Test your conclusion")]
    [InlineData($"Why did Bukharin lose?|In 1922 {Office}", "Strengthen your ending")]
    [InlineData($"Examine the role of alliances.|{Allies}", "Strengthen your ending")]
    [InlineData($"{Falls}|The main reason was fear. In 1922 {Office}", "Develop a full point|Test your conclusion")]
    [InlineData($"{Falls} Trotsky was a show off.|In 1922 {Office}", "Develop a full point on Lenin's Testament|End by")]
    [InlineData(
        $"Stalin lied to Trotsky about the date of the funeral.|In 1922 {Office}",
        "Test your argument|You state “Stalin lied|End by"
    )]
    [InlineData("1927|Lenin dies|Stalin's patronage|Trotsky's mistakes", "Correct|Give each|Use your notes")]
    [InlineData($"Why did Trotsky lose?|In 1922 {Office}|{Allies}", "Develop a full point on the weaknesses of Trotsky.|End by")]
    [InlineData(
        $"Why had Stalin won by 1926?|In 1922 {Office}",
        "Test your argument on the defeat of Trotsky, then of Zinoviev and Kamenev:|End by"
    )]
    [InlineData(
        $"'Trotsky's mistakes were to blame.' Do you agree? (16 marks)|In 1922 {Office}|{Allies}",
        "Develop a full point on the weaknesses of Trotsky.|End by weighing the weaknesses of Trotsky against Stalin's post"
    )]
    [InlineData(
        $"Was it Stalin's cunning, or Trotsky's mistakes?|In 1922 {Office}",
        "Test your argument|End by weighing the weaknesses of Trotsky against Stalin's own skill"
    )]
    [InlineData(
        $"{Falls}|In 1922 {Office}|Overall patronage mattered more than luck.",
        "Develop a full point|Take your argument on Stalin's post as General Secretary one step further. The post probably won"
    )]
    [InlineData($"{Falls}|In 1922 {Office}|Overall fear mattered more than luck.", "Develop a full point|Test your conclusion")]
    [InlineData($"{Falls} {Office}|Then Lenin died. Next came the funeral. Later they quarrelled.", "Develop a full point|Turn your story")]
    [InlineData($"{Office}|Kirov was killed in 1934.|The purges began in 1936.", "Keep to the years up to 1929|Give each|End by")]
    public void The_steps_begin_with_what_is_most_amiss(string paragraphs, string beginnings) =>
        Assert.Equal(beginnings.Split('|'), Mark(paragraphs.Split('|')).NextSteps, (start, step) =>
            step.StartsWith(start, StringComparison.Ordinal)
        );

    [Fact]
    public void A_paragraph_that_stays_with_a_cause_argues_it() =>
        Assert.Contains(
            Mark(
                Falls,
                "Stalin was General Secretary. It was dull work. Few wanted it. He gave out every promotion. Officials took note. So he had the votes."
            ).Causes,
            cause => cause is { Name: "The party machine", Use: not CauseUse.Omitted }
        );

    [Fact]
    public void The_fact_that_a_step_offers_is_on_the_page_with_the_answer() =>
        Assert.Contains(Shipped.Value.Scenario.Cards[0].Evidence, fact =>
            Mark(Office).NextSteps[0].Contains(fact.Text, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("Stalin and Bukharin hold the majority together\n", 6)]
    [InlineData("and Stalin and Bukharin held the majority together\n", 1)]
    public void Full_lines_without_a_stop_are_joined_unless_they_are_notes(string line, int paragraphs)
    {
        var file = new DocumentSource("notes.txt", Encoding.UTF8.GetBytes(string.Concat(Enumerable.Repeat(line, 6))));
        Assert.Equal(paragraphs, DocumentReader.ReadProse(file, null, null, CancellationToken.None).Paragraphs.Count);
    }

    private static MarkedEssay Mark(params string[] paragraphs) => Shipped.Value.Mark(paragraphs, CancellationToken.None);
}
