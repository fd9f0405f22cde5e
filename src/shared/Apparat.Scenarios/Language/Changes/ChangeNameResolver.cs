using System.Globalization;

namespace Apparat.Scenarios;

/// <summary>Looks up the names and dates in a change, and reports what is wrong with it.</summary>
internal sealed class ChangeNameResolver(Scenario scenario, Diagnostics diagnostics)
{
    public PersonId? Person(string name, Node? node)
    {
        var person = scenario.Cast.People.FirstOrDefault(p => p.Name == name.Trim());
        if (person is not null)
            return person.Id;
        Unknown("person", name.Trim(), scenario.Cast.People.Select(p => p.Name), node);
        return null;
    }

    public string? Event(string name, Node? node)
    {
        if (scenario.Events.Any(e => e.Name == name.Trim()))
            return name.Trim();
        Unknown("event", name.Trim(), scenario.Events.Select(e => e.Name), node);
        return null;
    }

    public DateOnly? Day(string text, Node? node)
    {
        if (DateOnly.TryParseExact(text.Trim(), "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day))
            return day;
        Complain(node, $"\"{text}\" is not a date.", "yyyy-mm-dd");
        return null;
    }

    // A name in other capitals, where only one can be meant: tables are typed with a capital at the start, or in capitals throughout.
    public static string Known(string name, List<string> known) =>
        !known.Contains(name) && known.Distinct().Where(k => k.Equals(name, StringComparison.OrdinalIgnoreCase)).ToList() is [var meant]
            ? meant
            : name;

    public void Unknown(string kind, string name, IEnumerable<string> known, Node? node)
    {
        var all = known.ToList();
        var meant = Nearest.To(name, all);
        Complain(
            node,
            $"No {kind} is called \"{name}\".",
            string.Join(", ", all.Take(40)) + (all.Count > 40 ? ", ..." : ""),
            meant is null ? null : $"Did you mean \"{meant}\"?"
        );
    }

    public void Complain(Node? node, string message, string expected, string? repair = null) =>
        diagnostics.Error("APP310", node?.Span ?? SourceSpan.Nowhere, message, expected, repair);
}
