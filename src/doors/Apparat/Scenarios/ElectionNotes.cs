using Apparat.Vocabulary;

namespace Apparat;

/// <summary>Where the end of a term is simulated otherwise than its clause suggests.</summary>
internal static class ElectionNotes
{
    private static readonly Surprise[] All =
    [
        new(
            "APP711",
            rule => rule is Elects && rule.ConfirmsSitting && rule.TailOf<Counting>() is null,
            "when a term ends, only contenders can be voted out. Other sitting members stay without a vote, even if most voters oppose them",
            "To make them all stand again, name a voting system in the clause, such as \"by block voting\". That does not apply to staggered terms."
        ),
        new(
            "APP712",
            rule => rule is Appoints,
            "when a term ends, only some of the seats are filled again: about a sixth, unless the scenario sets tau",
            "To open them all, write under priors: tau: \"1 [declared]\""
        ),
        new(
            "APP713",
            rule => rule.TailOf<Counting>() is not null && rule.TailOf<Slate>() is not null,
            "when a term ends, all sitting members stand again under the voting system, whether or not the slate has them",
            "To let the slate drop sitting members, leave out the voting system."
        ),
    ];

    /// <summary>One note for each kind that the scenario has. Rules without contenders are not simulated, and get none.</summary>
    public static ImmutableArray<Diagnostic> On(Scenario scenario)
    {
        if (scenario.Cast.Contenders.IsEmpty)
            return [];
        var renewing = (
            from clause in scenario.InForce.Clauses
            from rule in clause.Rules.OfType<SelectionRule>()
            where
                !rule.OnlyVacancies
                && rule.Fills.Any(body => scenario.Charter[body] is { Counted: false } filled && filled.Term != Term.AtPleasure)
            select (Clause: clause, Rule: rule)
        ).ToList();
        return
        [
            .. from surprise in All
            let clauses = renewing.Where(one => surprise.IsIn(one.Rule)).Select(one => one.Clause).Distinct().ToList()
            where clauses.Count > 0
            let names = $"{(clauses.Count == 1 ? "clause" : "clauses")} {Writing.List(clauses.Select(clause => $"{clause.Id}"))}"
            select new Diagnostic(
                surprise.Code,
                Severity.Note,
                clauses[0].Span,
                $"In a simulation of {names}, {surprise.What}.",
                Repair: surprise.Repair
            ),
        ];
    }

    private sealed record Surprise(string Code, Func<SelectionRule, bool> IsIn, string What, string Repair);
}
