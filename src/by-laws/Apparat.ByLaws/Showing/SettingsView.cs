namespace Apparat.ByLaws;

/// <summary>What the document cannot say and the visitor can: the law behind it, and the real sizes of its bodies.</summary>
internal sealed record SettingsView(
    LawView[] Laws,
    string Law,
    string LawReason,
    QuotedClause[] AddedByLaw,
    SizeView[] Sizes,
    double? Turnout
)
{
    public static SettingsView Of(ScenarioDraft draft, ReviewContext rules) =>
        new(
            [new(ImportChoices.NoLaw, "None of these, or not sure"), .. Readers.Laws.All.Select(law => new LawView(law.Id, law.Name))],
            draft.Law ?? ImportChoices.NoLaw,
            draft.LawReason,
            ClausesOfLaw(rules),
            [
                .. from body in draft.Bodies
                from fact in body.Facts
                where fact.Key is "count" or "seats" && (fact.IsAssumed || draft.Choices.Sizes.ContainsKey(body.Source.Name))
                orderby fact.Key is "count" descending, body.Source.Governs descending
                select new SizeView(body.Source.Name, fact.Value, IsMembership: fact.Key is "count"),
            ],
            draft
                .Scenario.Charter.Organs.Where(body => body.Turnout is not null)
                .Select(body => (double?)draft.Scenario.PriorOf(body.Turnout!).Mean)
                .FirstOrDefault()
        );

    private static QuotedClause[] ClausesOfLaw(ReviewContext rules) =>
        [
            .. rules
                .Charter.Rules.Where(rule => rule.Clause.DefaultOf is not null)
                .SelectMany(rule => rules.Quote(rule.Name, default))
                .Distinct(),
        ];
}

internal sealed record LawView(string Id, string Name);

/// <summary>A size that the document leaves open, with the value in use.</summary>
internal sealed record SizeView(string Body, string Value, bool IsMembership);
