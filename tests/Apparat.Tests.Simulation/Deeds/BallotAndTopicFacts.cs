namespace Apparat.Tests.Deeds;

/// <summary>Abstentions, ballots in elections, and deeds on policy and documents, in a board of five.</summary>
public sealed class BallotAndTopicFacts
{
    private const string More = """
        issues: {Fees: 1, Opening hours: 1}
        documents:
          the Report: {harms: {Ada: 0.5}, audiences: [Board, Agents]}
        events:
          2020-05-01: the Report is delivered to Board
        """;

    private const string TwoToOne = "Basil moves against Ada in 2020-03; Celia votes yes; Ada votes no; Dan abstains; Eve abstains";
    private const string Policy = "insert C4: Board decides policy";
    private const string Custody = "insert C4: Board decides who hears the Report";

    private static readonly string[] Members = ["Basil", "Celia", "Dan", "Eve"];
    private static readonly Scenario Club = new ScenarioReader(Words.Lexicon).ReadText(DeedFacts.Text + More).Scenario!;

    [Theory]
    [InlineData("majority", true)]
    [InlineData("a majority of those present", false)]
    public void An_abstention_is_no_vote_but_counts_as_present(string threshold, bool passes) =>
        Assert.All(Votes($"redraft C1: Board dismisses Board by {threshold}; {TwoToOne}"), v =>
            Assert.Equal((2, 1, passes), (v.Yes, v.No, v.Value > 0))
        );

    [Fact]
    public void A_later_deed_overrules_an_abstention() =>
        Assert.All(Votes($"{TwoToOne}; Eve votes no"), v => Assert.Equal((2, 2), (v.Yes, v.No)));

    [Theory]
    [InlineData("by majority", "Dan")]
    [InlineData("by majority", "Eve")]
    [InlineData("by single transferable vote", "Dan")]
    [InlineData("by single transferable vote", "Eve")]
    public void Given_ballots_elect(string count, string chosen) =>
        Assert.All(
            Runs($"insert C4: Board elects Chair {count}; Ada dies on 2020-02-01; {All($"votes to elect {chosen} as Chair")}"),
            run =>
                Assert.Equal(chosen, Club[run.Entries.First(e => e.Kind == TraceKind.Placed && Club.Charter[e.Organ].IsOffice).Person].Name)
        );

    [Fact]
    public void A_person_without_a_vote_casts_no_ballot()
    {
        var run = Runs("insert C4: Board elects Chair; Ada dies on 2020-02-01; Finn votes for Dan as Chair").First();

        Assert.Equal(Obstacle.NotOffered, run.Deeds[0].Obstacle);
        Assert.Equal(Histories.Tell(run.Scenario with { Deeds = [] }, run.Seed, run.Number).Fingerprint, run.Fingerprint);
    }

    [Theory]
    [InlineData("Opening hours", 1)]
    [InlineData("Fees", 5)]
    public void A_vote_on_policy_holds_for_its_issue_alone(string kept, int yes) =>
        Assert.All(
            Votes($"{Policy}; Ada moves to change policy on Opening hours; {All("votes yes")}; {All($"votes to keep policy on {kept}")}"),
            v => Assert.Equal((MoveKind.Policy, 1, yes), (v.Move.Kind, v.Move.Object, v.Yes))
        );

    [Theory]
    [InlineData("publish", 1)]
    [InlineData("withhold", 5)]
    public void Deeds_move_and_decide_who_hears_a_document(string wish, int yes) =>
        Assert.All(Votes($"{Custody}; Ada moves to withhold the Report; {All($"votes to {wish} the Report")}"), v =>
            Assert.Equal(("Ada", yes), (Club[v.By].Name, v.Yes))
        );

    [Theory]
    [InlineData("Ada votes to elect Finn to Agents", "no election to Agents")]
    [InlineData("Ada moves to change policy on Fees", "no motion to change policy on Fees")]
    [InlineData("Ada votes to keep policy on Dogs", "No issue")]
    [InlineData("Ada votes to publish the Report", "no motion to withhold the Report")]
    public void What_the_rules_do_not_offer_is_refused(string deed, string cause) =>
        Assert.Contains(cause, Assert.Throws<ScenarioException>(() => Runs(deed)).Result.Diagnostics[0].Message, StringComparison.Ordinal);

    private static string All(string deed) => string.Join("; ", Members.Select(m => $"{m} {deed}"));

    private static List<TraceEntry> Votes(string change)
    {
        var votes = Runs(change).SelectMany(r => r.Entries).Where(e => e.Kind == TraceKind.Voted).ToList();
        Assert.NotEmpty(votes);
        return votes;
    }

    private static IEnumerable<Trace> Runs(string change) =>
        Histories.Tell(ScenarioFile.Amended(Club, [change], []), 1, [.. Enumerable.Range(0, 10)], threads: 1);
}
