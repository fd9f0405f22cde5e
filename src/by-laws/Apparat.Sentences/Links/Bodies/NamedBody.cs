namespace Apparat.Sentences;

/// <summary>A body, an office or a group of people, under all the names that a text gives it.</summary>
internal sealed class NamedBody(BodyName name, int sentence)
{
    private readonly List<BodyName> _names = [name];
    private readonly HashSet<string> _heads = [name.Head];
    private bool _isOneOfMany = name.IsOneOfMany;
    private string? _shown;

    /// <summary>One for each time that the text names it.</summary>
    public IReadOnlyList<BodyName> Names => _names;

    /// <summary>The index of the first sentence that names it.</summary>
    public int Sentence => sentence;

    public BodyName Name => name;

    public string Head => name.Head;

    /// <summary>Whether its name is that of several people, as "the regional secretaries" is.</summary>
    public bool IsMany => !Head.Is(WordClass.Body) ? _isOneOfMany : name.IsPlural;

    public bool IsOnePerson =>
        !IsMany
        && !IsElectorate
        && !Head.Is(WordClass.Body | WordClass.Organisation | WordClass.Meeting)
        && (Head.Is(WordClass.Office) || (IsChosen && Head.Is(WordClass.Outsider)) || IsCalledHeOrShe || IsProperName);

    /// <summary>The same, or its title is that of a person. A noun that no list has is one if it acts, and nobody counts its seats.</summary>
    public bool IsPerson =>
        IsOnePerson
        || (
            !IsMany
            && !IsElectorate
            && (
                Head.Is(WordClass.Title)
                || (Head == "executive" && !HasSeats && HasOutsideName)
                || (Acts && !HasSeats && !Head.Is(WordClass.Somebody | WordClass.Organisation | WordClass.Meeting))
            )
        );

    /// <summary>Whether some sentence counts its seats, or speaks of its members.</summary>
    public bool HasSeats { get; set; }

    /// <summary>Whether it takes no article, as the name of a person or a firm does.</summary>
    public bool IsProperName =>
        _names.TrueForAll(one =>
            one.Head != Head || one is { HasCapitals: true, HasArticle: false } && (!one.IsPlural || one.Modifiers is [_, ..])
        )
        && (
            !Head.Is(WordClass.Somebody & ~WordClass.Outsider)
            || name is { Head: "group", Modifiers: [var first] } && !first.Is(WordClass.Main | WordClass.Lesser)
        );

    /// <summary>Whether its name shows that it is not the main one of its kind.</summary>
    public bool IsLesser => name.Modifiers.Any(word => word.Is(WordClass.Lesser));

    /// <summary>Whether its name is that of somebody outside the rules, such as a mayor or a city council.</summary>
    public bool HasOutsideName =>
        _names.Exists(one => one.Head != Head && one.Head.Is(WordClass.Outsider) && !one.IsOneOfMany)
        || (
            Head.Is(WordClass.Outsider | WordClass.Organisation)
                ? !IsMany || Head is "founder" or "co-founder" or "sponsor" or "holding"
                : !IsMany && name.Modifiers.Any(word => word.Is(WordClass.Outsider))
        );

    /// <summary>Whether its name is that of a meeting of all members.</summary>
    public bool IsGeneralMeeting => Head.Is(WordClass.Meeting) || (Head is "assembly" or "body" && name.Modifiers.Contains("general"));

    /// <summary>Whether it is a house of a parliament, and not a building or a branch.</summary>
    public bool IsChamber => Head == "house" && (IsChosen || name.Modifiers.Any(word => word.Is(WordClass.Delegate)));

    public bool IsCalledHeOrShe { get; set; }

    /// <summary>Whether they are ordinary members or voters.</summary>
    public bool IsElectorate { get; set; }

    /// <summary>Whether some sentence lets it govern or use a power.</summary>
    public bool Acts { get; set; }

    /// <summary>Whether some sentence lets somebody choose it by its name.</summary>
    public bool IsChosen { get; set; }

    /// <summary>Whether the text treats it as somebody, or its noun says so.</summary>
    public bool IsSomebody => Acts || IsChosen || Head.Is(WordClass.Somebody & ~WordClass.Outsider);

    /// <summary>Its fullest name.</summary>
    public string Shown => _shown ??= _names.Where(one => one.Head == Head).Select(one => one.Shown(IsMany)).MaxBy(words => words.Length)!;

    public bool HasNameWith(string head) => _heads.Contains(head);

    public void Add(BodyName other)
    {
        _names.Add(other);
        _heads.Add(other.Head);
        _isOneOfMany |= other.Head == Head && other.IsOneOfMany;
        _shown = null;
    }
}
