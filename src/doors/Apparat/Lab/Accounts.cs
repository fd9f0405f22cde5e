namespace Apparat;

/// <summary>A historian's interpretation with the full model that it changes, ready to simulate.</summary>
/// <param name="ModelFile">The file of the full model.</param>
internal sealed record LoadedAccount(Account Account, string ModelFile)
{
    /// <summary>Its edits as people say them: those that <c>--with</c> takes.</summary>
    public ImmutableArray<string> Sentences => [.. Account.Switches.Select(s => s.Sentence)];
}

/// <summary>
/// Loads historians' interpretations: the files in a scenario's <c>accounts</c> folder, and any file that the user names.
/// </summary>
internal static class Accounts
{
    private const string Folder = "accounts";

    /// <summary>The short names of the accounts beside a scenario, in order.</summary>
    /// <exception cref="FileNotFoundException">There is no such scenario.</exception>
    public static ImmutableArray<string> Of(string scenario) =>
        [.. Files(scenario).Select(f => Path.GetFileNameWithoutExtension(f)).Order(StringComparer.Ordinal)];

    /// <summary>Reads an account with everything there is to say about its file.</summary>
    /// <param name="scenario">The scenario, as <see cref="ScenarioFile.Find"/> takes it.</param>
    /// <param name="account">The short name of one of its accounts, or the path of a file.</param>
    /// <exception cref="FileNotFoundException">There is no such scenario or account; the message says which there are.</exception>
    /// <exception cref="ScenarioException">The full model has errors.</exception>
    public static (AccountResult Read, string ModelFile) Read(string scenario, string account)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(account);
        var beside = FolderOf(scenario);
        var file = File.Exists(account)
            ? account
            : Files(scenario).FirstOrDefault(f => Path.GetFileNameWithoutExtension(f) == account)
                ?? throw new FileNotFoundException(
                    $"There is no interpretation \"{account}\". Interpretations of {scenario}: {(Of(scenario) is { IsEmpty: false } known ? string.Join(", ", known) : "none")}; or give the path of a file.",
                    account
                );
        var bytes = InputFile.Read(file);
        var named = ScenarioFile.Find(scenario);
        var name = AccountReader.NamedModel(Path.GetFileName(file), bytes)
            ?? Path.GetFileName(ScenarioFile.IsOfItsFolder(named) ? named : ScenarioFile.Look(beside) ?? named);
        var model = Path.GetFullPath(Path.Combine(beside, name));
        // A user's own file may stand anywhere: what it names is looked for beside the scenario, then beside itself.
        if (!File.Exists(model))
            model = Path.GetFullPath(Path.Combine(Path.GetDirectoryName(Path.GetFullPath(file))!, name));
        var complete = File.Exists(model) ? ScenarioFile.Load(model) : null;
        var read = new AccountReader(Words.Lexicon).Read(Path.GetFileNameWithoutExtension(file), Path.GetFileName(file), bytes, complete);
        return (read, model);
    }

    /// <summary>Reads an account that must be usable.</summary>
    /// <inheritdoc cref="Read"/>
    public static LoadedAccount Load(string scenario, string account)
    {
        var (read, file) = Read(scenario, account);
        return read is { Account: { } usable }
            ? new(usable, file)
            : throw new ScenarioException(new ReadResult(null, read.Diagnostics, read.Lines, []));
    }

    /// <summary>What the record of a scenario settles, judged by the words that judge runs; null if it has no record.</summary>
    /// <remarks>The record settles only outcomes and measures that depend on nothing but seats in the bodies it covers.</remarks>
    public static RecordedRow? Recorded(Scenario scenario)
    {
        var covers = scenario.Record.Covers;
        if (scenario.Record.Tenures.IsEmpty)
            return null;
        var values = ImmutableSortedDictionary.CreateBuilder<string, double>(StringComparer.Ordinal);
        var view = new RecordView(scenario);
        var people = scenario.Cast.Contenders;
        foreach (var outcome in scenario.Outcomes.Where(o => o.Condition.OnRecord is { } organ && covers.Contains(organ)))
        {
            foreach (var person in people)
                values[ColumnName.FirstOf(outcome, scenario[person])] = FirstTurnOf(outcome, person);
        }
        view.MoveTo(scenario.Calendar.Until);
        foreach (var measure in scenario.Measures.Where(m => m.OnRecord is { } organ && covers.Contains(organ)))
        {
            foreach (var person in people)
                values[ColumnName.Of(measure, scenario[person])] = measure.Value(view, person);
        }
        return new(values.ToImmutable());

        // As the engine looks: at the end of every month.
        double FirstTurnOf(Outcome outcome, PersonId person)
        {
            for (var turn = 0; turn < scenario.Calendar.Turns; turn++)
            {
                view.MoveTo(LastDayOf(turn));
                if (outcome.Condition.Holds(view, person))
                    return turn;
            }
            return double.NaN;
        }

        DateOnly LastDayOf(int turn)
        {
            var day = scenario.Calendar.FirstDayOf(new Turn(turn + 1)).AddDays(-1);
            return day < scenario.Calendar.Until ? day : scenario.Calendar.Until;
        }
    }

    private static string FolderOf(string scenario) => Path.GetDirectoryName(Path.GetFullPath(ScenarioFile.Find(scenario)))!;

    private static IEnumerable<string> Files(string scenario)
    {
        var folder = Path.Combine(FolderOf(scenario), Folder);
        return Directory.Exists(folder) ? Directory.EnumerateFiles(folder, "*.yaml") : [];
    }
}
