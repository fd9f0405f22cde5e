namespace Apparat.Reviewing;

/// <summary>Finds the clauses on amending the rules, without deciding who amends.</summary>
internal sealed class AmendingClauses(DocumentRules document, CancellationToken cancel)
{
    /// <summary>A cited part with more sentences is left for the reader to look up.</summary>
    private const int LongestCited = 12;

    private readonly RuleIndex _rules = new(document.Source, document.Page, cancel);

    /// <summary>All their sentences: first the clauses that give the power, then the others, and last the clauses that they cite.</summary>
    public List<TextUnit> Find()
    {
        var units = Array.FindAll(TextUnit.In(document.Source), unit => !unit.IsHeading && !unit.Sentence.Clause.IsNote);
        var byId = units.ToLookup(unit => unit.Sentence.Id);
        var own = Found().SelectMany(WithItsSection).Distinct().SelectMany(sentence => byId[sentence.Sentence.Id]).ToList();
        var clauses = new ClauseReferences(units);
        var cited =
            from unit in own
            from reference in ClauseReferences.In(unit)
            let clause = clauses.Follow(reference, unit)
            where clause.Count <= LongestCited
            from at in clause
            orderby at
            select units[at];
        return [.. own.Union(cited)];
    }

    // "Amendments" may head several sections, but "Amendments and dissolution" heads other matters too.
    private static bool IsOnlyOnAmending(string heading) =>
        heading.Contains("amendment", StringComparison.OrdinalIgnoreCase)
        && !heading.Contains(" and ", StringComparison.OrdinalIgnoreCase)
        && !heading.Contains(',', StringComparison.Ordinal);

    private IEnumerable<RuleSentence> Found()
    {
        // The built-in reader may take a general clause on majorities for the one on amending.
        var powers =
            from power in _rules.Book.Powers(RuleIds.Amend)
            from sentence in _rules.Of(power)
            where power.IsGiven || sentence.About(Subject.Amend) > 0
            select sentence;
        var sure = powers.Union(_rules.All.Where(IsOnAmending)).ToList();
        var found = sure is [] ? _rules.On(Subject.Amend) : sure;
        return found.Where(sentence => !sentence.Excerpt.IsOfContents);
    }

    private bool IsOnAmending(RuleSentence sentence)
    {
        var saysSo = sentence.Subjects.Contains(Subject.Amend) && sentence.Says.Contains(StepPhrase.OwnPaper);
        return _rules.Duties[sentence].OfAny([ProcedureScope.Amend]) >= (saysSo ? DutyReader.Plausible : DutyReader.Sure);
    }

    private IEnumerable<RuleSentence> WithItsSection(RuleSentence found)
    {
        var headings = found.Sentence.Clause.Headings.Where(IsOnlyOnAmending).ToList();
        var underThem = _rules.All.Where(other => other.Sentence.Clause.Headings.Intersect(headings).Any());
        return WholeClause.Of(found, _rules).Union(underThem).OrderBy(sentence => sentence.Index);
    }
}
