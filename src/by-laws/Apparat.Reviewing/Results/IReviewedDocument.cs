namespace Apparat.Reviewing;

/// <summary>What a review can learn only from a document, and not from its scenario. Each answer is worked out when it is asked for.</summary>
internal interface IReviewedDocument
{
    /// <summary>Where each sentence that is a rule stands, by its id.</summary>
    ImmutableDictionary<string, ClausePlace> Places { get; }

    /// <summary>Whether the words on amendments leave no doubt which body adopts one.</summary>
    bool IsAdopterPlain { get; }

    ImmutableArray<AdoptionStep> StepsToAmend(CancellationToken cancel);

    /// <summary>Who chooses whom after some changes.</summary>
    ChainAnswer Chain(ImmutableArray<Safeguard> tried, CancellationToken cancel);

    /// <summary>Who can control the board; null if the rulebook is past a limit.</summary>
    ControlStudy? Control(CancellationToken cancel);

    /// <summary>The amendment against a chain; null if that needs none.</summary>
    CureDraft? Cure(ChainAnswer chain, CancellationToken cancel);
}
