using System.Text.Json.Nodes;

namespace Apparat.Reviewing;

/// <summary>One line for a badge, in the endpoint form of shields.io: label, message and colour.</summary>
internal static class Badge
{
    /// <summary>The badge of some charters: their counts and the lowest capture cost among them; red where one cannot be read.</summary>
    public static string Render(IReadOnlyList<LintedCharter> charters, IReadOnlyCollection<UnreadCharter>? unread = null)
    {
        var worst = charters.SelectMany(c => c.Open).Select(f => (int)f.Severity).DefaultIfEmpty(-1).Max();
        var cost = charters.Min(c => c.Result.Cost.Size);
        var reservations = charters.Select(c => c.Reservations).MaxBy(text => text.Length) ?? "";
        var counts = LintedCharter.CountOf([.. charters]) + reservations;
        return new JsonObject
            {
                ["schemaVersion"] = 1,
                ["label"] = "charter",
                ["message"] =
                    unread is { Count: > 0 } ? $"{unread.Count} cannot be read"
                    : charters.Count == 0 ? "none looked at"
                    : cost is null ? counts
                    : $"{counts}, control takes {cost} seat{(cost == 1 ? "" : "s")}",
                ["color"] = worst switch
                {
                    _ when unread is { Count: > 0 } => "red",
                    _ when charters.Count == 0 => "lightgrey",
                    2 => "red",
                    _ when worst == 1 || reservations.Length > 0 => "orange",
                    0 => "yellowgreen",
                    _ => "brightgreen",
                },
            }.ToJsonString() + "\n";
    }
}
