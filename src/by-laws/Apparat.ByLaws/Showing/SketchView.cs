namespace Apparat.ByLaws;

/// <summary>A few typed sentences, which are shown as a sketch and not as by-laws. Only the display knows this: no reader goes by length.</summary>
/// <param name="Example">What to type, if Apparat found no rule in them; otherwise empty.</param>
internal sealed record SketchView(string Example)
{
    public const int MostLetters = 1200;

    public static bool IsOne(ImportedDocument document) =>
        document.Document.FileNames.ToList() is [var name]
        && Path.GetExtension(name).ToUpperInvariant() is "" or ".TXT"
        && document.Sentences.Sum(sentence => (long)sentence.Text.Length) <= MostLetters;

    /// <summary>Runs the built-in reader, which need not find a rule.</summary>
    public static ImportedDocument Read(ImportedDocument sentences, CancellationToken cancel) => sentences.WithBuiltInReading(cancel);

    /// <summary>Null for any longer document.</summary>
    public static SketchView? Of(ScenarioDraft draft, ByLawReview review, CancellationToken cancel) =>
        !IsOne(draft.Source) ? null
        : review.Chain is { Links: [_, ..] } || !draft.Source.HasBuiltInReading || draft.Source.HasRules(cancel) ? new("")
        : new(JottedRules.Example);

    /// <summary>A sketch does not claim to be complete, so that it lacks a clause is never among its first points.</summary>
    public static ByLawReview WithGapsLast(ByLawReview review) =>
        review with
        {
            Top = review.Top.RemoveAll(point => IsOnGap(point.Rule, point.Clauses)),
        };

    /// <summary>A page has no exit code to account for, so it leaves those points out.</summary>
    public static ByLawReview WithoutGaps(ByLawReview review) =>
        WithGapsLast(review) with
        {
            WeakPoints = review.WeakPoints.RemoveAll(point => IsOnGap(point.Rule, point.Clauses)),
            Questions = review.Questions.RemoveAll(point => IsOnGap(point.Rule, point.ClausesToRead)),
            CommonGaps = "",
            CommonFindings = [],
        };

    private static bool IsOnGap(string rule, ImmutableArray<QuotedClause> clauses) =>
        PointTable.Kinds.GetValueOrDefault(rule) is { } kind && (kind.Basis == Basis.Gap || (kind.Lacks is not null && clauses.IsEmpty));
}
