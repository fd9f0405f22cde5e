using System.CommandLine.Parsing;

namespace Apparat.Cli;

/// <summary>
/// The one way in which a command saves a file: whole or not at all. Without leave it replaces nothing but Apparat's own unedited output
/// of the same input, and that only where a command is meant to be run again and again.
/// </summary>
internal sealed class SafeFileSaver(Terminal terminal)
{
    // The files that the command was given to read, and those that may be replaced.
    private readonly HashSet<string> _inputs = [];
    private readonly HashSet<string> _agreed = [];

    // What the command is about, as it was named.
    private string[] _subjects = [];

    // What --with and --set change in it. A page on that is about another input.
    private string _changes = "";

    /// <summary>True for a command that was guessed: it replaces not even Apparat's own output, and gives a new page a free name.</summary>
    public bool KeepsEarlierOutput { get; set; }

    /// <summary>Takes note of the files that a command is about to read.</summary>
    public void Protect(ParseResult command)
    {
        var names = command.CommandResult.Children.OfType<ArgumentResult>().SelectMany(argument => argument.Tokens);
        _subjects = [.. names.Select(name => name.Value)];
        var changes = command.CommandResult.Children.OfType<OptionResult>().Where(given => given.Option.Name is "--with" or "--set");
        _changes = string.Concat(changes.SelectMany(given => given.Tokens).Select(change => $"\n{change.Value}"));
        _inputs.UnionWith(_subjects.Where(File.Exists).Select(name => Target(name).FullName));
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
    /// <param name="force">Whether a file that is there may be replaced.</param>
    /// <param name="own">Whether it is a page whose name nobody chose, and which can take another.</param>
    /// <exception cref="UsageException">There is such a file and it may not be replaced.</exception>
    /// <exception cref="OpenQuestionException">The user does not agree.</exception>
    public string EnsureWritable(string file, bool force, bool own = false) => own ? file : Ensure(file, force, "already exists");

    /// <summary>The same for a report of <c>lint</c>, which may replace an earlier one, or fill an empty file or a pipe.</summary>
    public void EnsureWritableAsReport(string file, bool force)
    {
        var isFree =
            IsThere(file) && !_inputs.Contains(Target(file).FullName) && (Target(file).Length == 0 || IsReplaceable(file, SubjectOf(file)));
        Ensure(file, force || isFree, "already exists, and may hold notes or a report on other rules");
    }

    /// <summary>Writes a file whole or not at all; gives the full path of the file written.</summary>
    /// <exception cref="UsageException">There is such a file and it may not be replaced.</exception>
    /// <exception cref="IOException">It cannot be written.</exception>
    public string Write(string file, string text, bool force, bool own = false)
    {
        if (own)
            return WritePage(file, text, force);
        WriteChecked(file, text, () => EnsureWritable(file, force));
        return Path.GetFullPath(file);
    }

    /// <summary>The same for a report of <c>lint</c>.</summary>
    public string WriteReport(string file, string text, string kind, bool force)
    {
        var whole = WholeFile.IsDevice(file) ? text : OutputSeal.Add(text, kind, SubjectOf(file));
        WriteChecked(file, whole, () => EnsureWritableAsReport(file, force));
        return Path.GetFullPath(file);
    }

    // The lock holds back other commands. An editor takes none, so the check is repeated at the moment of replacing.
    private static void WriteChecked(string file, string text, Action check)
    {
        using var turn = FileLock.For(file);
        check();
        WholeFile.Write(file, text, () =>
        {
            var isThere = IsThere(file);
            check();
            return isThere;
        });
    }

    private string Ensure(string file, bool force, string state)
    {
        if (force || !IsThere(file) || _agreed.Contains(Target(file).FullName))
            return file;
        if (_inputs.Contains(Target(file).FullName))
            throw new UsageException($"{file} is what this command reads. Choose another name for the output.");
        if (!terminal.CanAsk)
            throw new UsageException($"{file} {state}. Add --force to replace it, or choose another name.");
        terminal.Confirm($"{file} {state}. Replace it?", "");
        _agreed.Add(Target(file).FullName);
        return file;
    }

    /// <summary>Takes the first of page.html, page-2.html and so on under which nothing is lost.</summary>
    private string WritePage(string file, string page, bool force)
    {
        var subject = SubjectOf(file) + _changes;
        var text = OutputSeal.Add(page, "html", subject);
        bool IsFree(string name) =>
            (force && !KeepsEarlierOutput)
            || !Path.Exists(name)
            || (IsThere(name) && (IsReplaceable(name, subject) || OwnOutputDetector.TextOf(name) == text));
        using var turn = FileLock.For(file);
        var name = file;
        for (var number = 2; !IsFree(name); number++)
            name = $"{Path.ChangeExtension(file, null)}-{number}{Path.GetExtension(file)}";
        WholeFile.Write(name, text, mayReplace: () => IsThere(name) && IsFree(name));
        if (name != file && !KeepsEarlierOutput)
            terminal.Say($"{file} was kept, because it may hold notes or be about something else.");
        return Path.GetFullPath(name);
    }

    // Standard input has no name by which to know it again.
    private bool IsReplaceable(string file, string subject) =>
        !KeepsEarlierOutput && !_subjects.Contains(ScenarioFile.StandardInput) && OutputSeal.Holds(OwnOutputDetector.TextOf(file), subject);

    // As seen from the report, so that both can move together.
    private string SubjectOf(string report)
    {
        var folder = Path.GetDirectoryName(Path.GetFullPath(report))!;
        var names = _subjects.Select(name =>
            Path.Exists(name) ? Path.TrimEndingDirectorySeparator(Path.GetRelativePath(folder, name)).Replace('\\', '/') : name
        );
        return string.Join('\n', names.Order(StringComparer.Ordinal));
    }

    /// <summary>Whether writing to a path would replace something.</summary>
    public static bool IsThere(string file) => File.Exists(file) && !WholeFile.IsDevice(file) && Target(file).Exists;
}
