using System.Text.RegularExpressions;
using Apparat.English;
using Apparat.Importing;
using Apparat.Linting.Reviews;
using Apparat.Reviewing.Citing;
using Apparat.Reviewing.Proofreading;

namespace Apparat.Reviewing.Motions;

/// <summary>Names on a notice what its motions amend, and whose rules those are.</summary>
internal static partial class NoticeTitle
{
    private const int Opening = 6;
    private const string Blank = "________________________";
    private const string Word = @"\p{Lu}[\p{L}'’&/-]*";
    private const string Name = $@"(?<name>(\d+ )?{Word}( ((of|the|for|and|at|in|on|&) )*{Word})*)";

    private static readonly string[] Anybody =
    [
        "association",
        "club",
        "corporation",
        "general",
        "group",
        "league",
        "organisation",
        "organization",
        "society",
    ];

    [GeneratedRegex(
        $@"\b(articles of (the )?(association|incorporation)|rules|{InstrumentSplitter.Names})\b",
        ProofreadDocument.Words,
        Timeout.Infinite
    )]
    private static partial Regex Paper { get; }

    // Names and small words, without a date, a remark or markup.
    [GeneratedRegex(
        $@"^{Word}(,? ({Word}|(?i:of|the|for|and|at|in|&|-|–|{InstrumentSplitter.Names}))){{1,14}}\.?$",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex Tidy { get; }

    [GeneratedRegex(
        $@"(\b(name|title) (of (the|this) [^.]{{1,160}}? )?(is|(shall|will) be)|\b(is|be) (called|named|known as|constituted as)|under the name|(?<!\d )\b(?i:{InstrumentSplitter.Names}) (?i:of|for)):? [""“'‘]?([Tt]he )*[""“'‘]?{Name}(?<!['’])(?=$|[""”'’,;]|\.( |$)| \(| here| which| trading)"
            + $@"|^(?>(The )?)(?!{Word} (is|\()){Name}( \(.*\))? is an? \w",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex NameClause { get; }

    [GeneratedRegex(
        @"(?<! the) (association|club|co-?operative|foundation|inc|league|society|union)\.?$",
        ProofreadDocument.Words,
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
        var fit =
            headings
                .Concat(sentences.Take(Opening).Select(s => s.Heading))
                .Where(heading => Paper.IsMatch(heading))
                .Prepend(title)
                .FirstOrDefault(NamesOwner)
            ?? sentences
                .Take(Opening)
                .Concat(
                    sentences.Where(s =>
                        s.Heading.Contains("name", StringComparison.OrdinalIgnoreCase)
                        || s.Text.Contains("hereinafter", StringComparison.Ordinal)
                    )
                )
                .SelectMany(s => NameClause.Matches(s.Text))
                .Select(m => m.Groups["name"].Value)
                .FirstOrDefault(IsName)
            ?? headings.FirstOrDefault(heading => NamesOwner(heading) && Organisation.IsMatch(heading));
        return fit is null ? $"{papers} of {Blank}"
            : !Paper.IsMatch(fit) ? $"{fit}: {papers}"
            : amended.Any(name =>
                name == "rules"
                || InstrumentSplitter.Letters(fit).Contains(InstrumentSplitter.Letters(name), StringComparison.OrdinalIgnoreCase)
            )
                ? fit
            : Paper.Replace(fit, papers, 1);
    }

    /// <summary>The title of a document. One that says only "Constitution" gets the name from the opening clauses.</summary>
    public static string WithOwner(ImportedDocument document)
    {
        var title = document.Document.Title;
        if (IsName(title))
            return title;
        var names = document.Sentences.Take(Opening).SelectMany(s => NameClause.Matches(s.Text)).Select(m => m.Groups["name"].Value);
        return names.FirstOrDefault(IsName) is { } name ? $"{name}: {title}" : title;
    }

    private static bool NamesOwner(string title) => Tidy.IsMatch(title) && IsName(title);

    private static bool IsName(string words) =>
        Paper.Replace(words, "").Split(' ').Any(word => word.Length > 3 && !Anybody.Contains(word, StringComparer.OrdinalIgnoreCase));
}
