using Apparat.ByLaws.Words;
using Apparat.Rulebooks.Chains;

namespace Apparat.ByLaws.Links;

/// <summary>Finds who alone puts up candidates, and who may bar them at will.</summary>
internal sealed class BallotReader(ResolvedText text, RowNames names)
{
    private readonly List<Statement> _nominations = text.Statements.FindAll(IsNomination);

    private LinkSentence? Closing => text.Sentences.Find(sentence => IsOnBallot(sentence) && sentence.Has(Sign.OpenBallot, isDenied: true));

    private bool IsOpen =>
        text.Sentences.Exists(sentence =>
            IsOnBallot(sentence)
            && sentence.Has(Sign.OpenBallot)
            && !sentence.Has(Sign.OpenBallot, isDenied: true)
            && !sentence.Words.Has("unless", "only")
        ) || _nominations.Exists(statement => statement.Actors.Any(actor => actor.IsElectorate));

    public IEnumerable<Row> Read()
    {
        var (isOpen, closing) = (IsOpen, Closing);
        var gate = closing ?? text.Sentences.Find(sentence => text.IsBrief && IsGate(sentence));
        var sole = _nominations.FindAll(statement => !isOpen && (gate is not null || IsSole(statement)));
        var vetting = text.Statements.FindAll(IsVetting);
        List<Row> rows =
        [
            .. sole.SelectMany(statement => RowsOf(statement, RuleIds.Nominate, IsSole(statement) ? statement.Sentence : gate!)),
            .. vetting
                .Where(statement =>
                    text.IsAtWill(statement)
                    && (statement.Act != Act.Approve || statement.Sentence.Has(Sign.Sole) || text.SaysAtWill(statement))
                )
                .SelectMany(statement => RowsOf(statement, RuleIds.Vet, statement.Sentence)),
        ];
        var unread =
            (
                isOpen
                    ? _nominations.Find(IsContradicted)?.Sentence
                    : (vetting is [] ? gate : null)
                        ?? _nominations
                            .Find(statement => text.IsBrief && statement.Verb is not ("recommend" or "suggest") && !statement.IsOptional)
                            ?.Sentence
            )
            ?? text.Sentences.Find(sentence =>
                sentence.Has(Sign.Standing)
                && sentence.Has(Sign.AtWill)
                && text.IsBrief
                && !sentence.Has(Sign.Cause)
                && sentence.Statements.TrueForAll(statement => !statement.IsDenied || statement.Act < Act.Choose)
            );
        return rows is [] && unread is not null ? [names.Unread(text.Board, LinkKind.Vets, unread)] : rows;
    }

    private static bool IsNomination(Statement statement) =>
        !statement.IsDenied
        && statement.Actors.Any()
        && !statement.Has(Sign.Stopgap)
        && statement.Act switch
        {
            Act.Nominate => statement.Verb == "nominate"
                || statement.Sentence.Has(Sign.Standing)
                || statement.Patients.Exists(who => who.Sense == Sense.Candidate),
            Act.Choose => statement.Patients.Exists(who => who.Sense == Sense.Candidate)
                && !statement.Actors.Any(actor => actor.IsElectorate)
                && statement.Verb != "elect",
            _ => false,
        };

    private static bool IsGate(LinkSentence sentence) =>
        (sentence.Has(Sign.Standing) || sentence.Mentions.Any(one => one.Sense == Sense.Candidate))
        && sentence.Has(Sign.Sole)
        && !sentence.Has(Sign.Cause)
        && !sentence.Has(Sign.Eligibility);

    // One sentence seems to open the ballot, and this one to close it.
    private bool IsContradicted(Statement nomination) =>
        text.IsBrief
        && nomination.Sentence.Words.Has("only", "unless", "alone")
        && nomination.Verb == "nominate"
        && !nomination.Sentence.Has(Sign.OpenBallot)
        && !nomination.Actors.Any(actor => actor.IsElectorate);

    private bool IsOnBallot(LinkSentence sentence) => text.IsBrief || sentence.Has(Sign.Standing) || sentence.Words.Has("write-in");

    private bool IsSole(Statement statement) =>
        text.IsBrief ? statement.Sentence.Has(Sign.Sole) : statement.Sentence.Words.Has("only", "solely", "exclusively", "exclusive");

    private bool IsVetting(Statement statement)
    {
        var isOnCandidates = statement.Patients.Exists(who => who.Sense == Sense.Candidate);
        var isOnAnybody =
            statement.Patients.TrueForAll(who => who.Body is null or { IsElectorate: true } || who.Pronoun is not null)
            && text.Around(statement.Sentence).Any(near => near.Index <= statement.Sentence.Index && near.Has(Sign.Standing));
        return !statement.IsDenied
            && !statement.Sentence.Has(Sign.Hearsay)
            && statement.Act switch
            {
                Act.Bar or Act.Approve => isOnCandidates || (isOnAnybody && text.IsBrief && !statement.Sentence.Has(Sign.Joining)),
                Act.Remove => isOnCandidates ? statement.Sentence.Has(Sign.Standing) : isOnAnybody && statement.Has(Sign.Standing),
                _ => false,
            };
    }

    private IEnumerable<Row> RowsOf(Statement statement, string decision, LinkSentence gate) =>
        from actor in statement.Actors
        where !actor.IsElectorate
        from body in BodiesAtStake(statement)
        from row in names.AtWill(actor, decision, body, isSure: text.IsBrief, statement.Sentence, gate)
        select row;

    // Without a name, candidates are for what the members elect.
    private IEnumerable<NamedBody> BodiesAtStake(Statement statement)
    {
        var named = statement
            .Patients.Where(who => who.Pronoun is null)
            .Concat(statement.Sentence.Statements.SelectMany(one => one.After("for")))
            .Select(who => who.Body)
            .OfType<NamedBody>()
            .Where(body => !body.IsElectorate && (body.IsChosen || body == text.Board))
            .ToList();
        var elected = text.Choices.Where(choice => choice.By.IsElectorate).Select(choice => choice.Of).ToList();
        return named is [_, ..] ? named
            : elected is [var first, ..] && !elected.Contains(text.Board) ? [first]
            : [text.Board];
    }
}
