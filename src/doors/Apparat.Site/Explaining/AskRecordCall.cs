namespace Apparat.Site;

/// <summary>Check a statement as <c>apparat claims --ask</c> does, or answer a question as <c>apparat ask</c> does.</summary>
internal sealed record AskRecordCall(string Scenario, string Line) : ScenarioCall(Scenario)
{
    public static Claims ClaimsOf(LoadedScenario open) => open.Kept(o => Claims.Load(o.Folder!, o.Read));

    public override Reply Answer(LoadedScenario open, Action<double> progress, CancellationToken cancel)
    {
        if (RecordQuestion.IsOne(Line))
            return new() { AskRecord = Shown(open.Kept(o => RecordLibrary.OfShipped(o.ShippedAs!)).Ask(Line)) };
        var answer = ClaimsOf(open).Ask(Line);
        var citing = new FactCitationWording(open.Scenario, inFull: true);
        var groups = Groups(answer).Select(g => new FactGroup(g.Heading, [.. g.Facts.Select(citing.Of)])).Where(g => g.Facts.Length > 0);
        var says = answer switch
        {
            { Differences: [_, ..] } => string.Join(' ', answer.Notes),
            { Verdict: null, Nearest: [_, ..] } => "Compare your sentence with the record",
            { Verdict: null or Verdict.NotInTheRecord } => "Apparat cannot answer this from its record",
            _ => FactCitationWording.Of(answer.Verdict.Value),
        };
        var isCompared = answer is { Differences: [_, ..] } or { Verdict: null, Nearest: [_, ..] };
        return new()
        {
            AskRecord = new(isCompared ? "" : $"{answer.Verdict ?? Verdict.NotInTheRecord}", says, [.. answer.Pronouns], [.. groups]),
        };
    }

    public static IEnumerable<(string Heading, IEnumerable<RecordedFact> Facts)> Groups(Answer answer)
    {
        if (answer.Judged is { } judged)
        {
            yield return ("For it", judged.For);
            yield return ("Against it", judged.Against);
        }
        yield return ("The nearest facts", answer.Nearest);
    }

    private static RecordAnswer Shown(FoundRows found) =>
        new(
            found.Rows is [] ? $"{Verdict.NotInTheRecord}" : "",
            found.Lead.TrimEnd(':', '.'),
            [.. found.Pronouns],
            [
                .. found.Answers.Select(answer => answer.IsCause ? Group(answer.Fact.Text, answer.Evidence) : Group("", [answer])),
                .. found.Closest is [] ? [] : new[] { Group(found.Topic is null ? "" : FoundRows.Further, found.Closest) },
            ]
        );

    private static FactGroup Group(string heading, IEnumerable<FoundRow> rows) =>
        new(heading, [.. rows.Select(row => new FactCitationWording(row.Case.Sources, inFull: true).Of(row.Shown))]);
}

internal sealed record RecordAnswer(string Verdict, string Says, string[] Pronouns, FactGroup[] Groups);

internal sealed record FactGroup(string Heading, SourcedText[] Facts);
