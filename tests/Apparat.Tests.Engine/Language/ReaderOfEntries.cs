namespace Apparat.Tests;

/// <summary>What is written is read or told, never left out in silence.</summary>
public sealed class ReaderOfEntries
{
    [Theory]
    [InlineData("ties: [{from: Bert, strength: 0.5, source: declared}]", "to")]
    [InlineData("ties: [{from: Bert, to: Anna, source: declared}]", "strength")]
    [InlineData("record: {covers: Chair, seats: [{person: Anna, from: 2020-01-01, source: declared}]}", "organ")]
    [InlineData("record: {covers: Chair, seats: [{person: Anna, organ: Chair, source: declared}]}", "from")]
    [InlineData("record: {covers: Chair, seats: [{organ: Chair, from: 2020-01-01, source: declared}]}", "person")]
    public void An_entry_that_lacks_something_says_what(string entry, string lacks) =>
        Assert.EndsWith($"needs {lacks}.", Reading.Text($"{Reading.Club}\n{entry}\n").ShouldSay("APP138").Message);

    [Theory]
    [InlineData("ties", "from,to,strength,source\nBert,Anna,0.5,declared\n\nBert,Anna,,declared\n\n")]
    [InlineData("people", "person,joined,source\nCarl,2001-01-01,declared\n,,\n,2001-01-01,declared\n\n")]
    [InlineData("branches", "branch,members\nNorth,100\n\nSouth,\n\n")]
    public void A_row_that_lacks_something_is_told_and_an_empty_one_is_not(string table, string rows)
    {
        var read = Reading.With($"{Reading.Club}\ntables: {{{table}: rows.csv}}\n", ("rows.csv", rows));

        Assert.Equal(4, Assert.Single(read.Diagnostics, d => d.Code == "APP138").Span.Line);
    }

    [Fact]
    public void Of_two_columns_with_one_name_none_is_passed_over() =>
        Reading
            .With(Reading.Club + "\ntables: {people: people.csv}\n", ("people.csv", "person,charm,charm,source\nCarl,3,4,declared\n"))
            .ShouldSay("APP141");

    [Fact]
    public void A_row_with_more_cells_than_columns_is_told()
    {
        var read = Reading.With(
            Reading.Club + "\ntables: {people: people.csv}\n",
            ("people.csv", "person,note,source\nCarl,tall,declared,,\nDora,tall, blond,declared\n")
        );

        Assert.Equal(3, Assert.Single(read.Diagnostics, d => d.Code == "APP139").Span.Line);
    }

    [Fact]
    public void A_cell_is_placed_below_comments_and_text_of_several_lines_and_behind_cells_that_say_the_same()
    {
        var read = Reading.With(
            Reading.Club + "\ntables: {people: people.csv}\n",
            ("people.csv", "# all\nperson,note,born,source\nCarl,\"a\nb\",1950-01-01,declared\n# one more\nDora,1950,1950,declared\n")
        );

        var told = read.ShouldSay("APP120");

        Assert.Equal((6, 11), (told.Span.Line, told.Span.Column));
    }

    [Fact]
    public void A_seat_recorded_twice_is_placed_where_it_stands()
    {
        var told = Reading
            .Text(
                Reading.Club
                    + """

                    record:
                      covers: Chair
                      seats:
                        - {person: Anna, organ: Chair, from: 2020-01-01, source: declared}
                        - {person: Anna, organ: Chair, from: 2020-03-01, source: declared}
                    """
            )
            .ShouldSay("APP604");

        Assert.Equal(Reading.Club.Split('\n').Length + 5, told.Span.Line);
    }

    [Theory]
    [InlineData("1,5")]
    [InlineData("7,50")]
    public void A_comma_that_groups_no_thousands_is_no_part_of_a_whole_number(string seats) =>
        Reading.Text(Reading.Club.Replace("seats: 5", $"seats: \"{seats}\"", StringComparison.Ordinal)).ShouldSay("APP121");

    [Fact]
    public void A_behaviour_with_nothing_behind_it_is_the_standard_one()
    {
        var read = Reading.Text(Reading.Club + "\nbehaviour:\n  # all taken out\n");

        read.ShouldRead();
        Assert.Equal(Reading.Text(Reading.Club).Scenario!.Motives.AsEnumerable(), read.Scenario!.Motives);
    }
}
