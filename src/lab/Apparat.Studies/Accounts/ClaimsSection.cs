namespace Apparat.Studies;

/// <summary>A ledger of claims as a part of a report: verdicts in a table, the rows behind each folded away, and the popular accounts.</summary>
internal static class ClaimsSection
{
    /// <summary>The section.</summary>
    /// <param name="popular">Its popular accounts simulated as models; null if they were not.</param>
    public static Section Of(Ledger ledger, PopularAnswer? popular = null) =>
        new("claims", "Published claims, checked against the record", [.. Blocks(ledger, popular)]);

    private static IEnumerable<ReportBlock> Blocks(Ledger ledger, PopularAnswer? popular)
    {
        yield return new Paragraph(
            $"{ClaimPhrases.Summary(ledger)} Apparat works out each verdict from dated facts. A claim is contested if sources disagree, or if it can be understood in two ways with different verdicts."
        );
        yield return new Table(
            "Claims about facts: the verdict, and how certain the facts behind it are",
            [new("claim"), new("verdict"), new("confidence")],
            [
                .. ClaimPhrases
                    .Order[..4]
                    .SelectMany(v => ledger.Claims.Where(c => c.Verdict == v))
                    .Select(c =>
                        Cell.Row(c.Claim.Words, ClaimPhrases.Of(c.Verdict), c.Confidence is { } sure ? ClaimPhrases.Of(sure) : "")
                    ),
            ]
        );
        var facts = ledger.Claims.Where(c => c.Verdict != Verdict.ForTheModel).ToList();
        if (facts.Count > 0)
            yield return new Folded(
                "The dated facts behind each verdict, with their sources",
                [.. facts.SelectMany(c => new ReportBlock[] { new Paragraph(c.Claim.Words), new Items([.. Rows(c)]) })]
            );
        var mechanisms = ledger.Claims.Where(c => c.Verdict == Verdict.ForTheModel).ToList();
        if (mechanisms.Count > 0)
            yield return new Table(
                "Claims about how something worked: what in this report tests them",
                [new("claim"), new("tested by"), new("interpretations that differ on it")],
                [
                    .. mechanisms.Select(c =>
                        Cell.Row(
                            c.Claim.Words,
                            c.Claim.Factors.IsEmpty ? "nothing in this scenario yet" : string.Join("; ", c.Claim.Factors),
                            string.Join(", ", c.Claim.Accounts)
                        )
                    ),
                ]
            );
        foreach (var block in PopularReport.Blocks(ledger, popular))
            yield return block;
    }

    private static IEnumerable<string> Rows(JudgedClaim claim)
    {
        foreach (var reading in claim.Readings)
        {
            var name = reading.Name.Length > 0 ? $"{Writing.Capital(reading.Name)}, " : "";
            foreach (var fact in reading.For)
                yield return $"{name}for: {ClaimPhrases.Of(fact)}";
            foreach (var fact in reading.Against)
                yield return $"{name}against: {ClaimPhrases.Of(fact)}";
            foreach (var (saying, _) in reading.Parts.Where(p => p.Judgement.Truth == Truth.Unknown))
                yield return $"{name}nothing on record for: {saying.Text}";
        }
        if (claim.Claim.Note.Length > 0)
            yield return claim.Claim.Note;
    }
}
