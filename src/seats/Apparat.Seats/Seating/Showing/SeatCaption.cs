namespace Apparat.Seats;

/// <summary>What a page or chart is about and where it comes from: as the user says, as the lines around the list say, or by the file's name.</summary>
internal static class SeatCaption
{
    private const string SourceLabel = "Source:";

    /// <summary>Null if nothing names the body.</summary>
    public static string? Subject(SeatAnswer answer)
    {
        if (answer.Options.Title is { } given)
            return given;
        var whole = TitleLine(answer.List.Table) ?? answer.List.Table.Rows.FirstOrDefault()?.Block.Sheet.PageTitle;
        if (answer.Bodies is not [{ Name: [_, ..] body }])
            return whole;
        return whole is not null && answer.List.Bodies.Count > 1 ? $"{whole}, {body}" : body;
    }

    public static string Name(SeatAnswer answer) =>
        Subject(answer) ?? Writing.Capital(Path.GetFileNameWithoutExtension(answer.List.File).Replace('_', ' ').Replace('-', ' '));

    /// <summary>The title of the picture: a closed circle, a majority now or to come, the totals by party, that nobody has a majority, or else the count.</summary>
    public static string Finding(SeatAnswer answer)
    {
        var isOfAppointers = answer.Circle?.Electors is null && !ShowsLeaders(answer);
        var found =
            isOfAppointers && answer.Bodies is [{ IsIncomplete: false } body]
                ? Held(answer, body) ?? OfAClass(answer, body) ?? ToCome(answer, body) ?? ByParty(answer, body) ?? NobodyHasIt(answer, body)
                : null;
        return (found ?? answer.Verdict[0]).TrimEnd('.');
    }

    /// <summary>The sentences below the title. They do not repeat it, and say so if no appointer has the majority.</summary>
    public static List<string> Below(SeatAnswer answer, string title)
    {
        var nobody = answer.Bodies is [{ IsIncomplete: false } body] && !ShowsLeaders(answer) ? NobodyHasIt(answer, body) : null;
        var sentences = answer
            .Verdict.Where(sentence => sentence != $"{title}.")
            .Concat(SeatAssumptions.OfTheCount(answer).Where(sentence => sentence == SeatAssumptions.NoEnds));
        return nobody is null || title.StartsWith(nobody, StringComparison.Ordinal) ? [.. sentences] : [$"{nobody} alone.", .. sentences];
    }

    public static bool ShowsLeaders(SeatAnswer answer) =>
        answer.List.NamesLeaders || (!answer.LeadersAppoint && answer.Bodies.Any(body => body.Leaders.Count > 0));

    public static string Source(SeatAnswer answer)
    {
        var listed = answer
            .List.Table.Remarks.Concat(answer.List.Table.Sheets.SelectMany(sheet => sheet.Notes))
            .Select(Bare)
            .FirstOrDefault(line => line.StartsWith(SourceLabel, StringComparison.OrdinalIgnoreCase));
        return $"{SourceLabel} {(answer.Options.Source ?? listed?[SourceLabel.Length..] ?? answer.List.File).Trim(' ', '.', ',')}. Counted with Apparat.";
    }

    private static string? Held(SeatAnswer answer, BodySeats body)
    {
        if (body.Foremost is not { AppointedBy: var by } first || first.AtLeast + first.Held - first.Seats < body.Needed)
            return null;
        if (answer.HasDoubtfulMajority(body))
            return $"{by} has {first.Held} of the {body.Size} seats counted, but there may be more members";
        var mayRenew = body.Forecast is { Appointer.HasLeft: false } outlook && outlook.By == by;
        var until = body.MajorityEndsWith is { HoldsOver: false } last ? $", {(mayRenew ? "at least " : "")}until {last.TermEnds}" : "";
        var who = first.HasOwnSeat ? $"{by} and appointees" : $"Appointees of {by}";
        return $"{who} hold {SeatVerdictWording.Goal(answer)}, {first.Held} of {body.Size}{until}";
    }

    private static string? NobodyHasIt(SeatAnswer answer, BodySeats body) =>
        body.Foremost is null
        || body.Appointers.Any(one => one.AtMost + one.Held - one.Seats >= body.Needed && AppointerNameClassifier.Appoints(one.AppointedBy))
            ? null
            : $"No appointer has {SeatVerdictWording.Goal(answer)}";

    private static string? OfAClass(SeatAnswer answer, BodySeats body) =>
        body.LargerClass is { } largest && largest.AtLeast >= body.Needed
            ? $"Members listed as \"{largest.AppointedBy}\" hold {SeatVerdictWording.Goal(answer)}, {largest.Seats} of {body.Size}"
            : null;

    private static string? ToCome(SeatAnswer answer, BodySeats body)
    {
        if (body.Drawn is not { Appointer.HasLeft: false, Course: { TippedBy: not null, Majority: { } step } } outlook)
            return null;
        var (goal, when) = (SeatVerdictWording.Goal(answer), OutlookWording.When(step, answer));
        return NobodyHasIt(answer, body) is null
            ? Writing.Capital($"{outlook.By} could have {goal} {when}")
            : $"No appointer has {goal}, but {outlook.By} could have it {when}";
    }

    private static string? ByParty(SeatAnswer answer, BodySeats body) =>
        answer.List.Parties.AreOfAppointers && body.Parties is [var largest, ..] && largest.Seats >= body.Needed
            ? SeatVerdictWording.NamedByParty(largest, body)
            : null;

    private static string Bare(string line) => CellTextReader.Plain(line.TrimStart('#'));

    private static string? TitleLine(PeopleTable table) =>
        table is { Remarks: [var first, ..], Rows: [var row, ..] }
        && first == row.Block.Sheet[0, 0]
        && Bare(first) is [_, ..] title
        && !NonPersonRowWords.IsRemark(title)
            ? title
            : null;
}
