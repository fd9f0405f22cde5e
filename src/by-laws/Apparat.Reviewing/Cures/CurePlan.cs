using System.Text.RegularExpressions;
using Apparat.Documents;
using Apparat.Reviewing.Citing;
using Apparat.Reviewing.Proofreading;

namespace Apparat.Reviewing.Cures;

/// <summary>A sentence with its section, and with what it settles.</summary>
internal sealed record PlannedSentence(DocumentSentence Sentence, DocumentSection Section, HashSet<Matter> Matters)
{
    /// <summary>The sentence that opens the list in which its paragraph is an item; mostly null.</summary>
    public DocumentSentence? LeadIn { get; init; }

    public string Id => Sentence.Id;

    public string Text => Sentence.Text;
}

/// <summary>Where a part of a cure goes: after a sentence, or else at the end of a section.</summary>
internal sealed record PartPlace(DocumentSection Section, string? After = null);

/// <summary>What one cure would strike in one document, and where its parts would go. No choice of a person changes that.</summary>
internal sealed partial class CurePlan
{
    private readonly SentenceMatters _matters;
    private readonly Dictionary<string, PlannedSentence> _byId;
    private readonly HashSet<string> _proposed = [];

    public CurePlan(Cure cure, CureTarget target, Document document, List<DocumentSection> sections, CancellationToken cancel)
    {
        var body = target.BodyFor(cure);
        (Cure, Names) = (cure, new(target, body, string.Join('\n', sections.Select(section => section.Text))));
        _matters = new(target, body, Names, cure, document);
        foreach (var section in sections)
        {
            cancel.ThrowIfCancellationRequested();
            Sentences.AddRange(
                from line in section.Lines
                from one in _matters.In(line.Clause)
                select new PlannedSentence(one.Sentence, section, one.Matters) { LeadIn = line.Clause.Sentences[0].LeadIn }
            );
        }
        _byId = Sentences.ToDictionary(sentence => sentence.Id);
        foreach (var sentence in Sentences.Where(IsReplaced))
            _proposed.Add(sentence.Id);
        Main = FindMain(sections);
    }

    public Cure Cure { get; }

    public CureNames Names { get; }

    public List<PlannedSentence> Sentences { get; } = [];

    /// <summary>Where the parts go that have no place of their own.</summary>
    public PartPlace Main { get; }

    // "The affairs of the Club are managed by a Board| of five to nine directors."
    [GeneratedRegex(
        @"^.*\b(managed|governed|vested|administered|conducted|exercised|run)\b.{0,60}?\b(by|in|of) (a|an|the|its) (\w+ )?(board|committee|council)( of (directors|trustees|governors))?\b",
        ProofreadDocument.Words,
        Timeout.Infinite
    )]
    private static partial Regex Vesting { get; }

    [GeneratedRegex(
        @"\b(?<share>two[- ]thirds|three[- ](quarters|fourths))|\b(?<half>majority)|\b(plurality|(highest|greatest|most) (number of )?votes)\b",
        ProofreadDocument.Words,
        Timeout.Infinite
    )]
    private static partial Regex WinningVote { get; }

    /// <summary>How many of the votes cast a winner needs today; empty unless the sentences on the election agree.</summary>
    public string Vote =>
        Sentences
            .Where(one => one.Matters.Overlaps([Matter.Choosing, Matter.Candidates]) && !one.Matters.Contains(Matter.Nomination))
            .SelectMany(one => WinningVote.Matches(one.Text))
            .Select(vote =>
                vote.Groups["share"].Success ? vote.Value.ToLowerInvariant()
                : vote.Groups["half"].Success ? "a majority"
                : "at least one"
            )
            .Distinct()
            .ToList()
            is [var only]
            ? only
            : "";

    public PlannedSentence this[string id] => _byId[id];

    /// <summary>What stays of a struck sentence, since the body must go on governing; mostly empty.</summary>
    public static string RemainderOf(DocumentSentence sentence) =>
        Vesting.Match(sentence.Text) is { Success: true } vesting && vesting.Length + 1 < sentence.Text.Length ? $"{vesting.Value}." : "";

    public bool Proposes(string id) => _proposed.Contains(id);

    /// <summary>The matter by which a sentence bears on the cure; null if it does not.</summary>
    public Matter? BearingOf(PlannedSentence sentence) => FirstOf(Cure.Strikes.Concat(Cure.Reads), sentence);

    public static Matter? FirstOf(IEnumerable<Matter> matters, PlannedSentence sentence) =>
        matters.Where(sentence.Matters.Contains).Select(matter => (Matter?)matter).FirstOrDefault();

    public PartPlace PlaceOf(CurePart part) =>
        part.At == Matter.Amending
            ? PlaceOf(Matter.Amending, one => one.Section.Instrument == Main.Section.Instrument) ?? new(Main.Section)
            : PlaceOf(part.At) ?? Main;

    // The items of a list go with the sentence that opens it. A sentence that only says "final" may be about any decision.
    private bool IsReplaced(PlannedSentence sentence) =>
        (sentence.LeadIn is { } leadIn && _proposed.Contains(leadIn.Id) && _byId[leadIn.Id].Section == sentence.Section)
        || Cure.Strikes.Any(matter => sentence.Matters.Contains(matter) && (matter != Matter.Finality || IsOnMembership(sentence.Section)));

    private bool IsOnMembership(DocumentSection section) =>
        section.Sentences.Any(one => _byId[one.Id].Matters.Overlaps([Matter.Admission, Matter.Expulsion]));

    private PartPlace FindMain(List<DocumentSection> sections) =>
        Cure.Strikes.Concat(Cure.Reads).Select(matter => PlaceOf(matter)).FirstOrDefault(place => place is not null) ?? new(sections[^1]);

    private PartPlace? PlaceOf(Matter matter) => PlaceOf(matter, one => Proposes(one.Id) || !Cure.Strikes.Contains(matter));

    // A whole sentence cannot stand in a list that completes another, unless that list goes too.
    private PartPlace? PlaceOf(Matter matter, Func<PlannedSentence, bool> fits) =>
        Sentences
            .Where(one => one.Matters.Contains(matter) && fits(one))
            .MaxBy(one => (_matters.IsHeadingOf(one.Section.Heading, matter), _matters.IsCited(one.Sentence, matter))) switch
        {
            null => null,
            var found when !Proposes(found.Id) && !found.Text.EndsWith('.') => new(found.Section),
            { LeadIn: { } leadIn } found when !Proposes(leadIn.Id) && !char.IsUpper(found.Text[0]) => new(found.Section),
            var found => new(found.Section, found.Id),
        };
}
