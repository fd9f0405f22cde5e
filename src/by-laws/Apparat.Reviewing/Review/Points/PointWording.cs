namespace Apparat.Reviewing;

/// <summary>The words of a point, with the names of its bodies.</summary>
/// <param name="rules">What is reviewed.</param>
/// <param name="isAsked">Whether its title goes into a question, which claims nothing.</param>
internal sealed class PointWording(ReviewContext rules, Point point, bool isAsked = false)
{
    /// <summary>Without a capital or a full stop.</summary>
    public string Title => point is { IsCommon: true, Kind.Remark: { } remark } ? Fill(remark) : Fill(point.Kind.Title) + IfOthersAgree;

    public string Effect => Fill(point.Kind.Effect);

    /// <summary>The fix that the opening has tested, if it answers this point too.</summary>
    public string Fix => (rules.IsDocument ? rules.TestedFix.For(point.Rule, point.Clauses)?.Sentence : null) ?? Fill(UsualFix);

    /// <summary>Whether the usual fix of its kind is not given, since it could strengthen a <see cref="Patron"/>.</summary>
    public bool AvoidsUsualFix => point.Kind.FixBesidePatron is not null && Patron.In(rules) is not null;

    /// <summary>The question that would refute it, with the place of any other sentence that may.</summary>
    public string Check =>
        point.Guesses.SelectMany(row => row.Unweighed).FirstOrDefault(other => other.Id != point.Clauses.FirstOrDefault()?.Id) is { } words
            ? $"Read {words.Citation}. {Fill(point.Kind.Question)}"
            : Fill(point.Kind.Question);

    private string UsualFix => AvoidsUsualFix ? point.Kind.FixBesidePatron! : point.Kind.Fix;

    private string IfOthersAgree =>
        point is { Kind.NeedsFreeHand: true, Approver: { } approver }
            ? $", if {approver} {(Inflection.IsPlural(approver) ? "agree" : "agrees")}"
            : "";

    // Only a person can say that the rules are silent. A reader has merely found nothing.
    private string NoClause =>
        point.IsSettled || (!point.IsQuestion && point.Rows.OfType<GapRow>().All(gap => gap.IsConfirmed)) || isAsked ? "no clause"
        : rules.IsFromRows ? "the reading has no clause that"
        : "Apparat found no clause that";

    private string Fill(string template) => string.Concat(template.Split('{', '}').Select((part, at) => at % 2 == 0 ? part : Name(part)));

    private string Name(string placeholder) =>
        placeholder switch
        {
            "actor" => point.Actor,
            "They" => point.Rows is [var cause, ..] && rules.Rows.Book.LimitsOf(cause).Leeway >= Leeway.Hedged
                ? "Within the limits of the clause, they"
                : "They",
            "body" => rules.The(point.Body),
            "one of body" => rules.OneOf(point.Body),
            "its" => Inflection.IsPlural(rules[point.Body].Name) ? "their" : "its",
            "others" => rules.Members is { } members ? rules.The(members) : $"somebody outside {rules.The(point.Body)}",
            "patron" => Patron.In(rules)!,
            "all bodies" => Writing.List(rules.Bodies(point.Finding).Select(rules.The)),
            "insiders' seats" => rules.Source.Seating!.Majority,
            "remove" => FixContext.VerbOf(rules.Rule(point.Provisions[0])),
            "clause" => rules.Cite(point.Provisions[0]),
            "finding" => point.Finding.Message,
            "why" => RulePage.Of(point.Finding.Rule).Why,
            "how to fix" => RulePage.Of(point.Finding.Rule).Section("How to fix"),
            "no clause" => NoClause,
            "chain" => TestedFix.TitleOf(rules.Chain!),
            "route" => rules.Brief!.Answer.Headline.TrimEnd('.'),
            _ => throw new ArgumentOutOfRangeException(nameof(placeholder), placeholder, "A point has no such name."),
        };
}
