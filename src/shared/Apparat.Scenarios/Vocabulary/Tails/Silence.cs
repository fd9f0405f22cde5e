namespace Apparat.Vocabulary;

/// <summary>
/// What happens if nobody answers in time: consent counts as given or as refused. A body that does not meet in time has not answered.
/// </summary>
[Sentence(
    "{answer} if silent for {days} days",
    Wording = "consent being taken as {answer} if not given within {days} days",
    Example = "refused if silent for 60 days"
)]
internal sealed record Silence(Silence.Verdict Answer, int Days) : Tail
{
    /// <summary>What silence means.</summary>
    public enum Verdict
    {
        /// <summary>Consent is taken to be given.</summary>
        Granted,

        /// <summary>Consent is taken to be refused.</summary>
        Refused,
    }

    public override bool SettlesSilence => true;

    public override string? Unplayed(Circumstances now, Rule head) =>
        head is Confirms || head.Tails.Any(t => t.Assent is not null) ? null : "its sentence asks for no consent";

    public override ImmutableArray<Reference> References => [new("undefined"), new("refused")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) => [new SilenceMeans(Answer == Verdict.Granted, Days)];
}
