using Apparat.English;

namespace Apparat.Reviewing.Asking;

/// <summary>Answers from a figure in the closest passages: how much it is, or whether the figure of the question keeps within it.</summary>
internal static class QuantityAnswers
{
    // On the scale of the search, where the closest sentence has 1.
    private const double Closest = 0.85;

    private const string NamesNoSum = "The document seems to be silent on this: it names no sum of money.";

    // "No more than" has "more than" in it, so the order counts.
    private static readonly Cue[] Bounds = [Cue.AtLeast, Cue.AtMost, Cue.Beyond, Cue.Inside, Cue.Ahead];

    /// <summary>"How many days have I to appeal?" Null unless the closest passage has one such number, and no other comes near.</summary>
    public static RuleAnswer? HowMany(Inquiry inquiry, RuleIndex rules)
    {
        // A number of the question may have to be worked into the answer.
        if (
            inquiry is { Kind: InquiryKind.Other, Counts.Count: > 0 }
            || inquiry.Cues.Contains(Cue.AskMore)
            || !inquiry.Asking.Any(stem => stem is "many" or "fewest" or "number")
        )
            return null;
        var (unit, closest) = (inquiry.AskedUnit ?? "", rules.Closest(inquiry, 1).ToList());
        if (PhraseList.Cues.Lists(Cue.OfMoney, unit))
            unit = inquiry.Measures is [] ? StatedQuantity.Money : unit;
        var isOfPeople = unit is "" || PhraseList.Cues.Lists(Cue.People, unit) || NamedPartyReader.IsOne(unit);
        var found = (
            from sentence in rules.Closest(inquiry, SentenceRelevance.Close)
            from measure in sentence.Measures
            where isOfPeople ? measure is { IsCount: true, Value: > 1 } && closest.Contains(sentence) : measure.Unit == unit
            where IsOnSubject(sentence, inquiry, measure) && (inquiry.Topics is not [] || !isOfPeople)
            select (Provision: sentence, Measure: measure)
        ).ToList();
        if (found.DistinctBy(f => f.Measure.Value).ToList() is not [var (source, figure)] || figure.Value % 1 != 0)
            return null;
        var answer = new RuleAnswer($"The figure in {source.Passage.Citation} is {figure}.", Invariant($"{figure.Value:0}"))
        {
            IsByBareNumber = true,
        };
        var isPlain =
            rules.Closest(inquiry, Closest).Contains(source) && !source.Cues.Overlaps([Cue.Unless, Cue.Share]) && !source.HasFormula;
        return isPlain ? answer.RestingOn([source]) : null;
    }

    /// <summary>"I have done six hours. How many more?" Null unless the closest sentence has one figure, and it is the larger.</summary>
    public static RuleAnswer? HowManyMore(Inquiry inquiry, RuleIndex rules)
    {
        if (!inquiry.Cues.Contains(Cue.AskMore) || rules.Closest(inquiry, Closest).ToList() is not [var source])
            return null;
        var had = inquiry.Measures is [{ IsCount: false } measure] ? [measure.Value] : Numbers(inquiry.Stems);
        // "One" in a clause mostly counts nothing, as in "at any one time".
        var figures = inquiry.Measures is [{ IsCount: false, Unit: var unit }]
            ? [.. source.Measures.Where(other => other.Unit == unit).Select(other => other.Value)]
            : Numbers(source.Stems).Where(number => number > 1).Distinct().ToList();
        if (had is not [var done] || figures is not [var figure] || figure <= done || source.HasFormula || source.Cues.Contains(Cue.Share))
            return null;
        var text = Invariant($"{figure - done} more. The figure in {source.Passage.Citation} is {figure}, and yours is {done}.");
        return new RuleAnswer(text, Invariant($"{figure - done}")) { IsByBareNumber = true }.RestingOn([source]);

        static List<decimal> Numbers(string[] stems) =>
            [.. stems.Select(StemTokenizer.Number).OfType<int>().Select(number => (decimal)number)];
    }

    /// <summary>"How much is the fee?" Null unless the document has no sum of money, and no close passage leaves it to somebody.</summary>
    public static RuleAnswer? NoSum(Inquiry inquiry, RuleIndex rules) =>
        inquiry.Cues.Contains(Cue.AskSum)
        && rules.IsWhole
        && !rules.All.Any(p => p.Stems.Any(stem => PhraseList.Cues.Lists(Cue.OfMoney, stem)))
        && !rules
            .Closest(inquiry, SentenceRelevance.Close)
            .Any(p => p.Cues.Contains(Cue.SetsSum) || p.Stems.Any(stem => StemTokenizer.Number(stem) > 1))
            ? new RuleAnswer(NamesNoSum, RuleAnswer.Silent) { IsPlain = true }.RestingOn([])
            : null;

    /// <summary>"Can I spend $400?", "Was nine days in time?"</summary>
    public static RuleAnswer? WithinLimit(Inquiry inquiry, RuleIndex rules)
    {
        if (!inquiry.IsMay && !(inquiry.IsYesOrNo && inquiry.Cues.Contains(Cue.AskEnough)))
            return null;
        var answer = SentenceRuling.Together(
            from sentence in rules.Closest(inquiry, SentenceRelevance.Close)
            from norm in sentence.Norms
            where NamedPartyReader.IsOfOffice(norm.Subject, inquiry.Stems)
            from ruling in On(norm, inquiry, limit => IsOnSubject(sentence, inquiry, limit))
            select ruling
        );
        return answer is null ? null : answer with { IsByBareNumber = true };
    }

    /// <summary>What the limits of a norm say to the figures of a question.</summary>
    public static IEnumerable<SentenceRuling> On(ModalClause norm, Inquiry inquiry, Func<StatedQuantity, bool>? applies = null)
    {
        foreach (var limit in StatedQuantity.In(norm.Stems).Where(applies ?? (_ => true)))
        {
            if (Given(inquiry, limit) is not { } given || Bound(norm, limit) is not var (isFloor, isStrict))
                continue;
            var isKept = given.ComparedWith(limit) is { } order ? (order == 0 ? !isStrict : order > 0 == isFloor) : (bool?)null;
            // An exception can only help somebody who is beyond the limit.
            var isOpen = isKept == false && norm.HasException && limit.At < norm.Main.Length;
            var reason = $"sets {(isFloor ? "a lower" : "an upper")} limit of {limit}, and your figure is {given}";
            yield return new(norm.Source, isOpen ? null : isKept, reason);
        }
    }

    // Somebody who has had three of something and asks for a fourth asks for four.
    private static StatedQuantity? Given(Inquiry inquiry, StatedQuantity limit) =>
        inquiry.Measures.Where(limit.IsLike).ToList() switch
        {
            // Of "7 of our 90 members" only a count knows which number is meant.
            _ when limit.IsCount && inquiry is { Purpose: not null, Counts.Count: > 1 } => null,
            _ when inquiry.Cues.Contains(Cue.AskAgain) && limit.Unit is "term" or "year" => null,
            [var only] when !inquiry.Cues.Contains(Cue.AskAnother) => only,
            [_, { IsOrdinal: true } wanted] => wanted,
            _ => null,
        };

    // "More than 30 days" is a floor for what is allowed, and a ceiling for what is forbidden or needs approval.
    private static (bool IsFloor, bool IsStrict)? Bound(ModalClause norm, StatedQuantity limit)
    {
        var cues = limit.CuesIn(norm.Stems);
        var isBan = norm.Force == Force.Forbids && limit.At < norm.Main.Length;
        var isBarred = isBan || PhraseList.Cues.NamesIn(norm.Stems).Contains(Cue.Approval);
        return Array.Find(Bounds, cues.Contains) switch
        {
            // "$500 or more" says from where on a rule applies, and "at least $5" what must be paid.
            Cue.AtLeast when limit.Unit == StatedQuantity.Money && isBarred => cues.Contains(Cue.Floor) ? null : (false, true),
            Cue.AtLeast when limit.Unit == StatedQuantity.Money => cues.Contains(Cue.Floor) ? (true, false) : null,
            Cue.AtLeast when !isBan => (true, false),
            Cue.AtMost => (false, false),
            Cue.Beyond when isBarred => (false, false),
            Cue.Beyond when norm.Force != Force.States && limit.Unit != StatedQuantity.Money => (true, true),
            // In "if it does not meet within 21 days, a member may call it", the "not" may turn the limit round.
            Cue.Inside when limit.At >= norm.Main.Length && norm.Proviso.Contains("not") => null,
            Cue.Inside => (norm.Force == Force.Forbids, false),
            Cue.Ahead when limit.IsTime && norm.Force != Force.Forbids => (true, false),
            _ => null,
        };
    }

    // The unit alone does not show that a sentence is about the same thing.
    private static bool IsOnSubject(RuleSentence sentence, Inquiry inquiry, StatedQuantity limit) =>
        inquiry.Topics is []
        || inquiry.Ranks?[sentence] > SentenceRelevance.Likely
        || inquiry.Topics.Any(topic => (limit.IsCount || !topic.Contains(limit.Unit)) && topic.Overlaps(sentence.Keys));
}
