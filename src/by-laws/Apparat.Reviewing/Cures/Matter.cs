namespace Apparat.Reviewing.Cures;

/// <summary>What a sentence settles, as far as a cure cares. <c>Wording/matters.txt</c> has the words that show each.</summary>
internal enum Matter
{
    Choosing,
    Election,
    Composition,

    /// <summary>It gives one number of seats.</summary>
    Size,

    /// <summary>It leaves the number of seats open.</summary>
    Range,
    Term,
    Rotation,
    Endless,
    Unlimited,
    Nomination,
    Candidates,

    /// <summary>A removal that needs no cause.</summary>
    Removal,

    /// <summary>The same by others than the members.</summary>
    Dismissal,
    Leaving,
    Protection,
    Succession,
    Vacancy,
    NoVote,
    Admission,
    Expulsion,
    Finality,
    Membership,
    Meeting,
    Quorum,
    AnnualMeeting,
    Amending,

    /// <summary>No sentence has it, so what goes there is a new section.</summary>
    New,
}

internal static class MatterWording
{
    /// <summary>What follows "It is about".</summary>
    public static string InWords(this Matter matter) =>
        matter switch
        {
            Matter.Choosing => "who fills the seats",
            Matter.Election => "elections",
            Matter.Composition => "who has a seat",
            Matter.Size or Matter.Range => "the number of seats",
            Matter.Term or Matter.Unlimited => "terms of office",
            Matter.Rotation => "staggered terms",
            Matter.Endless => "holding office without an end",
            Matter.Nomination or Matter.Candidates => "who may stand",
            Matter.Removal or Matter.Leaving or Matter.Protection => "removal from office",
            Matter.Dismissal => "removal from office without cause",
            Matter.Succession => "naming a successor",
            Matter.Vacancy => "filling vacancies",
            Matter.NoVote => "the members' right to vote",
            Matter.Admission => "admitting members",
            Matter.Expulsion => "expelling members",
            Matter.Finality => "appeals",
            Matter.Membership => "gaining or losing membership",
            Matter.Amending => "amendments",
            _ => "meetings of the members",
        };
}
