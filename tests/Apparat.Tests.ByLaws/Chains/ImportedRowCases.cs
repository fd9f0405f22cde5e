using static Apparat.Tests.MarkedRulebook;

namespace Apparat.Tests;

/// <summary>Which rows an imported scenario is written from, and which it gives back without its document.</summary>
public sealed class ImportedRowCases
{
    private const string Tiers = "read: board seats=all by Congress|read committee: congress body-name=Congress";

    private static Scenario Expelling { get; } = KiteClub.Open(Rowers.Text(Rowers.MayExpel)).Draft.Scenario;

    [Theory]
    [InlineData($"{Tiers}|read: congress seats=all by members|guessed: board size=9|read: chair size=1|read: board term=1 year", "1 2 3")]
    [InlineData(Tiers, "")]
    [InlineData("read: board seats=all by chair|read: chair seats=1 by members", "")]
    [InlineData("read: board seats=all by Parents|parents electorate=yes", "")]
    [InlineData($"{Tiers}|read: congress seats=all by members|read: vet-congress-by=board|read: board vet-congress-free=yes", "")]
    public void A_scenario_takes_the_sure_seats_of_a_complete_chain_through_further_bodies(string rows, string clauses)
    {
        var taken = StatedChain.In(MarkedRulebook.Of(rows)).Rows.Where(row => !row.IsDraft && !row.IsGiven);

        Assert.Equal(clauses, string.Join(' ', taken.Select(row => row.Sources[0].Id)));
    }

    [Theory]
    [InlineData("Congress", BodyKind.Meeting, "Conference", null)]
    [InlineData("Congress", BodyKind.Committee, "Congress", "Congress")]
    [InlineData("Members", BodyKind.Membership, "General Meeting|Congress", "General Meeting")]
    internal void A_congress_is_kept_apart_from_the_members(string name, BodyKind kind, string otherNames, string? kept)
    {
        var book = StatedChain.In(MarkedRulebook.Of($"{Tiers}|read: congress seats=all by members"));

        var bodies = new RulebookBodies(
            book,
            new("Board", "Members", "Chair"),
            [],
            [new(name, kind) { Also = [.. otherNames.Split('|')] }]
        ).All();

        Assert.Equal(kept, bodies.SelectMany(body => body.Also).SingleOrDefault());
    }

    [Theory]
    [MemberData(nameof(CaseFile.In), "rulebooks/stored-rows.txt", MemberType = typeof(CaseFile))]
    public void A_scenario_gives_back_the_rows_of_its_document(string file, int number) => CaseFile.Holds(file, number, Stored);

    [Theory]
    [InlineData("board", "Confirmed")]
    [InlineData("chair", "PleaseCheck")]
    public void A_stored_holder_whom_the_clauses_no_longer_name_gives_way_to_them(string stored, string certainty)
    {
        var checks = Expelling.Checks! with { Confirmed = Expelling.Checks.Confirmed.Add("expelled_by", stored) };

        var power = Assert.Single(RowsOf(Expelling with { Checks = checks }).Powers(RuleIds.Expel));

        Assert.Equal((BodyIds.Board, certainty), (power.Key.Body, $"{power.Certainty}"));
    }

    private static Rulebook RowsOf(Scenario imported) => new ReviewContext(imported, source: null, CancellationToken.None).Rows.Book;

    // The clauses follow those of the Weir Rowers. A line with "=" is confirmed first.
    private static IEnumerable<string> Stored(string[] input)
    {
        var lines = input.ToLookup(line => line.Contains('=', StringComparison.Ordinal));
        var draft = lines[true].Aggregate(KiteClub.Open(Rowers.Text([.. lines[false]])), (byLaws, rule) => byLaws.Confirm(rule)).Draft;
        return from row in RowsOf(draft.Scenario).Rows
            where row is PowerRow or TermRow
            let marks = (row.LeewayAsRead == Leeway.Unknown ? "" : $", {row.LeewayAsRead}") + (row.Unweighed.IsEmpty ? "" : ", not weighed")
            select FormattableString.Invariant($"{row.Key}: {row.Certainty}, chance {row.ChanceToHold:0.##}{marks}{Cite(row.Sources)}");
    }
}
