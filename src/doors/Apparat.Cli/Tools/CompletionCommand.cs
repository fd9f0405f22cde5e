namespace Apparat.Cli;

/// <summary><c>apparat completion bash</c>: the script with which a shell completes commands, options and scenarios.</summary>
internal sealed class CompletionCommand(Terminal terminal)
{
    private static readonly Dictionary<string, string> Scripts = new(StringComparer.OrdinalIgnoreCase)
    {
        ["bash"] = """
            # Completes apparat in bash. Add to ~/.bashrc: eval "$(apparat completion bash)"
            _apparat() {
                local IFS=$'\n'
                COMPREPLY=($(apparat completion --line "${COMP_LINE:0:COMP_POINT}" 2>/dev/null))
            }
            complete -o default -F _apparat apparat

            """,
        ["zsh"] = """
            #compdef apparat
            # Completes apparat in zsh. Add to ~/.zshrc, after compinit: eval "$(apparat completion zsh)"
            _apparat() {
                local -a found
                found=(${(f)"$(apparat completion --line "${(j: :)words[1,CURRENT]}" 2>/dev/null)"})
                if (( $#found )); then compadd -a found; else _files; fi
            }
            if [[ $funcstack[1] == _apparat ]]; then _apparat "$@"; else compdef _apparat apparat; fi

            """,
        ["fish"] = """
            # Completes apparat in fish. Save as ~/.config/fish/completions/apparat.fish
            complete --command apparat --arguments '(apparat completion --line (commandline --current-process --cut-at-cursor | string collect) 2>/dev/null)'

            """,
        ["powershell"] = """
            # Completes apparat in PowerShell. Add to $PROFILE: apparat completion powershell | Out-String | Invoke-Expression
            Register-ArgumentCompleter -Native -CommandName apparat -ScriptBlock {
                param($wordToComplete, $commandAst, $cursorPosition)
                $length = $cursorPosition - $commandAst.Extent.StartOffset
                $line = $commandAst.ToString().PadRight($length).Substring(0, $length)
                apparat completion --line $line | ForEach-Object {
                    [System.Management.Automation.CompletionResult]::new($_, $_, 'ParameterValue', $_)
                }
            }

            """,
    };

    public Command Make()
    {
        var shell = new Argument<string?>("shell")
        {
            Description = $"{string.Join(", ", Scripts.Keys.SkipLast(1))} or {Scripts.Keys.Last()}.",
            Arity = ArgumentArity.ZeroOrOne,
            HelpName = "shell",
        };
        shell.CompletionSources.Add([.. Scripts.Keys]);
        var line = new Option<string?>("--line")
        {
            Description = "What has been typed so far, for which the script asks what may follow.",
            Hidden = true,
        };
        var command = new Command(
            "completion",
            "Print a script that lets your shell complete commands, options and scenarios with the Tab key."
        )
        {
            shell,
            line,
        };
        command.SetAction(parse =>
        {
            if (parse.GetValue(line) is { } typed)
            {
                foreach (var next in After(typed, parse.RootCommandResult.Command))
                    terminal.DataLine(next);
                return ExitCode.Done;
            }
            terminal.Data(
                parse.GetValue(shell) is { } name && Scripts.TryGetValue(name, out var script)
                    ? script.ReplaceLineEndings("\n")
                    : throw new UsageException($"Name your shell: apparat completion {string.Join('|', Scripts.Keys)}")
            );
            return ExitCode.Done;
        });
        return command;
    }

    /// <summary>The words that may stand where a line ends; options only once a hyphen is typed.</summary>
    private static IEnumerable<string> After(string line, Command program)
    {
        // The program may have been started by another name or by its path.
        var space = line.IndexOf(' ');
        line = CommandLineRunner.Program + (space < 0 ? " " : line[space..]);
        var word = line[(line.LastIndexOf(' ') + 1)..];
        return program
            .Parse(line, CommandLineRunner.AsTyped)
            .GetCompletions(line.Length)
            .Select(c => c.InsertText ?? c.Label)
            .Where(c =>
                c.StartsWith(word, StringComparison.OrdinalIgnoreCase)
                && (c[0] is not ('-' or '/') || word.StartsWith(c[0]))
                && !c.Contains(' ')
            )
            .Distinct();
    }
}
