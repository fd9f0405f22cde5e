PortableBuildLauncher.TakeOver(args);
StartupProfile.Use(args is [var command, ..] ? command : null);
var terminal = Terminal.OfThisProcess();
if (VocabularyPluginOption.CanLoad && args is [NodeTask.Verb, var task, var threads, .. var wordFiles])
    return await NodeTask.Start(terminal, task, threads, wordFiles);
using var signals = new CancelSignalHandler(terminal);
return await new CommandLineRunner(terminal).Run(args, signals.Cancel);
