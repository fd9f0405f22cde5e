using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Reviewing;

/// <summary>A review for scripts and pages.</summary>
public static class ReviewJson
{
    /// <summary>The whole review.</summary>
    public static JsonObject Of(ByLawReview review)
    {
        ArgumentNullException.ThrowIfNull(review);
        return new JsonObject
        {
            ["title"] = review.Title,
            ["chain"] = ControlJson.Of(review.Chain),
            ["years"] = ControlJson.Of(review.Chain?.Years),
            ["alerts"] = Texts(review.Alerts),
            ["summary"] = review.Summary,
            ["opening"] = review.Opening,
            ["seats"] = review.Seats is { } seats ? Of(seats) : null,
            ["control"] = review.Control is { } control ? ControlJson.Of(control.Answer with { Chain = review.Chain }) : null,
            ["read_by_model"] = review.IsReadByModel,
            ["model_points"] = JsonFindings.Array(review.ModelPoints, Of),
            ["top"] = JsonFindings.Array(review.Gravest, Of),
            ["shown"] = JsonFindings.Array(review.Top, Of),
            ["weak_points"] = JsonFindings.Array(review.WeakPoints, Of),
            ["opening_motions"] = JsonFindings.Array(review.WarningsOfOpening.Select(point => point.Motion).OfType<DraftMotion>(), Of),
            ["could_judge"] = review.CouldJudge,
            ["questions"] = JsonFindings.Array(review.Questions, Of),
            ["common_gaps"] = review.CommonGaps,
            ["basis"] = Texts(review.Basis),
            ["notice"] = ByLawReview.NoLegalAdvice,
        };
    }

    /// <summary>One motion.</summary>
    public static JsonObject Of(DraftMotion motion)
    {
        ArgumentNullException.ThrowIfNull(motion);
        return new JsonObject
        {
            ["wording"] = motion.Wording,
            ["clauses"] = JsonFindings.Array(motion.Clauses, c => new JsonObject
            {
                ["citation"] = c.Citation,
                ["before"] = c.Before,
                ["after"] = c.After,
            }),
            ["changes"] = Texts(motion.Changes),
            ["can_pass"] = motion.CanPass,
            ["needs"] = motion.Needs,
            ["steps"] = JsonFindings.Array(motion.Steps, step => new JsonObject { ["text"] = step.Text, ["quotes"] = Texts(step.Quotes) }),
            ["blockers"] = motion.Blockers,
            ["side_effects"] = motion.SideEffects,
            ["routes"] = motion.Routes,
            ["keep_or_strike"] = JsonFindings.Array(
                motion.Draft is { } draft ? [.. draft.Conflicts, .. draft.Others] : ImmutableArray<ListedSentence>.Empty,
                sentence => new JsonObject
                {
                    ["citation"] = sentence.Place,
                    ["text"] = sentence.Text,
                    ["hint"] = sentence.Hint,
                }
            ),
        };
    }

    internal static JsonObject Of(BoardSeating seats) =>
        new()
        {
            ["body"] = seats.Body,
            ["text"] = seats.Text,
            ["words"] = seats.Words,
            ["status"] = seats.Certainty,
            ["shares"] = JsonFindings.Array(seats.Shares, share => new JsonObject { ["by"] = share.Filler, ["seats"] = share.Seats }),
            ["question"] = seats.Question,
            ["clauses"] = JsonFindings.Array(seats.Clauses, Of),
        };

    private static JsonObject Of(ReviewPoint point) =>
        new()
        {
            ["key"] = point.Key,
            ["rule"] = point.Rule,
            ["severity"] = point.Severity.ToString().ToLowerInvariant(),
            ["certainty"] = point.Certainty,
            ["statement"] = point.Statement,
            ["effect"] = point.Effect,
            ["clause"] = point.Clause is { } clause ? Of(clause) : null,
            ["clauses"] = JsonFindings.Array(point.Clauses, Of),
            ["fix"] = point.Fix,
            ["check"] = point.Check,
        };

    private static JsonObject Of(WeakPoint point) =>
        new()
        {
            ["key"] = point.Key,
            ["severity"] = point.Severity.ToString().ToLowerInvariant(),
            ["level"] = point.Level,
            ["title"] = point.Title,
            ["story"] = point.Story,
            ["steps"] = JsonFindings.Array(point.Steps, s => new JsonObject
            {
                ["text"] = s.Text,
                ["actor"] = s.Actor,
                ["target"] = s.Target,
                ["day"] = s.Day?.ToString("O", CultureInfo.InvariantCulture),
                ["seats"] = s.Seats is { } n
                    ? new JsonObject
                    {
                        ["body"] = n.Body,
                        ["held"] = n.Held,
                        ["of"] = n.Of,
                        ["vacant"] = n.Vacant,
                    }
                    : null,
            }),
            ["clauses"] = JsonFindings.Array(point.Clauses, Of),
            ["safeguards"] = Texts(point.Safeguards),
            ["advice"] = point.Advice,
            ["caveats"] = Texts(point.Caveats),
            ["fingerprints"] = Texts(point.Findings.Select(f => f.Fingerprint)),
            ["motion"] = point.Motion is { } motion ? Of(motion) : null,
            ["why_no_motion"] = point.WhyNoMotion,
        };

    private static JsonObject Of(OpenQuestion question) =>
        new()
        {
            ["key"] = question.Key,
            ["rule"] = question.Findings[0].Rule.Id,
            ["severity"] = question.Severity.ToString().ToLowerInvariant(),
            ["text"] = question.Text,
            ["clauses"] = JsonFindings.Array(question.Clauses, Of),
            ["turns_on"] = Texts(question.TurnsOn),
            ["probability"] = Math.Round(question.Probability, 2),
            ["fingerprint"] = question.Findings[0].Fingerprint,
            ["fingerprints"] = Texts(question.Findings.Select(f => f.Fingerprint)),
        };

    private static JsonObject Of(QuotedClause clause) =>
        new()
        {
            ["id"] = clause.Id,
            ["citation"] = clause.Citation,
            ["text"] = clause.Text,
            ["verbatim"] = clause.IsVerbatim,
            ["edition"] = clause.Edition,
        };

    private static JsonArray Texts(IEnumerable<string> texts) => JsonFindings.Array(texts, t => JsonValue.Create(t));
}
