namespace Apparat.Scenarios;

/// <summary>
/// "Any Member" names the whole body, which is right for those who are acted on. For the one who acts it would turn the power of one person
/// into a vote, and the model has no such power.
/// </summary>
/// <param name="context">The scenario so far.</param>
/// <param name="read">The rules that a sentence gives.</param>
internal sealed class AnyMemberActorChecker(BindingContext context, Func<string, IEnumerable<Rule>> read)
{
    private const string Code = "APP334";

    /// <summary>Says so if a sentence lets one member act for the body of a rule.</summary>
    public void Check(Rule rule, string sentence, Node node, Grammar grammar)
    {
        // The sections of a law are read with names alone.
        if (
            ActorOf(rule) is not { } id
            || context.Names.Organs.ElementAtOrDefault(id.Index) is not { } actor
            || WordsFor(actor, sentence) is not { } words
        )
            return;
        var body = actor.Name;
        var message = $"\"{words}\" is one person, but a scenario can give this power only to {body} as a whole, or to an office.";
        var repair =
            $"For {body} as a whole, write \"{grammar.Write(rule)}\". For one person, add an office with one seat under \"bodies\" and name that.";
        // To call a meeting, to nominate or to propose decides nothing.
        if (rule.Norms.Any(norm => norm is CallNorm or NominationNorm or ProposalNorm))
            context.Diagnostics.Warning(Code, node.Span, message, repair: repair);
        else
            context.Diagnostics.Error(Code, node.Span, message, repair: repair);
    }

    private static OrganId? ActorOf(Rule rule) =>
        rule.Decider
        ?? (rule is SelectionRule { ByVirtueOf: null } ? rule.Influences.Select(i => (OrganId?)i.From).FirstOrDefault() : null);

    // Words name who acts if another name in their place changes who does.
    private string? WordsFor(Organ actor, string sentence)
    {
        var names = context.Names;
        if (actor is { Seats: 1, Count: null, Joins.IsEmpty: true } || names.Organs.FirstOrDefault(o => o.Id != actor.Id) is not { } other)
            return null;
        var text = names.AsDeclared(sentence.TrimEnd(' ', '.', ';'));
        var tokens = ScenarioToken.Of(text);
        for (var at = 0; at < tokens.Count; at++)
        {
            if ((at > 0 && tokens[at - 1].Text is not "by") || (names.Organ(tokens, at) is var (organ, end) && organ != actor.Id.Index))
                continue;
            var (first, words) = (tokens[at].Text.ToLowerInvariant(), text[tokens[at].Start..tokens[end - 1].End]);
            // Each member does have a part in an election.
            var isSingle =
                first is "a" or "an" or "any"
                || (first is "each" or "every" && !tokens.Any(t => t.Text.StartsWith("elect", StringComparison.Ordinal)));
            if (
                (words == actor.Member || (isSingle && names.Find(typeof(OrganId), words[first.Length..]) < 0))
                && read(text[..tokens[at].Start] + other.Name + text[tokens[end - 1].End..]).Any(changed => ActorOf(changed) == other.Id)
            )
                return words;
        }
        return null;
    }
}
