using Apparat.Model;

namespace Apparat;

/// <summary>What to tell somebody who wants to simulate rules that come without people.</summary>
internal static class OwnRules
{
    /// <param name="document">The name of their document or of its draft; null for a scenario that was written by hand.</param>
    public static string NeedPeople(string? document) =>
        "A simulation needs people as well as rules. "
        + (document is null ? "" : $"To count how far an office protects its holder under the rules alone: apparat explain {document}. ")
        + "For a scenario that works at once, and is yours to change: apparat new my-board";

    public static string NeedPeople(Scenario scenario) => NeedPeople(scenario.Checks is null ? null : "YOUR-DOCUMENT");
}
