using System.CommandLine;
using System.CommandLine.Parsing;
using Apparat.Simulation.Storage;

namespace Apparat.Cli;

/// <summary>
/// The one way in which a command saves a file: whole or not at all. Without leave it replaces nothing but Apparat's own earlier output, and
/// that only where a command is meant to be run again and again.
/// </summary>
internal sealed class SafeFileSaver(Terminal terminal)
{
    // The files that the command was given to read, and those that may be replaced.
    private readonly HashSet<string> _inputs = [];
    private readonly HashSet<string> _agreed = [];

    /// <summary>True for a command that was guessed: it replaces not even Apparat's own output, and gives a new page a free name.</summary>
    public bool KeepsEarlierOutput { get; set; }

    /// <summary>Takes note of the files that a command is about to read.</summary>
    public void Protect(ParseResult command)
    {
        var names = command.CommandResult.Children.OfType<ArgumentResult>().SelectMany(argument => argument.Tokens);
        _inputs.UnionWith(names.Where(name => File.Exists(name.Value)).Select(name => Target(name.Value).FullName));
    }

    /// <summary>The same for a file that an option names.</summary>
    public void Protect(string file) => _inputs.Add(Target(file).FullName);

    /// <summary>A file, or the one that a link leads to.</summary>
    public static FileInfo Target(string file) =>
        new(File.ResolveLinkTarget(Path.GetFullPath(file), returnFinalTarget: true)?.FullName ?? file);

    /// <summary>A page's name after the scenario it is about: that of its folder, or of its file.</summary>
    public static string NameOf(string scenario)
    {
        var path = Path.TrimEndingDirectorySeparator(scenario);
        var name =
            Path.GetFileName(path) == "scenario.yaml"
                ? Path.GetFileName(Path.GetDirectoryName(Path.GetFullPath(path)))!
                : Path.GetFileNameWithoutExtension(path);
        return name.Trim('-').Length == 0 ? "explanation" : name;
    }

    /// <summary>Settles, before anything is simulated, whether a file may be written.</summary>
    /// <param name="file">The file.</param>
    /// <param name="force">Whether a file that is there may be replaced.</param>
    /// <param name="own">Whether that is so of a page that Apparat made, as where nobody chose the name.</param>
    /// <exception cref="UsageException">There is such a file and it may not be replaced.</exception>
    /// <exception cref="OpenQuestionException">There is such a file and Apparat did not make it.</exception>
    public string EnsureWritable(string file, bool force, bool own = false)
    {
        if (force || !IsThere(file) || _agreed.Contains(Target(file).FullName))
            return file;
        if (_inputs.Contains(Target(file).FullName))
            throw new UsageException($"{file} is what this command reads. Choose another name for the output.");
        if (own && (KeepsEarlierOutput || OwnOutputDetector.IsPage(file)))
            return file;
        if (own)
            terminal.Confirm(
                $"{file} already exists, and Apparat did not create it. Replace it?",
                "Add --force to replace it, or choose another name with --html."
            );
        else if (terminal.CanAsk)
            terminal.Confirm($"{file} already exists. Replace it?", "");
        else
            throw new UsageException($"{file} already exists. Add --force to replace it, or choose another name.");
        _agreed.Add(Target(file).FullName);
        return file;
    }

    /// <summary>The same for a report of <c>lint</c>, which may replace an earlier one, or fill an empty file or a pipe.</summary>
    public void EnsureWritableAsReport(string file, bool force)
    {
        if (
            IsThere(file)
            && Target(file) is var target
            && !_inputs.Contains(target.FullName)
            && (target.Length == 0 || (OwnOutputDetector.IsReport(file) && !KeepsEarlierOutput))
        )
            _agreed.Add(target.FullName);
        EnsureWritable(file, force);
    }

    /// <summary>Writes a file whole or not at all; gives the full path of the file written.</summary>
    /// <exception cref="UsageException">There is such a file and it may not be replaced.</exception>
    /// <exception cref="IOException">It cannot be written.</exception>
    public string Write(string file, string text, bool force, bool own = false)
    {
        if (own && KeepsEarlierOutput)
            return WriteBeside(file, text);
        WholeFile.Write(EnsureWritable(file, force, own), text);
        return Path.GetFullPath(file);
    }

    /// <summary>Takes the first of page.html, page-2.html and so on that is free, or that has this very text already.</summary>
    private static string WriteBeside(string file, string text)
    {
        var name = file;
        for (var number = 2; Path.Exists(name); number++)
        {
            if (IsThere(name) && OwnOutputDetector.IsPage(name) && File.ReadAllText(name) == text)
                return Path.GetFullPath(name);
            name = $"{Path.ChangeExtension(file, null)}-{number}{Path.GetExtension(file)}";
        }
        WholeFile.Write(name, text);
        return Path.GetFullPath(name);
    }

    /// <summary>Whether writing to a path would replace something.</summary>
    public static bool IsThere(string file) => File.Exists(file) && !WholeFile.IsDevice(file) && Target(file).Exists;
}
