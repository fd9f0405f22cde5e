namespace Apparat.Tests;

/// <summary>Lint and reach follow the same rules as <see cref="ByLawsInPlay"/>.</summary>
public sealed class ByLawsInLintAndReach
{
    private const string Filling = "Members elect Board; Board fills vacancies of Board";
    private const string Parts =
        "Staff: {count: 9}; Board: {term: 2 years}; Owners: {part of: Board, seats: 5}; Workers: {part of: Board, seats: 2}";
    private const string Nobody = "Anna: {}; Bert: {}; Carl: {}";

    [Theory]
    [InlineData("; Board dismisses Board by unanimity", false)]
    [InlineData("; Board dismisses Board by unanimity, without the vote of the person concerned", true)]
    [InlineData("; Board dismisses Board by unanimity; members of Board do not vote on their own case", true)]
    [InlineData("; Board dismisses Board", true)]
    [InlineData("; Board dismisses Board; Members overturn decisions of Board", false)]
    public void Lint_and_reach_agree_whether_two_can_replace_the_third(string more, bool can)
    {
        var guild = Guild.With(Filling + more);

        Assert.Equal(can, Ask(guild, "Board", ["Anna", "Bert", "Dora"]).Verdict == ReachVerdict.Yes);
        Assert.Equal(can ? 2 : 3, new LintContext(guild.Charter).CostOf().Size);
    }

    [Theory]
    [InlineData("", ReachVerdict.Yes)]
    [InlineData(", once 2 seats are vacant", ReachVerdict.No)]
    [InlineData(", while it has fewer than 3 members", ReachVerdict.No)]
    [InlineData(", with a quorum of 2", ReachVerdict.No)]
    internal void An_empty_seat_is_reached_only_if_the_rule_lets_it_be_filled(string tail, ReachVerdict verdict)
    {
        var guild = Guild.With(
            $"Patron fills vacancies of Board{tail}",
            "Board: {seats: 4}; Patron: {seats: 1}",
            Guild.People.Replace("{born", "{holds: Patron, born", StringComparison.Ordinal)
        );

        Assert.Equal(verdict, Ask(guild, "Board", ["Dora"]).Verdict);
    }

    [Fact]
    public void Lint_counts_a_body_that_can_appoint_in_the_place_of_another()
    {
        var guild = Guild.With(
            "Board coopts Board; Board appoints Chair; Executive acts for Board between meetings",
            Guild.Board + "; Chair: {office of: Board}; Executive: {seats: 3}"
        );

        Assert.Single(new FillsItsOwnSeats().Check(new LintContext(guild.Charter)));
    }

    [Fact]
    public void Reach_waits_for_the_young_and_bars_the_old()
    {
        var step = Assert.Single(
            Ask(Guild.With("Members elect Board; each Director is at least 18 years old"), "Board", ["Dora"], forced: false).Steps
        );
        var youth = Guild.With("Members elect Youth; Youth retires at the age of 30", Guild.Board + "; Youth: {seats: 2}");

        Assert.Equal((new DateOnly(2022, 3, 10), true), (step.NotBefore!.Value, step.WaitsForAge));
        Assert.Equal(ReachVerdict.No, Ask(youth, "Youth", ["Anna"], forced: false).Verdict);
    }

    [Fact]
    public void An_heir_needs_nobody_and_those_who_elect_the_heir_win_the_office_a_term_later()
    {
        var guild = Guild.With(
            "Members elect Deputy; Deputy succeeds Chair",
            "Deputy: {term: 1 year}; Chair: {term: 1 year}",
            "Anna: {holds: Chair}; Bert: {holds: Deputy}; Carl: {}"
        );

        Assert.Equal(["Deputy"], Assert.Single(Ask(guild, "Chair", ["Bert"]).Steps).GivesUp);
        Assert.Equal(
            [(12, "Deputy"), (24, "Chair")],
            Found(guild, "CAP009")[0].Story!.Steps.Where(s => s.WinsSeats).Select(s => (s.Month, s.Deed))
        );
    }

    [Theory]
    [InlineData("CAP007", "Board amends these by-laws", "; Members overturn decisions of Board")]
    [InlineData("CAP012", "Members amend these by-laws", ", with a quorum of 40")]
    [InlineData("CAP006", "Board fills vacancies of Board", ", while it has fewer than 3 members")]
    [InlineData("TEN001", "Board decides policy", "; whoever elects Board may remove them")]
    [InlineData("MTG001", "Members dismiss Board by two thirds of all members", "; Members decide in writing by majority")]
    public void A_further_rule_ends_a_finding(string id, string clause, string more)
    {
        Assert.NotEmpty(Found(Elected(clause), id));
        Assert.Empty(Found(Elected(clause + more), id));
    }

    [Theory]
    [InlineData("MTG002", "Members decide on \"a merger\"", ", with a quorum of 60")]
    [InlineData("MTG002", "Members need 49 Members", "; Members in arrears do not vote")]
    [InlineData("MTG004", "Board dismisses Board", ", with a quorum of 6")]
    [InlineData("MTG009", "Board decides policy", "; Board needs 4 of Board")]
    public void A_further_rule_causes_a_finding(string id, string clause, string more)
    {
        Assert.Empty(Found(Elected(clause), id));
        Assert.NotEmpty(Found(Elected(clause + more), id));
    }

    [Fact]
    public void A_small_part_is_no_majority_of_its_body()
    {
        const string elected = "Members elect Owners; Staff elect Workers; Board fills vacancies of ";
        var guild = Guild.With(elected + "Workers", Parts, Nobody);

        Assert.Empty(Found(guild, "CAP006"));
        Assert.Single(Found(Guild.With(elected + "Board", Parts, Nobody), "CAP006"));
        Assert.Equal(["take control", "win a minority of the seats of Board"], Found(guild, "CAP009").Select(f => f.Story!.Aim));
    }

    [Fact]
    public void The_chair_of_a_body_in_parts_has_one_of_its_seats()
    {
        var guild = Guild.With("Chair breaks ties in Board, besides voting", Parts + "; Chair: {office of: Board}", Nobody);

        Assert.Equal(7, BodyGames.Of(guild.Charter, Reach.Organ(guild, "Board"))[0].Game.Players.Sum(p => p.Count));
    }

    private static Scenario Elected(string clauses) =>
        Guild.With($"Members elect Board; {clauses}", "Board: {seats: 7, least: 3, term: 3 years}");

    private static List<Finding> Found(Scenario guild, string id) => [.. CharterLinter.Find(id)!.Check(new LintContext(guild.Charter))];

    private static ReachAnswer Ask(Scenario guild, string body, string[] who, bool forced = true)
    {
        var question = new ReachQuestion([.. who.Select(w => Reach.Person(guild, w))], Reach.Organ(guild, body)) { Seats = who.Length };
        return Reach.Ask(guild, forced ? question with { Willing = [.. question.Who] } : question);
    }
}
