using System.Text.RegularExpressions;

namespace Apparat.Tests;

/// <summary>Invented rules, with the rulebook that a careful reader would write for them.</summary>
internal static partial class KiteClub
{
    public const string Text = """
        # Rules of the Larkfield Kite Club

        1. The Club is run by a Committee of nine, including the President.
        2. The members elect the President and three others at the annual general meeting.
        3. The remaining places are in the gift of the President.
        4. No business is done at a general meeting without twelve members.
        5. After an adjournment, those who come are enough.
        6. Members get 14 clear days' notice of a general meeting.
        7. A motion needs a majority of the votes cast, and three quarters of those present at a special meeting.
        8. The members may amend these rules by two thirds of the votes cast, if the Committee agrees by two thirds of those present.
        9. An amendment without notice needs nine tenths of those present.
        10. The Committee may expel a member after a hearing.
        11. The President has a casting vote, but not in an election.
        12. The quorum of the Committee is five.

        """;

    public const string Lines = """
        BODY members = General Meeting [2]
        quorum: 12 [4]
        quorum (adjourned): any [5]
        notice: 14 clear days [6]
        vote: majority of cast [7]
        vote (special): 3/4 of present [7]
        tie: casting [11]
        unless (tie): Is this an election? [11]
        BODY board = Committee [1]
        seats: 9 [1]
        filled: 4 by members [2]
        filled: rest by chair [3]
        quorum: 5 [12]
        BODY chair = President [2]
        filled: 1 by members [2]
        DECISION elect = elect the Committee
        by: members [2]
        DECISION amend = change the rules
        by: members [8]
        vote: 2/3 of cast [8]
        vote (no notice was given): 9/10 of present [9]
        needs: board, 2/3 of present [8]
        DECISION expel = expel a member
        by: board [10]
        note: only after a hearing [10]
        WEAK = The Committee can expel critics and block reform
        how: There is no appeal, and adding one needs its consent. [8,10]
        fix: Give an appeal to the members.
        """;

    [GeneratedRegex(@"RULEBOOK \w+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Opening { get; }

    public static ByLawDocument Unread { get; } = Open(Text);

    public static ByLawDocument Read { get; } = With(Lines);

    public static ByLawDocument Open(string text, string answers = "") =>
        ByLawDocument.Of(Rowers.Read(text), new(new(2027, 1, 1)) { Law = "none" }, answers);

    public static string ReplyTo(string request, string rulebook = Lines) => $"{Opening.Match(request).Value}\n{rulebook}\nEND";

    public static ByLawDocument With(string rulebook) => Unread.WithReply(ReplyTo(Unread.Request, rulebook));

    public static CountView Count(
        this ByLawDocument byLaws,
        MeetingKind kind,
        string decision,
        int present,
        int yes,
        int no,
        params ExceptionAnswer[] answers
    )
    {
        var tally = new MeetingTally
        {
            Members = kind == MeetingKind.Board ? 9 : 80,
            Present = present,
            Yes = yes,
            No = no,
        };
        return byLaws.Meeting(new(kind, tally, [], Decision: decision, Exceptions: answers)).Count!;
    }

    public static SheetLine Line(this ByLawDocument byLaws, string id) =>
        byLaws.Rules.Sections.SelectMany(section => section.Lines).Single(line => line.Id == id);
}
