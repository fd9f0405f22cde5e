namespace Apparat.Vocabulary;

/// <summary>
/// A condition or exception in the document's own words, in quotes. Any rule can end with one. Apparat cannot judge whether it is met, so
/// it takes the rule as applying; say with "followed" how often it does.
/// </summary>
[Sentence(
    "{if} {words}",
    EndsAnyRule = true,
    PlayedAs = "the rule without its condition",
    Unplayed = "Apparat cannot judge a condition in quotes",
    Wording = "{if} {words}",
    Example = "if \"the good name of the club is at risk\""
)]
internal sealed record Proviso(Proviso.Opening If, Quotation Words) : Tail
{
    /// <summary>The words with which a condition begins.</summary>
    public enum Opening
    {
        /// <summary>The rule applies in this case.</summary>
        If,

        /// <summary>It does not apply in this case.</summary>
        Unless,

        /// <summary>It does not apply to this.</summary>
        Except,

        /// <summary>It applies at this time.</summary>
        When,

        /// <summary>It applies in such cases.</summary>
        Where,

        /// <summary>It applies as long as this is so.</summary>
        While,

        /// <summary>It stops applying then.</summary>
        Until,

        /// <summary>This must be so as well.</summary>
        Provided,

        /// <summary>Another rule comes first.</summary>
        SubjectTo,

        /// <summary>It applies to nothing else.</summary>
        Only,
    }

    public override ImmutableArray<Reference> References => [new("it always applies"), new("a court judges the condition")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) =>
        [new ConditionNorm($"{(If == Opening.SubjectTo ? "subject to" : If.ToString().ToLowerInvariant())} {Words.Text}")];
}
