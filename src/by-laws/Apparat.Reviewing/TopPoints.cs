using System.Collections.Immutable;
using Apparat.English;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Reviewing.Replies;
using Apparat.Reviewing.Stories;

namespace Apparat.Reviewing;

/// <summary>A point that a review could show, with its chance to be true and its gravity.</summary>
internal sealed record RankedPoint(ReviewPoint Point, double Probability, double Gravity)
{
    /// <summary>Whether it follows from the rules as they were read, with nothing left to check.</summary>
    public bool IsStated { get; init; } = true;
}

/// <summary>Chooses the few points that a review shows, by gravity times probability, and keeps each short.</summary>
internal static class TopPoints
{
    private const int Most = 5;

    /// <summary>With its title, the two sentences of its opening and its closing lines, a review stays within 450 words, unless a model's points need more.</summary>
    private const int MostWords = 360;

    private const int MostSentences = 2;

    private const int WordsOfEffect = 32;
    private const int WordsOfQuotation = 100;
    private const int WordsOfShortQuotation = 30;
    private const int WordsOfStart = 15;

    public static ImmutableArray<ReviewPoint> Choose(IEnumerable<RankedPoint> all, ReviewSource source, ControlBrief? control = null)
    {
        // Of the points on one clause or one power, the gravest stands for all.
        var own = all.Where(one => one.Probability * one.Gravity > 0)
            .OrderByDescending(one => (one.Gravity, one.Probability))
            .DistinctBy(one => one.Point.Clause?.Id ?? one.Point.Key)
            .DistinctBy(one => SuspectedLoopholeStories.FamilyOf(one.Point.Key))
            .OrderByDescending(one => one.Probability * one.Gravity)
            .ToList();
        var points = source.ModelPoints is { } read ? Merge(read, own) : own.Select(one => one.Point);
        var asked = source.Seating is { Question: [_, ..] } seats ? WordsIn(seats.Question) + seats.Clauses.Take(1).Sum(WordsIn) : 0;
        // Apparat's own points take only the places that those of a model leave.
        var places = Most - points.Count(point => point.IsOfModel);
        var kept = points.Where((point, at) => point.IsOfModel || places-- > 0 || at == 0).ToList();
        return Fit(kept, MostWords - asked - (control?.Text.Skip(control.IsWarning ? 1 : 0).Sum(WordsIn) ?? 0));
    }

    // One more point is worth more than a whole or a second quotation, so those get only the room that is left.
    private static ImmutableArray<ReviewPoint> Fit(List<ReviewPoint> points, int room)
    {
        var (shown, isFull) = (new List<(ReviewPoint Whole, ReviewPoint Brief)>(), false);
        room -= points.Where(point => point.IsOfModel).Select(Briefest).Sum(WordsIn);
        foreach (var point in points)
        {
            var words = point.IsOfModel ? 0 : WordsIn(point);
            isFull |= shown.Count > 0 && words > room;
            if (isFull && !point.IsOfModel)
                continue;
            shown.Add((point, Briefest(point)));
            room -= words;
        }
        for (var quotations = 1; quotations <= MostSentences; quotations++)
        {
            foreach (var (at, (whole, brief)) in shown.Index().ToList())
            {
                var longer = whole with { Clauses = [.. whole.Clauses.Take(quotations)] };
                if (WordsIn(longer) - WordsIn(brief) is var more && more <= room)
                    (shown[at], room) = ((whole, longer), room - more);
            }
        }
        return [.. shown.Select(one => one.Brief)];
    }

    // A model's point is never hidden to save words. Its quotation gives way.
    private static ReviewPoint Briefest(ReviewPoint point) =>
        point.IsOfModel ? point with { Clause = Shorten(point.Clause, point.Effect, WordsOfShortQuotation) } : point;

    /// <summary>A language model's weak point, with whole sentences. It is no finding, so it fails no check.</summary>
    public static ReviewPoint Of(ReplyWeakPoint point, int index) =>
        new()
        {
            Key = $"model:{index + 1}",
            Rule = "",
            Severity = Severity.Note,
            IsOfModel = true,
            Statement = Writing.Capital(point.Danger),
            Effect = Writing.Capital(point.How),
            Clauses = [.. point.Sources.Take(MostSentences).Select(sentence => sentence.AsQuoted)],
            Fix = Writing.Capital(point.Fix),
        };

    // The model outranks the built-in reader's guesses. What Apparat states from the same sentence joins the model's point, and brings its motion.
    private static IEnumerable<ReviewPoint> Merge(ImmutableArray<ReviewPoint> read, List<RankedPoint> own)
    {
        var (stated, merged) = (own.FindAll(one => one.IsStated), new List<(ReviewPoint Point, bool IsWorst)>());
        foreach (var point in read)
        {
            var same = stated.Find(one => point.Clauses.Any(clause => clause.Id == one.Point.Clause?.Id));
            merged.Add((same is null ? point : Join(point, same.Point), same?.Gravity >= Concern.OfWorst));
            stated.RemoveAll(one => ReferenceEquals(one, same));
        }
        merged.AddRange(stated.Select(one => (one.Point, one.Gravity >= Concern.OfWorst)));
        return merged.OrderByDescending(one => one.IsWorst).Select(one => one.Point);
    }

    private static ReviewPoint Join(ReviewPoint read, ReviewPoint own) =>
        read with
        {
            Key = own.Key,
            Rule = own.Rule,
            Severity = own.Severity,
            Effect = $"{read.Effect} Apparat finds: {own.Statement}.",
            Steps = own.Steps,
        };

    public static RankedPoint Of(ReviewContext rules, ConcernWithEvidence told)
    {
        var (concern, odds) = (told.Concern, new ConcernScorer(rules, told));
        var point = new ReviewPoint
        {
            Key = told.Key,
            Rule = told.Findings[0].Rule.Id,
            Severity = concern.Severity,
            Statement = Writing.Capital(concern.Title),
            Effect = Writing.Capital($"{concern.Effect?.TrimEnd() ?? EffectOf(concern.Steps)} {told.Findings[0].Caveat}".TrimEnd()),
            Clause = Shorten(odds.Quotation, concern.Title),
            Fix = FirstSentence(concern.Advice),
            Check = odds.IsCertain ? "" : odds.Check,
            Steps = concern.Steps,
        };
        return new(point, odds.MayBeShown ? odds.Probability : 0, odds.Gravity) { IsStated = !told.IsQuestion };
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
                Clause = Shorten(slip.Clauses.FirstOrDefault(), slip.Steps[0].Text),
                Fix = FirstSentence(slip.Advice),
                Steps = slip.Steps,
            },
            Probability: 1,
            ConcernScorer.GravityOf(slip.Severity)
        );

    /// <summary>Of a long clause, its start and the stretch that has most words of the statement about it.</summary>
    public static QuotedClause? Shorten(QuotedClause? clause, string statement, int most = WordsOfQuotation)
    {
        if (clause?.Text.Split(' ') is not { } words || words.Length <= most)
            return clause;
        var length = most - WordsOfStart;
        var stems = Array.ConvertAll(words, word => Stemmer.Stem(word.Trim(',', '.', ';', ':').ToLowerInvariant()));
        var wanted = ParsedText
            .Of(statement)
            .Words.Where(word => word.Length > 3)
            .Select(Stemmer.Stem)
            .Except(stems[..WordsOfStart])
            .ToList();
        var best = Enumerable
            .Range(WordsOfStart, words.Length - most + 1)
            .GroupBy(at => wanted.Intersect(stems[at..(at + length)]).Count())
            .MaxBy(equal => equal.Key)!;
        var from = best.First() == WordsOfStart ? WordsOfStart : best.Take(WordsOfStart).Last();
        var text =
            $"{string.Join(' ', words[..WordsOfStart])}{(from > WordsOfStart ? " …" : "")} {string.Join(' ', words[from..(from + length)])}";
        return clause with { Text = (from + length < words.Length ? $"{text} …" : text).Replace("… …", "…", StringComparison.Ordinal) };
    }

    private static string EffectOf(ImmutableArray<StoryStep> steps)
    {
        var words = 0;
        return string.Join(
            ' ',
            steps.Select(step => step.Text).TakeWhile((text, at) => (words += WordsIn(text)) <= WordsOfEffect || at == 0)
        );
    }

    private static string FirstSentence(string text) =>
        text.IndexOf(". ", StringComparison.Ordinal) is > 0 and var end ? text[..(end + 1)] : text;

    private static int WordsIn(ReviewPoint point) =>
        new[] { point.Statement, point.Certainty, point.Effect, point.Check, point.Fix }.Sum(WordsIn) + point.Clauses.Sum(WordsIn);

    private static int WordsIn(QuotedClause clause) => WordsIn(clause.Citation) + WordsIn(clause.Text);

    private static int WordsIn(string text) => text.AsSpan().Count(' ') + 1;
}
