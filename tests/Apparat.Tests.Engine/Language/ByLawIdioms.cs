namespace Apparat.Tests;

/// <summary>What by-laws say in their own way: read where it means one thing, else answered with the sentence or the field to write.</summary>
public sealed class ByLawIdioms
{
    private const string Society = """
        scenario: A society
        from: 2020-01-01
        until: 2021-12-31
        organs:
          Members:        {each: Member, count: 500, source: declared}
          Annual Meeting: {of: [Members], meets: yearly, source: declared}
          Board:          {seats: 9, each: Director, term: 3 years, meets: quarterly, source: declared}
          President:      {office of: Board, source: declared}
          Treasurer:      {seats: 1, source: declared}
        clauses:
        """;

    [Theory]
    [InlineData("Directors serve a term of three years")]
    [InlineData("Each director shall hold office for three years and until their successors are elected and qualified.")]
    [InlineData("Directors shall serve three-year terms")]
    [InlineData("The Board shall consist of nine directors")]
    [InlineData("The Board shall meet at least four times a year")]
    [InlineData("The Annual Meeting shall be held once in every year")]
    [InlineData("Regular meetings of the Board shall be held quarterly")]
    public void A_clause_may_repeat_what_its_organ_declares(string sentence)
    {
        var read = Read(sentence);

        read.ShouldRead();
        var clause = Assert.Single(read.Scenario!.Charter.Clauses);
        Assert.Empty(clause.Rules);
        Assert.Equal(new Coverage(0, 1, 0), read.Scenario.Charter.Coverage);
    }

    [Theory]
    [InlineData("Directors serve a term of two years", "Board: {term: 2 years}")]
    [InlineData("Directors hold office until the next Annual Meeting", "Board: {term: until next Annual Meeting}")]
    [InlineData("The Board shall have seven members", "Board: {seats: 7}")]
    [InlineData("The Board meets every month", "Board: {meets: monthly}")]
    [InlineData("Directors are elected annually by the Members", "Board: {term: 1 year}")]
    [InlineData("The Members elect the Board for a term of two years", "Board: {term: 2 years}")]
    [InlineData("The Board elects the Treasurer at its annual meeting", "Treasurer: {term: 1 year}")]
    public void What_organs_do_not_declare_is_answered_with_the_field_to_write(string sentence, string field) =>
        Assert.Equal(field, Read(sentence).ShouldSay("APP330").Expected);

    [Fact]
    public void An_election_at_an_annual_meeting_needs_one()
    {
        Read("The Members elect the Board at the annual meeting").ShouldRead();

        var said = Reading
            .Text(
                Society.Replace("{of: [Members], meets: yearly", "{of: [Members], meets: monthly")
                    + "\n  1: The Members elect the Board at the annual meeting [declared]\n"
            )
            .ShouldSay("APP330");

        Assert.Equal("Annual Meeting: {of: [Members], meets: yearly}", said.Expected);
    }

    [Theory]
    [InlineData(
        "Any Director may be removed by two thirds of the Members",
        "The Members may remove any Director by two thirds of those voting.",
        "The Members may remove any Director by two thirds of all members."
    )]
    [InlineData(
        "Ten percent of the members shall constitute a quorum",
        "The quorum for the Members shall be 10% of the Members.",
        "The quorum for the Annual Meeting shall be 10% of the Members."
    )]
    [InlineData(
        "The Treasurer has a casting vote",
        "The Treasurer shall have a casting vote in the Members.",
        "The Treasurer shall have a casting vote in the Annual Meeting.",
        "The Treasurer shall have a casting vote in the Board."
    )]
    [InlineData(
        "These bylaws may be amended by a two-thirds vote",
        "The Members may amend these by-laws by two thirds of those voting.",
        "The Annual Meeting may amend these by-laws by two thirds of those voting.",
        "The Board may amend these by-laws by two thirds of those voting."
    )]
    public void What_can_mean_several_things_is_answered_with_a_sentence_for_each(string sentence, params string[] meanings)
    {
        Assert.Equal(meanings, Read(sentence).ShouldSay("APP302").Expected!.Split('\n'));
        Assert.All(meanings, m => Read(m).ShouldRead());
    }

    [Theory]
    [InlineData(
        "Special meetings of the Board may be called by the President or any two directors",
        "means: [Special meetings of the Board may be called by the President, Special meetings of the Board may be called by two Directors]"
    )]
    [InlineData("The officers shall be elected by the Board", "President, Treasurer shall be elected by the Board")]
    public void Several_holders_are_each_to_be_named(string sentence, string instead)
    {
        Assert.Equal(instead, Read(sentence).ShouldSay("APP330").Expected);
        Reading
            .Text(
                $"{Society}\n  1: {(instead.StartsWith("means", StringComparison.Ordinal) ? $"{{{instead}, source: declared}}" : instead)}\n"
            )
            .ShouldRead();
    }

    [Fact]
    public void What_is_said_of_time_is_not_lost() =>
        Assert.Contains("every year", Read("The Board may expel any Member every year").ShouldSay("APP330").Message);

    [Fact]
    public void An_unknown_body_of_members_is_answered_with_the_field_that_names_them() =>
        Assert.Contains("\"each\"", Read("The Members shall elect the Trustees").ShouldSay("APP201").Repair);

    private static ReadResult Read(string sentence) => Reading.Text($"{Society}\n  1: \"{sentence} [declared]\"\n");
}
