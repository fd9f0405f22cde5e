namespace Apparat.Model;

/// <summary>A tail that changes how a body votes: its majority, its secrecy.</summary>
public abstract record VotingTail : Tail
{
    /// <summary>The decision as this tail changes it. It is called during a run, so it should not allocate.</summary>
    public abstract Decision Shape(Decision decision);

    /// <summary>Its only effect is its <see cref="Shape"/>.</summary>
    public sealed override IEnumerable<IEffect> EffectsOn(Rule? head) => [new VoteShape(Shape)];
}
