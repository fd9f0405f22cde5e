namespace Apparat.Model;

/// <summary>Gives one sentence of the charter another wording; its name stays.</summary>
/// <param name="Sentence">Its name, such as <c>C2</c> or <c>C2/2</c>.</param>
/// <param name="Rule">What it says now.</param>
/// <param name="Text">The same in words.</param>
internal sealed record Redraft(string Sentence, Rule Rule, string Text) : Amendment
{
    public override Scenario Apply(Scenario scenario) =>
        scenario with
        {
            Charter = Composition.SpellOut(
                scenario.Charter with
                {
                    Clauses =
                    [
                        .. scenario.Charter.Clauses.Select(c =>
                            c with
                            {
                                Rules = [.. c.Rules.Select((r, i) => Charter.SentenceName(c, i) == Sentence ? Rule : r)],
                            }
                        ),
                    ],
                }
            ),
        };

    public override string Describe(Scenario scenario) => $"{Sentence} reads: {Text}";
}

/// <summary>Adds a clause at the end of the charter.</summary>
/// <param name="Clause">Its number.</param>
/// <param name="Rule">What it says.</param>
/// <param name="Text">The same in words.</param>
internal sealed record InsertClause(ClauseId Clause, Rule Rule, string Text) : Amendment
{
    public override Scenario Apply(Scenario scenario) =>
        scenario with
        {
            Charter = Composition.SpellOut(
                scenario.Charter with
                {
                    Clauses = scenario.Charter.Clauses.Add(new Clause(Clause, [Rule], null, Citation.None, SourceSpan.Nowhere)),
                }
            ),
        };

    public override string Describe(Scenario scenario) => $"{Clause} is new: {Text}";
}
