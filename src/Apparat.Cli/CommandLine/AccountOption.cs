using System.CommandLine;

namespace Apparat.Cli;

/// <summary><c>--account</c>: uses a historian's interpretation instead of the scenario, in every command that simulates.</summary>
internal static class AccountOption
{
    public static Option<string?> Make() =>
        SharedOptions.Text(
            "--account",
            "ACCOUNT",
            "Use a historian's interpretation of the events: the id of one that comes with the scenario, such as M2, or a file of your own."
        );

    /// <summary>The scenario to load and the account's edits: those of the account if one was asked for.</summary>
    /// <param name="parse">The command line.</param>
    /// <param name="scenario">The scenario asked for.</param>
    /// <param name="account">The option.</param>
    public static (string Scenario, ImmutableArray<string> Edits) Of(
        Terminal terminal,
        ParseResult parse,
        string scenario,
        Option<string?> account
    )
    {
        if (parse.GetValue(account) is not { } name)
            return (scenario, []);
        var loaded = Accounts.Load(scenario, name);
        terminal.Say(
            $"{loaded.Account.Id}, {loaded.Account.Title}: {Path.GetFileName(loaded.ModelFile)} with {loaded.Sentences.Length} changes."
        );
        return (loaded.ModelFile, loaded.Sentences);
    }
}
