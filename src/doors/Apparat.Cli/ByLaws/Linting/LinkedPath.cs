namespace Apparat.Cli;

/// <summary>A path, cut after the first link on its way. Without a link, the head is the whole path.</summary>
internal sealed record LinkedPath(string Head, string Rest)
{
    /// <summary>More mean that links lead in a circle.</summary>
    public const int MostLinks = 40;

    /// <summary>Where the head points today; null if it is no link.</summary>
    public string? Target => new FileInfo(Head).LinkTarget;

    public static LinkedPath Of(string path)
    {
        var full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        var head = full;
        for (var part = full; part is not null; part = Path.GetDirectoryName(part))
            head = new FileInfo(part).LinkTarget is null ? head : part;
        return new(head, full[head.Length..]);
    }

    /// <summary>The full paths of the links on the way to a file, and last that of the file itself.</summary>
    public static List<string> WayTo(string path)
    {
        List<LinkedPath> way = [Of(path)];
        while (way.Count < MostLinks && way[^1].Target is { } target)
            way.Add(way[^1].Through(target));
        return way.ConvertAll(step => step.Head);
    }

    public LinkedPath Through(string target) => Of(Path.Combine(Path.GetDirectoryName(Head)!, target) + Rest);
}
