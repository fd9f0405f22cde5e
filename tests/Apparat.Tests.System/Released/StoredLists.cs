using System.IO.Compression;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>Lists of members, seats and votes give the counts that they gave.</summary>
public sealed class StoredLists : OnReleasedFiles
{
    [Theory]
    [InlineData("0.4.0/members-list.csv")]
    [InlineData("0.4.0/members-list.xlsx")]
    public async Task A_list_of_members_gives_the_same_count_at_the_door(string list)
    {
        var meeting = await JsonOf("meeting", Path("0.4.0/rowing.txt"), "--on", "2027-03-15", "--list", Path(list));

        Assert.Equal(
            "7 4 1 1 1214.25 4.75 1200",
            Listed([meeting["attendance"]], "members", "present", "guests", "proxies", "all_votes", "votes_present", "votes_by_proxy")
        );
        Assert.Equal("quorate 2", Listed([meeting["door"]], "verdict", "needed"));
    }

    [Theory]
    [InlineData("0.5.0/board.csv", "Marsh 3, Quill 2", "2027-07-01")]
    [InlineData("0.6.0/board.csv", "Marsh 3, Quill 2", "2027-07-01")]
    [InlineData("0.6.0/board.ods", "Marsh 3, Quill 2", "2027-07-01")]
    [InlineData("0.6.0/board.json", "Marsh 3, Quill 2", "2027-07-01")]
    [InlineData("0.6.0/board.html", "Marsh 3, Quill 2", "2027-07-01")]
    [InlineData("0.7.0/board.md", "Mayor 2, Council 1", "2027-01-04")]
    public async Task A_list_of_a_board_gives_the_same_seats(string list, string seats, string majorityFrom) =>
        Assert.Equal((seats, majorityFrom), await SeatsIn(list));

    [Fact]
    public async Task A_saved_copy_keeps_how_its_list_is_read()
    {
        await ZipFile.ExtractToDirectoryAsync(Path("0.7.0/saved-copy.zip"), Path("copy"), TestContext.Current.CancellationToken);

        Assert.Equal(("Quill 3, Marsh 2", "2028-06"), await SeatsIn("copy/seats/board.csv"));
    }

    [Fact]
    public async Task A_new_calendar_replaces_the_ends_of_terms_that_people_have_stored()
    {
        string[] ids =
        [
            "b01a637b2a8e090fa5e83d4d3c113d90",
            "7974f3548cbc6a9a8aba3f2a4188f3a3",
            "5b1d414b398add587c3f7b3f080a067a",
            "6f3d590153946e882e3ff1d97d4c6e3b",
            "41b0ecbf706fe479d0fed70f37039224",
        ];

        await JsonOf("seats", Path("0.5.0/board.csv"), "--on", "2027-01-04", "--calendar", Path("terms.ics"));

        Assert.Empty(ids.Except(EventIdsIn(Path("terms.ics"))));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task A_recount_folder_gives_the_same_counts() =>
        Assert.Equal(
            ["Bridge: old 1-4, new 4-0, new members made the majority", "Market: old 4-1, new 3-1, new members were not needed"],
            CountsIn(await JsonOf("recount", Path("0.3.0/town")))
        );

    [Fact]
    public async Task Votes_with_a_written_list_of_members_give_the_same_counts() =>
        Assert.Equal(
            [
                "Sell the hall: old 1-2, new 2-0, new members made the majority",
                "Audit the mayor: old 2-1, new 0-2, new members blocked it",
                "Raise the dues: old 3-0, new 1-1, new members were not needed",
                "Close the pool: old 1-1, new 1-0, new members made the majority",
            ],
            CountsIn(await JsonOf("recount", Path("0.4.0/votes/council.csv"), "--by", "Ann"))
        );

    private async Task<(string Seats, string MajorityFrom)> SeatsIn(string list)
    {
        var body = (await JsonOf("seats", Path(list), "--on", "2027-01-04"))["bodies"]![0]!;
        return (Listed(body["appointers"]!.AsArray(), "appointed_by", "seats"), $"{body["outlook"]!["majority_from"]}");
    }

    private static IEnumerable<string> CountsIn(JsonNode recount)
    {
        return recount["votes"]!
            .AsArray()
            .Select(vote => $"{vote!["vote"]}: old {Sides(vote["old"]!)}, new {Sides(vote["new"]!)}, {vote["verdict"]}");

        static string Sides(JsonNode members) => $"{members["for"]}-{members["against"]}";
    }
}
