namespace Apparat.Files;

/// <summary>A place of a file that can be read in more than one way, while nothing in the file settles which is meant.</summary>
/// <param name="Place">The first such place.</param>
/// <param name="Question">What is open, in a sentence.</param>
/// <param name="Readings">What it can mean, by the name that settles it.</param>
internal sealed record OpenReading(SourceSpan Place, string Question, ImmutableArray<PossibleReading> Readings);

/// <summary>One way to read what is open.</summary>
/// <param name="Name">What settles it, in the file or on the command line, such as <c>day-first</c>.</param>
/// <param name="Meaning">What the place then says, such as "3 April 1960".</param>
internal sealed record PossibleReading(string Name, string Meaning);

/// <summary>
/// Settles ambiguous input: by a line in the file, by an option, or by asking the user. If none applies, it is an error that lists the
/// readings.
/// </summary>
/// <param name="given">Names of readings, for every file.</param>
/// <param name="ask">Asks somebody, and gives the name of a reading; null for no answer.</param>
/// <param name="tell">Told how something was read that could have been read otherwise.</param>
internal sealed class ReadingChoices(IEnumerable<string> given, Func<OpenReading, string?>? ask = null, Action<string>? tell = null)
{
    /// <summary>The names there are.</summary>
    public static ImmutableArray<string> Names { get; } =
    [DayFirst, MonthFirst, DecimalComma, DecimalPoint, EmptyIsZero, EmptyIsOut, TotalIsSum, TotalIsPlayer];

    /// <summary>How a file settles it for itself: a line of its own at the top.</summary>
    public const string Line = "# read as: ";

    internal const string DayFirst = "day-first";
    internal const string MonthFirst = "month-first";
    internal const string DecimalComma = "decimal-comma";
    internal const string DecimalPoint = "decimal-point";
    internal const string EmptyIsZero = "empty-is-0";
    internal const string EmptyIsOut = "empty-is-left-out";
    internal const string TotalIsSum = "total-is-sum";
    internal const string TotalIsPlayer = "total-is-player";

    private static readonly AsyncLocal<ReadingChoices?> InUse = new();
    private static readonly ReadingChoices Nobody = new([]);

    private readonly ImmutableArray<string> _given = [.. given];
    private readonly Dictionary<(string, string), string> _answers = [];
    private readonly SortedSet<string> _chosen = new(StringComparer.Ordinal);
    private readonly HashSet<string> _told = [];
    private readonly Lock _one = new();

    /// <summary>Those that files are read by from here on, in this flow of work.</summary>
    public static ReadingChoices Current
    {
        get => InUse.Value ?? Nobody;
        set => InUse.Value = value;
    }

    /// <summary>The readings that were chosen so far, in the order of their names: by them the same files are read the same way again.</summary>
    public ImmutableArray<string> Chosen
    {
        get
        {
            lock (_one)
                return [.. _chosen];
        }
    }

    /// <summary>The name of the reading that is meant; null, with an error, if nothing settles it.</summary>
    /// <param name="open">What is open.</param>
    /// <param name="said">What the file says of itself.</param>
    /// <param name="diagnostics">For the error.</param>
    internal string? Settle(OpenReading open, ImmutableArray<string> said, Diagnostics diagnostics)
    {
        var kind = open.Readings[0].Name;
        if (said.FirstOrDefault(IsMeant) is { } inFile)
            return inFile;
        lock (_one)
        {
            if (_given.FirstOrDefault(IsMeant) is { } known)
            {
                _chosen.Add(known);
                return known;
            }
            // One answer holds for all of a file, however often it is read.
            if (_answers.TryGetValue((open.Place.File, kind), out var before))
                return before;
            if (ask?.Invoke(open) is { } answer)
            {
                _chosen.Add(answer);
                return _answers[(open.Place.File, kind)] = answer;
            }
        }
        if (!diagnostics.IsFirst(open.Place.File, kind))
            return null;
        diagnostics.Error(
            "APP143",
            open.Place,
            $"{open.Question} Either {string.Join(" or ", open.Readings.Select(r => r.Meaning))}.",
            repair: $"Add a line at the top of the file: {string.Join(" or ", open.Readings.Select(r => $"\"{Line}{r.Name}\" ({r.Meaning})"))}. For one command: {string.Join(" or ", open.Readings.Select(r => $"--read-as {r.Name}"))}."
        );
        return null;

        bool IsMeant(string name) => open.Readings.Any(r => r.Name == name);
    }

    /// <summary>Reports how ambiguous input was read: in the diagnostics, and once to the user.</summary>
    internal void Tell(SourceSpan place, string message, Diagnostics diagnostics)
    {
        diagnostics.Note("APP144", place, message);
        Tell(place, message);
    }

    /// <summary>Reports it to the user only.</summary>
    public void Tell(SourceSpan place, string message)
    {
        lock (_one)
        {
            if (tell is not null && _told.Add($"{place.File}: {message}"))
                tell($"{place.File}: {message}");
        }
    }

    /// <summary>What a file says of itself: its lines at the top that begin with <see cref="Line"/>.</summary>
    internal static ImmutableArray<string> SaidIn(IEnumerable<string> lines) =>
        [
            .. lines
                .Select(l => l.Trim(' ', '"', ',', ';', '\t'))
                .TakeWhile(l => l.Length == 0 || l[0] == '#')
                .Where(l => l.StartsWith(Line.TrimEnd(), StringComparison.OrdinalIgnoreCase))
                .SelectMany(l => l[Line.TrimEnd().Length..].Split([',', ' '], StringSplitOptions.RemoveEmptyEntries)),
        ];
}
