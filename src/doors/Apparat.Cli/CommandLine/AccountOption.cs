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
}
