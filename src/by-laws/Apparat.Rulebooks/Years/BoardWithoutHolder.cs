namespace Apparat.Rulebooks;

/// <summary>Says who can keep or change a governing body in which no office decides any seat.</summary>
internal sealed class BoardWithoutHolder(Tiers tiers, Chain chain)
{
    private readonly LinkWording _words = new(chain.Book);
    private readonly Tier _board = tiers[BodyIds.Board];

    private int Majority => _board.Body.Majority;

    private string Board => _words.The(BodyIds.Board);

    private bool IsOffice => _board.Body.Size == 1;

    private string Voters => chain.Ends == ChainEnd.Members ? chain.Proof!.Start[0] : BodyIds.Members;

    public YearCount Tell(bool isGuessed)
    {
        var replay = new SeatReplay(tiers, Voters, BodyIds.Board);
        var figures = new YearFigures(tiers, replay, office: null);
        var cooptedSeats = _board.Body.Classes.Where(seats => seats.Chooser == BodyIds.Board).Sum(seats => seats.Seats);
        var byVoters = chain.Ends == ChainEnd.Members ? ByVoters(replay, figures) : null;
        var headline =
            chain.MainLine.Find(link => link.Kind == LinkKind.Admits) is { } admission ? ChoosesVoters(admission)
            : chain.Ends == ChainEnd.Circle ? ElectsItself(cooptedSeats)
            : cooptedSeats is > 0 && cooptedSeats < Majority && !_board.IsSizeAssumed ? Coopts(cooptedSeats)
            : byVoters ?? NoSide();
        return new(null, Majority, figures.TiersFor(1, _ => [0]), Writing.Capital(isGuessed ? $"probably {headline}" : headline))
        {
            Notes =
            [
                .. new[] { byVoters, byVoters is null ? null : OnAdmission(), byVoters is null ? null : OnOffice() }
                    .OfType<string>()
                    .Except([headline])
                    .Select(Writing.Capital),
            ],
            Basis = figures.Basis,
            // Only the voters wait for terms, and no sentence here names a missing figure.
            Assumed = byVoters is null
                ? []
                : [.. figures.Assumed.Except(figures.All.Where(one => one.IsMissing).Select(one => one.Assumption!))],
            Figures = figures.All,
            Request = byVoters is not null && figures.LacksPace ? figures.Request : "",
        };
    }

    private string NoSide() =>
        IsOffice ? $"No one side chooses {Board}."
        : _board.IsSizeAssumed ? $"No one side fills a majority of {Board}."
        : $"No one side fills a majority of {Board}. That takes {Majority:N0} of {_board.Body.Size:N0}.";

    private string ChoosesVoters(Link admission) =>
        $"{_words.Does(admission.From, "decide")} who may join the voters who elect {Board}, and can expel them.";

    private string ElectsItself(int cooptedSeats)
    {
        var between = chain.MainLine.Select(link => link.From).Except([BodyIds.Board]).Select(_words.The).ToList();
        var any = _board.IsSizeAssumed ? $"any majority of {Board}" : _words.Counted($"any {NumberWords.Of(Majority)}", BodyIds.Board);
        return $"{(IsOffice ? Board : $"{any} who stick together")} can keep control{(between is [] ? "" : $", through {Writing.List(between)}")}."
            + (cooptedSeats == _board.Body.Size ? " Nobody else votes." : "");
    }

    private string Coopts(int seats) =>
        $"with {NumberWords.Of(seats)} loyal {(seats == 1 ? "appointee" : "appointees")}, the leaders of {Board} need {NumberWords.Of(Majority - seats)} of the other {NumberWords.Of(_board.Body.Size - seats)} seats.";

    private string ByVoters(SeatReplay replay, YearFigures figures)
    {
        var own = replay.OwnIn(BodyIds.Board);
        var claim = $"{_words.The(Voters)} can replace {(IsOffice ? Board : $"a majority of {Board}")}";
        return figures.LacksPace ? $"{claim}."
            : figures.IsInDoubt || own[^1] < Majority || replay.Entered.SkipLast(1).Any(tier => tier.IsSizeAssumed)
                ? $"{claim}. Apparat is not sure enough of the rules to say how soon."
            : $"{claim} {YearWording.By(own.FindIndex(seats => seats >= Majority), hasTiers: replay.Entered.Count > 1)}.";
    }

    private string? OnOffice() =>
        chain
            .Book.Rows.OfType<SeatRow>()
            .FirstOrDefault(row => chain.Book.IsPerson(row.Body) && row is { IsSure: true, Groups: [{ By.Id: BodyIds.Board }] })
            is { } office
        && !chain.Book.Rows.OfType<SeatRow>().Any(row => row.Choosers.Any(by => by.Id == office.Body))
            ? $"Apparat found no seat that {_words.Does(office.Body, "fill")}, so {_words.The(office.Body)} needs allies in every election."
            : null;

    private string? OnAdmission() =>
        chain.Book.Powers(RuleIds.Admit).ToList() is [{ Key.Body: BodyIds.Board, IsSure: true }]
            ? $"But {_words.Does(BodyIds.Board, "decide")} who may join those voters."
            : null;
}
