namespace Apparat.Runs;

/// <summary>Says what the bodies of a chronicle are: those of the circle at the start, and the others where they first appear.</summary>
internal sealed class BodyIntroductions(Scenario scenario, TraceEntryWording phrases)
{
    /// <summary>Each joint meeting of several bodies, and who sits in it.</summary>
    public IEnumerable<(string Name, string Meaning)> JointBodies =>
        from body in scenario.Charter.Organs
        where body.Joins.Length > 1 && !scenario.Charter.HasParts(body.Id)
        select (body.Name, $"{Writing.List(body.Joins.Select(The))} together");

    private IEnumerable<(string Name, string Meaning)> Documents =>
        from document in scenario.Documents
        where document.Harms.Length > 1
        select (document.Name, $"which criticises {Writing.Count(document.Harms.Length, "leader")}");

    /// <summary>How the office reaches the prize through branches and their delegates; null if the rules have no such chain.</summary>
    public string? Circle()
    {
        if (scenario.Question is not { } question || scenario.Charter.Organs.FirstOrDefault(body => body.LeadsBranches) is not { } bosses)
            return null;
        var office = scenario.Charter[question.Office];
        var congress = scenario.Charter.Organs.FirstOrDefault(body => body.Counted && Fills(bosses.Id, body.Id));
        if (congress is null || !Fills(congress.Id, question.DecisiveBody))
            return null;
        var appoints = Fills(office.Id, bosses.Id) || (office.OfficeOf is { } staff && Fills(staff, bosses.Id));
        var top = Fills(question.DecisiveBody, question.Prize) ? $", which elects {The(question.Prize)}, the ruling group" : "";
        return $"{(appoints ? $"The {office.Name}'s office appoints local bosses. They" : "Local bosses")} lead delegates to {The(congress.Id)}. "
            + $"That elects {The(question.DecisiveBody)}{top}.";
    }

    /// <summary>Adds to the first text that names a body or a document its meaning, in brackets.</summary>
    /// <param name="texts">In the order in which they are read.</param>
    /// <param name="words">Meanings of words, of which those in the names of bodies are used.</param>
    public string[] Explain(IEnumerable<string> texts, IEnumerable<(string Name, string Meaning)> words)
    {
        string[] explained = [.. texts];
        var names = words.Where(word =>
            scenario.Charter.Organs.Any(body => !body.Counted && body.Name.EndsWith(word.Name, StringComparison.Ordinal))
        );
        foreach (var (name, meaning) in JointBodies.Concat(names).Concat(Documents).DistinctBy(word => word.Name))
        {
            if (Array.FindIndex(explained, text => text.Contains(name, StringComparison.Ordinal)) is >= 0 and var first)
                explained[first] = explained[first]
                    .Insert(explained[first].IndexOf(name, StringComparison.Ordinal) + name.Length, $" ({meaning})");
        }
        return explained;
    }

    private bool Fills(OrganId from, OrganId to) =>
        scenario.Charter.Influences.Any(one => (one.Influence.From, one.Influence.To, one.Influence.Hold) == (from, to, Hold.Fill));

    private string The(OrganId body) => phrases.The(body, start: false);
}
