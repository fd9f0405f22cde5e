namespace Apparat.Files;

/// <summary>A numbered part of a document: an article, a section or an item of a list.</summary>
internal sealed class NumberedDivision
{
    /// <summary>The numbered part that it stands in; null if there is none.</summary>
    public NumberedDivision? Parent { get; init; }

    /// <summary>"article", "section" or the like; empty if its number has no word.</summary>
    public required string Word { get; init; }

    /// <summary>"IV", "4.2", "a".</summary>
    public required string Numeral { get; init; }

    /// <summary>'(' for "(a)", ')' for "a)", and otherwise '.'.</summary>
    public required char Mark { get; init; }

    public required NumeralStyle Style { get; init; }

    /// <summary>Its place in its list, by its numeral: 4 for "IV", 2 for "4.2".</summary>
    public required int Value { get; init; }

    /// <summary>Its heading; empty if it has none.</summary>
    public string Heading { get; init; } = "";

    /// <summary>Whether it is a schedule or the like, whose numbers start again.</summary>
    public bool IsAttachment { get; init; }

    /// <summary>Whether Apparat counted its number, which the file does not spell out.</summary>
    public bool IsCounted { get; init; }

    /// <summary>Whether <see cref="Citation"/> is what the document prints, and not a count or two bare numbers joined by a dot.</summary>
    public bool IsPrinted =>
        !IsCounted && !(Word.Length == 0 && Mark == '.' && !IsDotted && !char.IsLower(Numeral[0]) && Parent is { Word: "" });

    /// <summary>Whether its numeral holds that of the part around it, as "4.2" does.</summary>
    public bool IsDotted => Prefix.Length > 0;

    /// <summary>The "4." of "4.2"; otherwise empty.</summary>
    public string Prefix => ClauseNumerals.PrefixOf(Numeral);

    /// <summary>This part and those around it, innermost first.</summary>
    public IEnumerable<NumberedDivision> Path
    {
        get
        {
            for (var division = this; division is not null; division = division.Parent)
                yield return division;
        }
    }

    /// <summary>As the document prints it: "Article IV", "4.2", "(a)".</summary>
    public string Label => LabelOf(Numeral);

    /// <summary>In the document's own words: "Article IV, Section 3(a)". A number without a word is a "clause".</summary>
    public string Citation =>
        Parent is null || (Word.Length > 0 && Parent.Word.Length == 0) || (IsDotted && !Path.Any(outer => outer.IsAttachment))
            ? (Word.Length > 0 ? Label : $"clause {Label}")
        : Word.Length > 0 ? $"{Parent.Citation}, {Label}"
        : Mark != '.' || char.IsLower(Numeral[0]) ? $"{Parent.Citation}({Numeral})"
        : Parent.Word.Length > 0 ? $"{Parent.Citation}, paragraph {Numeral}"
        : $"{Parent.Citation}.{Numeral}";

    /// <summary>The same part under another parent.</summary>
    public NumberedDivision Within(NumberedDivision? parent) =>
        new()
        {
            Parent = parent,
            Word = Word,
            Numeral = Numeral,
            Mark = Mark,
            Style = Style,
            Value = Value,
            Heading = Heading,
            IsAttachment = IsAttachment,
            IsCounted = IsCounted,
        };

    /// <summary>The label that another place in its list would have.</summary>
    public string LabelAt(int value) => LabelOf(NumeralAt(value));

    /// <summary>The numeral of another place in its list: "4.03" beside "4.02".</summary>
    public string NumeralAt(int value) => Prefix + ClauseNumerals.Write(value, Style).PadLeft(Numeral[Prefix.Length] == '0' ? 2 : 1, '0');

    private string LabelOf(string numeral) =>
        Word.Length > 0 ? $"{Writing.Capital(Word)} {numeral}"
        : Mark == '.' ? numeral
        : $"({numeral})";
}
