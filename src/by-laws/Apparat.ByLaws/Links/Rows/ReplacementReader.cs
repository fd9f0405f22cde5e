using Apparat.ByLaws.Words;
using Apparat.Rulebooks.Chains;

namespace Apparat.ByLaws.Links;

/// <summary>Finds who may remove the people of another body at will, and who fills their seats.</summary>
internal sealed class ReplacementReader(ResolvedText text, RowNames names)
{
    private readonly ILookup<NamedBody, Choice> _choices = text.Choices.ToLookup(choice => choice.Of);

    public IEnumerable<Row> Read() =>
        (
            from statement in text.Statements
            where statement is { Act: Act.Remove or Act.Replace, IsAsserted: true } && text.IsAtWill(statement)
            from body in statement.Patients.Where(who => who.Sense != Sense.Candidate).Select(who => who.Body).OfType<NamedBody>()
            from actor in statement.Actors
            where !body.IsElectorate && actor != body && !(actor.IsElectorate && body == text.Board)
            select (Removal: statement, Actor: actor, Body: body)
        )
            .DistinctBy(one => (one.Actor, one.Body, one.Removal.Act))
            .SelectMany(one => RowsOf(one.Removal, one.Actor, one.Body));

    private IEnumerable<Row> RowsOf(Statement removal, NamedBody actor, NamedBody body)
    {
        // Those who fill some seats mostly remove only from those.
        var own = _choices[body].Where(choice => choice.By == actor && !choice.IsRefill).ToList();
        if (
            own is [_, ..]
            && !(
                own.Exists(choice => choice.Patient.Share is not null)
                && removal.Patients.Exists(who => who.Has("any", "all") && who.Pronoun is null)
                && text.IsBrief
            )
        )
            return [];
        var refills =
            removal.Act == Act.Replace
                ? [(actor, removal.Sentence)]
                : _choices[body].Where(choice => choice.IsRefill).Select(choice => (choice.By, choice.Sentence)).ToList();
        var unread =
            refills is [] && !actor.IsElectorate
                ? text.Around(removal.Sentence).FirstOrDefault(near => near.Index >= removal.Sentence.Index && MayRefill(near))
                : null;
        return
        [
            .. names.AtWill(actor, RuleIds.Remove, body, isSure: true, removal.Sentence),
            .. refills
                .Where(_ => !actor.IsElectorate)
                .SelectMany(refill => names.AtWill(refill.Item1, RuleIds.Vacancy, body, isSure: text.IsBrief, refill.Sentence)),
            .. unread is null ? [] : new[] { names.Unread(body, LinkKind.Replaces, unread) },
        ];
    }

    private static bool MayRefill(LinkSentence sentence) =>
        sentence.Has(Sign.Refilling, isDenied: false) && !sentence.Words.Has("election", "by-election");
}
