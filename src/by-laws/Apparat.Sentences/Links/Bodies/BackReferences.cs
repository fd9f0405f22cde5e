namespace Apparat.Sentences;

/// <summary>Resolves the words that stand for people who were just named: "those thirty people", "the existing ones".</summary>
/// <remarks>It runs before the voters are known, since it shows which people are chosen, and by whom.</remarks>
internal static class BackReferences
{
    public static void Resolve(List<VerbClause> statements)
    {
        VerbClause? lastChoice = null;
        foreach (var statement in statements)
        {
            if (statement.Subjects is [var subject] && PointsBack(subject, statement) && JustChosen(lastChoice, statement) is { } chosen)
            {
                subject.Body = chosen;
                statement.Act = statement.Act == VerbMeaning.Is ? VerbMeaning.Form : statement.Act;
            }

            if (
                statement is
                { Act: VerbMeaning.Choose or VerbMeaning.Admit or VerbMeaning.Approve, Agents: [var agent], Patients: [var patient] }
            )
                ShareNoun(agent, patient);
            lastChoice = statement is { Act: VerbMeaning.Choose, IsAsserted: true } ? statement : lastChoice;
        }
    }

    // "Those people who pay" are explained by what follows, and "these people are volunteers" makes up no body.
    private static bool PointsBack(Mention subject, VerbClause statement)
    {
        var makesUpBody =
            statement.Act == VerbMeaning.Form
            || (statement is { Act: VerbMeaning.Is, Objects: [{ IsDefinite: true, IsPlural: false, Name: not null }] });
        var isUnnamed = subject.Name is null || subject.Body is { Names: [_] };
        var isDescribed = statement.Sentence.Statements.Exists(other => other.IsDescription && other.Subjects.Contains(subject));
        return subject.Pronoun is not null
            ? makesUpBody
            : subject.IsDemonstrative && isUnnamed && !isDescribed && (makesUpBody || statement is { IsPower: true, IsPassive: false });
    }

    private static NamedBody? JustChosen(VerbClause? choice, VerbClause next) =>
        choice?.Sentence.Index >= next.Sentence.Index - 1 ? choice.Patients.Bodies().FirstOrDefault(body => body.IsMany) : null;

    // "New wardens are chosen by the existing ones", "the existing wardens choose new ones".
    private static void ShareNoun(Mention agent, Mention patient)
    {
        if (agent is { Body: null, IsIncumbent: true } && patient is { Body: not null, Sense: Sense.Name } && patient.Has("new"))
            agent.Body = patient.Body;
        else if (patient is { Body: null, Share: null } && patient.Has("new") && patient.Has("one") && agent.Body is { IsMany: true })
            patient.Body = agent.Body;
    }
}
