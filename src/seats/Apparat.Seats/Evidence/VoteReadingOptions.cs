using System.Globalization;
using System.Text;

namespace Apparat.Seats;

/// <summary>Something that the user chose does not fit the votes. The message says what to choose instead.</summary>
internal sealed class VoteChoiceException(string message) : Exception(message)
{
    internal static VoteChoiceException Unknown(string message, string name, IEnumerable<string> known) =>
        new($"{message} Did you mean {Writing.List(Nearest.Of(name, known).Take(3), "or")}?");
}

/// <summary>What the user says about the votes. On rules and officers, the tables come first.</summary>
internal sealed record VoteReadingOptions
{
    public static VoteReadingOptions None { get; } = new();

    /// <summary>What motions need, each rule with the words of the votes that it is for. No words mean all other votes.</summary>
    public ImmutableArray<(string Words, MajorityRule Rule)> Rules { get; private init; } = [];

    /// <summary>The side of members without a row.</summary>
    public Side? Presumed { get; init; }

    /// <summary>Who appointed each member, by name. It replaces what the tables say.</summary>
    public IReadOnlyDictionary<string, string> Appointers { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Members with a casting vote. In each vote it is the first of them who sits. <see cref="ChairAndHolderFinder.Outsider"/> is none.</summary>
    public ImmutableArray<string> Chairs { get; init; } = [];

    /// <summary>Members whom others may follow. In each vote it is the first of them who sits.</summary>
    public ImmutableArray<string> Holders { get; init; } = [];

    /// <summary>The meaning of words and codes for sides. Null means that there is no ballot.</summary>
    public ImmutableDictionary<string, Side?> Sides { get; private init; } =
        ImmutableDictionary.Create<string, Side?>(StringComparer.OrdinalIgnoreCase);

    /// <summary>The heading of the column for each role. An empty one means that the file has none.</summary>
    public ImmutableDictionary<string, string> Columns { get; private init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Answers to questions about the list of members, such as "ended left".</summary>
    public IReadOnlyList<string> MembersReading { get; init; } = [];

    /// <summary>The sheet of a workbook; null for the first that has ballots.</summary>
    public string? Sheet { get; init; }

    /// <summary>That of the files that are not in UTF-8; null to guess.</summary>
    public Encoding? Encoding { get; private init; }

    /// <summary>What also holds for the votes of another time, with other titles and members.</summary>
    public VoteReadingOptions ForOtherVotes =>
        new()
        {
            Rules = Rules.RemoveAll(r => r.Words.Length > 0),
            Presumed = Presumed,
            Encoding = Encoding,
        };

    /// <summary>The repair for a column that may or may not have a role.</summary>
    public static string ColumnOrNone(string role, string heading) =>
        $"If so, add the first of these, and if not the second:{ShellOption.Typed("column", $"{role}={heading}")}{ShellOption.Typed("column", $"{role}=")}";

    public VoteReadingOptions WithoutColumn(string role) => this with { Columns = Columns.Remove(role) };

    /// <summary>Takes "name=Councillor". Several notes add up.</summary>
    public VoteReadingOptions WithColumns(IEnumerable<string> columns) =>
        this with
        {
            Columns = Columns.SetItems(
                from said in columns.Select(text => text.Split('=', 2, StringSplitOptions.TrimEntries))
                select said is [var role, var heading] && KnownColumnRoles.Chosen.Contains(role.ToLowerInvariant())
                    ? KeyValuePair.Create(role.ToLowerInvariant(), heading)
                    : throw new VoteChoiceException(
                        $"Write a column as ROLE=HEADING, such as name=Councillor. The roles are {Writing.List(KnownColumnRoles.Chosen)}."
                    ) into chosen
                group chosen.Value by chosen.Key into same
                select KeyValuePair.Create(same.Key, same.Key == KnownColumnRoles.Note ? string.Join(" + ", same) : same.Last())
            ),
        };

    /// <summary>Takes "two thirds" or "cloture=3/5 of all".</summary>
    public VoteReadingOptions WithRules(IEnumerable<string> rules) =>
        this with
        {
            Rules =
            [
                .. from said in rules.Select(Pair)
                select (
                    said.Name,
                    MajorityRule.Read(said.Value)
                        ?? throw new VoteChoiceException(
                            $"Apparat cannot read the majority \"{said.Value}\".{MajorityRule.OnUnread(said.Value)} Write it like one of these: {MajorityRule.Examples}."
                        )
                ),
            ],
        };

    /// <summary>Takes "1=for", or several joined by commas.</summary>
    public VoteReadingOptions WithSides(IEnumerable<string> sides) =>
        this with
        {
            Sides = Sides.SetItems(
                from said in sides.SelectMany(Pairs)
                select KeyValuePair.Create(
                    said.Name,
                    (said.Name.Length, said.Value, VoteWords.SideOf(said.Value)) switch
                    {
                        (> 0, "none", _) => null,
                        (> 0, _, { } side) => (Side?)side,
                        _ => throw new VoteChoiceException(
                            $"Write a side as WORD=SIDE, such as 1=for. After the = comes for, against, abstain, absent, unknown or none, not \"{said.Value}\"."
                        ),
                    }
                )
            ),
        };

    /// <summary>Takes "windows-1250" or "cp949".</summary>
    public VoteReadingOptions WithEncoding(string? name) =>
        name is null
            ? this
            : this with
            {
                Encoding = CodePagesEncodingProvider.Instance.GetEncoding(name)
                    ?? (
                        ushort.TryParse(
                            name.ToLowerInvariant().Replace("windows-", "").Replace("cp", ""),
                            CultureInfo.InvariantCulture,
                            out var page
                        )
                            ? CodePagesEncodingProvider.Instance.GetEncoding(page)
                            : null
                    )
                    ?? throw new VoteChoiceException(
                        $"--encoding takes a code page such as windows-1250 or shift_jis, not \"{name}\". UTF-8, UTF-16 and Latin-1 need none."
                    ),
            };

    public bool Names(string heading) =>
        Columns
            .Values.SelectMany(chosen => chosen.Split('+').Append(chosen))
            .Any(chosen => chosen.Length > 0 && ColumnHeading.KeyOf(chosen) == ColumnHeading.KeyOf(heading));

    public MajorityRule RuleFor(params string[] texts) =>
        Rules
            .Where(r => Array.Exists(texts, text => text.Contains(r.Words, StringComparison.OrdinalIgnoreCase)))
            .OrderBy(r => r.Words.Length == 0)
            .Select(r => r.Rule)
            .FirstOrDefault(MajorityRule.Simple);

    private static (string Name, string Value) Pair(string text)
    {
        var at = text.LastIndexOf('=');
        return (text[..Math.Max(0, at)].Trim(), text[(at + 1)..].Trim());
    }

    private static IEnumerable<(string Name, string Value)> Pairs(string text) =>
        text.Split(',') is var parts && Array.TrueForAll(parts, p => p.Contains('=')) ? parts.Select(Pair) : [Pair(text)];
}
