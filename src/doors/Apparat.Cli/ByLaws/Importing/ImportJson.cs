using System.Text.Json.Nodes;
using Apparat.Readers;
using Apparat.Sentences;

namespace Apparat.Cli;

/// <summary>What <c>import --json</c> prints. A body has only the facts that the document gives; the others are under "assumed".</summary>
internal static class ImportJson
{
    public static JsonObject Of(ScenarioDraft draft, IEnumerable<SentenceChange> changes) =>
        new()
        {
            ["schema"] = "apparat/import/1",
            ["document"] = draft.Source.Document.FileName,
            ["title"] = draft.Source.Document.Title,
            ["unread"] = JsonArrays.Of(draft.Source.Document.Unread, part => new JsonObject
            {
                ["file"] = part.FileName,
                ["pages"] = JsonArrays.Of(part.Pages, page => page),
                ["notice"] = part.Notice,
            }),
            ["law"] = draft.Law,
            ["law_reason"] = draft.LawReason,
            ["notices"] = JsonArrays.Of(draft.Notices),
            ["organs"] = JsonArrays.Of(draft.Bodies, Body),
            ["clauses"] = JsonArrays.Of(draft.Sentences, Sentence),
            ["changes"] = JsonArrays.Of(changes, change => new JsonObject
            {
                ["before"] = Version(change.Before),
                ["after"] = Version(change.After),
            }),
        };

    private static JsonObject? Version(SentenceVersion? sentence) =>
        sentence is null ? null : new() { ["id"] = sentence.Id, ["text"] = sentence.Text };

    private static JsonNode? Seats(Body body) =>
        body.LeastSeats < body.MostSeats ? new JsonArray(body.LeastSeats, body.MostSeats) : (JsonNode?)(body.LeastSeats ?? body.MostSeats);

    private static JsonObject Body(DraftBody body) =>
        new()
        {
            ["name"] = body.Source.Name,
            ["kind"] = body.Source.Kind.ToString().ToLowerInvariant(),
            ["also"] = JsonArrays.Of(body.Source.Also.Union(body.Source.Each is { } each ? [each] : [])),
            ["seats"] = Seats(body.Source),
            ["least_seats"] = body.Source.LeastSeats,
            ["most_seats"] = body.Source.MostSeats,
            ["term"] = body.Source.Term,
            ["meets"] = body.Source.Meets,
            ["assumed"] = JsonArrays.Of(body.Facts.Where(fact => fact.IsAssumed), fact => new JsonObject
            {
                ["key"] = fact.Key,
                ["value"] = fact.Value,
            }),
        };

    private static JsonObject Sentence(DraftSentence sentence) =>
        new()
        {
            ["id"] = sentence.Source.Id,
            ["number"] = sentence.Source.Number,
            ["headings"] = JsonArrays.Of(sentence.Source.Clause.Headings),
            ["file"] = sentence.Source.Clause.FileName,
            ["page"] = sentence.Source.Place.Page > 0 ? sentence.Source.Place.Page : null,
            ["line"] = sentence.Source.Place.Line,
            ["lead_in"] = sentence.Source.Sentence.LeadIn?.Id,
            ["text"] = sentence.Source.Text,
            ["recognised"] = sentence.Source.Sentence.IsRecognised,
            ["status"] = sentence.Status.ToString().ToLowerInvariant(),
            ["reading"] = JsonArrays.Of(sentence.Readings),
            ["means"] = JsonArrays.Of(sentence.Rules),
            ["candidates"] = JsonArrays.Of(sentence.Candidates),
            ["left_out"] = JsonArrays.Of(sentence.LeftOut),
            ["chosen"] = sentence.IsChosen,
            ["problem"] = sentence.Problem,
        };
}
