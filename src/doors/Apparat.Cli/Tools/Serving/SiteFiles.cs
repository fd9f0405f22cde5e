using System.IO.Compression;
using System.Text;

namespace Apparat.Cli;

/// <summary>The files of the web site, which all lie in one folder.</summary>
internal sealed class SiteFiles(IReadOnlyDictionary<string, byte[]> byName)
{
    public const string FirstPage = "index.html";

    private const string EngineFiles = "apparat-engine-*.js";
    private const string ListOfFiles = "apparat-files.txt";
    private const string OfflineWorker = "apparat-offline.js";

    public IReadOnlyDictionary<string, byte[]> ByName => byName;

    /// <summary>The site that came with the program.</summary>
    /// <exception cref="UsageException">This build has none.</exception>
    public static SiteFiles Shipped()
    {
        var file = Path.Combine(AppContext.BaseDirectory, "site.zip");
        if (!File.Exists(file))
            throw new UsageException(
                "This copy of Apparat was built without the web site, which \"open\" and \"site\" need. "
                    + "Install Node.js 26 or later, and type in Apparat's source folder:\n"
                    + "  dotnet pack src/doors/Apparat.Cli -c Release -o out/pkg -p:WithSite=true\n"
                    + "  dotnet tool uninstall --global Apparat.Cli\n"
                    + "  dotnet tool install --global Apparat.Cli --source out/pkg\n"
                    + "For a report without the site: apparat lint by-laws.docx --html"
            );
        using var archive = ZipFile.OpenRead(file);
        return new SiteFiles(archive.Entries.ToDictionary(e => e.Name, Bytes));
    }

    /// <summary>Writes the site. It replaces an earlier one that nobody has edited, and leaves other files in the folder alone.</summary>
    /// <exception cref="OpenQuestionException">The folder has a file in the way that is not as Apparat wrote it.</exception>
    public void WriteTo(Terminal terminal, string folder, bool force)
    {
        if (File.Exists(folder))
            throw new UsageException($"{folder} is a file. Name a folder for the site.");
        var list = Path.Combine(folder, ListOfFiles);
        var lines = byName.Select(file => LineOf(file.Key, file.Value)).ToList();
        var known = lines.Concat(File.Exists(list) ? File.ReadLines(list) : []).ToHashSet();
        bool IsInTheWay(string name) =>
            Path.Combine(folder, name) is var file && File.Exists(file) && !known.Contains(LineOf(name, File.ReadAllBytes(file)));
        if (!force && byName.Keys.Prepend(FirstPage).FirstOrDefault(IsInTheWay) is { } other)
            terminal.Confirm(
                $"{Path.Combine(folder, other)} already exists, and may have been edited or belong to another site. Replace it?",
                "Add --force to replace it, or choose another folder."
            );
        Directory.CreateDirectory(folder);
        // The folder may be online. A new offline worker makes browsers fetch all other files, so it comes last.
        foreach (var (name, bytes) in byName.OrderBy(f => f.Key == OfflineWorker))
            WholeFile.Write(Path.Combine(folder, name), stream => stream.Write(bytes));
        foreach (var old in Directory.GetFiles(folder, EngineFiles).Where(f => !byName.ContainsKey(Path.GetFileName(f))))
            File.Delete(old);
        WholeFile.Write(list, string.Concat(lines.Select(line => $"{line}\n")));
    }

    /// <summary>The same site with a page that sends its calls to the program that serves it.</summary>
    public SiteFiles ForNativeEngine()
    {
        var page = Encoding.UTF8.GetString(byName[FirstPage]).Replace("content=\"browser\"", "content=\"native\"");
        return new SiteFiles(new Dictionary<string, byte[]>(byName) { [FirstPage] = Encoding.UTF8.GetBytes(page) });
    }

    private static string LineOf(string name, byte[] bytes) => $"{OutputSeal.Sum(bytes)} {name}";

    private static byte[] Bytes(ZipArchiveEntry entry)
    {
        using var stream = entry.Open();
        var bytes = new byte[entry.Length];
        stream.ReadExactly(bytes);
        return bytes;
    }
}
