using System.Text;

namespace Apparat;

internal enum FileKind
{
    /// <summary>Such as by-laws, their answers or a table of votes.</summary>
    Other,
    Meeting,
    ListOfMembers,
    Attendance,
}

/// <summary>Knows a meeting, a list of members or one of attendance by what the file holds, for the terminal and the site.</summary>
internal static class FileKinds
{
    // By-laws on a web page may have a table of officers too.
    private static readonly string[] WordsOfRules = [" shall ", "quorum", " must ", " may be "];

    /// <summary>Whether a list can be saved under such a name.</summary>
    public static bool MayBeList(string name) =>
        TableInputFile.At(name) is var file && (file.IsTable || file.IsNamedAsWorkbook || file.HasEnding(".json", ".html", ".htm"));

    /// <summary>Whether a file may hold a list. Documents do too, but are taken for by-laws unless somebody asks for their list.</summary>
    public static bool MayHoldList(string name) => MayBeList(name) || PageSheets.MayBePage(TableInputFile.At(name));

    public static FileKind Of(string name, byte[] bytes, CancellationToken cancel)
    {
        if (MeetingFile.IsOne(name, bytes))
            return FileKind.Meeting;
        var file = TableInputFile.Of(name, bytes);
        var isPasted = file.HasEnding("");
        var mayBeList = (MayBeList(name) || isPasted) && (!file.HasEnding(".html", ".htm") || IsPageWithList(bytes));
        if (!mayBeList)
            return FileKind.Other;
        if (SeatListDetector.AreIn(file, cancel))
            return FileKind.ListOfMembers;
        return SeatListDetector.HasAttendance(file, cancel) ? FileKind.Attendance : FileKind.Other;
    }

    private static bool IsPageWithList(byte[] bytes)
    {
        const int FewestInRules = 3;
        var page = Encoding.UTF8.GetString(bytes).ToLowerInvariant();
        return page.Contains("<table", StringComparison.Ordinal) && WordsOfRules.Sum(word => page.AsSpan().Count(word)) < FewestInRules;
    }
}
