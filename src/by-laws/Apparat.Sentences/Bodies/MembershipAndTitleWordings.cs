namespace Apparat.Sentences;

/// <summary>The phrases by which <see cref="BodyNameResolver"/> tells whether there are members, and which titles mean one office.</summary>
internal static class MembershipAndTitleWordings
{
    public static readonly TokenPattern NoMembers = new(
        "census/has-no-members",
        "The club has no members.",
        "organisation ( have no | shall not have ) [voting|statutory] member"
    );

    public static readonly TokenPattern OfMembers = new([
        new(
            "census/meeting-of-members",
            "The general meeting is in spring.",
            "general|membership|congregational|member|business meeting|assembly | agm | meeting of [all] member|membership"
        ),
        new(
            "census/members-of-the-club",
            "Members of the club wear blue.",
            "member of organisation | organisation member | by|of member|membership $ | membership be open"
        ),
        new(
            "census/members-act",
            "Members elect the captain.",
            "elected|removed|amended|chosen .. by member|membership !of "
                + "| ^ member [shall] meet|elect|amend | expel|admit [new] member | member be expelled|admitted"
        ),
    ]);

    public static readonly TokenPattern SecondTitle = new([
        new(
            "census/office-is-title",
            "The Chair is the chief executive officer.",
            "office=( president|treasurer|chair | executive director ) "
                + "( be | [shall] serve as ) title=( [chief] executive|financial officer )"
        ),
        new(
            "census/title-or-office",
            "The chief financial officer or Treasurer signs cheques.",
            "title=( chief executive|financial officer ) [[,] who be designated|called|known [as] | or] office=president|treasurer"
        ),
    ]);

    public static readonly TokenPattern ClassChooses = new(
        "census/class-elects",
        "Racing Members shall elect two directors.",
        $"!{BodyNouns.Adjectives}|organisation|general .. shall elect|appoint <number>"
    );
}
