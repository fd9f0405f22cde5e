using ModelContextProtocol.Server;

namespace Apparat.Cli;

/// <summary><c>apparat mcp</c>: serves an assistant on standard input and output, until the input ends.</summary>
internal sealed class McpCommand(Terminal terminal)
{
    public Command Make()
    {
        var folders = new Argument<string[]>("folder")
        {
            Description = "A folder whose documents the assistant may read. Without one, it can only send text, and cannot save a review.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var command = new Command(
            "mcp",
            "Check the quotations and sums of an AI assistant, as a Model Context Protocol server. The assistant's provider sees the documents that it reads."
        )
        {
            folders,
        };
        command.SetAction(
            async (parse, cancel) =>
            {
                var allowed = new AllowedFolders(parse.GetValue(folders) ?? []);
                terminal.SayAll(allowed.Missing.Select(folder => $"There is no folder \"{folder}\", so it is left out."));
                var options = new AssistantServer(terminal, allowed).Options;
                if (terminal.HasKeyboard)
                    terminal.Say("This command is for an assistant to start: see docs/guides/assistants.md. Press Ctrl+C to stop.");
                // One stray letter that a library prints would spoil a reply, and no question may take a line of the input.
                Console.SetOut(Console.Error);
                ReadingChoices.Current = new([]);
                await using var transport = new StdioServerTransport(options);
                await using var server = McpServer.Create(transport, options);
                await server.RunAsync(cancel);
                return ExitCode.Done;
            }
        );
        return command;
    }
}
