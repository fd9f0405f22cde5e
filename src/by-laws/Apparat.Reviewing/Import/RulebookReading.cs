namespace Apparat.Reviewing;

/// <summary>Puts the rules that were written from a rulebook under the sentences that their rows cite. A row without a rule is listed as left out.</summary>
internal static class RulebookReading
{
    public static ImmutableArray<SentenceReading> Of(
        ImportedDocument document,
        RulesPage page,
        RulebookToScenario source,
        RulebookBodies bodies,
        SentenceWriter writer,
        Charter declared
    )
    {
        var (written, passages) = (source.Write().Where(one => one.Sentence is not null).ToList(), new PassageIndex(document));
        var rules = written.ToLookup(one => one.Sentence!.Id, one => writer.Write(one.Rule));
        var additions = written
            .SelectMany(
                one => one.Rows.Where(row => row is not RuleRow { IsInherited: true }).SelectMany(CitedBy),
                (one, id) => (Id: id, To: one.Sentence!.Id)
            )
            .ToLookup(one => one.Id, one => one.To);
        var rest = source
            .Rows.ExceptBy(written.SelectMany(one => one.Rows).Select(IdentityOf), IdentityOf)
            .SelectMany(CitedBy, (row, id) => (Id: id, Row: row))
            .ToLookup(one => one.Id, one => one.Row);
        var passedOver = page.PassedOver;
        return [.. document.Sentences.Where(s => !s.Clause.IsNote).Select(s => ReadingOf(s.Id))];

        SentenceReading ReadingOf(string id)
        {
            if (!rules.Contains(id) && !additions.Contains(id) && !rest.Contains(id))
                return new(passedOver.Contains(id) ? SentenceStatus.Open : SentenceStatus.Aside);
            var first = rules.Contains(id) ? null : additions[id].FirstOrDefault();
            return new(SentenceStatus.Read)
            {
                Rules = [.. rules[id].Distinct()],
                Readings = [.. rules[first ?? id].Distinct()],
                AddsTo = first is null ? null : passages.IndexOf(first),
                Describes = [.. rest[id].Select(row => bodies.NameOf(row.Key.Body)).Intersect(declared.Organs.Select(organ => organ.Name))],
                LeftOut =
                [
                    .. rest[id]
                        .Where(row => !IsDeclared(row))
                        .Select(row => row is RuleRow { HasFigure: true } rule ? $"{row.Title}: {rule.Words}" : row.Title)
                        .Distinct(),
                ],
            };
        }
    }

    private static bool IsDeclared(Row row) =>
        row is BodyRow or OutsideRow or ElectorateRow or VerdictRow or SizeRow or TermRow { Months: not null };

    private static (Type, RuleKey) IdentityOf(Row row) => (row.GetType(), row.Key);

    private static IEnumerable<string> CitedBy(Row row) => row.AllSources.Select(sentence => sentence.Id);
}
