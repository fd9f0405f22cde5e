namespace Apparat.Sentences;

/// <summary>Puts the figures on one body together: how long its seats are held, how often, and how many come up at a time.</summary>
/// <param name="body">Its id.</param>
/// <param name="figures">All that the text says of it.</param>
/// <param name="isPerson">Whether it is an office, whose one seat cannot be staggered.</param>
/// <param name="size">Its seats, if a sentence counts them.</param>
/// <param name="cite">Gives the citation of a sentence.</param>
internal sealed class TenureReader(string body, List<TenureFigure> figures, bool isPerson, int? size, Func<LinkSentence, Excerpt> cite)
{
    private TenureFigure? Length => First(TenureKind.Term);

    /// <summary>The sentence that says how many come up at a time. A number that somebody chooses is that only if terms last longer.</summary>
    public TenureFigure? Turn =>
        isPerson
            ? null
            : Of(TenureKind.Interval)
                .OrderBy(one => one.IsTurnChosen)
                .FirstOrDefault(one =>
                    one.Turn is { } turn && (turn.IsShare || !(turn.Number >= size)) && (!one.IsTurnChosen || IsShorterThanTerm(one))
                );

    /// <summary>The terms of the seats of each chooser, where these differ.</summary>
    public Dictionary<string, int> TermsByChooser =>
        figures
            .Where(one => one is { Chooser: not null, Kind: TenureKind.Term or TenureKind.Interval or TenureKind.Occasion } && one != Turn)
            .OrderBy(one => one.Kind)
            .DistinctBy(one => one.Chooser)
            .ToDictionary(one => one.Chooser!, one => one.Value)
            is var terms
        && terms.Values.Distinct().Count() > 1
        && Of(TenureKind.Term).All(one => one.Chooser is not null)
            ? terms
            : [];

    /// <summary>All seats of somebody who chooses this many in each round: nine for "three each year for three years". Null if they do not.</summary>
    public int? SeatsOverATerm(string chooser, int chosen) =>
        Of(TenureKind.Interval)
            .FirstOrDefault(one => one.IsTurnChosen && one.Turn == new Quantity(chosen) && (one.Chooser ?? chooser) == chooser)
            is { } round
        && Of(TenureKind.Term).FirstOrDefault(one => (one.Chooser ?? chooser) == chooser) is { } term
        && chosen * (term.Value / round.Value) is var seats
        && seats > chosen
        && !(seats > size)
            ? seats
            : null;

    /// <summary>Each row is sure, unless the text says two things, or leaves open how terms are staggered.</summary>
    public IEnumerable<Row> Rows() => new[] { Term(), Rounds(), Limit() }.OfType<Row>();

    private IEnumerable<TenureFigure> Of(TenureKind kind) => figures.Where(figure => figure.Kind == kind);

    private TenureFigure? First(TenureKind kind) => Of(kind).FirstOrDefault();

    private bool IsShorterThanTerm(TenureFigure interval) =>
        Of(TenureKind.Term)
            .Any(term =>
                term.Value > interval.Value && (term.Chooser is null || interval.Chooser is null || term.Chooser == interval.Chooser)
            );

    private Row? Term()
    {
        if (First(TenureKind.Life) is { } life)
            return From(life, new TermRow(body, null) { IsForLife = true }, isSure: Length is null);
        var stated = Length
            ?? (
                Turn is null
                    ? First(TenureKind.Interval) ?? (First(TenureKind.Staggered) is null ? First(TenureKind.Occasion) : null)
                    : null
            );
        return stated is null
            ? null
            : From(
                stated,
                new TermRow(body, stated.Value),
                isSure: Of(stated.Kind).All(one => one.Value == stated.Value || one.Chooser != stated.Chooser)
            );
    }

    private Row? Rounds()
    {
        if (Turn is { } turn)
            return From(
                turn,
                new RetirementRow(body, turn.Turn!.Value) { Every = YearsIn(turn) },
                isSure: turn.Value % NoticeLength.MonthsInAYear == 0
            );
        if (First(TenureKind.Together) is { } together && !isPerson)
            return From(together, new GapRow(new(body, RuleIds.Retire)), isSure: true);

        // Seats are filled more often than a term ends, but nobody says how many.
        var sign = Of(TenureKind.Interval).FirstOrDefault(one => one.Turn is null && IsShorterThanTerm(one)) ?? First(TenureKind.Staggered);
        var every = sign is { Kind: TenureKind.Interval } ? YearsIn(sign) : 1;
        return !isPerson && sign is not null && Length is { } term && YearsIn(term) / every is > 1 and var rounds
            ? From(
                sign,
                new RetirementRow(body, new(1, rounds)) { Every = every },
                isSure: rounds == size || (sign.Kind == TenureKind.Staggered && IsOnlyEvenWay(rounds))
            )
            : null;
    }

    // Longer terms may also come up every second year.
    private bool IsOnlyEvenWay(int rounds) => rounds <= 3 && size % rounds == 0;

    private Row? Limit() =>
        First(TenureKind.MostTerms) is { } terms
            ? From(
                terms,
                new TermLimitRow(body, IsLimited: true, terms.Value),
                isSure: Of(TenureKind.MostTerms).All(one => one.Value == terms.Value)
            )
        : First(TenureKind.MostMonths) is { } months
            ? From(months, new TermLimitRow(body, IsLimited: true) { Months = months.Value }, isSure: true)
        : null;

    private static int YearsIn(TenureFigure figure) => Math.Max(1, figure.Value / NoticeLength.MonthsInAYear);

    private Row From(TenureFigure figure, Row row, bool isSure) =>
        row with
        {
            Sources = [cite(figure.Sentence)],
            Certainty = isSure ? Certainty.Sure : Certainty.PleaseCheck,
        };
}
