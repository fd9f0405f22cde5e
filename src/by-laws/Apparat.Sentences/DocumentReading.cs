namespace Apparat.Sentences;

/// <summary>What a document says about who gets, holds and loses power.</summary>
/// <param name="Bodies">Its bodies and offices.</param>
/// <param name="Attributes">What its rules say people may share, such as an employer. A scenario must declare these.</param>
/// <param name="Sentences">One reading for each sentence, in the same order.</param>
internal sealed record DocumentReading(
    ImmutableArray<Body> Bodies,
    ImmutableArray<string> Attributes,
    ImmutableArray<SentenceReading> Sentences
)
{
    /// <summary>The words of each sentence, kept for the learned reader.</summary>
    internal Token[][] Tokens { get; init; } = [];
}

/// <summary>What became of a sentence.</summary>
internal enum SentenceStatus
{
    /// <summary>It is not about power.</summary>
    Aside,

    /// <summary>It states rules, or facts about a body.</summary>
    Read,

    /// <summary>It may be about power, and a person has to decide.</summary>
    Open,
}

/// <summary>What one sentence says.</summary>
/// <param name="Status">What became of it.</param>
internal sealed record SentenceReading(SentenceStatus Status)
{
    /// <summary>The rules it states or adds to, as sentences of the scenario language.</summary>
    public ImmutableArray<string> Readings { get; init; } = [];

    /// <summary>
    /// What a scenario writes for it. A rule that is spread over several sentences is here once, whole, at the first of them. Written once for
    /// each sentence it would be several powers, each without the conditions of the others.
    /// </summary>
    public ImmutableArray<string> Rules { get; init; } = [];

    /// <summary>The index of the earlier sentence whose rule this one repeats or adds to.</summary>
    public int? AddsTo { get; init; }

    /// <summary>The names of the bodies whose seats, term or calendar it gives.</summary>
    public ImmutableArray<string> Describes { get; init; } = [];

    /// <summary>Up to three finished sentences that it may mean, the likeliest first. A sentence that is read may have some too.</summary>
    public ImmutableArray<string> Candidates { get; init; } = [];

    /// <summary>The phrases that could change its meaning and that the readings do not carry, as the document has them.</summary>
    public ImmutableArray<string> LeftOut { get; init; } = [];
}
