namespace Apparat.Seats;

/// <summary>Where several cells speak of one person, the later in this order holds.</summary>
internal enum VotingStatus
{
    Member,

    /// <summary>Some rules give them a vote, and others do not.</summary>
    Unclear,
    Guest,
    Former,
}

/// <summary>The words that say whether somebody is a member with a vote.</summary>
internal static class VotingStatusWords
{
    private static readonly (VotingStatus Standing, string[] Words)[] All = Array.ConvertAll(
        [
            (
                VotingStatus.Former,
                "resigned deceased died expelled terminated former_member former_members past_members ex_member ex_members leavers left_the duplicate"
            ),
            (
                VotingStatus.Guest,
                "guest guests visitor visitors observer observers non_voting nonvoting non_member non_members nonmember not_a_member no_vote without_vote "
                    + "not_eligible ineligible cannot_vote waiting_list waitlist applicant applicants notetaker "
                    + "lapsed suspended expired not_renewed not_members not_trustees not_directors minute_taker"
            ),
            (
                VotingStatus.Unclear,
                "associate associates honorary junior juniors child youth social affiliate friend friends supporter patron emeritus staff employee clerk ceo chief_executive executive_director minute minutes counsel solicitor accountant accompanist manager agent "
                    + "tenant tenants alternate alternates substitute substitutes adviser advisor advisory auditor speaker speakers press public ex_officio invited "
                    + "inactive cancelled canceled archived pending probationary provisional prospective arrears unpaid overdue delinquent "
                    + "unfinancial not_paid former moved sold removed withdrawn in_attendance also_present others proxy_holder proxy_holders"
            ),
            (
                VotingStatus.Member,
                "member members financial full ordinary regular life voting active current paid owner delegate director trustee chair secretary treasurer"
            ),
        ],
        ((VotingStatus Standing, string Words) one) => (one.Standing, one.Words.Split(' ').Select(word => $"_{word}_").ToArray())
    );

    public static bool IsKnown(string text) => Of(text) is not null;

    /// <summary>Null if the text has none of them.</summary>
    public static VotingStatus? Of(string text)
    {
        var words = NonPersonRowWords.In(text);
        if (words is ["staff" or "clerk" or "minutes"] or ["staff", "in", "attendance"])
            return VotingStatus.Guest;
        var joined = $"_{string.Join('_', words)}_";
        if (Array.FindIndex(All, one => Array.Exists(one.Words, joined.Contains)) is >= 0 and var at)
        {
            // Neither "not yet members" nor "members and guests" is what its known word says.
            if (All[at].Standing == VotingStatus.Member && words.SkipWhile(word => word != "not").Skip(1).Any(IsKnown))
                return VotingStatus.Unclear;
            return All[at].Standing > VotingStatus.Unclear && words is ["members", .., "guests" or "visitors"]
                ? VotingStatus.Unclear
                : All[at].Standing;
        }
        return words is ["left", ..] ? VotingStatus.Unclear : null;
    }
}
