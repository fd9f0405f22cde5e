using System.Text.Json.Nodes;
using static Apparat.History.ClaimsJson;

namespace Apparat.History;

/// <summary>A marked essay as JSON.</summary>
internal static class EssayJson
{
    public static JsonObject Of(string title, MarkedEssay essay) =>
        new()
        {
            ["schema"] = Schema,
            ["case"] = title,
            ["read_by"] = essay.IsReadByModel ? "language model" : "built-in reader",
            ["notices"] = JsonArrays.Of(essay.Notices),
            ["next_steps"] = JsonArrays.Of(essay.NextSteps),
            ["sentences"] = new JsonArray([.. essay.Paragraphs.SelectMany((paragraph, i) => paragraph.Select(s => Of(s, i + 1)))]),
            ["causes"] = JsonArrays.Of(essay.Causes, Of),
        };

    private static JsonObject Of(MarkedSentence sentence, int paragraph) =>
        new()
        {
            ["paragraph"] = paragraph,
            ["text"] = sentence.Text,
            ["verdict"] = MarkedEssay.Word(sentence.Mark),
            ["please_check"] = sentence.NeedsChecking,
            ["pronouns"] = JsonArrays.Of(sentence.Pronouns),
            ["notes"] = JsonArrays.Of(sentence.Notes),
            ["facts"] = JsonArrays.Of(sentence.Facts, ClaimsJson.Of),
            ["to_compare"] = JsonArrays.Of(sentence.ToCompare, ClaimsJson.Of),
        };

    private static JsonObject Of(CauseTreatmentInEssay cause) =>
        new()
        {
            ["cause"] = cause.Name,
            ["use"] = cause.Use.ToString().ToLowerInvariant(),
            ["sentences"] = JsonArrays.Of(cause.Sentences, number => JsonValue.Create(number)),
            ["fact"] = cause.Fact is null ? null : ClaimsJson.Of(cause.Fact),
            ["recount"] = cause.Recount,
            ["views"] = JsonArrays.Of(cause.Views, ClaimsJson.Of),
        };
}
