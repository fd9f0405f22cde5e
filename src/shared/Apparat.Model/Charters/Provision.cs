using System.Reflection;

namespace Apparat.Model;

/// <summary>Replacement: what a provision is replaced by when it does not decide: never nothing, always a named arrangement.</summary>
/// <param name="Name">In the reader's words, for example "open nominations".</param>
/// <param name="Rule">The rule that then decides; null if the provision then simply has no effect.</param>
public sealed record Reference(string Name, Rule? Rule = null);

/// <summary>A rule or one of its tails: the smallest piece of law that can be struck, amended or credited.</summary>
public abstract record Provision : Word
{
    /// <summary>Part of its uses, in [0,1], in which it really decides; 0 means struck.</summary>
    public Parameter Share { get; init; } = Parameter.One;

    /// <summary>What decides instead, at least two; the first is the default unless the clause says <c>otherwise</c>.</summary>
    public abstract ImmutableArray<Reference> References { get; }

    /// <summary>What the clause itself names as its reference; null to take the word's own.</summary>
    public Reference? Otherwise { get; init; }

    /// <summary>
    /// Why it has no effect in play, in one clause: what the simulation has nothing of, or what this scenario lacks for it; null if it is played.
    /// </summary>
    /// <param name="now">The scenario it stands in.</param>
    /// <param name="head">Its sentence: itself for a rule, its head for a tail.</param>
    public virtual string? Unplayed(Circumstances now, Rule head) =>
        Sentences.Select(s => s.Unplayed).FirstOrDefault(why => why is not null);

    /// <summary>What is played in its place where it is not played; null if nothing is.</summary>
    public string? PlayedAs => Sentences.Select(s => s.PlayedAs).FirstOrDefault(instead => instead is not null);

    private IEnumerable<SentenceAttribute> Sentences => GetType().GetCustomAttributes<SentenceAttribute>(inherit: false);

    /// <summary>References in the order they apply: the clause's own first.</summary>
    public ImmutableArray<Reference> Alternatives => Otherwise is { } own ? [own, .. References] : References;
}
