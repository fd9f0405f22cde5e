namespace Apparat.Cli;

/// <summary>The options that answer questions about a list of people.</summary>
/// <param name="roles">What the command's columns can be for.</param>
internal sealed class PeopleTableOptions(IEnumerable<string> roles)
{
    public Option<string[]>[] All { get; } =
    [
        SharedOptions.Texts($"--{TableReadingOptions.Tab}", "NAME", "A sheet of the workbook that counts, or all. Give it once for each."),
        SharedOptions.Texts(
            $"--{TableReadingOptions.Column}",
            "ROLE=HEADING",
            $"What a column of the list is for: {Writing.List(roles, "or")}. Without a heading, no column has that role."
        ),
        SharedOptions.Texts(
            $"--{TableReadingOptions.LeaveOut}",
            "LINES",
            "Rows of the list that do not count, such as 9,12-14, or hidden."
        ),
        SharedOptions.Texts(
            $"--{TableReadingOptions.Keep}",
            "LINES",
            "Rows that count, although they look like a heading, a remark or a sum."
        ),
    ];

    /// <summary>Only for a command that reads marks.</summary>
    public Option<string[]> Means { get; } =
        SharedOptions.Texts(
            $"--{TableReadingOptions.Means}",
            "WORD=MEANING",
            "What a word of the list means, such as L=present or Associate=guest."
        );

    /// <summary>The list, which no output may then replace. A dash is standard input.</summary>
    public static TableInputFile FileAt(Terminal terminal, string path)
    {
        if (path == ScenarioFile.StandardInput)
            return new("standard input", Console.OpenStandardInput);
        if (!File.Exists(path))
            throw new UsageException(
                Directory.Exists(path)
                    ? $"\"{path}\" is a folder. Name the list in it, such as members.xlsx."
                    : $"There is no file \"{path}\"."
            );
        terminal.Files.Protect(path);
        return TableInputFile.At(path);
    }

    public List<TableQuestionChoice> Answers(ParseResult parse) =>
        [
            .. All.Append(Means)
                .SelectMany(
                    option => parse.GetValue(option) ?? [],
                    (option, value) => new TableQuestionChoice(option.Name.TrimStart('-'), value)
                ),
        ];
}
