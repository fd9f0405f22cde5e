using Apparat.English;
using Apparat.Model;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Asking;

/// <summary>Answers on quorums, votes and signatures. There is a verdict only if every likely reading gives the same one.</summary>
internal static class CountAnswers
{
    public const string NoQuorumTested = "Apparat has not checked the quorum.";

    /// <summary>Null if the document has no figure that fits.</summary>
    public static RuleAnswer? To(Inquiry inquiry, Purpose purpose, RuleIndex rules) =>
        By(new RuleFinder(rules, inquiry).Requirement(purpose), inquiry, rules);

    /// <summary>The same by given figures.</summary>
    public static RuleAnswer? By(Found<Requirement> found, Inquiry inquiry, RuleIndex rules)
    {
        if (found.Likely is not [{ Purpose: var purpose } best, ..])
            return null;
        var answer = found.Likely.FirstOrDefault(r => r.Amount is null) is { } undefined
            ? new($"{Writing.Capital(undefined.Source.Passage.Citation)} decides this, but Apparat could not work out its figure.")
            : Weigh(inquiry, best, Ways(found.Likely, new(rules, inquiry)));
        // "If there are 100 or fewer members, a quarter", or those who are away "shall not be counted".
        var isConditional =
            best.Source.Cues.Contains("by-size")
            || (inquiry[Counted.Absent] > 0 && rules.Around(best.Source, 2).Any(p => p.Cues.Contains("uncounted")));
        // "A tenth, but not more than 25".
        var hasCeiling = best.Source.Cues.Contains("ceiling") && best.Count?.TakesFewer != true;
        answer = (answer.Verdict, purpose) switch
        {
            (not null, _) when isConditional || (inquiry.Cues.Contains("ask-more") && best.Source.Cues.Contains("certain-people")) =>
                Unchecked(answer, best),
            // Such a number is mostly part of something else, as in "one delegate each of two thirds of the clubs".
            (not null, Purpose.Quorum) when best.Amount is { IsShare: false, Number: 1 or 2 } && !found.IsConfirmed => new(
                $"Apparat read a quorum of only {best.InWords} in {best.Source.Passage.Citation}, and doubts it. Read the clause."
            ),
            (not (null or RuleAnswer.No), Purpose.Quorum) when hasCeiling => Unchecked(answer, best),
            // "400 members, from at least ten branches".
            (RuleAnswer.Yes, Purpose.Request) when best.Source.Cues.Contains("spread") => Unchecked(answer, best),
            // "At two consecutive meetings".
            (RuleAnswer.Yes, Purpose.Vote) when best.Source.Cues.Contains("twice") => Unchecked(answer, best),
            // "Twice the number of the committee, plus one".
            (not null, Purpose.Request) when best.Source.Cues.Contains("formula") => Unchecked(answer, best),
            (RuleAnswer.Yes, Purpose.Vote) => WithQuorum(answer, inquiry, best, rules),
            (RuleAnswer.No, Purpose.Vote) => WithTie(answer with { Caveats = [NoQuorumTested] }, inquiry, rules),
            (RuleAnswer.Yes, Purpose.Quorum) => WithOfficers(answer, inquiry, best.Source, rules),
            _ => answer,
        };
        return (answer with { CountedBy = (best, inquiry) }).RestingOn(
            found.Likely.SelectMany(r => new[] { r.Source, r.Definition }).Concat(answer.Grounds),
            found.IsConfirmed
        );
    }

    // Who gives the numbers for a vote in the room does not ask about the postal ballot that the same sentence allows.
    private static List<VoteSum> Ways(Requirement[] likely, Headcount headcount)
    {
        var all = Array.ConvertAll(likely, headcount.Of);
        var counted = Array.FindAll(all, ways => ways.TrueForAll(way => way.Missing is null));
        var isOneSentence = likely.All(rule => rule.Source == likely[0].Source);
        return [.. (isOneSentence && counted.Length > 0 ? counted : all).SelectMany(ways => ways).Distinct()];
    }

    private static string Demand(Requirement rule) => $"{Writing.Capital(rule.Source.Passage.Citation)} asks for {rule.InWords}";

    private static RuleAnswer Unchecked(RuleAnswer answer, Requirement rule) =>
        answer.Instead($"{Demand(rule)}, but has a condition that Apparat cannot check.");

    private static RuleAnswer Weigh(Inquiry inquiry, Requirement best, List<VoteSum> ways)
    {
        if (ways.Find(way => way.Missing is not null)?.Missing is { } missing)
            return Asks(missing);
        var (least, most) = (ways.Min(way => way.Needed), ways.Max(way => way.Needed));
        var needed = least == most ? $"{least}" : $"{least} to {most}";
        var takes = best.Purpose switch
        {
            Purpose.Quorum => $"The quorum is {needed}",
            Purpose.Request => $"It takes {needed} {(most == 1 ? "signature" : "signatures")}",
            _ => $"It takes {needed} {(most == 1 ? "vote" : "votes")} in favour",
        };
        if (inquiry[Counted.Members] is { } size && least > size && best.Purpose != Purpose.Request)
            return new($"{Demand(best)}. That is more than the {size} that you have, so it may be about another body.");
        var sums = new RuleAnswer("") { Arithmetic = [.. ways.Select((way, index) => index == 0 ? way.Sum : $"Or: {way.Sum}")] };
        if (inquiry.WantsNumber && least == most)
            return sums.Instead($"{takes}.", $"{least}");
        if (inquiry.WantsNumber)
            return sums.Instead($"{takes}, depending on how the rules are read. With {most} you are safe.");
        if (ways[0].Had is null)
            return Asks(Headcount.CountedFor(best.Purpose));
        var had = $"{takes}, and you have {Writing.List(ways.Select(way => $"{way.Had}").Distinct(), "or")}.";
        if (inquiry.Cues.Contains("ask-more"))
            return ways.Select(way => way.Needed - way.Had).Distinct().ToList() is [> 0 and var more]
                ? sums.Instead($"You need {more} more. {had}", $"{more}")
                : sums.Instead(had);
        return ways.Select(way => way.Had >= way.Needed).Distinct().ToList() switch
        {
            [true] => sums.Instead($"Yes, that is enough. {had}", RuleAnswer.Yes),
            [false] => sums.Instead($"No, that is not enough. {had}", RuleAnswer.No),
            _ => sums.Instead($"That depends on how the rules are read. {had}"),
        };

        RuleAnswer Asks(Counted what) => new($"{Demand(best)}. {InquiryWording.AskFor(what, inquiry.Forum)}") { Missing = what };
    }

    // A tie loses, unless the document lets somebody break it.
    private static RuleAnswer WithTie(RuleAnswer answer, Inquiry inquiry, RuleIndex rules) =>
        inquiry[Counted.For] == inquiry[Counted.Against]
        && rules.OnTies(inquiry.Forum).FirstOrDefault(p => !PhraseList.Permissions.NamesIn(p.Stems).Contains("forbids-casting")) is { } tie
            ? answer.Instead($"The vote is tied, which is not enough by itself. See {tie.Passage.Citation} on ties.", null, tie)
            : answer;

    // "Ten members, including at least one officer". Another sentence may also ask for somebody who was away.
    private static RuleAnswer WithOfficers(RuleAnswer answer, Inquiry inquiry, Provision source, RuleIndex rules)
    {
        var away = PhraseList.Cues.Words("is-away", inquiry.Stems).SelectMany(Parties.Officials).ToHashSet();
        var start = PhraseList.Cues.StartOf("certain-people", source.Stems);
        bool AsksFor(Provision p) =>
            p.Cues.Contains("presence") && away.Except([Parties.Board]).Intersect(Parties.Officials(p.Stems)).Any();
        if ((start is null ? Array.Find(rules.All, AsksFor) : source) is not { } clause)
            return answer;
        var (words, condition) = (
            source.Stems[(start ?? source.Stems.Length)..],
            $"{clause.Passage.Citation} also says who must be there."
        );
        var needed = Parties.Officials(words);
        if ((away.Overlaps(needed) && (away.IsSupersetOf(needed) || !words.Contains("or"))) || HasTooFewSeated(inquiry, words))
            return answer.Instead($"No, the number is enough, but {condition}", RuleAnswer.No);
        return
            away.Count > 0
            || Parties.Offices(inquiry.Stems).Count > 0
            || inquiry.Stems.Any(stem => stem is "but" or "except" or "not" or "them" or "whom")
            ? answer.Instead($"The number is enough, but {condition}", null, clause)
            : answer with
            {
                Caveats = [Writing.Capital(condition)],
            };
    }

    // "Fourteen came, but only two were on the committee", where the clause goes on "of whom three must be on the committee".
    private static bool HasTooFewSeated(Inquiry inquiry, string[] condition)
    {
        var told = inquiry.Stems.Where(
            (stem, at) => Stemming.Number(stem) is not null && PhraseList.Cues.NamesAround(inquiry.Stems, at).Contains("seated-present")
        );
        return Parties.In(condition).Contains(Parties.Board)
            && !condition.Any(stem => stem is "not" or "or")
            && !inquiry.Story.Contains("not")
            && condition.Select(Stemming.Number).OfType<int>().Distinct().ToList() is [var needed]
            && told.Select(Stemming.Number).ToList() is [var came]
            && came < needed;
    }

    // Enough votes do not help a meeting that could not decide.
    private static RuleAnswer WithQuorum(RuleAnswer answer, Inquiry inquiry, Requirement rule, RuleIndex rules)
    {
        var quorum =
            inquiry.Matter == "unmet" || inquiry.Forum == Forum.Unknown || inquiry.Cues.Contains("has-quorum")
                ? null
                : To(inquiry with { Kind = InquiryKind.Quorum }, Purpose.Quorum, rules);
        // "If at least 40% take part" is a quorum for this vote alone.
        var isOwn = quorum?.Grounds.Contains(rule.Source) == true;
        var hasSecondFigure =
            rule.Source.Passage.Tokens.Count(token => token.Symbol is Token.Number or Token.Share)
            > (rule.Amount is { Number: 1, OutOf: 1 or 2 } ? 0 : 1);
        if (rule.Source.Cues.Contains("turnout") && hasSecondFigure && !(isOwn && quorum!.Verdict is not null))
            return Unchecked(answer, rule);
        // Without the number present, some may have come and not voted.
        var isPlain = inquiry[Counted.Present] is null
            ? isOwn && inquiry[Counted.Cast] is not null
            : quorum is { Grounds: [var source, ..] } && (quorum.IsConfirmed || isOwn || source.Subjects.Contains(inquiry.Matter ?? ""));
        return quorum?.Verdict switch
        {
            RuleAnswer.No => answer with
            {
                Text = isPlain
                    ? "No, the majority is large enough, but the meeting had no quorum."
                    : "The majority is large enough, but the meeting seems to have had no quorum.",
                Verdict = isPlain ? RuleAnswer.No : null,
                Arithmetic = [.. answer.Arithmetic, .. quorum.Arithmetic.Select(sum => $"Quorum: {sum}")],
                Grounds = quorum.Grounds,
            },
            RuleAnswer.Yes => answer with
            {
                Arithmetic = [.. answer.Arithmetic, $"The quorum is met. {quorum.Arithmetic[0]}"],
                Caveats = ["Apparat has not checked that the vote was properly called."],
            },
            _ => answer with { Caveats = ["Apparat has not checked the quorum, or that the vote was properly called."] },
        };
    }
}
