using System.Text;

namespace Apparat.Reviewing;

/// <summary>Joins sentences into quotations.</summary>
internal static class ClauseQuoter
{
    private const int MostWords = 120;

    private const int Reach = 12;

    /// <summary>The given sentences in their order, each with as much of its clause as is quick to read. No sentence is quoted twice.</summary>
    public static IEnumerable<Excerpt> Of(IEnumerable<RuleSentence> ranked, RuleIndex rules, double[] relevance)
    {
        var quoted = new HashSet<RuleSentence>();
        foreach (var sentence in ranked.Where(p => !quoted.Contains(p)))
        {
            var near = rules.Around(sentence, sentence.HasCitation ? Reach : 0).Where(p => RuleIndex.AreOneClause(p, sentence)).ToList();
            var leadIn = LeadInOf(sentence, rules).FirstOrDefault();
            List<RuleSentence> taken = leadIn is not null && Words(leadIn) + Words(sentence) < MostWords ? [leadIn, sentence] : [sentence];
            while (near.Where(p => Fits(p, taken)).MaxBy(p => relevance[p.Index] + (p.Index > sentence.Index ? 0.1 : 0)) is { } next)
                taken.Add(next);
            quoted.UnionWith(taken);
            yield return sentence.Excerpt with
            {
                Quote = Joined([.. taken.OrderBy(p => p.Index)]),
            };
        }

        bool Fits(RuleSentence next, List<RuleSentence> taken) =>
            !quoted.Contains(next)
            && !taken.Contains(next)
            && taken.Exists(p => Math.Abs(p.Index - next.Index) == 1)
            && taken.Append(next).Sum(p => Words(p) + 1) <= MostWords;
    }

    /// <summary>One quotation for all the sentences with the same citation. An item of a list has the words that lead into it.</summary>
    public static IEnumerable<Excerpt> Together(IReadOnlyCollection<RuleSentence> sentences, RuleIndex rules) =>
        from sentence in sentences.Except(sentences.SelectMany(item => LeadInOf(item, rules)))
        group sentence by sentence.Passage.Citation into same
        select same.First().Excerpt with
        {
            Quote = Joined([.. same.SelectMany(item => LeadInOf(item, rules)).Union(same).OrderBy(p => p.Index)]),
        };

    private static IEnumerable<RuleSentence> LeadInOf(RuleSentence item, RuleIndex rules) =>
        item.Sentence.Sentence.LeadIn is { } leadIn ? rules.Of([item.Excerpt with { Id = leadIn.Id }]) : [];

    private static int Words(RuleSentence sentence) => sentence.Sentence.Text.AsSpan().Count(' ') + 1;

    private static string Joined(List<RuleSentence> sentences)
    {
        var text = new StringBuilder(sentences[0].Sentence.Text);
        foreach (var (before, next) in sentences.Zip(sentences.Skip(1)))
        {
            var follows =
                next.Index == before.Index + 1
                && ReferenceEquals(before.Sentence.Clause, next.Sentence.Clause)
                && next.Sentence.Sentence.LeadIn is null;
            text.Append(follows ? " " : " … ").Append(next.Sentence.Text);
        }
        return text.ToString();
    }
}
