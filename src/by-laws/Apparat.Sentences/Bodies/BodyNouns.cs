namespace Apparat.Sentences;

/// <summary>The words that names of bodies and offices are made of.</summary>
internal static class BodyNouns
{
    public static HashSet<string> Committees { get; } =
        WordScanner.Set(
            "board committee council senate bureau commission panel tribunal vestry "
                + "consistory presidium secretariat executive team session diaconate"
        );

    /// <summary>People who make up a body, which may have no other name: "the trustees".</summary>
    public static HashSet<string> SeatHolders { get; } =
        WordScanner.Set("director trustee governor elder deacon senator councillor councilor regent");

    public static HashSet<string> Offices { get; } =
        WordScanner.Set(
            "president chair secretary treasurer coordinator officer leader pastor minister rector moderator clerk auditor "
                + "manager steward delegate parliamentarian warden convenor convener speaker registrar captain commodore provost "
                + "chancellor teller scrutineer examiner ombudsman organiser organizer historian cashier sergeant representative "
                + "spokesperson administrator editor librarian archivist webmaster quartermaster bursar advisor adviser"
        );

    public static HashSet<string> Meetings { get; } = WordScanner.Set("convention congress conference synod");

    /// <summary>What ordinary members are called where they are not called members.</summary>
    public static HashSet<string> Electorates { get; } =
        WordScanner.Set(
            "shareholder stockholder owner homeowner voter developer collaborator "
                + "committer maintainer contributor faculty congregation parishioner resident"
        );

    /// <summary>Nouns too common to be a name unless they have a capital or a word before them.</summary>
    public static HashSet<string> Everyday { get; } =
        WordScanner.Set(
            "team session executive commission panel leader manager delegate speaker coordinator "
                + "conference convention administrator organiser organizer representative advisor adviser editor"
        );

    /// <summary>Words that make another body of a noun: the Deputy Chair is not the Chair.</summary>
    public static HashSet<string> Contrasts { get; } =
        WordScanner.Set(
            "vice cash joint deputy assistant associate co past immediate alternate substitute national regional state "
                + "international district advisory supervisory managing chief recording financial corresponding returning election "
                + "electoral nominating nomination audit finance standing disciplinary appeal arbitration extended special second 2nd"
        );

    /// <summary>Words that leave a body the same: the Management Committee is the Committee.</summary>
    public static HashSet<string> Ruling { get; } =
        WordScanner.Set("executive management managing governing administrative steering leadership general organisation");

    /// <summary>Words that leave an office the same: the Club Secretary is the Secretary.</summary>
    public static HashSet<string> Owning { get; } =
        WordScanner.Set("organisation project honorary hon local branch senior lead 1st first cash immediate");

    /// <summary>Words before a name that say which of its people are meant.</summary>
    public const string Adjectives =
        "each|all|both|other|another|new|existing|remaining|continuing|elected|appointed|elective"
        + "|additional|individual|current|incumbent|sitting|serving|active|voting|ordinary|regular|full"
        + "|eligible|entire|whole|total|fixed|authorised|authorized|registered|retiring|outgoing|designated"
        + "|single|atlarge|qualified|financial|interim|fellow|prospective|incoming|respective|various";
}
