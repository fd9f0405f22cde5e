using System.IO.Compression;
using System.Text;
using Apparat.Simulation.Storage;

namespace Apparat.Cli.Serving;

/// <summary>The files of the web site, which all lie in one folder.</summary>
internal sealed class SiteFiles(IReadOnlyDictionary<string, byte[]> byName)
{
    public const string FirstPage = "index.html";

    private const string EngineFiles = "apparat-engine-*.js";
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
                    + "Install Node.js 20 or later, and type in Apparat's source folder:\n"
                    + "  dotnet pack src/Apparat.Cli -c Release -o out/pkg -p:WithSite=true\n"
                    + "  dotnet tool uninstall --global Apparat.Cli\n"
                    + "  dotnet tool install --global Apparat.Cli --source out/pkg\n"
                    + "For a report without the site: apparat lint by-laws.docx --html"
            );
        using var archive = ZipFile.OpenRead(file);
        return new SiteFiles(archive.Entries.ToDictionary(e => e.Name, Bytes));
    }

    /// <summary>Writes the site. It replaces an earlier one and leaves other files in the folder alone.</summary>
    /// <exception cref="OpenQuestionException">The folder has a file in the way that Apparat did not make.</exception>
    public void WriteTo(Terminal terminal, string folder, bool force)
    {
        if (File.Exists(folder))
            throw new UsageException($"{folder} is a file. Name a folder for the site.");
        var first = Path.Combine(folder, FirstPage);
        var isOurs = File.Exists(first) && File.ReadAllText(first).Contains("<meta name=\"apparat-engine\"");
        if (
            !force
            && !isOurs
            && byName.Keys.Prepend(FirstPage).Select(name => Path.Combine(folder, name)).FirstOrDefault(File.Exists) is { } other
        )
            terminal.Confirm(
                $"{other} already exists and belongs to another site. Replace it?",
                "Add --force to replace it, or choose another folder."
            );
        Directory.CreateDirectory(folder);
        // The folder may be online. A new offline worker makes browsers fetch all other files, so it comes last.
        foreach (var (name, bytes) in byName.OrderBy(f => f.Key == OfflineWorker))
            WholeFile.Write(Path.Combine(folder, name), stream => stream.Write(bytes));
        foreach (var old in Directory.GetFiles(folder, EngineFiles).Where(f => !byName.ContainsKey(Path.GetFileName(f))))
            File.Delete(old);
    }

    /// <summary>The same site with a page that sends its calls to the program that serves it.</summary>
    public SiteFiles ForNativeEngine()
    {
        var page = Encoding.UTF8.GetString(byName[FirstPage]).Replace("content=\"browser\"", "content=\"native\"");
        return new SiteFiles(new Dictionary<string, byte[]>(byName) { [FirstPage] = Encoding.UTF8.GetBytes(page) });
    }

    private static byte[] Bytes(ZipArchiveEntry entry)
    {
        using var stream = entry.Open();
        var bytes = new byte[entry.Length];
        stream.ReadExactly(bytes);
        return bytes;
    }
}
