namespace Apparat.Tests;

/// <summary>The small parts of a review: the drawing of a chain, the findings that a baseline accepts, and points that overlap.</summary>
public sealed class ReviewPartFacts
{
    private const string Question = "Who chooses the Council?";

    private static readonly Excerpt Election = new("1", "clause 1", "The Council elects the Board.");
    private static readonly DateOnly Today = new(2027, 1, 1);

    [Fact]
    public void A_chain_is_drawn_with_its_side_links_its_notes_and_its_question()
    {
        ChainLink[] links =
        [
            new("Council", "elects", "Board", LinkKind.Chooses, [Election]) { IsOnMainLine = true, IsConfirmed = true },
            new("Chair", "vets", "Board", LinkKind.Vets, []) { IsAssumed = true },
        ];
        var chain = new ChainAnswer(ChainEnd.Unknown, "The chain is open.", [.. links])
        {
            Notes = ["The Chair can bar candidates."],
            Question = Ask(Election, new("2", "clause 2", "The Council meets yearly."), new("2b", "clause 2", "It has twenty seats.")),
        };

        Assert.Equal(
            """
            The chain is open.

              Council
                ↓ elects  Clause 1: “The Council elects the Board.”
                          (saved answer)
              Board

              Chair ─ vets ─▶ Board
                (assumed, with no clause)

            The Chair can bar candidates.

            Who chooses the Council?
              > Clause 2: “The Council meets yearly. It has twenty seats.”
              [1] The members
              [2] Somebody outside

            """,
            ChainText.Of(chain, 80)
        );
    }

    [Fact]
    public void A_question_that_is_the_headline_is_not_put_twice() =>
        Assert.Equal(
            $"{Question}\n\nChoose an answer:\n  [1] The members\n  [2] Somebody outside\n",
            ChainText.Of(new(ChainEnd.Unknown, Question, []) { Question = Ask() }, 80)
        );

    [Fact]
    public void An_entry_of_a_baseline_accepts_one_finding_of_its_rule_and_subject_whatever_that_cites_now()
    {
        var charter = Lint.Run(new LintRequest("rules.md", KiteClub.Read.Draft), TestContext.Current.CancellationToken);
        var finding = charter.Result.Findings.First(one => one.Rule.Id == "CAP003");
        var twin = finding with { Evidence = [] };
        var matcher = new AcceptedMatcher(charter with { Result = charter.Result with { Findings = [finding, twin] } });
        var entry = new Accepted("b", "CAP003", "It is meant.", "the secretary", null) { Subject = matcher.SubjectOf(finding)! };
        Accepted[] others = [entry with { Fingerprint = "a", Rule = "CAP007" }, entry with { Fingerprint = "aa", Subject = "0" }];

        var byOne = matcher.Match(new Baseline([.. others, entry]).On(Today, charter.Name));
        var byTwo = matcher.Match(new Baseline([entry with { Fingerprint = "c" }, entry]).On(Today, charter.Name));

        Assert.Equal(("b", false), (byOne[finding.Fingerprint].Fingerprint, byOne.ContainsKey(twin.Fingerprint)));
        Assert.Equal(("b", "c"), (byTwo[finding.Fingerprint].Fingerprint, byTwo[twin.Fingerprint].Fingerprint));
    }

    [Theory]
    [InlineData("TEN001:Board", "TEN001", "Chair", true)]
    [InlineData("TEN001:Council", "TEN001", "Council Board", true)]
    [InlineData("TEN001:Council", "TEN001", "Council", false)]
    [InlineData("CAP007:Board", "CAP007", "Board", false)]
    public void Two_points_overlap_if_they_share_a_key_or_a_rule_and_a_body(string key, string rule, string bodies, bool overlap) =>
        Assert.Equal(overlap, PointOn(key, rule, bodies).Overlaps(PointOn("TEN001:Board", "TEN001", "Board")));

    private static ControlQuestion Ask(params Excerpt[] clauses) =>
        new("seats", Question, [.. clauses], [new("The members", []), new("Somebody outside", [])]);

    private static Point PointOn(string key, string rule, string bodies)
    {
        var finding = new Finding
        {
            Rule = CharterLinter.Find(rule)!,
            Severity = Severity.Warning,
            Message = "",
            Organs = [.. bodies.Split(' ')],
            Evidence = [],
        };
        return new(key, PointTable.Kinds[rule], default, [finding]);
    }
}
