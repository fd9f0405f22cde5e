namespace Apparat.Recounting.Published;

/// <summary>What a column can be for, named as in ballots.csv, and the headings under which publishers have it.</summary>
internal static class KnownColumnRoles
{
    public const string Vote = "vote";
    public const string Description = "description";
    public const string Date = "date";
    public const string Name = "name";
    public const string Side = "side";
    public const string Result = "result";
    public const string Body = "body";
    public const string Group = "group";
    public const string AppointedBy = "appointed_by";
    public const string Weight = "weight";
    public const string Majority = "majority";
    public const string Note = "note";
    public const string FirstName = "first_name";
    public const string LastName = "last_name";
    public const string MemberId = "member_id";
    public const string Yes = "total_for";
    public const string No = "total_against";

    // Columns of a grid that are neither a member nor a vote.
    private const string Other = "other";

    // Amendment, first reading, motion to defer.
    private const string Kinds = "motiontype typeofmotion votetype kind stage action geschaeftsart ablaufschritttyp";

    // The best heading of each role comes first.
    private static readonly (string Role, ColumnSubject Subject, string Headings)[] Usual =
    [
        (
            Side,
            ColumnSubject.Anything,
            "side votecast votevalue voteposition membervote votedecision votechoice voteoption votedesc votetext votetype vote position ballot voted "
                + "howvoted cast choice option response stance voting voto stimme rost value decision"
        ),
        (
            Name,
            ColumnSubject.Members,
            "name membername member fullname nombrecompleto councillor cllr councillorname councilor councilmember councilmembername councilperson alderman "
                + "alderperson commissioner supervisor trustee director voter votername legislator legislatorname senator representative deputy mp mep msp peer "
                + "justice justicename judge judgename person personname bioname memberofcouncil memberofparliament politician delegate shareholder country countryname memberstate mitglied ratsmitglied abgeordneter député diputado deputado nom nombre nome naam namn "
                + "representatives senators legislators councillors voters"
        ),
        (FirstName, ColumnSubject.Members, "firstname givenname forename first vorname prenom"),
        (LastName, ColumnSubject.Members, "lastname surname familyname last nachname apellido apellidos cognome efternamn achternaam"),
        (MemberId, ColumnSubject.Members, "bioguideid memberid personid peopleid legislatorid voterid councillorid mpid mepid icpsr"),
        (
            Date,
            ColumnSubject.Votes,
            "date votedate dateofvote datedecision decisiondate datedecided meetingdate divisiondate datetime timestamp votetime day datum fecha data"
        ),
        (
            Result,
            ColumnSubject.Votes,
            "result voteresult outcome voteoutcome motionresult decision passed carried adopted approved accepted agreed finalaction action disposition status "
                + "verdict ruling resultado résultat resultat ergebnis esito uitslag wynik"
        ),
        (
            Vote,
            ColumnSubject.Votes,
            "vote voteid voteeventid votenumber voteno votenum rollcallid rollcallnumber rollnumber rollcall roll rcid divisionid divisionnumber divisionno division "
                + "votingid pollid caseid motionid motionnumber agendaitemnumber agendaitemnum agendaitem itemnumber item billnumber bill resolution citation docket motion case "
                + "casename votetitle votename title titel titre título abstimmung scrutin votación votação subject question proposal measure issue description id file"
        ),
        (
            Description,
            ColumnSubject.Votes,
            "description title votetitle displaytitle agendaitemtitle agendadescription itemdescription itemtitle billtitle casename motion motiontitle motiontext "
                + "subject question votequestion votedescription votedesc topic titel titre título betreff gegenstand "
                + Kinds
        ),
        (Body, ColumnSubject.Votes, "body chamber committee"),
        (
            Group,
            ColumnSubject.Members,
            "group party partyname politicalparty politicalgroup groupcode faction caucus bloc fraktion fraktiongruppe partei parti partido partito partij fractie groupe grupo gruppo club klub epg"
        ),
        (
            AppointedBy,
            ColumnSubject.Members,
            "appointedby appointer appointor nominatedby appointingpresident appointingauthority appointinggovernor"
        ),
        (Weight, ColumnSubject.Anything, "weight voteweight votingweight shares votingpower votesheld"),
        (
            Majority,
            ColumnSubject.Votes,
            "majority majorityrequired majorityrequirement requires required threshold voterequired requiredmajority majoritytype majorityneeded rule votingrule voterule decisionrule"
        ),
        ("casting_vote", ColumnSubject.Votes, "castingvote"),
        ("holder", ColumnSubject.Votes, "holder"),
        ("holder_side", ColumnSubject.Votes, "holderside"),
        ("holder_group", ColumnSubject.Votes, "holdergroup holderparty"),
        (Note, ColumnSubject.Anything, "note"),
        (Yes, ColumnSubject.Votes, Totals("for yes ayes yea yeas")),
        (No, ColumnSubject.Votes, Totals("against no noes nay nays")),
        (
            Other,
            ColumnSubject.Anything,
            "year month time session term congress meeting district ward constituency state region gender sex age total abstain abstentions absent "
                + "unanimous number index notes comment comments type category url link source mover seconder movedby secondedby"
        ),
    ];

    private static readonly string[] Officers = ["casting_vote", "holder", "holder_side", "holder_group"];
    private static readonly Dictionary<string, string[]> Headings = Usual.ToDictionary(u => u.Role, u => u.Headings.Split(' '));
    private static readonly HashSet<string> Known = [.. Headings.Values.SelectMany(h => h)];

    /// <summary>Those that the user may choose. All but the id are columns of ballots.csv.</summary>
    public static ImmutableArray<string> Chosen { get; } =
    [Vote, Date, Name, MemberId, Side, Description, Result, Body, Group, AppointedBy, Weight, Majority, .. Officers, Note];

    /// <summary>In the order in which they take their columns.</summary>
    public static IEnumerable<string> All => Usual.Select(u => u.Role).Where(role => role != Other);

    /// <summary>What makes two headings the same: their letters and digits.</summary>
    public static string KeyOf(string heading) =>
        string.Concat(heading.Replace("#", "number", StringComparison.Ordinal).Where(char.IsLetterOrDigit)).ToLowerInvariant();

    public static bool IsKindOfMotion(BallotColumnValues column) => Kinds.Split(' ').Contains(column.Key);

    /// <summary>"Votes" may be those that a member has, those that they cast, or those that elected them.</summary>
    public static bool MayBeOfWeights(string heading) =>
        KeyOf(heading) is var key
        && (
            key is "votes" or "numberofvotes" or "seats" or "delegates" or "share" or "stimmen"
            || Array.Exists(["weight", "shares", "entitlement", "strength", "votingpower"], key.Contains)
        );

    public static bool IsKnown(string heading) => Known.Contains(KeyOf(heading));

    public static bool IsHeadingOf(string role, string heading) => Headings[role].Contains(KeyOf(heading));

    /// <summary>Whether a column may have a role, by what it tells of.</summary>
    public static bool Fits(string role, BallotColumnValues column) =>
        column.Subject == ColumnSubject.Anything
        || (role is Weight or Note && column.Subject == ColumnSubject.Members)
        || column.Subject == Array.Find(Usual, u => u.Role == role).Subject;

    /// <summary>The columns with a usual heading for a role, the best first.</summary>
    public static IEnumerable<BallotColumnValues> Candidates(string role, IEnumerable<BallotColumnValues> columns) =>
        columns.Where(c => Fits(role, c) && Headings[role].Contains(c.Key)).OrderBy(c => Array.IndexOf(Headings[role], c.Key));

    // "yes", "yes_count", "total_yes". "Vote no" is a number, so a single vote is not among them.
    private static string Totals(string sides) =>
        string.Join(
            ' ',
            from sum in (string[])["", "count", "counts", "votes", "total", "tally"]
            from side in sides.Split(' ')
            select $"{side}{sum} {sum}{side}"
        );
}
