namespace Apparat.Simulation;

/// <summary>What a document says against the holder it asks to remove, where that part is written in play and not before.</summary>
internal sealed class PostscriptAppender(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    RunJournal journal,
    SeatTable seats,
    LoyaltyTable loyalties,
    DocumentStates papers,
    FollowingHistory followings
)
{
    private static readonly Purpose Written = Purpose.Of("postscript");

    /// <summary>Writes it, the likelier the more of the decisive body follow the holder: 1 - exp(-alarm following).</summary>
    public void Append(int document, double alarm)
    {
        var paper = compiled.Scenario.Documents[document];
        if (
            !papers.LacksPostscript[document]
            || paper.AsksToRemove is not { } office
            || seats.HolderOf(office.Index) is not (>= 0 and var holder)
        )
            return;
        followings.Count();
        var following = loyalties.PatronOf(holder) is >= 0 and var head
            ? followings.Following[(clock.Turn * compiled.HeadCount) + head]
            : 0;
        if (!draws.Chance.Happens(1 - StableMath.Exp(-alarm * following), Written, paper.Key, clock.Moment))
            return;
        papers.Accuse(paper);
        journal.Note(FingerprintEventKind.PostscriptAdded, paper.Key, compiled.PersonKey[holder]);
        journal.Tell(
            new TraceEntry(new Turn(clock.Turn), TraceKind.Appended, new PersonId(holder), PersonId.None, office, default, document)
        );
    }
}
