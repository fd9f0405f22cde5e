namespace Apparat.Cli;

/// <summary><c>apparat import</c>: from a document to a scenario folder.</summary>
internal sealed class ImportCommand(Terminal terminal)
{
    public Command Make()
    {
        var file = new Argument<string[]>("document")
        {
            Description = $"The by-laws ({DocumentLoader.Formats}), or - for standard input. Several need --together.",
            Arity = ArgumentArity.OneOrMore,
        };
        var output = SharedOptions.Text(
            "--out",
            "FOLDER",
            "The folder for the scenario; if you leave it out, one named after the document. Choices from an earlier import into it are kept."
        );
        var noQuestions = SharedOptions.Flag("--no-questions", "Leave unclear sentences open without asking.");
        var json = SharedOptions.Flag("--json", "Print the reading of every sentence as JSON. Nothing is asked and no file is written.");
        var trace = SharedOptions.Flag(
            "--trace",
            "Print which of the reader's wordings were found in each sentence. Nothing is asked and no file is written."
        );
        var options = new OrganisationFactOptions();
        var command = new Command("import", "Draft a scenario from your by-laws, and settle the unclear sentences with one key each.")
        {
            file,
            output,
            noQuestions,
            json,
            trace,
        };
        var model = new ByLawLanguageModelReader(terminal);
        options.AddTo(command);
        model.Options.AddTo(command);
        command.SetAction(
            (parse, cancel) =>
            {
                var files = parse.GetValue(file)!.Distinct().ToArray();
                if (files.Length > 1 && !options.AreTogether(parse))
                    throw new UsageException(
                        "To read these documents as one set of rules, add --together. Otherwise import one at a time."
                    );
                var document = model.Loader(parse).Read(files, cancel);
                if (parse.GetValue(trace))
                {
                    if (parse.GetValue(json))
                        terminal.Write(ImportTrace.Json(document, cancel));
                    else
                        terminal.DataLine(ImportTrace.Text(document, cancel));
                    return Task.FromResult(ExitCode.Done);
                }
                var path = parse.GetValue(output) is { Length: > 0 } named ? named : DocumentLoader.FolderFor(files[0]);
                var folder = new ImportFolder(path);
                var isNewVersion = folder.IsVersionOf(document);
                if (!parse.GetValue(json) && !isNewVersion && (folder.DocumentName is not null || File.Exists(folder.ScenarioPath)))
                    throw new UsageException($"The folder \"{path}\" already holds another scenario. Choose a new folder with --out.");
                var today = DateOnly.FromDateTime(DateTime.Now);
                var (earlier, notKept) = isNewVersion ? folder.Choices(today) : (SavedCopy.ChoicesFor(files[0], today), []);
                if (model.Options.Model(parse) is not null)
                    model.Read(ByLawDocument.Open(document, files[0], null, new(), cancel), parse, cancel);
                var draft = ByLawDocument.Read(document, files[0], earlier, options.Read(parse), cancel).Draft;
                var changes = isNewVersion ? Import.Changes(folder.Sentences, document.Sentences) : [];
                if (parse.GetValue(json))
                {
                    terminal.Write(ImportJson.Of(draft, changes));
                    return Task.FromResult(ExitCode.Done);
                }
                if (isNewVersion)
                    terminal.Prose(ImportSummary.Changes(draft, changes));
                var sources = files.All(ScenarioSearch.IsDocument) ? folder.Describe(files) : [];
                // Saved before the questions too: a folder that cannot be written must not cost the answers.
                Save(path, draft, sources);
                if (!notKept.IsEmpty)
                    terminal.Say($"Import cannot keep all your edits to {string.Join(", ", notKept)}. Copy them back from that file.");
                if (terminal.CanAsk && !parse.GetValue(noQuestions))
                    Save(path, draft = OpenSentenceInterview.Ask(terminal, draft), sources);
                terminal.Prose(ImportSummary.Of(draft, folder.ScenarioPath));
                terminal.Say($"Next: apparat lint {ImportSummary.Typed(path)}");
                return Task.FromResult(ExitCode.Done);
            }
        );
        return command;
    }

    private void Save(string path, ScenarioDraft draft, ImportedFile[] sources)
    {
        if (new ImportFolder(path).Save(draft, sources) is { } copy)
            terminal.Say($"You had edited the scenario. Your version, with its comments, is saved as {copy}.");
    }
}
