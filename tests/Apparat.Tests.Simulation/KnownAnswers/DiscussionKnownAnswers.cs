namespace Apparat.Tests.KnownAnswers;

/// <summary>Opinion networks and expected-utility bargaining, through <c>apparat run</c>.</summary>
public sealed class DiscussionKnownAnswers : AtTheConsole
{
    private const string Network = "known-answers/opinion-network";

    // With capabilities of 3 to 1 the weaker has r = 1/2, and expects gains of 2 sqrt 2 - 3 for itself and 2 sqrt 2 - 1 for the other.
    private static readonly double Compromise = 1 - (2 * (3 - Math.Sqrt(8)) / (Math.Sqrt(8) - 1));

    [Fact]
    public async Task Four_people_settle_where_Friedkin_and_Johnsen_found_them() =>
        await Gives(
            [
                .. PublishedTable
                    .Read("friedkin_johnsen.csv")
                    .Where(r => r["quantity"] == "final opinion")
                    .Select(r => PublishedTable.Number(r["computed"]) / 100),
            ],
            Network
        );

    [Fact]
    public async Task People_who_are_fully_open_all_come_round_to_the_one_who_never_listens() =>
        await Gives(
            [0.75, 0.75, 0.75, 0.75],
            Network,
            "--with",
            "with Ann is 100% open to influence; with Bob is 100% open to influence; with Dan is 100% open to influence"
        );

    [Fact]
    public async Task A_change_replaces_only_the_sentence_about_the_same_people()
    {
        var file = Three("Ann listens to Bob with weight 10%, Bob listens to Ann with weight 50%");

        await Gives([0.3, -0.5, 0.5, 0], file, "--with", "with Ann listens to Bob with weight 50%");
        await Gives([0.3, -1, 0.5, 0], file, "--with", "without Ann listens to Bob with weight 10%");
    }

    [Fact]
    public async Task Ten_governments_end_where_a_separate_calculation_puts_them()
    {
        double[] years = [7, 7, 6.8816895948, 6.8759626873, 7, 7, 7, 7.5892198975, 6.8699383675, 5.3747633458, 7.0335363529];

        await Gives([.. years.Select(y => (y - 7) / 3)], "known-answers/emission-standards");
    }

    [Theory]
    [InlineData("step: month")]
    [InlineData("step: week")]
    [InlineData("step: day")]
    public async Task The_weaker_of_two_concedes_what_is_worked_out_by_hand_once_a_month(string step) =>
        await Gives([-1, -1, Compromise, 0], Three(Parties(75, 25), step));

    [Fact]
    public async Task Equals_concede_nothing_and_the_outcome_lies_between_them() => await Gives([0, -1, 1, 0], Three(Parties(30, 30)));

    [Fact]
    public async Task The_dead_neither_bargain_nor_are_heard() =>
        await Gives(
            [-1, -1, Compromise, 0],
            Three($"{Parties(75, 25, 100)}, Ann listens to Cleo with weight 90%", "events: {2000-01-02: Cleo dies}")
        );

    [Theory]
    [InlineData("Ann listens to Bob with weight 70%, Ann listens to Cleo with weight 40%", "add up to 110%")]
    [InlineData("Ann listens to Bob with weight 10%, Ann listens to Bob with weight 20%", "about Ann and Bob")]
    public async Task Sentences_that_do_not_fit_together_are_refused(string sentences, string message)
    {
        var said = await Run("run", Three(sentences), "--no-files");

        Assert.Equal(ExitCode.BadInput, said.Code);
        Assert.Contains(
            message,
            string.Join(' ', said.Error.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)),
            StringComparison.Ordinal
        );
    }

    private static string Parties(params int[] capabilities) =>
        string.Join(
            ", ",
            capabilities.Zip(["Ann", "Bob", "Cleo"], (c, name) => $"{name} bargains over Dues with capability {c}% and salience 100%")
        );

    /// <summary>One month; it measures the outcome and then the three positions.</summary>
    private string Three(string sentences, string more = "") =>
        Write(
            "three.yaml",
            $$"""
            scenario: Three people
            from: 2000-01-01
            until: 2000-01-31
            bodies:
              Group: {seats: 1, turnover: 0}
            issues: {Dues: 0.3}
            people:
              Ann: {attributes: {wants: -1}, holds: [Group]}
              Bob: {attributes: {wants: 1} }
              Cleo: {}
            contenders: [Ann, Bob, Cleo]
            traits:
              faction leaders:
                Dues: {plus: {wants: 1}, base: 0}
            behaviour: [there are no alliances, {{sentences}}]
            clauses: {1: Group is drawn by lot}
            measures: [outcome of bargaining over Dues, position of each contender on issue 1]
            {{more}}
            """
        );

    private async Task Gives(double[] measures, params string[] arguments)
    {
        var said = await Run(["run", .. arguments, "--runs", "3", "--no-files", "--json"]);

        Assert.True(said.Code == ExitCode.Done, said.Error);
        Assert.Equal(measures, said.Json["worlds"]![0]!["means"]!.AsArray().Select(m => (double)m!["mean"]!["value"]!), (a, b) =>
            Math.Abs(a - b) < 1e-9
        );
    }
}
