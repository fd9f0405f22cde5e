namespace Apparat.Reviewing.Cures;

/// <summary>Some sentences of a cure, and where they go.</summary>
/// <param name="At">They take the place of the sentence on this matter. Without one, they join the main part of the cure.</param>
/// <param name="Unless">They are left out if a sentence that stays settles this matter.</param>
/// <param name="Words">With slots in braces. "{has/have}" agrees with the slot before it.</param>
internal sealed record CurePart(Matter At, Matter? Unless, string Words);

/// <summary>A model clause against one kind of circle, from a file in <c>Wording</c>.</summary>
internal sealed class Cure
{
    private readonly ILookup<string, string> _lines;

    private Cure(string id)
    {
        var own = WordingFile.Read(id).ToList();
        var additions = own.Where(line => line.Key == "with").SelectMany(line => line.Value.Split(", ")).SelectMany(WordingFile.Read);
        (Id, _lines) = (id, own.ToLookup(line => line.Key, line => line.Value));
        Parts =
        [
            .. from line in own.Concat(additions)
            let key = line.Key.Split(' ')
            where key[0] == "at"
            select new CurePart(MatterNamed(key[1]), key is [_, _, "unless", var other] ? MatterNamed(other) : null, line.Value),
        ];
        (Strikes, Reads, WaysBack) = (Matters("strike"), Matters("read"), Matters("way back"));
    }

    public static Cure MembersElect => field ??= new("members-elect");

    public static Cure OpenNominations => field ??= new("open-nominations");

    public static Cure SecureMembership => field ??= new("secure-membership");

    public static Cure TermLimits => field ??= new("term-limits");

    public static Cure OutsideAppointers => field ??= new("outside-appointers");

    public static Cure ElectedAppointer => field ??= new("elected-appointer");

    public static Cure[] All => [MembersElect, OpenNominations, SecureMembership, TermLimits, OutsideAppointers, ElectedAppointer];

    public string Id { get; }

    public string Title => _lines["title"].Single();

    public string When => _lines["when"].Single();

    public List<CurePart> Parts { get; }

    /// <summary>The matters whose sentences it replaces. Its main part goes where the first of them stood.</summary>
    public Matter[] Strikes { get; }

    /// <summary>The matters whose sentences stay, and may contradict it.</summary>
    public Matter[] Reads { get; }

    /// <summary>The matters by which those in office can undo it, if a sentence on one stays.</summary>
    public Matter[] WaysBack { get; }

    /// <summary>What it settles, for a document whose clauses have no numbers to cite.</summary>
    public string Protects => _lines["protects"].SingleOrDefault("");

    public string Transition => _lines["transition"].Single();

    public IEnumerable<string> Checks => _lines["check"];

    public IEnumerable<string> Consents => _lines["consent"];

    public IEnumerable<string> NotCured => _lines["not cured"];

    public static Matter MatterNamed(string name) => Enum.Parse<Matter>(name.Replace("-", "", StringComparison.Ordinal), ignoreCase: true);

    private Matter[] Matters(string key) => [.. _lines[key].SelectMany(names => names.Split(", ")).Select(MatterNamed)];
}

/// <summary>Reads the lines "key: value" of a file in <c>Wording</c>.</summary>
internal static class WordingFile
{
    public static IEnumerable<KeyValuePair<string, string>> Read(string name)
    {
        using var reader = new StreamReader(typeof(WordingFile).Assembly.GetManifestResourceStream($"cures/{name}")!);
        return
        [
            .. from line in reader.ReadToEnd().Split('\n', StringSplitOptions.TrimEntries)
            where line is [not '#', ..]
            let parts = line.Split(": ", 2)
            select KeyValuePair.Create(parts[0], parts[1]),
        ];
    }
}
