using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>
/// The console and surroundings that one command is handed. Data goes to the output and messages to the error stream, with no colour or
/// moving line off a screen.
/// </summary>
internal sealed class Terminal
{
    private static readonly JsonSerializerOptions Json = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        WriteIndented = true,
        NumberHandling = System.Text.Json.Serialization.JsonNumberHandling.AllowNamedFloatingPointLiterals,
        NewLine = "\n",
    };

    private int _passingRows;

    /// <summary>For JSON Lines.</summary>
    public static readonly JsonSerializerOptions OneLine = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public required TextReader Input { get; init; }

    public required TextWriter Output { get; init; }

    public required TextWriter Error { get; init; }

    /// <summary>Where simulated runs are kept for later commands.</summary>
    public required string StoreFolder { get; init; }

    /// <summary>False if the input comes from a file or another program.</summary>
    public bool HasKeyboard { get; init; }

    /// <summary>Opens the bytes behind the input, if it comes from a file or another program.</summary>
    public Func<Stream>? OpenPipedInput { get; init; }

    /// <summary>Gives a variable of the user's environment, or null.</summary>
    public Func<string, string?> Variable { get; init; } = _ => null;

    public bool OutputIsScreen { get; init; }

    public bool ErrorIsScreen { get; init; }

    public bool AllowsColour { get; init; }

    /// <summary>True in continuous integration, where only the exit code is looked at.</summary>
    public bool IsInCi { get; init; }

    /// <summary>Columns of the screen; without end off one, where lines are never broken.</summary>
    public int Columns { get; init; } = int.MaxValue;

    /// <summary>Rows of the screen; without end off one.</summary>
    public int Rows { get; init; } = int.MaxValue;

    /// <summary>Saves the command's files, and asks here before it replaces one.</summary>
    public SafeFileSaver Files => field ??= new(this);

    /// <summary>True if talk may use a moving line.</summary>
    public bool Moves => ErrorIsScreen && AllowsColour;

    /// <summary>True if data must be plain text.</summary>
    public bool IsPlain => !(OutputIsScreen && AllowsColour);

    /// <summary>Whether somebody can see a question and answer it.</summary>
    public bool CanAsk => HasKeyboard && ErrorIsScreen;

    public static Terminal OfThisProcess()
    {
        Console.OutputEncoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false);
        return new()
        {
            Input = Console.In,
            Output = Console.Out,
            Error = Console.Error,
            StoreFolder = Explain.DefaultStore,
            HasKeyboard = !Console.IsInputRedirected,
            OpenPipedInput = Console.IsInputRedirected ? Console.OpenStandardInput : null,
            Variable = Environment.GetEnvironmentVariable,
            OutputIsScreen = !Console.IsOutputRedirected,
            ErrorIsScreen = !Console.IsErrorRedirected,
            AllowsColour =
                Environment.GetEnvironmentVariable("NO_COLOR") is null or "" && Environment.GetEnvironmentVariable("TERM") != "dumb",
            IsInCi = Environment.GetEnvironmentVariable("CI") == "true",
            Rows = !Console.IsOutputRedirected && Console.WindowHeight is > 0 and var rows ? rows : int.MaxValue,
            Columns = !Console.IsOutputRedirected && Console.WindowWidth is > 0 and var columns ? columns : int.MaxValue,
        };
    }

    /// <summary>Asks before something is done that cannot be undone, and goes on only if the answer is yes.</summary>
    /// <param name="question">A question to be answered by yes or no.</param>
    /// <param name="settled">What to type where nobody can be asked.</param>
    /// <exception cref="OpenQuestionException">Nobody can be asked, or the answer is no.</exception>
    public void Confirm(string question, string settled)
    {
        if (!CanAsk)
            throw new OpenQuestionException($"{question} {settled}");
        WipePassing();
        Error.Write($"{Clean(question)} [y/N] ");
        if (Input.ReadLine()?.Trim().ToUpperInvariant() is not ("Y" or "YES"))
            throw new OpenQuestionException("Nothing was changed.");
    }

    /// <summary>A usual width, or that of a narrower terminal.</summary>
    public int Fit(int usual) => Math.Min(usual, Columns);

    /// <summary>A file keeps the line ends of its format.</summary>
    public void Data(string text) => Output.Write(OutputIsScreen ? Clean(text) : string.Join("\r\n", text.Split("\r\n").Select(Clean)));

    /// <summary>Text for people, broken to the terminal.</summary>
    public void Prose(string text) => Data(Broken(text));

    public void DataLine(string text = "") => Data(text + "\n");

    public void Say(string text)
    {
        WipePassing();
        Error.Write((ErrorIsScreen ? Broken(Clean(text)) : Clean(text)) + "\n");
    }

    /// <summary>Shows some rows until they are wiped, as the next message does. They must fit on a screen that <see cref="Moves"/>.</summary>
    public void SayInPassing(IReadOnlyList<string> rows)
    {
        // With wrapping switched off, each takes one row of the screen, however wide its letters are.
        Error.Write($"\r\e[K\e[?7l{string.Concat(rows.Select(row => Clean(row).ReplaceLineEndings(" ") + "\n"))}\e[?7h");
        _passingRows += rows.Count;
    }

    public void WipePassing()
    {
        if (_passingRows > 0)
            Error.Write($"\r\e[{_passingRows}A\e[J");
        _passingRows = 0;
    }

    /// <summary>Text without control codes, with which a name in a file could move the cursor or rewrite what stands above.</summary>
    public static string Clean(string text) => text.Any(IsControl) ? string.Concat(text.Where(c => !IsControl(c))) : text;

    private static bool IsControl(char c) => char.IsControl(c) && c is not ('\n' or '\t');

    public void SayAll(IEnumerable<string> lines)
    {
        foreach (var line in lines)
            Say(line);
    }

    /// <summary>Lines wider than the terminal broken between words, what follows further in. Rows of a table, which have gaps, stay whole.</summary>
    public string Broken(string text) => Columns == int.MaxValue ? text : string.Join('\n', text.Split('\n').SelectMany(Parts));

    private IEnumerable<string> Parts(string line)
    {
        var bare = line.TrimStart(' ');
        if (line.Length <= Columns || bare.Contains("  "))
            return [line];
        var indent = new string(' ', line.Length - bare.Length);
        var further = indent.Length > 0 ? $"{indent}  " : "";
        return Writing.Lines(bare, Columns - further.Length).Select((part, i) => (i == 0 ? indent : further) + part);
    }

    public void Write(JsonNode value) => DataLine(value.ToJsonString(Json));

    /// <summary>Prints diagnostics with their places, then how many there are.</summary>
    public void Say(ReadResult result, IEnumerable<Diagnostic> diagnostics)
    {
        foreach (var d in diagnostics)
            Say(DiagnosticText.Render(d, result.Lines, result.Folder));
    }

    public static JsonObject ToJson(ReadResult result, Diagnostic d) =>
        new()
        {
            ["code"] = d.Code,
            ["severity"] = d.Severity.ToString().ToLowerInvariant(),
            ["file"] = d.Span.File.Length == 0 ? "" : result.Folder + d.Span.File,
            ["line"] = d.Span.Line,
            ["column"] = d.Span.Column,
            ["length"] = d.Span.Length,
            ["message"] = d.Message,
            ["expected"] = d.Expected,
            ["repair"] = d.Repair,
        };

    /// <summary>Says that the work was cancelled, and gives the exit code for that.</summary>
    public int Stopped(string text = "Stopped early: the answer uses only the finished runs.")
    {
        Say(text);
        return ExitCode.Cancelled;
    }
}
