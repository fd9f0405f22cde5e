namespace Apparat.History;

/// <summary>The paragraphs of an answer that rest on the record alone.</summary>
/// <param name="Opening">Those before the simulation, the verdict first. Empty if only the model can answer.</param>
/// <param name="Closing">Those after it.</param>
internal sealed record AnswerProse(ImmutableArray<AuthoredPassage> Opening, ImmutableArray<AuthoredPassage> Closing)
{
    /// <summary>Those of the story. They are told between the lead and the reasons.</summary>
    public ImmutableArray<StoryChapter> Chapters { get; init; } = [];

    /// <summary>The verdict, and whatever follows it before the first heading.</summary>
    public IEnumerable<AuthoredPassage> Unheaded => Opening.TakeWhile(paragraph => paragraph.Heading.Length == 0);

    /// <summary>The rest of the opening.</summary>
    public IEnumerable<AuthoredPassage> Reasons => Opening.Skip(Unheaded.Count());

    public ImmutableArray<string> Lead => Plain(Unheaded);

    public ImmutableArray<string> Whole =>
        [
            .. Lead,
            .. Chapters.SelectMany(chapter => chapter.Paragraphs.Append(chapter.Verdict)).Where(text => text.Length > 0),
            .. Plain([.. Reasons, .. Closing]),
        ];

    /// <summary>What follows the lead and the story on a page.</summary>
    public IEnumerable<PagePart> OpeningSections => Sections("opening", Reasons);

    public IEnumerable<PagePart> ClosingSections => Sections("closing", Closing);

    /// <summary>Of the chapters it has only the verdicts. Of the reasons it has only the first, and then the line of the story.</summary>
    public ImmutableArray<string> InShort(string story)
    {
        var verdicts = Chapters.Select(chapter => new AuthoredPassage("", chapter.Verdict));
        AuthoredPassage[] reason = Reasons.FirstOrDefault() is { } first ? [first, new("", story)] : [];
        return Plain([.. Unheaded, .. verdicts, .. reason, .. Closing]);
    }

    // A heading that asks is needed to understand its answer.
    private static ImmutableArray<string> Plain(IEnumerable<AuthoredPassage> passages) =>
        [.. passages.Where(one => one.Says.Length > 0).Select(one => one.Heading.EndsWith('?') ? $"{one.Heading} {one.Says}" : one.Says)];

    // A section for each heading, with the paragraphs up to the next.
    private static List<PagePart> Sections(string id, IEnumerable<AuthoredPassage> paragraphs)
    {
        var sections = new List<PagePart>();
        foreach (var paragraph in paragraphs)
        {
            if (paragraph.Heading.Length > 0 || sections.Count == 0)
                sections.Add(new(Invariant($"{id}-{sections.Count + 1}"), paragraph.Heading, paragraph.Says, null));
            else
                sections[^1] = sections[^1] with { Picture = Html.Of($"{sections[^1].Picture}<p>{paragraph.Says}</p>\n") };
        }
        return sections;
    }
}
