namespace Apparat.Reviewing;

/// <summary>A point that a review could show, with its chance to be true and its gravity.</summary>
internal sealed record RankedPoint(ReviewPoint Point, double Probability, double Gravity)
{
    /// <summary>Whether it follows from the rules as they were read, with nothing left to check.</summary>
    public bool IsStated { get; init; } = true;
}

/// <summary>Chooses the gravest points, by gravity times probability. <see cref="ShownPoints"/> picks from them.</summary>
internal static class TopPoints
{
    public const double UsualGravity = 0.2;

    private const double GravityOfSerious = 0.45;
    private const int Most = 5;
    private const int MostSentences = 2;

    public static ImmutableArray<ReviewPoint> Choose(IEnumerable<RankedPoint> all, ImmutableArray<ReviewPoint>? ofModel)
    {
        // Of the points on one clause or one power, the gravest stands for all.
        var own = all.Where(one => one.Probability * one.Gravity > 0)
            .OrderByDescending(one => (one.Point.IsInOpening, one.Gravity, one.Probability))
            .DistinctBy(one => (one.Point.Clause?.Id ?? one.Point.Key, one.Point.IsInOpening))
            .DistinctBy(one => LoopholeTable.FamilyOf(one.Point.Key))
            .OrderByDescending(one => (one.Point.IsInOpening, one.Probability * one.Gravity))
            .ToList();
        return [.. (ofModel is { } read ? Merge(read, own) : own.Select(one => one.Point)).Take(Most)];
    }

    public static double GravityOf(Severity severity, double ofKind = UsualGravity) =>
        severity switch
        {
            Severity.Note => 0,
            Severity.Error => Math.Max(GravityOfSerious, ofKind),
            _ => ofKind,
        };

    /// <summary>A language model's weak point, with whole sentences. It is no finding, so it fails no check.</summary>
    public static ReviewPoint Of(ReplyPoint point, int index) =>
        new()
        {
            Key = $"model:{index + 1}",
            Rule = "",
            Severity = Severity.Note,
            IsOfModel = true,
            Statement = Writing.Capital(point.Danger),
            Effect = Writing.Capital(point.How),
            Clauses = [.. point.Sources.Take(MostSentences).Select(sentence => sentence.AsQuoted())],
            Fix = Writing.Capital(point.Fix),
        };

    // The model outranks the built-in reader's guesses. What Apparat states from the same sentence joins the model's point, and brings its motion.
    private static IEnumerable<ReviewPoint> Merge(ImmutableArray<ReviewPoint> read, List<RankedPoint> own)
    {
        var (stated, merged) = (own.FindAll(one => one.IsStated), new List<(ReviewPoint Point, bool IsWorst)>());
        foreach (var point in read)
        {
            var same = stated.Find(one => point.Clauses.Any(clause => clause.Id == one.Point.Clause?.Id));
            merged.Add((same is null ? point : Join(point, same.Point), same?.Gravity >= PointKind.Worst));
            stated.RemoveAll(one => ReferenceEquals(one, same));
        }
        merged.AddRange(stated.Select(one => (one.Point, one.Gravity >= PointKind.Worst)));
        return merged.OrderByDescending(one => one.IsWorst).Select(one => one.Point);
    }

    private static ReviewPoint Join(ReviewPoint read, ReviewPoint own) =>
        read with
        {
            Key = own.Key,
            Rule = own.Rule,
            Severity = own.Severity,
            // A model that quotes another clause first says more than the opening.
            IsInOpening = own.IsInOpening && (read.Clause?.Id == own.Clause?.Id || read.Fix == own.Fix),
            Steps = own.Steps,
        };

    /// <summary>A slip that proofreading found is certain.</summary>
    public static RankedPoint Of(WeakPoint slip) =>
        new(
            new()
            {
                Key = slip.Key,
                Rule = slip.Findings[0].Rule.Id,
                Severity = slip.Severity,
                Statement = slip.Title,
                Effect = slip.Steps[0].Text,
                Clause = slip.Clauses.FirstOrDefault(),
                Fix = FirstSentence(slip.Advice),
                Steps = slip.Steps,
            },
            Probability: 1,
            GravityOf(slip.Severity)
        );

    private static string FirstSentence(string text) =>
        text.IndexOf(". ", StringComparison.Ordinal) is > 0 and var end ? text[..(end + 1)] : text;
}
