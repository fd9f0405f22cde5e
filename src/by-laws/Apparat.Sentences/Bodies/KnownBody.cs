namespace Apparat.Sentences;

/// <summary>A body or office while the document is being read. Of two sentences that give the same fact, the first counts.</summary>
internal sealed class KnownBody(string name, BodyKind kind, string noun)
{
    public string Name => name;
    public BodyKind Kind => kind;

    /// <summary>The main word of its name, as a symbol: "committee" for the Finance Committee.</summary>
    public string Noun => noun;

    public SortedSet<string> Also { get; } = new(StringComparer.OrdinalIgnoreCase);
    public string? Each { get; set; }
    public int Mentions { get; set; }
    public int? LeastSeats { get; set; }
    public int? MostSeats { get; set; }
    public string? Term { get; set; }
    public int TermYears { get; set; }
    public string? Meets { get; set; }
    public KnownBody? Of { get; set; }

    public KnownBody? PartOf { get; init; }

    /// <summary>Its parts, by who fills them.</summary>
    public Dictionary<KnownBody, KnownBody> Parts { get; } = [];

    /// <summary>Whether the document gives it a part to play. A name that is only mentioned is left out of the result.</summary>
    public bool HasRole { get; set; }

    public bool IsOffice => kind == BodyKind.Office;
    public bool IsCommittee => kind == BodyKind.Committee;
    public bool HasSeats => IsOffice || IsCommittee;

    public void ForgetFacts() => (LeastSeats, MostSeats, Term, Meets) = (null, null, null, null);

    /// <summary>Its seats, term and calendar as sentences of a scenario.</summary>
    public IEnumerable<string> Declarations()
    {
        var seats = (LeastSeats, MostSeats) switch
        {
            ({ } least, { } most) => least == most
                ? ScenarioPhraseWriter.Whole(most)
                : $"{ScenarioPhraseWriter.Whole(least)} to {ScenarioPhraseWriter.Whole(most)}",
            ({ } least, null) => $"at least {ScenarioPhraseWriter.Whole(least)}",
            (null, { } most) => $"at most {ScenarioPhraseWriter.Whole(most)}",
            _ => null,
        };
        if (seats is not null)
            yield return $"{name} has {seats} seats";
        if (Term is not null)
            yield return $"{(Each is null ? name : $"each {Each}")} holds office {(char.IsAsciiDigit(Term[0]) ? "for " : "")}{Term}";
        if (Meets is not null)
            yield return $"{name} {(Inflection.IsPlural(name) ? "meet" : "meets")} {Meets}";
    }

    public Body ToBody(bool governs) =>
        new(name, kind)
        {
            Also = [.. Also.Append(Each ?? name).Except([name], StringComparer.OrdinalIgnoreCase)],
            Each = Each,
            LeastSeats = LeastSeats,
            MostSeats = MostSeats,
            Term = Term,
            Meets = Meets,
            Of = Of?.Name,
            PartOf = PartOf?.Name,
            Governs = governs,
        };
}
