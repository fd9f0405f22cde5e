namespace Apparat.Scenarios;

/// <summary>A section of a law in the form that holds for one organisation.</summary>
/// <param name="Id">Its clause in the scenario. An exception has that of the section that it replaces.</param>
/// <param name="Number">Its number in the law.</param>
/// <param name="Text">What it says.</param>
/// <param name="IsBySize">Whether the number of members chose it.</param>
internal sealed record LawSection(ClauseId Id, Node Number, Node Text, bool IsBySize)
{
    private const int MostSections = 500;
    private const string Below = "members below";

    public static ImmutableArray<LawSection> AllOf(BindingContext context, Node law, double members)
    {
        var sections = context.AtMost(context.Entries(law["clauses"], "clauses"), MostSections, "clauses of a law", e => e.Key.Span);
        var exceptions = new List<(string Number, string To, int Below)>();
        foreach (var (number, terms) in context.Entries(law["exceptions"], "exceptions"))
        {
            context.Know(terms, "An exception", ScenarioShapes.LawException);
            if (
                context.Says("An exception", terms.Span, key => terms[key], "to", Below)
                && Exists(number)
                && Exists(terms["to"]!)
                && context.Whole(terms[Below], "A number of members") is { } below
            )
                exceptions.Add((number.Text, terms["to"]!.Text, below));
        }
        foreach (var number in Node.ItemsOf(law["binding"]))
            Exists(number);
        return
        [
            .. from general in sections.Select(s => s.Key.Text).Except(exceptions.Select(e => e.Number))
            let others = exceptions.FindAll(e => e.To == general)
            let number = others.Where(e => members < e.Below).OrderBy(e => e.Below).Select(e => e.Number).FirstOrDefault(general)
            let section = sections.First(s => s.Key.Text == number)
            select new LawSection(new($"default.{general}"), section.Key, section.Value, others.Count > 0),
        ];

        bool Exists(Node number)
        {
            if (sections.Any(s => s.Key.Text == number.Text))
                return true;
            context.Unknown(number, "clause in this law", number.Text, sections.Select(s => s.Key.Text));
            return false;
        }
    }
}
