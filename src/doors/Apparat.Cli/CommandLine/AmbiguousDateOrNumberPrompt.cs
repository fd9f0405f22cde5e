namespace Apparat.Cli;

/// <summary>Asks the user how to read an ambiguous file, on a terminal only.</summary>
internal static class AmbiguousDateOrNumberPrompt
{
    /// <summary>What a script says in place of an answer; every command takes it.</summary>
    public static Option<string[]> ReadAs()
    {
        var option = new Option<string[]>("--read-as")
        {
            Description = "How to read dates and numbers that can mean two things.",
            HelpName = "READING",
            Recursive = true,
            Hidden = true,
        };
        option.Validators.Add(result =>
        {
            foreach (var token in result.Tokens.Where(t => !ReadingChoices.Names.Contains(t.Value)))
                result.AddError($"--read-as must be one of {string.Join(", ", ReadingChoices.Names)}, not \"{token.Value}\".");
        });
        return option;
    }

    /// <summary>The option as the program's help tells it, once for all commands.</summary>
    public static string Help =>
        "Every command that reads files takes:\n"
        + $"  --read-as READING  How to read what can mean two things, such as 3/4/1960:\n                     {string.Join(", ", ReadingChoices.Names.Take(4))},\n                     {string.Join(", ", ReadingChoices.Names.Skip(4))}.\n"
        + "                     Without it, Apparat asks you if it runs in a terminal.\n\n";

    /// <summary>How a command reads files.</summary>
    /// <param name="given">The readings it was given.</param>
    /// <param name="tells">Whether it is to say how it read what could have been read otherwise; not if it shows all notes anyway.</param>
    public static ReadingChoices Of(Terminal terminal, string[] given, bool tells) =>
        new(
            given,
            terminal.CanAsk
                ? open =>
                {
                    terminal.WipePassing();
                    return Ask(open, terminal.Input, terminal.Error);
                }
                : null,
            tells ? told => terminal.Say($"apparat: {told}") : null
        );

    /// <summary>Asks until a reading is chosen; null if the input ends.</summary>
    internal static string? Ask(OpenReading open, TextReader answers, TextWriter questions)
    {
        questions.Write($"{open.Place.File}, line {open.Place.Line}: {open.Question}\n");
        for (var i = 0; i < open.Readings.Length; i++)
            questions.Write($"  {i + 1}  {open.Readings[i].Meaning}  ({open.Readings[i].Name})\n");
        while (true)
        {
            questions.Write("Which one do you mean? Type its number: ");
            questions.Flush();
            if (answers.ReadLine() is not { } answer)
                return null;
            for (var i = 0; i < open.Readings.Length; i++)
            {
                if (answer.Trim() == $"{i + 1}" || answer.Trim() == open.Readings[i].Name)
                    return open.Readings[i].Name;
            }
        }
    }
}
