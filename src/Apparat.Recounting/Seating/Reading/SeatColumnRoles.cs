using System.Text.RegularExpressions;
using Apparat.Recounting.Published;

namespace Apparat.Recounting.Seating;

/// <summary>What a column of a list can be for, and the headings under which publishers have it.</summary>
internal static partial class SeatColumnRoles
{
    public const string From = "from";
    public const string Until = "until";
    public const string TermEnds = "term_ends";
    public const string Service = "service";
    public const string Senior = "senior";
    public const string Born = "born";
    public const string Status = "status";
    public const string Leader = "leader";
    public const string ReappointedBy = "reappointed_by";
    public const string Reappointed = "reappointed";
    public const string Recess = "recess";
    public const string Died = "died";
    public const string Title = "title";
    public const string Eligible = "eligible";
    public const string Current = "current";
    public const string Former = "former";
    public const string MiddleName = "middle_name";

    /// <summary>"Governor" heads the appointers of a court, but the members of a school's board.</summary>
    public const string Ruler = "ruler";

    /// <summary>"Organisation" may be the body, or a member's employer.</summary>
    public const string Place = "place";

    /// <summary>The year for which a row stands.</summary>
    public const string Edition = "edition";

    /// <summary>The rank of a heading that is not listed.</summary>
    public const int Guessed = 1000;

    private const string Rulers =
        "president pres governor gov primeminister pm premier pope mayor monarch king chancellor administration government";

    // Headings without their filler words, the best of each role first. A heading may have two roles: its cells decide.
    private static readonly (string Role, string Headings)[] Usual =
    [
        (
            KnownColumnRoles.Name,
            "full member boardmember appointee judge justice person trustee director commissioner councillor councilmember regent senator peer cardinal "
                + "incumbent officeholder currentmember holder name names members nominee elector ambassador lord magistrate bishop official representative minister nom nombre nome naam"
        ),
        (KnownColumnRoles.FirstName, "first given forename forenames fname memberfirst vorname"),
        (KnownColumnRoles.LastName, "last surname family lname memberlast nachname"),
        (MiddleName, "middle middleinitial middleorinitial suffix"),
        (KnownColumnRoles.MemberId, "nid personid memberid judgeid justiceid bioguideid"),
        (
            KnownColumnRoles.Body,
            "body court board boardcommission boardorcommission boardcommittee publicbody commission committee tribunal circuit council panel organ courtid"
        ),
        (
            KnownColumnRoles.AppointedBy,
            "appointedby appointer appointor appointingauthority appointingbody apptby apptauthority appointmentauthority nominatedby nominator "
                + "elevator creator electedby appointed appointment nominated"
        ),
        (ReappointedBy, "reappointedby"),
        (Leader, "joinedunder under leader partyleader generalsecretary"),
        (Ruler, Rulers),
        (
            From,
            "from since oath judicialoathtaken oathtaken oathoffice sworn swearing tookoffice assumedoffice enteredoffice membersince joined "
                + "start started begin began beginning commission commissioned firstappointed originalappointment initialappointment termstart "
                + "termbegan termbegins effective appointed appointment appt consistory elevated elected confirmation confirmed nomination nominated"
        ),
        (Recess, "recessappointment"),
        (Reappointed, "reappointed reappointment"),
        (
            Until,
            "until to till left leftoffice end ended finish stop termination terminated serviceterminated resigned resignation retired retirement "
                + "steppeddown ceased departure departed removed exit"
        ),
        (
            TermEnds,
            "exp termexp termexpires termexpiration termends termend termending ends endterm endcurrentterm appointeduntil through thru nextelection retires mandatoryretirement"
        ),
        (
            Service,
            "active activeservice service served tenure years yearsserved yearsactive yearsservice period dates office termservice termoffice term currentterm termdates mandate"
        ),
        (Senior, "seniorstatus senior seniorservice assumedseniorstatus emeritus emeritussince supernumerary"),
        (Born, "born birth dob birthdate birthday"),
        (Died, "died death dod"),
        (Status, "status memberstatus membershipstatus appointmentstatus seatstatus currentstatus positionstatus votingstatus"),
        (Current, "current iscurrent active isactive sitting serving currentlyserving incumbent"),
        (Former, "former retired resigned senior seniorstatus emeritus deceased"),
        (Eligible, "voting votingmember"),
        (Title, "role position title seat post membertype type"),
        (
            Place,
            "organisation organization agency entity institution company chamber authority department charity school state country city county jurisdiction region"
        ),
        (Edition, "year term session"),
    ];

    // A heading that is not listed has the first of these roles with which a word of it begins.
    private static readonly (string Role, string Stems)[] Hints =
    [
        (Eligible, "eligib"),
        (Born, "birth born"),
        (Died, "death"),
        (TermEnds, "expir mandatory compulsory scheduled projected retention reelection ends"),
        (Until, "end until left leav terminat resign retire depart ceas vacat"),
        (
            From,
            "start begin began since from join sworn oath appoint assum took enter commenc elevat creat consistory install invest induct summon introduc seated"
        ),
        (Service, "tenure term years serv period office"),
    ];

    private static readonly ILookup<string, (string Role, int Rank)> Listed = Usual
        .SelectMany(usual => usual.Headings.Split(' ').Select((key, rank) => (Key: key, Entry: (usual.Role, rank))))
        .ToLookup(pair => pair.Key, pair => pair.Entry);

    /// <summary>Those that the user may choose.</summary>
    public static ImmutableArray<string> Chosen { get; } =
    [
        KnownColumnRoles.Name,
        KnownColumnRoles.AppointedBy,
        From,
        Until,
        TermEnds,
        Service,
        KnownColumnRoles.Body,
        Senior,
        Born,
        Status,
        Leader,
        ReappointedBy,
        KnownColumnRoles.MemberId,
    ];

    [GeneratedRegex(@"\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|#", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Word { get; }

    /// <summary>The roles that a heading can have. A lower rank is a better heading for the role.</summary>
    public static IEnumerable<(string Role, int Rank)> Of(string heading)
    {
        var all = Words(heading);
        var words = all.FindAll(word => word is not ("date" or "year" or "name" or "of" or "the" or "on" or "in" or "dt"));
        var key = string.Concat(words.Count > 0 ? words : all);
        var listed = Listed[key]
            .Concat(
                Listed[
                    key.Replace("dateof", "", StringComparison.Ordinal)
                        .Replace("date", "", StringComparison.Ordinal)
                        .Replace("name", "", StringComparison.Ordinal)
                ]
            );
        var isOfDates = all.Contains("date") || all.Contains("year");
        var fitting = listed.Where(entry => !isOfDates || IsDated(entry.Role) || entry.Role == Edition).Distinct().ToList();
        return fitting.Count > 0 ? fitting : Guess(words).Select(role => (role, Guessed));
    }

    public static bool IsDated(string role) =>
        role is From or Until or TermEnds or Service or Senior or Born or Died or Recess or Reappointed;

    public static bool NamesOneOffice(string heading) =>
        Words(heading).Exists(word => word is "prime" or "advice" || Rulers.Split(' ').Contains(word));

    public static bool Has(string heading, string stems) => Has(Words(heading), stems);

    private static List<string> Words(string heading) =>
        [.. Word.Matches(CellTextReader.WithoutRemarks(heading)).Select(word => word.Value.ToLowerInvariant())];

    private static bool Has(List<string> words, string stems) =>
        stems.Split(' ').Any(stem => words.Exists(word => word.StartsWith(stem, StringComparison.Ordinal)));

    private static IEnumerable<string> Guess(List<string> words)
    {
        const int MostWords = 6;
        var isSentence = words.Count > MostWords || words.Exists(word => word is "is" or "are" or "shall");
        if (isSentence || Has(words, "party chief previous prior reason id # method length"))
            yield break;
        var namesAgent = Has(
            words,
            "by pope mayor advice under minister authority pres governor appointing reappointing nominating appointer"
        );
        if (namesAgent && Has(words, "reappoint") && !Has(words, "appoint"))
            yield return ReappointedBy;
        else if (namesAgent && Has(words, "appoint appt nominat creat elevat select chosen named designat propos recommend elect"))
            yield return KnownColumnRoles.AppointedBy;
        else if (
            words.Exists(word => word is "prime" || Rulers.Split(' ').Contains(word))
            && !Has(words, "type current vice status role categor government administration")
        )
            yield return Ruler;
        var isOfAnotherPost = Has(words, "pres chair senior");
        if (!isOfAnotherPost && Array.Find(Hints, hint => Has(words, hint.Stems)).Role is { } role)
            yield return role == Until && words.Contains("term") ? TermEnds : role;
    }
}
