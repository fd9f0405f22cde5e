namespace Apparat.Reviewing;

/// <summary>What a motion does to some words.</summary>
internal enum WordChangeKind
{
    Kept,
    Struck,
    Inserted,
}

/// <summary>Some words of a clause, with the spaces around them.</summary>
internal sealed record AmendedWords(string Text, WordChangeKind Fate);

/// <summary>A clause with the words that a motion strikes out and inserts.</summary>
internal sealed record AmendedClause(string Citation, ImmutableArray<AmendedWords> Words)
{
    /// <summary>The clause as it stands; empty for a new one.</summary>
    public string Before => Without(WordChangeKind.Inserted);

    /// <summary>The clause as it would read; empty if all of it is struck out.</summary>
    public string After => Without(WordChangeKind.Struck);

    private string Without(WordChangeKind fate) => string.Concat(Words.Where(w => w.Fate != fate).Select(w => w.Text)).Trim();
}

/// <summary>A set of rules with its own numbers, such as a constitution or the by-laws that follow it.</summary>
/// <param name="Index">Its place among those that were read together.</param>
/// <param name="Name">What it calls itself: "Bylaws".</param>
/// <param name="NewClause">What a clause on a new subject would be: "a new clause at the end".</param>
/// <param name="Doubt">Why a motion cannot safely name it and its clauses; empty if it can.</param>
internal sealed record GoverningDocument(int Index, string Name, string NewClause, string Doubt);

/// <summary>Where a sentence stands in its document, for a motion to name.</summary>
/// <param name="Instrument">The rules that it is part of.</param>
/// <param name="Citation">In the document's own words: "Article IV, Section 3(a)".</param>
/// <param name="Heading">The heading of its section; empty if that has no number or no heading.</param>
/// <param name="Clause">The id of the first sentence of its paragraph, or of the paragraph that opens its list.</param>
/// <param name="Label">The number before it if it begins an item of a list: "(a)". Otherwise empty.</param>
/// <param name="NewClause">What a new clause on the same subject would be: "a new paragraph at the end of Article IV".</param>
internal sealed record ClausePlace(
    GoverningDocument Instrument,
    string Citation,
    string Heading,
    string Clause,
    string Label,
    string NewClause
)
{
    /// <summary>All headings above it but the title.</summary>
    public ImmutableArray<string> Subjects { get; init; } = [];

    /// <summary>Whether it only follows the part that is cited, and may not belong to it.</summary>
    public bool IsLoose { get; init; }

    /// <summary>"Article IV of the Constitution".</summary>
    public string InFull => $"{Citation} of the {Instrument.Name}";
}

/// <summary>One thing to do in order to pass a motion, with the clauses that ask for it.</summary>
internal sealed record AdoptionStep(string Text, ImmutableArray<string> Quotes)
{
    /// <summary>Whether it is the last line, which only lists further clauses to read.</summary>
    public bool IsReading { get; init; }

    /// <summary>On the last step from guessed rules, the clauses that people are shown in place of all steps.</summary>
    public ImmutableArray<string> Instead { get; init; } = [];

    /// <summary>The lines for people: the steps if their rules were given, and otherwise the clauses.</summary>
    public static IEnumerable<string> Shown(ImmutableArray<AdoptionStep> steps) =>
        steps is [.., { Instead: [_, ..] clauses }] ? clauses : Numbered(steps);

    /// <summary>A line for each step.</summary>
    public static IEnumerable<string> Numbered(ImmutableArray<AdoptionStep> steps) =>
        steps.Select((step, at) => step.IsReading || steps.Length == 1 ? step.Text : $"{at + 1}. {step.Text}");
}
