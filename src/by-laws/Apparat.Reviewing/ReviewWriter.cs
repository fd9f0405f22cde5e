using System.Collections.Immutable;
using System.Globalization;
using Apparat.English;
using Apparat.Linting;
using Apparat.Linting.Reviews;
using Apparat.Linting.Rules;
using Apparat.Model;
using Apparat.Reviewing.Proofreading;
using Apparat.Rulebooks.Chains;
using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Puts a review together: the concerns with their quotations and caveats, the closing paragraph, and what it all rests on.</summary>
internal static class ReviewWriter
{
    public static ByLawReview Write(ReviewContext rules, Func<Finding, bool> isWanted, IEnumerable<Diagnostic>? alerts = null)
    {
        var slips = rules.Findings.Where(f => f.Rule is ProofreadingRule).ToList();
        var linted = ConcernBuilder.Tell(rules, rules.Findings.Except(slips).Where(isWanted));
        var others = OtherReadingConcerns.Of(rules, isWanted).ToList();
        var further = ConcernBuilder.TellFurther(rules, linted, others.Select(other => other.Told), isWanted);
        var agreement = new ChainAgreement(rules);
        List<(ReviewContext Rules, ConcernWithEvidence Told)> found = [.. further.Concat(linted).Select(told => (rules, told)), .. others];
        var agreeing = from one in found let told = agreement.Of(one.Rules, one.Told) where told is not null select (one.Rules, Told: told);
        var all = ConcernBuilder.WithoutNeedlessQuestions([.. agreeing], one => one.Told);
        var modelPoints = rules.Source.ModelPoints?.Select(agreement.Of).ToImmutableArray();
        var stories = all.Select(t => t.Told)
            .Where(told => told.IsWeakPoint)
            .OrderBy(told => ConcernBuilder.RankOf(told.Findings[0]))
            .Select(told =>
                WithWording(WeakPoint(rules, told), hasOwn: told.Concern.Fix is not null && linted.Exists(one => one.Key == told.Key))
            );
        var proofread = SlipWeakPointWriter.Of(slips.Where(isWanted)).ToList();
        ImmutableArray<WeakPoint> points = [.. stories.Concat(proofread).OrderByDescending(p => p.Severity)];
        ImmutableArray<OpenQuestion> questions =
        [
            .. all.Where(t => t.Told.IsQuestion)
                .OrderBy(t => t.Told.Concern.IsCommon)
                .ThenByDescending(t => t.Told.Concern.Severity)
                .ThenBy(t => ConcernBuilder.RankOf(t.Told.Findings[0]))
                .Select(t => Question(t.Rules, t.Told)),
        ];
        var common = all.Select(t => t.Told).Where(t => t.Concern.IsCommon && !t.IsQuestion).ToList();
        var gaps = common.Select(t =>
            $"{Writing.Capital(t.Concern.Title)} [{t.Findings[0].Rule.Id}].{(t.Concern.Lacks is null && t.Findings[0].Caveat is { } caveat ? $" {caveat}" : "")}"
        );
        var control = ControlBrief.Of(rules.Control);
        var top = TopPoints.Choose(
            all.Where(t => !t.Told.Concern.IsCommon).Select(t => TopPoints.Of(t.Rules, t.Told)).Concat(proofread.Select(TopPoints.Of)),
            rules.Source with
            {
                ModelPoints = modelPoints,
            },
            control
        );
        var chain = rules.Chain is { } read ? WithSavedAnswers(read, rules.Source) : null;
        var canJudge = control is not null || chain is { Ends: not ChainEnd.Unknown } || rules.Scenario.Checks?.IsLittleUnderstood != true;
        return new ByLawReview(
            rules.Source.Sheet?.Title ?? rules.Scenario.Name,
            string.Join(' ', Bearings(rules).Prepend(Summary(points.Length, questions.Length, canJudge))),
            points,
            common.Count == 0 ? "" : $"These rules also have gaps that are common in by-laws. {string.Join(' ', gaps)}",
            [.. Basis(rules)]
        )
        {
            Control = control,
            Chain = chain,
            Opening = $"{chain?.Text}\n{(control is { IsWarning: true } ? control.Opening : "")}".Trim(),
            Seats = canJudge ? rules.Source.Seating : null,
            IsReadByModel = rules.Source.ModelPoints is not null,
            ModelPoints = modelPoints ?? [],
            Top = top,
            CouldJudge = canJudge,
            Sheet = rules.Source.Sheet,
            Day = rules.Source.Sheet is null ? null : rules.Scenario.Calendar.From,
            Questions = questions,
            Alerts =
            [
                .. (alerts ?? DocumentAlerts.Of(rules.Scenario))
                    .Where(alert => chain is null || alert.Code != LintedCharter.NotJudged)
                    .Select(alert => alert.Message),
            ],
            IsLittleUnderstood = chain is not null && rules.Scenario.Checks?.IsLittleUnderstood == true,
            NotUnderstood = [.. rules.Source.Sentences.Where(s => s.IsOpen).Select(rules.Document.Quote)],
            CommonFindings = [.. common.SelectMany(t => t.Findings)],
        };

        WeakPoint WithWording(WeakPoint point, bool hasOwn) =>
            point with
            {
                LacksWording = !hasOwn && rules.TestedFix.For(point.Findings[0].Rule.Id, point.Clauses) is null,
            };
    }

    // The chain says so itself where one of its own links is saved.
    private static ChainAnswer WithSavedAnswers(ChainAnswer chain, ReviewSource source) =>
        source.HasSavedAnswers && !chain.Links.Any(link => link.IsConfirmed)
            ? chain with
            {
                Basis = $"{chain.Basis} The rest of this review also uses the saved answers.".TrimStart(),
            }
            : chain;

    private static string Summary(int points, int questions, bool canJudge) =>
        (points, questions) switch
        {
            (0, _) when !canJudge => "Apparat could not judge these rules.",
            _ when !canJudge => $"Apparat could not judge these rules. It still found {Writing.Count(points, "weak point")}.",
            (0, 0) => "Apparat found no weak point in what it understood. That does not mean there is none.",
            (0, _) => "No weak point is confirmed yet.",
            (1, _) => "Apparat found one weak point. It shows what the rules allow, not what anybody plans.",
            _ => $"Apparat found {points} weak points, the worst first. They show what the rules allow, not what anybody plans.",
        }
        + (
            questions == 0
                ? ""
                : $" It has {Writing.Count(questions, "question")} for you, and {(questions == 1 ? "it" : "each")} may show a weak point."
        );

    private static OpenQuestion Question(ReviewContext rules, ConcernWithEvidence told)
    {
        var (concern, doubts) = (told.Concern, told.Doubts);
        // Where a yes or no is needed anyway, it may as well settle everything. Only the page can take up another reading.
        var premises = told.NeedsVerdict && told.Against is null ? [] : doubts.Select(doubt => doubt.Premise).OfType<Premise>().ToList();
        var odds = new ConcernScorer(rules, told);
        var text = concern.IsCommon
            ? $"Is it true that {concern.Title}?"
            : $"It {(odds.IsCertain ? "is all but certain" : "may be")} that {concern.Title}. {odds.Check}";
        var causes =
            concern.Causes.IsEmpty && concern.Sentences.IsEmpty && concern.Lacks is null
                ? [.. told.Findings[0].Evidence.Where(e => e.Clause is not null).Select(e => e.Name)]
                : concern.Causes;
        var unread = doubts
            .SelectMany(doubt => doubt.Unread ?? [])
            .OrderBy(s => !s.IsOpen)
            .Take(QuotationPicker.Most - 1)
            .Select(rules.Document.Quote);
        return new(
            told.Key,
            concern.Severity,
            text,
            [.. QuotationPicker.For(rules, concern, causes).Union(odds.Quotation is { } shown ? unread.Prepend(shown) : unread)],
            [.. told.Findings.Select(finding => finding with { Severity = concern.Severity, IsQuestion = true })]
        )
        {
            TurnsOn = [.. premises.Select(premise => premise.Fact.Id)],
            Probability = odds.Probability,
            Gravity = odds.Gravity,
            Asked = concern.IsCommon ? null : odds.Asked?.Fact.Id,
        };
    }

    // What a reader should know before any weak point: how the members can remove their board, and what ranks above the document.
    private static IEnumerable<string> Bearings(ReviewContext rules)
    {
        if (
            rules.Members is { } members
            && rules.ElectedBy(members) is { } board
            && rules
                .Charter.JudgedBy(members)
                .OrderBy(e => !rules.IsBinding(e.Provision))
                .FirstOrDefault(e => e.Hold == Hold.Remove && rules.IsWithin(e.Held, board))
                is { } removal
            && rules.Doubts.IsAssured(removal.Provision, board)
        )
        {
            var whom = rules.Charter.SizeOf(board) > 1 ? $"members of {rules.The(board)}" : rules.The(board);
            var conditions =
                rules.IsConditional(removal.Provision) || rules.Rule(removal.Provision).Tails.Any(t => t is not Threshold)
                    ? ", which sets conditions"
                    : "";
            yield return $"{Writing.Capital(rules.The(members))} can remove {whom} with {QuantityWording.Of(rules.Rule(removal.Provision).By(removal.Holder).Majority)} ({rules.Cite(removal.Provision)}{conditions}).";
            if (rules.Scenario.Law?.BySize.Contains(rules.Clause(removal.Provision).Id) == true)
                yield return rules[members].Assumed.Contains("count")
                    ? $"That depends on the number of members, which Apparat assumed to be {rules.Charter.SizeOf(members)}."
                    : $"That is {rules.Winners(removal)}.";
            if (rules.Recognised([removal.Provision]) is { } caveat)
                yield return caveat;
        }
        if (rules.Document.Unread(ByLawTopic.HigherDocument, default) is [_, ..] ranking)
            yield return $"Other documents may rank above these rules ({DocumentIndex.Cite(ranking)}), and Apparat has not seen them.";
    }

    private static WeakPoint WeakPoint(ReviewContext rules, ConcernWithEvidence told) =>
        new()
        {
            Key = told.Key,
            Severity = told.Concern.Severity,
            Title = Writing.Capital(told.Concern.Title),
            Steps = told.Concern.Steps,
            Clauses = [.. QuotationPicker.For(rules, told.Concern, told.Concern.IsQuoted ? told.Concern.Causes : [])],
            Safeguards = told.Concern.Safeguards,
            Advice = told.Concern.Advice,
            Caveats = [.. Caveats(rules, told.Concern).Append(told.Findings[0].Caveat).OfType<string>().Distinct()],
            Findings = told.Findings,
            RestsOn = rules.Doubts.FactsOf(told.Findings[0], told.Concern),
        };

    private static IEnumerable<string> Caveats(ReviewContext rules, Concern concern)
    {
        var leftOut =
            from provision in concern.Causes
            where concern.IsQuoted
            from sentence in rules.Document.SentencesOf(rules.Clause(provision))
            from words in sentence.LeftOut
            group $"“{QuantityWording.Opening(words)}”" by DocumentIndex.Cite(sentence);
        foreach (var words in leftOut)
            yield return $"Apparat did not weigh the words {LintContext.And([.. words.Distinct()])} in {words.Key}.";
        foreach (
            var provision in concern.Causes.Where(p =>
                rules.Rule(p).Condition is not null && rules.Document.SentencesOf(rules.Clause(p)).All(s => s.LeftOut.IsEmpty)
            )
        )
            yield return $"This depends on the condition “{rules.Rule(provision).Condition}” in {rules.Cite(provision)}.";
        if (concern.DependsOn is { } topic && rules.Document.Unread(topic, concern.Body).FindAll(s => s.IsOpen) is [_, ..] open)
            yield return $"Apparat did not understand what is said about {topic.Name} in {DocumentIndex.Cite(open)}.";
        if (concern.Lacks is { } gap && rules.Scenario.Law is { LeftOut.Length: > 0 })
            yield return $"The law may say more about {gap.Name} than Apparat knows.";
        var assumed = concern
            .Counts.Select(rules.Charter.Graph.WhoMeets)
            .Distinct()
            .Where(b => rules.IsAssumed(b, AssumedFacts.Size) && rules.Sure.Turnout(b) is not null)
            .ToList();
        if (assumed.Count > 0)
            yield return $"The numbers assume {LintContext.And([.. assumed.Select(b => Size(rules, b))])}.";
    }

    private static string Size(ReviewContext rules, OrganId body) =>
        rules.AreMembers(body)
            ? $"{Writing.Count(rules.Charter.SizeOf(body), "member")}, of whom {rules.Charter.UsuallyPresent(body)} usually vote"
            : $"{Writing.Count(rules.Charter.SizeOf(body), "seat")} on {rules.The(body)}";

    private static IEnumerable<string> Basis(ReviewContext rules)
    {
        yield return rules.IsDocument
            ? "Sizes, terms and majorities are given only where Apparat is sure, or you have confirmed them."
            : string.Create(CultureInfo.InvariantCulture, $"Dates count from {rules.Scenario.Calendar.From:d MMMM yyyy}.");
        if (rules.Source.Uncited is [_, ..] uncited)
            yield return $"The weak points leave out {Writing.List(uncited)}, which you confirmed without a clause. Add its number after @.";
        if (rules.Source.Sentences.Count(s => s.IsOpen) is > 0 and var open)
            yield return $"Apparat did not understand {Writing.Count(open, "sentence")} that may be about power, so it may have missed weak points or safeguards.";
        if (rules.Source.Sentences.Count(s => !s.IsOpen && !s.LeftOut.IsEmpty) is > 0 and var partly)
            yield return $"Apparat read {Writing.Count(partly, "sentence")} only in part.";
        if (rules.Scenario.Law is not { } law)
        {
            yield return "No law was taken into account. The law or other documents may fill some of these gaps.";
            if (rules.Source.LawReason.Length > 0)
                yield return rules.Source.LawReason;
            yield break;
        }
        yield return $"{(rules.Document.IsWhole ? "Used to fill gaps" : "Used only where it is binding")}: {law.Title}{(law.TextOf.Length > 0 ? $", text of {law.TextOf}" : "")}.";
        if (rules.Source.LawReason.Length > 0)
            yield return rules.Source.LawReason;
        var binding = law.Sections.Where(s => law.Binding.Contains(s.Clause) && rules.Charter.Rules.Any(r => r.Clause.Id == s.Clause));
        if (binding.Select(s => $"section {s.Section}").ToList() is [_, ..] sections)
            yield return $"Applied whatever the rules say: {LintContext.And(sections)}.";
        var displaced = law.Sections.Where(s => rules.Displaced.Any(c => c.Id == s.Clause)).Select(s => $"section {s.Section}").ToList();
        if (displaced.Count > 0 && rules.Document.IsWhole)
            yield return $"Not used, because words that Apparat did not read may say otherwise ({DocumentIndex.Cite(rules.Displaced.SelectMany(rules.Document.Displacing))}): {LintContext.And(displaced)}.";
        if (law.LeftOut.Length > 0)
            yield return $"Not covered: {law.LeftOut}.";
    }
}
