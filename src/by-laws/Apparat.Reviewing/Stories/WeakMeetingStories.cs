using Apparat.English;
using Apparat.Model;
using Apparat.Reviewing.Page;

namespace Apparat.Reviewing.Stories;

/// <summary>Stories of a document in which the meeting of the members is no check on the board. The linter has no finding for them.</summary>
internal static class WeakMeetingStories
{
    /// <summary>A list of officers is often miscounted, so until the size of the board is sure it may have this many seats.</summary>
    private const int UsualSeats = 8;

    public static IEnumerable<(string Rule, Concern Concern)> Of(ReviewContext rules, OrganId board)
    {
        if (rules.Elections(board).FirstOrDefault(e => rules.AreMembers(e.Holder))?.Holder is not { } voters)
            yield break;
        if (LowQuorumAmendingStory.Of(rules, voters) is { } small)
            yield return ("MTG002", small);
        if (InsiderQuorum(rules, board, voters) is { } quorum)
            yield return ("MTG002", quorum);
        if (QuorumNeedsOfficers(rules, board, voters) is { } boycott)
            yield return ("MTG004", boycott);
        if (BlockedAmendments(rules, board, voters) is { } blocked)
            yield return ("CAP011", blocked);
    }

    private static Concern? QuorumNeedsOfficers(ReviewContext rules, OrganId board, OrganId voters) =>
        !rules.IsFromRows
        && rules.Source.Sentences.FirstOrDefault(s =>
            rules.Source.Answering[MembersQuorum.Id].Contains(s.Id)
            && ByLawTopic.OfficersNeeded.IsIn(s)
            && !new ByLawTopic([TopicPhrase.OfficersApart]).IsIn(s)
        )
            is { } quorum
            ? new(board, Severity.Warning, $"those in office can stop a meeting of {rules.The(voters)} by staying away")
            {
                Subject = "officers",
                Steps = [rules.Step("Without them it has no quorum, so it can neither remove them nor elect others.", board, voters)],
                Sentences = [quorum],
                Probability = Concern.OfPlainWords,
                Question = "Does a meeting of the members need those officers there?",
                Advice = "Count only members towards the quorum, and let them choose a chair if no officer comes.",
            }
            : null;

    private static Concern? BlockedAmendments(ReviewContext rules, OrganId board, OrganId voters)
    {
        var ways = rules.Charter.Norms<AmendmentNorm>().Where(way => rules.Charter.SameMeet(way.Norm.By, voters)).ToList();
        // Proofreading finds the plainest wordings of this.
        if (
            rules.Doubts.Answer(AmendmentConsent) != AnswerRoles.Board
            || ways is not [var (name, _, _), ..]
            || rules.Findings.Any(f => f.Rule.Id == "PRF007")
        )
            return null;
        var (the, members) = (rules.The(board), rules.The(voters));
        return new(board, Severity.Warning, $"{the} can block a change of these rules that {members} want")
        {
            Subject = "amending",
            Steps =
            [
                rules.Step(
                    $"{members} want to limit the powers of {the}. It refuses its approval, and the rules stay as they are.",
                    board,
                    voters
                ),
            ],
            Causes = [name],
            Unless = rules.Document.Beside(rules.Clause(name), ByLawTopic.Petition),
            Question = $"Does every change of these rules need the approval of {the}?",
            Advice = $"Let {the} give its opinion on an amendment, and leave the decision to {members}.",
        };
    }

    private static Concern? InsiderQuorum(ReviewContext rules, OrganId board, OrganId voters)
    {
        var quorums = rules.Charter.NormsOn<QuorumNorm>(voters).Where(q => !q.Norm.Adjourned).ToList();
        if (quorums is not [var (name, norm), ..] || Heads(rules, norm) is not (> 1 and var heads, var canGrow))
            return null;
        var sure = Seats(rules);
        var seats = sure?.Most ?? rules.Charter.SizeOf(board);
        // With two thirds of a bare quorum, the board carries most votes without anybody else.
        if (3 * seats < 2 * heads && (sure is not null || heads > UsualSeats))
            return null;
        var (the, members) = (rules.The(board), rules.The(voters));
        var how = sure?.Most < heads ? $"with only {Writing.Count(heads - seats, "other member")}" : "alone";
        var figures =
            sure is var (most, isRange) && rules.Doubts.Has(MembersQuorum)
                ? $"A quorum {(canGrow ? "can be as few as" : "needs no more than")} {heads} people, and {the} {(isRange ? "can have" : "has")} {Writing.Count(most, "seat")}."
                : $"The quorum is small beside the number of seats on {the}.";
        return new(
            board,
            Severity.Warning,
            $"{(canGrow ? "while there are few members, " : "")}{the} can fill the quorum of a meeting of {members} {how}"
        )
        {
            Subject = "insiders",
            ShownFrom = Concern.Likely,
            Steps =
            [
                rules.Step(figures, board, voters),
                rules.Step(
                    "If the people in those seats are voting members and most others stay away, they can decide in the name of all.",
                    board,
                    voters
                ),
            ],
            Causes = [name],
            RestsOn = QuotationPurpose.Figure,
            Needs = [new(BoardSize, $"Can {the} have {heads} seats, or nearly as many?", IsExact: true) { IsContrary = seats < heads }],
            Unless = [.. rules.WordsOf(name).Where(s => ByLawTopic.Insiders.IsIn(s.Text) || ByLawTopic.OneMatter.IsIn(s.Text))],
            Question = $"Do the people on {the} count towards that quorum?",
            Advice = $"Count only members who are not on {the} towards the quorum, or raise it to more than twice the number of seats.",
        };
    }

    // The head count of a quorum, and whether a share may raise it. Of "20 members or 10%", the scenario has only one figure.
    private static (int? Heads, bool CanGrow) Heads(ReviewContext rules, QuorumNorm quorum)
    {
        if (rules.Sure.Size(quorum.Of) is { } members)
            return (quorum.Least.In(members), false);
        return rules.Doubts.CountFor(MembersQuorum) is { OrNumber: { } heads } count
            ? (heads, !count.TakesFewer)
            : (quorum.Least.IsShare ? null : quorum.Least.Number, false);
    }

    private static (int Most, bool IsRange)? Seats(ReviewContext rules) =>
        rules.Doubts.Has(BoardSize)
        && AnswerParser.SeatsIn(AnswerParser.Of(BoardSize, rules.Doubts.Answer(BoardSize)!)) is var (least, most)
            ? (most ?? least ?? 0, least != most)
            : null;
}
