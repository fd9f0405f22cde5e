using Apparat.English;
using Apparat.Linting;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Reviewing.Stories;

namespace Apparat.Reviewing;

/// <summary>A point that a review could show, with its chance to be true and its gravity.</summary>
internal sealed record RankedPoint(ReviewPoint Point, double Probability, double Gravity);

/// <summary>Chooses the few points that a review shows, by gravity times probability, and keeps each short.</summary>
internal static class TopPoints
{
    private const int Most = 5;

    /// <summary>A point that is less likely than this is not shown, however grave it would be.</summary>
    private const double Likely = 0.65;

    /// <summary>From this probability on, a loophole needs no check.</summary>
    private const double Certain = 0.95;

    private const double LeastWeight = 0.08;

    /// <summary>With the opening and the closing lines, a review stays under 600 words.</summary>
    private const int MostWords = 460;

    private const int WordsOfEffect = 32;
    private const int WordsOfQuotation = 55;

    public static ImmutableArray<ReviewPoint> Choose(IEnumerable<RankedPoint> all)
    {
        var worthShowing = all.Where(one => one.Probability >= Likely && one.Probability * one.Gravity >= LeastWeight).ToList();
        var proven = worthShowing.Where(one => one.Point.IsCertain).Select(one => one.Point.Clause?.Id).OfType<string>().ToHashSet();
        var words = 0;
        return
        [
            .. worthShowing
                .Where(one => one.Point.IsCertain || !proven.Contains(one.Point.Clause?.Id ?? ""))
                .OrderByDescending(one => one.Probability * one.Gravity)
                .Select(one => one.Point)
                .DistinctBy(point => point.Clause?.Id ?? point.Key)
                .DistinctBy(point => LoopholeStories.Behind(point.Key).Select(LoopholeStories.KeyOf).LastOrDefault(point.Key))
                .Take(Most)
                .TakeWhile(point => (words += WordsIn(point)) <= MostWords),
        ];
    }

    public static RankedPoint Of(ReviewContext rules, ToldConcern told)
    {
        var (concern, odds) = (told.Concern, new Odds(rules, told));
        var point = new ReviewPoint
        {
            Key = told.Key,
            Rule = told.Findings[0].Rule.Id,
            Severity = concern.Severity,
            Statement = Writing.Capital(concern.Title),
            Effect = Writing.Capital($"{concern.Effect?.TrimEnd() ?? EffectOf(concern.Steps)} {told.Findings[0].Caveat}".TrimEnd()),
            Clause = Shortened(odds.Quotation),
            Fix = FirstSentence(concern.Advice),
            Check = !told.IsQuestion || (odds.IsLoophole && odds.Probability >= Certain) ? "" : CheckOf(told, odds.Weakest!),
            Steps = concern.Steps,
        };
        return new(point, odds.Probability, odds.Gravity);
    }

    /// <summary>A slip that proofreading found is certain.</summary>
    public static RankedPoint Of(WeakPoint slip) =>
        new(
            new()
            {
                Key = slip.Key,
                Rule = slip.Findings[0].Rule.Id,
                Severity = slip.Severity,
                Statement = slip.Title,
                Effect = slip.Steps[0].Text,
                Clause = Shortened(slip.Clauses.FirstOrDefault()),
                Fix = FirstSentence(slip.Advice),
                Steps = slip.Steps,
            },
            Probability: 1,
            Odds.GravityOf(slip.Severity)
        );

    /// <summary>The one question on which a concern turns, with the words that may refute it.</summary>
    public static string CheckOf(ToldConcern told, Doubt weakest)
    {
        var question = weakest.Premise?.Question ?? told.Concern.Question ?? "Do its clauses mean that?";
        return weakest.Unread?.MinBy(sentence => !sentence.IsOpen) is { } words
            ? $"Given {DocumentIndex.Cite(words)}, {char.ToLowerInvariant(question[0])}{question[1..]}"
            : question;
    }

    private static string EffectOf(ImmutableArray<StoryStep> steps)
    {
        var words = 0;
        return string.Join(
            ' ',
            steps.Select(step => step.Text).TakeWhile((text, at) => (words += WordsIn(text)) <= WordsOfEffect || at == 0)
        );
    }

    private static QuotedClause? Shortened(QuotedClause? clause) =>
        clause?.Text.Split(' ') is { Length: > WordsOfQuotation } words
            ? clause with
            {
                Text = $"{string.Join(' ', words[..WordsOfQuotation]).TrimEnd(' ', '…')} …",
            }
            : clause;

    private static string FirstSentence(string text) =>
        text.IndexOf(". ", StringComparison.Ordinal) is > 0 and var end ? text[..(end + 1)] : text;

    private static int WordsIn(ReviewPoint point) =>
        new[] { point.Statement, point.Effect, point.Clause?.Citation, point.Clause?.Text, point.Check, point.Fix }
            .OfType<string>()
            .Sum(WordsIn);

    private static int WordsIn(string text) => text.AsSpan().Count(' ') + 1;
}
