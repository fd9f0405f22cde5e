namespace Apparat.Scenarios;

/// <summary>Reads "checks": how far the reading behind a drafted scenario can be relied on.</summary>
/// <remarks>Stored drafts may also have "may mean" and "unsettled". Those keys are allowed, and nothing uses them.</remarks>
internal static class ReadingChecksBinder
{
    public static ReadingChecks? Bind(BindingContext context, Node? checks)
    {
        if (checks is null)
            return null;
        context.Know(checks, "\"checks\"", ScenarioShapes.Checks);
        return new(Name("board"), Name("members"), Name("chair"))
        {
            Sure = Answers("sure"),
            RoughlySure = Answers("roughly sure"),
            Confirmed = Answers("confirmed"),
            Loopholes = Lists("loopholes"),
            IsFromRows = context.Flag(checks["from rows"], "\"from rows\""),
            IsLittleUnderstood = context.Flag(checks["little understood"], "\"little understood\""),
        };

        string Name(string role) => context.Text(checks[role], $"The name of the {role}") ?? "";

        ImmutableDictionary<string, string> Answers(string key) => ByName(key, node => context.Text(node, "An answer") ?? "");

        ImmutableDictionary<string, ImmutableArray<string>> Lists(string key) =>
            ByName(key, node => Node.ItemsOf(node).Select(item => item.Text).ToImmutableArray());

        ImmutableDictionary<string, T> ByName<T>(string key, Func<Node, T> value) =>
            (checks[key]?.Entries ?? [])
                .DistinctBy(entry => entry.Key.Text)
                .ToImmutableDictionary(entry => entry.Key.Text, entry => value(entry.Value));
    }
}
