namespace Apparat.Cli;

/// <summary>The options that save the papers of a meeting.</summary>
internal sealed class MeetingPaperOptions(Terminal terminal)
{
    private readonly Dictionary<MeetingPaper, Option<string?>> files = new()
    {
        [MeetingPaper.Calendar] = SharedOptions.Text("--calendar", "FILE", "Save the deadlines for a calendar program, as in meeting.ics."),
        [MeetingPaper.Notice] = SharedOptions.Text("--notice", "FILE", "Save the notice with the agenda, as .docx, .html or .txt."),
        [MeetingPaper.Sheet] = SharedOptions.Text("--sheet", "FILE", "Save the chair's sheet to print, as in sheet.html."),
        [MeetingPaper.Minutes] = SharedOptions.Text("--minutes", "FILE", "Save the minutes, as .docx for Word, .html to print, or .txt."),
    };
    private readonly Option<bool> force = SharedOptions.Force();

    public Option[] All => [.. files.Values, force];

    public MeetingPaper[] Wanted(ParseResult parse) => [.. files.Keys.Where(paper => parse.GetValue(files[paper]) is not null)];

    public bool WriteDates(ParseResult parse) => Wanted(parse).Any(MeetingPaperWriter.NeedsDay);

    /// <summary>Refuses before any work is done.</summary>
    public void Check(ParseResult parse, DateOnly? day)
    {
        if (day is null && WriteDates(parse))
            throw new UsageException("The calendar and the notice need the day of the meeting. Add it, as in --on 2027-04-20.");
        if (Path.GetExtension(parse.GetValue(files[MeetingPaper.Minutes]))?.ToLowerInvariant() is ".pdf" or ".doc" or ".odt" or ".rtf")
            throw new UsageException("Save the minutes as .docx, .html or .txt. For a PDF, print one of those.");
        foreach (var paper in Wanted(parse))
            terminal.Files.EnsureWritable(parse.GetValue(files[paper])!, parse.GetValue(force));
    }

    public void SaveWanted(ParseResult parse, PreparedMeeting rules, MeetingRecord meeting, MeetingForm form)
    {
        foreach (var paper in Wanted(parse))
            Save(paper, parse.GetValue(files[paper])!, rules, meeting, form, parse.GetValue(force));
    }

    public void Save(
        MeetingPaper paper,
        string file,
        PreparedMeeting rules,
        MeetingRecord meeting,
        MeetingForm form,
        bool mayReplace = false
    )
    {
        if (paper == MeetingPaper.Minutes)
            terminal.SayAll(meeting.OpenObjections.Select(one => $"Objection to item {one.Item}: {one.Text}"));
        var writer = new MeetingPaperWriter(rules, meeting, form);
        var bytes = writer.Write(paper, file, DateTime.UtcNow);
        WholeFile.Write(terminal.Files.EnsureWritable(file, mayReplace), stream => stream.Write(bytes));
        terminal.Say($"Saved the {paper.ToString().ToLowerInvariant()}: {Path.GetFullPath(file)}");
        if (paper == MeetingPaper.Calendar)
            terminal.Say("If the meeting moves to another day, delete these events from your calendar.");
        if (writer.Gaps(paper) is { } gaps)
            terminal.Say(gaps);
    }
}
