namespace Apparat.Tests;

/// <summary>From typed rules to the years in which the holder of an office needs allies.</summary>
public sealed class YearCases
{
    /// <summary>Invented texts, each with its seats, the votes needed, the most that the holder gets, and the year. The reader was tuned on them.</summary>
    public static TheoryData<string, string> Keys =>
        [
            .. from line in File.ReadLines(Path.Combine(Repository.Root, "tests", "Cases", "years", "keys.tsv")).Skip(1)
            let cells = line.Split('\t')
            select (cells[0], cells[1].Replace(" ¶ ", "\n", StringComparison.Ordinal)),
        ];

    [Theory]
    [MemberData(nameof(Keys))]
    public void A_text_gives_the_figures_that_were_worked_out_by_hand(string key, string text) =>
        Assert.Equal(key, FiguresOf(TypedRules.Open(text).Chain().Years!));

    [Theory]
    [MemberData(nameof(CaseFile.In), "years/answers.txt", MemberType = typeof(CaseFile))]
    public void A_text_gives_its_whole_answer(string file, int number) => CaseFile.Holds(file, number, Told);

    [Fact]
    public void Every_figure_can_be_confirmed_as_it_is_shown_and_the_count_stays() =>
        Assert.All(
            [
                "chair -> board -> chair",
                "The Chair appoints four directors for one year. The members elect five directors for three years. The Board elects the Chair.",
                "The Bishop appoints the 21 canons for six years, seven every two years. The canons elect the Bishop by two thirds.",
                "The Chair appoints the nine directors and can dismiss them at will. The Board elects the Chair for two years, for at most two terms.",
            ],
            text =>
            {
                var byLaws = TypedRules.Open(text);
                var before = byLaws.Chain().Years!;
                var shown = before.Figures.Where(figure => figure.Value.Length > 0);

                var after = shown.Aggregate(byLaws, (sofar, figure) => sofar.Confirm(figure.Confirm + figure.Value)).Chain().Years!;

                Assert.Equal(FiguresOf(before), FiguresOf(after));
                Assert.Equal((false, ""), (after.IsExample, string.Concat(after.Assumed)));
            }
        );

    private static string FiguresOf(YearCount years) =>
        $"{years.Seats} {years.Needed} {(years.Holder is null ? "- -" : $"{years.Own[^1]} {(object?)years.AloneFrom ?? "never"}")}";

    // A line with "=" is confirmed afterwards.
    private static IEnumerable<string> Told(string[] input)
    {
        var lines = input.ToLookup(line => line.Contains('=', StringComparison.Ordinal));
        var chain = lines[true].Aggregate(TypedRules.Open(string.Join('\n', lines[false])), (byLaws, rule) => byLaws.Confirm(rule)).Chain();
        return [$"A review opens: {chain.Headline}", .. chain.Years is { } years ? YearText.Of(years, width: 140).Split('\n') : []];
    }
}
