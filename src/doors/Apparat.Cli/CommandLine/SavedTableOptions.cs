using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>What was said on the site about a list or votes in a <see cref="SavedCopy"/>, as options of the command that counts them.</summary>
internal static class SavedTableOptions
{
    // A copy may come from anybody, so it can set no option that names a file.
    private static readonly string[] SeatFields =
        "on by succeeds leaves share body seats ageLimit cap longer perYear term title source".Split(' ');
    private static readonly string[] SeatAnswers = "tab column leave-out keep only ended same apart cell sections read-as".Split(' ');
    private static readonly string[] Corrections = "cell column same apart leave-out keep side".Split(' ');

    /// <summary>The words to put before the typed ones. A typed option replaces the saved one, but corrections add up.</summary>
    public static string[] For(ParseResult parse, Terminal terminal)
    {
        var command = parse.CommandResult.Command;
        if (command.Name is not ("seats" or "recount") || parse.GetResult(command.Arguments[0])?.Tokens is not [{ Value: var input }])
            return [];
        var folder =
            Directory.Exists(input) ? new DirectoryInfo(input)
            : File.Exists(input) ? new FileInfo(input).Directory
            : null;
        var isSeats = command.Name == "seats";
        if (
            folder?.Name.Split('-')[0] != (isSeats ? "seats" : "votes")
            || SavedCopy.In(ScenarioFile.FromHere(folder!.Parent!.FullName)) is not { } copy
        )
            return [];
        var file = ScenarioFile.FromHere(Path.Combine(copy.Folder, $"{folder.Name}.json"));
        var saved = SavedCopy.Read(file, settings => (isSeats ? OfSeats(settings, copy, folder) : OfVotes(settings, terminal)).ToList());
        string[] words =
        [
            .. from one in saved ?? []
            where
                one.Value.Length > 0
                && (Corrections.Contains(one.Option) || parse.GetResult($"--{one.Option}") is not { Tokens.Count: > 0 })
            select $"--{one.Option}={one.Value}",
        ];
        if (words is not [])
            terminal.Say($"Using your choices from {file}: {string.Join(' ', words.Select(ImportSummary.Typed))}");
        return words;
    }

    private static IEnumerable<(string Option, string Value)> OfSeats(JsonNode settings, SavedCopy copy, DirectoryInfo folder) =>
        [
            .. from field in SeatFields
            from value in Values(settings[field])
            select (JsonNamingPolicy.KebabCaseLower.ConvertName(field), value),
            .. from answer in settings["reading"]?.AsArray() ?? []
            let option = $"{answer?["option"]}"
            select SeatAnswers.Contains(option) ? (option, $"{answer!["value"]}") : throw new JsonException(),
            .. from document in copy.Documents
            where (bool?)settings["usesByLaws"] != false
            select ("rules", ScenarioFile.FromHere(document)),
            .. from leaders in folder.GetDirectories("leaders")
            from table in leaders.GetFiles().Take(1)
            select ("leaders", ScenarioFile.FromHere(table.FullName)),
        ];

    private static IEnumerable<(string Option, string Value)> OfVotes(JsonNode settings, Terminal terminal)
    {
        if (settings["appointers"] is JsonObject { Count: > 0 })
            terminal.Say("To count with the appointers that you typed on the site, save members.csv there and give it with --members.");
        return
        [
            .. Whole("column", "columns"),
            .. Whole("side", "sides"),
            .. Whole("by", "by"),
            .. Whole("since", "since"),
            .. Whole("sheet", "sheet"),
            .. Whole("presume", "presume"),
            .. Parted("read-as", "dates"),
            .. Parted("majority", "majority"),
            .. Parted("casting-vote", "castingVote"),
            .. Parted("holder", "holder"),
        ];

        IEnumerable<(string, string)> Whole(string option, string field) => Values(settings[field]).Select(value => (option, value));
        IEnumerable<(string, string)> Parted(string option, string field) =>
            $"{settings[field]}".Split(';').Select(value => (option, value.Trim()));
    }

    private static IEnumerable<string> Values(JsonNode? setting) =>
        setting switch
        {
            JsonArray several => several.Select(value => $"{value}"),
            JsonObject pairs => pairs.Select(pair => $"{pair.Key}={pair.Value}"),
            _ => [$"{setting}"],
        };
}
