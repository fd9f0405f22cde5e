using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>The clauses that answer one common question, quoted.</summary>
public sealed record ClauseList(string Title, QuotedClause[] Clauses)
{
    /// <summary>What ordinary members can do, and what the law adds. A question that no understood clause answers is left out.</summary>
    public static ClauseList[] AllOf(Scenario scenario, ReviewSource source, CancellationToken cancel)
    {
        var rules = new ReviewContext(scenario, source, cancel);
        ClauseList[] lists =
        [
            Of("How members can call a meeting", (_, rule) => rule is Requisitions call && rules.AreMembers(call.Who.Of)),
            Of("How members can remove someone", (_, rule) => rule.Influences.Any(i => i.Hold == Hold.Remove && rules.AreMembers(i.From))),
            Of("How the rules can be changed", (_, rule) => rule.AllNorms.Any(norm => norm is AmendmentNorm or ProposalNorm)),
            new("What the chosen law adds or overrides", AddedByLaw(rules)),
        ];
        return [.. lists.Where(list => list.Clauses.Length > 0)];

        ClauseList Of(string title, Func<Clause, Rule, bool> answers) => new(title, Quoted(rules, answers));
    }

    internal static QuotedClause[] AddedByLaw(ReviewContext rules) => Quoted(rules, (clause, _) => clause.DefaultOf is not null);

    private static QuotedClause[] Quoted(ReviewContext rules, Func<Clause, Rule, bool> answers) =>
        [.. rules.Charter.Rules.Where(r => answers(r.Clause, r.Rule)).SelectMany(r => rules.Quote(r.Name, default)).Distinct()];
}
