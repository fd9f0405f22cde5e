namespace Apparat.Reviewing;

/// <summary>What a reader must know about a document before any finding.</summary>
internal static class DocumentAlerts
{
    private const int MostUnread = 3;

    public static IEnumerable<Diagnostic> Of(Scenario scenario)
    {
        if (scenario.Checks is { IsLittleUnderstood: true })
            yield return new(
                LintedCharter.NotJudged,
                Severity.Warning,
                SourceSpan.Nowhere,
                "Apparat understood too little of these rules to look for all weak points. Say who elects and who amends with: apparat rules"
            );
        if (!scenario.Unread.IsEmpty)
            yield return new(
                "APP151",
                Severity.Warning,
                SourceSpan.Nowhere,
                $"{SayOnce(scenario.Unread.Take(MostUnread))}{(scenario.Unread.Length > MostUnread ? $" In all, {scenario.Unread.Length} parts were not read." : "")} Rules may stand there, so Apparat only asks about gaps, and its findings may miss a safeguard."
            );
        if (scenario.Charter.Clauses.Count(c => c.Origin.IsRecognised) is > 0 and var recognised)
            yield return new(
                "APP152",
                Severity.Note,
                SourceSpan.Nowhere,
                $"Apparat read {Writing.Count(recognised, "sentence")} from a scan, by text recognition (OCR). "
                    + "That can misread a number or miss a line, so check seats, terms and majorities against the page."
            );
    }

    // Several pages may come with the same advice, which then follows the last of them.
    private static string SayOnce(IEnumerable<string> notices) =>
        string.Join(
            ' ',
            notices.SelectMany(notice => notice.Split(". ")).Select(sentence => $"{sentence.TrimEnd('.')}.").Reverse().Distinct().Reverse()
        );
}
