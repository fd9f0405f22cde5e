using System.Globalization;

namespace Apparat.History;

/// <summary>One day of a story, with its words.</summary>
/// <param name="Day">The day of the line-ups.</param>
/// <param name="Table">The small body whose members are shown as faces.</param>
/// <param name="Deciders">The body that could remove them; null if it is the same one, or its members are unknown.</param>
internal sealed record StoryDay(DateOnly Day, LineUp Table, LineUp? Deciders)
{
    public AuthoredPassage Words { get; init; } = new("", "");

    /// <summary>The heading of the chapter that it opens; empty if it opens none.</summary>
    public string Chapter { get; init; } = "";

    public string[] Paragraphs => Words.Says.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Whether its picture is the circle, in place of the line-ups.</summary>
    public bool ShowsCircle { get; init; }

    /// <summary>The author's short name for it among the steps; null if its label serves.</summary>
    public string? Tab { get; init; }

    /// <summary>The time that the words cover.</summary>
    public string Period { get; init; } = "";

    /// <summary>The author's caption for its line-up in a terminal; empty if there is none.</summary>
    public string Sides { get; init; } = "";

    /// <summary>For some boxes of the circle, a figure as the heading, and what it counts.</summary>
    public Dictionary<EvidenceChainLink, AuthoredPassage> Figures { get; init; } = [];

    /// <summary>The rows of the record that the words rest on.</summary>
    public ImmutableArray<SourcedText> Rows { get; init; } = [];

    public bool HasAllies => Table.HasAllies || Deciders is { HasAllies: true };

    /// <summary>Its month, unless that does not distinguish it from another step.</summary>
    public string Label { get; init; } = MonthOf(Day);

    public static string MonthOf(DateOnly day) => day.ToString("MMM yyyy", CultureInfo.InvariantCulture);
}

/// <summary>Steps that a terminal tells under one heading.</summary>
internal sealed record StoryChapter(string Heading, ImmutableArray<StoryDay> Steps)
{
    public IEnumerable<string> Paragraphs => Steps.SelectMany(step => step.Paragraphs);

    public string Verdict => string.Join(' ', Steps.Select(step => step.Words.Verdict).Where(verdict => verdict.Length > 0));
}

internal sealed record StoryPerson(string Role, ImmutableArray<string> Look);

/// <summary>How an office-holder fared, in a few steps. Who sat where and on which side comes from the tables of the recount.</summary>
/// <param name="Holder">Their name, as it stands in a sentence.</param>
/// <param name="Summary">The author's line above the picture; empty if there is none.</param>
/// <param name="Steps">At least one, in order of time.</param>
/// <param name="People">By name, as far as they are described.</param>
internal sealed record CaseStory(string Holder, string Summary, ImmutableArray<StoryDay> Steps, Dictionary<string, StoryPerson> People)
{
    /// <summary>As many as case-story.css can switch between.</summary>
    public const int MostSteps = 8;

    /// <summary>The author's title for the line-ups in a terminal; empty if there is none.</summary>
    public string SidesTitle { get; init; } = "";

    public bool HasAllies => Steps.Any(step => step.HasAllies);

    /// <summary>All its steps, or none if the author opens no chapter.</summary>
    public ImmutableArray<StoryChapter> Chapters
    {
        get
        {
            if (Steps.All(step => step.Chapter.Length == 0))
                return [];
            var chapters = new List<StoryChapter>();
            foreach (var step in Steps)
            {
                if (step.Chapter.Length > 0 || chapters.Count == 0)
                    chapters.Add(new(step.Chapter, [step]));
                else
                    chapters[^1] = chapters[^1] with { Steps = chapters[^1].Steps.Add(step) };
            }
            return [.. chapters];
        }
    }

    public string Means(LineUpPosition position) =>
        position switch
        {
            LineUpPosition.With => $"{Holder}'s own side",
            LineUpPosition.Ally => "allies, later beaten",
            LineUpPosition.Against => $"against {Holder}",
            _ => "neutral or unknown",
        };
}
