using System.Xml.Linq;
using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

public sealed class SeatChartFacts : AtTheConsole
{
    private const string Terms = "Name,Appointed by,Since,Term ends|Ada,Grey,2016,2026-06-30|Cy,Holt,2023,2060-06-30";

    private static readonly SeatAnswer Court = CountSeats.In("seats/us-supreme-court", new(new(2026, 1, 15)));

    [Fact]
    public void The_chart_alone_has_the_body_the_day_the_names_and_the_source() =>
        Assert.Superset(
            new HashSet<string>
            {
                "Supreme Court of the United States, on 15 January 2026",
                "Republican appointers named 6 of the 9 members",
                "Donald J. Trump (Republican): 3",
                "Elena Kagan (Barack Obama)",
                "Source: Federal Judicial Center (November 2025). Counted with Apparat.",
            },
            Texts(Court.ToSvg())
        );

    [Fact]
    public void A_circle_is_the_title_and_the_picture_and_its_seats_are_among_the_figures()
    {
        var answer = CountSeats.In("seats/garden-society", new(new(2026, 12, 1)));

        Assert.StartsWith("Ada Holt’s people are 3 of the 5 who elect Ada Holt", TitleOf(answer));
        Assert.Superset(new HashSet<string> { "elects", "3 of 5" }, Texts(answer.ToSvg()));
        Assert.Contains("Board,2026-12-01,Ada Holt,,3,indirect", answer.ToCsv());
    }

    [Fact]
    public void Every_term_has_one_bar_and_none_covers_another()
    {
        var lanes = TermChart.OfAll(Court, Court.Bodies[0], null)!.Lanes;

        Assert.Equal(Court.List.Appointments.Count(), lanes.Sum(lane => lane.Bars.Count));
        Assert.All(lanes.SelectMany(lane => lane.Bars.Zip(lane.Bars.Skip(1))), pair => Assert.True(pair.First.To <= pair.Second.From));
    }

    [Theory]
    [InlineData("Grey", "Appointees of Grey hold a majority, 2 of 3, until 30 June 2026")]
    [InlineData("Holt", "Appointees of Holt hold a majority, 2 of 3, at least until 30 June 2028")]
    [InlineData("Members", "No appointer has a majority, but Holt could have it from 1 July 2026")]
    public void The_title_is_the_finding(string second, string title) =>
        Assert.Equal(title, TitleOf(CountOnly($"{Terms}|Bo,{second},2017,2028-06-30".Replace("Holt,2017", "Holt,2023"))));

    [Fact]
    public void The_day_of_the_majority_is_marked_where_the_possible_bar_begins()
    {
        var answer = CountOnly($"{Terms}|Bo,Members,2017,2028-06-30");
        var chart = TermChart.OfSitting(answer, answer.Bodies[0], answer.Bodies[0].Outlook)!;

        var mark = Assert.Single(chart.Marks, one => one.IsOfAMajority);
        Assert.Equal(new("", "Holt", mark.On, DateOnly.MaxValue), chart.Lanes.Single(lane => lane.Label == "Ada (Grey)").Bars[1]);
        Assert.Contains("1 July 2026: Holt can have a majority", Texts(answer.ToSvg()));
        Assert.InRange(chart.Axis.Last.Year, 2027, 2036);
    }

    [Theory]
    [InlineData(
        "Name,Appointed by,Age|Ada,Holt,60|Bo,Holt,65|Cy,Grey,50",
        "age of 70",
        "Ages are taken as those of 2025",
        "the majority ends"
    )]
    [InlineData(
        "Name,Appointed by,Age,Status|Ada,Holt,60,|Bo,Grey,60,|Cy,Grey,60,Observer",
        "No appointer has a majority",
        "not counted: 1 (observer)"
    )]
    [InlineData("Name,Appointed by,Born|Ada,Holt,1960|Bo,Holt,|Cy,Grey,", "no end for 2 of the 3 members", "nobody leaves early")]
    public void The_chart_has_every_assumption_of_the_terminal(string list, params string[] words)
    {
        var answer = CountOnly(list, Usual with { AgeLimit = 70 });
        var (chart, terminal) = (string.Join(' ', Lines(answer.ToSvg())), answer.ToText(width: 1000));

        Assert.All(words.Concat(SeatAssumptions.OfTheCount(answer)), one => Assert.Contains(one, chart));
        Assert.All(SeatAssumptions.OfTheCount(answer), one => Assert.Contains(one, terminal));
    }

    [Fact]
    public void A_class_that_is_no_appointer_is_the_headline_if_it_has_the_majority()
    {
        var answer = CountOnly("Name,Appointed by|Ada,Elected|Bo,Elected|Cy,Holt");

        Assert.StartsWith("2 of 3 sitting members are listed as \"Elected\": that is a majority", answer.Verdict[0]);
        Assert.EndsWith("hold a majority, 2 of 3", TitleOf(answer));
        Assert.Contains("The list does not say when any term ends", answer.ToSvg());
    }

    [Fact]
    public void A_party_has_one_colour_in_the_file_and_on_the_page()
    {
        Assert.Equal(Court.Colours.Paint("Donald J. Trump"), Court.Colours.Paint("George W. Bush"));
        Assert.NotEqual(Court.Colours.Paint("Donald J. Trump"), Court.Colours.Paint("Barack Obama"));
        var page = Court.ToHtml();
        Assert.All(AppointerColours.Hues, (colour, at) => Assert.Contains($".hue-{at}{{--hue:{colour}}}", page));
    }

    [Fact]
    public void A_cap_that_only_repeats_its_figure_is_left_out()
    {
        const string List = "Name,Appointed by,Term ends|Ada,Holt,2027|Bo,Holt,2028|Cy,Holt,2029";

        Assert.DoesNotContain("at most", Count(List, Usual with { By = "Imrie" }).ToText());
        Assert.Contains("at most 1", Count(List, Usual with { By = "Imrie", Cap = 1 }).ToText());
    }

    [Theory]
    [InlineData("--svg")]
    [InlineData("--html")]
    public async Task Names_stay_text_and_the_figures_never_replace_the_list(string option)
    {
        const string Members = "Name,Appointed by\nAda Fenn,=<b>Holt&\n";
        var list = Write("board.csv", Members);

        await Run("seats", list, "--on", "2027-01-04", option, Path("board.svg"), "--force");

        Assert.Contains("=<b>Holt&", Texts(await File.ReadAllTextAsync(Path("board.svg"))));
        Assert.Equal([SeatFigure.Headings, ",2027-01-04,'=<b>Holt&,,1,counted"], await File.ReadAllLinesAsync(Path("board-chart.csv")));
        Assert.Equal(Members, await File.ReadAllTextAsync(list));
    }

    private static string TitleOf(SeatAnswer answer) => XElement.Parse(answer.ToSvg()).Elements().First().Value;

    private static HashSet<string> Texts(string svg) => [.. Lines(svg)];

    private static IEnumerable<string> Lines(string svg) =>
        XElement.Parse(svg).Descendants().Where(element => element.Name.LocalName == "text").Select(text => text.Value);
}
