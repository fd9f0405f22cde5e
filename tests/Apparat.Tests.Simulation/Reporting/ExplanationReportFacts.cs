namespace Apparat.Tests;

/// <summary>What an explanation tells its reader.</summary>
public sealed class ExplanationReportFacts
{
    [Fact]
    public void The_answer_comes_first_and_its_limit_last()
    {
        var report = ExplanationReport.Of(SmallReport.Explanation(), SmallReport.Frame);

        Assert.Equal(4, report.Lead.Length);
        Assert.Contains("help A to win", report.Lead[0], StringComparison.Ordinal);
        Assert.All(report.Lead.SkipLast(1), line => Assert.Matches("[0-9] runs|% of runs", line));
        Assert.Contains("each replay is called a run", report.Lead[0], StringComparison.Ordinal);
        Assert.EndsWith("has not been fitted to real data.", report.Lead[^1], StringComparison.Ordinal);
        Assert.Equal("doubts", report.Sections[0].Id);
    }

    [Theory]
    [InlineData(
        300,
        10,
        "In every test of this computer model, A hardly ever wins without the powers of the Chair, but they are usually not enough."
    )]
    [InlineData(700, 200, "In every test of this computer model, the powers of the Chair help A to win, but they are not always enough.")]
    [InlineData(
        200,
        200,
        "In this computer model, the powers of the Chair help A to win: that is clear in 2 of 3 tests, and none shows the opposite."
    )]
    [InlineData(100, 300, "The tests of this computer model disagree: the powers of the Chair help A in 2 of 3, and do harm in 1.")]
    public void The_first_sentence_says_only_what_every_test_allows(int with, int without, string sentence)
    {
        var answer = SmallReport.Explanation();
        var window = answer.Windows[0] with { PowersStruck = Wins(300, 0), PowersStruckSecond = Wins(300, 0), FirstSizes = null };

        var opening = ExplanationReport.Opening(answer with { Windows = [window], Attacks = [], WithOtherInputs = [Wins(with, without)] });

        Assert.Equal(sentence, opening.First());

        static Difference Wins(int with, int without) => new("", "", "", new(0, with, without, 1000 - with - without));
    }

    [Fact]
    public void The_outcome_is_told_in_words_and_never_as_a_formula()
    {
        foreach (var whole in new[] { true, false })
        {
            var text = TextRenderer.Render(ExplanationReport.Of(SmallReport.Explanation(whole), SmallReport.Frame));

            Assert.Contains("A is the last contender left in the Council", text, StringComparison.Ordinal);
            Assert.DoesNotContain("wins(", text, StringComparison.Ordinal);
            Assert.DoesNotContain("P(", text, StringComparison.Ordinal);
            Assert.DoesNotContain("NaN", text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void Powers_are_told_by_their_words_and_not_only_by_their_numbers()
    {
        var text = TextRenderer.Render(ExplanationReport.Of(SmallReport.Explanation(), SmallReport.Frame));

        Assert.Contains("from the slate of Board (C2)", text, StringComparison.Ordinal);
        Assert.Contains("Board appoints Branches (C1)", text, StringComparison.Ordinal);
        Assert.Matches("\nC2/slate +from the slate of Board\n", text);
    }

    [Fact]
    public void The_map_shows_the_circle_through_the_office_and_what_the_office_adds_to_the_statute()
    {
        var map = Charts().OfType<CharterMap>().Single();

        Assert.Equal("Board", Assert.Single(map.Organs, o => o.IsOffice).Name);
        Assert.Contains(map.Arrows, a => a is { From: "Board", To: "Branches", OfOffice: true, InCircle: true });
        Assert.Contains(map.Arrows, a => a is { From: "Branches", To: "Council", OfOffice: false, InCircle: true });
        Assert.Contains(map.Arrows, a => a is { From: "Board", To: "Council", Does: "draws up the slate", OfOffice: true });
    }

    [Fact]
    public void The_bar_of_families_is_whole()
    {
        foreach (var shares in Charts().OfType<Attribution>())
            Assert.Equal(1, shares.Families.Sum(f => f.Value.Value), 1e-9);
    }

    [Fact]
    public void The_command_to_get_it_again_stands_at_the_foot() =>
        Assert.Contains(
            "apparat explain small --runs 200 --seed 1",
            ExplanationReport.Of(SmallReport.Explanation(), SmallReport.Frame).Colophon[0],
            StringComparison.Ordinal
        );

    [Fact]
    public void An_answer_cut_short_is_told_as_far_as_it_goes()
    {
        var report = ExplanationReport.Of(SmallReport.Explanation(whole: false), SmallReport.Frame);

        Assert.Contains(report.Sections[0].Blocks.OfType<Callout>(), c => c.Kind == CalloutKind.Caution);
        Assert.Contains("not defined", TextRenderer.Render(report), StringComparison.Ordinal);
    }

    private static IEnumerable<Chart> Charts() =>
        ExplanationReport.Of(SmallReport.Explanation(), SmallReport.Frame).Sections.SelectMany(s => s.Blocks).OfType<Chart>();
}
