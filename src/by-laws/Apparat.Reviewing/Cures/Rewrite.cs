using Apparat.Linting.Reviews;
using Apparat.Reviewing.Citing;

namespace Apparat.Reviewing.Cures;

/// <summary>A section on the worksheet, with its new words.</summary>
/// <param name="Section">The old one; for a new section, the one that it follows.</param>
/// <param name="Text">A paragraph on each line; empty if it is repealed.</param>
/// <param name="IsNew">Whether it is a new section.</param>
internal sealed record RewrittenSection(DocumentSection Section, string Text, bool IsNew = false)
{
    public string Key => IsNew ? $"(after {Section.Key})" : Section.Key;

    public string Before => IsNew ? "" : Section.Text;

    public bool IsChanged => Text != Before;

    /// <summary>The number of a new section, which leaves all others theirs: "Section 3A". Empty where sections have none.</summary>
    public static string LabelAfter(DocumentSection section) => section.Part is { } part ? $"{part.Label}A" : "";
}

/// <summary>One cure, written into the sections of a document with the choices of a person.</summary>
internal sealed class Rewrite
{
    private readonly CureChoices _choices;
    private readonly ILookup<PartPlace, CurePart> _placed;

    public Rewrite(CurePlan plan, List<DocumentSection> all, CureChoices choices)
    {
        (Plan, _choices, Slots) = (plan, choices, new(Known, choices.Slots));
        var settled = plan.Sentences.Where(Stays).SelectMany(sentence => sentence.Matters).ToHashSet();
        Parts = plan.Cure.Parts.FindAll(part => !(part.Unless is { } matter && settled.Contains(matter)));
        _placed = Parts.Where(part => part.At != Matter.New).ToLookup(plan.PlaceOf);
        var worked = plan
            .Sentences.Where(sentence => plan.Proposes(sentence.Id) || IsStruck(sentence.Id))
            .Select(sentence => sentence.Section)
            .Concat(_placed.Select(same => same.Key.Section))
            .Append(plan.Main.Section)
            .Select(section => section.Key)
            .Concat([.. choices.Added, .. choices.Texts.Keys])
            .ToHashSet();
        foreach (var section in all.Where(section => worked.Contains(section.Key)))
        {
            Sections.Add(Edited(new(section, Write(section))));
            if (section == plan.Main.Section && NewSection() is [_, ..] text)
                Sections.Add(Edited(new(section, text, IsNew: true)));
        }
    }

    public CurePlan Plan { get; }

    public SlotValues Slots { get; }

    /// <summary>Those that the document does not make needless.</summary>
    public List<CurePart> Parts { get; }

    public List<RewrittenSection> Sections { get; } = [];

    public string Transition =>
        _choices.Texts.TryGetValue(CureChoices.Transition, out var own) ? Tidy(own) : Slots.Fill(Plan.Cure.Transition);

    /// <summary>What a person has written in place of whole sections.</summary>
    public IEnumerable<string> TypedTexts => _choices.Texts.Values;

    public bool IsStruck(string id) => _choices.Strikes.GetValueOrDefault(id, Plan.Proposes(id));

    /// <summary>Whether a sentence stands in the amended document as it does today.</summary>
    public bool Stays(PlannedSentence sentence) =>
        _choices.Texts.TryGetValue(sentence.Section.Key, out var own)
            ? own.Contains(sentence.Text, StringComparison.Ordinal)
            : !IsStruck(sentence.Id);

    /// <summary>How another section, or a resolution, would name one.</summary>
    public string Refer(DocumentSection section) =>
        section.Instrument == Plan.Main.Section.Instrument ? section.Citation : $"{section.Citation} of the {section.Instrument.Name}";

    private string Known(string slot) =>
        slot switch
        {
            "rules" => Plan.Main.Section.Instrument.Name is var name && name[^1] is 's' or 'S' ? $"these {name}" : $"this {name}",
            "vote" => Plan.Vote,
            "clause" => Protected(),
            _ => Plan.Names.Of(slot),
        };

    private string Protected()
    {
        var sections = _placed
            .Where(same => same.Any(part => part.At != Matter.Amending))
            .Select(same => same.Key.Section)
            .Concat(Plan.Cure.Parts.Except(Parts).Select(part => Settling(part.Unless)).OfType<DocumentSection>())
            .Select(section => section.Key)
            .ToHashSet();
        var inOrder = Plan
            .Sentences.Select(sentence => sentence.Section)
            .DistinctBy(one => one.Key)
            .Where(one => sections.Contains(one.Key))
            .ToList();
        if (inOrder.Exists(section => section.IsCitedByWords))
            return Slots.Fill(Plan.Cure.Protects);
        var added =
            NewSection().Length > 0
            && Plan.Main.Section is { Part: { } part, Citation: var main }
            && main.EndsWith(part.Numeral, StringComparison.Ordinal)
                ? $"{main}A"
                : "";
        var citations = inOrder
            .SelectMany(section => new[] { Refer(section), section == Plan.Main.Section ? added : "" })
            .Where(one => one.Length > 0)
            .ToList();
        return string.Join(citations.Exists(one => one.Contains(',', StringComparison.Ordinal)) ? "; " : ", ", citations);
    }

    // The size and the term belong to the cure, even where the document has them already.
    private DocumentSection? Settling(Matter? matter) =>
        matter is Matter.Size or Matter.Term ? Plan.Sentences.Find(one => Stays(one) && one.Matters.Contains(matter.Value))?.Section : null;

    private RewrittenSection Edited(RewrittenSection section) =>
        _choices.Texts.TryGetValue(section.Key, out var own) ? section with { Text = Tidy(own) } : section;

    private string Tidy(string typed) =>
        Lines(Slots.FillBlanks(typed).ReplaceLineEndings("\n").Split('\n').Select(line => Words(line.Split([' ', '\t']))));

    private string NewSection() =>
        Say(Parts.Where(part => part.At == Matter.New)) is not [_, ..] words ? ""
        : RewrittenSection.LabelAfter(Plan.Main.Section) is [_, ..] label ? $"{label}. {words}"
        : words;

    private string Write(DocumentSection section)
    {
        var lines = section.Lines.ConvertAll(line =>
            Words(
                line.Clause.Sentences.SelectMany(one =>
                    new[] { IsStruck(one.Id) ? CurePlan.RemainderOf(one) : one.Text, Say(_placed[new(section, one.Id)]) }
                )
            )
                is [_, ..] words
                ? line.Label + words
                : ""
        );
        var last = Say(_placed[new(section)]);
        var endsWithSentence = section.Lines is [{ Label: "" }] && lines[0].EndsWith('.');
        return endsWithSentence ? Words([lines[0], last]) : Lines(lines.Append(last));
    }

    // Where outsiders fill every seat, none is left for the board.
    private string Say(IEnumerable<CurePart> parts) =>
        Words(
            parts
                .Where(part => !(part.Words.Contains("{rest}", StringComparison.Ordinal) && Slots.Number("rest") == 0))
                .Select(part => Slots.Fill(part.Words))
        );

    private static string Words(IEnumerable<string> parts) => string.Join(' ', parts.Where(part => part.Length > 0));

    private static string Lines(IEnumerable<string> lines) => string.Join('\n', lines.Where(line => line.Length > 0));
}
