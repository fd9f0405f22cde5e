using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Reviewing;

/// <summary>A review for scripts and pages.</summary>
internal static class ReviewJson
{
    /// <summary>The whole review.</summary>
    public static JsonObject Of(ByLawReview review) =>
        new JsonObject
        {
            ["title"] = review.Title,
            ["chain"] = ControlJson.Of(review.Chain),
            ["years"] = ControlJson.Of(review.Chain?.Years),
            ["alerts"] = JsonArrays.Of(review.Alerts),
            ["summary"] = review.Summary,
            ["opening"] = review.Opening,
            ["seats"] = review.Seats is { } seats ? Of(seats) : null,
            ["control"] = review.Control is { } control ? ControlJson.Of(control.Answer with { Chain = review.Chain }) : null,
            ["read_by_model"] = review.IsReadByModel,
            ["model_points"] = JsonArrays.Of(review.ModelPoints, InBrief),
            ["top"] = JsonArrays.Of(review.Gravest, InBrief),
            ["shown"] = JsonArrays.Of(review.Top, InBrief),
            ["weak_points"] = JsonArrays.Of(review.WeakPoints, InFull),
            ["opening_motions"] = JsonArrays.Of(review.WarningsOfOpening.Select(point => point.Motion).OfType<DraftMotion>(), Of),
            ["could_judge"] = review.CouldJudge,
            ["questions"] = JsonArrays.Of(review.Questions, AsQuestion),
            ["common_gaps"] = review.CommonGaps,
            ["basis"] = JsonArrays.Of(review.Basis),
            ["notice"] = ByLawReview.NoLegalAdvice,
        };

    /// <summary>One motion.</summary>
    public static JsonObject Of(DraftMotion motion) =>
        new JsonObject
        {
            ["wording"] = motion.Wording,
            ["clauses"] = JsonArrays.Of(motion.Clauses, c => new JsonObject
            {
                ["citation"] = c.Citation,
                ["before"] = c.Before,
                ["after"] = c.After,
            }),
            ["changes"] = JsonArrays.Of(motion.Changes),
            ["can_pass"] = motion.CanPass,
            ["needs"] = motion.Needs,
            ["steps"] = JsonArrays.Of(motion.Steps, step => new JsonObject
            {
                ["text"] = step.Text,
                ["quotes"] = JsonArrays.Of(step.Quotes),
            }),
            ["blockers"] = motion.Blockers,
            ["side_effects"] = motion.SideEffects,
            ["routes"] = motion.Routes,
            ["keep_or_strike"] = JsonArrays.Of(
                motion.Draft is { } draft ? [.. draft.Conflicts, .. draft.Others] : ImmutableArray<ListedSentence>.Empty,
                sentence => new JsonObject
                {
                    ["citation"] = sentence.Place,
                    ["text"] = sentence.Text,
                    ["hint"] = sentence.Hint,
                }
            ),
        };

    internal static JsonObject Of(BoardSeating seats) =>
        new()
        {
            ["body"] = seats.Body,
            ["text"] = seats.Text,
            ["words"] = seats.Words,
            ["status"] = seats.Certainty,
            ["shares"] = JsonArrays.Of(seats.Shares, share => new JsonObject { ["by"] = share.Filler, ["seats"] = share.Seats }),
            ["question"] = seats.Question,
            ["clauses"] = JsonArrays.Of(seats.Clauses, Of),
        };

    private static JsonObject InBrief(WeakPoint point) =>
        new()
        {
            ["key"] = point.Key,
            ["rule"] = point.Rule,
            ["severity"] = point.Severity.ToString().ToLowerInvariant(),
            ["certainty"] = point.Certainty,
            ["statement"] = point.Statement,
            ["effect"] = point.Effect,
            ["clause"] = point.Clause is { } clause ? Of(clause) : null,
            ["clauses"] = JsonArrays.Of(point.ClausesInBrief, Of),
            ["fix"] = point.Fix,
            ["check"] = point.Check,
        };

    private static JsonObject InFull(WeakPoint point) =>
        new()
        {
            ["key"] = point.Key,
            ["severity"] = point.Severity.ToString().ToLowerInvariant(),
            ["level"] = point.Level,
            ["title"] = point.Statement,
            ["story"] = point.Story,
            ["steps"] = JsonArrays.Of(point.Steps, s => new JsonObject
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
            ["clauses"] = JsonArrays.Of(point.Clauses, Of),
            ["safeguards"] = JsonArrays.Of(point.Safeguards),
            ["advice"] = point.Advice,
            ["caveats"] = JsonArrays.Of(point.Caveats),
            ["fingerprints"] = JsonArrays.Of(point.Findings.Select(f => f.Fingerprint)),
            ["motion"] = point.Motion is { } motion ? Of(motion) : null,
            ["why_no_motion"] = point.WhyNoMotion,
        };

    private static JsonObject AsQuestion(WeakPoint question) =>
        new()
        {
            ["key"] = question.Key,
            ["rule"] = question.Rule,
            ["severity"] = question.Severity.ToString().ToLowerInvariant(),
            ["text"] = question.Question,
            ["clauses"] = JsonArrays.Of(question.ClausesToRead, Of),
            ["turns_on"] = JsonArrays.Of(question.TurnsOn),
            ["probability"] = Math.Round(question.Probability, 2),
            ["fingerprint"] = question.Findings[0].Fingerprint,
            ["fingerprints"] = JsonArrays.Of(question.Findings.Select(f => f.Fingerprint)),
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
}
