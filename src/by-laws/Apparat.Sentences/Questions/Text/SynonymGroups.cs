namespace Apparat.Sentences;

/// <summary>Words that mean much the same in by-laws. What the reader learns of one then holds for the rarer ones too.</summary>
internal static class SynonymGroups
{
    private static readonly (string Topic, string Words)[] All =
    [
        ("remove", "remove removal recall impeach impeachment dismiss dismissal confidence relieve depose discharge demote"),
        (
            "expel",
            "expel expulsion terminate termination revoke revocation exclude exclusion ban rescission disfellowship forfeit forfeiture"
        ),
        ("discipline", "suspend suspension discipline disciplinary misconduct censure"),
        ("elect", "elect election appoint appointment choose select selection ballot"),
        ("vacant", "vacancy vacant vacate unexpired replacement remainder"),
        ("fill", "fill coopt replace"),
        ("nominate", "nominate nomination nominee candidate candidacy slate"),
        ("amend", "amend amendment alter alteration repeal change revise revision modify modification rescind restate"),
        ("quorum", "quorum quorate quoracy inquorate"),
        ("notice", "notice notify notification announce advertise publicise circulate invitation"),
        ("call", "call convene summon"),
        ("request", "request petition requisition demand"),
        ("proxy", "proxy"),
        ("appeal", "appeal overturn"),
        ("admit", "admit admission application applicant apply join become open"),
        ("term", "term tenure serve"),
        ("limit", "consecutive limit unlimited reelection reelected limitation successive renewable reappoint reappointment reeligible"),
        ("consist", "consist compose composition number"),
        ("vote", "vote resolution"),
        ("approve", "approve approval ratify ratification adopt adoption confirm confirmation consent assent endorse"),
        ("propose", "propose proposal submit initiate"),
        ("succeed", "succeed succession assume absence absent inability"),
    ];

    // No question is about these, but they tell its clause from one that looks like it.
    private static readonly (string Topic, string Words)[] Cues =
    [
        ("attend", "present attend attendance attendee participate presence"),
        ("dues", "dues fee subscription pay paid payment unpaid arrears nonpayment"),
        ("dissolve", "dissolve dissolution wound disband liquidation"),
        ("minor", "honorary honourary associate affiliate emeritus sponsor nonvoting"),
        ("interim", "interim temporary remaining until"),
        ("fault", "cause violate violation breach fail failure neglect conduct detrimental"),
        ("only", "only unless atleast valid validly"),
        ("ahead", "prior advance before preceding previous earlier"),
        ("send", "send sent mail email post distribute publish communicate deliver inform"),
        ("absent", "absentee personally personal physically delegate behalf"),
        ("again", "again renew reapply rerun repeat"),
        ("office", "office position seat role"),
        ("extra", "special extraordinary emergency additional"),
    ];

    private static readonly Dictionary<string, string> ByStem = Stems(All);
    private static readonly Dictionary<string, string> CuesByStem = Stems(Cues);

    private static readonly HashSet<string> Names = [.. All.Select(entry => entry.Topic)];

    public static string? Of(string stem) => ByStem.GetValueOrDefault(stem);

    public static string? CueOf(string stem) => CuesByStem.GetValueOrDefault(stem);

    public static bool IsTopic(string name) => Names.Contains(name);

    private static Dictionary<string, string> Stems((string Topic, string Words)[] groups) =>
        groups
            .SelectMany(entry => entry.Words.Split(' ').Select(Stemmer.Stem).Distinct(), (entry, stem) => (stem, entry.Topic))
            .ToDictionary();
}
