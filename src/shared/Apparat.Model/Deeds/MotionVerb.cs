namespace Apparat.Model;

/// <summary>The verb by which a deed names the motions of a power: "moves to <i>censure</i> Ada".</summary>
internal static class MotionVerb
{
    /// <summary>The verb of all powers that take a seat away.</summary>
    public const string Remove = "remove";

    /// <summary>
    /// The verb of a rule; null if nobody can choose to move anything under it. It comes from the name of the word, as the names of
    /// qualifiers do, so words from other assemblies have one too.
    /// </summary>
    public static string? Of(Rule rule, IReadOnlyList<Organ> organs)
    {
        if (rule is not Power power || organs[power.Holder.Index].IsOffice)
            return null;
        var effects = rule.AllEffects().Select(e => e.Effect).ToList();
        if (!effects.Exists(e => e is MotionRight { Propose: not null }))
            return null;
        if (effects.Exists(e => e is Influence { Hold: Hold.Remove }))
            return Remove;
        var name = rule.GetType().Name;
        return name.EndsWith('s') && !name.Skip(1).Any(char.IsUpper) ? name[..^1].ToLowerInvariant() : null;
    }
}
