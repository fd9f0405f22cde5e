namespace Apparat.Readers;

/// <summary>What the clause of a decision asks for and no row says. Apparat does not know what it means, so it quotes the few words.</summary>
internal sealed class UnexplainedWordsReader(
    DecisionSentences vote,
    DecisionDeadlineReader deadlines,
    List<ClauseDemand> known,
    RuleRow? request
)
{
    private const int MostOfAKind = 2;

    private readonly List<RuleSentence> _sentences =
    [
        .. vote
            .Core.Where(p =>
                vote.IsBeside(p)
                && !vote.IsOnOtherDecision(p)
                && (vote.Power.Contains(p) || vote.Rules.Duties[p][Duty.Appeal] < DutyReader.Likely)
            )
            .OrderBy(p => !vote.Power.Contains(p)),
    ];

    private List<RuleRow> Counted =>
        field ??= vote.IsOfThirdBody
            ? []
            :
            [
                .. new[]
                {
                    request,
                    vote.Quorum,
                    vote.Majority is { Sources: [_, ..] } own ? own : vote.Meeting.Find(RuleIds.Ordinary),
                }.OfType<RuleRow>(),
            ];

    private IEnumerable<RuleRow> Dated =>
        deadlines.All.Select(due => due.Row).Concat(known.Select(demand => demand.Period).OfType<RuleRow>());

    /// <summary>A further vote or majority comes before a further period, in case there is no room for both.</summary>
    public IEnumerable<ClauseDemand> Find()
    {
        var periods = FindPeriods().Concat(FindWaits()).DistinctBy(demand => demand.Sources[0]).Take(MostOfAKind).ToList();
        return _sentences
            .Where(_ => vote.Scope != ProcedureScope.Call)
            .SelectMany(p => FindHurdles(p, [.. known, .. periods]).Take(1))
            .Where(demand =>
                !vote.IsOfThirdBody || !demand.Text.Contains(Quote(vote.Power[0], StepPhrase.Decides), StringComparison.Ordinal)
            )
            .DistinctBy(demand => demand.Text)
            .Take(MostOfAKind)
            .Concat(periods);
    }

    /// <summary>The words around the first of some entries of <c>steps.txt</c>, or the start of the sentence.</summary>
    public static string Quote(RuleSentence sentence, params StepPhrase[] entries) =>
        sentence.Sentence.Parsed.QuoteAround(FindEntries(sentence, entries).FirstOrDefault());

    private static IEnumerable<int> FindEntries(RuleSentence sentence, params StepPhrase[] entries) =>
        entries.Select(entry => PhraseList.Steps.StartOf(entry, sentence.Sentence.Parsed.Stems)).OfType<int>();

    private static int PlaceOf(Token figure, RuleSentence sentence) => sentence.Sentence.Parsed.StemsBetween(null, figure).Length;

    private static bool IsSaid(string words, List<ClauseDemand> said) =>
        said.Exists(demand => (demand.Text + demand.Ending).Contains(words, StringComparison.Ordinal));

    private static ClauseDemand[] Say(string opening, RuleSentence sentence, int place, List<ClauseDemand> said) =>
        sentence.Sentence.Parsed.QuoteAround(place) is var words && !IsSaid(words, said)
            ? [new(StepTiming.Besides, $"{opening}: {words}.", sentence.Excerpt)]
            : [];

    private IEnumerable<ClauseDemand> FindPeriods() =>
        from period in vote.Rules.Periods
        let odds = vote.Rules.Duties[period.Source]
        where Math.Max(odds[Duty.Voting], odds[Duty.After]) < DutyReader.Likely && !deadlines.IsSettled(period.Least)
        where !period.Source.Subjects.Contains(Subject.Resign)
        where _sentences.Contains(period.Source) && !Dated.Any(row => row.Times[0].Least == period.Least)
        let words = period.Source.Sentence.Parsed.QuoteAround(PlaceOf(period.Source.Words.Tokens[period.Place!.Value], period.Source))
        where !IsSaid(words, known)
        select new ClauseDemand(StepTiming.Ahead, "Do this", period.Source.Excerpt)
        {
            Period = vote.RowOf(period, !period.IsHandedIn),
            Ending = $": {words}.",
        };

    // "Ten days after the notice, to answer" does not run back from the meeting, so it gets no date.
    private IEnumerable<ClauseDemand> FindWaits() =>
        from sentence in _sentences
        where vote.IsOusting
        from token in sentence.Sentence.Parsed.Tokens
        where
            token.Period is { } length
            && !deadlines.IsSettled(length)
            && !Dated.Any(row => row.Times[0].Least == length && row.Sources.Contains(sentence.Excerpt))
        where PhraseList.Subjects.NamesIn(sentence.Sentence.Parsed.StemsBetween(token, null), everyday: false).Contains(Subject.Notice)
        from demand in Say("Keep to this period", sentence, PlaceOf(token, sentence), known)
        select demand with
        {
            Due = StepTiming.Ahead,
            Wait = token.Period,
        };

    private IEnumerable<ClauseDemand> FindHurdles(RuleSentence sentence, List<ClauseDemand> said)
    {
        const string Opening = "The clause also says";
        var figures =
            from figure in RequiredCountReader.In(sentence.Sentence.Parsed.Tokens)
            where !Counted.Exists(row => States(row, figure.Count!, sentence)) && CountsPeople(figure, sentence)
            from demand in Say(Opening, sentence, PlaceOf(figure, sentence), said)
            select demand with
            {
                Figure = figure.Count,
            };
        return figures.Concat(
            FindEntries(sentence, vote.Power.Contains(sentence) ? [StepPhrase.FurtherTest] : [])
                .SelectMany(place => Say(Opening, sentence, place, said))
        );
    }

    private static bool States(RuleRow row, RequiredCount count, RuleSentence sentence) =>
        row.States(count)
        && (
            row.Sources.Contains(sentence.Excerpt)
            || row.Readings.All(reading => reading.Tests.Any(test => test.Base == (count.Base ?? test.Base)))
        );

    // A plain majority in another sentence is mostly that for other business.
    private bool CountsPeople(Token figure, RuleSentence sentence) =>
        figure.Count!.Amount.IsShare
            ? figure.Symbol != "majority" || vote.Power.Contains(sentence)
            : figure.Value > 1 && PhraseList.Steps.NamesIn(sentence.Sentence.Parsed.StemsAround(figure)).Contains(StepPhrase.HeadCount);
}
