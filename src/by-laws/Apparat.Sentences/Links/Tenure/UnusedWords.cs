namespace Apparat.Sentences;

/// <summary>What is left of a sentence once its terms and votes are read. A year is named only if nothing that is left could change it.</summary>
/// <param name="Used">The words that were read.</param>
/// <param name="Figures">What was made of them.</param>
/// <param name="IsOnSeats">Whether it speaks of filling or holding seats.</param>
internal sealed record UnusedWords(LinkSentence Sentence, HashSet<Token> Used, List<TenureFigure> Figures, bool IsOnSeats)
{
    private Token[] Tokens => ParsedText.Of(Sentence.Text).Tokens;

    /// <param name="rows">All that the readers have found.</param>
    /// <param name="cited">How those cite the sentence.</param>
    public bool MayMatter(List<Row> rows, Excerpt cited) =>
        MayDismiss(rows, cited)
        || ((IsOnSeats || IsOnOffice) && !IsRecall && Tokens.Any(word => !Used.Contains(word) && MayMatter(word, rows)));

    // The votes by which the members remove somebody fill no seat.
    private bool IsRecall => Sentence.Statements is [{ Act: VerbMeaning.Remove } only] && only.Actors.Any(body => body.IsElectorate);

    private bool IsOnOffice =>
        Sentence.Mentions.Any(one => one.Body is { IsPerson: true } || one.Pronoun is "he" or "she" or "him" or "her")
        && (Tokens.Has(WordLists.Voting) || Tokens.Has(WordLists.Repeating) || Tokens.Has("win", "need"))
        && !Tokens.Has(WordLists.OtherVotes);

    private static IEnumerable<int?> NumbersIn(Row row) =>
        row switch
        {
            SizeRow size => [size.Least, size.Most, size.Most - 1],
            SeatRow seats => [seats.Sum, .. seats.Groups.Select(group => group.PerBranch?.Seats ?? group.Seats)],
            FreeRow power => [power.MostSeats],
            RetirementRow rounds => [rounds.Yearly.Number],
            BodyRow or NameRow or TermRow or TermLimitRow or OwnSeatRow or MethodRow or LeadRow => [],
            RuleRow or WaitRow or IntervalRow or ProxyRow or DeliveryRow or MonthRow => [],
            PowerRow or DecidersRow or ScopeRow or OccasionRow or RepeatRow or WithinRow or ConsentRow or EntrenchmentRow => [],
            OutsideRow or ElectorateRow or FirstPeriodRow or HandoverRow or VerdictRow or UnreadRow or GapRow or Doubt => [],
        };

    private bool MayDismiss(List<Row> rows, Excerpt cited) =>
        Sentence.Has(Sign.AtWill)
        && (
            Sentence.Words.Has("serve", "sit", "hold")
            || Sentence.Statements.Exists(one => one is { Act: VerbMeaning.Remove or VerbMeaning.Replace, IsDenied: false })
        )
        && !rows.Exists(row => row is PowerRow { IsSure: true } && row.Sources.Contains(cited));

    // A simple majority is what holds anyway, and so are terms without a limit.
    private bool MayMatter(Token word, List<Row> rows) =>
        word.Symbol switch
        {
            Token.Length => TenureFinder.IsInYears(word) && !Sentence.Words.Has("age", "old", "aged"),
            Token.Number => word.Value > 1
                && !Tokens.Has("quorum")
                && !IsNumberOfClasses(word)
                && !rows.SelectMany(NumbersIn).Contains(word.Value),
            Token.Share or "unanimous" or "unanimously" => true,
            "stagger" or "staggered" or "staggering" or "rotate" or "rotation" => !HasRounds,
            "year" or "annually" or "yearly" => Tokens.Has(Token.Number) && !Sentence.Words.Has("meet", "meeting", "time"),
            "majority" => word.Has("supermajority", "super", "qualified"),
            "class" or "cohort" => word.IsPlural && !HasRounds,
            "twice" or "consecutive" or "successive" or "limit" or "limited" or "row" => !Tokens.Has("no", "not", "any", "without")
                && !Figures.Exists(figure => figure.Kind is TenureKind.MostTerms or TenureKind.MostMonths),
            _ => false,
        };

    private bool HasRounds => Figures.Exists(figure => figure.Turn is not null);

    private bool IsNumberOfClasses(Token number) =>
        HasRounds && Tokens.At(Array.IndexOf(Tokens, number) + 1) is "class" or "cohort" or "group";
}
