using System.Globalization;

namespace Apparat.Cli;

/// <summary>Options that several commands share, so that they mean the same everywhere.</summary>
internal static class SharedOptions
{
    public static Argument<string> Scenario() =>
        Completed(
            new Argument<string>("scenario")
            {
                Description = "The scenario: a name as in the examples, a folder, a .yaml file, or - for standard input.",
            }
        );

    /// <summary>An argument for which a shell offers the scenarios at hand.</summary>
    public static Argument<T> Completed<T>(Argument<T> scenario)
    {
        // Help would list them all in place of the argument's name.
        scenario.HelpName = scenario.Name;
        scenario.CompletionSources.Add(typed => ScenarioFile.StartingWith(typed.WordToComplete));
        return scenario;
    }

    public static Option<bool> Flag(string name, string description) => new(name) { Description = description };

    public static Option<T> Value<T>(string name, string helpName, string description) =>
        new(name) { HelpName = helpName, Description = description };

    public static Option<string?> Text(string name, string helpName, string description) => Value<string?>(name, helpName, description);

    /// <summary>An option that can be given several times.</summary>
    public static Option<string[]> Texts(string name, string helpName, string description) => Value<string[]>(name, helpName, description);

    public static void AddOptions(this Command command, params IEnumerable<Option> options)
    {
        foreach (var option in options)
            command.Options.Add(option);
    }

    public static Option<bool> Fresh() => Flag("--fresh", "Simulate everything again instead of using stored runs.");

    public static Option<int> Number(string name, int least, int standard, string what) =>
        AtLeast(
            least,
            new Option<int>(name)
            {
                Description = what,
                DefaultValueFactory = _ => standard,
                HelpName = "N",
            }
        );

    public static Option<bool> Json() => Flag("--json", "Print the result as JSON, for other programs.");

    public static Option<ulong> Seed() =>
        new("--seed")
        {
            Description = "Random seed: the same seed gives identical results.",
            DefaultValueFactory = _ => Simulate.UsualSeed,
            HelpName = "S",
        };

    public static Option<int> Threads() =>
        AtLeast(0, Value<int>("--threads", "T", "Number of processor threads; 0 uses every core. The results do not depend on it."));

    public static Option<int> Runs(int standard, string what) => Number("--runs", 1, standard, what);

    public static Option<string[]> Set() =>
        Texts("--set", "NAME=VALUE", "Set a parameter, or switch a clause off: kappa=0.03, C6.share=0.2..0.4, C6=off.");

    public static Option<string[]> With() =>
        Texts(
            "--with",
            "CHANGE",
            "Change the scenario with a sentence, such as \"strike C6\" or \"there are no alliances\". To cancel an event, put \"does not happen\" after its name. Or give a file of such sentences, for example one written by apparat amend."
        );

    public static Option<string[]> Assert() =>
        Texts("--assert", "CONDITION", "End with exit code 1 unless this is true, such as \"difference > 0.05\".");

    public static Option<bool> Force() => Flag("--force", "Replace existing files.");

    public static Option<string?> Progress()
    {
        var option = Text(
            "--progress",
            "json|bar|none",
            "How to show progress: a moving bar (usual on a terminal), lines of json, or none."
        );
        option.CompletionSources.Add("json", "bar", "none");
        option.Validators.Add(result =>
        {
            if (result.Tokens is [{ Value: not ("json" or "bar" or "none") and var other }])
                result.AddError($"--progress must be json, bar or none, not \"{other}\".");
        });
        return option;
    }

    /// <summary>Refuses numbers below a bound.</summary>
    public static Option<T> AtLeast<T>(int low, Option<T> option)
    {
        option.Validators.Add(result =>
        {
            if (result.Tokens is [var token] && int.TryParse(token.Value, CultureInfo.InvariantCulture, out var n) && n < low)
                result.AddError($"{option.Name} must be at least {low}, not {n}.");
        });
        return option;
    }

    public static DateOnly? Day(string? text) =>
        text is null ? null
        : DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? day
        : throw new UsageException($"\"{text}\" is not a date. Write year-month-day, such as 2020-01-31.");

    public static Slice? Slice(string? text) =>
        text is null ? null
        : text.Split('/') is [var number, var of]
        && int.TryParse(number, CultureInfo.InvariantCulture, out var k)
        && int.TryParse(of, CultureInfo.InvariantCulture, out var n)
        && k >= 1
        && k <= n
            ? new Slice(k, n)
        : throw new UsageException($"\"{text}\" is not a slice. Write K/N, such as 3/40 for the third of 40 slices.");
}
