namespace Apparat.Files;

/// <summary>A document as clauses and sentences, whichever format it came in.</summary>
/// <param name="FileName">The name under which it was read; of several files, the first.</param>
/// <param name="Title">Its own title, or else the file name without its ending.</param>
/// <param name="Clauses">Every paragraph, list item and table row that has text, in order.</param>
internal sealed record Document(string FileName, string Title, IReadOnlyList<DocumentClause> Clauses)
{
    /// <summary>What a user should know of how it was read, such as that tracked changes count as accepted.</summary>
    public IReadOnlyList<string> Notices { get; init; } = [];

    /// <summary>What could not be read. While there is any, a rule that seems to be missing may stand there.</summary>
    public IReadOnlyList<UnreadPart> Unread { get; init; } = [];

    /// <summary>Its numbered parts, in order.</summary>
    internal IReadOnlyList<NumberedDivision> Divisions { get; init; } = [];

    /// <summary>Whether it has commands that Apparat does not know, which may print headings and numbers.</summary>
    internal bool HasUnknownMarkup { get; init; }

    /// <summary>The lines of a plain text that were left out, since they recur on its pages.</summary>
    internal IReadOnlyList<string> RunningHeads { get; init; } = [];

    /// <summary>Why only a language model can read its rules; null if it is in English.</summary>
    internal string? LanguageProblem { get; init; }

    /// <summary>The names of the files that it was read from, in order.</summary>
    public IEnumerable<string> FileNames => Clauses.Select(c => c.FileName).Where(name => name.Length > 0).Prepend(FileName).Distinct();

    /// <summary>The sentences of all clauses, in order.</summary>
    public IEnumerable<DocumentSentence> Sentences => Clauses.SelectMany(c => c.Sentences);
}

/// <summary>A file to read. Its name may include folders.</summary>
internal sealed record DocumentSource(string FileName, byte[] Bytes);

/// <summary>Pages, or another part of a file, that could not be read.</summary>
/// <param name="Pages">From 1. Empty where the format has no pages.</param>
/// <param name="Notice">What was not read, why, and what to do. It is also among <see cref="Document.Notices"/>.</param>
internal sealed record UnreadPart(string FileName, IReadOnlyList<int> Pages, string Notice);

/// <summary>One paragraph, list item or table row.</summary>
/// <param name="Number">
/// How the document would cite it: "IV.3(a)". Paragraphs of one section share it. Empty where nothing is numbered.
/// </param>
/// <param name="Headings">
/// The headings above it without their numbers, outermost first. A heading that runs into the paragraph is the last.
/// </param>
/// <param name="Text">Its words without number, heading and markup, with single spaces.</param>
/// <param name="Place">Where it begins.</param>
/// <param name="Sentences">Its sentences; at least one.</param>
/// <param name="IsNote">Whether it is no rule: a note, an example, a comment, or repealed or merely proposed text.</param>
internal sealed record DocumentClause(
    string Number,
    IReadOnlyList<string> Headings,
    string Text,
    DocumentPlace Place,
    IReadOnlyList<DocumentSentence> Sentences,
    bool IsNote = false
)
{
    /// <summary>The file that it stands in.</summary>
    public string FileName { get; init; } = "";

    /// <summary>The innermost numbered part that it stands in; null if there is none.</summary>
    internal NumberedDivision? Division { get; init; }

    /// <summary>Whether it only follows the paragraph of a list item or of a heading that runs in, and may not belong to it.</summary>
    internal bool IsLoose { get; init; }

    /// <summary>Why it is no rule, such as "a note" or "repealed"; null unless <see cref="IsNote"/>.</summary>
    public string? Aside
    {
        get => IsNote ? field ?? "a note" : null;
        init;
    }
}

/// <summary>One sentence, or one item of a list that completes a sentence.</summary>
/// <param name="Id">Unique in the document and made from the number of its clause: "IV.3.a", "IV.3-2".</param>
/// <param name="Text">Its words as they stand, with a closing "; and" if it has one.</param>
/// <param name="Place">Where it begins.</param>
/// <param name="LeadIn">
/// For the first sentence of a list item, the sentence that opens the list ("The Board may:"), which may have a lead-in too.
/// </param>
internal sealed record DocumentSentence(string Id, string Text, DocumentPlace Place, DocumentSentence? LeadIn = null)
{
    /// <summary>Whether its words come from text recognition (OCR), which can misread a number.</summary>
    public bool IsRecognised { get; init; }
}

/// <summary>A place in a document.</summary>
/// <param name="Line">From 1: the line of a text file or of a PDF page, or the paragraph of a Word file.</param>
/// <param name="Page">From 1: the page of a PDF. Otherwise 0.</param>
internal readonly record struct DocumentPlace(int Line, int Page = 0);
