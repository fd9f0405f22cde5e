using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Apparat.Readers;
using ModelContextProtocol;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;

namespace Apparat.Cli;

/// <summary>Speaks the protocol: lists the tools, the prompt and the grammar, and turns each call into a result or an error.</summary>
internal sealed class AssistantServer(Terminal terminal, AllowedFolders folders)
{
    private const string PromptName = "review_my_by_laws";
    private const string GrammarAddress = "apparat://grammar";

    private readonly DocumentCache _documents = new(terminal, folders);
    private readonly ShippedCases _cases = new();
    private readonly CheckRulesTool _rules = new();

    public McpServerOptions Options =>
        new()
        {
            ServerInfo = new() { Name = CommandLineRunner.Program, Version = ProgramVersion.Program },
            ServerInstructions = Text("instructions.md"),
            Filters = { Message = { IncomingFilters = { RequireParams } } },
            Handlers = new()
            {
                ListToolsHandler = (_, _) => new(new ListToolsResult { Tools = Tools }),
                CallToolHandler = (request, cancel) => new(Task.Run(() => Answer(request, cancel), cancel)),
                ListPromptsHandler = (_, _) => new(new ListPromptsResult { Prompts = [ReviewPrompt] }),
                GetPromptHandler = (request, _) => new(PromptFor(request.Params)),
                ListResourcesHandler = (_, _) => new(new ListResourcesResult { Resources = [Grammar] }),
                ReadResourceHandler = (request, _) => new(Read(request.Params.Uri)),
            },
        };

    private static ModelContextProtocol.Protocol.Prompt ReviewPrompt =>
        new()
        {
            Name = PromptName,
            Title = "Review my by-laws",
            Description = "Find the weak points of by-laws with a checklist, and save a report with checked quotations and sums.",
            Arguments = [new() { Name = "path", Description = "The file of the by-laws." }],
        };

    private static Resource Grammar =>
        new()
        {
            Name = "grammar",
            Uri = GrammarAddress,
            Description = "How to write a scenario for check_rules.",
            MimeType = "text/markdown",
        };

    private List<Tool> Tools =>
        field ??= JsonSerializer
            .Deserialize(
                WithSharedArguments(JsonNode.Parse(_cases.FillIn(Text("tools.json")))!.AsArray()),
                (JsonTypeInfo<IList<Tool>>)McpJsonUtilities.DefaultOptions.GetTypeInfo(typeof(IList<Tool>))
            )!
            .ToList();

    /// <summary>A file of the folder Texts.</summary>
    public static string Text(string name) => EmbeddedText.Of(typeof(AssistantServer), name);

    // A weak point takes the facts and tests of a count. Not every client follows a $ref.
    private static JsonArray WithSharedArguments(JsonArray tools)
    {
        foreach (var key in new[] { "facts", "tests" })
            Of("save_review")["weak_points"]!["items"]!["properties"]![key] = Of("count")[key]!.DeepClone();
        return tools;

        JsonNode Of(string name) => tools.Single(tool => (string?)tool!["name"] == name)!["inputSchema"]!["properties"]!;
    }

    // The library would answer with the code for a fault of the server.
    private static McpMessageHandler RequireParams(McpMessageHandler next) =>
        (context, cancel) =>
        {
            var request = context.JsonRpcMessage as JsonRpcRequest;
            var key = request?.Method switch
            {
                RequestMethods.ToolsCall or RequestMethods.PromptsGet => "name",
                RequestMethods.ResourcesRead => "uri",
                _ => null,
            };
            return key is null || (request!.Params as JsonObject)?[key]?.GetValueKind() == JsonValueKind.String
                ? next(context, cancel)
                : throw new McpProtocolException($"Give params.{key} as text.", McpErrorCode.InvalidParams);
        };

    private static GetPromptResult PromptFor(GetPromptRequestParams request)
    {
        if (request.Name != PromptName || request.Arguments?.Keys.Any(key => key != "path") == true)
            throw new McpProtocolException($"The only prompt is {PromptName}, and it takes only path.", McpErrorCode.InvalidParams);
        var file = request
            .Arguments?.Values.Where(path => !string.IsNullOrWhiteSpace($"{path}"))
            .Select(path => $"The file is {path.GetRawText()}.\n\n")
            .FirstOrDefault();
        return new()
        {
            Messages =
            [
                new()
                {
                    Role = Role.User,
                    Content = new TextContentBlock { Text = file + Text("review.md") },
                },
            ],
        };
    }

    private static ReadResourceResult Read(string address) =>
        address == GrammarAddress
            ? new() { Contents = [new TextResourceContents { Uri = address, Text = CheckRulesTool.Grammar }] }
            : throw new McpProtocolException($"The only resource is {GrammarAddress}.", McpErrorCode.InvalidParams);

    private CallToolResult Answer(RequestContext<CallToolRequestParams> request, CancellationToken cancel)
    {
        var tool = Tools.Find(known => known.Name == request.Params.Name)
            ?? throw new McpProtocolException(
                $"There is no such tool. Use one of {string.Join(", ", Tools.Select(known => known.Name))}.",
                McpErrorCode.InvalidParams
            );
        try
        {
            var given = request.Params.Arguments?.Select(a => KeyValuePair.Create(a.Key, JsonNode.Parse(a.Value.GetRawText())));
            var arguments = ToolArguments.Check(new JsonObject(given ?? []), JsonObject.Create(tool.InputSchema)!);
            return Result(Run(tool.Name, arguments, new(request, cancel)), isError: false);
        }
        catch (ToolException e)
        {
            e.Details.Insert(0, "error", e.Message);
            return Result(e.Details, isError: true);
        }
        catch (AnswersException e)
        {
            return Result(
                new() { ["error"] = "The user's file of answers has a mistake.", ["error_with_quote"] = e.Message },
                isError: true
            );
        }
        catch (Exception e) when (e is DocumentException or ReplyException or UsageException or IOException or UnauthorizedAccessException)
        {
            return Result(new() { ["error"] = e.Message }, isError: true);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            // Its message might hold words of a document.
            terminal.Say(e.ToString());
            return Result(new() { ["error"] = "This is a fault in Apparat. The details are in the log of this server." }, isError: true);
        }
    }

    private JsonObject Run(string tool, ToolArguments arguments, ToolCallProgress work)
    {
        return tool switch
        {
            "read_document" => ReadDocumentTool.Run(_documents, arguments, work),
            "count" => Count(Document()),
            "read_rulebook" => RulebookTool.Read(DocumentCache.WithAnswers(Document(), work.Cancel), arguments, work.Cancel),
            "save_rulebook" => RulebookTool.Save(DocumentCache.WithAnswers(Document(), work.Cancel), arguments, work.Cancel),
            "control" => ControlTool.Run(DocumentCache.WithAnswers(Document(), work.Cancel), arguments, work.Cancel),
            "search_record" => SearchRecordTool.Run(_cases, arguments),
            "mark_essay" => new MarkEssayTool(terminal, folders, _cases).Run(arguments, work),
            "recount" => RecountTool.Run(arguments, work),
            "seats" => SeatsTool.Run(folders, arguments, work),
            "what_if" => WhatIfTool.Run(_cases, arguments, work),
            "check_rules" => _rules.Run(Document(), arguments, work),
            _ => SaveReviewTool.Run(Document(), folders, arguments),
        };

        JsonObject Count(QuotableDocument document) =>
            CountTool.Run(document, DocumentCache.IfAnswered(document, work.Cancel), arguments, work.Cancel);

        QuotableDocument Document() => _documents.Find(arguments.Text("document")!, work);
    }

    // Many clients show the model only the text.
    private static CallToolResult Result(JsonObject result, bool isError)
    {
        DropEmpty(result);
        var text = result.ToJsonString(Terminal.OneLine);
        return new()
        {
            Content = [new TextContentBlock { Text = text }],
            StructuredContent = JsonElement.Parse(text),
            IsError = isError,
        };
    }

    private static void DropEmpty(JsonNode? node)
    {
        foreach (var item in node as JsonArray ?? [])
            DropEmpty(item);
        foreach (var (key, value) in (node as JsonObject ?? []).ToList())
        {
            DropEmpty(value);
            if (value is null or JsonArray { Count: 0 } || (value is JsonValue && value.ToString() == ""))
                node!.AsObject().Remove(key);
        }
    }
}
