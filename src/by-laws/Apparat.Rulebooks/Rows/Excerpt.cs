namespace Apparat.Rulebooks;

/// <summary>Exact words of the document: a sentence, with as much of its clause as is quick to read.</summary>
/// <param name="Id">The id of the sentence.</param>
/// <param name="Citation">"clause 4.2".</param>
/// <param name="Quote">The words. " … " stands between paragraphs and where words are left out.</param>
public sealed record Excerpt(string Id, string Citation, string Quote)
{
    /// <summary>The headings above it; empty if it has none, or if its citation names them.</summary>
    public string Heading { get; init; } = "";

    /// <summary>"Clause 4.2 (General meetings)".</summary>
    public string Place => Writing.Capital(Citation) + (string.IsNullOrEmpty(Heading) ? "" : $" ({Heading})");

    /// <summary>"Clause 4.2: “…”".</summary>
    internal string WithCitation => $"{Place}: “{Quote}”";

    /// <summary>Whether it is a line of a table of contents that was taken for a rule.</summary>
    internal bool IsOfContents => HasDotLeader(Quote);

    /// <summary>Whether some words have the row of dots that leads to a page number. A blank within a sentence is none.</summary>
    internal static bool HasDotLeader(string words)
    {
        string[] leaders = [".....", ". . . . .", "……"];
        var last = leaders.Max(dots => words.LastIndexOf(dots, StringComparison.Ordinal));
        return last >= 0 && words[last..].TrimStart('.', '…', ' ') is [] or [>= '0' and <= '9', ..];
    }

    /// <summary>" (clause 4)", or nothing.</summary>
    internal static string Cite(IReadOnlyList<Excerpt> clauses) =>
        clauses is [] ? "" : $" ({Writing.List(clauses.Select(clause => clause.Citation).Distinct(StringComparer.Ordinal))})";
}
