using System.Text;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>mark_essay</c>: hands out the request for an essay, and takes the assistant's reply.</summary>
internal sealed class MarkEssayTool(Terminal terminal, AllowedFolders folders, ShippedCases cases)
{
    /// <summary>Some clients refuse a result of more than 25,000 tokens, and get each result twice.</summary>
    private const int RowsOnPage = 250;

    public JsonObject Run(ToolArguments call, ToolCallProgress work)
    {
        var claims = AskRecordCall.ClaimsOf(cases.Open(call));
        var essay = Open(claims, call, work);
        if (call.Text("reply") is { } reply)
            essay = Take(essay, reply, call);
        else if (!essay.HasReply || call.Has("cursor"))
            return Page(essay.Document.Request, call);
        lock (cases.RecordLock)
            return Show(essay.Mark(work.Cancel), essay.ReplyPath, claims);
    }

    private Essay Open(Claims claims, ToolArguments call, ToolCallProgress work)
    {
        if (call.Has("path") == call.Has("text"))
            throw new ToolException("Give either path or text.");
        var file = call.Text("path") is { } path ? folders.Find(path) : null;
        DocumentSource source = file is null
            ? new("essay.txt", Encoding.UTF8.GetBytes(call.Text("text")!))
            : new(Path.GetFileName(file), DocumentLoader.Bytes(file));
        return Essay.Of(
            new DocumentLoader(terminal).Watched(
                [source],
                (_, progress, stop) => new EssayDocument(claims.Essays, source, new ExternalConverters(), progress, stop),
                work.Cancel
            ),
            file
        );
    }

    private static Essay Take(Essay essay, string reply, ToolArguments call)
    {
        try
        {
            var read = essay.WithReply(reply);
            read.Save();
            return read;
        }
        catch (ReplyException e)
        {
            throw call.Wrong("reply", e.Message);
        }
    }

    // The essay is a field of its own, so that the instructions are not taken for a document's words.
    private static JsonObject Page(EssayRequest request, ToolArguments call)
    {
        var pages = request.Record.Split('\n', StringSplitOptions.RemoveEmptyEntries).Chunk(RowsOnPage).DefaultIfEmpty([]).ToList();
        var at = call.Whole("cursor") ?? 0;
        if (at >= pages.Count)
            throw call.Wrong("cursor", "give the next_cursor of the page before.");
        var isLast = at == pages.Count - 1;
        return new()
        {
            ["instructions"] = at == 0 ? request.Instructions : null,
            ["essay_quote"] = at == 0 ? request.Essay : null,
            ["record"] = string.Join('\n', pages[at]),
            ["next_cursor"] = isLast ? null : at + 1,
            ["next"] = isLast ? "Call again with your lines as reply." : "Call again with next_cursor as cursor, for more of the record.",
        };
    }

    private static JsonObject Show(MarkedEssay essay, string? saved, Claims claims) =>
        new()
        {
            ["summary"] = essay.Summary,
            ["notices_with_quote"] = JsonArrays.Of(essay.Notices),
            ["steps_with_quote"] = JsonArrays.Of(essay.NextSteps, step => step),
            ["marks"] = JsonArrays.Of(essay.Sentences.Index().Where(one => one.Item.Sign.Length > 0), one => new JsonObject
            {
                ["sentence"] = one.Index + 1,
                ["quote"] = one.Item.Text,
                ["mark"] = one.Item.Heading,
                ["note_with_quote"] = string.Join(' ', one.Item.Remarks),
                ["facts"] = JsonArrays.Of(one.Item.Facts, fact => SearchRecordTool.Show(claims, fact)),
            }),
            ["saved"] = saved,
            ["caveat"] =
                "Say \"read by a language model\", and give each mark's fact and source. Apparat compared only the quoted words, not the verdicts.",
        };
}
