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
            ["summary"] = JsonArrays.Of(answer.Summary),
            ["routes"] = JsonArrays.Of(answer.Routes.Where(route => !route.IsFurther), Of),
            ["further_warnings"] = JsonArrays.Of(answer.Routes.Where(route => route.IsFurther), Of),
            ["no_route_by"] = JsonArrays.Of(answer.NoRouteBy.Select(IdOf)),
            ["not_counted"] = JsonArrays.Of(answer.NotCounted, Of),
            ["assumed"] = JsonArrays.Of(answer.Assumed),
            ["fixes"] = JsonArrays.Of(answer.Fixes, fix => new JsonObject
            {
                ["changes"] = JsonArrays.Of(fix.Changes),
                ["before"] = fix.Before,
                ["after"] = fix.After,
            }),
            ["document_changes"] = JsonArrays.Of(answer.Change?.Lines ?? []),
            ["questions"] = JsonArrays.Of(answer.Questions, Of),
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
                ["links"] = JsonArrays.Of(chain.Links, Of),
                ["to_check"] = JsonArrays.Of(chain.ToCheck, ToCheck),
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
                ["own"] = JsonArrays.Of(years.Own, own => own),
                ["alone_from"] = years.AloneFrom,
                ["example"] = years.IsExample,
                ["assumed"] = JsonArrays.Of(years.Assumed),
                ["text"] = years.Text,
            };

    public static string IdOf(ControlGroup group) => group.ToString().ToLowerInvariant();

    private static JsonObject Of(ChainLink link) =>
        new()
        {
            ["from"] = link.From,
            ["does"] = link.Does,
            ["to"] = link.To,
            ["clauses"] = JsonArrays.Of(link.Clauses.Select(Citations.NumberOf).Distinct()),
            ["quotes"] = JsonArrays.Of(link.Clauses.Select(clause => clause.Quote)),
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
            ["steps"] = JsonArrays.Of(route.Steps, Of),
        };

    private static JsonObject Of(ControlStep step) =>
        new()
        {
            ["text"] = $"{step.Text}. {step.Needs}".TrimEnd(),
            ["day"] = step.Day,
            ["clauses"] = JsonArrays.Of(step.Clauses.Select(Citations.NumberOf).Distinct()),
            ["conditions"] = JsonArrays.Of(step.Conditions),
        };

    private static JsonObject Of(ControlQuestion question) =>
        new()
        {
            ["id"] = question.Id,
            ["text"] = question.Text,
            ["quotes"] = JsonArrays.Of(question.Clauses.Select(clause => clause.WithCitation)),
            ["choices"] = JsonArrays.Of(question.Choices, Of),
            ["example"] = question.Example,
            ["likely"] = question.Clauses.FirstOrDefault(clause => clause.Id == question.Likely)?.WithCitation,
        };

    private static JsonObject ToCheck(ControlQuestion question) =>
        new()
        {
            ["id"] = question.Id,
            ["question"] = question.Text,
            ["reading"] = question.Reading,
            ["clauses"] = JsonArrays.Of(question.Clauses.Select(Citations.NumberOf)),
            ["quotes"] = JsonArrays.Of(question.Clauses.Select(clause => clause.Quote)),
            ["choices"] = JsonArrays.Of(question.Choices, Of),
        };

    private static JsonObject Of(ControlChoice choice) =>
        new()
        {
            ["label"] = choice.Label,
            ["confirm"] = JsonArrays.Of(choice.Rules),
            ["likely"] = choice.IsLikely,
        };
}
