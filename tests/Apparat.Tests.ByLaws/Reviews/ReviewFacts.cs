namespace Apparat.Tests;

/// <summary>A review says only what the document bears out, and its motions do what they promise.</summary>
public sealed class ReviewFacts
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("CAP003:Board", "Board expels any Member")]
    [InlineData("CAP007:Board", "Board amends these by-laws")]
    [InlineData("CAP008:Board", "Board admits Members")]
    [InlineData("CAP006:Board", "Board fills vacancies of Board for the rest of the term")]
    [InlineData("CAP009:Members", "Board decides policy")]
    [InlineData("CAP012:Members", "Members amend these by-laws")]
    [InlineData("CAP015:Board", "Board dissolves the organisation")]
    [InlineData("CAP016:Board", "Board dismisses any Director")]
    [InlineData("CAP017:Board", "[Captain dismisses any Director, Captain fills vacancies of Board]")]
    [InlineData("BAL001:Board", "Board nominates for Board")]
    [InlineData("BAL002:Board", "Board counts the votes for Board")]
    [InlineData("CAP002:Board", "[Board appoints Panel, Members elect Board from the slate of Panel]")]
    [InlineData("BAL004:Members", "Members vote by proxy")]
    [InlineData("GAP004:Board", "Board expels any Member")]
    [InlineData("INF003:Members", "Board sets the agenda of Members")]
    [InlineData("MTG001:Members", "Members amend these by-laws by two thirds of all members")]
    [InlineData("MTG002:Members", "Members need 5 Members")]
    [InlineData("MTG002:Members", "Members need a majority of Members")]
    [InlineData("MTG003:Members", "[Members need 30 Members, 'when adjourned, Members need whoever is present']")]
    [InlineData("MTG004:Board", "Board needs 4 Directors")]
    [InlineData("MTG005:Members", "Board convenes Members")]
    [InlineData("MTG008:Board", "Board decides in writing by majority")]
    [InlineData("MTG010:Members", "half of Members call a meeting of Members")]
    [InlineData("TEN001:Board", "Board dismisses any Director by three quarters")]
    [InlineData("TEN004:Board", "Board hears appeals against Board")]
    public void A_motion_closes_its_weak_point_and_creates_none(string key, string clause)
    {
        var club = Club(clause);
        var before = Review.Of(club, null, Cancel);

        var motion = Review.Motions(club, null, Point(before, key), Cancel)[0];

        Assert.StartsWith("That the following be added", motion.Wording, StringComparison.Ordinal);
        var after = Review.Of(ScenarioFile.Amended(club, motion.Changes, []), null, Cancel);
        // This club has no quorum for its members, which begins to matter once a motion gives them a power.
        var known = before.WeakPoints.Select(p => p.Key).Append("GAP004:Members").Except([key]);
        Assert.Empty(after.WeakPoints.Select(p => p.Key).Except(known));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void Every_case_of_every_lint_rule_can_be_reviewed_and_gets_the_recorded_stories_and_motions()
    {
        var told = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var file in Directory.EnumerateFiles($"{Golden.Root}/tests/Cases/lint", "*.yaml", SearchOption.AllDirectories))
        {
            var scenario = ScenarioFile.Load(file);
            var points = Review.WithMotions(scenario, null, Review.Of(scenario, null, Cancel), Cancel).WeakPoints;

            Assert.Equal(points.OrderByDescending(p => p.Severity), points);
            Assert.All(points, p => Assert.True(p is { Story.Length: > 0, Advice.Length: > 0, Clauses.Length: > 0 }, p.Key));
            told.UnionWith(
                from point in points
                where file.Contains(point.Key.Split(':')[0], StringComparison.Ordinal)
                select $"{point.Key} in {Path.GetFileName(file)}: {point.Statement}\n  {point.Story}\n  {point.Motion?.Wording ?? "No motion."}\n"
            );
        }
        Golden.Holds(string.Concat(told), "tests", "Cases", "stories-and-motions.txt");
    }

    [Theory]
    [InlineData("A Director who neglects the boats may be recalled.", true, false)]
    [InlineData("A Director who neglects the boats may be recalled.", false, false)]
    [InlineData("A Director who neglects the boats pays a fine.", true, true)]
    public void Silence_is_not_claimed_where_unread_words_speak_of_the_matter(string text, bool isOpen, bool isClaimed)
    {
        var review = Review.Of(Club("Board admits Members"), new([new("x", "9(b)", "", text) { IsOpen = isOpen }]), Cancel);

        Assert.Equal(isClaimed, review.WeakPoints.Any(p => p.Key == "TEN001:Board"));
        Assert.Equal(!isClaimed, review.Questions.Any(q => q.Key == "TEN001:Board" && q.ClausesToRead.Any(c => c.Text == text)));
    }

    [Theory]
    [InlineData("Members amend these by-laws by two thirds", true, "it needs 27", "14 votes against")]
    [InlineData("Members amend these by-laws by two thirds, with a quorum of 60", false, "60 people must take part", "21 votes against")]
    [InlineData("Members amend these by-laws by majority, with 14 days notice", true, "14 days before", "20 votes against")]
    [InlineData("Board admits Members", null, "no clause on amending", "")]
    public void A_motion_says_what_it_takes_and_who_can_block_it(string clause, bool? canPass, string needs, string blockers)
    {
        var club = Club($"['{clause}', Members vote by proxy]");

        var motion = Review.Motions(club, null, Point(Review.Of(club, null, Cancel), "TEN001:Board"), Cancel)[0];

        Assert.Equal(canPass, motion.CanPass);
        Assert.Contains(needs, motion.Needs, StringComparison.Ordinal);
        Assert.Contains(blockers, motion.Blockers, StringComparison.Ordinal);
    }

    [Fact]
    public void A_weak_point_quotes_the_document_and_says_what_it_depends_on()
    {
        const string words = "Outside the season, the Board may expel a <b>rower</b>.";
        var source = new ReviewSource([
            new("2", "IV.3", "Discipline", words) { LeftOut = ["Outside the season"] },
            new("x", "IV.4", "Discipline", "Appeals go to the river warden.") { IsOpen = true },
        ]);

        var review = Review.Of(
            Club("Board expels any Member"),
            source with
            {
                Assumed = source.Assumed.Add("Board", AssumedFacts.Size),
            },
            Cancel
        );

        var point = Point(review, "CAP003:Board");
        Assert.Equal(new QuotedClause("2", "Clause IV.3 (Discipline)", words, IsVerbatim: true), point.Clauses[0]);
        Assert.Equal(Severity.Warning, point.Severity);
        Assert.All(point.Steps, step => Assert.Null(step.Seats));
        Assert.Contains("“Outside the season”", Assert.Single(point.Caveats), StringComparison.Ordinal);
        Assert.Contains("&lt;b&gt;rower", ReviewPage.Render(review), StringComparison.Ordinal);
        Assert.All([ReviewPage.Render(review), ReviewText.Usual.Render(review), ReviewJson.Of(review).ToJsonString()], report =>
            Assert.Contains(ByLawReview.NoLegalAdvice, report, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("A tenth of the rowers or twelve, if fewer, are a quorum.", false)]
    [InlineData("Boats are washed after use.", true)]
    public void A_default_of_the_law_is_not_used_where_unread_words_may_replace_it(string text, bool isUsed)
    {
        var review = Review.Of(
            Club("Board admits Members\nunder: england-guarantee"),
            new([new("x", "9", "", text) { IsOpen = true }]),
            Cancel
        );

        Assert.Equal(isUsed, review.WeakPoints.SelectMany(p => p.Clauses).Any(c => c.Citation == "Companies Act 2006, section 318"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_sentence_read_in_part_is_neither_struck_out_nor_taken_for_silence(bool isPartial)
    {
        var club = Club("Members need 5 Members\n  3: Board expels any Member");
        var sentence = new CitedSentence(
            "2",
            "7",
            "",
            isPartial ? "Five rowers are a quorum, or three at the Board." : "Five rowers are a quorum."
        );
        var source = new ReviewSource([sentence with { LeftOut = isPartial ? ["or three at the Board"] : [] }]);

        var review = Review.WithMotions(club, source, Review.Of(club, source, Cancel), Cancel);

        Assert.Equal(!isPartial, review.WeakPoints.Any(p => p.Key == "GAP004:Board"));
        Assert.Equal(!isPartial, Point(review, "MTG002:Members").Motion!.Wording.Contains("be replaced by", StringComparison.Ordinal));
    }

    private static WeakPoint Point(ByLawReview review, string key) => Assert.Single(review.WeakPoints, p => p.Key == key);

    private static Scenario Club(string clause) =>
        Reading
            .With(
                $$"""
                scenario: Weir Rowers
                from: 2026-01-01
                until: 2026-12-31
                bodies:
                  Members: {count: 200, turnout: 0.2, each: Member, meets: yearly}
                  Board:   {seats: 5, each: Director, term: 3 years}
                  Panel:   {seats: 3}
                  Captain: {seats: 1}
                clauses:
                  1: Members elect Board by majority
                  2: {{clause}}
                """
            )
            .Scenario!;
}
