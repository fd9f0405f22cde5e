using System.Collections.Immutable;
using System.Text;
using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>
/// Four times the charter takes about four times the work, whatever its shape. What is counted is memory handed out, which is the same on
/// every machine, and not time.
/// </summary>
[Trait("Speed", "Slow")]
public sealed class GrowthFacts
{
    private const int Few = 40;
    private const int Times = 4;
    private const double MostTimes = 6;

    /// <summary>Shapes of charters, each with so many bodies.</summary>
    public static TheoryData<string> Shapes => ["council with boards", "chain", "ring", "boards on their own", "pairs"];

    [Theory]
    [MemberData(nameof(Shapes))]
    public void The_work_of_lint_grows_no_faster_than_the_charter(string shape)
    {
        var (small, large) = (Charter(shape, Few), Charter(shape, Few * Times));
        // What is made once, for every charter, does not count.
        Lint.Run(small);

        var (few, many) = (Handed(() => Lint.Run(small)), Handed(() => Lint.Run(large)));

        Assert.True(many < MostTimes * few, $"{few} bytes for {Few} bodies, {many} for {Few * Times}");
    }

    [Fact]
    public void Reading_by_laws_that_name_an_office_in_every_sentence_grows_with_their_length()
    {
        Read(1);
        var (few, many) = (Handed(() => Read(Few)), Handed(() => Read(Few * Times)));

        Assert.True(many < MostTimes * few, $"{few} bytes for {Few} sentences, {many} for {Few * Times}");

        static void Read(int sentences) => Rowers.Draft(Rowers.Read(Rowers.Text([.. Enumerable.Range(1, sentences).Select(HouseRule)])));

        static string HouseRule(int rack) => $"A member who takes a boat from rack {rack} shall tell the Chair within seven days.";
    }

    [Fact]
    public void What_it_takes_to_capture_many_bodies_on_their_own_is_known_exactly()
    {
        var cost = Lint.Run(Charter("boards on their own", 200)).Cost;

        Assert.True(cost.IsExact);
        Assert.Equal(200 * 3, cost.Size);
    }

    [Fact]
    public void Of_many_findings_some_of_every_rule_are_amended_and_the_others_are_named()
    {
        var scenario = Charter("council with boards", Few);
        var wanted = Lint.Run(scenario).Findings.Where(f => f.Severity >= Severity.Warning).ToList();

        var report = RemedySearch.Report(scenario, null, new AmendGoal());

        Assert.Equal(RemedySearch.MostFindings, report.Answers.Length);
        Assert.Equal(wanted.Count, report.Answers.Length + report.Rest.Length);
        Assert.Equal(wanted.Select(f => f.Rule.Id).ToHashSet(), report.Answers.Select(a => a.Finding.Rule.Id).ToHashSet());
    }

    [Fact]
    public void Lint_and_amend_can_be_stopped()
    {
        var scenario = Charter("ring", Few);
        using var stop = new CancellationTokenSource();
        stop.Cancel();

        Assert.Throws<OperationCanceledException>(() => Lint.Run(scenario, stop.Token));
        Assert.Throws<OperationCanceledException>(() => RemedySearch.Report(scenario, null, new AmendGoal(), cancel: stop.Token));
    }

    [Fact]
    public void Amend_keeps_the_answers_it_has_when_it_is_stopped()
    {
        using var stop = new CancellationTokenSource();

        var report = RemedySearch.Report(
            Charter("council with boards", Few),
            null,
            new AmendGoal(),
            onAnswer: _ => stop.Cancel(),
            cancel: stop.Token
        );

        Assert.Single(report.Answers);
        Assert.NotEmpty(report.Rest);
    }

    [Fact]
    public void More_organs_than_can_be_read_are_refused_with_one_sentence()
    {
        var text = new StringBuilder("scenario: too many\nfrom: 2026-01-01\nuntil: 2026-12-31\norgans:\n");
        for (var i = 1; i <= 20_001; i++)
            text.Append(System.Globalization.CultureInfo.InvariantCulture, $"  Board {i}: {{seats: 5}}\n");

        var read = new ScenarioReader(StandardLexicon.Instance).ReadText(text.ToString());

        Assert.Equal("There are 20,001 bodies and offices. Apparat reads at most 20,000.", Assert.Single(read.Diagnostics).Message);
    }

    [Fact]
    public void A_charter_that_gives_cause_for_a_thousand_warnings_is_read()
    {
        var text = new StringBuilder("organs:\n");
        for (var i = 1; i <= 1_000; i++)
            text.Append(System.Globalization.CultureInfo.InvariantCulture, $"  Board {i}: {{seats: 5}}\n");

        Assert.Equal(
            1_000,
            PeopleFacts.Scenario(text.Append("clauses:\n  1: Board 1 elects Board 2 by majority\n").ToString()).Charter.Organs.Length
        );
    }

    private static long Handed(Action work)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        work();
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }

    private static Scenario Charter(string shape, int bodies)
    {
        var (organs, clauses) = (new List<string> { "Council: {seats: 7, term: 24 months}" }, new List<string>());
        foreach (var i in Enumerable.Range(1, bodies))
        {
            organs.Add($"Board {i}: {{seats: 5, term: 24 months}}");
            clauses.AddRange(
                shape switch
                {
                    "council with boards" => [$"Council elects Board {i} by majority", $"Board {i} elects Chair {i} by majority"],
                    "boards on their own" => [$"Board {i} coopts Board {i} by majority"],
                    "pairs" => [$"Board {i} elects Panel {i} by majority", $"Panel {i} elects Board {i} by majority"],
                    _ => ImmutableArray.Create($"{(i == 1 ? "Council" : $"Board {i - 1}")} elects Board {i} by majority"),
                }
            );
            if (shape == "council with boards")
                organs.Add($"Chair {i}: {{office of: Board {i}, term: 24 months}}");
            if (shape == "pairs")
                organs.Add($"Panel {i}: {{seats: 3, term: 24 months}}");
        }
        if (shape == "council with boards")
            clauses.Add("Council coopts Council by majority");
        if (shape == "ring")
            clauses.Add($"Board {bodies} elects Council by majority");
        return PeopleFacts.Scenario(
            $"organs:\n{string.Concat(organs.Select(o => $"  {o}\n"))}clauses:\n{string.Concat(clauses.Select((c, i) => $"  {i + 1}: {c}\n"))}"
        );
    }
}
