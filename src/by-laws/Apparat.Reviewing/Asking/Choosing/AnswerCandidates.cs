using Apparat.ByLaws.Questions.Model;
using Apparat.Numerics;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Asking;

/// <summary>The answers that a question could have, each worked out by plain code and listed with what speaks for it.</summary>
internal sealed class AnswerCandidates(Inquiry inquiry, RuleIndex rules)
{
    // A verdict needs this probability. Just below it, one in four is wrong in cross-validation.
    private const double Sure = 0.75;

    // A count is checked again, and a rule that was passed over mostly asks for more, so it seldom turns a no.
    private const double SureIfCounted = 0.6;

    // Less is enough for what the user has confirmed, and for a plain answer.
    private const double SureIfPlain = 0.4;

    private const double Unlikely = 0.01;
    private const int MostFigures = 12;
    private const string NothingClose = "The document seems to be silent on this, unless it uses other words than yours.";

    private readonly SentenceRelevance _ranks = inquiry.Ranks!;
    private readonly HashSet<string>[] _topics = inquiry.Topics;
    private readonly HashSet<string> _keys = PassageSearch.KeysIn(inquiry.Stems);
    private readonly RuleAnswer _plain = HeuristicAnswers.To(inquiry, rules);

    // A sentence that stands out shows that the question is about something else than was thought, unless it is the page's own question.
    private bool MayBeOnAnotherRule => _ranks.Sentences.Any(p => p >= Sure) && !IsOnForcingMeeting;

    private bool IsOnForcingMeeting =>
        inquiry is { Kind: InquiryKind.Signatures, Forum: Forum.Members, Matter: null } && !inquiry.Subjects.Contains(Subject.Board);

    // Where the page is sure that members cannot force a meeting, every figure is for something else.
    private bool IsSurelyNoRequest =>
        IsOnForcingMeeting
        && inquiry.WantsNumber
        && rules.Page[MembersCallMeeting] is { Certainty: Certainty.Sure, Answer.Value.IsSilent: true };

    private bool HasGivenSteps =>
        !_plain.Steps.IsEmpty
        && (rules.Book.IsReadByModel || _plain.Steps.Any(step => step is { Kind: StepKind.Vote, Rule.IsGiven: true }));

    private string Form =>
        inquiry switch
        {
            { WantsNumber: true } => "number",
            { IsMay: true } => "may",
            { IsYesOrNo: false } => "open",
            _ when inquiry.Cues.Contains(Cue.AskMust) => Cue.AskMust.Name,
            _ when inquiry.Cues.Contains(Cue.AskEnough) => Cue.AskEnough.Name,
            _ => "is",
        };

    /// <summary>The likeliest verdict if it is likely enough, and otherwise an answer without one.</summary>
    public static RuleAnswer Conclude(List<ModelCandidate<RuleAnswer>> choices, double[] probabilities) =>
        choices
            .Zip(probabilities, (choice, probability) => (Answer: choice.Value, Probability: probability))
            .Where(one => one.Answer.Verdict is not null)
            .GroupBy(one => one.Answer.Verdict)
            .Select(same =>
                (same.MaxBy(one => (one.Answer.IsGiven, one.Probability)).Answer, Probability: same.Sum(one => one.Probability))
            )
            .Where(one =>
                one.Probability
                >= (
                    one.Answer switch
                    {
                        { IsGiven: true } or { IsPlain: true } => SureIfPlain,
                        { Verdict: not RuleAnswer.Yes, CountedBy.Asked.Purpose: not null } => SureIfCounted,
                        _ => Sure,
                    }
                )
            )
            .Select(one => one.Answer)
            .FirstOrDefault()
        ?? WithoutVerdict(choices, probabilities);

    public List<ModelCandidate<RuleAnswer>> Choices()
    {
        // No other sentence competes with a rule that was confirmed for this very matter.
        if (_plain.CountedBy?.Rule.IsGivenFor(inquiry) == true || HasGivenSteps)
            return [new(_plain)];
        // What is confirmed or ordinary needs no weighing, unless a likely sentence is on the very case.
        if (_plain.Verdict == RuleAnswer.Silent && (_plain.IsPlain || IsSurelyNoRequest || (_plain.IsGiven && !MayBeOnAnotherRule)))
            return [new(_plain)];
        if (
            _plain is { CountedBy.Rule: var rule }
            && (_plain.IsGiven || IsOrdinaryVote(rule))
            && !rules.All.Any(p => _ranks[p] > SentenceRelevance.Likely && RuleScopeChecker.NamesCase(p, inquiry, rule, rules))
        )
            return [new(_plain)];
        List<ModelCandidate<RuleAnswer>> all = [Open(), .. Silence()];
        if (inquiry.Kind == InquiryKind.Steps)
            return all;
        if (_plain.Verdict is not (null or RuleAnswer.Silent) && inquiry.NeedsFigure)
            all.Add(Proposal(_plain, $"plain {inquiry.Kind}", new Features().Add($"grounds {Math.Min(3, _plain.Grounds.Length)}")));
        if (!rules.Book.IsReadByModel)
            all.AddRange(
                inquiry.Rivals.Prepend(inquiry).Concat(FurtherReadings()).Where(reading => reading.NeedsFigure).SelectMany(ByFigures)
            );
        foreach (var (kind, answer) in HeuristicAnswers.OnOtherSubjects(inquiry, rules).Where(one => one.Answer.Verdict is not null))
            all.Add(
                Proposal(
                    HeuristicAnswers.Checked(answer, inquiry),
                    kind,
                    new Features().Add($"{kind} {inquiry.Kind}").Add($"{kind} {answer.Reason}", 3)
                )
            );
        return all;
    }

    // The question names no matter, and the clause says that it is for all business.
    private bool IsOrdinaryVote(RuleRow rule) =>
        inquiry is { Kind: InquiryKind.Vote, Matter: null, IsPlain: true }
        && rules.Of(rule) is [var source]
        && source.Cues.Contains(Cue.AnyBusiness);

    // The first choice has the listed rule. A count by a likelier clause tells the user more.
    private static RuleAnswer WithoutVerdict(List<ModelCandidate<RuleAnswer>> choices, double[] probabilities) =>
        choices
            .Zip(probabilities)
            .Skip(1)
            .Where(one => one.Second > SentenceRelevance.Likely && one.First.Value.CountedBy is not null)
            .OrderByDescending(one => one.Second)
            .Select(one => Hedge(one.First.Value))
            .FirstOrDefault(choices[0].Value);

    private static RuleAnswer Hedge(RuleAnswer answer) =>
        answer is { Verdict: not null, Grounds: [var source, ..] }
            ? answer.Reserved($"Apparat is not sure that {source.Passage.Citation} decides this. If it does:")
            : answer;

    private static double Odds(double probability) => StableMath.Log((probability + Unlikely) / (1 - probability + Unlikely)) / 2;

    private static string Sort(RuleAnswer answer) =>
        answer.Verdict switch
        {
            null => "open",
            [>= '0' and <= '9', ..] => "number",
            var word => word,
        };

    private ModelCandidate<RuleAnswer> Open()
    {
        var answer = _plain is { Verdict: null } or { Grounds: [_, ..], Verdict: not RuleAnswer.Silent }
            ? Hedge(_plain)
            : HeuristicAnswers.None(inquiry, rules);
        var signs = new Features()
            .Add("open")
            .Add($"open {inquiry.Kind} {Sort(_plain)} {_plain.Grounds.IsEmpty}")
            .Add($"open {Form}")
            .Add($"open missing {_plain.Missing is not null}")
            .Add($"open counts {inquiry.Kind} {Math.Min(inquiry.Counts.Count, 4)}")
            .Add("open best", _ranks.Sentences.DefaultIfEmpty().Max())
            .AddBag($"open {inquiry.Kind}", inquiry.Stems, 1);
        return new(answer, signs);
    }

    // Without a plain reason for it, the document must at least lack a word that is asked about.
    private IEnumerable<ModelCandidate<RuleAnswer>> Silence()
    {
        var plain = HeuristicAnswers.Silence(inquiry, rules);
        if (!rules.IsWhole || (plain is null && Inquiry.TopicsIn(inquiry.Asking).All(word => word.All(rules.Search.Has))))
            yield break;
        var signs = new Features()
            .Add("silent")
            .Add("silent odds", Odds(_ranks.Silence))
            .Add("silent chance", 2 * _ranks.Silence)
            .Add($"silent {Sort(_plain)} {plain is null}");
        yield return new(plain ?? new RuleAnswer(NothingClose, RuleAnswer.Silent).RestingOn([]), signs);
    }

    // A likely sentence may show that the numbers are meant for another kind of count.
    private IEnumerable<Inquiry> FurtherReadings() =>
        from purpose in rules
            .Requirements.Where(rule => _ranks[rule.Source] > SentenceRelevance.Likely && !HasFigureFor(inquiry, rule.Source))
            .Select(rule => rule.Purpose)
            .Distinct()
        where
            !inquiry.Counts.IsEmpty
            && (purpose == CountPurpose.Vote || inquiry[Counted.Against] is null)
            && inquiry.Rivals.Prepend(inquiry).All(reading => reading.Purpose != purpose)
        let kind = Inquiry.KindOf(purpose)
        select inquiry with
        {
            Kind = kind,
            Matter = DecisionSubjects.Of(inquiry, kind),
        };

    // If not, what one of its figures is for may have been misread.
    private bool HasFigureFor(Inquiry reading, RuleSentence sentence) =>
        Array.Exists(rules.Requirements, rule => rule.Source == sentence && rule.Purpose == reading.Purpose);

    // One answer for the row of each figure, as if it were the only one. What is confirmed, or asked just as the page asks it, leaves no room for others.
    private IEnumerable<ModelCandidate<RuleAnswer>> ByFigures(Inquiry reading)
    {
        var (listed, fit) = (HeuristicAnswers.FindRule(reading, rules), new FigureFit(rules, reading));
        var (fact, meeting) = (reading.FactOn(rules.Page, reading.Purpose), rules.Decisions(reading));
        StatedFigure[] likely = [.. rules.FiguresOf(listed)];
        IEnumerable<StatedFigure> stated = reading.Purpose is null ? rules.Periods : rules.Requirements;
        var others = stated
            .Where(other => !listed.IsGiven || RuleScopeChecker.NamesCase(other.Source, reading, listed, rules))
            .Where(other => !IsCrowdedOut(other) && _ranks[other.Source] > Unlikely)
            .Where(other => other is not StatedCount rule || rule.Purpose == reading.Purpose || !HasFigureFor(reading, rule.Source));
        // Where no number of members can force a meeting, its quorum is the closest figure, and no answer.
        var figures = likely
            .Union(others)
            .Where(figure => !(IsOnForcingMeeting && inquiry.WantsNumber && figure is StatedCount { Purpose: CountPurpose.Quorum }))
            .Where(figure =>
                !figure.Source.Excepted.Contains(reading.Matter)
                || likely.Contains(figure)
                || stated.Count(other => other.Source == figure.Source) > 1
            )
            .Take(MostFigures)
            .ToList();
        var special = figures.FindAll(figure => RuleScopeChecker.NamesCase(figure.Source, reading, listed, rules));
        foreach (var figure in figures)
        {
            var row =
                likely.Contains(figure) && listed.Times.Length < 2 ? listed : DecisionPicker.RowOf(figure, listed.Part, reading, meeting);
            if (row is null || new PlannerAnswers(reading, rules).Propose(row) is not { } answer)
                continue;
            var isCited = fact?.Answer.Passages.Any(passage => passage.Id == figure.Source.Passage.Id) == true;
            var beside = figures
                .Where(other => other != figure && other.Source == figure.Source)
                .SelectMany(other => other.Nearby)
                .ToList();
            var signs = new Features()
                .Add(reading == inquiry ? "same" : $"other {inquiry.Rivals.Contains(reading)} {inquiry.Kind} {reading.Kind}")
                .Add($"likely {Math.Min(2, Array.IndexOf(likely, figure))} {likely.Length == 1}")
                .Add("matter", Math.Max(-2, fit.OfMatter(figure) / 3))
                .Add("body", Math.Clamp(fit.OfBody(figure) / 2, -2, 2))
                .Add($"case {reading.Kind} {likely.Contains(figure)} {special.Contains(figure)} {special.Count > 0} {likely.Length > 0}")
                .Add("occasion", fit.OfOccasion(figure.Source) / 2)
                .Add($"page {isCited} {isCited && figure.AsAnswer == fact!.Answer.Value} {fact?.Certainty is Certainty.PleaseCheck}")
                .Add("near", Math.Min(2, _keys.Intersect(figure.Nearby).Except(beside).Count()))
                .Add("near another", Math.Min(2, _keys.Intersect(beside).Except(figure.Nearby).Count()));
            if (figure is StatedCount own)
            {
                signs.Add($"purpose {reading.Kind} {own.Purpose}").Add($"share {reading.Kind} {own.Amount?.IsShare}");
                signs.AddBag($"figure {reading.Kind}", own.Cues.Select(cue => cue.Name).Concat(own.NamesPeople ? ["names-people"] : []), 1);
            }
            var understood = HeuristicAnswers.Checked(answer, reading) with { Understood = InquiryWording.Of(reading, rules) };
            yield return Proposal(understood, $"figure {reading.Kind}", signs);
        }

        bool IsCrowdedOut(StatedFigure other) =>
            likely is [StatedCount first, ..] && (other.IsReadingOf(first) || (reading.IsPlain && fact?.Answer.Count is not null));
    }

    // The signs that all answers with a clause have.
    private ModelCandidate<RuleAnswer> Proposal(RuleAnswer answer, string origin, Features signs)
    {
        var (sort, first, all) = (Sort(answer), answer.Grounds.Take(1).Sum(p => _ranks[p]), answer.Grounds.Sum(p => _ranks[p]));
        signs
            .Add(origin)
            .Add($"{origin} {sort}")
            .Add($"{origin} {(_plain.Verdict is null ? "alone" : _plain.Verdict == answer.Verdict)}")
            .Add($"{Form} {sort}")
            .Add("odds", Odds(first))
            .Add("chance", 2 * first)
            .Add($"{origin} odds", Odds(first) / 2)
            .Add($"{origin} all", all)
            .Add("rival", 2 * rules.All.Except(answer.Grounds).Select(p => _ranks[p]).DefaultIfEmpty().Max())
            .Add("silence", 2 * _ranks.Silence);
        foreach (var source in answer.Grounds.Take(1))
        {
            var elsewhere = _topics.Count(topic => !topic.Overlaps(source.Keys) && topic.Any(rules.Search.Has));
            signs.Add($"{origin} elsewhere {Math.Min(elsewhere, 3)}").AddBag($"cues {sort}", source.Cues.Select(cue => cue.Name), 1);
            signs.Add($"length {sort}", Math.Min(3, source.Stems.Length / 40.0));
        }
        if (answer.Verdict is not null)
        {
            signs.Add($"weak {inquiry.Kind}", 1 - Math.Sqrt(all)).Add($"forum {inquiry.Kind}", inquiry.SureOfForum - 0.8);
            signs.AddBag($"asks {inquiry.Kind}", inquiry.Cues.Select(cue => cue.Name), 1);
        }
        return new(answer, signs);
    }
}
