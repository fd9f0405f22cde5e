using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>Names on a notice what its motions amend, and whose rules those are.</summary>
internal static partial class NoticeTitle
{
    private const string Blank = "________________________";

    // Names and small words, without a date, a remark or markup.
    [GeneratedRegex(
        $@"^{DocumentTitle.Word}(,? ({DocumentTitle.Word}|(?i:of|the|for|and|at|in|&|-|–|{WordPatterns.Papers}))){{1,14}}\.?$",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Tidy { get; }

    [GeneratedRegex(
        @"(?<! the) (association|club|co-?operative|foundation|inc|league|society|union)\.?$",
        WordPatterns.AnyCase,
        Timeout.Infinite
    )]
    private static partial Regex Organisation { get; }

    /// <summary>The first title or heading that is fit for that. Otherwise the name comes from its clause, or is left blank.</summary>
    /// <param name="title">The title, which may be a file name or a stray first line.</param>
    /// <param name="amended">The names of the instruments that the motions change.</param>
    /// <param name="sentences">The document.</param>
    /// <param name="headings">The headings above its first sentence.</param>
    public static string Of(
        string title,
        IReadOnlyCollection<string> amended,
        IReadOnlyCollection<CitedSentence> sentences,
        params IEnumerable<string> headings
    )
    {
        if (amended.Count == 0)
            return title;
        var papers = Writing.List(amended.Select(Writing.Capital));
        var fit = headings
            .Concat(sentences.Take(DocumentTitle.Opening).Select(s => s.Heading))
            .Where(heading => DocumentTitle.Paper.IsMatch(heading))
            .Prepend(title)
            .FirstOrDefault(NamesOwner)
            ?? DocumentTitle.OwnerIn(sentences.Take(DocumentTitle.Opening).Concat(sentences.Where(MayGiveName)).Select(s => s.Text))
            ?? headings.FirstOrDefault(heading => NamesOwner(heading) && Organisation.IsMatch(heading));
        return fit is null ? $"{papers} of {Blank}"
            : !DocumentTitle.Paper.IsMatch(fit) ? $"{fit}: {papers}"
            : amended.Any(name =>
                name == "rules"
                || InstrumentSplitter.Letters(fit).Contains(InstrumentSplitter.Letters(name), StringComparison.OrdinalIgnoreCase)
            )
                ? fit
            : DocumentTitle.Paper.Replace(fit, papers, 1);
    }

    private static bool NamesOwner(string title) => Tidy.IsMatch(title) && DocumentTitle.IsName(title);

    private static bool MayGiveName(CitedSentence sentence) =>
        sentence.Heading.Contains("name", StringComparison.OrdinalIgnoreCase)
        || sentence.Text.Contains("hereinafter", StringComparison.Ordinal);
}
