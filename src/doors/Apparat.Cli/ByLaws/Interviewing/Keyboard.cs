namespace Apparat.Cli;

/// <summary>Takes lines from the person at the terminal.</summary>
internal sealed class Keyboard(Terminal terminal, bool isWanted, CancellationToken cancel)
{
    /// <summary>Whether somebody is there, and has not turned questions off.</summary>
    public bool CanAsk => isWanted && terminal.CanAsk;

    /// <summary>The item that a typed number stands for, if any.</summary>
    public static T? Pick<T>(IEnumerable<T> items, string typed)
        where T : class =>
        int.TryParse(typed, System.Globalization.CultureInfo.InvariantCulture, out var number)
            ? items.ElementAtOrDefault(number - 1)
            : null;

    /// <summary>Null at the end of the input. The wait cannot be interrupted, so it is watched from outside.</summary>
    public string? Read(string prompt)
    {
        terminal.Error.Write(prompt);
        return Task.Run(terminal.Input.ReadLine, cancel).WaitAsync(cancel).GetAwaiter().GetResult()?.Trim();
    }

    /// <summary>Null if the person skips the question.</summary>
    public bool? ReadYesOrNo(string question)
    {
        terminal.Say(question);
        return Read("y yes, n no, Enter skip: ")?.ToLowerInvariant() switch
        {
            "y" or "yes" => true,
            "n" or "no" => false,
            _ => null,
        };
    }

    /// <summary>Null if the person takes none.</summary>
    public T? Choose<T>(string question, T[] items, Func<T, string> label)
        where T : class
    {
        terminal.SayAll([question, QuestionText.Choices(terminal, items.Select(label))]);
        while (Read("Choose a number, Enter skip: ") is [_, ..] typed)
        {
            if (Pick(items, typed) is { } item)
                return item;
        }
        return null;
    }
}
