using System.Text.RegularExpressions;

namespace Apparat.Reviewing;

/// <summary>A sentence of a cure, with slots in braces. "{has/have}" agrees with the slot before it.</summary>
internal sealed record CurePart(string Words)
{
    /// <summary>It is left out if a sentence that stays settles this matter.</summary>
    public Matter? Unless { get; init; }

    /// <summary>It is only for rules that name a majority for this decision.</summary>
    public CureDecision? WithMajority { get; init; }

    /// <summary>It is only for rules that name no majority for this decision.</summary>
    public CureDecision? WithoutMajority { get; init; }
}

/// <summary>A model clause against one kind of circle, from a file in <c>Wording</c>.</summary>
internal sealed class Cure
{
    private readonly ILookup<string, string> _lines;

    private Cure(string id)
    {
        var own = WordingFile.Read(id).ToList();
        var additions = own.Where(line => line.Key == "with").SelectMany(line => line.Value.Split(", ")).SelectMany(WordingFile.Read);
        var lines = own.Concat(additions).ToList();
        (Id, _lines) = (id, lines.ToLookup(line => line.Key, line => line.Value));
        Parts = [.. lines.Where(line => line.Key.StartsWith("wording", StringComparison.Ordinal)).Select(PartOf)];
        Conflicts = [.. _lines["conflicts"].Single().Split(", ").Select(MatterNamed)];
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

    /// <summary>The matters that it settles in its own way. It replaces a sentence on the first of them that the rules have.</summary>
    public Matter[] Conflicts { get; }

    /// <summary>The names of the lines of <c>topics.txt</c> whose sentences go on its worksheet.</summary>
    public IEnumerable<string> Topics => _lines["topics"].Prepend("all");

    public string Transition => _lines["transition"].Single();

    public IEnumerable<string> Checks => _lines["check"];

    public IEnumerable<string> NotCured => _lines["not cured"];

    private static Matter MatterNamed(string name) => Enum.Parse<Matter>(name.Replace("-", "", StringComparison.Ordinal), ignoreCase: true);

    private CurePart PartOf(KeyValuePair<string, string> line)
    {
        var part = new CurePart(line.Value.Replace("{protects}", _lines["protects"].SingleOrDefault(), StringComparison.Ordinal));
        return line.Key.Split(' ') switch
        {
            [_, "unless", var matter] => part with { Unless = MatterNamed(matter) },
            [_, "with", .., var decision] => part with { WithMajority = Enum.Parse<CureDecision>(decision, ignoreCase: true) },
            [_, "without", .., var decision] => part with { WithoutMajority = Enum.Parse<CureDecision>(decision, ignoreCase: true) },
            _ => part,
        };
    }
}

/// <summary>Reads the lines "key: value" of a file in <c>Wording</c>.</summary>
internal static class WordingFile
{
    public static IEnumerable<KeyValuePair<string, string>> Read(string name)
    {
        return
        [
            .. from line in EmbeddedText.Entries(typeof(WordingFile), $"cures/{name}")
            let parts = line.Split(": ", 2)
            select KeyValuePair.Create(parts[0], parts[1]),
        ];
    }

    /// <summary>The lines of a file whose values are regular expressions. Their keys may be given in any case, and lose their hyphens.</summary>
    public static ILookup<string, Regex> Patterns(string name) =>
        Read(name)
            .ToLookup(
                line => line.Key.Replace("-", "", StringComparison.Ordinal),
                line => Pattern(line.Value),
                StringComparer.OrdinalIgnoreCase
            );

    public static Regex Pattern(string pattern) =>
        new(pattern, RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.InfiniteTimeSpan);
}
