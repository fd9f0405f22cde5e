namespace Apparat.History;

/// <summary>A step of the claim that an office turned appointments into votes.</summary>
internal enum EvidenceChainLink
{
    /// <summary>The office filled posts.</summary>
    Appoints,

    /// <summary>Those in the posts delivered the electors.</summary>
    Delivers,

    /// <summary>The electors chose the deciding body as the office wished.</summary>
    Elects,

    /// <summary>Those whom they chose voted with the office.</summary>
    Votes,
}

/// <summary>A row of scenario.evidence.csv. One without a count has the frequency 1 of 1.</summary>
internal sealed record LinkEvidence(EvidenceChainLink Link, string When, string Says, Frequency Frequency, bool IsCounted, string Source)
{
    /// <summary>Empty if the row has none.</summary>
    public string Id { get; init; } = "";

    public SourcedText InWords =>
        new(When, IsCounted ? $"{Says}: {Frequency}." : $"{Says}.", Frequency.IsChecked ? Source : $"Unchecked. {Source}".Trim());

    /// <summary>Reads the rows, and adds those with an id to the findings.</summary>
    public static ImmutableArray<LinkEvidence> Read(RecountFileLoader folder, string file, QuotableFigures findings)
    {
        var rows = ImmutableArray.CreateBuilder<LinkEvidence>();
        foreach (var row in folder.Rows(file, ["link", "says", "date", "source", "checked"], "id", "count", "out_of"))
        {
            var (count, outOf) = (row.Count("count"), row.Count("out_of"));
            if (count is null != outOf is null || count > outOf || outOf == 0)
                row.Error(
                    "APP881",
                    "count",
                    "A count needs a number that it is out of, which is no smaller.",
                    "Correct count and out_of, or leave both empty."
                );
            if (row.Needed("link") is null || row.Word<EvidenceChainLink>("link") is not { } link || row.Needed("says") is not { } says)
                continue;
            var frequency = new Frequency(count ?? 1, outOf ?? 1) { IsChecked = row.IsChecked && row.Needed("source") is not null };
            rows.Add(new(link, Dated(row), says.TrimEnd('.'), frequency, count is not null, folder.SourceIn(row)) { Id = row["id"] });
            if (row["id"].Length > 0 && !findings.TryAdd(row["id"], rows[^1]))
                row.Error(
                    "APP883",
                    "id",
                    $"An earlier row, or a figure of the recount, is called \"{row["id"]}\".",
                    "Give this row another id."
                );
        }
        return rows.ToImmutable();
    }

    private static string Dated(TableRow row)
    {
        var spans = row["date"].Split(" to ", StringSplitOptions.RemoveEmptyEntries).Select(DateText.Span).ToList();
        if (spans.Contains(null))
            row.Error(
                "APP881",
                "date",
                $"\"{row["date"]}\" is no date.",
                "Write 1925-12-23, 1925-12 or 1925, or two of them joined by \"to\"."
            );
        return string.Join(" to ", spans.OfType<(DateOnly, DateOnly)>().Select(Said));
    }

    private static string Said((DateOnly First, DateOnly Last) span) =>
        span.First == span.Last ? DateText.Said(span.First)
        : span.First.Month == span.Last.Month ? DateText.MonthOf(span.First)
        : Invariant($"{span.First.Year}");
}
