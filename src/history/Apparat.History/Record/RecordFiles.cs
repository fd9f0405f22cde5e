namespace Apparat.History;

/// <summary>The files of a case's record.</summary>
internal static class RecordFiles
{
    /// <summary>Where a case keeps its ledger, seen from its scenario; the first that is there counts.</summary>
    public static ImmutableArray<string> Ledgers { get; } = ["record/claims.csv", "record/claims.yaml"];

    /// <summary>The counted votes of a case's record, without reading the rest of it.</summary>
    /// <param name="open">Gives the bytes of a file beside the scenario, or null.</param>
    /// <exception cref="ScenarioException">Their table has errors.</exception>
    public static ImmutableArray<VoteEntry> VotesOf(Scenario scenario, Func<string, byte[]?> open)
    {
        // Without a ledger, the table may be one for "apparat responsible", which has other columns.
        if (!Ledgers.Any(file => open(file) is not null))
            return [];
        var context = new BindingContext(Words.Of(scenario), new(), open);
        foreach (var source in scenario.Sources)
            context.Sources[source.Key] = source;
        var votes = new DatedRecordReader(context, CaseOutline.Of(scenario)).ReadVotes();
        return context.Diagnostics.HasErrors
            ? throw new ScenarioException(new(scenario, [.. context.Diagnostics.All], context.Lines, []))
            : votes;
    }
}
