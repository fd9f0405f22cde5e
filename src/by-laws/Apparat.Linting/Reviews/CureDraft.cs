using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace Apparat.Linting.Reviews;

/// <summary>An amendment against a circle, or against the hold of an office, for a person to finish.</summary>
/// <param name="Against">What it is meant to end, without a full stop.</param>
/// <param name="Offers">All cures, those that fit first.</param>
internal sealed partial record CureDraft(string Against, ImmutableArray<CureOffer> Offers)
{
    public const string NotCured = "What it does not cure";
    public const string WaysBack = "Ways back that may remain";

    /// <summary>Goes with every draft.</summary>
    public const string Warning = "This is a draft for a person to finish. No lawyer has checked its wording.";

    /// <summary>The cure that it applies; null if none fits and none was chosen. Then it has only its <see cref="Question"/>.</summary>
    public CureOffer? Cure { get; init; }

    /// <summary>What only the organisation can decide before the draft is of use; mostly empty.</summary>
    public string Question { get; init; } = "";

    /// <summary>What the rules that it changes call themselves: "Bylaws".</summary>
    public string Instrument { get; init; } = "";

    /// <summary>The clause of the cure in one piece, with the names of its slots.</summary>
    public string ModelClause { get; init; } = "";

    public ImmutableArray<CureSlot> Slots { get; init; } = [];

    /// <summary>Those that it changes and those that were added to the worksheet, in the order of the document.</summary>
    public ImmutableArray<DraftSection> Sections { get; init; } = [];

    /// <summary>What happens to those in office today. It stands in the resolution, and not in the rules.</summary>
    public string Transition { get; init; } = "";

    /// <summary>The words to put to the vote, a paragraph on each line.</summary>
    public string Resolution { get; init; } = "";

    /// <summary>What to check, who must agree, and what is not cured.</summary>
    public ImmutableArray<DraftNote> Notes { get; init; } = [];

    /// <summary>The blanks that the resolution still has.</summary>
    public ImmutableArray<string> Blanks => [.. Blank.Matches(Resolution).Select(blank => blank.Value).Distinct()];

    /// <summary>What to read before the resolution.</summary>
    internal IEnumerable<string> Opening =>
        new[]
        {
            Warning,
            Question,
            Blanks.IsEmpty ? "" : $"It has {English.Writing.Count(Blanks.Length, "blank")}, marked [fill in: …].",
        }.Where(text => text.Length > 0);

    [GeneratedRegex(@"(?<blank>\[fill in: [^\[\]]*\])", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    internal static partial Regex Blank { get; }

    public static string BlankFor(string label) => $"[fill in: {label}]";
}

/// <summary>A cure to choose.</summary>
/// <param name="Id">The name of its file.</param>
/// <param name="Title">"Members elect".</param>
/// <param name="When">The rules that it is made for.</param>
/// <param name="Fits">Whether Apparat takes these rules to be such.</param>
internal sealed record CureOffer(string Id, string Title, string When, bool Fits);

/// <summary>A name or a figure in the wording of a cure. Its value is empty while it is open.</summary>
internal sealed record CureSlot(string Name, string Label, string Value);

/// <summary>A section as it stands, and as it would read.</summary>
/// <param name="Key">What <see cref="CureChoices"/> call it.</param>
/// <param name="Place">Its citation with its heading.</param>
/// <param name="Sentences">Today's sentences; none for a new section.</param>
/// <param name="Text">Its new words, a paragraph on each line; empty if it is repealed.</param>
/// <param name="Words">Both versions in one.</param>
internal sealed record DraftSection(
    string Key,
    string Place,
    ImmutableArray<SectionSentence> Sentences,
    string Text,
    ImmutableArray<AmendedWords> Words
)
{
    public bool IsChanged => Words.Any(words => words.Fate != WordChangeKind.Kept);
}

/// <summary>One of today's sentences on the worksheet.</summary>
/// <param name="Id">That of the sentence.</param>
/// <param name="Text">Its words, after the number and the heading of its paragraph if it begins one.</param>
/// <param name="IsProposed">Whether Apparat proposes to strike it.</param>
/// <param name="IsStruck">Whether it is struck, by that proposal or by a choice.</param>
/// <param name="Matter">Why it bears on the cure, as in "It is about vacancies"; mostly empty.</param>
internal sealed record SectionSentence(string Id, string Text, bool IsProposed, bool IsStruck, string Matter);

/// <summary>Remarks on a draft under one heading.</summary>
internal sealed record DraftNote(string Title, ImmutableArray<DraftRemark> Remarks);

/// <summary>A remark, and the key of the section that it quotes if that is not on the worksheet.</summary>
internal sealed record DraftRemark(string Text, string? Section = null);

/// <summary>What a person has decided on the worksheet.</summary>
/// <param name="Cure">The id of the cure; empty for the one that fits best.</param>
/// <param name="Slots">The values of slots, by their names.</param>
/// <param name="Strikes">Whether to strike a sentence, by its id.</param>
/// <param name="Texts">Sections as that person has written them, by their keys, and the transition.</param>
/// <param name="Added">The keys of further sections to work on.</param>
internal sealed record CureChoices(
    string Cure,
    Dictionary<string, string> Slots,
    Dictionary<string, bool> Strikes,
    Dictionary<string, string> Texts,
    string[] Added
)
{
    /// <summary>The key of the transition among <see cref="Texts"/>. No sentence has such an id.</summary>
    public const string Transition = "(transition)";

    public static CureChoices None => new("", [], [], [], []);
}
