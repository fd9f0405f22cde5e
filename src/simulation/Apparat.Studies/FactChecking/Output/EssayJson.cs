using System.Text.Json.Nodes;
using static Apparat.Studies.ClaimsJson;

namespace Apparat.Studies;

/// <summary>A marked essay as JSON.</summary>
internal static class EssayJson
{
    public static JsonObject Of(string title, MarkedEssay essay) =>
        new()
        {
            ["schema"] = Schema,
            ["case"] = title,
            ["read_by"] = essay.IsReadByModel ? "language model" : "built-in reader",
            ["notices"] = Texts(essay.Notices),
            ["next_steps"] = Texts(essay.NextSteps),
            ["sentences"] = new JsonArray([.. essay.Paragraphs.SelectMany((paragraph, i) => paragraph.Select(s => Of(s, i + 1)))]),
            ["causes"] = List(essay.Causes, Of),
        };

    private static JsonObject Of(MarkedSentence sentence, int paragraph) =>
        new()
        {
            ["paragraph"] = paragraph,
            ["text"] = sentence.Text,
            ["verdict"] = MarkedEssay.Word(sentence.Mark),
            ["please_check"] = sentence.NeedsChecking,
            ["pronouns"] = Texts(sentence.Pronouns),
            ["notes"] = Texts(sentence.Notes),
            ["facts"] = List(sentence.Facts, ClaimsJson.Of),
            ["to_compare"] = List(sentence.ToCompare, ClaimsJson.Of),
        };

    private static JsonObject Of(CauseTreatmentInEssay cause) =>
        new()
        {
            ["cause"] = cause.Name,
            ["use"] = cause.Use.ToString().ToLowerInvariant(),
            ["sentences"] = List(cause.Sentences, number => JsonValue.Create(number)),
            ["fact"] = cause.Fact is null ? null : ClaimsJson.Of(cause.Fact),
            ["recount"] = cause.Recount,
            ["views"] = List(cause.Views, ClaimsJson.Of),
        };
}
