namespace Apparat.ByLaws;

/// <summary>What the check of a vote found when it was recorded. No later rule or version of Apparat alters its result.</summary>
internal sealed record RecordedResult
{
    /// <summary>In a few words: "Carried 25-2".</summary>
    public string Result { get; init; } = "";

    /// <summary>What Apparat proposed from the figures; null if the chair declared a result, or a later ballot gave it.</summary>
    public CountVerdict? Proposed { get; init; }

    public string[] Elected { get; init; } = [];

    /// <summary>The candidates who were level, also once that tie was broken.</summary>
    public string[] Tied { get; init; } = [];

    /// <summary>The id of the majority by which it was checked.</summary>
    public string? Decision { get; init; }

    /// <summary>That majority and the quorum, in words.</summary>
    public string Rule { get; init; } = "";

    /// <summary>Where they were read.</summary>
    public string Clauses { get; init; } = "";

    /// <summary>What a proposed result needed, in a sentence for the minutes.</summary>
    public string Basis { get; init; } = "";

    /// <summary>Null if the minutes cannot say.</summary>
    public bool? HadQuorum { get; init; }

    /// <summary>The guesses on which a proposed result rests, in brackets.</summary>
    public string Marks { get; init; } = "";

    /// <summary>Why the rules contradict what was declared.</summary>
    public string? Objection { get; init; }

    /// <summary>Whether it is checked again when a rule is confirmed. That may change its marks and its objection, but not its result.</summary>
    public bool IsProvisional { get; init; }

    /// <summary>Whether a rule was corrected since, so that a new count would give another result.</summary>
    public bool IsOutdated { get; init; }

    /// <summary>Whether the head count has changed since, so that the result would turn, and nobody has said why.</summary>
    public bool IsHeadcountInDoubt { get; init; }

    /// <summary>Its sentences in the minutes, if no figures decided it, or its file lacks the parts to write them from.</summary>
    public string? Sentences { get; init; }

    /// <summary>Whether its marks say that a rule is not confirmed.</summary>
    public bool RestsOnGuess => Marks.Contains("[Not confirmed", StringComparison.Ordinal);

    /// <summary>Its result as people are shown it. A stored meeting may have one that was proposed by a guess.</summary>
    public string Shown =>
        !RestsOnGuess ? Result
        : Proposed == CountVerdict.Carried ? Result.Replace("Carried", "Enough votes", StringComparison.Ordinal)
        : Proposed == CountVerdict.Elected ? $"Enough votes for {Writing.List(Elected)}"
        : Proposed == CountVerdict.Tied && Elected is not [] ? $"Enough votes for {Writing.List(Elected)}; {Writing.List(Tied)} tied"
        : Result;

    /// <summary>All that stands in brackets after it.</summary>
    public string AllMarks => IsHeadcountInDoubt ? $"{Marks} [Not settled: the head count has changed since.]".TrimStart() : Marks;
}
