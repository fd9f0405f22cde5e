using Apparat.Vocabulary;

namespace Apparat.Readers;

/// <summary>Proposes what the rules of single sentences say: those that the frames read, and those that the user chose.</summary>
internal sealed class FrameReader(UsableDraft frames, RoleNames names, PassageIndex passages, AnswerDetailReader details) : IWitness
{
    private readonly ScenarioToPage _roles = new(frames.Scenario.Charter, names);

    private ILookup<RuleQuestion, Claim> Claims =>
        field ??= frames
            .Rules.Where(one => ChosenQuorums.KindOf(one.Rule) is null)
            .SelectMany(one => _roles.Of(one.Rule), (one, says) => new Claim(one.Sentence, one.Rule, says))
            .ToLookup(one => one.Says.Question);

    /// <summary>The rows that the page does not ask for: who dissolves, suspends or convenes, whether the chair amends, and a board's second quorum.</summary>
    public IEnumerable<Row> Rows =>
        (
            from one in frames.Rules
            let row = RowOf(one.Rule)
            where row is not null
            select row with
            {
                Sources = Cite(one.Sentence),
            }
        ).DistinctBy(row => row.Key);

    public IEnumerable<ProposedReading> Propose(ProposedReading likeliest, RowArbiter arbiter)
    {
        var question = likeliest.Question;
        var arising = Claims[question].Where(claim => Arises(claim, arbiter)).ToList();
        var claims = arising.FindAll(claim => !IsRuledOut(claim, arbiter)) is [_, ..] standing ? standing : arising;
        if (AnswerOf(likeliest.Answer, question, claims) is not { } read)
            return [];
        var agreeing = claims.Count(claim => _roles.Agree(claim.Says, question, likeliest.Answer));
        // The learned reader has the frames among its evidence, so their agreement adds nothing. Nor does a power without its figure.
        var addsNothing =
            question.Kind == AnswerKind.Who
                ? agreeing == claims.Count
                : agreeing > 0 || (read.Value.Text == SavedAnswer.Yes && question.Kind == AnswerKind.Vote && !likeliest.Value.IsSilent);
        var proposal =
            addsNothing && !IsNarrower(likeliest, claims)
                ? likeliest with
                {
                    Chance = ProposedReading.Even,
                }
                : Contest(likeliest, read, claims, agreeing > 0);
        return [proposal with { Details = [.. claims.SelectMany(claim => FurtherHolder(claim, proposal.Answer))] }];
    }

    // The user has read its sentence otherwise, or has set it aside.
    public bool RulesOut(ProposedReading proposal) =>
        proposal is { Question: not (HasMembers or BoardSize or BoardTerm or AmendmentLimits), Sentence: { } deciding }
        && !PageAnswerOfRule.IsTail(proposal.Question)
        && frames[deciding.Id].IsChosen;

    /// <summary>What the readings answer that the user chose for single sentences, by the id of the question.</summary>
    public ImmutableDictionary<string, PageAnswer> Chosen(RulesPage page) =>
        (
            from fact in page.Facts
            let answer = AnswerOf(fact.Answer, fact.Question, [.. Claims[fact.Question].Where(claim => claim.Sentence.IsChosen)])
            where answer is not null
            select KeyValuePair.Create(fact.Id, answer)
        ).ToImmutableDictionary();

    /// <inheritdoc cref="ChosenQuorums"/>
    public IEnumerable<Row> ChosenBeside(IReadOnlyList<Row> read) => new ChosenQuorums(frames, _roles, read).All(passages);

    private ProposedReading Contest(ProposedReading learned, PageAnswer read, List<Claim> claims, bool agreesInPart)
    {
        var isOutright = IsNarrower(learned, claims) || (!agreesInPart && IsOutright(read, learned));
        // Only the word "quorum" would have led the learned reader to it, so its silence says nothing against the rule.
        if (isOutright && learned.Question == MembersQuorum)
            return learned.Against(read, ProposedReading.Outright, isSure: claims is [_]);
        return learned.Refined(
            read,
            isOutright ? ProposedReading.Outright
                : learned.IsWeak ? ProposedReading.Framed
                : ProposedReading.Even
        );
    }

    private Row? RowOf(Rule rule) =>
        rule switch
        {
            Dissolves { Decider: { } body } when BodyIds.IsMain(_roles.IdOf(body)) => new PowerRow(
                new(_roles.IdOf(body), RuleIds.Dissolve)
            ),
            Amends { Decider: { } office } when _roles.RoleOf(office) == BodyIds.Chair && rule.TailOf<Consent>() is null => new PowerRow(
                new(BodyIds.Chair, RuleIds.Amend)
            ),
            Suspends { Decider: { } body } => new PowerRow(new(_roles.IdOf(body), RuleIds.Suspend)),
            Convenes call when _roles.Of(call).Any() => new PowerRow(new(_roles.IdOf(call.Office), RuleIds.Convene)),
            AdjournedQuorum second when second.Body == _roles.Board => ChosenQuorums.RowOf(
                new(BodyIds.Board, RuleIds.Quorum, MeetingKind.Adjourned),
                second.Least?.Quantity ?? Quantity.WhoeverIsPresent
            ),
            _ => null,
        };

    // A short answer has room for the name of one committee and one officer.
    private Row[] FurtherHolder(Claim claim, PageAnswer answer) =>
        claim is { Says: { Question: AdmittedBy or ExpelledBy or ChairRemovedBy, Answer: var role }, Rule.Decider: { } decider }
        && answer.Named.TryGetValue(role, out var first)
        && _roles.IdOf(decider) is var name
        && name != first
            ?
            [
                new BodyRow(name, name) { Role = role },
                new PowerRow(new(name, AnswerRows.DecisionOf(claim.Says.Question)!))
                {
                    Sources = Cite(claim.Sentence),
                    IsShared = role != AnswerParser.RolesIn(answer.Value)[0],
                },
            ]
            : [];

    private ImmutableArray<Excerpt> Cite(DraftSentence sentence) => passages.WithId(sentence.Source.Id) is { } own ? [own.Excerpt] : [];

    // An appeal needs an expulsion, and the notice of an amendment needs the power to amend.
    private bool Arises(Claim claim, RowArbiter arbiter) =>
        claim.Says.Question == AppealTo
            ? !arbiter[ExpelledBy].Answer.Value.IsSilent
            : !claim.Says.IsOfTail || _roles.Of(claim.Rule).All(head => head.IsOfTail || !arbiter[head.Question].Answer.Value.IsSilent);

    // One answer joins several claims, so each is heard by itself first.
    private bool IsRuledOut(Claim claim, RowArbiter arbiter) =>
        AnswerOf(PageAnswer.Silence, claim.Says.Question, [claim]) is { } alone
        && !arbiter.Stands(new(claim.Says.Question, alone, ProposedReading.Framed));

    // The learned reader adds up the bodies that a sentence names. A frame that has read all of it knows which of them acts.
    private static bool IsNarrower(ProposedReading learned, List<Claim> claims) =>
        learned is { Question.Kind: AnswerKind.Who, Certainty: Certainty.PleaseCheck, Answer.Passages: [var deciding] }
        && claims is [{ Sentence: { LeftOut: [], Rules: [_] } sentence } only]
        && sentence.Source.Id == deciding.Id
        && !only.Rule.Tails.Any(tail => tail is Consent or Slate)
        && AnswerParser.RolesIn(learned.Value) is [_, _, ..] roles
        && roles.Contains(only.Says.Answer);

    // The learned reader may infer from a sentence on one body what another sentence says outright of the other. It has seen few documents
    // that set a quorum without that word. Of two periods, the longer is the safe one.
    private bool IsOutright(PageAnswer read, ProposedReading learned) =>
        (learned.Question, read.Value.Text) switch
        {
            (ChairChosenBy, AnswerRoles.Board or AnswerRoles.Members) => read.Names(names.Chair) && !learned.Answer.Names(names.Chair),
            (MembersQuorum, _) => learned.Value.IsSilent && !read.Names("quorum"),
            (AmendmentNotice, var days) => learned.Certainty != Certainty.Sure
                && AnswerParser.Whole(days) > AnswerParser.Whole(learned.Value.Text),
            _ => false,
        };

    // Co-option is not the ordinary way to a seat, so it answers only where nothing else does.
    private PageAnswer? AnswerOf(PageAnswer held, RuleQuestion question, List<Claim> claims)
    {
        if (!held.Value.IsSilent || !claims.TrueForAll(claim => claim.Rule is Coopts))
            claims = claims.FindAll(claim => claim.Rule is not Coopts);
        if (question.Kind != AnswerKind.Who)
            claims = [.. claims.OrderBy(claim => AnswerParser.ShareIn(claim.Says.Answer) ?? 1).Take(1)];
        if (claims.FindAll(claim => claim.Says.Answer == AnswerRoles.Deputy) is [_, ..] deputies)
            claims = deputies;
        return CanonicalAnswer.Parse(question, string.Join('+', claims.Select(claim => claim.Says.Answer))) is { } value
            ? details.AddTo(question, new(value, passages.Of(claims.SelectMany(claim => Cite(claim.Sentence)).Distinct())))
            : null;
    }

    private sealed record Claim(DraftSentence Sentence, Rule Rule, PageAnswerOfRule Says);
}
