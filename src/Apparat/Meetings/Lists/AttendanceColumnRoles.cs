using Apparat.English;
using Apparat.Recounting.Published;
using Apparat.Recounting.Tables;

namespace Apparat.MemberLists;

/// <summary>What a column of a list at the door can be for, and the headings under which people have it.</summary>
internal static class AttendanceColumnRoles
{
    public const string Present = "present";
    public const string Online = "online";
    public const string Absent = "absent";
    public const string ProxyFor = "proxy_for";
    public const string Proxy = "proxy";
    public const string Guest = "guest";
    public const string Status = "status";
    public const string MayVote = "may_vote";
    public const string NoVote = "no_vote";
    public const string Weight = "weight";
    public const string Holding = "holding";
    public const string Left = "left";
    public const string Day = "day";

    // These only lead to a question, or help with another column.
    public const string Reply = "reply";
    public const string Occasion = "occasion";
    public const string Departure = "departure";
    public const string Expiry = "expiry";
    public const string Dues = "dues";
    public const string Arrears = "arrears";
    public const string Size = "size";
    public const string Identity = "identity";
    public const string Call = "call";
    public const string Waiting = "waiting";
    public const string Note = "note";

    private const int LongestHeading = 7;

    private static readonly Dictionary<string, string> ByHeading = new (string Role, string Headings)[]
    {
        (
            KnownColumnRoles.Name,
            "name names fullname member owner owners delegate director attendee person participant shareholder trustee councillor governor "
                + "resident homeowner proprietor holder boardmember nom naam nombre nome mitglied eigentümer"
        ),
        (KnownColumnRoles.FirstName, "firstname forename forenames givenname first vorname prénom"),
        (KnownColumnRoles.LastName, "surname lastname familyname last nachname"),
        (
            Present,
            "came appeared inout turnedup showedup atmeeting inperson inroom onsite in timein signed initials tick ispresent anwesend émargement présent presente aanwezig"
        ),
        (
            ProxyFor,
            "proxyfor holdsproxyfor holdsproxy proxiesfor proxiesheld proxies represents representing votesfor onbehalfof proxyfrom"
        ),
        (Proxy, "byproxy representedby represented"),
        (Guest, "guest isguest visitor observer"),
        (NoVote, "nonvoting novote nonmember ineligible"),
        (Status, "membership class grade standing position capacity"),
        (MayVote, "voting voter vote votingmember hasvote goodstanding ingoodstanding paid paidup ismember stimmberechtigt"),
        (Weight, "votingpower votingstrength interest stimmen anteile voix tantièmes"),
        (Holding, "unit unitno unitnumber lot lotno lotnumber flat flatno apartment apt plot household property"),
        (
            Identity,
            "id memberid memberno membernumber membershipno membershipnumber studentid email useremail emailaddress address born dateofbirth dob"
        ),
        (Left, "left dateleft lefton leavingdate enddate ceased dateceased membershipended"),
        (Occasion, "roll hall seated participation"),
        (Day, "date meetingdate meeting year event"),
        (Call, "jointime firstjoin timejoined useraction duration totalduration timeinsession inmeetingduration timeincall"),
        (Waiting, "inwaitingroom"),
    }
        .SelectMany(one => WordScanner.Set(one.Headings), (one, heading) => (heading, one.Role))
        .ToDictionary();

    // For all other headings, the first role that has one of their words. An underscore joins two words.
    private static readonly (string Role, string[] Words)[] ByWord = Array.ConvertAll(
        [
            (Note, "note notes remark remarks comment comments"),
            (
                Reply,
                "rsvp reply replied response expected will invited registered coming previous last_year last_attended last_meeting dinner lunch"
            ),
            (ProxyFor, "proxy_for proxies holds_proxy holding_proxy"),
            (Proxy, "proxy vollmacht vertreten pouvoir procuration mandataire volmacht machtiging delega"),
            (Absent, "absent apologies apology excused regrets not_present not_attending no_show"),
            (Departure, "left_at left_early time_left time_out departed departure signed_out sign_out checked_out check_out"),
            (Expiry, "expires expiry expiration paid_until paid_to paid_through valid_until renewal"),
            (Online, "online zoom remote remotely virtual virtually video by_phone"),
            (
                Present,
                "present presence att scanned attendance attending attended attend here arrived arrival signature checkin checkedin signedin check_in checked_in sign_in signed_in in_person roll_call"
            ),
            (
                MayVote,
                "eligible eligibility to_vote may_vote can_vote voting_member mayvote canvote voting_right voting_rights voting_status"
            ),
            (Arrears, "arrears delinquent overdue owing owed unpaid suspended lapsed"),
            (Dues, "paid dues subs subscription financial active renewed"),
            (Left, "resigned resignation deceased died"),
            (Status, "status type role category membertype membershiptype"),
            (
                Weight,
                "weight weights weighting votingweight voteweight votes numberofvotes shares share shareholding entitlement entitlements unitentitlement ownership voting_interest"
            ),
            (
                Size,
                "units lots area sq sqft sqm acres hectares percent percentage fraction stake holding quota strength factor points interest delegates"
            ),
            (
                Occasion,
                "agm egm sgm meeting mtg jan feb mar apr may jun jul aug sep sept oct nov dec january february march april june july august september october november december"
            ),
            (KnownColumnRoles.FirstName, "first_name"),
            (KnownColumnRoles.LastName, "last_name"),
            (KnownColumnRoles.Name, "name membername ownername"),
        ],
        ((string Role, string Words) one) => (one.Role, one.Words.Split(' ').Select(word => $"_{word}_").ToArray())
    );

    /// <summary>Those that the user may choose.</summary>
    public static string[] Chosen { get; } =
    [KnownColumnRoles.Name, Present, Online, Absent, ProxyFor, Proxy, Guest, Status, MayVote, NoVote, Weight, Holding, Left, Day];

    /// <summary>"Present (y/n)" is "present".</summary>
    public static string? Of(string heading)
    {
        if (ByHeading.TryGetValue(KnownColumnRoles.KeyOf(heading.Split('(')[0]), out var known))
            return known;
        var words = NonPersonRowWords.In(heading);
        var joined = $"_{string.Join('_', words)}_";
        if (words.Length <= LongestHeading && Array.Find(ByWord, one => Array.Exists(one.Words, joined.Contains)).Role is { } role)
            return role;
        if (heading is ['2', '0', _, _] || DateNormaliser.IsDay(heading))
            return Occasion;
        return heading.StartsWith('%') || heading.EndsWith(" %", StringComparison.Ordinal) ? Size : null;
    }
}
