using Apparat.ByLaws.Words;
using Apparat.Rulebooks.Chains;

namespace Apparat.ByLaws.Links;

/// <summary>Finds who admits the ordinary members, who may expel them at will, and who hears an appeal.</summary>
internal sealed class MembershipReader(ResolvedText text, RowNames names)
{
    public IEnumerable<Row> Read()
    {
        var admissions = text.Statements.FindAll(statement => IsAdmission(statement) && statement.Actors.Any());
        var expulsions = text.Statements.FindAll(statement => IsExpulsion(statement) && statement.Actors.Any());
        var atWill = expulsions.FindAll(statement =>
            statement.IsAsserted && text.IsAtWill(statement) && !statement.Actors.Any(actor => actor.IsElectorate)
        );
        var isOpen =
            (text.IsBrief && text.Has(Sign.OpenDoor) && !admissions.Exists(text.SaysAtWill))
            || text.Statements.Exists(statement => text.IsBrief && statement is { IsDenied: true, Act: Act.Bar } && IsAdmission(statement));
        if (isOpen || Appeals() is not { } appeals)
            return [];
        admissions.RemoveAll(statement => statement.IsDenied);
        if (admissions is [_, ..] && atWill is [_, ..])
            return [.. RowsOf(admissions, RuleIds.Admit), .. RowsOf(atWill, RuleIds.Expel), .. appeals];

        // One half of the power is there, and a sentence may hold the other.
        var unread =
            atWill is [_, ..] ? text.Sentences.Find(sentence => sentence.Has(Sign.Joining))
            : expulsions is []
                ? text.Sentences.Find(sentence =>
                    (sentence.Has(Sign.Expelling, isDenied: false) || sentence.Has(Sign.Appeal))
                    && !sentence.Has(Sign.Cause)
                    && text.Has(Sign.AtWill)
                    && (admissions is [_, ..] || text.Has(Sign.Joining))
                )
            : null;
        return unread is not null && text.IsBrief ? [names.Unread(text.Members, LinkKind.Admits, unread)] : [];
    }

    private HashSet<NamedBody> Voters =>
        field ??= [text.Members, .. text.Choices.Select(choice => choice.By).Where(body => body.IsElectorate)];

    private bool IsOnMembers(Statement statement) =>
        !statement.Has(Sign.Standing)
        && statement.Patients.Exists(who =>
            who.Body is { } body
                ? Voters.Contains(body) || (text.IsBrief && body.IsElectorate && body.Head is not ("staff" or "employee"))
                : who.Sense is Sense.Applicant or Sense.Anybody or Sense.Seats
        );

    private bool IsAdmission(Statement statement) =>
        statement.Act switch
        {
            Act.Admit => IsOnMembers(statement) || (statement.Verb == "admit" && statement.Patients.TrueForAll(who => who.Body is null)),
            Act.Approve or Act.Bar => statement.Verb is not ("exclude" or "strike" or "ban")
                && (IsOnMembers(statement) || statement.Patients.TrueForAll(who => who.Pronoun is not null))
                && (statement.Sentence.Has(Sign.Joining) || statement.Patients.Exists(who => who.SaysMembers)),
            Act.Choose => statement.Patients.Exists(who => who.Body is { IsElectorate: true } || who.Sense == Sense.Applicant),
            _ => false,
        };

    private bool IsExpulsion(Statement statement) =>
        (statement.Act == Act.Remove || statement.Verb is "exclude" or "strike" or "ban")
        && (
            IsOnMembers(statement)
            || (
                statement.Verb is "expel" or "revoke" or "terminate" or "cancel"
                && statement.Patients.TrueForAll(who => who.Body is null || who.Pronoun is not null)
            )
        );

    // Null if an appeal goes to anybody whom the text does not show to be chosen under these rules.
    private List<Row>? Appeals()
    {
        var rows = new List<Row>();
        foreach (
            var sentence in text.Sentences.Where(sentence => sentence.Has(Sign.Appeal, isDenied: false) && !sentence.Words.Has("without"))
        )
        {
            var named = sentence
                .Mentions.Where(one => one is { Body: not null, Sense: Sense.Name } && !one.Has("expulsion", "refusal"))
                .ToList();
            var judge = (named.Find(one => one.Start > sentence.PlaceOf(Sign.Appeal)) ?? named.LastOrDefault())?.Body;
            if (judge != text.Board && judge is not ({ IsChosen: true, IsElectorate: false } or { IsOnePerson: true, Name.Modifiers: [] }))
                return null;
            rows.AddRange(names.AtWill(judge, RuleIds.Appeal, text.Members, isSure: true, sentence));
        }

        return rows;
    }

    private IEnumerable<Row> RowsOf(List<Statement> statements, string decision) =>
        from statement in statements
        from actor in statement.Actors
        from row in names.AtWill(
            actor,
            decision,
            text.Members,
            isSure: text.IsBrief ? !statement.Has(Sign.Cause) : decision == RuleIds.Admit,
            statement.Sentence
        )
        select row;
}
