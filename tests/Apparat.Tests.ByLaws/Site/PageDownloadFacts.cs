using System.Text;
using System.Text.Json;
using System.Xml.Linq;

namespace Apparat.Tests;

/// <summary>A download of the site is what its screen shows, and neither names an option of the command line.</summary>
public sealed class PageDownloadFacts
{
    private const string Votes = """
        Motion,Date,Ann,Bob,Cy,Dee,Eve
        Sell the hall,2023-06-12,Yes,No,No,Yes,Yes
        Audit the mayor,2023-07-10,No,Yes,Yes,No,No
        """;

    private static readonly RecountOptions Usual = new([], [], new() { ["Dee"] = "Ann", ["Eve"] = "Ann" }, [], "", "", "", "", "", "", "");

    [Fact]
    public void The_screen_the_page_and_the_picture_of_a_recount_have_its_title_verdict_and_source()
    {
        var view = Recount(Usual with { By = ["Ann"], Title = "Town <Council>", Source = "The clerk" });

        foreach (var shown in new[] { view.Answer, view.Page, view.Picture! })
            Assert.Matches(@"Town &lt;Council&gt;[\s\S]*Source: The clerk\. Counted with Apparat\.", shown);
        Assert.All([view.Answer, view.Page, view.Picture!], shown => Assert.Contains("decided 2 of 2 votes", shown));
        Assert.Contains("1 of 1", XDocument.Parse(view.Picture!).Root!.Value);
    }

    [Fact]
    public void A_recount_without_a_title_is_named_after_its_file() =>
        Assert.Matches(@"<h1>council\.csv: [\s\S]*Source: council\.csv\.", Recount(Usual).Page);

    [Theory]
    [InlineData("soon", "", "", "a day, a month or a year")]
    [InlineData("1900", "", "", "only from that day or a later one")]
    [InlineData("", "Bob", "", "names a member who is neither")]
    [InlineData("", "", "Sheet 2", "Only a workbook has sheets.")]
    public void A_question_on_a_recount_names_no_option(string since, string by, string sheet, string expected)
    {
        var question = Recount(Usual with { Since = since, By = by.Length > 0 ? [by] : [], Sheet = sheet }).Question;

        Assert.Contains(expected, question);
        Assert.DoesNotContain("--", question);
    }

    [Theory]
    [InlineData("No link. Write a sentence. To delete a link, begin with \"unlink=\".", "No link. Write a sentence.")]
    [InlineData("Use a language model (apparat rules DOCUMENT --request).", "Use a language model.")]
    [InlineData("It holds no answers. To see their form: apparat rules DOCUMENT", "It holds no answers.")]
    [InlineData("More ballots are not counted. --sheet chooses another sheet.", "More ballots are not counted.")]
    [InlineData("It is a scan. Use \"apparat open\".", "It is a scan. Use \"apparat open\".")]
    [InlineData("Nobody is called \"--x=y\". Check the name.", "Nobody is called \"--x=y\". Check the name.")]
    public void Advice_for_the_terminal_is_left_out(string message, string onThePage) =>
        Assert.Equal(onThePage, VisitorWording.Of(message));

    [Fact]
    public void The_files_of_seats_show_the_chosen_remedy()
    {
        const string Remedy = "Each seat is elected as its term ends";
        var list =
            "Name,Appointed by,Term ends\nAda,Imrie,2044-06-30\nBo,Holt,2041-06-30\nCy,Holt,2042-06-30\nDi,Imrie,2045-06-30\nEd,Members,2043-06-30";
        var call = new SeatsCall(
            "board.csv",
            Encoding.UTF8.GetBytes(list),
            [],
            new(new(2040, 1, 1), ["Holt"], [], By: "Imrie"),
            IsForSaving: true
        );

        var (plain, cured) = (Ask(call).Seats!, Ask(call with { Remedy = Remedy }).Seats!);

        Assert.Contains("Imrie can have a majority", plain.Svg);
        Assert.DoesNotContain("Pale bars", cured.Svg);
        Assert.Contains($"<title>With the remedy “{Remedy}”", cured.Svg);
        Assert.Contains($"<figcaption>With the remedy “{Remedy}”", cured.Page);
        Assert.Contains($"2045-07-01,Imrie,,0,possible with the remedy: {Remedy}", cured.Csv);
    }

    [Fact]
    public void A_title_that_goes_on_in_the_next_line_is_read_whole()
    {
        var rules =
            "CORPORATE BYLAWS OF\n\nTARN VALLEY ANGLERS, INC.\n\n1. The members shall elect the Board.\n\n2. The Board shall elect the Chair.";
        var call = new CheckCall(new("a", "rules.txt", Encoding.UTF8.GetBytes(rules)), new([], [], []), new(2026, 1, 1));

        Assert.Contains("TARN VALLEY ANGLERS", Ask(call).Check!.Title);
    }

    private static RecountView Recount(RecountOptions options) =>
        Ask(new RecountCall(new() { ["council.csv"] = Encoding.UTF8.GetBytes(Votes) }, options)).Recount!;

    private static Reply Ask(Call call)
    {
        var request = JsonSerializer.Serialize(call, CallJson.Default.Call);
        var reply = new PageCallDispatcher(() => CallJson.Default).Answer(request, _ => { }, CancellationToken.None);
        return JsonSerializer.Deserialize(reply, CallJson.Default.Reply)!;
    }
}
