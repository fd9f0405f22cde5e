namespace Apparat.Readers;

/// <summary>What the user has decided about a document. The same choices serve its next version.</summary>
/// <param name="From">The first day of the scenario, usually today.</param>
internal sealed record ImportChoices(DateOnly From)
{
    /// <summary>The value of <see cref="Law"/> for by-laws that stand alone.</summary>
    public const string NoLaw = "none";

    /// <summary>For a reading that no choice, law or day bears on.</summary>
    internal static ImportChoices None { get; } = new(DateOnly.FromDateTime(DateTime.UnixEpoch)) { Law = NoLaw };

    /// <summary>What sentences mean, by their keys. An empty list sets a sentence aside.</summary>
    public ImmutableDictionary<string, ImmutableArray<string>> Sentences { get; init; } =
        ImmutableDictionary<string, ImmutableArray<string>>.Empty;

    /// <summary>The id of a law or <see cref="NoLaw"/>; null takes the one that is proposed.</summary>
    public string? Law { get; init; }

    /// <summary>The number of seats or of ordinary members, by the name of the body.</summary>
    public ImmutableDictionary<string, int> Sizes { get; init; } = ImmutableDictionary<string, int>.Empty;

    /// <summary>The share of the ordinary members who come to a meeting, from 0 to 1.</summary>
    public double? Turnout { get; init; }

    /// <summary>The answers for the page of rules. They are kept beside the document, not in the folder of an import.</summary>
    internal SavedAnswers Answers { get; init; } = SavedAnswers.None;

    /// <summary>Parts of the scenario that the user wrote by hand, as YAML by their path: "people", "bodies/Board". Empty if deleted.</summary>
    internal ImmutableSortedDictionary<string, string> Edits { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>The sentences, with their ids, that the scenario had when those parts were written.</summary>
    internal ImmutableArray<SentenceVersion> Earlier { get; init; } = [];

    /// <summary>Gives the files that those parts name, such as a table of people.</summary>
    internal Func<string, byte[]?>? Open { get; init; }

    /// <summary>Whether the user wrote "under" by hand, so that <see cref="Law"/> has no effect.</summary>
    public bool HasEditedLaw => Edits.ContainsKey("under");

    /// <summary>Whether the user wrote a body by hand, so that neither the document nor <see cref="Sizes"/> changes it.</summary>
    public bool HasEditedBody(string name) => Edits.ContainsKey(DraftYamlWriter.BodiesPath + name);

    /// <summary>The id of the law that was chosen, or else of the one that a document points to; null for none.</summary>
    internal string? LawFor(ImportedDocument document) => Law is NoLaw ? null : Law ?? document.ProposedLaw?.Law.Id;

    /// <summary>These choices and one more: what a sentence means, or nothing to set it aside.</summary>
    public ImportChoices With(string key, params ImmutableArray<string> readings) =>
        this with
        {
            Sentences = Sentences.SetItem(key, readings),
        };
}
