namespace Apparat.Studies;

/// <summary>Popular accounts, each as a set of facts and as a model, and those that cannot both be true.</summary>
internal static class PopularReport
{
    /// <summary>The report.</summary>
    /// <param name="ledger">The ledger the accounts are of.</param>
    /// <param name="answer">The accounts simulated.</param>
    /// <param name="colophon">Program and command.</param>
    public static Report Of(Ledger ledger, PopularAnswer answer, string colophon) =>
        new(
            answer.Title,
            [
                $"{Figures.Count(answer.Accounts.Length)} popular interpretations, each tested twice: on the facts it claims, and as a model. In the full model, it happens {Figures.InHundredNamed(answer.Model)}.",
            ],
            [new("popular", "Facts and models", [.. Blocks(ledger, answer)]), .. CautionsSection.Of(Caution.AllFor(answer))],
            [$"Seed {answer.Seed}. {colophon}"]
        );

    /// <summary>The accounts in a table, their passports, and the clashes.</summary>
    /// <param name="ledger">The ledger the accounts are of.</param>
    /// <param name="answer">The accounts simulated; null to read them as facts alone.</param>
    internal static IEnumerable<ReportBlock> Blocks(Ledger ledger, PopularAnswer? answer)
    {
        if (ledger.Accounts.IsEmpty)
            yield break;
        var played = answer?.Accounts.ToDictionary(a => a.Account.Account.Id) ?? [];
        yield return new Table(
            $"Popular interpretations, as facts and as models. Each model keeps only the mechanisms that the interpretation names{(answer is null ? "" : " (% of runs, and the difference from the full model in percentage points)")}.",
            [
                new("account"),
                new("facts it claims"),
                new("mechanisms it keeps"),
                .. answer is null ? Array.Empty<TableColumn>() : [new("it happens", true), new("compared with the full model", true)],
            ],
            [
                .. ledger.Accounts.Select(a =>
                    Cell.Row([
                        $"{a.Account.Id}: {a.Account.Words}",
                        Facts(a),
                        string.Join("; ", a.Mechanisms.SelectMany(m => TestedBy(m.Claim)).Distinct()),
                        .. answer is null ? Array.Empty<Cell>()
                        : played.TryGetValue(a.Account.Id, out var fit) ? [fit.Change.First, fit.Change.Change]
                        : ["", ""],
                    ])
                ),
            ]
        );
        if (!ledger.Clashes.IsEmpty)
        {
            yield return new Paragraph("These claims contradict each other:");
            yield return new Items([
                .. ledger
                    .Clashes.GroupBy(c => (c.FirstClaim.Claim.Id, c.SecondClaim.Claim.Id))
                    .Select(g =>
                        $"{string.Join("; ", g.Select(c => c.IsWithin ? $"{c.First.Id} contradicts itself" : $"{c.First.Id} against {c.Second.Id}"))}: \u201C{g.First().FirstClaim.Claim.Words}\u201D ({ClaimPhrases.Of(g.First().FirstClaim.Verdict)}) and \u201C{g.First().SecondClaim.Claim.Words}\u201D ({ClaimPhrases.Of(g.First().SecondClaim.Verdict)})."
                    ),
            ]);
        }
        if (answer is { Accounts.IsEmpty: false })
            yield return Passports.Rows("What exactly was compared", [.. answer.Accounts.Select(a => a.Passport)]);
    }

    private static string Facts(JudgedAccount account) =>
        account.Facts.IsEmpty
            ? "none that is dated"
            : string.Join(
                "; ",
                account
                    .Facts.GroupBy(f => f.Verdict)
                    .OrderBy(g => Array.IndexOf(ClaimPhrases.Order, g.Key))
                    .Select(g => $"{ClaimPhrases.Of(g.Key)}: {string.Join(", ", g.Select(f => $"\u201C{f.Claim.Words}\u201D"))}")
            );

    // By the factors that test it, else by what it says.
    private static ImmutableArray<string> TestedBy(Claim mechanism) =>
        mechanism.Factors.IsEmpty ? [$"\u201C{mechanism.Words}\u201D"] : mechanism.Factors;
}
