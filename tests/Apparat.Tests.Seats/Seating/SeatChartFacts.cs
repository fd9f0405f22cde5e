using System.Xml.Linq;
using Apparat.Recounting.Seating;
using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

public sealed class SeatChartFacts : AtTheConsole
{
    private static readonly SeatAnswer Court = CountSeats.In("seats/us-supreme-court", new(new(2026, 1, 15)));

    [Fact]
    public void The_chart_alone_has_the_body_the_day_the_names_and_the_source() =>
        Assert.Superset(
            new HashSet<string>
            {
                "Supreme Court of the United States: who owes a seat to whom",
                "The 9 members on 15 January 2026, by who appointed them",
                "Donald J. Trump (Republican)",
                "Washington",
                "Lincoln",
                "Source: Federal Judicial Center (November 2025). Counted with Apparat.",
            },
            Texts(Court.ToSvg())
        );

    [Fact]
    public void Indirect_seats_are_drawn_and_among_the_figures()
    {
        var answer = CountSeats.In("seats/garden-society", new(new(2026, 12, 1)));

        Assert.Contains("0 direct + 3 indirect = 3 of 5; it takes 3", Texts(answer.ToSvg()));
        Assert.Contains("Board,2026-12-01,Ada Holt,,3,indirect", answer.ToCsv());
    }

    [Fact]
    public void Lines_end_on_the_day_counted() =>
        Assert.Equal(Court.On, AppointerChart.OfSeats(Court, Court.Bodies[0], null)!.Lines.Max(line => line.Until));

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

    private static HashSet<string> Texts(string svg) =>
        [.. XElement.Parse(svg).Descendants().Where(element => element.Name.LocalName == "text").Select(text => text.Value)];
}
