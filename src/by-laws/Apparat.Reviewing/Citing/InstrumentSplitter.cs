using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>Tells a constitution from the by-laws that come with it. Each has its own numbers, and may have its own way of being amended.</summary>
internal static partial class InstrumentSplitter
{
    private const int FewestSentences = 8;
    private const string Constitution = "Constitution";
    private const string UnknownMarkup =
        "The file has LaTeX commands that Apparat does not know, so it cannot tell how the clauses are headed and numbered. Use the PDF.";

    [GeneratedRegex(
        $@"\b(these|this|the present) (?<name>(?<kind>bye?-? ?laws|constitution)|{WordPatterns.Papers}|rules)\b(?! of incorporation)",
        WordPatterns.AnyCase,
        Timeout.Infinite
    )]
    private static partial Regex OwnName { get; }

    [GeneratedRegex($@"\b(?<name>{WordPatterns.Papers})\b(?! of incorporation)", WordPatterns.AnyCase, Timeout.Infinite)]
    private static partial Regex AnyName { get; }

    [GeneratedRegex(
        $@"\b(?<name>{WordPatterns.Papers}) (may|can|shall) (only )?be (amended|altered|changed)|\b(amend\w*|alter\w*|changes?)( of| to)? (the|these|this) (?<name>{WordPatterns.Papers})\b(?! of incorporation)|\bmodify( \w+){{0,3}} (the|these|this) (?<name>{WordPatterns.Papers})\b(?! of incorporation)",
        WordPatterns.AnyCase,
        Timeout.Infinite
    )]
    private static partial Regex Amended { get; }

    // "By-Laws" or "Bylaws of the Alder Club", but not "Adoption of Bylaws" or "Constitution and Bylaws".
    [GeneratedRegex(
        @"^(?!.*\b(constitution|of|to|and|the)\b.*laws)[\p{L} ]*\b(?<name>bye?-? ?laws)( (of|for) .*)?:?$",
        WordPatterns.AnyCase,
        Timeout.Infinite
    )]
    private static partial Regex TitleOfByLaws { get; }

    [GeneratedRegex(
        @"^(\w+ ){0,6}(?<!\b(of|to|and|the) )(?<name>bye?-? ?laws|constitution|(house|standing|internal|operating) (rules|orders|regulations|procedures)|rules of procedure)( (of|for) [^.]*)?:?$",
        WordPatterns.AnyCase,
        Timeout.Infinite
    )]
    private static partial Regex OtherTitle { get; }

    [GeneratedRegex(@"^(appendix|annex|addendum|exhibit|schedule(?! of))\b", WordPatterns.AnyCase, Timeout.Infinite)]
    private static partial Regex Attachment { get; }

    /// <summary>A name without the spaces and hyphens in which its spellings differ.</summary>
    public static string Letters(string text) => string.Concat(text.Where(char.IsLetter));

    /// <summary>The sentences that are rules, an instrument at a time.</summary>
    public static List<(GoverningDocument Instrument, List<ImportedSentence> Sentences)> In(ImportedDocument document)
    {
        var files = document.Sentences.Where(s => !s.Clause.IsNote).GroupBy(s => s.Clause.FileName).ToList();
        var parts = files.SelectMany(file => Split([.. file], files.Count == 1 ? document.Document.Title : file.Key)).ToList();
        return
        [
            .. from part in parts.Index()
            let own = part.Item.Sentences
            let doubt = document.Document.HasUnknownMarkup ? UnknownMarkup : Doubt(part.Item.Name, own, parts.Count > 1)
            select (new GoverningDocument(part.Index, part.Item.Name, LastClause(own), doubt), own),
        ];
    }

    // A second title, or a second name for itself, shows other rules whose bounds were not found.
    private static string Doubt(string name, List<ImportedSentence> sentences, bool isOneOfSeveral)
    {
        var titles = sentences.Select(s => s.Clause.Headings.Append(s.Text).FirstOrDefault(IsOtherTitle)).ToList();
        var title = titles
            .Index()
            .Skip(FewestSentences)
            .FirstOrDefault(at => at.Item is not null && at.Item != titles[0] && IsLong(at.Item, sentences[at.Index..]))
            .Item;
        var other = sentences
            .SelectMany(s => OwnName.Matches(s.Text))
            .FirstOrDefault(m => !isOneOfSeveral && m.Groups["kind"].Success && !AreAlike(m.Groups["name"].Value, name));
        return (title ?? other?.Value) is { } words
            ? $"The file may hold more than one set of rules (“{words}”), and a motion must name the right one."
            : "";

        bool IsOtherTitle(string heading) => OtherTitle.Match(heading) is { Success: true } m && !AreAlike(m.Groups["name"].Value, name);

        static bool IsLong(string title, List<ImportedSentence> rest) =>
            (rest[0].Text == title ? rest.Count : rest.Count(s => s.Clause.Headings.Contains(title))) >= 2 * FewestSentences;
    }

    // "Bye-laws" are "Bylaws".
    private static bool AreAlike(string one, string other) =>
        char.ToLowerInvariant(one[0]) == 'b' ? other[0] is 'b' or 'B' : one.Equals(other, StringComparison.OrdinalIgnoreCase);

    private static List<(string Name, List<ImportedSentence> Sentences)> Split(List<ImportedSentence> all, string title)
    {
        for (var start = FewestSentences; start < all.Count; start++)
        {
            if (
                TitleAbove(all[start]) is { } heading
                && TitleAbove(all[start - 1]) != heading
                && StandsAlone(all[start..], heading)
                && IsConstitution(all[..start], title)
            )
                return [(Constitution, all[..start]), (Spelt(TitleOfByLaws.Match(heading).Groups["name"].Value), all[start..])];
        }
        return [(NameOf(all, title), all)];
    }

    // "Article XIII. By-laws" is a part of the constitution.
    private static string? TitleAbove(ImportedSentence sentence) =>
        sentence.Clause.Headings.Except(sentence.Clause.Division?.Path.Select(d => d.Heading) ?? []).FirstOrDefault(TitleOfByLaws.IsMatch);

    // A section that only says who makes by-laws is short, and the numbers do not start again after it.
    private static bool StandsAlone(List<ImportedSentence> rest, string heading) =>
        rest.Count(s => s.Clause.Headings.Contains(heading)) >= Math.Max(FewestSentences, rest.Count / 2)
        || rest.Exists(s => s.Clause.Division?.Path.Last() is { Word: "article", Value: 1 });

    private static bool IsConstitution(List<ImportedSentence> sentences, string title) =>
        sentences
            .SelectMany(s => s.Clause.Headings.Append(s.Text))
            .Prepend(title)
            .Any(words => words.Contains(Constitution, StringComparison.OrdinalIgnoreCase));

    private static string Spelt(string name) => name.Any(char.IsLower) ? name : name[0] + name[1..].ToLowerInvariant();

    // In a document with another title, "these articles" are its parts.
    private static string NameOf(List<ImportedSentence> sentences, string title)
    {
        var opening = sentences.Take(1).Select(s => AnyName.Match(s.Text)).FirstOrDefault(m => m is { Success: true, Index: 0 });
        var titled = (AnyName.Match(title) is { Success: true } named ? named : opening)?.Value.ToLowerInvariant();
        var (own, amended) = (Commonest(OwnName).ToList(), Commonest(Amended).FirstOrDefault());
        var headed = sentences
            .Take(FewestSentences)
            .SelectMany(s => s.Clause.Headings)
            .Append(sentences.FirstOrDefault()?.Text ?? "")
            .Select(h => AnyName.Match(h))
            .FirstOrDefault(m => m.Success);
        // One article of a constitution may hold its by-laws.
        if (titled == "constitution" && sentences.Exists(s => s.Clause.Headings.Any(TitleOfByLaws.IsMatch)))
            return Constitution;
        // A constitution or articles may speak of "these rules" in passing.
        if ((titled ?? amended ?? own.FirstOrDefault())?.ToLowerInvariant() is "constitution" or "articles")
            own.RemoveAll(name => name.Equals("rules", StringComparison.OrdinalIgnoreCase));
        return own.Find(name => !name.Equals("articles", StringComparison.OrdinalIgnoreCase))
            ?? titled
            ?? amended
            ?? own.FirstOrDefault()
            ?? headed?.Value.ToLowerInvariant()
            ?? "rules";

        IEnumerable<string> Commonest(Regex wording) =>
            sentences
                .SelectMany(s => wording.Matches(s.Text))
                .CountBy(match => match.Groups["name"].Value, StringComparer.OrdinalIgnoreCase)
                .OrderByDescending(name => name.Value)
                .Select(name => name.Key);
    }

    private static string LastClause(List<ImportedSentence> sentences)
    {
        var rules = sentences.TakeWhile(s => AttachmentOf(s) is null).ToList();
        var before = rules.Count > 0 && rules.Count < sentences.Count ? $" before {AttachmentOf(sentences[rules.Count])}" : "";
        if (sentences.Exists(s => s.Clause.Division?.Path.Last() is { Word: "article", Value: 1 }))
            return $"a new article after the last one{before}, numbered in sequence";
        var numbering = (rules.LastOrDefault() ?? sentences[^1]).Clause.Division is null ? "" : ", numbered in sequence";
        return $"a new clause after the last one{before}{numbering}";
    }

    private static string? AttachmentOf(ImportedSentence sentence) =>
        sentence.Clause.Division?.Path.LastOrDefault(d => d.IsAttachment)?.Label
        ?? sentence.Clause.Headings.Where(h => Attachment.IsMatch(h)).Select(h => $"“{h}”").FirstOrDefault();
}
