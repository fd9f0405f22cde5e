namespace Apparat.Rulebooks;

/// <summary>The sizes, terms and majorities behind a count of years, each as it was read, guessed or assumed.</summary>
/// <param name="tiers">The bodies.</param>
/// <param name="replay">The seats that were counted.</param>
/// <param name="office">Whose they are; null without a holder.</param>
internal sealed class YearFigures(Tiers tiers, SeatReplay replay, OfficeCount? office)
{
    private readonly LinkWording _words = new(tiers.Book);

    public ImmutableArray<YearFigure> All => field.IsDefault ? field = [.. replay.Entered.SelectMany(OfTier), .. OfOffice()] : field;

    /// <summary>Whether the rules give no term, or one for life, to some seats that had to be waited for.</summary>
    public bool LacksPace => Awaited.Any(block => !block.Schedule.HasPace);

    /// <summary>Whether it is known why: those seats are held for life. Otherwise Apparat may have missed a term.</summary>
    public bool WaitsForLife => Awaited.Any(block => block.Schedule.IsForLife);

    /// <summary>Whether the years turn on a figure that Apparat only guesses, or on a size that it assumes.</summary>
    public bool IsInDoubt =>
        Awaited.Any(HasGuessedPace)
        || RowsOnOffice.Any(IsGuess)
        || replay.Entered.Exists(TurnsOnSize)
        || replay.Blocks.Any(block => block.Won > 0 && (IsVague(block) || IsWonByGuess(block) || HasUnreadWords(block)))
        || TurnsOnMonths;

    /// <summary>The figures that were read, body by body.</summary>
    public string Basis =>
        string.Join(
            ' ',
            All.Where(figure => !figure.IsAssumed && figure.Text.Length > 0)
                .GroupBy(figure => figure.Body)
                .Select(own => $"{own.Key}: {string.Join(", ", own.Select(InBasis))}{Citations.Of(own.SelectMany(one => one.Sources))}.")
        );

    /// <summary>Asks for the sizes and terms that are missing; empty if none is.</summary>
    public string Request
    {
        get
        {
            var missing =
                from tier in replay.Entered
                group _words.The(tier.Id) by MissingOf(tier) into bodies
                where bodies.Key is not null
                select $"{bodies.Key} of {Writing.List(bodies)}";
            return missing.Any() ? $"To count the years, Apparat needs {string.Join(", and ", missing)}." : "";
        }
    }

    /// <summary>Whether it depends on a missing size how many seats the holder decides.</summary>
    public bool TurnsOnMissingSize => replay.Entered.Exists(tier => tier.IsSizeAssumed && TurnsOnSize(tier));

    public IEnumerable<string> Assumed => All.Select(figure => figure.Assumption).OfType<string>().Concat(OnOpenSeats()).Distinct();

    private IEnumerable<SeatBlock> Awaited => replay.Blocks.Where(block => block.WaitsForTerms);

    private bool IsPlainMajority => office!.VotesToCarry == office.Deciders.Body.Majority;

    // The holder's own term matters only where terms are limited.
    private Row?[] RowsOnOffice =>
        [
            office?.Vote?.Rows.Majority is { } majority && !IsPlainMajority ? majority : null,
            office?.TermLimit,
            office?.TermLimit is null ? null : office.Term,
            replay.OwnSeat,
        ];

    // Seats are counted at the end of each year. Where both their terms and the holder's time end within one, either may come first.
    private bool TurnsOnMonths =>
        office is { IsCutShort: true, MostMonths: { } most }
        && !IsWholeYears(most)
        && Awaited.Any(block => !IsWholeYears(block.Schedule.Months ?? 0));

    public ImmutableArray<YearTier> TiersFor(int years, Func<Tier, IEnumerable<int>> ownIn) =>
        [
            .. replay.Entered.Select(tier => new YearTier(_words.Name(tier.Id), tier.Body.Size, [.. ownIn(tier).Take(years)])
            {
                IsSizeAssumed = tier.IsSizeAssumed || IsGuess(SizeRowOf(tier)),
            }),
        ];

    public static string ConfirmOf(RuleKey key) => $"{key}=";

    // It is not enough that the rule is there: its very figure must be sure.
    private static bool IsGuess(Row? row) => row is { Trust: not Trust.Sure } or { Certainty: Certainty.PleaseCheck };

    private static bool IsWholeYears(int months) => months % NoticeLength.MonthsInAYear == 0;

    private static bool HasUnreadWords(SeatBlock block) => block.Schedule.Rows.Any(row => !row.Unweighed.IsEmpty);

    private static bool IsVague(SeatBlock block) =>
        block.Class.Group.Amount is SeatCountQualifier.Most or SeatCountQualifier.Few or SeatCountQualifier.Some;

    private static string InBasis(YearFigure figure) =>
        (figure.Chooser is null ? figure.Text : $"{figure.Text} if chosen by {figure.Chooser}")
        + (figure.IsConfirmed ? " (your answer)" : "");

    // Where one chooser fills all seats, at once or by a share, the years are the same at nearly any size.
    private bool TurnsOnSize(Tier tier) =>
        (tier.IsSizeAssumed || IsGuess(SizeRowOf(tier)))
        && (
            tier.Body.Classes is not [var all]
            || all.Seats < tier.Body.Size
            || tiers.Book.Find<RetirementRow>(tier.Id) is { Yearly.IsShare: false }
            || office?.Vote?.Tests.Any(test => !test.Amount.IsShare) == true
        );

    private bool HasGuessedPace(SeatBlock block) =>
        block.Schedule.Rows.Any(IsGuess) || (HasUnfitRounds(block) && !block.Schedule.Rows.Any(row => row.IsConfirmed));

    // "Nine directors serve three years, and two retire each year."
    private bool HasUnfitRounds(SeatBlock block) =>
        block is { Schedule.HasPace: true, Tier.Body.Classes: [_] }
        && tiers.Read.Find<RetirementRow>(block.Tier.Id) is { } stated
        && Rotation.RoundsFor(block.Number, stated.Yearly) != block.Rotation.Rounds.Length;

    // A power to dismiss, to nominate or to bar counts only if it can be used at will.
    private bool IsWonByGuess(SeatBlock block) =>
        (block.Dismissal ?? (block.WonBy?.Links[0] is { IsGate: true } gate ? gate.Rows[0] : null)) is { } power
        && !tiers.Read.Rows.Any(row =>
            row.Key.Body == power.Key.Body && row is FreeRow { IsSure: true, IsFree: true } or PowerRow { IsGiven: true }
        );

    private string? MissingOf(Tier tier)
    {
        var lacksTerm = Awaited.Any(block => block.Tier == tier && block.Schedule is { HasPace: false, IsForLife: false });
        return (tier.IsSizeAssumed, lacksTerm) switch
        {
            (true, true) => "the size and the term",
            (true, false) => "the size",
            (false, true) => "the term",
            _ => null,
        };
    }

    private SizeRow? SizeRowOf(Tier tier) => tiers.IsSizeGiven(tier.Id) ? null : tiers.Read.Find<SizeRow>(tier.Id);

    private IEnumerable<YearFigure> OfTier(Tier tier)
    {
        if (!tiers.Book.IsPerson(tier.Id))
            yield return SizeOf(tier);
        var blocks = replay.Blocks.Where(block => block.Tier == tier && !block.AreSitters).ToList();
        var main = blocks.MaxBy(block => (block.WaitsForTerms, block.Won > 0, block.Number));
        if (main?.Dismissal is PowerRow dismissal)
        {
            var free = new FreeRow(dismissal.Key.Body, dismissal.Way, IsFree: true);
            yield return Figure(tier.Id, free.Key, "Can be replaced at will", "yes", "at will", dismissal) with
            {
                IsTerm = true,
            };
            yield break;
        }

        foreach (var block in blocks.Where(block => block.Schedule.HasOwnTerm).DefaultIfEmpty(main).OfType<SeatBlock>())
            yield return TermOf(block);
        if (main is { Number: > 1, Schedule.IsForLife: false } && (main.Rotation.Years > 1 || !main.Schedule.HasPace))
            yield return RoundsOf(main);
    }

    private YearFigure SizeOf(Tier tier)
    {
        var (size, seats) = (tier.Body.Size, Writing.Count(tier.Body.Size, "seat"));
        var figure = Figure(tier.Id, new(tier.Id, "size"), "Number of seats", $"{size}", seats, SizeRowOf(tier)) with { IsSize = true };
        return tier.IsSizeAssumed ? AsMissing(figure, $"{Capital(tier.Id)} {Have(tier.Id)} {seats}.") : figure;
    }

    private YearFigure TermOf(SeatBlock block)
    {
        var (id, schedule) = (block.Tier.Id, block.Schedule);
        var length = schedule.IsForLife
            ? "life"
            : FactWording.Of(new TermRow(id, schedule.Months ?? block.Rotation.Years * NoticeLength.MonthsInAYear));
        var figure = Figure(id, new(id, RuleIds.Term), "Term", length, $"for {length}", schedule.Rows.FirstOrDefault()) with
        {
            IsTerm = true,
        };
        if (schedule.HasOwnTerm)
            return figure with { Chooser = _words.Name(block.Class.Chooser), Confirm = OtherSeatsBefore(block) };
        if (schedule.IsForLife)
            return figure with { Assumption = $"Seats for life {Among(id)} all come up within {Rotation.YearsOfLife} years." };
        return schedule.HasPace
            ? figure
            : AsMissing(figure, $"Terms {Among(id)} last {length}{(block.Number > 1 ? ", and a third of them end each year" : "")}.");
    }

    // A term for some seats is part of the row on all seats. Those come last, so that the term ends the row.
    private string OtherSeatsBefore(SeatBlock block)
    {
        var (row, own) = (tiers.Book.SeatsOf(block.Tier.Id)!, block.Class.Group);
        return $"{row.Key}={FactWording.Of(row with { Groups = [.. row.Groups.Remove(own), own with { Months = null }] })}, for ";
    }

    private YearFigure RoundsOf(SeatBlock block)
    {
        var (id, rotation) = (block.Tier.Id, block.Rotation);
        var (key, title) = (new RuleKey(id, RuleIds.Retire), "Seats that come up together");
        if (rotation.Rounds is [_])
        {
            var said = tiers.Read.Rows.FirstOrDefault(row => row.Key == key);
            var together = Figure(id, key, title, "all together", "all together", said);
            return said is null ? AsAssumed(together, $"All terms {Among(id)} end together.") : together;
        }

        var isEven = rotation.Rounds.Distinct().Count() == 1 && block.Tier.Body.Classes is [_];
        var each = isEven ? $"{rotation.Rounds[0]}" : NumberWords.Share(1, rotation.Rounds.Length);
        var words = $"{each} {(rotation.Every == 1 ? "each year" : $"every {rotation.Every} years")}";
        var stated = tiers.Read.Find<RetirementRow>(id);
        var figure = Figure(id, key, title, words, words, stated);

        return !block.Schedule.HasPace ? AsMissing(figure, null)
            : HasUnfitRounds(block) ? AsAssumed(figure, $"To fit the term, seats {Among(id)} come up evenly: {words}.")
            : figure;
    }

    private IEnumerable<YearFigure> OfOffice()
    {
        if (office is not { Holder: var id } || !tiers.Book.IsPerson(id))
            yield break;
        var term = office.Term is { Months: not null } or { IsForLife: true } ? FactWording.Of(office.Term) : "";
        yield return Figure(id, new(id, RuleIds.Term), $"Term of {_words.The(id)}", term, term is "" ? "" : $"for {term}", office.Term) with
        {
            IsTerm = true,
        };

        var limit = office.TermLimit is { Terms: not null } or { Months: not null } ? FactWording.Of(office.TermLimit) : "";
        var most = Figure(id, new(id, "limit"), "Limit on terms", limit, limit is "" ? "" : $"at most {limit}", office.TermLimit);
        yield return office is { TermLimit: not null, MostMonths: null }
            ? most with
            {
                Assumption = $"{Capital(id)} stays in office long enough. The rules limit the terms, but give no length.",
            }
            : most;

        if (office.Vote is { } vote)
            yield return VotesOf(vote.Rows.Majority);
        if (
            office.Deciders.Id == BodyIds.Board
            && office.Deciders.Body.Classes.All(seats => seats.Chooser != id || seats.Group.Verb != SeatGroup.VerbOfSitters)
        )
            yield return SeatOf(id);
    }

    private YearFigure VotesOf(RuleRow majority)
    {
        var deed = office!.Stake == Stake.Removal ? "remove" : "elect";
        var votes = office.Deciders.IsSizeAssumed ? majority.Words : Writing.Count(office.VotesToCarry, "vote");
        var isStated = majority.IsGiven || (!majority.Sources.IsEmpty && (majority.IsSure || !IsPlainMajority));
        var figure = Figure(
            office.Holder,
            new(office.Deciders.Id, office.Decision),
            $"Votes to {deed} {_words.The(office.Holder)}",
            isStated ? votes : "a majority of all seats",
            $"{(isStated ? votes : "a majority")} to {deed}",
            isStated ? majority : null
        );
        return isStated ? figure : AsAssumed(figure, null);
    }

    private YearFigure SeatOf(string holder)
    {
        var seat = tiers.Read.Find<OwnSeatRow>(holder);
        var text = seat?.Seat switch
        {
            HolderSeat.Elected => "holds an elected seat",
            HolderSeat.Any => "has a seat",
            _ => "",
        };
        var title = $"Has a seat {Among(BodyIds.Board)} (yes, no or elected)";
        return Figure(holder, new(holder, RuleIds.Sits), title, seat is null ? "no" : FactWording.Of(seat), text, seat);
    }

    private IEnumerable<string> OnOpenSeats()
    {
        foreach (var block in replay.Blocks.Where(block => block.Won > 0 && IsVague(block)))
            yield return $"{Writing.Capital(_words.Does(block.Class.Chooser, "fill"))} {Writing.Count(block.Class.Seats, "seat")} {Among(block.Tier.Id)}.";
        foreach (var tier in replay.Entered)
        {
            var open = tier.Body.Unexplained - (tier.Id == BodyIds.Board && replay.OwnSeat is { Seat: HolderSeat.Any } ? 1 : 0);
            if (office is not null && open > 0)
                yield return $"Others fill the {Writing.Count(open, "seat")} {Among(tier.Id)} for which Apparat found no chooser.";
        }
    }

    private YearFigure Figure(string body, RuleKey key, string title, string value, string text, Row? row) =>
        new(_words.Name(body), title, value, text, ConfirmOf(key))
        {
            Sources = row is { IsConfirmed: false } ? row.Sources : [],
            IsConfirmed = row is { IsConfirmed: true },
            IsAssumed = IsGuess(row) && text.Length > 0,
            Assumption =
                !IsGuess(row) || text.Length == 0 ? null
                : row!.Certainty != Certainty.PleaseCheck
                    ? $"The words that Apparat did not understand{Citations.Of(row.Unweighed)} change no term."
                : $"Apparat guesses “{text}” for {_words.The(body)}{Citations.Of(row.Sources)}.",
        };

    private static YearFigure AsAssumed(YearFigure figure, string? assumption) => figure with { IsAssumed = true, Assumption = assumption };

    private static YearFigure AsMissing(YearFigure figure, string? assumption) => AsAssumed(figure, assumption) with { IsMissing = true };

    private string Capital(string body) => Writing.Capital(_words.The(body));

    private string Have(string body) => _words.IsPlural(body) ? "have" : "has";

    private string Among(string body) => tiers.Book.IsPerson(body) ? $"of {_words.The(body)}" : _words.Among(body);
}
