namespace Apparat.Tests;

/// <summary>How the sentences of an essay are read and marked. The answers are model-labelled.</summary>
public sealed class EssaySentences
{
    private static readonly Lazy<Claims> Shipped = new(() => Claims.Load("history/bolshevik-party"));

    public static TheoryData<string, string> Cases =>
        [
            .. File.ReadLines(Path.Combine(Golden.Root, "tests", "Cases", "essay-sentences.tsv"))
                .Where(line => line.Contains('\t', StringComparison.Ordinal))
                .Select(line => (line.Split('\t')[0], line.Split('\t')[1])),
        ];

    [Theory]
    [MemberData(nameof(Cases))]
    public void The_last_sentence_gets_its_mark(string mark, string text) =>
        Assert.Contains(
            MarkedEssay.Word(Last(text).Mark),
            mark == "not contradicted" ? (string[])["supported", "contested", "opinion", "unknown"] : [mark]
        );

    [Fact]
    [Trait("Speed", "Slow")]
    public void No_fact_of_a_shipped_record_is_contradicted_by_another()
    {
        foreach (var name in (string[])["bolshevik-party", "cpsu-1953"])
        {
            var facts = File.ReadLines(Path.Combine(Golden.Root, "scenarios", "history", name, "record", "facts.csv")).Count() - 1;
            var claims = Claims.Load($"history/{name}");
            var marked = claims.Mark([.. claims.Finder.Textbook.Facts.Select(f => f.Fact.Text)], CancellationToken.None);

            Assert.Equal(facts, marked.Paragraphs.Length);
            Assert.Empty(marked.Sentences.Where(s => s.Mark == SentenceMark.Contradicted).Select(s => s.Text));
            Assert.Empty(claims.Read.Diagnostics);
        }
    }

    [Theory]
    [InlineData("[Anna]'s seat on the [Central Committee]", "Anna's|Central Committee")]
    [InlineData("[Trotsky], [Zinoviev] and Kamenev lost [559] votes", "Trotsky|Zinoviev|559")]
    [InlineData("Trotsky was killed with an [ice axe] in Mexico", "ice|axe")]
    public void Brackets_mark_the_words_between_them(string wording, string marked) =>
        Assert.Equal(marked.Split('|'), Shipped.Value.Finder.Lexer.Read(wording).Where(t => t.IsExclusive).Select(t => t.Text));

    [Fact]
    public void An_error_comes_with_the_word_the_pronoun_and_the_source()
    {
        var sentence = Last("Bukharin edited Pravda. He lost his Politburo seat in 1926.");

        Assert.Equal(["\"He\" is taken to be Bukharin.", "\"his\" is taken to be Bukharin."], sentence.Pronouns);
        Assert.Equal(["Look again at \"in 1926\"."], sentence.Notes);
        Assert.Contains(sentence.Facts, f => f.When?.Until == new DateOnly(1929, 11, 17) && !f.Grounds.Sources.IsEmpty);
    }

    [Fact]
    public void A_sentence_near_a_fact_says_which_words_were_not_checked() =>
        Assert.Equal(["Not checked: \"wintry\"."], Last("Lenin died in wintry Gorki in January 1924.").Notes);

    [Fact]
    public void What_was_true_only_later_gets_a_warning() =>
        Assert.StartsWith(
            "Please check the time: this was so only from 1941",
            Assert.Single(Last("Stalin was head of Sovnarkom.").Notes),
            StringComparison.Ordinal
        );

    [Fact]
    public void A_dispute_shows_who_holds_what() =>
        Assert.Equal(
            2,
            Last("Stalin lied to Trotsky about the funeral.")
                .Facts.Count(f => f.Text.Split(' ').Take(2).Any(w => w is "Trotsky" or "Patenaude") && f.When is null)
        );

    [Theory]
    [InlineData("Bauman became party secretary of Moscow in 1929.")]
    [InlineData("Ordzhonikidze became commissar of the Inspection in 1929.")]
    [InlineData("Colleagues called Trotsky Comrade Card Index.")]
    public void A_row_from_memory_only_asks_the_writer_to_check(string text)
    {
        var sentence = Last(text);

        Assert.Equal((SentenceMark.Unknown, true), (sentence.Mark, sentence.NeedsChecking));
        Assert.Contains(sentence.Facts, f => !f.Grounds.IsChecked);
    }

    [Theory]
    [InlineData("Beria was executed in 1955.", "contradicted")]
    [InlineData("Khrushchev was born in 1894. He became premier in 1958.", "supported")]
    [InlineData("Malenkov was premier from 1953. He was replaced by Zhukov as premier.", "contradicted")]
    [InlineData("Malenkov gave the Secret Speech in 1956.", "contradicted")]
    [InlineData("Khrushchev became First Secretary in September 1953.", "supported")]
    [InlineData("Khrushchev became First Secretary in March 1953.", "contradicted")]
    [InlineData("Malenkov was in the Secretariat in 1950.", "supported")]
    [InlineData("Khrushchev joined the Politburo on 22 March 1939.", "unknown")]
    [InlineData("Soviet troops invaded Hungary in 1956.", "supported")]
    public void Another_case_is_read_by_its_own_record(string text, string mark) =>
        Assert.Equal(mark, MarkedEssay.Word(Claims.Load("history/cpsu-1953").Mark([text], CancellationToken.None).Sentences.Last().Mark));

    [Fact]
    public void Causes_are_weighed_asserted_or_omitted()
    {
        var causes = Shipped
            .Value.Mark(
                ["He rose slowly. Being General Secretary from 1922 helped him.", "His cunning helped him too."],
                CancellationToken.None
            )
            .Causes.ToDictionary(c => c.Name);

        Assert.Equal((CauseUse.Weighed, 2), (causes["The party machine"].Use, causes["The party machine"].Sentences.Single()));
        Assert.Equal(CauseUse.Asserted, causes["Stalin's own qualities"].Use);
        Assert.Equal(CauseUse.Omitted, causes["The ban on factions"].Use);
        Assert.All(causes.Values, c => Assert.True(c.Fact is { When: not null, Grounds.IsChecked: true }, c.Name));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void Shuffled_words_and_marks_never_crash_the_reader()
    {
        var words = string.Join(' ', Cases.Select(row => row.Data.Item2))
            .Split(' ')
            .Concat([",", "(", ")", ":", "that", "and", "who", "9999", "1000s", "winter of 1000", "'", "😀"])
            .ToArray();
        var lines = Enumerable
            .Range(1, 3000)
            .Select(n =>
                string.Join(
                    ' ',
                    Enumerable
                        .Range(0, 1 + (n % 14))
                        .Select(i =>
                            i % 3 == n % 5
                                ? words[^(1 + ((n + (i * 7)) % 12))]
                                : words[((n * 31) + (i * (n % 4 == 0 ? 97 : 1))) % words.Length]
                        )
                )
            )
            .ToList();

        Assert.Equal(lines.Count, Shipped.Value.Mark(lines, CancellationToken.None).Paragraphs.Length);
    }

    private static MarkedSentence Last(string text) => Shipped.Value.Mark([text], CancellationToken.None).Sentences.Last();
}
