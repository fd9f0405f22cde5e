namespace Apparat.Sentences;

/// <summary>The form that the answers to a question have. Every question can also be answered with <see cref="CanonicalAnswer.Silent"/>.</summary>
internal enum AnswerKind
{
    /// <summary>"yes" or "no".</summary>
    YesNo,

    /// <summary>Roles joined by "+", such as "board+chair", or the question's own word.</summary>
    Who,

    /// <summary>"majority", "2/3", "60%", "all", "special" (a special resolution that is not defined) or "yes" (no figure).</summary>
    Vote,

    /// <summary>"5", "10%", "1/3", "majority", "all", "any", "min(20,10%)" or "max(5,1/4)".</summary>
    Amount,

    /// <summary>A number of days.</summary>
    Days,

    /// <summary>A number of months, or "indefinite".</summary>
    Months,

    /// <summary>"7", "3-9", "3-" or "-12".</summary>
    Seats,
}

/// <summary>The questions that the page of rules answers, in the order in which the weights have them.</summary>
internal enum RuleQuestion
{
    HasMembers,
    BoardSize,
    BoardChosenBy,
    BoardTerm,
    BoardTermLimit,
    NominatedBy,
    ChairChosenBy,
    VacancyFilledBy,
    MembersRemove,
    BoardRemoves,
    AdmittedBy,
    ExpelledBy,
    AppealTo,
    MembersQuorum,
    BoardQuorum,
    MembersCallMeeting,
    NoticeDays,
    MembersProxies,
    MembersAmend,
    BoardAmends,
    ChairSucceededBy,
    ChairRemovedBy,
    AmendmentProposedBy,
    AmendmentConsent,
    AmendmentNotice,
    AmendmentLimits,
}

/// <summary>What belongs to each <see cref="RuleQuestion"/>.</summary>
internal static class RuleQuestions
{
    private static readonly ImmutableArray<RuleQuestion> InOrder = [.. Enum.GetValues<RuleQuestion>()];

    private static readonly Row[] Rows =
    [
        new("has_members", AnswerKind.YesNo, "vote", "Are there voting members besides the board?"),
        new("board_size", AnswerKind.Seats, "consist", "How many voting seats has the board?"),
        new("board_chosen_by", AnswerKind.Who, "elect", "Who fills the seats of the board in the ordinary way?"),
        new("board_term", AnswerKind.Months, "term", "How long is the term of an ordinary seat on the board?", "indefinite"),
        new("term_limit", AnswerKind.YesNo, "limit", "Is the number of terms on the board limited?"),
        new("nominated_by", AnswerKind.Who, "nominate", "Who may put a candidate for the board forward?"),
        new("chair_chosen_by", AnswerKind.Who, "elect", "Who chooses the chair?"),
        new("vacancy_filled_by", AnswerKind.Who, "fill", "Who fills a vacancy on the board?"),
        new("members_remove", AnswerKind.Vote, "remove", "Can the members remove somebody from the board, and by what vote?"),
        new("board_removes", AnswerKind.Vote, "remove", "Can the board remove one of its own, and by what vote?"),
        new("admitted_by", AnswerKind.Who, "admit", "Who decides on a new voting member?", "automatic"),
        new("expelled_by", AnswerKind.Who, "expel", "Who can expel a member?"),
        new("appeal_to", AnswerKind.Who, "appeal", "To whom can an expelled member appeal?"),
        new("members_quorum", AnswerKind.Amount, "quorum", "What is the quorum of a meeting of the members?"),
        new("board_quorum", AnswerKind.Amount, "quorum", "What is the quorum of the board?"),
        new("members_call_meeting", AnswerKind.Amount, "request", "How many members can force a meeting of the members?"),
        new("notice_days", AnswerKind.Days, "notice", "What is the least notice of the annual meeting of the members?"),
        new("proxies", AnswerKind.YesNo, "proxy", "May members vote by proxy?"),
        new("members_amend", AnswerKind.Vote, "amend", "Do the members vote on changes to these rules, and by what vote?"),
        new("board_amends", AnswerKind.Vote, "amend", "Can the board change these rules without a vote of the members, and by what vote?"),
        new("chair_succeeded_by", AnswerKind.Who, "succeed", "Who takes over from the chair, or chooses the successor?", "deputy"),
        new("chair_removed_by", AnswerKind.Who, "remove", "Who can remove the chair?"),
        new("amendment_proposed_by", AnswerKind.Who, "propose", "Who may propose a change to these rules?"),
        new("amendment_consent", AnswerKind.Who, "approve", "Who else must approve a change to these rules?"),
        new("amendment_notice", AnswerKind.Days, "amend", "What is the least notice of a change to these rules?"),
        new("amendment_limits", AnswerKind.YesNo, "amend", "Are some changes to these rules forbidden, or harder than others?"),
    ];

    extension(RuleQuestion question)
    {
        /// <summary>The first so many are the main questions. The others add the chair's office and the steps of an amendment.</summary>
        public static int Main => 20;

        public static ImmutableArray<RuleQuestion> All => InOrder;

        /// <summary>Its name in JSON, in labels and in saved answers.</summary>
        public string Id => Rows[(int)question].Id;

        /// <summary>The form of its answers.</summary>
        public AnswerKind Kind => Rows[(int)question].Kind;

        /// <summary>The topic of the words that usually answer it.</summary>
        public string Topic => Rows[(int)question].Topic;

        /// <summary>The question in words.</summary>
        public string Text => Rows[(int)question].Text;

        /// <summary>An answer that only this question has.</summary>
        public string? OwnWord => Rows[(int)question].OwnWord;

        /// <summary>Whether it asks about a role, as its id says: "board", "members" or "chair".</summary>
        public bool IsAbout(string role) => question.Id.StartsWith($"{role}_", StringComparison.Ordinal);

        /// <summary>Whether the words of a topic can say what it asks about: a vacancy is filled, or somebody is appointed to it.</summary>
        public bool IsDeed(string topic) =>
            topic == question.Topic
            || (question.Topic, topic)
                is
                    ("fill" or "succeed", "elect")
                    or
                    ("elect" or "succeed", "fill")
                    or
                    ("expel", "remove")
                    or
                    ("remove", "expel")
                    or
                    ("admit" or "amend", "approve")
                    or
                    ("nominate", "propose");

        public static RuleQuestion? Find(string id) => Array.FindIndex(Rows, row => row.Id == id) is >= 0 and var at ? InOrder[at] : null;
    }

    private sealed record Row(string Id, AnswerKind Kind, string Topic, string Text, string? OwnWord = null);
}
