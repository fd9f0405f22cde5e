namespace Apparat.Model;

/// <summary>Qualifier: a refinement of a rule that can be struck alone: a majority, a slate, a consent, a secret ballot.</summary>
public abstract partial record Tail : Provision
{
    /// <summary>Everything it adds to a rule; without a rule, what it adds to any.</summary>
    public virtual IEnumerable<IEffect> EffectsOn(Rule? head) => [];

    /// <summary>This tail with what its sentence leaves to be understood from its head.</summary>
    public virtual Tail Under(Rule head) => this;

    /// <summary>True if it says what decides when the votes are even.</summary>
    public virtual bool SettlesTies => false;

    /// <summary>True if it says what a body's silence means.</summary>
    public virtual bool SettlesSilence => false;

    /// <summary>The decision as this tail shapes it: its majority, its secrecy.</summary>
    public virtual Decision Shape(Decision decision) => decision;
}
