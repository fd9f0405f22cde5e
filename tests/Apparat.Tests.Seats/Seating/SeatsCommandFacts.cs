namespace Apparat.Tests;

public sealed class SeatsCommandFacts : AtTheConsole
{
    private const string Club = "seats/sailing-club";

    [Fact]
    public async Task The_answer_has_the_count_the_day_the_remedies_and_the_terms() =>
        Golden.Holds(
            (await Run("seats", Club, "--on", "2027-01-04", "--by", "Keel", "--succeeds", "Boom")).Out,
            "tests",
            "Apparat.Tests.Seats",
            "Seating",
            "sailing-club.txt"
        );

    [Fact]
    public async Task The_court_has_its_known_majority_in_the_command_and_the_library()
    {
        var json = (await Run("seats", "seats/us-supreme-court", "--on", "1942-03-15", "--json")).Json["bodies"]![0]!;
        var body = CountSeats.In("seats/us-supreme-court", new(new(2026, 1, 1)), cancel: TestContext.Current.CancellationToken).Bodies[0];
        var spell = body.Majorities!.Single(s => s.AppointedBy == (string?)json["appointers"]![0]!["appointed_by"]);

        Assert.Equal((8, 9), ((int)json["appointers"]![0]!["seats"]!, (int)json["sitting"]!));
        Assert.Equal(("Franklin D. Roosevelt", "1940-01-18", 5, 9), (spell.AppointedBy, spell.From.Iso, spell.Seats, spell.Of));
    }

    [Fact]
    public async Task Names_stay_text_in_the_terminal_the_page_and_the_calendar()
    {
        var list = Write(
            "list.csv",
            "Name,Appointed by,Term ends\n\"<u>Fenn, Ada\nEND:VEVENT\",<u>Holt\u001b,2040-06-30\nBo Garth,Members,2041\n"
        );
        var said = await Run("seats", list, "--on", "2027-01-04", "--html", Path("a.html"), "--calendar", Path("a.ics"));
        var calendar = await File.ReadAllLinesAsync(Path("a.ics"));

        Assert.DoesNotContain('\u001b', said.Out);
        Assert.DoesNotContain("<u>", await File.ReadAllTextAsync(Path("a.html")), StringComparison.Ordinal);
        Assert.Equal(
            [@"SUMMARY:Term ends: <u>Fenn\, Ada END:VEVENT", "SUMMARY:Term ends: Bo Garth (during 2041)"],
            calendar.Where(line => line.StartsWith("SUMMARY", StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData("recount")]
    [InlineData("lint")]
    [InlineData("rules")]
    [InlineData("explain")]
    [InlineData]
    public async Task A_list_that_is_given_to_another_command_is_counted_as_seats(params string[] command)
    {
        var list = Write("board.csv", "person,from,until,died\nAlder,2010-05,2016-02,yes\nBirch,2010-05,,no\nCedar,2016-05,,no\n");

        Assert.Equal(2, (int)(await Run([.. command, list, "--json"])).Json["bodies"]![0]!["sitting"]!);
    }

    [Theory]
    [InlineData("--per-year", "0", ExitCode.WrongUse, "At least 1 seat")]
    [InlineData("--seats", "5", ExitCode.BadInput, "9 members sit")]
    [InlineData("--succeeds", "Bloom", ExitCode.BadInput, "Walter Boom")]
    [InlineData("--age-limit", "70", ExitCode.BadInput, "dates of birth")]
    public async Task An_option_that_does_not_fit_is_refused_with_its_cause(string option, string value, int code, string cause)
    {
        var said = await Run("seats", Club, "--on", "2027-01-04", option, value);

        Assert.Equal((code, ""), (said.Code, said.Out));
        Assert.Contains(cause, said.Error, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Speed", "Slow")]
    [InlineData(0, "no list of members")]
    [InlineData(100_001, "up to 100,000")]
    public async Task An_empty_or_too_long_list_is_refused(int rows, string cause)
    {
        var said = await Run(
            "seats",
            Write("list.csv", $"Name,Appointed by\n{string.Concat(Enumerable.Range(0, rows).Select(i => $"Ada {i},Holt\n"))}")
        );

        Assert.Equal(ExitCode.BadInput, said.Code);
        Assert.Contains(cause, said.Error, StringComparison.Ordinal);
    }
}
