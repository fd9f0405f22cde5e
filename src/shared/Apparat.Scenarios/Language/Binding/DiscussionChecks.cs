namespace Apparat.Scenarios;

/// <summary>Checks the sentences of each discussion among named people against one another.</summary>
internal static class DiscussionChecks
{
    public static void Run(BindingContext context, Scenario scenario, SourceSpan behaviour)
    {
        foreach (var (what, repair) in Participation.ByForum(scenario).SelectMany(sentences => Faults(scenario, sentences)))
            context.Diagnostics.Error("APP660", behaviour, what, repair: repair);
    }

    private static IEnumerable<(string What, string Repair)> Faults(Scenario scenario, Participation[] sentences)
    {
        var forum = sentences[0].Forum(scenario);
        if (scenario.Issues.IsEmpty)
            return
            [
                ($"The sentences on {forum} move positions on issues, but there is no issue.", "Add one, such as \"issues: {Dues: 0}\"."),
            ];
        return sentences
            .CountBy(s => (s.GetType(), Names: string.Join(" and ", s.People().Select(p => scenario[p].Name))))
            .Where(same => same.Value > 1)
            .Select(same => ($"{same.Value} sentences on {forum} are about {same.Key.Names}.", "Keep one of them."))
            .Concat(sentences[0].Faults(scenario, sentences));
    }
}
