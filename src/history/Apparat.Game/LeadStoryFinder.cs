namespace Apparat.Game;

/// <summary>Finds the result that heads the report of a round: its gravest vote, or else who has the most votes now.</summary>
internal static class LeadStoryFinder
{
    private enum Gravity
    {
        Other,
        Attempt,
        Sanction,
        OwnAffair,
        Fall,
        Challenge,
        OwnFall,
        OwnExpulsion,
        LossOfOffice,
    }

    public static RoundHeadlineView? Of(GameProgress course, BoardView[] moments)
    {
        if (course.Rounds.Count == 0)
            return null;
        var votes = moments.SelectMany(moment => moment.News).Select(item => item.Vote).OfType<VoteView>();
        return votes.MaxBy(vote => Weigh(course, course.Run.Entries[vote.Number])) is { } gravest
            ? new(Say(course, course.Run.Entries[gravest.Number]), gravest)
            : new(SayLargestSide(course), null);
    }

    private static Gravity Weigh(GameProgress course, TraceEntry vote)
    {
        var (isCarried, hitsPlayer) = (vote.Value > 0, vote.Move.Struck.Any(course.IsPlayer));
        var isOwn = hitsPlayer || course.IsPlayer(vote.By);
        var effects = course
            .Run.Entries.SkipWhile(e => e != vote)
            .Skip(1)
            .TakeWhile(e => isCarried && e.Kind is TraceKind.Left or TraceKind.Stood)
            .ToList();
        if (hitsPlayer && effects.Exists(e => e is { Kind: TraceKind.Stood, Value: (int)Standing.Expelled or (int)Standing.Exiled }))
            return Gravity.OwnExpulsion;
        if (vote.Move.Kind != MoveKind.Removal)
            return hitsPlayer ? Gravity.OwnAffair
                : vote.Person.IsNone ? Gravity.Attempt
                : Gravity.Other;
        var lost = effects.Where(e => e.Kind == TraceKind.Left && ContenderDownfall.Unseats(vote, e)).Select(e => e.Organ).ToList();
        if (lost.Exists(seat => seat == course.Setup.Office?.Id))
            return Gravity.LossOfOffice;
        if (lost.Count > 0)
            return hitsPlayer ? Gravity.OwnFall : Gravity.Fall;
        if (isOwn || (course.Setup.IsScripted && vote.Move.Object == course.Setup.Office?.Id.Index))
            return course.Setup.IsAtTheTop(new(vote.Move.Object)) ? Gravity.Challenge : Gravity.OwnAffair;
        return isCarried ? Gravity.Sanction : Gravity.Attempt;
    }

    private static string Say(GameProgress course, TraceEntry vote)
    {
        var phrases = RoundNewsWriter.Phrases(course);
        if (TraceEntryWording.IsResignation(vote))
            return $"{phrases.Name(vote.Person)}'s offer to resign is {(vote.Value > 0 ? "accepted" : "refused")}";
        var asks = VoteNarrator.Asks(course, phrases, vote);
        return vote.Value > 0
            ? $"{phrases.The(vote.Organ)} {phrases.Verb(vote.Organ, "votes", "vote")} {asks}"
            : $"The motion {asks} fails";
    }

    private static string SayLargestSide(GameProgress course)
    {
        var (setup, votes) = (course.Setup, course.Now[course.Setup.Decisive]);
        var leader = setup.People.MaxBy(person => votes[person]);
        return $"{setup.Name(leader)}'s side has {votes[leader]} of the {votes.Sum()} votes {GameSetup.Among(setup.Decisive)}";
    }
}
