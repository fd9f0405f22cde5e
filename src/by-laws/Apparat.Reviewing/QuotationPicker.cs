using System.Collections.Immutable;
using Apparat.English;
using Apparat.Linting.Reviews;
using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Chooses the sentences that a review quotes.</summary>
internal static class QuotationPicker
{
    public const int Most = 3;

    /// <summary>Each provision, and sentences that add to the first one as far as there is room.</summary>
    public static IEnumerable<QuotedClause> Of(ReviewContext rules, ImmutableArray<string> causes) =>
        Of(rules, causes, provision => rules.Document.SentencesOf(rules.Clause(provision)));

    /// <summary>The same for a concern, with only the sentences that bear on it.</summary>
    public static IEnumerable<QuotedClause> For(ReviewContext rules, Concern concern, ImmutableArray<string> causes) =>
        concern
            .Sentences.Select(rules.Document.Quote)
            .Union(rules.IsDocument ? Of(rules, causes, provision => ToThePoint(rules, concern, provision)) : Of(rules, causes));

    private static IEnumerable<QuotedClause> Of(
        ReviewContext rules,
        ImmutableArray<string> causes,
        Func<string, IEnumerable<CitedSentence>> sentencesOf
    ) =>
        causes
            .SelectMany(
                (provision, index) =>
                    sentencesOf(provision)
                        .Take(index == 0 ? Math.Max(1, Most + 1 - causes.Length) : 1)
                        .Select(rules.Document.Quote)
                        .DefaultIfEmpty(Paraphrase(rules, provision))
            )
            .Distinct();

    // The page may take an answer from another sentence than the rule does. Its sentence wins if the user confirmed it, or if the rule's
    // was read as an election but speaks of none, such as one on the ballot for a prize.
    private static IEnumerable<CitedSentence> ToThePoint(ReviewContext rules, Concern concern, string provision)
    {
        var read = rules.Document.SentencesOf(rules.Clause(provision)).ToList();
        var own = read.Where((s, index) => index == 0 || rules.IsFromRows || ByLawTopic.Hurdles.IsIn(s.Text));
        if (rules.Doubts.SentencesBehind(provision, concern.Body).FirstOrDefault() is not { } answer)
            return own;
        if (read.Contains(answer))
            return own.Prepend(answer).Distinct();
        var isStray = rules.Rule(provision) is Elects && !ByLawTopic.Election.IsIn(rules.WordsOf(provision));
        if (!isStray && !rules.Doubts.IsConfirmed(rules.Doubts.FactBehind(provision, concern.Body)!.Value))
            return own;
        return own.Where(s => !isStray && (s.Number, s.Heading) == (answer.Number, answer.Heading)).Prepend(answer);
    }

    private static QuotedClause Paraphrase(ReviewContext rules, string provision) =>
        new(
            rules.Clause(provision).Id.Text,
            Writing.Capital(rules.Cite(provision)),
            rules.Clause(provision).Gist ?? $"{Writing.Capital(rules.Charter.Said(provision).Text)}.",
            IsVerbatim: false
        )
        {
            Edition = rules.Document.EditionOf(rules.Clause(provision)),
        };
}
