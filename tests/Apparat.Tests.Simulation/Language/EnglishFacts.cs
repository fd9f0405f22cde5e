namespace Apparat.Tests;

/// <summary>The English that by-laws, claims, what-ifs and reports share.</summary>
public sealed class EnglishFacts
{
    [Theory]
    [InlineData(
        true,
        "Members at Large;Directors-at-Large;At-Large Directors;Members in Good Standing;Members (voting);Committeemen;Not-for-Profit Members"
    )]
    [InlineData(false, "Committee on Elections;Board Of Directors;Sergeant-at-Arms;Liaison to Branches;Congress;Caucus;Bremen;")]
    public void The_head_noun_makes_a_name_plural(bool plural, string names) =>
        Assert.All(names.Split(';'), name => Assert.Equal(plural, Inflection.IsPlural(name)));

    [Fact]
    public void Formatting_keeps_the_verb_that_agrees_with_a_name()
    {
        const string yaml = """
            scenario: A choir
            from: 2020-01-01
            until: 2021-12-31
            bodies:
              Members at Large: {seats: 5}
              Committee on Elections: {seats: 3}
              Teller: {seats: 1}
            clauses:
              1: Members at Large elects Committee on Elections
              2: Committee on Elections appoints Teller
            """;
        var text = new ScenarioFormatter(Words.Lexicon).Format(yaml, "scenario.yaml", _ => null).Text;
        Assert.Contains("Large elect Committee", text, StringComparison.Ordinal);
        Assert.Contains("Elections appoints Teller", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("expel expels expelled expelling")]
    [InlineData("succeed succeeds succeeded")]
    [InlineData("agree agrees agreed")]
    [InlineData("ally allies allied")]
    [InlineData("die dies died dying")]
    [InlineData("choose chose chosen choosing")]
    [InlineData("congress congresses")]
    [InlineData("caucus caucuses")]
    [InlineData("meet meeting meetings met")]
    [InlineData("tie ties tied")]
    [InlineData("use uses used using")]
    [InlineData("go goes going went")]
    [InlineData("need needs needed")]
    [InlineData("realise realize realized")]
    public void All_forms_of_a_word_have_one_stem(string forms) => Assert.Single(forms.Split(' ').Select(Stemmer.Stem).Distinct());

    [Theory]
    [InlineData(0, "zero")]
    [InlineData(19, "nineteen")]
    [InlineData(40, "forty")]
    [InlineData(99, "ninety-nine")]
    public void Numbers_are_read_as_they_are_written(int number, string word) =>
        Assert.Equal((word, number), (NumberWords.Of(number), NumberWords.Value(word.ToUpperInvariant())!.Value));

    [Theory]
    [InlineData("2024", "2024-01-01 2024-12-31")]
    [InlineData("feb 2024", "2024-02-01 2024-02-29")]
    [InlineData("Sept 3rd, 2024", "2024-09-03 2024-09-03")]
    [InlineData("03/04/2024", null)]
    [InlineData("30 February 2024", null)]
    [InlineData("", null)]
    public void A_date_spans_its_days(string text, string? days) =>
        Assert.Equal(days, DateText.Span(text) is var (first, last) ? $"{DateText.Iso(first)} {DateText.Iso(last)}" : null);

    [Fact]
    public void Figures_and_contractions_are_single_tokens() =>
        Assert.Equal(
            "Ada's|vice|-|chair|,|'|2/3|'|of|1,000|2025-01-17|.",
            string.Join('|', WordScanner.Tokens("Ada’s vice-chair, '2/3' of 1,000\n2025-01-17."))
        );

    [Fact]
    public void An_abbreviation_ends_no_sentence() => Assert.Equal([25], SentenceSplitter.Starts("Dr. A. Lee cites Art. 5. She won."));

    [Fact]
    public void Wrapped_lines_count_their_indent() =>
        Assert.Equal(["- one two", "    three", "    four"], Writing.Lines("one two three four", 9, "- ", "    "));
}
