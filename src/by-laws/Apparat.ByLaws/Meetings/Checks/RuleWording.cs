namespace Apparat.ByLaws;

/// <summary>How the terminal names a rule of a meeting, and quotes it.</summary>
internal static class RuleWording
{
    /// <inheritdoc cref="RuleView.Label"/>
    public static string LabelOf(RuleView rule) => rule.Label;

    /// <inheritdoc cref="RuleView.TypedAs"/>
    public static string TypedAs(RuleView rule) => rule.TypedAs;

    /// <summary>A line for each of its whole clauses. A rule of an earlier day has none.</summary>
    public static IEnumerable<string> Quotations(RuleView rule) =>
        rule.WholeClauses.Where(clause => clause.Quote.Length > 0).Select(clause => $"    > {clause.WithCitation}");

    /// <summary>A question for each confirmed rule, until somebody has said whether it needs more than its figure.</summary>
    public static IEnumerable<string> AskWhatElse(IEnumerable<RuleView> rules) =>
        from rule in rules
        where rule.MayNeedMore
        let id = RuleIds.WhatElse(rule.Id)
        select $"{rule.Title}: does it need anything else? Add --confirm {id}=no or --confirm \"{id}=CONDITION\".";
}
