namespace Apparat.Tests;

/// <summary>Which points a review shows, and in what order.</summary>
public sealed class ShownPointFacts
{
    [Fact]
    public void The_warning_of_the_opening_comes_first_and_then_the_points_by_chance_times_gravity()
    {
        WeakPoint[] all =
        [
            Ranked(Point("MTG008:Board", "1"), 1, 0),
            Ranked(Point("CAP012:Members", "2"), 0.9, 0.1),
            Ranked(Point("CAP007:Board", "3"), 0.5, 0.4),
            Ranked(Point("CAP003:Board", "4"), 0.9, 0.3),
            Ranked(Point("CAP001:Board", "5") with { IsInOpening = true }, 0.1, 1),
            Ranked(Point("CAP015:Board", "6"), 0, 0.5),
        ];

        Assert.Equal("CAP001:Board CAP003:Board CAP007:Board CAP012:Members", Keys(TopPoints.Choose(all, null)));
    }

    [Theory]
    [InlineData("CAP007:Board", "5", "CAP003:Board")]
    [InlineData("CAP008:suspending", "6", "CAP003:Board")]
    [InlineData("CAP007:Board", "6", "CAP007:Board CAP003:Board")]
    public void Of_the_points_on_one_clause_or_one_power_the_gravest_stands_for_all(string key, string clause, string shown) =>
        Assert.Equal(
            shown,
            Keys(TopPoints.Choose([Ranked(Point(key, clause), 1, 0.3), Ranked(Point("CAP003:Board", "5"), 0.5, 0.4)], null))
        );

    [Theory]
    [InlineData(Severity.Note, 0.3, 0)]
    [InlineData(Severity.Warning, 0.3, 0.3)]
    [InlineData(Severity.Error, 0.3, 0.45)]
    [InlineData(Severity.Error, 0.6, 0.6)]
    public void A_note_has_no_gravity_and_a_serious_point_has_a_floor(Severity severity, double ofKind, double gravity) =>
        Assert.Equal(gravity, TopPoints.GravityOf(severity, ofKind));

    [Fact]
    public void The_points_of_a_language_model_outrank_guesses_and_take_in_what_is_stated_of_their_clauses()
    {
        WeakPoint[] own =
        [
            Ranked(Point("CAP001:seats", "1"), 1, PointKind.Worst),
            Ranked(Point("CAP003:Board", "2"), 1, 0.4),
            Ranked(Point("CAP012:Members", "3"), 1, 0.1),
            Ranked(Point("CAP007:Board", "4"), 0.9, 0.5) with
            {
                Question = "Is that so?",
            },
        ];

        var shown = TopPoints.Choose(own, [OfModel(0, "4"), OfModel(1, "9", "2")]);
        var withWorst = TopPoints.Choose(own, [OfModel(0, "4"), OfModel(1, "1")]);

        Assert.Equal("CAP001:seats model:1 CAP003:Board CAP012:Members", Keys(shown));
        Assert.Equal([false, true, true, false], shown.Select(point => point.IsOfModel));
        Assert.Equal("CAP001:seats model:1 CAP003:Board CAP012:Members", Keys(withWorst));
        Assert.Equal([true, true, false, false], withWorst.Select(point => point.IsOfModel));
    }

    [Theory]
    [InlineData(true, "1", "Give an appeal.", true)]
    [InlineData(true, "2", "Give an appeal.", false)]
    [InlineData(true, "2", "Hold an election.", true)]
    [InlineData(false, "1", "Hold an election.", false)]
    public void A_language_model_retells_the_opening_if_it_has_the_same_first_clause_or_fix(
        bool opens,
        string first,
        string fix,
        bool retells
    )
    {
        var own = Ranked(Point("CAP001:Board", "1") with { IsInOpening = opens }, 1, PointKind.Worst);

        Assert.Equal(retells, TopPoints.Choose([own], [OfModel(0, first, "1") with { Fix = fix }]).Single().IsInOpening);
    }

    [Fact]
    public void A_slip_is_certain_and_shown_with_the_first_sentence_of_its_advice()
    {
        var finding = new Finding
        {
            Rule = CharterLinter.Find("PRF001")!,
            Severity = Severity.Warning,
            Message = "Clause 5 refers to clause 12, and there is none",
            Organs = [],
            Evidence = [],
        };

        var point = Assert.Single(SlipWriter.Of([finding]));

        Assert.Equal(("PRF001", point.Story, 1.0, 0.2), (point.Rule, point.Effect, point.Probability, point.Gravity));
        Assert.StartsWith(point.Fix, point.Advice, StringComparison.Ordinal);
        Assert.Equal([""], point.Fix.Split('.')[1..]);
    }

    private static WeakPoint Ranked(WeakPoint point, double chance, double gravity) =>
        point with
        {
            Probability = chance,
            Gravity = gravity,
        };

    private static string Keys(IEnumerable<WeakPoint> points) => string.Join(' ', points.Select(point => point.Key));

    private static QuotedClause Clause(string id) => new(id, $"Clause {id}", "", IsVerbatim: true);

    private static WeakPoint OfModel(int index, params string[] clauses) =>
        TopPoints.Of(new ReplyPoint("a danger", "how", "a fix", []), index) with
        {
            Clauses = [.. clauses.Select(Clause)],
        };

    private static WeakPoint Point(string key, string clause) =>
        new()
        {
            Key = key,
            Rule = key.Split(':')[0],
            Severity = Severity.Warning,
            Statement = "",
            Effect = "",
            Fix = "Hold an election.",
            Clauses = [Clause(clause)],
        };
}
