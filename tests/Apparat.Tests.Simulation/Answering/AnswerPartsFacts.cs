namespace Apparat.Tests;

/// <summary>How an answer is laid out, what a note names, and how far a run is from the record.</summary>
public sealed class AnswerPartsFacts
{
    private static readonly AnswerProse Prose = new(
        [new("", "Partly."), new("Why?", "A"), new("", "B"), new("", "C"), new("Luck", "D"), new("", "E")],
        [new("", "F"), new("", "G")]
    );

    [Fact]
    public void A_section_runs_from_its_heading_to_the_next() =>
        Assert.Equal(
            [
                ("opening-1", "Why?", "A", "<p>B</p>\n<p>C</p>\n"),
                ("opening-2", "Luck", "D", "<p>E</p>\n"),
                ("closing-1", "", "F", "<p>G</p>\n"),
            ],
            Prose.OpeningSections.Concat(Prose.ClosingSections).Select(part => (part.Id, part.Heading, part.Text, $"{part.Picture}"))
        );

    [Fact]
    public void The_short_answer_has_the_first_reason_and_no_empty_story() =>
        Assert.Equal(["Partly.", "Why? A", "F", "G"], Prose.InShort(""));

    [Theory]
    [InlineData("", "")]
    [InlineData("Inputs are assumed.", "  Inputs are assumed.\n")]
    public void Bars_and_their_figures_stand_in_columns(string caveat, string end) =>
        Assert.Equal(
            $"Who wins\n  Mostly Anna.\n  Anna   ██████████             50%\n  Bo     ███                    13%\n{end}\n",
            new AnswerText(80).Simulation(
                new(new("Who wins", "Mostly Anna."), new("", [new("Anna", new(200, 400), null), new("Bo", new(50, 400), null)]), caveat)
            )
        );

    [Theory]
    [InlineData(80, "  █ a   ▒ b   · c\n  with allies   █████▒▒▒▒▒▒▒▒▒▒▒····  won  25%, lost  20%\n")]
    [InlineData(50, "  █ a   ▒ b   · c\n  with allies\n  █████▒▒▒▒▒▒▒▒▒▒▒····  won  25%, lost  20%\n")]
    public void A_bar_with_losses_has_three_parts_and_a_key(int width, string bars) =>
        Assert.Equal(
            $"Who wins\n{bars}\n",
            new AnswerText(width).Simulation(
                new(new("Who wins", ""), new("", [new("with allies", new(100, 400), new(80, 400))]), "") { Key = new("a", "b", "c") }
            )
        );

    [Fact]
    public void A_bar_of_losses_has_one_part_and_further_charts_stay_off_the_terminal()
    {
        var united = new OutcomeChart("", [new("united", new(100, 400), new(80, 400)) { ShowsOnlyLosses = true }]);
        var simulation = new AuthoredSimulation(new("Who falls", ""), united, "")
        {
            More = [united with { Heading = "Later", Says = "If <two> unite." }],
        };

        Assert.Equal("Who falls\n  united   ████················   20%\n\n", new AnswerText(80).Simulation(simulation));
        Assert.Matches("(?s)lost 20%.*<h3>Later</h3>.*If &lt;two&gt; unite.*lost 20%", OutcomeBars.PartOf(simulation).Picture!.ToString());
    }

    [Theory]
    [InlineData("1: Chair appoints Board", "clause 1")]
    [InlineData("1: Chair appoints Board\n  2: Members appoint Board", "clauses 1 and 2")]
    public void A_note_on_elections_names_all_its_clauses(string clauses, string names) =>
        Assert.Equal(
            $"In a simulation of {names}, when a term ends, only some of the seats are filled again: "
                + "about a sixth, unless the scenario sets tau.",
            Assert.Single(ElectionNotes.On(Reading.Clauses($"  {clauses}\n  3: Board elects Chair").Scenario!)).Message
        );

    [Theory]
    [InlineData("from: 2000-01-01", 0)]
    [InlineData("from: 2000-01-31", 0)]
    [InlineData("from: 2000-02-01", 1)]
    [InlineData("from: 2000-01-01, until: 2000-02-29", 2)]
    [InlineData("from: 2000-01-01, until: 2000-03-01", 1)]
    public void A_run_is_as_far_from_the_record_as_the_months_that_end_with_other_members(string days, int distance)
    {
        var read = Reading.Text(
            $$"""
            scenario: A quiet board
            from: 2000-01-01
            until: 2000-03-31
            bodies:
              Board: {seats: 2, rank: 1, turnover: 0}
              Chair: {office of: Board}
            people:
              Ada: {holds: [Board, Chair]}
              Basil: {holds: [Board]}
            contenders: [Ada, Basil]
            clauses:
              1: Board elects Chair
            outcomes:
              rules(X): X sits in Board and no other living contender does
            question: {text: Does the office matter?, office: Chair, holder: Ada, decisive body: Board, prize: Board, main outcome: rules}
            record:
              seats:
                - {person: Ada, organ: Board, from: 2000-01-01}
                - {person: Ada, organ: Chair, from: 2000-01-01}
                - {person: Basil, organ: Board, {{days}}}
            """
        );
        read.ShouldRead();

        Assert.Equal(distance, ClosestRun.Distance(Histories.Tell(read.Scenario!, seed: 1, number: 0)));
        Assert.Equal(4, ClosestRun.Among(new(read.Scenario!, null, Seed: 1, [4, 5]), TestContext.Current.CancellationToken));
    }
}
