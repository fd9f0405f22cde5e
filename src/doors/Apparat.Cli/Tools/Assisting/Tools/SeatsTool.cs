using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>seats</c>: the answer of the command. Any sentence of it may hold names from the list, so all of it is a quotation.</summary>
internal static class SeatsTool
{
    private const int Width = 200;

    public static JsonObject Run(AllowedFolders folders, ToolArguments call, ToolCallProgress work)
    {
        var list = (call.Text("path"), call.Text("text")) switch
        {
            ({ } path, null) => TableInputFile.At(folders.FindTable(path)),
            (null, { } text) => TableInputFile.Pasted(text),
            _ => throw call.Wrong("path", "give either path or text."),
        };
        try
        {
            var answer = CountSeats.In(
                list,
                OptionsIn(call),
                call.Text("leaders") is { } leaders ? TableInputFile.Pasted(leaders) : null,
                work.Cancel
            );
            return new() { ["answer_quote"] = answer.ToText(Width) };
        }
        catch (TableException e)
        {
            throw new ToolException(
                e.Answers is []
                    ? "The list cannot be counted."
                    : "Ask the user. Then give the answer as the argument of that name, or else in reading.",
                Question(e)
            );
        }
    }

    private static JsonObject Question(TableException e) =>
        new()
        {
            ["cause_quote"] = e.Message,
            ["answers"] = JsonArrays.Of(e.Answers, Offered),
            ["further"] = JsonArrays.Of(e.Further, Question),
        };

    private static JsonObject Offered(TableQuestionChoice answer) =>
        new() { ["quote"] = $"{answer.Option} {answer.Value}", ["meaning_quote"] = answer.Label };

    private static SeatOptions OptionsIn(ToolArguments call) =>
        new(DateOnly.FromDateTime(DateTime.Now))
        {
            On = call.Day("on"),
            By = call.Text("by"),
            Succeeds = call.Texts("succeeds"),
            Leaves = call.Day("leaves"),
            Share = call.Text("share"),
            Body = call.Text("body"),
            Seats = call.Whole("seats"),
            AgeLimit = call.Whole("age_limit"),
            Term = call.Text("term"),
            Cap = call.Whole("cap"),
            Longer = call.Whole("longer"),
            PerYear = call.Whole("per_year"),
            Reading = [.. call.Texts("reading").Select(SeatOptions.ReadingOf)],
        };
}
