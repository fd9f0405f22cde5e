namespace Apparat.Simulation;

/// <summary>Is shown the choices of a run just before they are made, and what follows from them.</summary>
internal interface IChoiceWatcher
{
    /// <summary>The contenders are about to take sides. <paramref name="choose"/> does so, and may be tried out.</summary>
    void BeforeSides(Action choose);

    /// <summary>Why a contender has just joined against the target; null if they already stood there.</summary>
    Reason? WhyJoined(int contender);

    /// <summary>A motion is about to be chosen. <paramref name="isChosen"/> makes that choice again.</summary>
    void BeforeMotion(Move move, Func<bool> isChosen);

    /// <summary>A motion comes up only because of something that is no term of its mover's choice.</summary>
    void Prompts(Move move, ChoiceCause cause);

    /// <summary>A motion has been voted on, and nothing has followed yet. Gives its reason, if it is against a person.</summary>
    Reason? Voted(Move move);

    /// <summary>All that follows from that vote has happened.</summary>
    void AfterVote();

    /// <summary>A person looks for holders to dismiss in a body.</summary>
    void Weeds(int person, int organ);

    void Dismissed(int seat);

    /// <summary>The press is about to move a part of the members towards a head.</summary>
    void Publishes(int head, double part);
}
