namespace Apparat.Cli;

/// <summary>
/// Finds what was meant by a command line that cannot work as it was typed. It has two rules: an example is found by its title or its people
/// (<see cref="ExampleSearch"/>), and a file goes to the job for its kind (<see cref="FileCommandGuesser"/>).
/// </summary>
internal sealed class CommandGuesser(
    Terminal terminal,
    IReadOnlyList<ListedCommand> commands,
    ParseResult parsed,
    TypedCommandLine typed,
    CancellationToken cancel
)
{
    private const int MostCommandsForAWord = 3;
    private const string Explain = "explain";

    private static readonly string[] JobsForByLaws = ["lint", "rules", "meeting", "control"];
    private static readonly string[] WordsForAReview = ["review", "analyse", "analyze", "audit", "examine", "inspect", "scan", "test"];
    private static readonly Dictionary<string, string[]> PartsOfAMeeting = new(StringComparer.OrdinalIgnoreCase)
    {
        ["agenda"] = ["--record"],
        ["minutes"] = ["--record"],
        ["agm"] = [],
        ["deadlines"] = [],
        ["notice"] = [],
        ["quorum"] = [],
        ["vote"] = [],
    };

    private List<ShippedExample> Shipped => field ??= ShippedExample.All();

    private FileCommandGuesser Jobs => field ??= new(terminal, Shipped, cancel);

    /// <summary>The lines that fit equally well. None if the typed one stands as it is, or nothing fits.</summary>
    public List<GuessedCommandLine> Guesses() =>
        [
            .. from guess in typed.Command is { } command ? ForCommand(command) : WithoutCommand()
            select guess with
            {
                Words = [.. guess.Words, .. typed.Options],
                IsOnlyAdvice = guess.IsOnlyAdvice || typed.Has("--force") || DropsAFile(guess),
            },
        ];

    private bool DropsAFile(GuessedCommandLine guess) => typed.Subjects.Except(guess.Words).Any(FileCommandGuesser.IsFile);

    // The surest sign decides: a file, a question, a misspelt command, the user's own scenario, an example, and last a word from the help.
    private IEnumerable<GuessedCommandLine> WithoutCommand()
    {
        if (typed.Subjects is not [var first, .. var rest])
            return [];
        if (typed.Subjects.Where(FileCommandGuesser.IsFile).ToArray() is [_, ..] files)
            return ForFiles(files, [.. typed.Subjects.Except(files)]);
        if (rest is [] && JottedRules.Are(first))
            return [new([InputKind.ByLaws.Command, first])];
        if (ForQuestion() is { } asked)
            return [asked];
        if (Misspelt(first) is { } meant)
            return rest is [] ? [] : [new([meant.Name, .. rest]) { IsOnlyAdvice = true }];
        if (typed.Subjects[^1] is var last && ScenarioFile.IsAtHand(last) && !Shipped.Exists(example => example.Name == last))
            return Jobs.For([last]);
        var examples = Find(typed.Subjects, _ => true) is [_, ..] named ? named : Find(rest, _ => true);
        var described = DescribedBy(first);
        if (examples is [var only] && rest is not [] && described.FindAll(one => Takes(one.Command, only.Kind)) is [_, ..] verbs)
            return verbs.Select(one => new GuessedCommandLine([one.Command.Name, only.Argument], one.Summary) { IsOnlyAdvice = true });
        if (examples is [] || (rest is [] && described is not []))
            return described.Select(one => new GuessedCommandLine(UsageExamples.FirstOf(one.Command.Name), one.Summary)
            {
                IsOnlyAdvice = true,
            });
        return examples.Select(OwnJob);
    }

    private IEnumerable<GuessedCommandLine> ForFiles(string[] files, string[] words)
    {
        if (files.Any(KeptMeeting.IsOne))
            return [new(["meeting", .. files])];
        if (words is [var part] && PartsOfAMeeting.TryGetValue(part, out var options) && files.All(ScenarioSearch.IsDocument))
            return [new(["meeting", .. files, .. options])];
        if (words is [var verb, .. var others] && Misspelt(verb) is { } meant && Takes(meant, InputKind.ByLaws))
            return [new([meant.Name, .. files, .. others]) { IsOnlyAdvice = true }];
        if (words is [.., var question] && question.Contains(' ') && files.All(ScenarioSearch.IsDocument))
            return [new(["ask", .. files, question])];
        var jobs = Jobs.For(files);
        if (words is ["fix"] && jobs is [{ Words: ["lint", var rules] }])
            return [new(["amend", rules])];
        var isUnknownJob =
            typed.Command is null
            && words is [var word]
            && typed.Subjects[0] == word
            && !WordsForAReview.Contains(word, StringComparer.OrdinalIgnoreCase);
        return isUnknownJob && jobs is [{ Words: ["lint", ..] }] && files.All(ScenarioSearch.IsProse)
            ? commands
                .Where(one => JobsForByLaws.Contains(one.Name))
                .Select(one => new GuessedCommandLine([one.Name, .. files], one.Summary))
            : jobs;
    }

    private IEnumerable<GuessedCommandLine> ForCommand(Command command)
    {
        if (command.Arguments.Count == 0)
            return typed.Subjects is [] ? [] : [new([command.Name]) { IsOnlyAdvice = true }];
        if (command.Name == "compare" && typed.Subjects.Any(ScenarioSearch.IsProse))
            return [];
        if (typed.Subjects is [var list] && HasNoUseForMembers(command, list) && FileCommandGuesser.IsListOfMembers(list, cancel))
            return [new([InputKind.Members.Command, list])];
        if (command.Name == "claims")
            return ForClaims();
        if (command.Name is CheckCommand.Name or Explain && typed.Subjects.Where(ScenarioSearch.IsProse).ToArray() is [_, ..] documents)
            return ForFiles(documents, [.. typed.Subjects.Except(documents)])
                .Select(job => command.Name == Explain && job.Words is ["lint", .. var files] ? GuessedCommandLine.Years(files) : job);
        if (command.Name == Explain && typed.Subjects is [var rules] && RulesIn(rules) is [_, ..] own)
            return [GuessedCommandLine.Years(own)];
        // A question may be worded like a typed rule.
        var sources =
            command.Name is WhatIfCommand.Name or "ask" && typed.Subjects is [var name, var last] && JottedRules.Are(last)
                ? [name]
                : typed.Subjects;
        if (sources.Any(IsExplicit) || !InputKind.All.Any(kind => Takes(command, kind)))
            return [];
        return command.Name switch
        {
            "play" => ForPlay(),
            "ask" => ForAsk(command),
            WhatIfCommand.Name => ForWhatIf(),
            _ => ForExample(command, typed.Subjects),
        };
    }

    // A draft has no question to simulate until somebody writes one, so it stands for its documents.
    private static string[] RulesIn(string subject)
    {
        if (JottedRules.Are(subject))
            return [subject];
        var scenario = Directory.Exists(subject) ? Path.Combine(subject, ScenarioFile.MainFile) : subject;
        if (Path.GetFileName(scenario) != ScenarioFile.MainFile || !File.Exists(scenario) || ShippedExample.HasQuestion(scenario))
            return [];
        var documents = new ImportFolder(Path.GetDirectoryName(Path.GetFullPath(scenario))!).DocumentPaths;
        return documents.All(ScenarioSearch.IsDocument)
            ? [.. documents.Select(ScenarioFile.FromHere), .. documents.Length > 1 ? ["--together"] : Array.Empty<string>()]
            : [];
    }

    // All shipped records are searched, so a question that names nobody may go to any of them.
    private GuessedCommandLine? ForQuestion()
    {
        var isNamed = typed.Subjects is [var name, var quoted] && quoted.Contains(' ') && Find([name], one => one.HasRecord) is [_];
        var question = string.Join(' ', typed.Subjects[(isNamed ? 1 : 0)..]);
        var isOne =
            RecordQuestion.IsOne(question) && question.Contains(' ') && (isNamed || !typed.Subjects[1..].Any(word => word.Contains(' ')));
        if (!isOne || question.Contains("what if ", StringComparison.OrdinalIgnoreCase))
            return null;
        var named = Find(typed.Subjects, _ => true);
        if ((named is [] ? Shipped : named).Find(one => one.HasRecord) is not { } example)
            return null;
        return HistoryQuestion.AsksForExplanation(question, example)
            ? OwnJob(example)
            : new(["ask", example.Name, question], example.Title);
    }

    private IEnumerable<GuessedCommandLine> ForAsk(Command command)
    {
        if (typed.Subjects is [var name, .. { Length: > 0 } words] && !RecordQuestion.IsOne($"{name} {words[0].TrimEnd('?')}"))
        {
            var question = string.Join(' ', words);
            return Find([name], one => one.Kind == InputKind.ByLaws) is [] && Find([name], one => one.HasRecord) is [var example, ..]
                ? [new([command.Name, example.Name, question], example.Title)]
                : ForExample(command, [name], question);
        }
        return Find(typed.Subjects, one => one.HasRecord) is not [] && ForQuestion() is { } asked
            ? [asked]
            : ForExample(command, typed.Subjects);
    }

    private bool HasNoUseForMembers(Command command, string file) =>
        command.Name == InputKind.Votes.Command
            ? !typed.Has("--column") && !typed.Has("--side") && !Recount.StandsForItsFolder(file)
            : Takes(command, InputKind.ByLaws) || command.Name is CheckCommand.Name or Explain or "run" or "forecast" or "reach";

    private IEnumerable<GuessedCommandLine> ForExample(Command command, string[] words, params string[] after)
    {
        if (Find(words, example => Takes(command, example.Kind)) is not [_, ..] examples)
            return Find(typed.Subjects, _ => true).Select(example => OwnJob(example) with { IsOnlyAdvice = true });
        // These write over the answers beside their document, or over an earlier import.
        var mayReplaceFiles = command.Name is "rules" or "meeting" or "import";
        // A check of a folder that was renamed must not pass on an example of the same name.
        var guardsABuild = terminal.IsInCi && command.Name is "lint" or CheckCommand.Name;
        return examples.Select(Line);

        GuessedCommandLine Line(ShippedExample example)
        {
            if (command.Name is Explain or "compare" && WhatIfOn(example) is { } whatIf)
                return whatIf;
            if (command.Name == Explain && example.Kind == InputKind.ByLaws)
                return GuessedCommandLine.Years([example.Argument], example.Title);

            // Only explain answers a whole question. Another command would lose what the other words ask for.
            var dropsWords = command.Name != Explain && !ExampleSearch.OnlyName(words, example);
            return new([command.Name, example.Argument, .. after], example.Title)
            {
                IsOnlyAdvice = mayReplaceFiles || guardsABuild || dropsWords,
            };
        }
    }

    private IEnumerable<GuessedCommandLine> ForClaims()
    {
        if (typed.Subjects.Where(ScenarioSearch.IsProse).ToArray() is [var essay])
        {
            string[] names = [.. typed.Subjects.Except([essay])];
            if (names is [var scenario] && ScenarioFile.IsAtHand(scenario))
                return [new(["claims", scenario, "--essay", essay])];
            return (names is [] ? Jobs.CasesOf(essay) : Find(names, one => one.HasRecord)).Select(one =>
                FileCommandGuesser.EssayCheck(one, essay)
            );
        }
        if ((typed.Subjects is [] ? ValuesOf("--essay") : typed.Subjects) is [var folder] && Jobs.CasesOfFolder(folder) is [_, ..] ofClass)
            return ofClass.Select(one =>
                typed.Subjects is [] ? new(["claims", one.Name], one.Title) : FileCommandGuesser.EssayCheck(one, folder)
            );
        if (typed.Subjects.Any(IsExplicit))
            return [];
        var cases = typed.Subjects switch
        {
            [] when ValuesOf("--essay") is [var file] && File.Exists(file) => Jobs.CasesOf(file),
            [] => Find(ValuesOf("--ask"), one => one.HasRecord),
            _ => Find(typed.Subjects, one => one.HasRecord),
        };
        string[] statement = typed.Subjects is [.., var sentence] && sentence.Count(' ') > 1 ? ["--ask", sentence] : [];
        return cases.Select(one => new GuessedCommandLine(["claims", one.Name, .. statement], one.Title));
    }

    // A name may stand before a number or a quoted question. Otherwise the question itself names its people.
    private IEnumerable<GuessedCommandLine> ForWhatIf()
    {
        var isNamed = typed.Subjects switch
        {
            [var only] => !only.Contains(' '),
            [_, var second] => second.Contains(' ') || second.All(char.IsAsciiDigit),
            _ => false,
        };
        string[] choice = isNamed ? typed.Subjects[1..] : [string.Join(' ', typed.Subjects)];
        return Find(isNamed ? typed.Subjects[..1] : typed.Subjects, example => example.Kind == InputKind.Question)
            .Select(example => new GuessedCommandLine([WhatIfCommand.Name, example.Name, .. choice], example.Title));
    }

    private IEnumerable<GuessedCommandLine> ForPlay()
    {
        var named = typed.Subjects is [] ? ValuesOf("--as") : typed.Subjects;
        var games = named is [] ? Shipped.FindAll(HasDilemmas) : Find(named, example => example.Kind.IsScenario);
        foreach (var game in games)
        {
            var words = ExampleSearch.WordsOf(string.Join(' ', typed.Subjects));
            var player = game.Contenders.MaxBy(name => ExampleSearch.TimesNamed(name, words));
            // A rival's name asks for the long game, since the chapters have one seat.
            var wanted = player is not null && ExampleSearch.TimesNamed(player, words) > 0 ? player : null;
            if (
                !PlayCommand.AsksForTheLongGame(parsed)
                && NamedChapters.Find(game.Name)?.Game?.You.Name is { } you
                && (wanted ?? you) == you
            )
            {
                yield return new(["play", game.Name], game.Title);
                continue;
            }
            string[] seat = player is null || typed.Has("--as") ? [] : ["--as", player];
            string[] form = HasDilemmas(game) && !typed.Has("--dilemmas") && !typed.Has("--months") ? ["--dilemmas"] : [];
            yield return new(["play", game.Name, .. form, .. seat], game.Title);
        }

        static bool HasDilemmas(ShippedExample example) => example.Has(DilemmaFile.FileName);
    }

    /// <summary>Whether a word names its file exactly. A path that leads nowhere is a mistake to report, and no title.</summary>
    private bool IsExplicit(string word)
    {
        if (word == ScenarioFile.StandardInput || FileCommandGuesser.IsFile(word) || ScenarioFile.IsAtHand(word) || JottedRules.Are(word))
            return true;
        var isWrittenAsPath = word.AsSpan().ContainsAny('/', '\\') || (Path.HasExtension(word) && !word.Contains(' '));
        return isWrittenAsPath && !Shipped.Exists(example => example.Name == word);
    }

    private List<ShippedExample> Find(string[] words, Predicate<ShippedExample> isWanted) =>
        words is [] ? [] : ExampleSearch.Find(string.Join(' ', words), Shipped.FindAll(isWanted));

    private string[] ValuesOf(string option) => [.. parsed.GetResult(option)?.Tokens.Select(token => token.Value) ?? []];

    private Command? Misspelt(string word)
    {
        var meant = Nearest.To(word, commands.Select(one => one.Name));
        return commands.FirstOrDefault(one => one.Name == meant)?.Command;
    }

    /// <summary>The commands whose line in help has a word, unless so many have it that it says nothing.</summary>
    private List<ListedCommand> DescribedBy(string word)
    {
        var described = commands.Where(one => ExampleSearch.TimesNamed(word, ExampleSearch.WordsOf(one.Summary)) > 0).ToList();
        return described.Count <= MostCommandsForAWord && word.Length > 3 ? described : [];
    }

    private GuessedCommandLine OwnJob(ShippedExample example) =>
        WhatIfOn(example) ?? new([example.Kind.Command, example.Argument], example.Title);

    /// <summary>A what-if is another question than the example's own, so it goes to the command for those.</summary>
    private GuessedCommandLine? WhatIfOn(ShippedExample example)
    {
        var asked = string.Join(' ', typed.Subjects);
        var whatIf = asked.IndexOf("what if ", StringComparison.OrdinalIgnoreCase);
        if (whatIf < 0 || example.Kind != InputKind.Question)
            return null;
        string[] start = typed.Command?.Name == "compare" ? ["compare", example.Name, "--with"] : [WhatIfCommand.Name, example.Name];
        return new([.. start, asked[whatIf..]], example.Title);
    }

    /// <summary>What a command takes is told by the name of its argument in help.</summary>
    private static bool Takes(Command command, InputKind kind) =>
        command.Arguments.FirstOrDefault()?.Name switch
        {
            "scenario" => kind.IsScenario || kind.Command == command.Name || (kind == InputKind.ByLaws && command.Name == Explain),
            "file" => kind.IsScenario || kind == InputKind.ByLaws,
            "document" or "document and question" => kind == InputKind.ByLaws,
            _ => kind.Command == command.Name,
        };
}
