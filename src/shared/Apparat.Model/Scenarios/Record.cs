namespace Apparat.Model;

/// <summary>One recorded holding of a seat.</summary>
/// <param name="Person">Who.</param>
/// <param name="Organ">Where.</param>
/// <param name="From">First day.</param>
/// <param name="Until">Day of leaving; null if still there on the record's last day.</param>
/// <param name="Source">Where this comes from.</param>
public sealed record Tenure(PersonId Person, OrganId Organ, DateOnly From, DateOnly? Until, Citation Source)
{
    /// <summary>The name in the record. It distinguishes those who are not among the scenario's people.</summary>
    public string Name { get; init; } = "";

    /// <summary>The name of the branch that this seat leads; null if any seat of the body will do.</summary>
    public string? Branch { get; init; }
}

/// <summary>What really happened to the seats: never an input of a forward run, only of checks and of replay up to a day.</summary>
/// <param name="Tenures">Recorded holdings.</param>
/// <param name="Covers">The organs whose holders the record gives completely.</param>
/// <param name="Deaths">Recorded days of death.</param>
public sealed record Record(
    ImmutableArray<Tenure> Tenures,
    ImmutableArray<OrganId> Covers,
    ImmutableArray<(PersonId Person, DateOnly Day)> Deaths
)
{
    /// <summary>Whether every natural death of a named person is a dated event, so that nobody else dies of age.</summary>
    public bool DeathsAreGiven { get; init; }

    /// <summary>No record.</summary>
    public static Record Empty { get; } = new([], [], []);
}

/// <summary>An entry of the bibliography.</summary>
/// <param name="Key">As cited.</param>
/// <param name="Kind">As BibTeX calls it: book, article, misc.</param>
/// <param name="Fields">Its fields: author, title, year and so on.</param>
public sealed record Source(string Key, string Kind, ImmutableDictionary<string, string> Fields)
{
    /// <summary>The fields as BibTeX has them, with accents, protected capitals and joined names as they were written.</summary>
    public ImmutableDictionary<string, string> Tex { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The surnames of its authors, or else of its editors.</summary>
    public ImmutableArray<string> Surnames { get; init; } = [];

    /// <summary>False if its entry says <c>checked = {no}</c>: it is cited from memory.</summary>
    public bool IsOpened => Fields.GetValueOrDefault("checked") != "no";

    /// <summary>Its author's surname; without one its short title, its journal or its title.</summary>
    internal string InShort =>
        Surnames is [var first, ..]
            ? first
            : Field("author") ?? Field("shorttitle") ?? Field("journal") ?? Field("title") ?? Key.TrimEnd('.');

    /// <summary>Author, title, where it was printed, and year.</summary>
    public string Citation()
    {
        string?[] parts = [Field("author"), Field("title"), Field("journal") ?? Field("booktitle") ?? Field("publisher"), Field("year")];
        return string.Join(". ", parts.Where(p => !string.IsNullOrEmpty(p)));
    }

    // The parts of a citation are joined with full stops, so a field's own must go.
    private string? Field(string name) => Fields.GetValueOrDefault(name)?.TrimEnd('.');
}
