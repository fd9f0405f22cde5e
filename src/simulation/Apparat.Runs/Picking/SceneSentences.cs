namespace Apparat.Runs;

/// <summary>The sentences that a scene can use.</summary>
internal sealed class SceneSentences(Scenario scenario)
{
    public const string Forms =
        "PERSON sits in BODY, PERSON leaves BODY, PERSON leads BRANCH, PERSON is expelled, LEADER opposes LEADER, BRANCH backs LEADER, "
        + "BRANCH opposes LEADER, BODY hears DOCUMENT or BODY votes to remove PERSON";

    /// <summary>Null if it has none of the <see cref="Forms"/>, or a name that the scenario lacks.</summary>
    public SceneFact? Read(string sentence)
    {
        if (Split(" sits in ", Person, Body) is var (member, body))
            return new(run => run.Now.Sits(member, body));
        if (Split(" leaves ", Person, Body) is var (leaver, left))
            return new(run => run.Now.Sits(leaver, left), IsFirstEnd: true);
        if (Split(" leads ", Person, SeatOfBoss) is var (boss, seat))
            return new(run => run.Holds(boss, seat));
        if (sentence.EndsWith(" is expelled", StringComparison.Ordinal) && Person(sentence[..^" is expelled".Length]) is { } outcast)
            return new(run => run.Now.StandingOf(outcast) is Standing.Expelled or Standing.Exiled);
        if (Split(" opposes ", Leader, Leader) is var (one, other))
            return new(run => run.AreOpposed(one, other));
        if (Split(" backs ", SeatOfBoss, Leader) is var (backer, backed))
            return new(run => run.PatronAtCongress(backer) == backed);
        if (Split(" opposes ", SeatOfBoss, Leader) is var (rebel, opposed))
            return new(run => run.AreOpposed(run.PatronAtCongress(rebel), opposed));
        if (Split(" hears ", Body, Document) is var (audience, document))
            return new(run => run.Now.Heard(document, audience));
        if (Split(" votes to remove ", Body, Person) is var (voters, target))
            return new(run => run.HasVotedToRemove(voters, target));
        return null;

        (TSubject, TObject)? Split<TSubject, TObject>(string verb, Func<string, TSubject?> before, Func<string, TObject?> after)
            where TSubject : struct
            where TObject : struct =>
            sentence.Split(verb) is [var start, var end] && before(start) is { } subject && after(end) is { } what ? (subject, what) : null;
    }

    private PersonId? Person(string name) => scenario.Cast.People.FirstOrDefault(person => person.Name == name)?.Id;

    private PersonId? Leader(string name) =>
        Person(name) is { } person && scenario.Cast.Heads.Except(scenario.Cast.Founders).Contains(person) ? person : null;

    private OrganId? Body(string name) => scenario.Charter.Organs.FirstOrDefault(body => body.Name == name)?.Id;

    private DocumentId? Document(string name) => scenario.Documents.FirstOrDefault(document => document.Name == name)?.Id;

    private Seat? SeatOfBoss(string branch) =>
        scenario.Charter.Organs.FirstOrDefault(body => body.LeadsBranches) is { } bosses
        && scenario.Cast.BranchCalled(branch) is >= 0 and var number
        && number < bosses.Seats
            ? new(bosses.Id, number)
            : null;
}
