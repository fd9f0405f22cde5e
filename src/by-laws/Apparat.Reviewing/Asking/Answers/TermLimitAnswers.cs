namespace Apparat.Reviewing.Asking;

/// <summary>Answers whether somebody who has served so many terms or years may serve again.</summary>
internal static class TermLimitAnswers
{
    public static RuleAnswer? To(Inquiry inquiry, RuleIndex rules)
    {
        if (!inquiry.IsMay || !inquiry.Cues.Contains(Cue.AskAgain) || inquiry.Cues.Contains(Cue.TimeOff))
            return null;
        var asked = NamedPartyReader.Offices(inquiry.Stems);
        var limits = (
            from sentence in rules.All
            where !sentence.IsOfCommittee && (sentence.Subjects.Contains(Subject.Limit) || sentence.Subjects.Contains(Subject.Term))
            from norm in sentence.Norms
            where NamedPartyReader.IsOfOffice(norm.Main, inquiry.Stems)
            from limit in StatedQuantity.In(norm.Stems).Select(measure => LongestService(measure, norm)).OfType<StatedQuantity>()
            select (Norm: norm, Limit: limit)
        ).ToList();
        if (limits.Count == 0)
            return SentenceRuling.Together(WithoutFigure(inquiry, rules));
        // Where a term is one year, members count years and the document counts terms.
        var isYearly = rules.Page[BoardTerm].Answer.Value.Text == "12";
        // A limit for the very office replaces the general one.
        var own = limits.FindAll(found => asked.Overlaps(NamedPartyReader.Offices(found.Norm.Main)));
        return SentenceRuling.Together((own.Count > 0 ? own : limits).Select(found => On(found.Norm, found.Limit, inquiry, isYearly)));
    }

    // "Nobody may serve three terms in a row" allows two.
    private static StatedQuantity? LongestService(StatedQuantity measure, ModalClause norm) =>
        (measure.Unit, measure.CuesIn(norm.Stems)) switch
        {
            ("term" or "year", var cues) when cues.Contains(Cue.LongestService) => measure,
            ("term", var cues) when cues.Contains(Cue.TooLongService) => cues.Contains(Cue.AfterService)
                ? measure
                : measure with
                {
                    Value = measure.Value - 1,
                },
            _ => null,
        };

    // "Is eligible for re-election" shows only that a second term is allowed. Further terms may have a limit that was not understood.
    private static IEnumerable<SentenceRuling> WithoutFigure(Inquiry inquiry, RuleIndex rules) =>
        from sentence in rules.Closest(inquiry, SentenceRelevance.Close)
        let said = PhraseList.Permissions.NamesIn(sentence.Stems)
        where
            said.Overlaps([PermissionPhrase.AllowsAgain, PermissionPhrase.ForbidsAgain])
            && NamedPartyReader.IsOfOffice(sentence.Stems, inquiry.Stems)
        let isSecond = inquiry.Measures is [] || Wanted(inquiry, "term") <= 2
        let allows = said.Contains(PermissionPhrase.ForbidsAgain) ? false
        : isSecond || said.Contains(PermissionPhrase.AnyNumberOfTerms) ? true
        : (bool?)null
        let hasCondition = sentence.Cues.Overlaps([Cue.Unless, Cue.LeavesOut])
            || sentence.Measures.Any(m => m is { Unit: "term", Value: > 1 })
        select SentenceRuling.Of(sentence, hasCondition ? null : allows);

    private static SentenceRuling? On(ModalClause norm, StatedQuantity limit, Inquiry inquiry, bool isYearly)
    {
        if ((Wanted(inquiry, limit.Unit) ?? (isYearly ? Wanted(inquiry, "year") : null)) is not { } wanted)
            return null;
        // Years that are served and years that are wanted add up only if the term is known, so they can only show that the limit is reached.
        var isOpen =
            wanted <= limit.Value ? limit.Unit == "year" && !isYearly : MayBeExcepted(norm, NamedPartyReader.Offices(inquiry.Stems));
        return new(norm.Source, isOpen ? null : wanted <= limit.Value, $"sets a limit of {limit}");
    }

    // An exception for other offices is none for this one, and a limit "in the same office" none for somebody who changes.
    private static bool MayBeExcepted(ModalClause norm, HashSet<string> asked)
    {
        var isForOthers = NamedPartyReader.Offices(norm.Proviso) is { Count: > 0 } excepted && asked.Count > 0 && !asked.Overlaps(excepted);
        return (norm.HasException && !isForOthers) || (asked.Count > 1 && norm.Stems.Contains("sam"));
    }

    // "A third term?", "Two terms. Again?" and "Two terms. One more term?" all come to three.
    private static decimal? Wanted(Inquiry inquiry, string unit) =>
        inquiry.Measures.Where(measure => measure.Unit == unit).ToList() switch
        {
            [_, { IsOrdinal: true } next] => next.Value,
            [var only] when StatedQuantity.In(inquiry.Asking).Any(measure => measure.IsOrdinal) => only.Value
                + (inquiry.Asking.Contains("after") ? 1 : 0),
            // "Two more" names no unit, so it was not read.
            [_] when inquiry.Asking.Contains("mor") && !inquiry.Asking.Contains("1") => null,
            [var served] => served.Value + 1,
            [var served, var more] when inquiry.Asking.Contains("mor") => served.Value + more.Value,
            _ => null,
        };
}
