using System.Text;

namespace Apparat.History;

/// <summary>Writes a popular interpretation as a file that switches off every mechanism it does not name.</summary>
internal static class AccountFile
{
    /// <summary>The file.</summary>
    public static string Of(JudgedAccount account)
    {
        var text = new StringBuilder();
        text.Append("account: ").Append(account.Account.Id).Append('\n');
        if (account.Account.Of.Length > 0)
            text.Append("of:      ").Append(account.Account.Of).Append('\n');
        text.Append("about:   ").Append(Quoted(account.Account.Words)).Append('\n');
        text.Append("sources: declared\n");
        text.Append("# Switches on ")
            .AppendJoin(", ", account.Mechanisms.Select(m => m.Claim.Id))
            .Append("; all other causes are switched off.\n");
        text.Append(account.Off.IsEmpty ? "switches: []\n" : "switches:\n");
        foreach (var change in account.Off)
            text.Append("  - ").Append(Quoted(change)).Append('\n');
        return text.ToString();
    }

    private static string Quoted(string text) =>
        $"\"{text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";
}
