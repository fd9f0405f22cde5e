namespace Apparat.Runs;

/// <summary>The sentences that a scene can use.</summary>
internal sealed class SceneSentences(Scenario scenario)
{
    public const string Forms =
        "PERSON sits in BODY, a newcomer sits in BODY, PERSON enters BODY, PERSON leaves BODY, "
        + "PERSON leads BRANCH, PERSON takes over BRANCH, PERSON loses BRANCH, "
        + "neither PERSON nor PERSON leads BRANCH, PERSON is expelled, PERSON is exiled, PERSON is readmitted, PERSON follows LEADER, "
        + "PERSON deserts LEADER, LEADER opposes LEADER, LEADER allies with LEADER, LEADER lacks a majority of BODY, "
        + "BRANCH backs LEADER, BRANCH opposes LEADER, BODY hears DOCUMENT, BODY votes to remove PERSON, "
        + "PERSON votes to remove PERSON, a newcomer to BODY votes to remove PERSON, PERSON votes to keep PERSON, PERSON votes on PERSON, "
        + $"policy turns to POSITION or {NotSimulated}";

    private const string NotSimulated = "something that is not simulated";

    /// <summary>Null if it has none of the <see cref="Forms"/>, or a name that the scenario lacks.</summary>
    public SceneFact? Read(string sentence) =>
        sentence == NotSimulated
            ? new(_ => false)
            : OnPosts(sentence) ?? OnStanding(sentence) ?? OnSides(sentence) ?? OnDecisions(sentence);

    private SceneFact? OnPosts(string sentence)
    {
        if (Split(sentence, " sits in ", Person, Body) is var (member, body))
            return new(run => run.Now.Sits(member, body));
        if (sentence.Split("a newcomer sits in ") is ["", var name] && Body(name) is { } renewed)
            return new(run => run.Now.Holders(renewed).ToArray().Any(holder => !holder.IsNone && run.IsNewcomer(holder, renewed)));
        if (Split(sentence, " enters ", Person, Body) is var (entrant, entered))
            return SceneFact.FirstTime(run => run.Now.Sits(entrant, entered));
        if (Split(sentence, " leaves ", Person, Body) is var (leaver, left))
            return new(run => run.Now.Sits(leaver, left), IsFirstEnd: true);
        if (Split(sentence, " leads ", Person, SeatOfBoss) is var (boss, seat))
            return new(run => run.Holds(boss, seat));
        if (Split(sentence, " leads ", Neither, SeatOfBoss) is var ((first, second), contested))
            return new(run => !run.IsVacant(contested) && !run.Holds(first, contested) && !run.Holds(second, contested));
        if (Split(sentence, " takes over ", Person, SeatOfBoss) is var (successor, post))
            return SceneFact.FirstTime(run => run.Holds(successor, post));
        if (Split(sentence, " loses ", Person, SeatOfBoss) is var (loser, lost))
            return new(run => run.Holds(loser, lost), IsFirstEnd: true);
        return null;
    }

    private SceneFact? OnStanding(string sentence)
    {
        if (Subject(" is expelled") is { } outcast)
            return SceneFact.FirstTime(run => IsOutside(run, outcast));
        if (Subject(" is exiled") is { } exile)
            return SceneFact.FirstTime(run => run.Now.StandingOf(exile) is Standing.Exiled);
        if (Subject(" is readmitted") is { } penitent)
            return new(run => IsOutside(run, penitent), IsFirstEnd: true);
        return null;

        PersonId? Subject(string predicate) =>
            sentence.EndsWith(predicate, StringComparison.Ordinal) ? Person(sentence[..^predicate.Length]) : null;
    }

    private SceneFact? OnSides(string sentence)
    {
        if (Split(sentence, " follows ", Person, Leader) is var (follower, patron))
            return new(run => run.Now.Patron(follower) == patron);
        if (Split(sentence, " deserts ", Person, Leader) is var (deserter, deserted))
            return new(run => run.VotesOnPeople.SelectMany(vote => ClosestRun.VotersAgainst(deserted, vote)).Contains(deserter));
        if (Split(sentence, " allies with ", Leader, Leader) is var (ally, partner))
            return new(run => run.AreAllied(ally, partner));
        if (Split(sentence, " opposes ", Leader, Leader) is var (one, other))
            return new(run => run.AreOpposed(one, other));
        if (Split(sentence, " backs ", SeatOfBoss, Leader) is var (backer, backed))
            return new(run => run.PatronAtCongress(backer) == backed);
        if (Split(sentence, " opposes ", SeatOfBoss, Leader) is var (rebel, opposed))
            return new(run => run.AreOpposed(run.PatronAtCongress(rebel), opposed));
        return null;
    }

    private SceneFact? OnDecisions(string sentence)
    {
        if (Split(sentence, " hears ", Body, Document) is var (audience, document))
            return new(run => run.Now.Heard(document, audience));
        if (Split(sentence, " votes to remove ", Body, Person) is var (voters, target))
            return new(run => VotesToRemove(run, target).Any(vote => vote.Organ == voters && vote.Value > 0));
        if (Split(sentence, " votes to remove ", Person, Person) is var (voter, accused))
            return new(run => VotesToRemove(run, accused).SelectMany(Ayes).Contains(voter));
        if (Split(sentence, " votes to remove ", BodyOfNewcomer, Person) is var (joined, senior))
            return new(run =>
                VotesToRemove(run, senior).Where(vote => vote.Organ == joined).SelectMany(Ayes).Any(aye => run.IsNewcomer(aye, joined))
            );
        if (Split(sentence, " votes to keep ", Person, Person) is var (defender, defended))
            return new(run => VotesToRemove(run, defended).SelectMany(Noes).Contains(defender));
        if (Split(sentence, " votes on ", Person, Person) is var (judge, judged))
            return new(run => run.VotesOnPeople.Any(vote => vote.Move.Struck.Contains(judged) && HasVoted(judge, vote)));
        if (Split(sentence, " lacks a majority of ", Leader, Body) is var (leader, colleagues))
            return new(run => run.VotesOnPeople.Any(vote => LacksMajority(leader, vote, voter => run.SatBefore(voter, colleagues))));
        if (sentence.Split("policy turns to ") is ["", var position] && EndOfIssue(position) is var (issue, direction))
            return SceneFact.FirstTime(run => direction * (run.Now.Policy(issue) - scenario.Issues[issue].Start) > 0);
        return null;
    }

    private static (TSubject, TObject)? Split<TSubject, TObject>(
        string sentence,
        string verb,
        Func<string, TSubject?> before,
        Func<string, TObject?> after
    )
        where TSubject : struct
        where TObject : struct =>
        sentence.Split(verb) is [var start, var end] && before(start) is { } subject && after(end) is { } what ? (subject, what) : null;

    private static bool HasVoted(PersonId voter, TraceEntry vote) => Ayes(vote).Concat(Noes(vote)).Contains(voter);

    private static bool LacksMajority(PersonId leader, TraceEntry vote, Func<PersonId, bool> counts)
    {
        var (stand, ayes, noes) = (PublicStand.Of(leader, vote), Ayes(vote).Count(counts), Noes(vote).Count(counts));
        return stand != 0 && ayes + noes > 0 && stand * (ayes - noes) <= 0;
    }

    private static bool IsOutside(ISceneView run, PersonId person) => run.Now.StandingOf(person) is Standing.Expelled or Standing.Exiled;

    // A censure is no removal: it has a position, which is what it costs in esteem.
    private static IEnumerable<TraceEntry> VotesToRemove(ISceneView run, PersonId target) =>
        run.VotesOnPeople.Where(vote => vote.Move.Position == 0 && vote.Move.Struck.Contains(target));

    private static IEnumerable<PersonId> Ayes(TraceEntry vote) => from line in vote.Roll?.Lines ?? [] where line.Yes > 0 select line.Voter;

    private static IEnumerable<PersonId> Noes(TraceEntry vote) => from line in vote.Roll?.Lines ?? [] where line.No > 0 select line.Voter;

    private PersonId? Person(string name) => scenario.Cast.People.FirstOrDefault(person => person.Name == name)?.Id;

    private PersonId? Leader(string name) =>
        Person(name) is { } person && scenario.Cast.Heads.Except(scenario.Cast.Founders).Contains(person) ? person : null;

    private (PersonId, PersonId)? Neither(string words) =>
        words.Split("neither ") is ["", var both] ? Split(both, " nor ", Person, Person) : null;

    private (int Issue, int Direction)? EndOfIssue(string position)
    {
        foreach (var (issue, ends) in scenario.IssueEnds.Index())
        {
            if (position == ends.Up || position == ends.Down)
                return (issue, position == ends.Up ? 1 : -1);
        }
        return null;
    }

    private OrganId? Body(string name) => scenario.Charter.Organs.FirstOrDefault(body => body.Name == name)?.Id;

    private OrganId? BodyOfNewcomer(string words) => words.Split("a newcomer to ") is ["", var body] ? Body(body) : null;

    private DocumentId? Document(string name) => scenario.Documents.FirstOrDefault(document => document.Name == name)?.Id;

    private Seat? SeatOfBoss(string branch) =>
        scenario.Charter.Organs.FirstOrDefault(body => body.LeadsBranches) is { } bosses
        && scenario.Cast.BranchCalled(branch) is >= 0 and var number
        && number < bosses.Seats
            ? new(bosses.Id, number)
            : null;
}
