using System.Text.Json.Nodes;

namespace Apparat.ByLaws;

/// <summary><c>control</c>: the routes to control by the saved rulebook. An assistant cannot answer a person's questions, so it is sent to write that.</summary>
internal static class ControlTool
{
    /// <summary>Where the chain of choosers ends. Names are the document's words, so they stand only in its text.</summary>
    public static JsonObject Of(ChainAnswer chain) =>
        new()
        {
            ["ends"] = chain.Ends.ToString().ToLowerInvariant(),
            ["likely"] = chain.Likely.ToString().ToLowerInvariant(),
            ["warn"] = chain.IsWarning,
            ["text_with_quote"] = ChainText.Of(chain, int.MaxValue),
        };

    public static JsonObject Run(ByLawDocument byLaws, ToolArguments call, CancellationToken cancel)
    {
        var options = new ByLawOptions
        {
            Members = call.Whole("members"),
            Turnout = (double?)call.Number("turnout_percent") / 100,
            Seats = call.Whole("seats") is { } seats ? [(null, seats)] : [],
        };
        try
        {
            var read = call.Text("reply") is { } reply ? byLaws.WithReply(reply, cancel: cancel) : byLaws;
            var source = read.Draft.Source;
            var answer = ByLawDocument
                .Of(source, options.AddTo(read.Reading.Choices, source, cancel), read.Answers, cancel)
                .Control(cancel);
            return new()
            {
                ["chain"] = Of(answer.Chain!),
                ["answer_with_quote"] = ControlText.Of(answer, int.MaxValue, withQuotes: true),
                ["routes"] = JsonArrays.Of(answer.Routes, route => new JsonObject
                {
                    ["by"] = ControlJson.IdOf(route.By),
                    ["people"] = route.People,
                    ["days"] = route.Days,
                    ["warn"] = route.IsWarning,
                }),
                ["no_route_by"] = JsonArrays.Of(answer.NoRouteBy, group => ControlJson.IdOf(group)),
                ["open_with_quote"] = JsonArrays.Of(answer.Questions, question => question.Text),
                ["next"] = answer.Questions.IsEmpty
                    ? null
                    : "Call read_rulebook, write the rulebook with every row \"free\", and hand it to save_rulebook or to this tool as reply.",
            };
        }
        catch (ByLawException refused)
        {
            throw new ToolException("A size does not fit this document.", new() { ["error_with_quote"] = refused.Message });
        }
    }
}
