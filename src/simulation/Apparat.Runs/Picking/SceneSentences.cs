namespace Apparat.Runs;

/// <summary>The sentences that a scene can use.</summary>
internal sealed class SceneSentences(Scenario scenario)
{
    public const string Forms =
        "PERSON sits in BODY, PERSON leaves BODY, PERSON leads BRANCH, PERSON takes over BRANCH, PERSON is expelled, PERSON is exiled, "
        + "PERSON is readmitted, PERSON follows LEADER, PERSON deserts LEADER, LEADER opposes LEADER, LEADER allies with LEADER, "
        + "BRANCH backs LEADER, BRANCH opposes LEADER, BODY hears DOCUMENT, BODY votes to remove PERSON, "
        + "PERSON votes to remove PERSON or a newcomer to BODY votes to remove PERSON";

    /// <summary>Null if it has none of the <see cref="Forms"/>, or a name that the scenario lacks.</summary>
    public SceneFact? Read(string sentence)
    {
        if (Split(" sits in ", Person, Body) is var (member, body))
            return new(run => run.Now.Sits(member, body));
        if (Split(" leaves ", Person, Body) is var (leaver, left))
            return new(run => run.Now.Sits(leaver, left), IsFirstEnd: true);
        if (Split(" leads ", Person, SeatOfBoss) is var (boss, seat))
            return new(run => run.Holds(boss, seat));
        if (Split(" takes over ", Person, SeatOfBoss) is var (successor, post))
            return SceneFact.FirstTime(run => run.Holds(successor, post));
        if (Subject(" is expelled") is { } outcast)
            return SceneFact.FirstTime(run => IsOutside(run, outcast));
        if (Subject(" is exiled") is { } exile)
            return SceneFact.FirstTime(run => run.Now.StandingOf(exile) is Standing.Exiled);
        if (Subject(" is readmitted") is { } penitent)
            return new(run => IsOutside(run, penitent), IsFirstEnd: true);
        if (Split(" follows ", Person, Leader) is var (follower, patron))
            return new(run => run.Now.Patron(follower) == patron);
        if (Split(" deserts ", Person, Leader) is var (deserter, deserted))
            return new(run => run.VotesOnPeople.SelectMany(vote => ClosestRun.VotersAgainst(deserted, vote)).Contains(deserter));
        if (Split(" allies with ", Leader, Leader) is var (ally, partner))
            return new(run => run.AreAllied(ally, partner));
        if (Split(" opposes ", Leader, Leader) is var (one, other))
            return new(run => run.AreOpposed(one, other));
        if (Split(" backs ", SeatOfBoss, Leader) is var (backer, backed))
            return new(run => run.PatronAtCongress(backer) == backed);
        if (Split(" opposes ", SeatOfBoss, Leader) is var (rebel, opposed))
            return new(run => run.AreOpposed(run.PatronAtCongress(rebel), opposed));
        if (Split(" hears ", Body, Document) is var (audience, document))
            return new(run => run.Now.Heard(document, audience));
        if (Split(" votes to remove ", Body, Person) is var (voters, target))
            return new(run => VotesToRemove(run, target).Any(vote => vote.Organ == voters && vote.Value > 0));
        if (Split(" votes to remove ", Person, Person) is var (voter, accused))
            return new(run => VotesToRemove(run, accused).SelectMany(Ayes).Contains(voter));
        if (Split(" votes to remove ", BodyOfNewcomer, Person) is var (joined, senior))
            return new(run =>
                VotesToRemove(run, senior).Where(vote => vote.Organ == joined).SelectMany(Ayes).Any(aye => run.IsNewcomer(aye, joined))
            );
        return null;

        PersonId? Subject(string predicate) =>
            sentence.EndsWith(predicate, StringComparison.Ordinal) ? Person(sentence[..^predicate.Length]) : null;

        (TSubject, TObject)? Split<TSubject, TObject>(string verb, Func<string, TSubject?> before, Func<string, TObject?> after)
            where TSubject : struct
            where TObject : struct =>
            sentence.Split(verb) is [var start, var end] && before(start) is { } subject && after(end) is { } what ? (subject, what) : null;
    }

    private static bool IsOutside(ISceneView run, PersonId person) => run.Now.StandingOf(person) is Standing.Expelled or Standing.Exiled;

    // A censure is no removal: it has a position, which is what it costs in esteem.
    private static IEnumerable<TraceEntry> VotesToRemove(ISceneView run, PersonId target) =>
        run.VotesOnPeople.Where(vote => vote.Move.Position == 0 && vote.Move.Struck.Contains(target));

    private static IEnumerable<PersonId> Ayes(TraceEntry vote) => from line in vote.Roll?.Lines ?? [] where line.Yes > 0 select line.Voter;

    private PersonId? Person(string name) => scenario.Cast.People.FirstOrDefault(person => person.Name == name)?.Id;

    private PersonId? Leader(string name) =>
        Person(name) is { } person && scenario.Cast.Heads.Except(scenario.Cast.Founders).Contains(person) ? person : null;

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
