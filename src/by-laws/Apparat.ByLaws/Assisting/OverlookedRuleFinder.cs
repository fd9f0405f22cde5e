namespace Apparat.ByLaws;

/// <summary>Finds the sentences that a count may have left out: one test too few can turn the verdict.</summary>
internal static class OverlookedRuleFinder
{
    private const int Most = 6;

    private static readonly string[] Exceptions = ["unless", "except", "provided", "notwithstanding", "however"];

    public static IEnumerable<RuleSentence> Of(QuotedRuleEvaluation count, RuleIndex rules)
    {
        var used = count.Tests.SelectMany(test => test.Test.Quotation.Sentences).ToHashSet();
        var matters = used.SelectMany(s => s.Subjects.Concat(s.HeadingSubjects)).Where(PhraseList.Subjects.IsMarked).ToHashSet();
        StatedFigure[] all = [.. rules.Requirements, .. rules.Periods];
        var figures = all.ToLookup(figure => figure.Source);
        var shares = used.SelectMany(s => s.Sentence.Tokens)
            .Select(word => word.Count?.Amount)
            .Where(amount => amount?.IsShare == true)
            .ToHashSet();
        var hasVote = count.Tests.Any(test => test.Test is { Period: null, IsQuorum: false });
        return rules
            .All.Where(sentence => !sentence.IsFragment && !used.Contains(sentence))
            .Where(sentence =>
                !count.Tests.Any(test => test.Test.Quotation.Text.Contains(sentence.Sentence.Text, StringComparison.Ordinal))
            )
            .Select(sentence => (Sentence: sentence, Weight: Weigh(sentence)))
            .Where(found => found.Weight > 0)
            .OrderByDescending(found => found.Weight)
            .Take(Most)
            .Select(found => found.Sentence);

        double Weigh(RuleSentence sentence)
        {
            var binds = figures.Contains(sentence) || sentence.Sentence.Tokens.Has(Exceptions);
            var holder = figures[sentence].FirstOrDefault()?.Holder ?? sentence.Holder;
            var agrees = used.Average(one => holder.For(one.Holder));
            var weight =
                (binds && used.Any(one => RuleIndex.AreOneClause(one, sentence)) ? 3 : 0)
                + (binds && matters.Any(matter => sentence.AboutMatter(matter) >= 0.7) ? 2 : 0)
                + (
                    figures[sentence].Any(figure => figure is StatedCount { Purpose: CountPurpose.Quorum })
                    && (hasVote || count.Tests.Any(t => t.Test.IsQuorum))
                        ? (count.LacksQuorum ? 4 : 1)
                        : 0
                )
                + (
                    figures[sentence].Any(figure => figure is StatedLeadTime) && count.Tests.Any(test => test.Test.Period is not null)
                        ? 1
                        : 0
                )
                + (sentence == rules.Service?.Source && count.Tests.Any(test => test.Test.Period is not null) ? 3 : 0)
                + (
                    sentence.Cues.Contains(Cue.Defines)
                    && sentence.Sentence.Tokens.Any(word => word.Count is { } figure && shares.Contains(figure.Amount))
                        ? 6
                        : 0
                )
                + (count.IsTied && sentence.Subjects.Contains(Subject.Tie) ? 4 : 0)
                + (count.Facts.Tally.Proxies > 0 && sentence.Subjects.Contains(Subject.Proxy) ? 2 : 0)
                + (count.Facts.Tally.Abstain > 0 && sentence.Subjects.Contains(Subject.Abstain) ? 3 : 0);
            // A sentence on the other body needs a stronger reason.
            return weight == 0 ? 0 : weight + (4 * Math.Min(agrees, 0.25));
        }
    }
}
