namespace Apparat;

/// <summary>Finds and reads games: files, shipped ones, the textbook notation, and the bodies of scenarios.</summary>
internal static class GameFile
{
    private const string Shelf = "games";
    private static readonly string[] Endings = ["", ".yaml", ".csv"];

    /// <summary>The short names of the games that are at hand.</summary>
    public static ImmutableArray<string> Shipped() =>
        [
            .. ScenarioFile
                .Shelves()
                .Select(s => Path.Combine(s, Shelf))
                .Where(Directory.Exists)
                .Take(1)
                .SelectMany(s => Directory.EnumerateFiles(s, "*.yaml"))
                .Select(f => $"{Shelf}/{Path.GetFileNameWithoutExtension(f)}")
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Reads a game that must be usable.</summary>
    /// <param name="name">A file, a short name (<c>games/</c> and the name of a file there), or <c>[51; 50, 49, 1]</c>.</param>
    /// <param name="wins">Who wins, in place of what the file says.</param>
    /// <exception cref="FileNotFoundException">Nothing is found.</exception>
    /// <exception cref="ScenarioException">It has errors.</exception>
    public static VotingGame Load(string name, string? wins = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        if (!GameNotation.IsMeant(name) && BodiesOf(name) is { IsEmpty: false } bodies)
            throw new ArgumentException(
                $"\"{name}\" is a scenario, not a game. Name one of its bodies: {string.Join(", ", bodies.Select(b => $"--body {Quoted(b)}"))}.",
                nameof(name)
            );
        var result = GameNotation.IsMeant(name) ? GameNotation.Read(name, wins) : GameReader.Read(Find(name), wins);
        return result.Game ?? throw new ScenarioException(new ReadResult(null, result.Diagnostics, result.Lines, []));
    }

    /// <summary>The games a body of a scenario plays, one for each majority by which it decides.</summary>
    /// <exception cref="FileNotFoundException">There is no such scenario.</exception>
    /// <exception cref="ScenarioException">It has errors.</exception>
    /// <exception cref="ArgumentException">There is no such body, or it cannot vote so.</exception>
    public static ImmutableArray<BodyGame> OfBody(string scenario, string body, int? present = null)
    {
        var charter = ScenarioFile.Load(scenario).Charter;
        var organ = charter.Organs.FirstOrDefault(o => o.Name == body)
            ?? charter.Organs.FirstOrDefault(o => string.Equals(o.Name, body, StringComparison.OrdinalIgnoreCase))
            ?? throw new ArgumentException(
                $"There is no body called \"{body}\". Use one of {string.Join(", ", charter.Organs.Select(o => o.Name))}.",
                nameof(body)
            );
        return BodyGames.Of(charter, organ.Id, present);
    }

    // The bodies that can be meant where a scenario is given for a game, those of several voters first; none if it is no scenario.
    private static ImmutableArray<string> BodiesOf(string name)
    {
        if (name.EndsWith(".csv", StringComparison.OrdinalIgnoreCase))
            return [];
        try
        {
            return
            [
                .. ScenarioFile
                    .Read(name)
                    .Scenario?.Charter.Organs.Where(o => !o.IsOffice && (o.Seats > 1 || o.Count is not null || !o.Joins.IsEmpty))
                    .Select(o => o.Name)
                    ?? [],
            ];
        }
        catch (FileNotFoundException)
        {
            return [];
        }
    }

    // As a shell takes it for one word.
    private static string Quoted(string name) => name.All(char.IsLetterOrDigit) ? name : $"\"{name}\"";

    private static string Find(string name)
    {
        if (File.Exists(name))
            return name;
        foreach (var folder in ScenarioFile.Shelves())
        {
            foreach (var ending in Endings)
            {
                var file = Path.Combine(folder, name + ending);
                if (File.Exists(file))
                    return file;
            }
        }
        throw new FileNotFoundException(
            $"There is no game \"{name}\". {(Nearest.To(name, Shipped()) is { } meant ? $"Did you mean {meant}?" : $"Shipped games: {string.Join(", ", Shipped())}.")} For a body of a scenario, add --body NAME.",
            name
        );
    }
}
