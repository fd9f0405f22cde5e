using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>What a comparison of by-laws prints with <c>--json</c>.</summary>
internal static class RuleChangesJson
{
    public static JsonObject Of(IEnumerable<ComparedRules> all) =>
        new() { ["schema"] = "apparat/rule-changes/1", ["documents"] = JsonArrays.Of(all, Json) };

    private static JsonObject Json(ComparedRules compared)
    {
        var changes = compared.Page?.Changes ?? new([], [], [compared.WhyNot]);
        return new()
        {
            ["document"] = compared.Document,
            ["against"] = compared.Page?.Current,
            ["notices"] = JsonArrays.Of(changes.Notices),
            ["unplaced"] = JsonArrays.Of(compared.Page?.Unplaced ?? [], one => new JsonObject
            {
                ["text"] = one.Text,
                ["problem"] = one.Problem,
            }),
            ["circle"] = changes.Circle,
            ["creates_circle"] = changes.CreatesCircle,
            ["adoption"] = JsonArrays.Of(changes.Adoption, step => step),
            ["routes"] = JsonArrays.Of(changes.Routes, Json),
            ["on_routes"] = changes.OnRoutes,
            ["powers"] = JsonArrays.Of(changes.Powers, Json),
            ["passages"] = JsonArrays.Of(changes.Passages, Json),
            ["opening"] = changes.Opening,
            ["to_adopt"] = JsonArrays.Of(changes.ToAdopt),
            ["unmarked"] = JsonArrays.Of(compared.Page?.Unmarked ?? [], Json),
            ["references"] = JsonArrays.Of(changes.References, reference => reference),
            ["left_out"] = JsonArrays.Of(compared.Page?.LeftOut ?? [], paragraph => paragraph),
        };
    }

    private static JsonObject Json(RouteChange route) =>
        new()
        {
            ["by"] = ControlJson.IdOf(route.By),
            ["text"] = route.Text,
            ["before"] = route.Before,
            ["after"] = route.After,
        };

    private static JsonObject Json(PowerChange power) =>
        new()
        {
            ["id"] = power.Id,
            ["text"] = power.Text,
            ["before"] = power.Before,
            ["after"] = power.After,
            ["citation"] = power.Citation,
            ["sure"] = power.IsSure,
            ["given"] = power.IsGiven,
        };

    private static JsonObject Json(PassageChange passage) =>
        new()
        {
            ["citation"] = passage.Citation,
            ["bearing"] = passage.Bearing switch
            {
                Bearing.OnThePage => "page",
                Bearing.OnPower => "power",
                _ => "other",
            },
            ["topic"] = passage.Group,
            ["minor"] = passage.IsMinor,
            ["statements"] = JsonArrays.Of(passage.Statements, statement => statement),
            ["before"] = Plain(passage.Before),
            ["after"] = Plain(passage.After),
        };

    private static string? Plain(ImmutableArray<MarkedWords> words) => words.IsEmpty ? null : string.Concat(words.Select(w => w.Text));
}
