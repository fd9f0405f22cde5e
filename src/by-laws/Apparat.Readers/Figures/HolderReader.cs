namespace Apparat.Readers;

/// <summary>Says whose rule a sentence or one of its figures gives. The degrees of support are set by hand.</summary>
internal static class HolderReader
{
    // So many words after a figure say whom it counts.
    private const int Reach = 9;

    public static Holder Of(RuleSentence sentence) =>
        sentence.Scope is { } scope && !OnlyPrepares(scope, sentence) ? new(scope.Body.Id) : MainMeetingOf(sentence.Terms);

    /// <summary>The members or the board, by the meeting that a sentence, its headings or the text before it name.</summary>
    public static Holder MainMeetingOf(SentenceTerms terms) =>
        MeetingIn(terms.Whole, 1)
        ?? MeetingIn(terms.LastHeading, 0.8)
        ?? MeetingIn(terms.Heading, 0.7)
        ?? (terms.Heading.Has(ReaderTerm.Board, ReaderTerm.Directors) ? Holder.Board(0.6) : null)
        ?? MeetingIn([new(terms.Forum ?? "")], 0.4)
        ?? Holder.Unknown;

    /// <summary>For a head count, with the words after its figure.</summary>
    public static Holder OfCount(RuleSentence sentence, Token figure, Token[] phrase, CountPurpose purpose, BodyScopes scopes)
    {
        Token[] words = [figure, .. phrase];
        var mentions = scopes.Register.MentionsIn(words, scopes.ImpliedAt(sentence.Index) ?? sentence.Scope?.Body);
        var counted = mentions.Find(one => one.Start <= Reach && (one.Part == BodyPart.Meets || one.Start == 1));
        var named = FirstBeforeOusting(
            scopes.Register.RolesBeside(phrase[..Math.Max(0, counted?.Start - 1 ?? phrase.Length)], []).Take(Reach)
        );
        if (counted is not null && named.Role is null)
            return new(counted.Body.Id);
        if (sentence.Scope is { } scope && CountsItsOwn(scope, named, phrase, sentence, purpose))
            return new(scope.Body.Id);
        return named switch
        {
            { Role: BodyIds.Board } when purpose != CountPurpose.Request || named.Word != ReaderTerm.Board || NamesSigners(phrase) =>
                Holder.Board(),
            { Word: ReaderTerm.GeneralMeeting } => Holder.Members(),
            { Role: BodyIds.Members } => OfMembers(sentence.Terms, purpose),
            _ => OfUnnamed(sentence.Terms),
        };
    }

    /// <summary>For a period of notice, which goes to those who meet.</summary>
    public static Holder OfNotice(RuleSentence sentence)
    {
        var meeting = MainMeetingOf(sentence.Terms);
        var receiver = FirstBeforeOusting(sentence.Terms.Whole.SkipWhile(t => t.Word != "to"));
        // A committee often hands something in before the meeting of another body.
        if (sentence.Scope is { } scope && (scope.Part == BodyPart.Meets || !scope.Body.IsCommittee))
            return new(scope.Body.Id);
        return meeting.Support >= 0.7 || receiver.Role is null ? meeting
            : receiver.Role == BodyIds.Board ? Holder.Board(0.7)
            : meeting.For(BodyIds.Board) >= 0.6 ? Holder.Unknown
            : Holder.Members(0.6);
    }

    // In "to expel a member" the member is not the body that votes or gets the notice.
    private static ReaderTerm FirstBeforeOusting(IEnumerable<ReaderTerm> terms) =>
        terms
            .TakeWhile(term => term.Topic is not ("remove" or "expel"))
            .FirstOrDefault(term => term.Role is BodyIds.Board or BodyIds.Members);

    // Committees prepare amendments and elections, and others decide them.
    private static bool OnlyPrepares(BodyMention scope, RuleSentence sentence) =>
        scope is { Part: not BodyPart.Meets, Body.IsCommittee: true }
        && new[] { Subject.Amend, Subject.Dissolve, Subject.Elect }.Any(matter => sentence.About(matter) > 0)
        && !sentence.Subjects.Contains(Subject.Quorum);

    // The "members" of a body are mostly its own. Those of a conference are called delegates.
    private static bool CountsItsOwn(BodyMention scope, ReaderTerm named, Token[] phrase, RuleSentence sentence, CountPurpose purpose) =>
        (named, Words: phrase.Take(Reach).ToArray()) switch
        {
            ({ Word: ReaderTerm.Board or ReaderTerm.BoardMeeting or ReaderTerm.GeneralMeeting }, _) => false,
            (_, var words) when words.Has("their") => true,
            (_, var words) when words.Has("delegate") => !scope.Body.IsCommittee,
            ({ Role: BodyIds.Board }, _) => scope.Part == BodyPart.Meets || purpose == CountPurpose.Quorum,
            ({ Role: BodyIds.Members }, _) when scope.Body.HoldsGeneralMeeting => false,
            ({ Role: BodyIds.Members }, var words) when purpose == CountPurpose.Request || words.Has("membership") => scope.Part
                == BodyPart.Meets,
            _ => !OnlyPrepares(scope, sentence),
        };

    // A request "of a third of the Board" is signed by the board. One "to the Board" is only sent to it.
    private static bool NamesSigners(Token[] phrase) =>
        phrase is [_, { Symbol: "of" }, ..] || (phrase.At(0) is "of" or "by" && phrase.Length < 6);

    // In a sentence on the board, "members" are mostly those of the board.
    private static Holder OfMembers(SentenceTerms terms, CountPurpose purpose)
    {
        var forBoard = MainMeetingOf(terms).For(BodyIds.Board);
        if (forBoard >= 1)
            return purpose == CountPurpose.Request ? Holder.Unknown : Holder.Board(0.8);
        if (purpose != CountPurpose.Request && FirstParty(terms) == ReaderTerm.Board && forBoard > -1)
            return Holder.Board(0.2);
        return purpose == CountPurpose.Quorum && forBoard > 0.5 ? Holder.Board(0.3) : Holder.Members(0.8);
    }

    // A figure that does not say whom it counts is for the body of its sentence.
    private static Holder OfUnnamed(SentenceTerms terms)
    {
        var meeting = MainMeetingOf(terms);
        if (meeting.Support >= 1)
            return meeting;
        if ((FirstParty(terms) == ReaderTerm.Directors || terms.Whole.Has(ReaderTerm.Board)) && !terms.Whole.Has(ReaderTerm.Members))
            return Holder.Board(0.7);
        return FirstParty(terms) == ReaderTerm.Members ? Holder.Members(0.7) : meeting;
    }

    private static string? FirstParty(SentenceTerms terms) => terms.Whole.FirstOrDefault(term => term.Role is not null).Word;

    private static Holder? MeetingIn(ReaderTerm[] terms, double support) =>
        (terms.Has(ReaderTerm.GeneralMeeting), terms.Has(ReaderTerm.BoardMeeting)) switch
        {
            (true, true) => Holder.Unknown,
            (true, _) => Holder.Members(support),
            (_, true) => Holder.Board(support),
            _ => null,
        };
}
