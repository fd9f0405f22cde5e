using System.Text.Json.Nodes;

namespace Apparat.ByLaws;

/// <summary>What <c>import --trace</c> prints: each sentence with the reader's own reading, and the wordings that it found there.</summary>
internal static class ImportTrace
{
    public static JsonObject Json(ImportedDocument document, CancellationToken cancel)
    {
        var found = document.Trace(cancel);
        return new()
        {
            ["schema"] = "apparat/import-trace/1",
            ["document"] = document.Document.FileName,
            ["clauses"] = JsonArrays.Of(document.Sentences, sentence => Json(sentence, found[sentence.Id])),
        };
    }

    public static string Text(ImportedDocument document, CancellationToken cancel)
    {
        var found = document.Trace(cancel);
        return string.Join("\n\n", document.Sentences.Select(s => string.Join('\n', Lines(s, [.. found[s.Id]]))));
    }

    private static IEnumerable<string> Lines(ImportedSentence sentence, FoundWording[] found)
    {
        var reading = sentence.Reading;
        var width = found.Select(wording => wording.Name.Length).DefaultIfEmpty().Max();
        var facts = reading.Describes.Select(body => $"seats, term or meetings of {body}");
        var meaning = string.Join("; ", reading.Readings.Concat(facts));
        return
        [
            $"{sentence.Id}  {sentence.Text}",
            meaning.Length > 0 ? $"  {Status(sentence)}: {meaning}" : $"  {Status(sentence)}",
            .. reading.Candidates.Select(candidate => $"  offered: {candidate}"),
            .. found.Select(wording => $"    {wording.Name.PadRight(width)}  {wording.Words}"),
        ];
    }

    private static JsonObject Json(ImportedSentence sentence, IEnumerable<FoundWording> found) =>
        new()
        {
            ["id"] = sentence.Id,
            ["text"] = sentence.Text,
            ["status"] = Status(sentence),
            ["reading"] = JsonArrays.Of(sentence.Reading.Readings),
            ["candidates"] = JsonArrays.Of(sentence.Reading.Candidates),
            ["wordings"] = JsonArrays.Of(found, wording => new JsonObject { ["name"] = wording.Name, ["words"] = wording.Words }),
        };

    private static string Status(ImportedSentence sentence) => sentence.Reading.Status.ToString().ToLowerInvariant();
}
