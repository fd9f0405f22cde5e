namespace Apparat.Readers;

/// <summary>Picks the notice of a meeting, and what else is due before it, from the periods of a document.</summary>
internal sealed class DeadlineSearch(RuleIndex rules, RuleSearch search)
{
    private const int MostOfATopic = 3;

    private static readonly (string Id, Subject Subject, string Title)[] HandedIn =
    [
        ("nominations", Subject.Nominate, "Nominations"),
        ("amendments", Subject.Amend, "Changes to the rules"),
    ];

    private bool IsOfThePage(StatedLeadTime period) =>
        period.AsAnswer == rules.Page[NoticeDays].Answer.Value && rules.Answering(NoticeDays).Contains(period.Source);

    public IEnumerable<RuleRow> FindAll()
    {
        var asked = search.About(InquiryKind.Notice, null);
        // Of two periods the shorter may be for a part of the notice only, so both stay.
        StatedLeadTime[] notice =
        [
            .. search
                .FindPeriods(asked)
                .GroupBy(period => (period.IsHandedIn, TopicOf(period) is not (null or ("motions", _))))
                .OrderBy(same => (!same.Any(IsOfThePage), same.Key))
                .Take(1)
                .SelectMany(same => same.DistinctBy(period => period.Least)),
        ];
        yield return search.OrSentence(search.Fill(search.Draft(RuleIds.Notice, MeetingRuleKind.Deadline), notice, asked), p =>
            p.About(Subject.Notice) > 0 && Math.Min(search.FitToMeeting(p), rules.Duties[p][Duty.Notice]) >= DutyReader.Sure
        );
        var fit = new FigureFit(rules, asked);
        var others =
            from period in search.Periods.Except(notice)
            let topic = TopicOf(period) ?? (period.Source.Holder == asked.Holder ? (RuleIds.OtherDeadline, "Also due") : null)
            where topic is not null && IsForThisMeeting(period, topic.Value.Id)
            where
                topic.Value.Id is not (RuleIds.OtherDeadline or "motions")
                || RuleSearch.NamesMeeting(period.Source)
                || NamesConference(period.Source)
            // The notice of other meetings, and the same period said again. Without a notice, it may be the one that was missed.
            where
                notice is []
                || topic.Value.Id is not (RuleIds.OtherDeadline or "motions")
                || period.IsHandedIn
                || !period.Source.Subjects.Overlaps([Subject.Notice, Subject.Call])
            group period by topic.Value;
        foreach (var same in others)
        {
            foreach (
                var (index, period) in same.DistinctBy(period => (period.Least, period.IsHandedIn))
                    .OrderBy(period => !period.IsHandedIn)
                    .Take(MostOfATopic)
                    .Index()
            )
                yield return search.Fill(
                    search.Draft(
                        index == 0 ? same.Key.Id : $"{same.Key.Id}-{index + 1}",
                        MeetingRuleKind.Deadline,
                        same.Key.Id is "amendments" or "motions"
                            ? $"{same.Key.Title}, to be {(period.IsHandedIn ? "handed in" : "made known")}"
                            : same.Key.Title
                    ),
                    [period]
                );
        }

        // Nominations go to the board or a committee, and are for the members' meeting all the same.
        bool IsForThisMeeting(StatedLeadTime period, string id) =>
            (
                search.IsForThisBody(period)
                || (
                    asked.Body == BodyIds.Members
                    && id is "nominations" or RuleIds.CallForNominations or "amendments"
                    && period.Source.Holder.For(BodyIds.Board) < 1
                )
            )
            && (fit.OfOccasion(period.Source) >= 0 || (asked.Body != BodyIds.Members && period.Source.Subjects.Contains(Subject.Special)))
            && !period.Source.Subjects.Overlaps([Subject.Adjourn, Subject.Resign, Subject.Discipline, Subject.Appeal])
            && period.Source.Words.Tokens.At(period.Place + 1 ?? 0) != "after";
    }

    private static (string Id, string Title)? TopicOf(StatedLeadTime period)
    {
        var source = period.Source;
        if (IsOnProxyForms(source))
            return ("proxies", "Proxies");
        var likeliest = HandedIn.MaxBy(topic => source.About(topic.Subject));
        if (likeliest.Subject == Subject.Nominate && IsForSendingBallots(period))
            return ("ballots", "Ballots, to be sent out");
        if (IsForInvitingNominations(period))
            return (RuleIds.CallForNominations, "Call for nominations, to be sent out");
        var grave = RuleSearch.CommonMatters[1..].FirstOrNull(matter => source.AboutMatter(matter) >= RuleSentence.Clearly);
        // Its own words count for more than a heading such as "Nominations, elections and recalls".
        if (source.About(likeliest.Subject) >= Math.Max(RuleSentence.Clearly, source.AboutMatter(grave)))
            return (likeliest.Id, likeliest.Title);
        if (grave is { } decision)
            return (RuleIds.NoticeOf(decision.Name), $"Notice to {DecisionSubjects.AimOf(decision)}");
        // "Five business days" are no business of a meeting.
        var stems = source.Stems.Where((_, at) => source.Stems.ElementAtOrDefault(at + 1) != "day").ToArray();
        return PhraseList.Meetings.NamesIn(stems).Contains(MeetingPhrase.OnMotions) ? ("motions", "Motions and agenda") : null;
    }

    private static bool NamesConference(RuleSentence sentence) =>
        new[] { "conference", "congress", "convention" }.Any(word =>
            sentence.Passage.Quote.Contains(word, StringComparison.OrdinalIgnoreCase)
        );

    // A proxy that is only a way to attend does not count: "in person or by proxy".
    private static bool IsOnProxyForms(RuleSentence sentence) =>
        sentence
            .Stems.Where((stem, at) => stem == StemTokenizer.Stem("proxy") && (at == 0 || sentence.Stems[at - 1] is not ("by" or "or")))
            .Any();

    // Its sentence may also say when nominations close. That is the shorter period.
    private static bool IsForInvitingNominations(StatedLeadTime period) =>
        period.Source.OnCounting.Contains(MeetingPhrase.InvitesNominations)
        && StatedLeadTime.In(period.Source).MaxBy(one => one.Least.Days.Least)?.Place == period.Place;

    private static bool IsForSendingBallots(StatedLeadTime period) =>
        period.Source.OnCounting.Contains(MeetingPhrase.SendsBallots)
        && !period.IsHandedIn
        && !period.Source.Subjects.Contains(Subject.Notice);
}
