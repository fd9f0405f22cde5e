using System.Text;

namespace Apparat.History;

/// <summary>Checked claims as text for a terminal: the verdict first, then the facts that decide it with their sources.</summary>
internal static class ClaimsText
{
    private const int Width = 100;
    private const int MostRows = 8;

    /// <summary>The whole ledger, or those of its claims that are asked for.</summary>
    /// <param name="title">What it is about.</param>
    /// <param name="shown">The claims to show.</param>
    /// <param name="accounts">Whether to show the popular accounts and where they clash.</param>
    /// <param name="sources">The bibliography, to tell in full what the rows name by key.</param>
    public static string Of(string title, Ledger ledger, ImmutableArray<JudgedClaim> shown, bool accounts, ImmutableArray<Source> sources)
    {
        var text = new StringBuilder();
        Head(text, title, '=');
        Wrap(text, ClaimPhrases.Summary(ledger), "", "");
        foreach (var verdict in ClaimPhrases.Order)
        {
            var of = shown.Where(c => c.Verdict == verdict).ToList();
            if (of.Count == 0)
                continue;
            text.Append('\n');
            Head(text, ClaimPhrases.Heading(verdict), '-');
            foreach (var claim in of)
            {
                text.Append('\n');
                Claim(text, claim);
            }
        }
        if (accounts && !ledger.Accounts.IsEmpty)
            Accounts(text, ledger);
        Sources(text, shown.SelectMany(c => c.Sources.Concat(c.Claim.Sources)), sources);
        return text.ToString();
    }

    /// <summary>Lines that were asked, answered one by one.</summary>
    public static string Of(ImmutableArray<Answer> answers, ImmutableArray<Source> sources)
    {
        var text = new StringBuilder();
        foreach (var answer in answers)
        {
            if (text.Length > 0)
                text.Append('\n');
            Wrap(text, $"\u201C{answer.Line}\u201D", "", "");
            if (answer.IsOpenQuestion)
            {
                Wrap(text, string.Join(' ', answer.Pronouns.Add(answer.Lead)), "  ", "  ");
                foreach (var fact in answer.Nearest)
                    Wrap(text, ClaimPhrases.Of(fact), "    ", "      ");
                continue;
            }
            Wrap(text, Outcome(answer), "  ", "  ");
            foreach (var remark in answer.Notes.Concat(answer.Pronouns))
                Wrap(text, remark, "    ", "    ");
            if (answer.Judged is { } judged)
                Rows(text, judged, "    ");
            foreach (var fact in answer.Nearest)
                Wrap(text, $"nearest  {ClaimPhrases.Of(fact)}", "    ", "             ");
            foreach (var claim in answer.Matches.Select(match => match.Claim))
                Wrap(
                    text,
                    $"a checked claim with similar words: {claim.Claim.Words} ({claim.Claim.Id}: {Judged(claim)})",
                    "    ",
                    "      "
                );
        }
        Sources(
            text,
            answers
                .SelectMany(a => a.Judged is { } judged ? [.. judged.For, .. judged.Against, .. a.Nearest] : a.Nearest)
                .SelectMany(f => f.Grounds.Sources),
            sources
        );
        return text.ToString();
    }

    private static string Outcome(Answer answer) =>
        answer switch
        {
            { Differences: [_, ..] } => "PLEASE CHECK",
            { Verdict: null or Verdict.NotInTheRecord, Nearest: [_, ..] } => "NO VERDICT: compare it with the nearest facts",
            { Verdict: { } verdict } => ClaimPhrases.Of(verdict).ToUpperInvariant(),
            _ => "NO VERDICT: Apparat found no fact on this",
        };

    private static void Claim(StringBuilder text, JudgedClaim claim)
    {
        Wrap(text, claim.Claim.Words, "", "  ");
        Wrap(text, $"{Judged(claim)}  ({claim.Claim.Id})", "    ", "    ");
        Body(text, claim, "    ");
    }

    private static void Body(StringBuilder text, JudgedClaim claim, string indent)
    {
        foreach (var reading in claim.Readings)
        {
            if (reading.Name.Length > 0)
                Wrap(text, $"{reading.Name}: {ClaimPhrases.Of(reading.Verdict)}", indent, indent);
            Rows(text, reading, indent + (reading.Name.Length > 0 ? "  " : ""));
        }
        if (claim.Claim.Kind == ClaimKind.Mechanism)
        {
            if (!claim.Claim.Factors.IsEmpty)
                Wrap(text, $"tested by: {string.Join("; ", claim.Claim.Factors)}", indent, indent + "  ");
            if (!claim.Claim.Accounts.IsEmpty)
                Wrap(text, $"interpretations that differ on it: {string.Join(", ", claim.Claim.Accounts)}", indent, indent + "  ");
            if (claim.Claim.Factors.IsEmpty && claim.Claim.Accounts.IsEmpty)
                Wrap(text, "nothing in this scenario tests it yet", indent, indent);
        }
        if (claim.Claim.Note.Length > 0)
            Wrap(text, $"note: {claim.Claim.Note}", indent, indent + "  ");
        if (!claim.Claim.Sources.IsEmpty)
            Wrap(text, $"sources: {string.Join("; ", claim.Claim.Sources)}", indent, indent + "  ");
    }

    // Each row once: those that speak for it, then those against.
    private static void Rows(StringBuilder text, JudgedReading reading, string indent)
    {
        void Told(string side, ImmutableArray<RecordedFact> facts)
        {
            foreach (var fact in facts.Take(MostRows))
                Wrap(text, $"{side} {ClaimPhrases.Of(fact)}", indent, indent + "         ");
            if (facts.Length > MostRows)
                Wrap(text, $"and {facts.Length - MostRows} more facts", indent + "         ", indent);
        }
        Told("for     ", reading.For);
        Told("against ", reading.Against);
        foreach (var (saying, _) in reading.Parts.Where(p => p.Judgement.Truth == Truth.Unknown).DistinctBy(p => p.Saying.Text))
            Wrap(text, $"nothing  {saying.Text}", indent, indent + "         ");
    }

    private static void Accounts(StringBuilder text, Ledger ledger)
    {
        text.Append('\n');
        Head(text, "Popular accounts: the facts they claim and the causes they name", '-');
        foreach (var account in ledger.Accounts)
        {
            text.Append('\n');
            Wrap(text, $"{account.Account.Id}: {account.Account.Words}", "", "  ");
            foreach (var fact in account.Facts)
                Wrap(text, $"{ClaimPhrases.Of(fact.Verdict), -13} {fact.Claim.Words} ({fact.Claim.Id})", "    ", "                  ");
            if (account.Facts.IsEmpty)
                text.Append("    no dated facts\n");
            Wrap(
                text,
                $"causes        {string.Join(", ", account.Mechanisms.Select(m => m.Claim.Id))}; all other causes are switched off ({account.Off.Length} changes)",
                "    ",
                "                  "
            );
        }
        if (ledger.Clashes.IsEmpty)
            return;
        text.Append('\n');
        Head(text, "Accounts that contradict each other, so that both cannot be true", '-');
        foreach (var group in ledger.Clashes.GroupBy(c => (c.FirstClaim.Claim.Id, c.SecondClaim.Claim.Id)))
        {
            var clash = group.First();
            text.Append('\n');
            Wrap(
                text,
                string.Join(
                    "; ",
                    group.Select(c => c.IsWithin ? $"{c.First.Id} contradicts itself" : $"{c.First.Id} against {c.Second.Id}")
                ),
                "",
                "  "
            );
            Side(clash.FirstClaim, clash.FirstSays);
            Side(clash.SecondClaim, clash.SecondSays);
        }

        void Side(JudgedClaim claim, Saying says) =>
            Wrap(text, $"{claim.Claim.Words} ({claim.Claim.Id}, {ClaimPhrases.Of(claim.Verdict)}): {says.Text}", "    ", "      ");
    }

    internal static void Sources(StringBuilder text, IEnumerable<string> keys, ImmutableArray<Source> sources)
    {
        var named = keys.ToHashSet();
        var told = sources.Where(s => named.Contains(s.Key)).OrderBy(s => s.Key, StringComparer.Ordinal).ToList();
        if (told.Count == 0)
            return;
        text.Append('\n');
        Head(text, "Sources", '-');
        foreach (var source in told)
            Wrap(text, $"{source.Key}: {source.Citation()}.{(source.IsOpened ? "" : " Not opened.")}", "", "  ");
    }

    private static string Judged(JudgedClaim claim) =>
        claim.Confidence is { } sure
            ? $"{ClaimPhrases.Of(claim.Verdict)}, confidence {ClaimPhrases.Of(sure)}"
            : ClaimPhrases.Of(claim.Verdict);

    internal static void Head(StringBuilder text, string heading, char rule)
    {
        var from = text.Length;
        Wrap(text, heading, "", "");
        text.Append(rule, Math.Min(Width, text.Length - from - 1)).Append('\n');
    }

    internal static void Wrap(StringBuilder text, string words, string indent, string hanging) =>
        Writing.Wrap(text, words, Width, indent, hanging);
}
