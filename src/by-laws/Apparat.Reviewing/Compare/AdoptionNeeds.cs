namespace Apparat.Reviewing;

/// <summary>What it takes to adopt a proposal under the current rules.</summary>
internal sealed class AdoptionNeeds(DocumentRules current, CancellationToken cancel)
{
    private const string NoClause = "Apparat found no clause on amending these rules. Check the document and your law.";

    private readonly List<ProcedureStep> _steps = [.. AmendingSteps.Find(current, cancel).Where(step => step.Due != StepTiming.Reading)];
    private readonly List<TextUnit> _clauses = new AmendingClauses(current, cancel).Find();

    private RuleRow? Majority => _steps.Find(step => step.Kind == StepKind.Vote)?.Rule;

    // A given majority for ordinary motions does not say who amends.
    private bool IsAmenderGiven =>
        GivenRules.HaveOwnReply(current.Page) || Majority is { IsGiven: true, IsInherited: false, Id: RuleIds.Amend };

    /// <summary>The notice and the votes as Apparat reads them, and where further conditions stand. Without an amender, only the clauses.</summary>
    public ImmutableArray<string> AsRead()
    {
        if (!HasAmender())
            return Quoted();
        var steps = _steps.ToLookup(IsNoticeOrVote);
        var further = steps[false].SelectMany(step => step.Clauses).Select(clause => clause.Citation).Distinct().ToList();
        string[] rest = further is [] ? [] : [$"Check for further conditions in {Writing.List(further)}."];
        return [.. steps[true].Select(step => step.Text), .. rest];
    }

    /// <summary>The steps whose rules were given. The clauses on amending follow in their own words, and then those of the other steps.</summary>
    public ImmutableArray<string> ToShow()
    {
        var given = _steps.FindAll(step => IsAmenderGiven && HasAmender() && IsGiven(step));
        if (given is [])
            return Quoted();
        var ofGuessed = _steps.Except(given).SelectMany(step => step.Clauses).Where(sentence => !IsQuoted(sentence));
        return [.. given.Select(step => step.Text), .. Quotations(_ => ""), .. ofGuessed.Select(one => one.WithCitation).Distinct()];
    }

    private static bool IsNoticeOrVote(ProcedureStep step) =>
        step.Kind != StepKind.Other || step.Due == StepTiming.AtTheVote || !step.Periods.IsEmpty || step.Clauses.IsEmpty;

    private bool HasAmender() => _steps.Exists(step => step.Rule is not null || !step.Clauses.IsEmpty);

    private bool IsGiven(ProcedureStep step)
    {
        if (step.Rule is { } rule)
            return rule.IsGiven;
        var exceptions = _steps.Select(one => one.Rule).Where(row => row is { IsGiven: true }).SelectMany(row => row!.Exceptions);
        var isGivenException = exceptions.Any(exception => step.Text.StartsWith(exception.Question, StringComparison.Ordinal));
        var isGivenConsent =
            step.Kind == StepKind.Consent && current.Book.Rows.Any(row => row.IsGiven && row.Id == RuleIds.ConsentTo(RuleIds.Amend));
        return GivenRules.HaveOwnReply(current.Page) || isGivenException || isGivenConsent;
    }

    private ImmutableArray<string> Quoted()
    {
        if (_clauses is [])
            return [current.Source.Document.Unread is [] ? NoClause : "The clause on amending may stand in the part that was not read."];
        if (Majority is not { Sources: [var source, ..] } majority || !IsQuoted(source))
            return [.. Quotations(_ => "")];
        var count = new HeadCount(current, majority, _steps.Find(step => step.Kind == StepKind.Quorum)?.Rule);
        var quorum = count.Quorum.Where(sentence => !IsQuoted(sentence)).Select(sentence => sentence.WithCitation);
        return [.. Quotations(clause => clause.Any(unit => unit.Sentence.Id == source.Id) ? count.Text : ""), .. quorum];
    }

    private bool IsQuoted(Excerpt sentence) => _clauses.Exists(unit => unit.Sentence.Id == sentence.Id);

    private IEnumerable<string> Quotations(Func<IEnumerable<TextUnit>, string> remarkOn) =>
        from unit in _clauses
        group unit by unit.Place into clause
        select $"{clause.Key.Title}: “{string.Join(' ', clause.Select(unit => unit.Text))}” {remarkOn(clause)}".TrimEnd();
}
