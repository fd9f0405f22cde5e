namespace Apparat.Model;

/// <summary>Puts names, outcomes and parameters into the form that a sentence needs.</summary>
internal static class InText
{
    /// <summary>An organ's name with its article: <c>the Council</c>.</summary>
    public static string The(string organ) => Organ.WithArticle(organ);

    /// <summary>A person's name as it stands within a sentence: <c>the other camp</c>.</summary>
    public static string Person(string name) => name.StartsWith("The ", StringComparison.Ordinal) ? $"the {name[4..]}" : name;

    /// <summary>An outcome said of somebody as a plain sentence, without a full stop.</summary>
    public static string Say(Outcome outcome, Scenario scenario, string who) =>
        outcome.Condition.Say(scenario.Charter, Person(who)) ?? AsWritten(outcome.Text, Person(who));

    /// <summary>An outcome said of any contender, or of none. Other people are not counted, and the sentence says so once.</summary>
    public static string SayOfContenders(Outcome outcome, Scenario scenario, bool holds) =>
        Say(outcome, scenario, holds ? "someone" : "nobody") is var said && said.Contains("last contender")
            ? said
            : Say(outcome, scenario, holds ? "a contender" : "no contender");

    // Without its source, and with the name in the place of X.
    private static string AsWritten(string text, string who)
    {
        var source = text.TrimEnd().EndsWith(']') ? text.LastIndexOf(" [", StringComparison.Ordinal) : -1;
        return string.Join(' ', (source > 0 ? text[..source] : text).Trim().Split(' ').Select(word => word == "X" ? who : word));
    }

    /// <summary>What a parameter means; for a compliance rate, which clauses it belongs to.</summary>
    public static string Meaning(Scenario scenario, Parameter parameter)
    {
        var names = scenario.Charter.Provisions.Where(p => p.Provision.Share.Name == parameter.Name).Select(p => p.Name).ToList();
        return names.Count == 0
            ? parameter.Meaning
            : $"how often {(names.Count == 1 ? "clause" : "each of the clauses")} {string.Join(", ", names)} is really followed";
    }
}
