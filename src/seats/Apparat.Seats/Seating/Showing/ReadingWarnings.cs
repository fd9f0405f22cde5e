namespace Apparat.Seats;

/// <summary>Where Apparat cannot be sure of what it read. These sentences stand in the verdict, and so in the chart too.</summary>
internal static class ReadingWarnings
{
    public static IEnumerable<string> Of(SeatAnswer answer)
    {
        if (answer.List.Table.LessLikelySheets is [_, ..] others)
            yield return $"Apparat counted the list {TableOmissions.Quote(answer.List.Table.Sheets.First().Name)}, and not {TableOmissions.Some(others.Select(TableOmissions.Quote))}.";
        if (answer.List.DoubtfulPairs is [_, ..] pairs)
            yield return $"Counted apart, though they may be one appointer: {TableOmissions.Some(pairs)}.";
        var texts = answer.List.Table.Sheets.Select(sheet => sheet.Origin).OfType<RunningText>().ToList();
        if (texts.Count > 0)
            yield return "The members were read from running text, not from a table, so check that none is missing or too many.";
        if (texts.SelectMany(text => text.Unread).Select(line => TableOmissions.Quote(line.Text)).ToList() is [_, ..] unread)
            yield return $"Not counted, though it may tell of a member: {TableOmissions.Some(unread)}.";
        if (answer.List.PassedOver is [_, ..] people)
            yield return $"Not counted, though under other headings of the same list: {TableOmissions.Some(people)}.";
        var unknown = answer.Bodies.Where(body => body.Foremost is not null && CouldTip(body)).Sum(body => body.WithoutAppointer);
        if (unknown > 0 && !answer.List.NamesLeaders)
            yield return $"Apparat found no appointer for {Writing.Count(unknown, "member")}, who could change who has {SeatVerdictWording.Goal(answer)}.";
        foreach (var (appointer, body) in answer.List.NearBodies)
            yield return $"If the appointer \"{appointer}\" is the list's \"{body}\", a circle may be missed. Join the two names to follow it.";
    }

    private static bool CouldTip(BodySeats body) =>
        body.Appointers.Max(one => (int?)one.Held) is { } most && most < body.Needed && most + body.WithoutAppointer >= body.Needed;
}
