using System.Text;

namespace Apparat.Reviewing.Asking;

/// <summary>Quotes a sentence with as much of its clause as is quick to read.</summary>
internal static class ClauseQuoter
{
    private const int MostWords = 120;

    private const int Reach = 12;

    /// <summary>The clauses of the given sentences in their order. No sentence is quoted twice.</summary>
    public static IEnumerable<Excerpt> Of(IEnumerable<RuleSentence> ranked, RuleIndex rules, double[] relevance)
    {
        var quoted = new HashSet<RuleSentence>();
        foreach (var sentence in ranked.Where(p => !quoted.Contains(p)))
        {
            // Without a number or a heading it is cited by its place, which names no other sentence.
            var reach = sentence.Sentence is { Number: "", Heading: "" } ? 0 : Reach;
            var near = rules.Around(sentence, reach).Where(p => RuleIndex.AreOneClause(p, sentence)).ToList();
            var leadIn = rules.All.Take(sentence.Index).LastOrDefault(p => p.Sentence.Id == sentence.Sentence.Sentence.LeadIn?.Id);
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
