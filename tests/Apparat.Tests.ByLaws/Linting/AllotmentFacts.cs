namespace Apparat.Tests;

/// <summary>Clauses that bear on one another, in a society small enough to count by hand: 30 of 120 growers come.</summary>
public sealed class AllotmentFacts
{
    [Fact]
    public void People_who_join_are_counted_without_proxies() =>
        Assert.Equal(31, Assert.Single(Findings("CAP009", "Growers vote by proxy")).Story!.People.AtMeans);

    [Theory]
    [InlineData("Growers shall meet yearly", 0)]
    [InlineData("Council of Stewards shall meet monthly", 1)]
    public void A_meeting_that_must_be_held_cannot_be_put_off(string duty, int findings) =>
        Assert.Equal(findings, Findings("MTG005", duty, "Council of Stewards convenes Growers").Count);

    [Theory]
    [InlineData("Growers need 60 Growers", 0)]
    [InlineData("Growers need 61 Growers", 1)]
    [InlineData("Growers amend these by-laws, with a quorum of 60", 0)]
    [InlineData("Growers amend these by-laws, with a quorum of 61", 1)]
    public void Proxies_count_towards_a_quorum_up_to_their_limit(string quorum, int findings) =>
        Assert.Equal(findings, Findings("MTG002", quorum, "Growers vote by proxy, at most 1 each").Count);

    [Theory]
    [InlineData("majority", 1)]
    [InlineData("majority of all members", 0)]
    [InlineData("two thirds", 0)]
    public void An_even_split_is_a_tie_only_under_a_simple_majority(string majority, int findings) =>
        Assert.Equal(findings, Findings("GAP005", $"Council of Stewards decides policy by {majority}").Count);

    [Fact]
    public void The_seat_of_its_leader_counts_in_the_size_of_a_body() =>
        Assert.Contains(
            "4 of 6 in Council of Stewards",
            Lint.Of(Read("Warden: {office of: Council of Stewards}", "Council of Stewards elects Warden"), "a.yaml").Cost,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("Vacancies in the Council may be filled by the Council", "Council of Stewards fills vacancies of Council of Stewards")]
    [InlineData("Stewards can be removed by the Growers", "Growers dismiss any Steward")]
    [InlineData("Growers elect 6 Stewards", "Growers elect Council of Stewards")]
    public void A_sentence_that_is_understood_to_its_last_word_is_read_with_a_note(string sentence, string reading)
    {
        var read = Read("", sentence);

        Assert.True(read.IsUsable);
        Assert.Contains($"\"{reading}\"", read.ShouldSay("APP332").Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Youth Council: {seats: 3}", "Vacancies in the Council may be filled by the Council")]
    [InlineData("", "Growers elect the Youth Council")]
    [InlineData("", "Growers elect 4 Stewards")]
    public void A_name_or_a_count_that_does_not_fit_is_refused(string body, string sentence) => Assert.False(Read(body, sentence).IsUsable);

    [Theory]
    [InlineData("Helpers, Warden", true)]
    [InlineData("Warden", false)]
    public void A_seat_in_a_part_of_a_joint_body_is_enough_to_lead_it(string holds, bool isUsable)
    {
        var read = Read(
            $"Helpers: {{seats: 2}}\n  Forum: {{of: [Helpers, Council of Stewards]}}\n  Warden: {{office of: Forum}}\npeople:\n  Iris: {{holds: [{holds}]}}",
            "Forum elects Warden"
        );

        Assert.Equal((isUsable, !isUsable), (read.IsUsable, read.Diagnostics.Any(d => d.Code == "APP605")));
    }

    private static List<Finding> Findings(string rule, params string[] clauses) =>
        [.. Lint.Of(Read("", clauses), "a.yaml").Result.Findings.Where(f => f.Rule.Id == rule)];

    private static ReadResult Read(string more, params string[] clauses) =>
        Reading.Text(
            $$"""
            scenario: An allotment society
            from: 2027-01-01
            until: 2030-12-31
            bodies:
              Growers: {count: 120, turnout: 0.25, each: Grower, meets: yearly}
              Council of Stewards: {seats: 6, each: Steward, meets: monthly, term: 1 year}
              {{more}}
            clauses:
              E: Growers elect Council of Stewards by majority
              {{string.Join("\n  ", clauses.Select((clause, i) => $"{i + 1}: {clause}"))}}
            """
        );
}
