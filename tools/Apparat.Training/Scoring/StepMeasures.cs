using Apparat.Training.Duties;

namespace Apparat.Training.Scoring;

/// <summary>Compares the steps of a vote with the labels, wherever they start from a clause that really is on that decision.</summary>
internal static class StepMeasures
{
    public static readonly string[] Names =
    [
        "deadlines",
        "majorities",
        "own_clauses",
        "meeting_rules",
        "hurdles",
        "stray_steps",
        "stray_clauses",
    ];

    private static readonly Duty[] Hurdles = [Duty.Warn, Duty.Hearing, Duty.Before, Duty.Twice, Duty.After];

    public static IEnumerable<Outcome> Judge(LabelledProcedures document) =>
        new[] { ProcedureScope.Amend, ProcedureScope.Remove, ProcedureScope.Expel, ProcedureScope.Call }.SelectMany(decision =>
            Judge(document, decision)
        );

    private static IEnumerable<Outcome> Judge(LabelledProcedures document, ProcedureScope decision)
    {
        var (rules, matter) = (document.Rules, Subject.Find($"{decision}".ToLowerInvariant()));
        var (forum, power, steps) = Procedure.For(rules, Inquiry.About(InquiryKind.Steps, Forum.Unknown, matter));
        ProcedureScope[] meetings =
            decision == ProcedureScope.Call ? [ProcedureScope.Special]
            : forum == Forum.Board ? [ProcedureScope.BoardRegular, ProcedureScope.BoardSpecial]
            : [ProcedureScope.Annual, ProcedureScope.Special, ProcedureScope.Regular];
        var (own, general) = (Labels(decision), Labels(meetings));
        if (steps.IsEmpty || !own.Exists(label => power.Contains(label.Sentence)))
            yield break;

        // Each deadline of the decision, the longest notice of one kind of meeting, and no period that is for something else.
        var stated = steps.SelectMany(step => step.Periods).Select(period => period.NominalDays).ToHashSet();
        var notices = meetings
            .Select(kind => Labels(kind).Where(label => label.Duty == Duty.Notice).Max(label => label.Days))
            .OfType<int>()
            .ToList();
        var deadlines = own.GroupBy(label => label.Duty, (_, same) => same.Max(label => label.Days)).OfType<int>();
        yield return new(
            "deadlines",
            stated.IsSupersetOf(deadlines)
                && (notices is [] || stated.Overlaps(notices))
                && stated.IsSubsetOf(own.Concat(general).Select(label => label.Days ?? 0))
        );

        // The majority is that of the decision, or else that for all business.
        var votes = new[] { own, general }.Select(labels => labels.FindAll(StatesMajority)).FirstOrDefault(found => found.Count > 0, []);
        foreach (var step in steps.Where(step => step.Kind == StepKind.Vote))
            yield return new(
                "majorities",
                step is { Rule: { HasFigure: false, Sources: [] }, Clauses: [_] }
                    ? votes is []
                    : votes.Exists(label => label.Sentence == rules.Of(step.Clauses).Last())
            );

        var numbered = steps[..^1].SelectMany(step => rules.Of(step.Clauses)).ToList();
        var citer = new RuleCiter(rules);
        var named = numbered.Select(citer.Cite).Union(rules.Of(steps[^1].Clauses).Select(citer.CiteBriefly)).ToHashSet();
        var bearing = own.Concat(general).Select(label => label.Sentence).ToHashSet();
        yield return new("own_clauses", own.TrueForAll(IsNamed));
        foreach (var label in general.DistinctBy(label => citer.CiteBriefly(label.Sentence)))
            yield return new("meeting_rules", IsNamed(label));
        foreach (var hurdle in own.Where(label => Hurdles.Contains(label.Duty)).GroupBy(label => label.Duty))
            yield return new("hurdles", hurdle.Any(label => numbered.Count(label.Sentence.Equals) > (label.Sentence == power[0] ? 1 : 0)));
        foreach (var step in steps[..^1].Where(step => step.Clauses.Length > 0))
            yield return new("stray_steps", !bearing.Overlaps(rules.Of(step.Clauses)));
        foreach (var clause in named)
            yield return new("stray_clauses", !bearing.Any(sentence => PlacesOf(sentence).Contains(clause)));

        List<DutyLabel> Labels(params ProcedureScope[] scopes) =>
            [.. document.Labels.SelectMany(all => all).Where(label => label.Scopes.Intersect(scopes).Any())];

        bool StatesMajority(DutyLabel label) =>
            label.Duty == Duty.Vote && rules.Requirements.Any(r => r.Source == label.Sentence && r.Purpose == CountPurpose.Vote);

        string[] PlacesOf(RuleSentence sentence) => [citer.Cite(sentence), citer.CiteBriefly(sentence)];

        bool IsNamed(DutyLabel label) => named.Overlaps(PlacesOf(label.Sentence));
    }
}
