using System.Globalization;
using System.Text;

namespace Apparat.Tests;

/// <summary>How the flagship's struggle goes. No limit here prescribes who falls when, or a share of wins.</summary>
[Trait("Speed", "Slow")]
public sealed class FlagshipCourse
{
    private const string BetterKnowledge = "rivals_insight is 1";
    private const int July1924 = 27;
    private const string NoReprimands = "strike C39, C40";

    private static readonly (string Name, string Removal, string Nearest, Func<FlagshipRun, double> Statistic)[] Mechanisms =
    [
        ("appointments", "without The power to appoint", "provincial secretaries who follow Stalin, 1925 (%)", r => r.Provinces1925),
        ("gratitude", "without those placed owe their patron", "committee members who follow the leader who seated them, 1925 (%)", r =>
            r.Grateful1925
        ),
        ("regional delegates", "without Control of delegates", "delegates who follow Stalin, 1925 (%)", r => r.Delegates1925),
        ("the shared list", "shared_list is 0", "committee members who follow Stalin, 1923 (%)", r => r.Committee1923),
        ("the ban", "strike C14, C15, C44", "leaders voted out of the committee", r => r.OutOfCommittee),
        ("being underrated", BetterKnowledge, "months up to 1925 with an alliance against Stalin", r => r.TargetMonths),
        ("alliances", "there are no alliances", "sanctions that pass", r => r.Passed),
        ("the withheld Letter", "strike C16", "Stalin's reputation among provincial secretaries, 1925 (0 to 100)", r => r.InProvinces1925),
        ("access to the sick leader", "without The gatekeeper", "committee members who follow Stalin, 1923 (%)", r => r.Committee1923),
        ("the succession", "Lenin dies happens 12 months later", "months until a leader is voted out of the Politburo", r => r.FirstFall),
        ("ideas", "without Policy and doctrine", "changes of policy", r => r.PolicyChanges),
        ("expulsion and readmission", "strike C15, C41, C42", "leaders outside the party, 1929", r => r.OutOfParty),
        ("press and censure", "strike C36, C39, C40", "party members who lean to Stalin, 1925 (%)", r => r.Members1925),
        ("personal qualities", "without Qualities of the holder", "Stalin's reputation, 1923 (0 to 100)", r => r.Reputation1923),
        ("career", "without voters weigh their own careers", "yes votes for Stalin's sanctions (%)", r => r.YesToStalin),
    ];

    // How a mechanism can reach his wins, after its own nearest result.
    private static readonly (string Name, Func<FlagshipRun, double> Statistic)[] Links =
    [
        ("his share of the committee", r => r.Committee1925),
        ("yes votes for his sanctions", r => r.YesToStalin),
        ("rivals voted out", r => r.RivalsOut),
    ];

    [Fact]
    public void The_table_of_effects_is_what_the_model_gives()
    {
        var all = FlagshipRun.With();
        var page = new StringBuilder(
            Invariant(
                $"""
                # What each mechanism does

                Each row shows what a mechanism adds to `history/bolshevik-party/scenario.yaml`, the game's scenario, whose figures are not the answer's: {FlagshipRun.Runs} runs from April 1922, minus the same runs without it (seed 1922, 95% intervals). A year means its end. *Committee* is the share of the Central Committee that follows Stalin in 1925, {all.Average(
                    r => r.Committee1925
                ):0}% on average. *Wins* is how often he is the last contender in the Politburo in 1929. Both are in percentage points. The *nearest result* is what a mechanism should change most directly, and was chosen before it was measured.

                | mechanism | removed by | nearest result | with it | it adds | committee | wins |
                | --- | --- | --- | --- | --- | --- | --- |

                """
            )
        );
        foreach (var (name, removal, nearest, statistic) in Mechanisms)
        {
            var level = all.Select(statistic).Where(double.IsFinite).Average();
            page.Append(Invariant($"| {name} | `{removal}` | {nearest} | {level:0.0} | {Cell(removal, statistic, "0.0")} "))
                .Append(Invariant($"| {Cell(removal, r => r.Committee1925, "0")} | {Cell(removal, r => r.Wins, "0")} |\n"));
        }
        page.Append(Course()).Append(BrokenChains());
        page.Append("\nA test writes this page: `APPARAT_RECORD=1 ./test -class '*FlagshipCourse'`.\n");

        Golden.Holds(page.ToString().ReplaceLineEndings("\n"), "docs", "model", "effects.md");
    }

    [Fact]
    public void The_committee_is_not_yet_his_in_most_runs_while_the_founder_lives() =>
        Assert.InRange(Percent(r => r.Committee1923 > 50), 0, 50);

    [Fact]
    public void Clients_mostly_vote_with_their_patron() => Assert.InRange(ClientsFollow, 75, 95);

    [Fact]
    public void Few_leaders_fall_within_half_a_year_of_the_founders_death() => Assert.InRange(Percent(r => r.FirstFall < July1924), 0, 20);

    [Fact]
    public void Nobody_takes_sides_before_the_founder_has_been_ill_for_a_while() => Assert.Equal(0, Percent(r => r.FirstAlliance < 4));

    [Fact]
    public void Oppositions_mostly_challenge_him_in_the_open() => Assert.InRange(Percent(r => r.HasAProtest), 50, 100);

    [Fact]
    public void He_can_turn_on_one_ally_after_another() => Assert.InRange(Percent(r => r.AlliesInSeries), 5, 95);

    [Fact]
    public void The_ban_does_not_harm_the_majority() => Assert.True(FlagshipRun.Effect("strike C14, C15, C44", r => r.Wins).High > 0);

    [Fact]
    public void Nearly_always_somebody_falls() => Assert.InRange(Percent(r => r.Falls + r.RivalsOut == 0), 0, 10);

    [Fact]
    public void There_can_be_a_Right() => Assert.InRange(Percent(r => r.HasARight), 5, 95);

    [Fact]
    public void The_power_to_reprimand_does_not_harm_its_user() => Assert.True(FlagshipRun.Effect(NoReprimands, r => r.Wins).High > 0);

    [Fact]
    public void Better_knowledge_does_not_harm_his_rivals() => Assert.True(FlagshipRun.Effect(BetterKnowledge, r => r.Wins).High > 0);

    [Fact]
    public void A_plenum_of_his_supporters_does_not_desert_a_motion_that_needs_two_thirds()
    {
        var world = ScenarioFile.Amended(
            ScenarioFile.Load("history/bolshevik-party/scenario.yaml"),
            [
                "the record holds until 1927-08-31; Stalin moves to remove Trotsky from Central Committee from 1927-09",
                "Zinoviev supports Trotsky from 1927-09; Kamenev supports Trotsky from 1927-09",
                "Pyatakov supports Trotsky from 1927-09; Bukharin supports Stalin from 1927-09",
            ],
            []
        );

        var backed = Histories
            .Tell(world, 1922, [.. Enumerable.Range(0, 40)])
            .SelectMany(run => run.Entries.Where(e => e.Kind == TraceKind.Voted && e.Move.By.Majority == Majority.TwoThirds).Take(1))
            .Where(v => 3 * v.Roll!.Lines.Count(l => l.Side > 0) > 2 * (v.Yes + v.No))
            .ToList();

        Assert.NotEmpty(backed);
        Assert.DoesNotContain(backed, v => 3 * v.Yes < v.Yes + v.No);
    }

    private static string Course()
    {
        string[] findings =
        [
            $"The powers to censure and condemn alone add {Cell(NoReprimands, r => r.Wins, "0")} points to his wins.",
            $"Being underrated changes his own chance of falling by {Cell(BetterKnowledge, r => r.Falls, "0")} points.",
            $"His followers are a majority of the committee by 1923 in {Often(r => r.Committee1923 > 50)} of runs.",
            $"By 1925 they are a majority in {Often(r => r.Committee1925 > 50)}.",
            $"A leader is voted out of the Politburo before July 1924 in {Often(r => r.FirstFall < July1924)}.",
            $"Stalin himself is voted out in {Often(r => r.Falls > 0)} of runs. The share of runs in which no leader is voted out is {Often(r => r.Falls + r.RivalsOut == 0)}.",
            $"A motion against Stalin is put to a vote and lost in {Often(r => r.HasAProtest)}.",
            $"He turns on former allies twice in a row in {Often(r => r.AlliesInSeries)}.",
            $"Bukharin, Rykov and Tomsky oppose him together in {Often(r => r.HasARight)}.",
            Invariant($"Clients cast {ClientsFollow:0}% of their votes with their patron."),
        ];
        return $"\n{string.Join(' ', findings)}\n";

        static string Often(Func<FlagshipRun, bool> holds) => Invariant($"{Percent(holds):0}%");
    }

    private static string BrokenChains()
    {
        var rows = Mechanisms
            .Where(m => !Moves(m.Removal, r => r.Wins))
            .Select(m =>
            {
                var cells = string.Join(" | ", Links.Select(link => Cell(m.Removal, link.Statistic, "0.0")));
                var moved = Links.Prepend((Name: "its nearest result", m.Statistic)).Where(link => Moves(m.Removal, link.Statistic));
                return $"| {m.Name} | {cells} | {moved.Select(link => link.Name).LastOrDefault("nothing")} |\n";
            });
        return $"""

            ## Where an effect is lost

            These mechanisms add nothing clear to his wins. To do so they would have to bring him seats or votes, and then remove rivals. The table measures each link in the same runs, the first two in percentage points. The chain breaks after the last link whose interval leaves out 0. A win needs every other contender out, so one fall more is seldom enough.

            | mechanism | {string.Join(" | ", Links.Select(link => link.Name))} | last link that moves |
            | --- | --- | --- | --- | --- |
            {string.Concat(rows)}
            """;

        static bool Moves(string removal, Func<FlagshipRun, double> statistic) =>
            FlagshipRun.Effect(removal, statistic) is { Low: > 0 } or { High: < 0 };
    }

    private static double ClientsFollow => FlagshipRun.With().Select(r => r.ClientsFollow).Where(double.IsFinite).Average();

    private static double Percent(Func<FlagshipRun, bool> holds) => 100.0 * FlagshipRun.With().Count(holds) / FlagshipRun.Runs;

    private static string Cell(string removal, Func<FlagshipRun, double> statistic, string format)
    {
        var effect = FlagshipRun.Effect(removal, statistic);
        return $"{Number(effect.Value)} ({Number(effect.Low)} to {Number(effect.High)})";

        // Adding 0 takes the sign off a negative zero.
        string Number(double x) => (Math.Round(x, format.Length / 3) + 0.0).ToString(format, CultureInfo.InvariantCulture);
    }

    private static string Invariant(FormattableString text) => FormattableString.Invariant(text);
}
