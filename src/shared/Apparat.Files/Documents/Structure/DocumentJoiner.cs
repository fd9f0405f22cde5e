namespace Apparat.Files;

/// <summary>Makes one document of several, such as a constitution and its by-laws. Each may have an Article I, so citations name the file.</summary>
internal static class DocumentJoiner
{
    private const int LongestName = 24;

    public static Document Of(IReadOnlyList<Document> parts)
    {
        if (parts is [var only])
            return only;
        var names = Names(parts);
        return new(parts[0].FileName, parts[0].Title, [.. parts.Zip(names, Cited).SelectMany(clauses => clauses)])
        {
            Notices = [.. parts.SelectMany(part => part.Notices.Select(notice => About(part, notice)))],
            Divisions = [.. parts.SelectMany(part => part.Divisions)],
            HasUnknownMarkup = parts.Any(part => part.HasUnknownMarkup),
            RunningHeads = [.. parts.SelectMany(part => part.RunningHeads)],
            LanguageProblem = parts.Select(part => part.LanguageProblem).FirstOrDefault(problem => problem is not null),
            Unread = [.. parts.SelectMany(part => part.Unread.Select(unread => unread with { Notice = About(part, unread.Notice) }))],
        };
    }

    private static string About(Document part, string notice) => $"{ExtractedLineCollector.Folded(part.FileName)}: {notice}";

    private static List<string> Names(IReadOnlyList<Document> parts)
    {
        var stems = parts
            .Select(part => CitationAssigner.Slug(Path.GetFileNameWithoutExtension(part.FileName), '-', int.MaxValue))
            .ToList();
        List<string>[] choices =
        [
            stems.ConvertAll(Kind),
            [.. parts.Select(part => Kind(part.Title))],
            stems.ConvertAll(stem => CitationAssigner.Slug(stem, '-', LongestName)),
            [.. parts.Select((_, index) => $"File-{index + 1}")],
        ];
        return choices.First(names => !names.Contains("") && names.Distinct(StringComparer.OrdinalIgnoreCase).Count() == parts.Count);
    }

    private static string Kind(string name)
    {
        string[] kinds = ["Constitution", "By-laws", "Bylaws", "Articles", "Charter", "Statutes", "Rules"];
        return Array.Find(kinds, kind => name.Contains(kind, StringComparison.OrdinalIgnoreCase)) ?? "";
    }

    private static IEnumerable<DocumentClause> Cited(Document part, string name)
    {
        DocumentSentence Renamed(DocumentSentence sentence) =>
            sentence with
            {
                Id = $"{name}.{sentence.Id}",
                LeadIn = sentence.LeadIn is { } leadIn ? Renamed(leadIn) : null,
            };
        return part.Clauses.Select(clause =>
            clause with
            {
                Number = $"{name} {clause.Number}".TrimEnd(),
                Sentences = [.. clause.Sentences.Select(Renamed)],
            }
        );
    }
}
