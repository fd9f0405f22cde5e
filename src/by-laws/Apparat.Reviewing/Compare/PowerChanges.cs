namespace Apparat.Reviewing;

/// <summary>Says who gains or loses which power between two pages of rules.</summary>
internal sealed class PowerChanges(RoleNames names)
{
    private readonly PageWording _wording = new(names);

    private string Board => Organ.WithArticle(names.Board);

    private string Members => Organ.WithArticle(names.Members);

    private string Chair => Organ.WithArticle(names.Chair);

    /// <summary>The answers that differ, are sure or given in both versions, and rest on changed sentences. Each comes with those.</summary>
    public static IEnumerable<(PowerChange Change, List<Revision> Causes)> Between(
        RulesPage before,
        RulesPage after,
        List<Revision> revisions
    )
    {
        var own = new PowerChanges(after.Names);
        var material = revisions.FindAll(revision => revision.ChangesWords);
        foreach (var (old, now) in before.Facts.Zip(after.Facts))
        {
            var (was, @is) = (own._wording.Say(old.Question, old.Answer), own._wording.Say(now.Question, now.Answer));
            if (was == @is || !AreSure(old, now))
                continue;
            var (gone, come) = (material.FindAll(r => RestsOn(old, r.Before)), material.FindAll(r => RestsOn(now, r.After)));
            // A rule whose own sentence has stayed still holds, wherever the reader looks now.
            if ((gone is [] && !old.Answer.Value.IsSilent) || (come is [] && !now.Answer.Value.IsSilent))
                continue;
            List<Revision> causes = [.. come.Union(gone)];
            if (causes.TrueForAll(cause => IsSwitch(cause, old, now)))
                continue;
            if (IsFormula(old, revisions.SelectMany(r => r.Before)) || IsFormula(now, revisions.SelectMany(r => r.After)))
                continue;
            yield return (
                new(
                    now.Id,
                    string.Join(' ', own.Effects(now.Question, old.Answer, now.Answer).Select(effect => $"{Writing.Capital(effect)}.")),
                    new PageWording(before.Names).Say(old.Question, old.Answer),
                    @is,
                    Writing.List(causes.Select(cause => cause.Place.Citation).Distinct()),
                    IsSure: true
                )
                {
                    IsGiven = GivenRules.Give(before, old) && GivenRules.Give(after, now),
                    IsWarning = own.IsWarning(now.Question, old.Answer, now.Answer),
                },
                causes
            );
        }
    }

    // It can be sure that a power comes or goes while its majority is a guess.
    private static bool AreSure(PageFact old, PageFact now) =>
        (old.Certainty != Certainty.PleaseCheck && now.Certainty != Certainty.PleaseCheck)
        || (
            (old.Trust, now.Trust) is (Trust.Sure, Trust.Sure)
            && old.Question.Kind is AnswerKind.Who or AnswerKind.Vote
            && AnswerParser.Gist(old.Question, old.Answer.Value) != AnswerParser.Gist(now.Question, now.Answer.Value)
        );

    // Both versions have both sentences, and the reader has only turned from one to the other.
    private static bool IsSwitch(Revision cause, PageFact old, PageFact now) =>
        cause.Kind == RevisionKind.Reworded
        && !old.Answer.Value.IsSilent
        && !now.Answer.Value.IsSilent
        && RestsOn(old, cause.Before) != RestsOn(now, cause.After);

    // The page has no form for a formula, and takes a figure from it or none.
    private static bool IsFormula(PageFact fact, IEnumerable<ImportedSentence> sentences) =>
        fact is { Question.Kind: AnswerKind.Amount, IsGiven: false }
        && sentences.Any(sentence => RequiredCountReader.IsFormula(sentence.Tokens));

    // A passage is quoted with its lead-in or its items, and a change of those is a change of it.
    private static bool RestsOn(PageFact fact, IEnumerable<ImportedSentence> sentences) =>
        sentences.Any(sentence => fact.Answer.Passages.Any(p => p.Id == sentence.Id || p.Quote.Split(" … ").Contains(sentence.Text)));

    private bool IsWarning(RuleQuestion question, PageAnswer old, PageAnswer now)
    {
        if (PowerOf(question) is null)
            return false;
        var (had, has) = (Holders(question, old), Holders(question, now));
        var (gaining, losing) = (has.Except(had).ToList(), had.Except(has));
        return !gaining.Contains(Members) && (gaining is not [] || losing.Contains(Members));
    }

    private IEnumerable<string> Effects(RuleQuestion question, PageAnswer old, PageAnswer now)
    {
        var direction = HaveOneBase(old, now) ? Direction(old.Value.Text, now.Value.Text) : 0;
        if (PowerOf(question) is not { } power)
        {
            var verb =
                old.Value.IsSilent ? "is now stated"
                : now.Value.IsSilent ? "is no longer stated"
                : direction == 0 ? "changes"
                : direction > 0 ? "rises"
                : "falls";
            return [$"{SubjectOf(question)} {verb}"];
        }
        var (had, has) = (Holders(question, old), Holders(question, now));
        var shared = had.Count > 1 || has.Count > 1 ? ", or a part in it" : "";
        return has.Except(had)
            .Select(who => $"{who} {Agreeing(who, "gain")} the power to {power}{shared}")
            .Concat(had.Except(has).Select(who => $"{who} {Agreeing(who, "lose")} the power to {power}{shared}"))
            .DefaultIfEmpty(
                direction == 0 || has.Count == 0
                    ? $"the conditions of the power to {power} change"
                    : $"it becomes {(direction > 0 ? "harder" : "easier")} for {has[0]} to {power}"
            );
    }

    private List<string> Holders(RuleQuestion question, PageAnswer answer) =>
        answer.Value.IsSilent || answer.Value.Text is "no" or "automatic" ? []
        : question.Kind == AnswerKind.Who ? [.. AnswerParser.RolesIn(answer.Value).Select(role => _wording.Name(role, answer))]
        : question is BoardRemoves or BoardAmends ? [Board]
        : [Members];

    private static string Agreeing(string subject, string verb) => Inflection.IsPlural(subject) ? verb : $"{verb}s";

    // Two thirds of those present may be fewer than half of all members.
    private static bool HaveOneBase(PageAnswer old, PageAnswer now) =>
        old.Counts.Select(count => count.Base).ToHashSet().SetEquals(now.Counts.Select(count => count.Base));

    // A number cannot be compared with a share.
    private static int Direction(string old, string now) =>
        (Size(old), Size(now)) is ({ } from, { } to) && AnswerParser.Whole(old) is null == AnswerParser.Whole(now) is null
            ? to.CompareTo(from)
            : 0;

    private static double? Size(string answer) =>
        answer == "majority" ? Math.BitIncrement(0.5)
        : answer != "any" && CanonicalAnswer.QuantityIn(answer) is { } quantity ? (double)quantity.Number / Math.Max(1, quantity.OutOf)
        : null;

    private string? PowerOf(RuleQuestion id) =>
        id switch
        {
            BoardChosenBy or NominatedBy or ChairChosenBy or VacancyFilledBy => _wording.DeedOf(id),
            MembersRemove or ChairRemovedBy or AdmittedBy or ExpelledBy or AppealTo => _wording.DeedOf(id),
            BoardRemoves => _wording.DeedOf(id, BodyIds.Board),
            MembersCallMeeting => "force a meeting",
            MembersProxies => "vote by proxy",
            MembersAmend => "adopt a change to these rules",
            BoardAmends => "change these rules without a vote of the members",
            ChairSucceededBy => $"succeed {Chair} or choose the successor",
            AmendmentProposedBy => "propose a change to these rules",
            AmendmentConsent => "block a change to these rules",
            _ => null,
        };

    private string SubjectOf(RuleQuestion id) =>
        id switch
        {
            HasMembers => $"whether there are voting members besides {Board}",
            BoardSize => $"the number of seats on {Board}",
            BoardTerm => $"the length of a term on {Board}",
            BoardTermLimit => "the rule on the number of terms",
            MembersQuorum => $"the quorum of {Members}",
            BoardQuorum => $"the quorum of {Board}",
            NoticeDays => "the period of notice for the annual meeting",
            AmendmentNotice => "the period of notice for a change to these rules",
            _ => "the rule on what may be changed",
        };
}
