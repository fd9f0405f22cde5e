namespace Apparat;

/// <summary>Counts who appointed the members of a body, when one appointer can have a majority, and what would stop it.</summary>
public static class CountSeats
{
    /// <summary>Reads a list of members as it was published, and counts it.</summary>
    /// <param name="list">A spreadsheet, CSV, JSON, web page, Markdown or Word file, or a shipped example such as seats/sailing-club.</param>
    /// <param name="options">The day, and what the list does not say.</param>
    /// <param name="leaders">A table of leaders with their dates, to count who joined under each.</param>
    /// <param name="cancel">Ends the work.</param>
    /// <exception cref="FileNotFoundException">There is no such file.</exception>
    /// <exception cref="InvalidDataException">The list cannot be counted, or leaves a question. The message has the options that answer it.</exception>
    public static SeatAnswer In(string list, SeatOptions options, string? leaders = null, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(options);
        try
        {
            return In(Find(list), options, leaders is null ? null : Find(leaders), cancel);
        }
        catch (TableException e)
        {
            throw new InvalidDataException(e.WithOptions, e);
        }
    }

    /// <summary>The same options with by-laws, which supply the terms and appointers that a list lacks.</summary>
    internal static SeatOptions WithRules(SeatOptions options, ByLawDocument rules) => options with { Rules = new(rules.Book) };

    /// <summary>Who can take control by some rules, with the ends of terms that a list gives in place of assumed ones.</summary>
    internal static ControlAnswer Control(ByLawDocument rules, TableInputFile list, SeatOptions options, CancellationToken cancel)
    {
        options = options.Mistake is { } mistake ? throw new TableException(mistake) : WithRules(options, rules);
        var terms = options.Rules!.Terms(AppointmentReader.Read(list, options, cancel), options.Day);
        var answer = DocumentControl.Answer(rules.Reading, DocumentControl.Study(rules.Reading, cancel, terms));
        return answer with
        {
            Assumed = [$"Terms end as in {list.Name}. Day 0 is {DateText.Said(terms.On)}.", .. terms.Notes, .. answer.Assumed],
        };
    }

    /// <exception cref="TableException">The list cannot be counted, or leaves a question.</exception>
    internal static SeatAnswer In(TableInputFile list, SeatOptions options, TableInputFile? leaders, CancellationToken cancel)
    {
        if (options.Mistake is { } mistake)
            throw new TableException(mistake);
        if (AppointmentReader.WaivesAges(options))
            options = options with { AgeLimit = null };
        var members = AppointmentReader.Read(list, options, cancel);
        return SeatCounter.Count(
            members,
            options,
            leaders is null ? null : AppointmentReader.ReadLeaders(leaders, options, cancel),
            cancel
        );
    }

    /// <summary>A shipped example stands for its list. Any other name is a path already.</summary>
    internal static string PathOf(string name) =>
        ScenarioFile
            .Shelves()
            .Select(shelf => Path.Combine(shelf, name, RecountFileLoader.Members))
            .Prepend(name)
            .FirstOrDefault(File.Exists, name);

    private static TableInputFile Find(string name) =>
        PathOf(name) is var path && File.Exists(path)
            ? TableInputFile.At(path)
            : throw new FileNotFoundException($"There is no file \"{name}\".", name);
}
