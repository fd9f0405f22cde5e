using System.Text;
using System.Text.RegularExpressions;

namespace Apparat.Scenarios;

/// <summary>The result of reading a game.</summary>
/// <param name="Game">The game; null if errors leave none.</param>
/// <param name="Diagnostics">Everything to tell about its file.</param>
/// <param name="Lines">The lines of its files by name, for printing places.</param>
internal sealed record GameResult(
    VotingGame? Game,
    ImmutableArray<Diagnostic> Diagnostics,
    IReadOnlyDictionary<string, ImmutableArray<string>> Lines
);

/// <summary>
/// Reads games: YAML files with named players and their attributes, and CSV tables of players headed by comments. Bad input gives
/// diagnostics, never an exception. The textbook notation is <see cref="GameNotation"/>.
/// </summary>
internal sealed partial class GameReader
{
    /// <summary>The most entries of players a game may have.</summary>
    public const int MostPlayers = 100_000;

    /// <summary>The most identical players one entry may stand for.</summary>
    public const int MostOfAKind = 1_000_000;

    private static readonly string[] Keys = ["game", "about", "source", "players", "table", "rules", "wins", "factions"];

    /// <summary>Reads a file.</summary>
    /// <param name="path">A <c>.yaml</c> or <c>.csv</c> file.</param>
    /// <param name="wins">Who wins, in place of what the file says; needed for a table that does not say.</param>
    /// <exception cref="FileNotFoundException">There is no such file.</exception>
    public static GameResult Read(string path, string? wins = null)
    {
        if (!File.Exists(path))
            throw new FileNotFoundException($"There is no game at {path}.", path);
        return Read(Path.GetFileName(path), InputFile.Read(path), InputFile.Beside(Path.GetDirectoryName(Path.GetFullPath(path))!), wins);
    }

    /// <summary>Reads a game from text.</summary>
    public static GameResult ReadText(string text, string name = "game.yaml", string? wins = null) =>
        Read(name, Encoding.UTF8.GetBytes(text), file => file == name ? Encoding.UTF8.GetBytes(text) : null, wins);

    private static GameResult Read(string name, byte[] bytes, Func<string, byte[]?> open, string? wins)
    {
        var diagnostics = new Diagnostics();
        var context = new BindingContext(Lexicon.Of(Enumerable.Empty<WordEntry>()), diagnostics, open);
        var game = TableText.IsNamed(name) ? Table(context, name, bytes, wins) : Yaml(context, name, bytes, wins);
        return new(diagnostics.HasErrors ? null : game, [.. diagnostics.All], context.Lines);
    }

    private static VotingGame? Yaml(BindingContext context, string name, byte[] bytes, string? wins)
    {
        var yaml = YamlText.Read(name, bytes, context.Diagnostics, "Write who plays and who wins. See: apparat power --help");
        context.Lines[name] = yaml.Lines;
        if (yaml.Root is not { Kind: NodeKind.Map } root)
        {
            if (yaml.Root is { } other)
                context.Diagnostics.Error(
                    "APP812",
                    other.Span,
                    "A game must be a list of names with values.",
                    "game: its title; players: their names; wins: who wins"
                );
            return null;
        }
        context.Know(root, "A game", Keys);
        var entries = new PlayerDeclarations(context, Rules(root, wins));
        if (root["table"] is { } table)
            entries.ReadTable(table);
        entries.Add(context.Entries(root["players"], "Players"));
        if (entries.Players.Count == 0 && !context.Diagnostics.HasErrors)
            context.Diagnostics.Error(
                "APP813",
                (root["players"] ?? root).Span,
                "This game has no players.",
                "players: {Name: {attribute: number}, ...}, or table: file.csv"
            );
        return Finish(context, entries, root, wins, root["wins"], root.Span);
    }

    // A table says what else there is to say in comments above its headings: "# wins: votes >= 62".
    private static VotingGame? Table(BindingContext context, string name, byte[] bytes, string? wins)
    {
        var head = Head(name, TextFile.Read(name, bytes, new Diagnostics()) ?? "");
        var entries = new PlayerDeclarations(context, Rules(head, wins));
        entries.ReadTable(
            new()
            {
                Kind = NodeKind.Text,
                File = head.File,
                Line = 1,
                Column = 1,
                Text = name,
            }
        );
        return context.Lines.ContainsKey(name) ? Finish(context, entries, head, wins, head["wins"], new(name, 1, 1, 1)) : null;
    }

    private static Node Head(string name, string text)
    {
        var file = YamlText.Plain(name);
        var lines = text.Split('\n');
        var root = ImmutableArray.CreateBuilder<(Node, Node)>();
        for (var i = 0; i < lines.Length && lines[i].TrimStart('"', ' ').StartsWith('#'); i++)
        {
            if (Comment().Match(lines[i]) is not { Success: true } match)
                continue;
            Node Part(Group group) =>
                new()
                {
                    Kind = NodeKind.Text,
                    File = file,
                    Line = i + 1,
                    Column = group.Index + 1,
                    Text = group.Value.TrimEnd(' ', ',', ';', '\t', '"'),
                };
            root.Add((Part(match.Groups["key"]), Part(match.Groups["value"])));
        }
        return new Node
        {
            Kind = NodeKind.Map,
            File = file,
            Line = 1,
            Column = 1,
            Entries = root.ToImmutable(),
        };
    }

    // All that rules say, to see which numbers they look at.
    private static string Rules(Node root, string? wins) =>
        string.Join('\n', [wins ?? root["wins"]?.Text ?? "", .. root["rules"]?.Entries.Select(r => r.Value.Text) ?? []]);

    private static VotingGame? Finish(
        BindingContext context,
        PlayerDeclarations entries,
        Node root,
        string? given,
        Node? wins,
        SourceSpan top
    )
    {
        var players = entries.Players.ToImmutableArray();
        var attributes = entries.Attributes();
        if (given is not null)
        {
            const string Option = "--wins";
            context.Lines[Option] = [given];
            wins = new()
            {
                Kind = NodeKind.Text,
                File = YamlText.Plain(Option),
                Line = 1,
                Column = 1,
                Text = given,
            };
        }
        var rules = new Dictionary<string, Winning>();
        foreach (var (key, value) in context.Entries(root["rules"], "rules"))
        {
            if (key.Text.Length == 0)
                context.Diagnostics.Error("APP825", value.Span, "A rule needs a name.", "rules: {heavy: votes >= 2/3}");
            else if (attributes.ContainsKey(key.Text) || players.Any(p => p.Name == key.Text))
                context.Diagnostics.Error(
                    "APP814",
                    key.Span,
                    $"\"{key.Text}\" is already the name of a player or an attribute.",
                    repair: "Give the rule another name."
                );
            else if (
                context.Text(value, "A rule") is not null
                && WinningRuleParser.Read(value, players, attributes, rules, context.Diagnostics) is { } rule
            )
                rules[key.Text] = rule;
        }
        var factions = Factions(context, entries, root["factions"]);
        if (wins is null || context.Text(wins, "Who wins") is not { Length: > 0 })
        {
            if (wins is null or { IsEmpty: true })
                context.Diagnostics.Error(
                    "APP801",
                    wins?.Span ?? top,
                    "This game does not say who wins.",
                    "wins: a rule, for example  wins: members > half",
                    "Add a line \"wins:\", or use --wins."
                );
            return null;
        }
        if (
            context.Diagnostics.HasErrors
            || WinningRuleParser.Read(wins, players, attributes, rules, context.Diagnostics) is not { } winning
        )
            return null;
        return new()
        {
            Name = context.Text(root["game"], "The title") ?? "A game",
            About = context.Text(root["about"], "What it is about") ?? "",
            Source = context.Text(root["source"], "The source") ?? "",
            Players = players,
            Rule = string.Join(' ', wins.Text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)),
            Wins = winning,
            Attributes = attributes,
            Factions = factions,
        };
    }

    private static ImmutableArray<Faction> Factions(BindingContext context, PlayerDeclarations entries, Node? node)
    {
        var of = new Dictionary<int, string>(entries.FactionOf);
        foreach (var (key, value) in node is { Kind: NodeKind.Map } map ? map.Entries : [])
        {
            foreach (var member in Node.ItemsOf(value))
            {
                if (context.Text(member, "A member of a faction") is not { } name)
                    continue;
                var place = entries.Players.FindIndex(p => p.Name == name);
                if (place < 0)
                    context.Unknown(member, "player", name, entries.Players.Select(p => p.Name));
                else if (!of.TryAdd(place, key.Text))
                    context.Diagnostics.Error(
                        "APP815",
                        member.Span,
                        $"\"{name}\" is already in the faction \"{of[place]}\".",
                        repair: "A player can be in only one faction."
                    );
            }
        }
        if (node is { Kind: not NodeKind.Map, IsEmpty: false })
            context.Diagnostics.Error(
                "APP111",
                node.Span,
                "Factions must be names with lists of players.",
                "factions: {Left: [A, B], Right: [C]}"
            );
        return [.. of.GroupBy(f => f.Value).Select(g => new Faction(g.Key, [.. g.Select(f => f.Key).Order()])).OrderBy(f => f.Members[0])];
    }

    [GeneratedRegex(
        @"^[""\s]*#\s*(?<key>game|about|source|wins)\s*:\s*(?<value>.+)$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking
    )]
    private static partial Regex Comment();
}
