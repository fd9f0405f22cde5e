namespace Apparat.Readers;

/// <summary>A reader beside the <see cref="LearnedReader"/>. It proposes and objects, and never changes what another has found.</summary>
internal interface IWitness
{
    /// <summary>Its readings of one rule.</summary>
    /// <param name="likeliest">The learned reader's best one that nobody has ruled out.</param>
    /// <param name="arbiter">Has its other readings, and the decisions on other rules.</param>
    IEnumerable<ProposedReading> Propose(ProposedReading likeliest, RowArbiter arbiter);

    /// <summary>Whether the sentences of anybody's proposal are about something else.</summary>
    bool RulesOut(ProposedReading proposal) => false;

    /// <summary>What the place says instead, for a proposal that it has ruled out; null if it cannot tell.</summary>
    ProposedReading? Correct(ProposedReading ruledOut, RowArbiter arbiter) => null;
}
