namespace Apparat.Rulebooks.Control;

internal static class Deeds
{
    /// <summary>What one of <see cref="Organisation.Discretionary"/> lets a body do.</summary>
    public static string Of(string decision, string board) =>
        decision switch
        {
            RuleIds.Amend => "change the rules",
            RuleIds.Remove => $"remove somebody from {board}",
            RuleIds.Vacancy => "fill empty seats",
            RuleIds.Add => "fill extra seats",
            RuleIds.Admit => "admit new members",
            _ => "expel a member",
        };
}
