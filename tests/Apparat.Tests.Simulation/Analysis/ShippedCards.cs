namespace Apparat.Tests;

/// <summary>Each card of the flagship switches the mechanism that it names. No test here asks who wins.</summary>
[Trait("Speed", "Slow")]
public sealed class ShippedCards
{
    private const int Runs = 8;
    private const string Policy = "Policy and doctrine";

    private static readonly Scenario Party = ScenarioFile.Load("history/bolshevik-party");
    private static readonly PersonId Stalin = Party.Question!.Holder;

    [Fact]
    public void With_all_cards_off_the_office_has_no_power_left()
    {
        var powers = Party
            .Charter.Provisions.Where(p => p.Provision is Power power && power.Holder == Body("Secretariat"))
            .Select(p => p.Name);
        var ofTheOffice = Party.Factors.Where(f => f.OfOffice).SelectMany(f => f.References[0].Change.Apply(Party).Strikes.Keys);

        Assert.NotEmpty(powers);
        Assert.Empty(powers.Concat(ofTheOffice).Except(CardStudy.ChangeOf(Party, 0)!.Apply(Party).Strikes.Keys));
    }

    [Fact]
    public void The_machine_places_secretaries_who_lead_delegations()
    {
        OnlyWith("The party machine", e => e is { Kind: TraceKind.Sent, Yes: > 0 });
        Assert.True(Placed(Party) > 2 * Placed(Without("The party machine")));

        static int Placed(Scenario world) =>
            Entries(world, Runs).Count(e => e.Kind == TraceKind.Placed && e.By == Stalin && e.Organ == Body("Provincial Secretaries"));
    }

    [Fact]
    public void The_enlarged_committee_grows() =>
        OnlyWith("The enlarged Central Committee", e => e.Kind == TraceKind.Resized && e.Organ == Body("Central Committee"));

    [Fact]
    public void The_ban_weighs_on_votes_and_lets_a_majority_expel()
    {
        OnlyWith("The ban on factions", e => e is { Kind: TraceKind.Stood, Value: (double)Standing.Expelled });
        Assert.Contains(Traces(Party, 100), t => t.FirstUses.ContainsKey("C44"));
        Assert.DoesNotContain(Traces(Without("The ban on factions"), Runs), t => t.FirstUses.ContainsKey("C44"));
    }

    [Fact]
    public void Rivals_who_make_mistakes_misjudge_who_has_support()
    {
        var without = Without("Rivals' mistakes");

        Assert.True(Mean(Party, s => Misjudged(s, byRival: true)) > 2 * Mean(without, s => Misjudged(s, byRival: true)));
        Assert.True(Mean(without, s => Misjudged(s, byRival: false)) > 2 * Mean(without, s => Misjudged(s, byRival: true)));

        static double Misjudged(SimulationState s, bool byRival)
        {
            var active = s.Contest.StillActive.ToArray();
            return active
                .Where(by => s.Contest.IsRival(by) == byRival)
                .Take(1)
                .Sum(by => active.Where(of => of != by).Sum(of => Math.Abs(s.Contest.Threat(by, of) - s.Contest.Following(of, 0))));
        }
    }

    [Fact]
    public void Alliances_form_after_the_recorded_start() =>
        OnlyWith("Alliances and tactics", e =>
            e is { Kind: TraceKind.Allied, Yes: > 1 } && Party.Calendar.FirstDayOf(e.Turn) > Party.RealSeats!.Until
        );

    [Theory]
    [InlineData(Trait.Competence)]
    [InlineData(Trait.Capacity)]
    public void Without_his_own_qualities_the_holder_never_stands_out(Trait trait)
    {
        Assert.True(Mean(Party, StandsOut) > 0);
        Assert.Equal(0, Mean(Without("Stalin's own qualities"), StandsOut));

        double StandsOut(SimulationState s) =>
            Party.Cast.Contenders.Count(c => s.Population.TraitOf(c.Index, trait) > s.Population.TraitOf(Stalin.Index, trait)) is 2 or 3
                ? 0
                : 1;
    }

    [Fact]
    public void The_founder_dies_before_the_congress_and_his_letter_can_be_withheld()
    {
        const string Card = "Lenin's death and the Testament";
        OnlyWith(Card, e =>
            e is { Kind: TraceKind.Stood, Value: (double)Standing.Dead }
            && Party.Cast.Founders.Contains(e.Person)
            && Party.Calendar.FirstDayOf(e.Turn).Year == 1924
        );
        Assert.Contains(Traces(Party, 100), t => !CongressHears(t));
        Assert.All(Traces(Without(Card), Runs), t => Assert.True(CongressHears(t)));

        static bool CongressHears(Trace t) => t.Entries.Any(e => e.Kind == TraceKind.Heard && e.Organ == Body("Party Congress"));
    }

    [Theory]
    [InlineData("World revolution or one country", "The revolution in Germany fails")]
    [InlineData("Market or plan", "The grain crisis breaks out")]
    public void News_moves_officials_and_divides_contenders_on_an_issue_that_is_voted_on(string name, string news)
    {
        var issue = Party.Issues.Select(i => i.Name).ToList().IndexOf(name);
        var quiet = new ChangeEvent(news).Apply(Party);

        OnlyWith(Policy, e => e.Kind == TraceKind.Steered && e.Yes == issue);
        Assert.True(Mean(Party, Officials) > Mean(quiet, Officials) + 0.02);
        Assert.True(Mean(Party, s => Contenders(s).Max()) > Mean(quiet, s => Contenders(s).Max()));
        Assert.True(Mean(Party, s => Contenders(s).Min()) < Mean(quiet, s => Contenders(s).Min()));

        double Officials(SimulationState s) => Enumerable.Range(s.Compiled.People, 100).Average(p => s.Population.PositionsOf(p)[issue]);
        IEnumerable<double> Contenders(SimulationState s) => Party.Cast.Contenders.Select(c => s.Population.PositionsOf(c.Index)[issue]);
    }

    [Fact]
    public void Control_of_membership_recruits_members()
    {
        Assert.True(Mean(Party, s => s.Membership.Size) > 1.05 * Mean(Without("Control of membership"), s => s.Membership.Size));
    }

    private static OrganId Body(string name) => Party.Charter.Organs.Single(o => o.Name == name).Id;

    private static Scenario Without(string card) => Party.Cards.Single(c => c.Name == card).Change.Apply(Party);

    private static IEnumerable<Trace> Traces(Scenario world, int runs) =>
        Enumerable.Range(0, runs).Select(run => Histories.Tell(world, 1, run));

    private static IEnumerable<TraceEntry> Entries(Scenario world, int runs) => Traces(world, runs).SelectMany(t => t.Entries);

    private static void OnlyWith(string card, Predicate<TraceEntry> happens)
    {
        Assert.Contains(Entries(Party, 100), happens);
        Assert.DoesNotContain(Entries(Without(card), Runs), happens);
    }

    // Over all months of a few runs.
    private static double Mean(Scenario world, Func<SimulationState, double> read)
    {
        var (loop, monthly) = (new TurnLoop(new CompiledScenario(world)), new Monthly(read));
        for (var run = 0; run < Runs; run++)
            loop.Play(1, run, monthly);
        return monthly.Values.Average();
    }

    private sealed class Monthly(Func<SimulationState, double> read) : IRunObserver
    {
        public List<double> Values { get; } = [];

        public void Begin(SimulationState state) { }

        public void EndTurn(SimulationState state) => Values.Add(read(state));

        public void End(SimulationState state) { }
    }
}
