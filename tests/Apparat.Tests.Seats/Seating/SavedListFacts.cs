namespace Apparat.Tests;

/// <summary>Lists as people paste and save them, and the files that are made of them.</summary>
public sealed class SavedListFacts : AtTheConsole
{
    private const string Headings = "Name,Appointed by,From,Term ends";

    private static readonly SeatOptions Options = new(new DateOnly(2027, 1, 4)) { Reading = [("ended", "stay")] };

    [Fact]
    public void Cards_whose_dates_have_commas_are_running_text()
    {
        (string Name, string By)[] members = [("Ada Reed", "Mayor"), ("Bo Pike", "Mayor"), ("Cy Moss", "Town Council")];
        var cards = members.Select(one => $"  • {one.Name}\n    Mar 01, 2025 to Feb 28, 2029\n    Appointing Authority\n    {one.By}\n");

        Assert.Contains("Mayor appointed 2 of 3", Count("list.txt", $"Harbour Board\n\n{string.Concat(cards)}").Verdict[0]);
    }

    [Fact]
    public async Task No_control_character_of_a_file_is_printed()
    {
        var said = await Run("seats", Write("list.csv", "Name,Appointed by,Notes\e]0;Board\a\nAda Finch,Quill,x\nBo Wren,Quill,y\n"));

        Assert.Contains("\"Notes]0;Board\"", said.Out);
    }

    [Fact]
    public void The_time_after_the_end_of_a_term_is_drawn_apart()
    {
        var answer = Count("board.csv", $"{Headings}\nAda Finch,Quill,2020-07-01,2024-06-30\nBo Wren,Quill,2025-07-01,2029-06-30\n");

        Assert.Contains("Ada Finch (Quill), after the end of the term", answer.ToHtml());
        Assert.DoesNotContain("Bo Wren (Quill), after", answer.ToHtml());
    }

    [Fact]
    public void Two_organisations_share_no_event_and_a_correction_replaces_its_own()
    {
        var noon = new DateTime(2027, 1, 4, 12, 0, 0, DateTimeKind.Utc);
        var (first, corrected) = (Calendar("Wren", "2029-06-30", noon), Calendar("Wren", "2030-06-30", noon.AddMinutes(1)));

        Assert.Equal(4, first["UID"].Count());
        Assert.Empty(first["UID"].Intersect(Calendar("Lark", "2029-06-30", noon)["UID"]));
        Assert.Equal(first["UID"].Order(), corrected["UID"].Order());
        Assert.Equal(int.Parse(first["SEQUENCE"].First()) + 60, int.Parse(corrected["SEQUENCE"].First()));
    }

    private ILookup<string, string> Calendar(string family, string ends, DateTime now) =>
        CountSeats
            .In(
                Write(
                    "board.csv",
                    $"{Headings}\nAda {family},Quill,2025-07-01,{ends}\nBo {family},Marsh,2024-07-01,2027-06-30\nCy {family},Marsh,2024-07-01,2028-06-30\n"
                ),
                Options with
                {
                    By = "Quill",
                },
                cancel: TestContext.Current.CancellationToken
            )
            .ToCalendar(now)!
            .Split("\r\n")
            .Select(line => line.Split(':'))
            .ToLookup(parts => parts[0], parts => parts[^1]);

    private SeatAnswer Count(string name, string text) =>
        CountSeats.In(Write(name, text), Options, cancel: TestContext.Current.CancellationToken);
}
