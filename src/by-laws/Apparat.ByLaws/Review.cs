namespace Apparat.ByLaws;

/// <summary>Tells the findings of the linter to the people who live under the rules, and drafts motions against them.</summary>
internal static class Review
{
    /// <summary>The review, without motions. It costs one run of the linter.</summary>
    /// <param name="source">The document it was drafted from; null to use what the scenario keeps of it.</param>
    public static ByLawReview Of(Scenario scenario, ReviewSource? source = null, CancellationToken cancel = default) =>
        ReviewWriter.Write(new ReviewContext(scenario, source, cancel), _ => true);

    /// <summary>The motions against one weak point, the best first; empty if none was found.</summary>
    public static ImmutableArray<DraftMotion> Motions(
        Scenario scenario,
        ReviewSource? source,
        WeakPoint point,
        CancellationToken cancel = default
    ) => [.. new MotionDrafter(new ReviewContext(scenario, source, cancel)).Against(point)];

    /// <summary>A review with the best motion for each of its first <see cref="RemedySearch.MostFindings"/> weak points.</summary>
    public static ByLawReview WithMotions(
        Scenario scenario,
        ReviewSource? source,
        ByLawReview review,
        CancellationToken cancel = default
    ) => new MotionDrafter(new ReviewContext(scenario, source, cancel)).AddTo(review);

    /// <summary>A linted charter with the review of its findings and their motions. Accepted findings are left out of it.</summary>
    public static LintedCharter AddTo(LintedCharter charter, CancellationToken cancel = default) =>
        AddTo(charter, withMotions: true, cancel);

    internal static LintedCharter WithoutMotions(LintedCharter charter, CancellationToken cancel) =>
        AddTo(charter, withMotions: false, cancel);

    private static LintedCharter AddTo(LintedCharter charter, bool withMotions, CancellationToken cancel)
    {
        var rules = new ReviewContext(charter.Scenario!, charter.Source, cancel);
        var hidden = new HashSet<string>();
        var isUnchanged =
            ReferenceEquals(charter.Reviewed.Scenario, charter.Scenario) && ReferenceEquals(charter.Reviewed.Source, charter.Source);
        var isWhole = charter.Accepted.IsEmpty && charter.RulesOff.IsEmpty;
        var review = ReviewWriter.WithAlerts(
            isWhole && isUnchanged ? charter.Reviewed.Review! : ReviewWriter.Write(rules, IsWanted),
            charter.Alerts
        );
        if (hidden.Count > 0)
        {
            var said = $"Not shown: {Writing.Count(hidden.Count, "finding")} that you accepted or switched off.";
            review = review with { Basis = review.Basis.Add(said), Accepted = said };
        }
        return charter with { Review = withMotions ? new MotionDrafter(rules).AddTo(review) : review };

        bool IsWanted(Finding finding)
        {
            var isHidden =
                charter.Accepted.GetValueOrDefault(finding.Fingerprint) is { IsOfLaterRelease: false }
                || charter.RulesOff.Contains(finding.Rule.Id);
            if (isHidden)
                hidden.Add(finding.Fingerprint);
            return !isHidden;
        }
    }

    /// <summary>
    /// A linted charter with only the findings and questions of its review, each as severe as there. For a document, the linter's other findings
    /// come from gaps in the reading, or concern bodies without power.
    /// </summary>
    internal static LintedCharter Narrow(LintedCharter charter, CancellationToken cancel)
    {
        var review = Of(charter.Scenario!, charter.Source, cancel);
        var weak = review.WeakPoints.SelectMany(p => p.Findings.Select(f => f with { Severity = p.Severity }));
        var common = review.CommonFindings.Select(f => f with { Severity = Severity.Note });
        var asked = review.Questions.SelectMany(q =>
            q.Findings.Select(f => f with { Message = q.Question.TrimEnd('.'), Measured = "", Notes = [], Story = null })
        );
        var findings = weak.Concat(common).Concat(asked).Select(WithCaveat).ToList();

        return charter with
        {
            Result = charter.Result with { Findings = [.. findings] },
            Reviewed = (charter.Scenario, charter.Source, review),
        };

        // The message is the one part of a finding that every format shows.
        static Finding WithCaveat(Finding f) => f.Caveat is { } caveat ? f with { Message = $"{f.Sentence} {caveat.TrimEnd('.')}" } : f;
    }
}
