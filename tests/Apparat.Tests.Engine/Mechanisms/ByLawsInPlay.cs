namespace Apparat.Tests;

/// <summary>Rules that are common in by-laws change who holds a seat.</summary>
public sealed class ByLawsInPlay
{
    private const string Others = "other eligible people: 30";
    private const string Deaths =
        Others + "\nevents:\n  2020-03-01: {what: Anna dies, kind: given}\n  2020-09-01: {what: Bert dies, kind: given}";
    private const string Quarrel =
        "priors: {nu: 0.3, b_fear: 0, status_quo: 0, b_loy: 2, b_word: 0, b_step: 0, sig: 0}\ntraits: {heads: {prestige: {base: 0.2..0.8}}}";
    private const string Heirs = "Anna: {holds: Chair}; Bert: {holds: Deputy}; Carl: {}";

    [Theory]
    [InlineData("", new[] { 2, 8 })]
    [InlineData(", after a vacancy of 3 months", new[] { 5, 11 })]
    [InlineData(", once 2 seats are vacant", new[] { 8, 8 })]
    [InlineData(", while it has fewer than 2 members", new[] { 8 })]
    [InlineData(", with a quorum of 10", new[] { 2, 8 })]
    [InlineData(", with a quorum of 90", new int[0])]
    [InlineData(", if \"the seat is needed\"", new[] { 2, 8 })]
    public void Vacancies_are_filled_in_the_months_that_the_rule_allows(string tail, int[] months) =>
        Assert.Equal(
            months,
            Seen(Guild.With($"Members fill vacancies of Board{tail}", more: Deaths), TraceKind.Placed).Select(e => e.Turn.Index)
        );

    [Fact]
    public void An_election_without_its_own_quorum_is_not_held()
    {
        const string yearly = "Board: {seats: 3, term: 1 year}";

        Assert.NotEmpty(Seen(Guild.With("Members elect Board, with a quorum of 10%", yearly), TraceKind.Renewed));
        Assert.Empty(Seen(Guild.With("Members elect Board, with a quorum of 90%", yearly), TraceKind.Renewed));
    }

    [Fact]
    public void Members_in_arrears_are_missing_from_the_quorum()
    {
        var guild = Guild.With("Members elect Board; Members need 30 Members; Members in arrears do not vote", more: Deaths);

        Assert.Equal(2, Seen(guild.Set("arrears", 0), TraceKind.Placed).Count);
        Assert.Empty(Seen(guild.Set("arrears", 0.75), TraceKind.Placed));
    }

    [Fact]
    public void People_leave_at_the_age_limit_and_enter_when_old_enough()
    {
        var guild = Guild.With("Members elect Board; each Director retires at the age of 70; each Director is at least 18 years old");

        Assert.Equal(["6 Anna Board"], Told(guild, TraceKind.Left));
        Assert.Equal(["27 Dora Board"], Told(guild, TraceKind.Placed));
    }

    [Fact]
    public void Officers_move_up_in_line_when_the_term_ends()
    {
        var guild = Guild.With(
            "Members elect Deputy; Deputy succeeds Chair; Chair succeeds Past Chair",
            "Deputy: {term: 1 year}; Chair: {term: 1 year}; Past Chair: {term: 1 year}",
            Heirs.Replace("{}", "{holds: Past Chair}", StringComparison.Ordinal),
            Others
        );
        var placed = Seen(guild, TraceKind.Placed);

        Assert.Equal(["12 Anna Past Chair", "12 Bert Chair"], Told(guild, TraceKind.Placed).Take(2));
        Assert.Equal(6, placed.Count);
        Assert.Equal((placed[2].Person, placed[1].Organ), (placed[4].Person, placed[4].Organ));
    }

    [Fact]
    public void An_heir_takes_a_vacancy_before_anybody_else_may_fill_it()
    {
        var guild = Guild.With(
            "Members fill vacancies of Chair; Deputy succeeds Chair in a vacancy",
            "Deputy: {turnover: 0}; Chair: {turnover: 0}",
            Heirs,
            Deaths
        );

        Assert.Equal(["2 Bert Chair", "8 somebody Chair"], Told(guild, TraceKind.Placed));
        Assert.Contains("2 Bert Deputy", Told(guild, TraceKind.Left));
        Assert.Empty(NotPlayed.In(guild));
    }

    [Fact]
    public void Each_part_has_its_own_electors_and_nobody_sits_in_two()
    {
        var guild = Guild.With(
            "Members elect Board; Staff elect Workers; Board elects Chair",
            "Staff: {count: 9}; Board: {turnover: 0}; Owners: {part of: Board, seats: 2}; Workers: {part of: Board}; Chair: {office of: Board}",
            "Anna: {holds: [Workers, Chair]}; Bert: {holds: Owners}; Carl: {holds: Owners}; Dora: {}",
            Deaths[Others.Length..]
        );
        var seated = Assert.Single(Seen(guild, TraceKind.Placed), e => !guild.Charter[e.Organ].IsOffice);

        Assert.Equal(("Dora", "Workers", "2"), (guild[seated.Person].Name, guild.Charter[seated.Organ].Name, seated.Clause.Text));
        Assert.Contains(Seen(guild, TraceKind.Placed), e => guild.Charter[e.Organ].IsOffice);
    }

    [Fact]
    public void A_chair_who_leaves_their_part_leaves_the_chair()
    {
        var guild = Guild.With(
            "Board retires at the age of 70",
            "Board: {turnover: 0}; Owners: {part of: Board, seats: 2}; Chair: {office of: Board}",
            "Anna: {holds: [Owners, Chair], born: 1950-06-15}; Bert: {}; Carl: {}"
        );

        Assert.Equal(["6 Anna Owners", "6 Anna Chair"], Told(guild, TraceKind.Left));
    }

    [Theory]
    [InlineData(", without the vote of the person concerned")]
    [InlineData("; members of Board do not vote on their own case")]
    public void People_who_may_not_vote_on_their_own_case_are_removed_more_often(string recusal)
    {
        const string rule = "Board dismisses Board by unanimity";
        var votes = Seen(Guild.With(rule + recusal, more: Quarrel), TraceKind.Voted, 100).FindAll(e => e.Second.IsNone);

        Assert.NotEmpty(votes);
        Assert.All(votes, v => Assert.InRange(v.Yes + v.No, 1, 2));
        Assert.True(Removed(rule + recusal) > Removed(rule));
    }

    [Fact]
    public void A_motion_needs_its_own_quorum()
    {
        // After one removal only two are left.
        Assert.All(Seen(Guild.With("Board dismisses Board, with a quorum of 3", more: Quarrel), TraceKind.Voted, 100), v =>
            Assert.Equal(3, v.Yes + v.No)
        );
        Assert.InRange(Removed("Board dismisses Board, with a quorum of 3"), 1, Removed("Board dismisses Board") - 1);
    }

    [Fact]
    public void A_body_that_never_meets_removes_in_writing_by_the_higher_majority_of_all()
    {
        const string apart = "Board: {seats: 3, rank: 1, turnover: 0, turnout: 0.5, meets: never}";
        const string writing = "; Board decides in writing by majority";

        Assert.Equal(0, Removed("Board dismisses Board", apart));
        Assert.Equal(0, Removed("Board dismisses Board in secret" + writing, apart));
        Assert.True(Removed("Board dismisses Board" + writing, apart) > 0);
        var first = Seen(Guild.With("Board dismisses Board by three quarters" + writing, apart, more: Quarrel), TraceKind.Voted, 100)[0];
        Assert.Equal((3, 3), (first.Yes + first.No, first.Needed));
    }

    [Fact]
    public void A_referendum_saves_people_unless_too_few_sign_or_vote()
    {
        const string rule = "Board dismisses Board; Members overturn decisions of Board";
        var votes = Seen(Guild.With(rule, more: Quarrel), TraceKind.Referendum, 100);
        var free = Removed("Board dismisses Board");

        Assert.Contains(votes, v => v.Value == 0);
        Assert.All(votes, v => Assert.Equal(v.No > v.Yes, v.Value == 0));
        Assert.True(Removed(rule + ", on petition of 10 Members") < free);
        Assert.Equal(free, Removed(rule + ", on petition of 101 Members"));
        Assert.Equal(free, Removed(rule + ", with a quorum of 90"));
    }

    [Fact]
    public void Those_who_choose_remove_as_if_the_clause_named_them()
    {
        Assert.Equal(0, Removed("Board coopts Board"));
        Assert.NotEqual(0, Removed("Board coopts Board; Board dismisses Board"));
        Assert.Equal(
            Removed("Board coopts Board; Board dismisses Board"),
            Removed("Board coopts Board; whoever chooses Board may remove them")
        );
    }

    [Theory]
    [InlineData("majority")]
    [InlineData("single transferable vote, ties by lot")]
    public void Members_vote_at_a_meeting_that_has_its_own_name(string count)
    {
        const string bodies = "Annual Meeting: {of: [Members], meets: yearly}; Board: {seats: 3, term: until next Annual Meeting}";
        var guild = Guild.With($"Annual Meeting elects Board by {count}, with a quorum of 10%", bodies, more: Deaths);

        Assert.Equal([(12, 3), (24, 3)], Seen(guild, TraceKind.Renewed).Select(e => (e.Turn.Index, e.Yes)));
    }

    private static int Removed(string clauses, string bodies = Guild.Board) =>
        Seen(Guild.With(clauses, bodies, more: Quarrel), TraceKind.Left, 100).Count;

    private static IEnumerable<string> Told(Scenario guild, TraceKind kind) =>
        Seen(guild, kind)
            .Select(e =>
                $"{e.Turn.Index} {guild.Cast.People.ElementAtOrDefault(e.Person.Index)?.Name ?? "somebody"} {guild.Charter[e.Organ].Name}"
            );

    private static List<TraceEntry> Seen(Scenario guild, TraceKind kind, int runs = 1)
    {
        var stage = new Stage(guild);
        return [.. Enumerable.Range(0, runs).SelectMany(run => stage.Play(1, run).FindAll(e => e.Kind == kind))];
    }
}
