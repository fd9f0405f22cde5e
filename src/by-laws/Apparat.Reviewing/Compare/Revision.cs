namespace Apparat.Reviewing;

internal enum RevisionKind
{
    Added,
    Removed,
    Reworded,

    /// <summary>It keeps its words, and stands elsewhere.</summary>
    Moved,
}

/// <summary>One change between two versions: a sentence or a heading, or a few sentences that were joined or split.</summary>
/// <param name="old">Empty if it was added.</param>
/// <param name="now">Empty if it was removed.</param>
/// <param name="place">Where it stands.</param>
internal sealed class Revision(TextUnit[] old, TextUnit[] now, ChangePlace place)
{
    public IEnumerable<ImportedSentence> Before => SentencesIn(old);

    public IEnumerable<ImportedSentence> After => SentencesIn(now);

    /// <summary>The words of its old sentences and headings.</summary>
    public IEnumerable<string> OldTexts => old.Select(unit => unit.Text);

    /// <summary>The words of its new sentences and headings.</summary>
    public IEnumerable<string> NewTexts => now.Select(unit => unit.Text);

    /// <summary>Its clause in the new version, as long as anything is left of that.</summary>
    public ChangePlace Place => place;

    /// <summary>The sentence that opens its list; null if it is no item.</summary>
    public string? LeadIn => After.Concat(Before).FirstOrDefault()?.Sentence.LeadIn?.Text;

    public bool IsHeading => old.Concat(now).All(unit => unit.IsHeading);

    public required Redline Redline { get; init; }

    /// <summary>Whether it has an edit that is not minor. Only then can it change a rule that is read from its words.</summary>
    public required bool ChangesWords { get; init; }

    /// <summary>Whether it stands in another list, under another heading or in another order, so that its words may mean something else.</summary>
    public bool ChangesContext { get; init; }

    /// <summary>What its words do not show, such as "moved from clause 7"; mostly empty.</summary>
    public string Remark { get; init; } = "";

    public bool IsMinor => !ChangesWords && !ChangesContext;

    public RevisionKind Kind =>
        old is [] ? RevisionKind.Added
        : now is [] ? RevisionKind.Removed
        : Redline.HasChanges ? RevisionKind.Reworded
        : RevisionKind.Moved;

    /// <summary>Each change once, in the order of the new version.</summary>
    public static List<Revision> Between(ImportedDocument before, ImportedDocument after, CancellationToken cancel) =>
        new RevisionFinder(new(before, after, cancel), new(before, after)).All(cancel);

    private static IEnumerable<ImportedSentence> SentencesIn(TextUnit[] units) =>
        units.Where(unit => !unit.IsHeading).Select(unit => unit.Sentence);
}
