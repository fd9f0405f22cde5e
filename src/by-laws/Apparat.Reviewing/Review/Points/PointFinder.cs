namespace Apparat.Reviewing;

/// <summary>All the points on a set of rules, the gravest first: from the linter, the rulebook, the reader of loopholes and the opening.</summary>
internal static class PointFinder
{
    public static List<Point> All(ReviewContext rules)
    {
        var (judge, points) = (new PointJudge(rules), OfLinter(rules));
        if (rules.Board is { } board)
        {
            foreach (var point in new RulebookPoints(rules, board).All().Select(judge.Judge).OfType<Point>())
                Add(point, points);
            foreach (var point in new LoopholePoints(rules, board).Beside(points).Select(judge.Judge).OfType<Point>())
                Add(point, points);
        }
        return InOrder(rules is { IsDocument: true, Chain: { } chain } ? new OpeningPoints(rules, chain).AddTo(points) : points);
    }

    /// <summary>The findings that have one key make one point. A question is left out if its point is stated anyway, and as gravely.</summary>
    public static List<Point> OfLinter(ReviewContext rules)
    {
        var judge = new PointJudge(rules);
        var judged = rules
            .Findings.Except(rules.Slips)
            .Select(finding => new LinterPoint(rules, finding).Make())
            .OfType<Point>()
            .Select(judge.Judge);
        var points = InOrder(judged.OfType<Point>())
            .GroupBy(
                point => (point.Key, point.IsQuestion),
                (_, same) => same.First() with { Findings = [.. same.Select(one => one.Finding)] }
            )
            .ToList();
        return points.FindAll(point => !point.IsQuestion || !points.Exists(other => Settles(other, point)));
    }

    private static bool Settles(Point stated, Point question) =>
        !stated.IsQuestion && stated.Key == question.Key && stated.Severity >= question.Severity;

    private static List<Point> InOrder(IEnumerable<Point> points) =>
        [.. points.OrderByDescending(point => point.Grade).ThenBy(PointTable.RankOf)];

    private static void Add(Point point, List<Point> points)
    {
        // That a small meeting can amend says more than that its quorum is low.
        var weaker = points.FindIndex(other => other.Key == point.Key && other.Kind == PointTable.Kinds["MTG002"]);
        if (weaker >= 0 && (points[weaker].IsCommon || !point.IsQuestion))
            points[weaker] = point with { Findings = points[weaker].Findings, Provisions = points[weaker].Provisions };
        else if (!points.Exists(other => Covers(other, point)))
            points.Add(point);
    }

    // A finding covers a point under its key, and one of its rule on the same sentence. A purge covers all on its sentence.
    private static bool Covers(Point found, Point point)
    {
        if (found.IsCommon || found.Provisions.IsEmpty)
            return false;
        var isSameSentence = found.Body == point.Body && found.Clauses is [var own, ..] && own.Id == point.Clauses.FirstOrDefault()?.Id;
        var saysAsMuch = found.Rule == "CAP016" ? found.IsWeakPoint || point.IsQuestion : found.IsWeakPoint && found.Rule == point.Rule;
        return found.Key == point.Key || (isSameSentence && saysAsMuch);
    }
}
