namespace Apparat.Runs;

/// <summary>What to tell somebody who wants to simulate rules that come without people.</summary>
internal static class OwnRules
{
    private const string ToCount = "To count how far an office protects its holder under the rules alone";

    /// <param name="rules">The name of their document, or the rules themselves, as they are typed after a command.</param>
    public static string NeedPeople(string rules) => Advice($"{ToCount}: apparat explain {rules}. ");

    /// <summary>Only a draft has a document behind it, and it does not know that document's name.</summary>
    public static string NeedPeople(Scenario scenario) =>
        Advice(scenario.Checks is null ? "" : $"{ToCount}, run apparat explain on the document from which this draft was imported. ");

    private static string Advice(string onRulesAlone) =>
        $"A simulation needs people as well as rules. {onRulesAlone}For a scenario that works at once, and is yours to change: apparat new my-board";
}
