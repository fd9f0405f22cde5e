namespace Apparat.Cli;

/// <summary>Takes an answer of one key from a terminal.</summary>
internal static class SingleKeyPrompt
{
    public const char Skip = 's';
    public const char Quit = 'q';

    public static string Digits(int count) => "123456789"[..count];

    /// <summary>Waits for one of some keys, or for <see cref="Skip"/> or <see cref="Quit"/>.</summary>
    public static char Ask(Terminal terminal, string prompt, string keys)
    {
        // Ctrl+C would otherwise end the program before the answers are saved.
        Console.TreatControlCAsInput = true;
        try
        {
            terminal.Error.Write(prompt);
            while (true)
            {
                var key = char.ToLowerInvariant(Console.ReadKey(intercept: true).KeyChar) switch
                {
                    '\u0003' or '\u0004' or '\e' => Quit,
                    '\r' or '\n' or ' ' => Skip,
                    var other => other,
                };
                if (key is not (Skip or Quit) && !keys.Contains(key))
                    continue;
                terminal.Say(key.ToString());
                return key;
            }
        }
        finally
        {
            Console.TreatControlCAsInput = false;
        }
    }
}
