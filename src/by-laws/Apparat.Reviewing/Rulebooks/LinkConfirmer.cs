using Apparat.Reviewing.Asking;
using Apparat.Rulebooks.Chains;

namespace Apparat.Reviewing.Rulebooks;

/// <summary>Makes the rows for a link that a person adds or deletes.</summary>
internal static class LinkConfirmer
{
    /// <param name="rules">The document.</param>
    /// <param name="typed">The link, and after "@" its clause.</param>
    /// <param name="isDeleted">Whether there is no such link.</param>
    /// <exception cref="ByLawException">The words give no link.</exception>
    public static List<Row> RowsOf(RuleIndex rules, string typed, bool isDeleted)
    {
        var (words, cited) = WithoutClause(rules, typed);
        var editor = new LinkEditor(
            rules.Book,
            TypedLink.Parse(words) ?? throw new ByLawException("Write a link as in \"Mayor > chooses > Board\".")
        );
        return [.. isDeleted ? editor.Delete() : editor.Add(cited)];
    }

    // A name may have an "@" too, but then the rest of the link follows it, or the name is known.
    private static (string Words, ImmutableArray<Excerpt> Cited) WithoutClause(RuleIndex rules, string typed)
    {
        var at = typed.LastIndexOf('@');
        var isInName =
            at < typed.LastIndexOf(" > ", StringComparison.Ordinal)
            || rules.Book.Bodies.Any(body => body.Name == TypedLink.Parse(typed)?.To);
        return at < 0 || isInName ? (typed, []) : (typed[..at], [.. rules.At(typed[(at + 1)..]).Select(sentence => sentence.Excerpt)]);
    }
}
