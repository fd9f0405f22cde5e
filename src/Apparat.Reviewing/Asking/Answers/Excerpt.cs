using System.Diagnostics.CodeAnalysis;
using System.Text;
using Apparat.English;

namespace Apparat.Reviewing.Asking;

/// <summary>Exact words of the document: a sentence, with as much of its clause as is quick to read.</summary>
/// <param name="Id">The id of the sentence.</param>
/// <param name="Citation">"clause 4.2".</param>
/// <param name="Quote">The words. " … " stands between paragraphs and where words are left out.</param>
[Experimental(ExperimentalApi.Id)]
public sealed record Excerpt(string Id, string Citation, string Quote)
{
    private const int MostWords = 120;
    private const int Reach = 12;

    /// <summary>"Clause 4.2: “…”".</summary>
    internal string WithCitation => $"{Writing.Capital(Citation)}: “{Quote}”";

    /// <summary>" (clause 4)", or nothing.</summary>
    internal static string Cite(Excerpt[] clauses) =>
        clauses is [] ? "" : $" ({Writing.List(clauses.Select(clause => clause.Citation).Distinct(StringComparer.Ordinal))})";

    /// <summary>The sentence alone, with its lead-in or its items.</summary>
    internal static Excerpt Of(RuleSentence sentence) => new(sentence.Passage.Id, sentence.Passage.Citation, sentence.Passage.Quote);

    /// <summary>The clauses of the given sentences in their order. No sentence is quoted twice.</summary>
    internal static IEnumerable<Excerpt> Of(IEnumerable<RuleSentence> ranked, RuleIndex rules, double[] relevance)
    {
        var quoted = new HashSet<RuleSentence>();
        foreach (var sentence in ranked.Where(p => !quoted.Contains(p)))
        {
            var near = rules.Around(sentence, Reach).Where(p => RuleIndex.AreOneClause(p, sentence)).ToList();
            var leadIn = rules.All.Take(sentence.Index).LastOrDefault(p => p.Sentence.Id == sentence.Sentence.Sentence.LeadIn?.Id);
            List<RuleSentence> taken = leadIn is not null && Words(leadIn) + Words(sentence) < MostWords ? [leadIn, sentence] : [sentence];
            while (near.Where(p => Fits(p, taken)).MaxBy(p => relevance[p.Index] + (p.Index > sentence.Index ? 0.1 : 0)) is { } next)
                taken.Add(next);
            quoted.UnionWith(taken);
            yield return Of(sentence) with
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
