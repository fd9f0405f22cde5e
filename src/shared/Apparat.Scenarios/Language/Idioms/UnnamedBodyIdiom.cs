namespace Apparat.Scenarios;

/// <summary>
/// A sentence that does not say of which body it speaks: "the President has a casting vote", "a majority of the Directors is a quorum",
/// "removed by a two-thirds vote".
/// </summary>
internal sealed class UnnamedBodyIdiom : Idiom
{
    // More readings than a message can usefully list.
    private const int Most = 8;

    private static readonly string[] Prepositions = ["in", "of", "for"];

    // What an office or a member has to do with in the own body.
    private static readonly string[] AtHome = ["quorum", "casting", "ties", "vacancies", "vacancy", "absent", "misses"];

    public override IEnumerable<string> InOtherWords(string text, DeclaredNames names, ParseProgress reach)
    {
        var tokens = ScenarioToken.Of(text);
        var at = Math.Clamp(reach.Token, 0, tokens.Count);
        var (before, after) =
            at < tokens.Count ? ($"{text[..tokens[at].Start].TrimEnd()} ", $" {text[tokens[at].Start..]}") : ($"{text} ", "");
        var isAtHome = tokens.Exists(t => AtHome.Contains(t.Text, StringComparer.OrdinalIgnoreCase));
        var own = Bodies(isAtHome ? names.FirstOrgan(text) : null, names);
        foreach (var (word, isSlot, slot) in reach.Expected)
        {
            if (!isSlot && Array.IndexOf(Prepositions, word) >= 0)
                foreach (var body in own.Take(Most))
                    yield return $"{before}{word} {body.Name}{after}";
            else if (slot == typeof(OrganId) && isAtHome && at == tokens.Count)
                foreach (var body in own.Take(Most))
                    yield return before + body.Name;
            else if (slot == typeof(OrganId) && at > 0 && at < tokens.Count && tokens[at - 1].Text == "by")
                foreach (var body in Bodies(null, names).Take(Most))
                    yield return $"{before}{body.Name} by{after}";
        }
    }

    private static IEnumerable<Organ> Bodies(OrganId? of, DeclaredNames names)
    {
        var bodies = names.Organs.Where(o => o.Seats > 1 || o.Count is not null || !o.Joins.IsEmpty);
        return of is not { } organ ? bodies
            : names.Organs[organ.Index].OfficeOf is { } headed ? [names.Organs[headed.Index]]
            : bodies.Any(b => b.Id == organ) ? bodies.Where(b => b.Id == organ || b.Joins.Contains(organ))
            : bodies;
    }
}
