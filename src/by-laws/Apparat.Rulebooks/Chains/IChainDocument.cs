namespace Apparat.Rulebooks;

/// <summary>What the answer on a chain needs of the document behind its rows.</summary>
internal interface IChainDocument
{
    /// <summary>Whether the built-in reader made something of every sentence that bears on the chain.</summary>
    bool IsAllRead { get; }

    /// <summary>Whether some that it left are too long for it to be trusted.</summary>
    bool HasUnread { get; }

    /// <summary>Whether somebody is chosen in one of those, so that the learned reader must bear out each arrow.</summary>
    bool IsLearned { get; }

    /// <summary>The sentences that most likely say who chooses a body, by its id.</summary>
    IEnumerable<Excerpt> SectionOn(string body);

    /// <summary>The sentences to read for each of some questions.</summary>
    IEnumerable<ImmutableArray<Excerpt>> ClausesFor(List<ClauseQuestion> questions);

    /// <summary>The few best of them for all questions together, and those in which a founder or a developer appoints.</summary>
    IEnumerable<Excerpt> BestFor(List<ClauseQuestion> questions);

    /// <summary>Sentences that give a link and name both its ends; null if there are none.</summary>
    ImmutableArray<Excerpt>? SupportOf(Link link);
}
