namespace Apparat.Tests.Deeds;

/// <summary>A game is its seed and its deeds, whatever the players looked at.</summary>
public sealed class SteeringLaws
{
    public static TheoryData<string> Shipped => [.. ScenarioFile.Shipped()];

    [Theory]
    [MemberData(nameof(Shipped))]
    [Trait("Speed", "Slow")]
    public void A_steered_run_is_the_run_with_its_deeds_written_out(string name)
    {
        var scenario = ScenarioFile.Load(ScenarioFile.WithoutRecordedStart(name));
        var (run, random) = (new SteeredRun(scenario), new Random(7));
        var round = (scenario.Calendar.Until.DayNumber - scenario.Calendar.From.DayNumber) / 8;
        for (var number = 0; number < 2; number++)
        {
            run.Start(5, number);
            while (!run.IsOver)
            {
                var until = run.Today.AddDays(round);
                foreach (var player in run.Contenders().Take(3).Select(c => c.Person))
                {
                    Assert.All(scenario.Charter.Organs, o => KnowsOwnSupporters(run, o.Id, player));
                    if (run.Offers(player, until).GroupBy(o => o.Deed.Kind).ToArray() is [_, ..] kinds)
                        run.Do(random.GetItems(random.GetItems(kinds, 1)[0].ToArray(), 1)[0].Deed);
                }
                run.AdvanceThrough(until);
            }
            var told = Histories.Tell(ScenarioFile.Amended(scenario, run.Results.Select(r => r.Deed.Describe(scenario)), []), 5, number);

            Assert.Equal(told.Fingerprint, run.Trace().Fingerprint);
            Assert.Equal(told.Deeds.ToList(), [.. run.Results]);
        }
    }

    [Fact]
    public void So_is_a_run_of_one_small_board() => A_steered_run_is_the_run_with_its_deeds_written_out(AtTheConsole.Board);

    [Fact]
    public void The_past_cannot_be_changed()
    {
        var run = new SteeredRun(ScenarioFile.Load(AtTheConsole.Board));
        var deed = new Intervention(InterventionKind.StaysNeutral, run.Scenario.Cast.Contenders[0], run.Today, run.Today);
        run.Advance();

        Assert.Throws<ArgumentException>(() => run.Do(deed));
    }

    private static void KnowsOwnSupporters(SteeredRun run, OrganId body, PersonId player) =>
        Assert.Equal(run.Seats(body).Where(s => s.Patron == player), run.Seats(body, player).Where(s => s.Patron == player));
}
