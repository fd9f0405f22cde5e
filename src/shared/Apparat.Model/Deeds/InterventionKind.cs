namespace Apparat.Model;

/// <summary>What a person can be made to do.</summary>
public enum InterventionKind
{
    /// <summary>Takes the other's side in public, in votes and in alliances, and moves nothing against them.</summary>
    Supports,

    /// <summary>Takes the side against the other in public, in votes and in alliances, and attacks nobody else.</summary>
    Opposes,

    /// <summary>Joins no alliance, takes no side in public and attacks nobody.</summary>
    StaysNeutral,

    /// <summary>Joins no alliance.</summary>
    StaysOutOfAlliances,

    /// <summary>Asks the other for an alliance against a third. The alliance rule gives the answer.</summary>
    OffersAlliance,

    /// <summary>The same alliance, without asking.</summary>
    Allies,

    /// <summary>Votes in the other's favour on motions by or about them.</summary>
    VotesFor,

    /// <summary>Votes against the other on motions by or about them.</summary>
    VotesAgainst,

    /// <summary>Votes yes on every motion, or on those of one topic.</summary>
    VotesYes,

    /// <summary>Votes no on every motion, or on those of one topic.</summary>
    VotesNo,

    /// <summary>Moves one motion, at the first meeting that allows it.</summary>
    Moves,

    /// <summary>Appoints, lists or nominates their own supporters, as far as the rules let them.</summary>
    PlacesSupporters,

    /// <summary>Names the other for one seat.</summary>
    Appoints,

    /// <summary>Is present, but casts no vote on motions.</summary>
    Abstains,

    /// <summary>Nominates the other in the elections to a body, and casts their own ballot for them.</summary>
    VotesToElect,

    /// <summary>Moves one motion on policy or on a document, at the first meeting that allows it.</summary>
    Proposes,

    /// <summary>Moves nothing, fills no seat, and does not resign or recant, unless another deed says so.</summary>
    TakesNoInitiative,

    /// <summary>Holds a given position on an issue.</summary>
    TakesPosition,

    /// <summary>Offers once to resign an office, at the first meeting that can refuse.</summary>
    OffersToResign,

    /// <summary>Gives up their opposition after being expelled, so that they can be readmitted.</summary>
    Recants,
}
