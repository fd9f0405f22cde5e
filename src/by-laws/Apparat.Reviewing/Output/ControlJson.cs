using System.Text.Json.Nodes;

namespace Apparat.Reviewing;

/// <summary>The answer of <c>control</c> for scripts.</summary>
internal static class ControlJson
{
    public static JsonObject Of(ControlAnswer answer) =>
        new()
        {
            ["schema"] = "apparat/board-control/1",
            ["chain"] = Of(answer.Chain),
            ["years"] = Of(answer.Chain?.Years),
            ["headline"] = answer.Headline,
            ["summary"] = Texts(answer.Summary),
            ["routes"] = JsonFindings.Array(answer.Routes.Where(route => !route.IsFurther), Of),
            ["further_warnings"] = JsonFindings.Array(answer.Routes.Where(route => route.IsFurther), Of),
            ["no_route_by"] = Texts(answer.NoRouteBy.Select(IdOf)),
            ["not_counted"] = JsonFindings.Array(answer.NotCounted, Of),
            ["assumed"] = Texts(answer.Assumed),
            ["fixes"] = JsonFindings.Array(answer.Fixes, fix => new JsonObject
            {
                ["changes"] = Texts(fix.Changes),
                ["before"] = fix.Before,
                ["after"] = fix.After,
            }),
            ["document_changes"] = Texts(answer.Change?.Lines ?? []),
            ["questions"] = JsonFindings.Array(answer.Questions, Of),
        };

    public static JsonObject? Of(ChainAnswer? chain) =>
        chain is null
            ? null
            : new()
            {
                ["ends"] = chain.Ends.ToString().ToLowerInvariant(),
                ["likely"] = chain.Likely.ToString().ToLowerInvariant(),
                ["warn"] = chain.IsWarning,
                ["text"] = chain.Text,
                ["fix"] = chain.Fix,
                ["question"] = chain.Question is { } question ? Of(question) : null,
                ["links"] = JsonFindings.Array(chain.Links, Of),
                ["to_check"] = JsonFindings.Array(chain.ToCheck, ToCheck),
            };

    public static JsonObject? Of(YearCount? years) =>
        years is not { Request: "" }
            ? null
            : new()
            {
                ["holder"] = years.Holder,
                ["body"] = years.Body,
                ["seats"] = years.Seats,
                ["needed"] = years.Needed,
                ["own"] = JsonFindings.Array(years.Own, own => own),
                ["alone_from"] = years.AloneFrom,
                ["example"] = years.IsExample,
                ["assumed"] = Texts(years.Assumed),
                ["text"] = years.Text,
            };

    public static string IdOf(ControlGroup group) => group.ToString().ToLowerInvariant();

    private static JsonObject Of(ChainLink link) =>
        new()
        {
            ["from"] = link.From,
            ["does"] = link.Does,
            ["to"] = link.To,
            ["clauses"] = Texts(link.Clauses.Select(Citations.NumberOf).Distinct()),
            ["quotes"] = Texts(link.Clauses.Select(clause => clause.Quote)),
            ["confirmed"] = link.IsConfirmed,
            ["assumed"] = link.IsAssumed,
            ["words"] = link.Words,
        };

    private static JsonObject Of(ControlRoute route) =>
        new()
        {
            ["by"] = IdOf(route.By),
            ["people"] = route.People,
            ["days"] = route.Days,
            ["warn"] = route.IsWarning,
            ["text"] = route.Text,
            ["steps"] = JsonFindings.Array(route.Steps, Of),
        };

    private static JsonObject Of(ControlStep step) =>
        new()
        {
            ["text"] = $"{step.Text}. {step.Needs}".TrimEnd(),
            ["day"] = step.Day,
            ["clauses"] = Texts(step.Clauses.Select(Citations.NumberOf).Distinct()),
            ["conditions"] = Texts(step.Conditions),
        };

    private static JsonObject Of(ControlQuestion question) =>
        new()
        {
            ["id"] = question.Id,
            ["text"] = question.Text,
            ["quotes"] = Texts(question.Clauses.Select(clause => clause.WithCitation)),
            ["choices"] = JsonFindings.Array(question.Choices, Of),
            ["example"] = question.Example,
            ["likely"] = question.Clauses.FirstOrDefault(clause => clause.Id == question.Likely)?.WithCitation,
        };

    private static JsonObject ToCheck(ControlQuestion question) =>
        new()
        {
            ["id"] = question.Id,
            ["question"] = question.Text,
            ["reading"] = question.Reading,
            ["clauses"] = Texts(question.Clauses.Select(Citations.NumberOf)),
            ["quotes"] = Texts(question.Clauses.Select(clause => clause.Quote)),
            ["choices"] = JsonFindings.Array(question.Choices, Of),
        };

    private static JsonObject Of(ControlChoice choice) =>
        new()
        {
            ["label"] = choice.Label,
            ["confirm"] = Texts(choice.Rules),
            ["likely"] = choice.IsLikely,
        };

    private static JsonArray Texts(IEnumerable<string> texts) => JsonFindings.Array(texts, text => text);
}
