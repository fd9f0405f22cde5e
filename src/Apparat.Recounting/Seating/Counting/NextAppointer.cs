using Apparat.Files.Tables;

namespace Apparat.Recounting.Seating;

/// <summary>Who fills seats next, and whose. No list says so: it is the user's answer, or else an assumption that is stated.</summary>
/// <param name="Name">The appointer in question.</param>
/// <param name="Fills">The appointers whose seats they fill, with their own name. The empty name is for seats without an appointer.</param>
internal sealed record NextAppointer(string Name, HashSet<string> Fills)
{
    public const string All = "all";
    public const string None = "none";

    /// <summary>Null if nobody appoints.</summary>
    public static NextAppointer? Of(BodySeats body, bool hasOneOffice, SeatOptions options, DateOnly day)
    {
        var sources = body.Listed.Appointers.ToList();
        var appointers = sources.FindAll(AppointerNameClassifier.Appoints);
        var people = appointers.Where(name => hasOneOffice || AppointerNameClassifier.IsPerson(name)).ToHashSet();
        // A mayor follows a mayor, and not a governor.
        if (!hasOneOffice && AppointerNameClassifier.OfficeIn(options.By ?? body.Foremost?.AppointedBy) is { } office)
            people.RemoveWhere(person => AppointerNameClassifier.OfficeIn(person) != office);
        var dated = body
            .Listed.Appointments.Where(a => a.From?.First <= day && people.Contains(a.AppointedBy))
            .OrderBy(a => a.Start.DayNumber)
            .ToList();
        var haveOneOffice = hasOneOffice || FollowOneAnother(dated);
        var latest = haveOneOffice ? Latest(dated) : null;
        var successors = appointers.Where(IsFormer).ToLookup(former => SuccessorOf(former, appointers));
        var marked = successors.Select(same => same.Key).FirstOrDefault(successor => successor is not null);
        if ((options.By ?? marked ?? latest ?? body.Foremost?.AppointedBy) is not { } name)
            return null;

        var isNew = !sources.Contains(name);
        var inheritsOffice = isNew || (people.Contains(name) && (latest is not null || (haveOneOffice && options.By is not null)));
        HashSet<string> fills = options.Succeeds switch
        {
            [] when successors.Contains(name) => [name, .. successors[name]],
            [] when inheritsOffice => [name, .. people],
            [] or [None] => [name],
            [All] => [name, "", .. appointers],
            var named => [name, .. named],
        };
        // A blank beside a member may mean an election, unless one office is known to fill every seat.
        var hasNoOtherWayIn = hasOneOffice || body.WithoutAppointer == 0;
        if (hasNoOtherWayIn && fills.IsSupersetOf(sources))
            fills.Add("");
        return new(name, fills);
    }

    private static bool IsFormer(string appointer) => NonPersonRowWords.In(appointer).Any(SaysFormer);

    private static bool SaysFormer(string word) => word is "former" or "previous";

    // "Mayor Hale (former)" is followed by the one other appointer with that title.
    private static string? SuccessorOf(string former, List<string> appointers)
    {
        var title = NonPersonRowWords.In(former).FirstOrDefault(word => !SaysFormer(word) && word != "the");
        return appointers.FindAll(other => !IsFormer(other) && NonPersonRowWords.In(other).Contains(title)) is [var only] ? only : null;
    }

    // Of two who appointed in the last year listed, the successor is the one who began later.
    private static string? Latest(List<HeldSeat> dated)
    {
        var last = dated.Where(a => a.Start == dated[^1].Start).Select(a => a.AppointedBy).ToHashSet();
        return dated.Select(a => a.AppointedBy).Distinct().LastOrDefault(last.Contains);
    }

    // Holders of one office appoint in runs, though one may come back. Councillors who each name one member do so within a few years.
    private static bool FollowOneAnother(List<HeldSeat> dated)
    {
        if (dated.Count == 0)
            return false;
        var people = dated.DistinctBy(a => a.AppointedBy).Count();
        var dates = dated.GroupBy(a => a.Start.DayNumber, a => a.AppointedBy).ToList();
        var runs = dates[0].Distinct().Count() + dates.Zip(dates.Skip(1), (before, now) => now.Except(before).Count()).Sum();
        var sharedDates = dates.Count(date => date.Distinct().Count() > 1);
        var years = dated[^1].Start.Year - dated[0].Start.Year;
        return runs <= people + (people / 4) && sharedDates < people && years >= 2 * (people - 1);
    }
}
