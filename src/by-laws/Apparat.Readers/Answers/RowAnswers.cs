namespace Apparat.Readers;

/// <summary>The lines of the page that a quorum, a majority or a deadline answers.</summary>
internal static class RowAnswers
{
    private static readonly Dictionary<RuleKey, RuleQuestion> Questions = new()
    {
        [new(BodyIds.Members, RuleIds.Quorum)] = MembersQuorum,
        [new(BodyIds.Members, RuleIds.Request)] = MembersCallMeeting,
        [new(BodyIds.Members, RuleIds.Notice, MeetingKind.Annual)] = NoticeDays,
        [new(BodyIds.Members, "amend")] = MembersAmend,
        [new(BodyIds.Members, "remove")] = MembersRemove,
        [new(BodyIds.Board, RuleIds.Quorum)] = BoardQuorum,
        [new(BodyIds.Board, "amend")] = BoardAmends,
        [new(BodyIds.Board, "remove")] = BoardRemoves,
    };

    extension(RuleKey key)
    {
        /// <summary>The line of the page that its row answers, if any.</summary>
        public RuleQuestion? Question => Questions.TryGetValue(key, out var question) ? question : null;

        /// <summary>Null for a question that no such row answers.</summary>
        public static RuleKey? Of(RuleQuestion question) => Questions.FirstOrDefault(entry => entry.Value == question).Key;
    }

    /// <summary>A row with its sentences as a line of the page; null if the page does not ask for it.</summary>
    public static PageAnswer? AsAnswer(this RuleRow row, ImmutableArray<Passage> sentences) =>
        row.Key.Question is { } question
            ? new(Spell(row, question), row.HasFigure || row.ShortAnswer is not null ? sentences : [])
            {
                Row = row is { IsDraft: true, Readings: not [{ IsRejection: true }, ..] }
                    ? null
                    : row with
                    {
                        Sources = sentences.Excerpts(),
                    },
                Conditions = row.Qualifiers,
                Caution = row.Caution,
                Counts = [.. CountsOf(row)],
                KindOfDays = KindOfDays(row),
            }
            : null;

    /// <summary>The first test of each reading, which is all that a short answer has room for. Readings that differ in their base leave it open.</summary>
    public static IEnumerable<RequiredCount> CountsOf(RuleRow row)
    {
        var counts = row
            .Readings.Where(reading => !reading.IsRejection)
            .SelectMany(reading => reading.Tests.Take(1))
            .Select(test => test.Required with { Base = test.Base })
            .ToList();
        return counts
            .GroupBy(count => count with { Base = null }, count => count.Base)
            .Select(same => same.Key with { Base = BaseOf([.. same.Distinct()]) });

        // Of those present, a document may leave out those who abstain. It has still said whom it counts.
        static MajorityBase? BaseOf(MajorityBase?[] bases) => bases is [_] or [MajorityBase.Present, MajorityBase.Voting] ? bases[0] : null;
    }

    private static string KindOfDays(RuleRow row) =>
        row.Times.FirstOrDefault()?.Least switch
        {
            { Kind: DayKind.Clear } => "clear",
            { Kind: DayKind.Working } => "working",
            { OwnName: { } name } => name.Split(' ')[0].ToLowerInvariant(),
            _ => "",
        };

    // The short answer is a label for JSON and for the findings. It has no room for a base, a "plus one" or a number of votes.
    private static CanonicalAnswer Spell(RuleRow row, RuleQuestion question)
    {
        if (!row.HasFigure)
            return row.ShortAnswer is { } label ? new(label) : CanonicalAnswer.Silent;
        if (row.Times is [var time, ..])
            return CanonicalAnswer.Of(time.Least.NominalDays);
        return
            CountsOf(row).Select(one => row.IsDraft && question.Kind == AnswerKind.Vote ? one.WithoutChoice() : one).FirstOrDefault()
                is { } count
            && (question.Kind != AnswerKind.Vote || count is { Amount.IsShare: true, OrNumber: null })
            ? count.Spelling
            : new(SavedAnswer.Yes);
    }

    public static ImmutableArray<Excerpt> Excerpts(this IEnumerable<Passage> sentences) =>
        [.. sentences.Select(sentence => sentence.Excerpt)];

    /// <summary>The seats of a body as a line of the page; null if they name nobody who chooses.</summary>
    public static PageAnswer? AsAnswer(this SeatRow row, ImmutableArray<Passage> sentences) =>
        sentences.IsEmpty || !row.Choosers.Any()
            ? null
            : Naming(row.Choosers, sentences) with
            {
                Seats = row.Body == BodyIds.Board ? row : null,
            };

    /// <summary>The answer that names some bodies.</summary>
    public static PageAnswer Naming(IEnumerable<SeatChooser> bodies, ImmutableArray<Passage> sentences)
    {
        var all = bodies.Distinct().ToLookup(body => body.Role, body => body.Name);
        var roles = CanonicalAnswer.Roles.Where(all.Contains).DefaultIfEmpty(all.First().Key);
        return new(new(string.Join('+', roles)), sentences)
        {
            Named = all.Where(same => !BodyIds.IsMain(same.Key) && !same.Contains(""))
                .ToImmutableDictionary(same => same.Key, same => string.Join(" and the ", same)),
        };
    }
}
