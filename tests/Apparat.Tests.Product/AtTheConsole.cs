using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>What a command wrote, and its exit code.</summary>
internal sealed record Said(int Code, string Out, string Error)
{
    public JsonObject Json => JsonNode.Parse(Out)!.AsObject();
}

/// <summary>Runs commands in this process, in a folder of their own.</summary>
public abstract class AtTheConsole : IDisposable
{
    internal const string Board = "governance/self-perpetuating-board";
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("apparat-test-");

    public void Dispose()
    {
        _folder.Delete(recursive: true);
        GC.SuppressFinalize(this);
    }

    internal string Path(string name) => System.IO.Path.Combine(_folder.FullName, name);

    internal string Write(string name, string text)
    {
        File.WriteAllText(Path(name), text, new UTF8Encoding(false));
        return Path(name);
    }

    /// <summary>Copies a shipped scenario into the folder "copy".</summary>
    internal string CopyOf(string shipped)
    {
        foreach (var (name, bytes) in Files($"{Golden.Root}/scenarios/{shipped}"))
        {
            new FileInfo(Path($"copy/{name}")).Directory!.Create();
            File.WriteAllBytes(Path($"copy/{name}"), bytes);
        }
        return Path("copy");
    }

    /// <summary>What was said, with this test's folder told as DIR, so that it can be held to a file.</summary>
    internal string Plain(string text) => text.Replace(_folder.FullName, "DIR", StringComparison.Ordinal);

    /// <summary>What the user types, if a command reads its input.</summary>
    internal string Typing { get; set; } = "";

    /// <summary>All the variables that a command finds in its environment.</summary>
    internal Dictionary<string, string> Variables { get; set; } = [];

    /// <summary>The width of the screen.</summary>
    internal int ScreenWidth { get; set; } = int.MaxValue;

    internal Task<Said> Run(params string[] args) => Run(args, CancellationToken.None);

    /// <summary>Runs a command. <paramref name="heard"/> gets each message as it is written, and <paramref name="printed"/> the output.</summary>
    internal async Task<Said> Run(string[] args, CancellationToken cancel, Action<string>? heard = null, Action<string>? printed = null)
    {
        await using var output = new Hearing(printed) { NewLine = "\n" };
        await using var error = new Hearing(heard);
        var code = await new CommandLineRunner(NewTerminal(output, error)).Run(args, cancel);
        return new Said(code, output.ToString(), error.ToString());
    }

    /// <summary>Runs a command for somebody who can be asked, and types these lines.</summary>
    internal async Task<Said> AtAKeyboard(string typed, params string[] args)
    {
        await using StringWriter output = new(),
            error = new();
        var terminal = new Terminal
        {
            Input = new StringReader(typed),
            Output = output,
            Error = error,
            StoreFolder = Path("store"),
            HasKeyboard = true,
            ErrorIsScreen = true,
        };
        return new(await new CommandLineRunner(terminal).Run(args, TestContext.Current.CancellationToken), $"{output}", $"{error}");
    }

    /// <summary>The commands with their options, to look at and not to run.</summary>
    internal static System.CommandLine.Command AllCommands() =>
        new CommandLineRunner(
            new()
            {
                Input = TextReader.Null,
                Output = TextWriter.Null,
                Error = TextWriter.Null,
                StoreFolder = "",
            }
        ).Make();

    internal Terminal NewTerminal(TextWriter? output = null, TextWriter? error = null) =>
        new()
        {
            Input = new StringReader(Typing),
            Output = output ?? TextWriter.Null,
            Error = error ?? TextWriter.Null,
            StoreFolder = Path("store"),
            Columns = ScreenWidth,
            Variable = Variables.GetValueOrDefault,
        };

    /// <summary>Runs a command as a process of its own, for what belongs to a process: its working folder and its variables.</summary>
    internal Task<Said> RunApart(string folder, string[] args, params (string Name, string Value)[] variables)
    {
        var start = new ProcessStartInfo("dotnet", [OtherPrograms.ApparatDll, .. args])
        {
            WorkingDirectory = Path(folder),
            Environment = { ["APPARAT_STORE"] = Path("store"), ["APPARAT_LLM"] = "none" },
        };
        foreach (var (name, value) in variables)
            start.Environment[name] = value;
        return OtherPrograms.Run(start);
    }

    /// <summary>Every file under a folder with its bytes.</summary>
    internal static SortedDictionary<string, byte[]> Files(string folder) =>
        new(
            Directory
                .EnumerateFiles(folder, "*", SearchOption.AllDirectories)
                .ToDictionary(f => System.IO.Path.GetRelativePath(folder, f), File.ReadAllBytes),
            StringComparer.Ordinal
        );

    internal static void Same(string one, string other)
    {
        var (a, b) = (Files(one), Files(other));
        Assert.Equal(a.Keys, b.Keys);
        foreach (var (name, bytes) in a)
            Assert.True(bytes.AsSpan().SequenceEqual(b[name]), $"{name} differs");
    }

    private sealed class Hearing(Action<string>? heard) : TextWriter
    {
        private readonly ConcurrentQueue<string> _all = new();

        public override Encoding Encoding => Encoding.UTF8;

        public override void Write(char value) => Write(value.ToString());

        public override void Write(string? value)
        {
            _all.Enqueue(value ?? "");
            heard?.Invoke(value ?? "");
        }

        public override string ToString() => string.Concat(_all);
    }

    /// <summary>What a command prints, in one line.</summary>
    internal async Task<string> Say(params string[] line) =>
        string.Join(' ', (await Run(line)).Out.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
}
