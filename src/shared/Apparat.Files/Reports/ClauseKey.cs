namespace Apparat.Files;

/// <summary>A key to the clause numbers that a section mentions.</summary>
internal static class ClauseKey
{
    /// <summary>The section, followed by a table of what each number stands for.</summary>
    public static Section WithClauses(this Section section, IReadOnlyDictionary<string, string> provisions)
    {
        if (provisions.Count == 0)
            return section;
        // Shorter numbers first, so that C2 comes before C10.
        var rows = provisions
            .OrderBy(p => p.Key.TakeWhile(c => c != '/').Count())
            .ThenBy(p => p.Key, StringComparer.Ordinal)
            .Select(p => Cell.Row(p.Key, p.Value));
        var key = new Table("A name after a slash is one part of a clause", [new("clause"), new("in words")], [.. rows]);
        return section with { Blocks = [.. section.Blocks, new Folded("What the clause numbers stand for", [key])] };
    }
}
