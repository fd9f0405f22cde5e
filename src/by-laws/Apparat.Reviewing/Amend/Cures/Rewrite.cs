namespace Apparat.Reviewing;

/// <summary>What one cure does to the sentences of a document, with the choices of a person.</summary>
internal sealed class Rewrite
{
    private readonly CureChoices _choices;

    public Rewrite(CurePlan plan, CureChoices choices)
    {
        (Plan, _choices, Slots) = (plan, choices, new(Known, choices.Slots));
        Replaced = plan.Sentences.Find(sentence => sentence.Id == choices.Replaces) ?? plan.Replaced;
        Home = Replaced?.Section ?? plan.Home;
        var settled = plan.Sentences.Where(one => one.Id != Replaced?.Id && ChoiceFor(one.Id) is not "").SelectMany(one => one.Matters);
        Parts = NeededParts([.. settled]);
        Wording = Typed(CureChoices.Wording) ?? string.Join(' ', Parts.Where(IsSaid).Select(part => Slots.Fill(part.Words)));
        Changed = [.. plan.Sentences.Where(IsInChangedSection).Select(one => one.Section).DistinctBy(section => section.Key)];

        bool IsInChangedSection(PlannedSentence sentence) => sentence.Section.Key == Home.Key || NewWordsOf(sentence.Id) is not null;
    }

    public CurePlan Plan { get; }

    public SlotValues Slots { get; }

    /// <summary>Null if the wording only adds to the rules.</summary>
    public PlannedSentence? Replaced { get; }

    /// <summary>The section into which the wording goes.</summary>
    public DocumentSection Home { get; }

    /// <summary>The sentences of the cure that these rules need.</summary>
    public List<CurePart> Parts { get; }

    public string Wording { get; }

    /// <summary>The sections that change, in their order.</summary>
    public List<DocumentSection> Changed { get; }

    public string Transition => Typed(CureChoices.Transition) ?? Slots.Fill(Plan.Cure.Transition);

    private bool StandsInPlace => Replaced is { StandsAlone: true };

    /// <summary>What takes the place of a sentence: null if it stays, and empty if it is struck.</summary>
    public string? NewWordsOf(string id)
    {
        if (id == Replaced?.Id)
            return StandsInPlace ? Wording : "";
        return ChoiceFor(id);
    }

    /// <summary>The paragraph that is added at the end of a section; mostly empty.</summary>
    public string AdditionTo(DocumentSection section) => section.Key == Home.Key && !StandsInPlace ? Wording : "";

    /// <summary>How a resolution would name a section.</summary>
    public string Refer(DocumentSection section) =>
        section.Instrument == Home.Instrument ? section.Citation : $"{section.Citation} of the {section.Instrument.Name}";

    /// <summary>"Section 3 (Elections)".</summary>
    public string PlaceOf(DocumentSection section) =>
        section.Instrument == Home.Instrument ? section.Place : $"{section.Instrument.Name}, {section.Place}";

    private string? ChoiceFor(string id)
    {
        if (_choices.Rewordings?.GetValueOrDefault(id) is { } typed)
            return Tidy(typed) is var words && words == Plan.Sentences.Find(sentence => sentence.Id == id)?.Text ? null : words;
        return _choices.Strikes.GetValueOrDefault(id) ? "" : null;
    }

    private List<CurePart> NeededParts(HashSet<Matter?> settled) =>
        Plan.Cure.Parts.FindAll(part =>
            !settled.Contains(part.Unless)
            && (part.WithMajority is not { } named || Plan.WithMajority.Contains(named))
            && (part.WithoutMajority is not { } unnamed || !Plan.WithMajority.Contains(unnamed))
        );

    // Where outsiders fill every seat, none is left for the board.
    private bool IsSaid(CurePart part) => !(part.Words.Contains("{rest}", StringComparison.Ordinal) && Slots.Number("rest") == 0);

    private string Known(string slot)
    {
        if (slot != "rules")
            return Plan.Names.Of(slot);
        var name = Home.Instrument.Name;
        return name[^1] is 's' or 'S' ? $"these {name}" : $"this {name}";
    }

    private string? Typed(string key) => _choices.Texts.TryGetValue(key, out var typed) ? Tidy(typed) : null;

    private string Tidy(string typed) =>
        string.Join(
            '\n',
            from line in Slots.FillBlanks(typed).ReplaceLineEndings("\n").Split('\n')
            let words = line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries)
            where words.Length > 0
            select string.Join(' ', words)
        );
}
