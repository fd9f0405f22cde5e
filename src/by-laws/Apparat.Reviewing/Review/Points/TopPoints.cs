namespace Apparat.Reviewing;

/// <summary>Chooses the gravest points, by gravity times probability. <see cref="ShownPoints"/> picks from them.</summary>
internal static class TopPoints
{
    public const double UsualGravity = 0.2;

    private const double GravityOfSerious = 0.45;
    private const int Most = 5;
    private const int MostSentences = 2;

    public static ImmutableArray<WeakPoint> Choose(IEnumerable<WeakPoint> all, ImmutableArray<WeakPoint>? ofModel)
    {
        // Of the points on one clause or one power, the gravest stands for all.
        var own = all.Where(point => point.MayBeShown && point.Probability * point.Gravity > 0)
            .OrderByDescending(point => (point.IsInOpening, point.Gravity, point.Probability))
            .DistinctBy(point => (point.Clause?.Id ?? point.Key, point.IsInOpening))
            .DistinctBy(point => LoopholeTable.FamilyOf(point.Key))
            .OrderByDescending(point => (point.IsInOpening, point.Probability * point.Gravity));
        return [.. (ofModel is { } read ? Merge(read, own) : own).Take(Most)];
    }

    /// <summary>Whether it follows from the rules as they were read, or the opening has said it.</summary>
    public static bool IsStated(WeakPoint point) => !point.IsQuestion || point.IsInOpening;

    public static double GravityOf(Severity severity, double ofKind = UsualGravity) =>
        severity switch
        {
            Severity.Note => 0,
            Severity.Error => Math.Max(GravityOfSerious, ofKind),
            _ => ofKind,
        };

    /// <summary>A language model's weak point, with whole sentences. It is no finding, so it fails no check.</summary>
    public static WeakPoint Of(ReplyPoint point, int index) =>
        new()
        {
            Key = $"model:{index + 1}",
            Severity = Severity.Note,
            IsOfModel = true,
            Statement = Writing.Capital(point.Danger),
            Effect = Writing.Capital(point.How),
            Clauses = [.. point.Sources.Take(MostSentences).Select(sentence => sentence.AsQuoted())],
            Fix = Writing.Capital(point.Fix),
        };

    // The model outranks the built-in reader's guesses. What Apparat states from the same sentence joins the model's point, and brings its motion.
    private static IEnumerable<WeakPoint> Merge(ImmutableArray<WeakPoint> read, IEnumerable<WeakPoint> own)
    {
        var (stated, merged) = (own.Where(IsStated).ToList(), new List<(WeakPoint Point, bool IsWorst)>());
        foreach (var point in read)
        {
            var same = stated.Find(one => point.Clauses.Any(clause => clause.Id == one.Clause?.Id));
            merged.Add((same is null ? point : Join(point, same), same?.Gravity >= PointKind.Worst));
            stated.RemoveAll(one => ReferenceEquals(one, same));
        }
        merged.AddRange(stated.Select(one => (one, one.Gravity >= PointKind.Worst)));
        return merged.OrderByDescending(one => one.IsWorst).Select(one => one.Point);
    }

    private static WeakPoint Join(WeakPoint read, WeakPoint own) =>
        read with
        {
            Key = own.Key,
            Rule = own.Rule,
            Severity = own.Severity,
            // A model that quotes another clause first says more than the opening.
            IsInOpening = own.IsInOpening && (read.Clause?.Id == own.Clause?.Id || read.Fix == own.Fix),
            Steps = own.Steps,
        };
}
