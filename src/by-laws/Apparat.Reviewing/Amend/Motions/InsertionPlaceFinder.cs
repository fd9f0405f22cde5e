using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>Finds by its headings the part of a document where a new rule on a body belongs. A part is given by one of its sentences.</summary>
internal sealed class InsertionPlaceFinder(AmendableDocument text, string body, bool areMembers)
{
    /// <summary>Null if no part is on its subject.</summary>
    /// <param name="rule">The new rule.</param>
    /// <param name="causes">The sentences that it answers.</param>
    public CitedSentence? For(Rule rule, IEnumerable<CitedSentence> causes) =>
        rule switch
        {
            Quorum or AdjournedQuorum or Requisitions => areMembers ? OnMembersMeetings() : OnBoardMeetings(),
            Dismisses => OnOffices([.. causes]),
            WaitingPeriod => text.Amendable.Find(s =>
                text.IsUnder(s, MotionPhrase.Membership) && !text.IsUnder(s, MotionPhrase.Board) && !IsOnMeetings(s)
            ),
            _ => causes.FirstOrDefault(text.Amendable.Contains),
        };

    public CitedSentence? OnMembersMeetings()
    {
        var headed = text.Amendable.FindAll(s => IsOnMeetings(s) && !text.IsUnder(s, MotionPhrase.Board));
        return headed.Find(text.IsOnMembersMeeting)
            ?? headed.FirstOrDefault()
            ?? text.Amendable.Find(s => HasNoHeading(s) && text.IsOnMembersMeeting(s));
    }

    private CitedSentence? OnBoardMeetings()
    {
        var onBody = text.Amendable.FindAll(IsUnderBody);
        var meets = text.Amendable.FindAll(s => Names(s.Text) && text.Says(s, MotionPhrase.Meeting));
        return onBody.Find(IsOnMeetings)
            ?? onBody.Intersect(meets).FirstOrDefault()
            ?? onBody.FirstOrDefault()
            ?? meets.Find(s => IsOnMeetings(s) || HasNoHeading(s));
    }

    private CitedSentence? OnOffices(List<CitedSentence> causes)
    {
        var places = text.Amendable.FindAll(s => !IsOnMembership(s));
        causes = [.. causes.Intersect(places)];
        return places.Find(s =>
            text.IsUnder(s, MotionPhrase.Leaving) && (IsUnderBody(s) || Names(s.Text)) && !text.Around(s).Exists(SaysMembership)
        )
            ?? causes.Find(s => HasNoHeading(s) || IsUnderBody(s))
            ?? places.Find(s => IsUnderBody(s) && !IsOnMeetings(s))
            ?? causes.Find(s => text.IsUnder(s, MotionPhrase.Office))
            ?? places.Find(s => text.IsUnder(s, MotionPhrase.Office) && !IsOnMeetings(s));
    }

    private bool IsOnMeetings(CitedSentence sentence) =>
        text.IsUnder(sentence, MotionPhrase.Meeting) || text.IsUnder(sentence, MotionPhrase.Quorum);

    private bool IsOnMembership(CitedSentence sentence) =>
        text.PlaceOf(sentence)
            .Subjects.Any(heading => heading.EndsWith("membership", StringComparison.OrdinalIgnoreCase) && !Names(heading));

    private static bool SaysMembership(CitedSentence sentence) => sentence.Text.StartsWith("Membership", StringComparison.Ordinal);

    private bool HasNoHeading(CitedSentence sentence) => text.PlaceOf(sentence).Subjects.IsEmpty;

    private bool IsUnderBody(CitedSentence sentence) => text.PlaceOf(sentence).Subjects.Any(Names);

    private bool Names(string words) => words.Contains(body, StringComparison.OrdinalIgnoreCase);
}
