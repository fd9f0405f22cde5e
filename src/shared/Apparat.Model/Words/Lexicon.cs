using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace Apparat.Model;

/// <summary>A word as the lexicon has it.</summary>
/// <param name="Type">Its record; the parameters of its constructor are the slots of its sentence.</param>
/// <param name="Sentence">Its sentence.</param>
public sealed record WordEntry([DynamicallyAccessedMembers(Word.Reflected)] Type Type, SentenceAttribute Sentence)
{
    /// <summary>Its record; the parameters of its constructor are the slots of its sentence.</summary>
    [DynamicallyAccessedMembers(Word.Reflected)]
    public Type Type { get; init; } = Type;

    /// <summary>The record's name.</summary>
    public string Name => Type.Name;

    /// <summary>Its family: the base record it belongs to.</summary>
    public Type Family =>
        Lexicon.Families.FirstOrDefault(f => f.IsAssignableFrom(Type))
        ?? throw new InvalidOperationException($"{Type.Name} belongs to no family.");

    /// <summary>True if a scenario uses it unless it chooses its own.</summary>
    public bool IsStandard => Type.IsDefined(typeof(StandardAttribute), inherit: false);

    /// <summary>Its constructor.</summary>
    public ConstructorInfo Constructor => Type.GetConstructors().MaxBy(c => c.GetParameters().Length)!;
}

/// <summary>All words a scenario may use. Words of another assembly stand beside the built-in ones without privilege.</summary>
public sealed class Lexicon
{
    /// <summary>The families words belong to.</summary>
    public static ImmutableArray<Type> Families { get; } =
    [
        typeof(SelectionRule),
        typeof(Power),
        typeof(Limit),
        typeof(Tail),
        typeof(Declaration),
        typeof(Happening),
        typeof(Motive),
        typeof(Criterion),
        typeof(Bond),
        typeof(AllianceRule),
        typeof(OpinionRule),
        typeof(Condition),
        typeof(Measure),
        typeof(Assertion),
        typeof(Observation),
        typeof(DefeatRule),
        typeof(AgeRule),
    ];

    /// <summary>The families whose words stand under <c>behaviour</c>.</summary>
    public static ImmutableArray<Type> Behaviour { get; } =
    [typeof(Motive), typeof(Criterion), typeof(Bond), typeof(AllianceRule), typeof(OpinionRule), typeof(DefeatRule), typeof(AgeRule)];

    private Lexicon(IEnumerable<WordEntry> entries) =>
        Entries = [.. entries.OrderBy(e => Families.IndexOf(e.Family)).ThenBy(e => e.Name, StringComparer.Ordinal)];

    /// <summary>Every word, by family and then by name.</summary>
    public ImmutableArray<WordEntry> Entries { get; }

    /// <summary>Gives a reader for clauses about some bodies that fit no word's sentence; null if such clauses are mistakes.</summary>
    internal Func<IReadOnlyList<Organ>, ProseReader>? Prose { get; private init; }

    /// <summary>The words of behaviour that a scenario uses unless it chooses its own, each once.</summary>
    internal WordEntry[] StandardBehaviour =>
        field ??= [.. Entries.Where(e => Behaviour.Contains(e.Family) && e.IsStandard).DistinctBy(e => e.Type)];

    /// <summary>A lexicon of words that are listed already.</summary>
    public static Lexicon Of(IEnumerable<WordEntry> entries) => new(entries);

    /// <summary>The words of some assemblies, found by reflection.</summary>
    [RequiresUnreferencedCode("Words are found by reflection. List them, and call the overload that takes entries.")]
    public static Lexicon Of(params Assembly[] assemblies) =>
        new(
            assemblies
                .SelectMany(a => a.GetExportedTypes())
                .Where(t => !t.IsAbstract && typeof(Word).IsAssignableFrom(t))
                .SelectMany(t => t.GetCustomAttributes<SentenceAttribute>(inherit: false).Select(s => new WordEntry(t, s)))
        );

    /// <summary>These words and those of another lexicon.</summary>
    public Lexicon With(Lexicon others)
    {
        ArgumentNullException.ThrowIfNull(others);
        return new(Entries.Concat(others.Entries)) { Prose = Prose ?? others.Prose };
    }

    /// <summary>Words that are listed already, and a reader of prose.</summary>
    internal static Lexicon Of(IEnumerable<WordEntry> entries, Func<IReadOnlyList<Organ>, ProseReader> prose) =>
        new(entries) { Prose = prose };

    /// <summary>The words of one family.</summary>
    public IEnumerable<WordEntry> Of<TFamily>() => Entries.Where(e => typeof(TFamily).IsAssignableFrom(e.Type));

    /// <summary>A word by its name, whatever the case; null if there is none.</summary>
    public WordEntry? Find(string name) => Entries.FirstOrDefault(e => string.Equals(e.Name, name, StringComparison.OrdinalIgnoreCase));
}
