namespace Apparat.Cli;

/// <summary>Tells the question that a case explains from those that its record answers.</summary>
internal static class HistoryQuestion
{
    private static readonly HashSet<string> Winning = WordScanner.Set(
        "win won victory power rise rose leader dictator control over succeed rivals"
    );

    /// <summary>Whether it asks how or why the case's office-holder won.</summary>
    public static bool AsksForExplanation(string question, ShippedExample example)
    {
        if (example.Scenario.Question is not { } own)
            return false;
        var words = ExampleSearch.WordsOf(question);
        var firstNamed = words.FirstOrDefault(word => example.Contenders.Contains(word, StringComparer.OrdinalIgnoreCase));
        return words.SequenceEqual(ExampleSearch.WordsOf(own.Text))
            || (
                words is ["why", ..] or ["how", not ("many" or "much" or "long" or "old" or "often"), ..]
                && example.Scenario[own.Holder].Name.Equals(firstNamed, StringComparison.OrdinalIgnoreCase)
                && words.Any(Winning.Contains)
            );
    }
}
