namespace Apparat.Game;

/// <summary>Puts the dilemma of one player into words, with how they stand and the odds of each option.</summary>
internal sealed class NextRoundBuilder(GameProgress course, int chair, GameReplayer trials, CancellationToken cancel)
{
    private readonly GameSetup _setup = course.Setup;
    private readonly GameSnapshot _now = course.Now;

    public static NextRound Of(GameProgress course, GameReplayer trials, bool asksAlways, CancellationToken cancel)
    {
        var (setup, chairs) = (course.Setup, course.Chairs);
        var turns = chairs
            .Select(chair => new NextRoundBuilder(course, chair, trials, cancel).Turn(asksAlways))
            .OfType<PlayerTurn>()
            .Select(turn => turn with { IsLive = trials.IsWorthAsking(course, turn.Person, cancel) })
            .Where(turn => turn.IsLive || asksAlways)
            .ToArray();
        var settled =
            course.Now.Left is [var last] && course.First.Left.Length > 1
                ? $"Of the contenders, only {setup.Name(last)} is left {setup.InPrize}."
            : chairs.All(course.HasFallen) ? "You have fallen, and few ever come back."
            : null;
        var titles = turns.Select(turn => course.DilemmaOf(turn.Person)!.Title).Distinct().ToList();
        return new(
            turns,
            settled,
            Election(course),
            titles is [var shared] ? shared : null,
            IsBrief: setup.IsScripted && course.Rounds.Count == 0
        );
    }

    /// <summary>What a motion asks, in words that can follow "a motion".</summary>
    public static string Motion(GameSetup setup, Intervention deed) =>
        deed.Other.IsNone
            ? $"to {deed.Verb} {setup.Scenario.Charter[deed.Body!.Value].NameInText}"
            : $"to {deed.Verb} {setup.Scenario[deed.Other].Name}{(deed.Body is { } body ? $" {setup.From(body)}" : "")}";

    private static string? Election(GameProgress course)
    {
        var (setup, from) = (course.Setup, course.Run.Today);
        if (setup.Decisive.Term.Until is not { } electors)
            return null;
        var days = setup.Scenario.Charter[electors].Meets.Days(setup.Scenario.Calendar.From, setup.Scenario.Calendar.Until);
        return days.Where(day => day >= from && day <= setup.LastDayOf(course.Rounds.Count))
            .Select(day => $"Election due: a new {setup.Decisive.Name} in {DateText.MonthOf(day)}.")
            .FirstOrDefault();
    }

    private PlayerTurn? Turn(bool showsAll)
    {
        if (course.DilemmaOf(chair) is not { } dilemma)
            return null;
        var (votes, enemies) = (_now[_setup.Decisive], _now.Against(chair));
        var against = enemies.Sum(enemy => votes[enemy]);
        var firm = votes[chair] == 0 || _setup.IsScripted ? "" : $", {_now.Firm(_setup.Decisive)[chair]} of them firm";
        var danger =
            enemies.Length == 0 ? "" : $" {_setup.Names(enemies)} {(enemies.Length == 1 ? "is" : "are")} against you, with {against}.";
        var majority =
            _now.MajorityIn(_setup.Decisive) is { } ruler && ruler != chair
                ? $" {_setup.Name(ruler)} has a majority{(!_setup.IsScripted && 2 * _now.Firm(_setup.Decisive)[ruler] < votes[ruler] ? ", but most of it is soft" : "")}."
                : "";
        var warning = _now.MajorityIn(_setup.Decisive) == chair ? "" : LosingSideOffence.Warning(_setup, _now.People[chair]);
        return new(
            chair,
            $"You have {votes[chair]} of the {votes.Sum()} votes in {_setup.Decisive.NameInText}{firm}.{danger}{majority}{Proxy()} {warning}".TrimEnd(),
            against > votes[chair] || (LosingSideOffence.Expose(_now.People[chair]) && _now.MajorityIn(_setup.Decisive) != chair)
                ? Tone.Bad
                : Tone.Plain,
            PlayerAim.Views(course, chair),
            new(dilemma.Text, dilemma.Question, [.. dilemma.Options.Where(option => showsAll || MakesSense(option)).Select(View)])
        );
    }

    // A hopeless move makes sense only as a stand against the person in power.
    private bool MakesSense(OpenOption option) =>
        !option.IsHopeless
        || (
            option.Crux!.Deed is { Kind: InterventionKind.Moves } motion
            && _setup.PlaceOf(motion.Other) is { } target
            && (_now.OfficeHolder == target || _now.Leads(target, _setup.Decisive))
        );

    // An office that no contender holds may still work for one.
    private string Proxy()
    {
        if (
            _setup.Office is not { } office
            || _now.OfficeHolder is not null
            || course.Run.View.Holders(office.Id) is not [{ IsNone: false } holder]
        )
            return "";
        var patron = course.Run.View.Patron(holder);
        return _setup.PlaceOf(patron) is { } person
            ? $" {Writing.Capital(office.NameInText)}, {RoundNewsWriter.Phrases(course).Name(holder)}, is a supporter of {(person == chair ? "yours" : _setup.Name(person))}."
            : "";
    }

    private PromptOption View(OpenOption option) =>
        new(
            option.Key,
            option.Kind,
            option.Label,
            option.Gain,
            option.Price,
            OddsOf(option),
            [.. option.Prospects.Select(p => p.Deed).Where(AsksPlayer).Select(Invite)]
        );

    private bool AsksPlayer(Intervention deed) => deed.Kind == InterventionKind.OffersAlliance && course.IsPlayer(deed.Other);

    private Odds? OddsOf(OpenOption option)
    {
        if (_setup.IsScripted)
            return OddsOfOffers(option) ?? OddsOnTheDay(option);
        if (option.Crux is not { Chance: { } chance } crux)
            return null;
        var also = option.Prospects.First(p => p.Deed.Kind == crux.Deed.Kind) == crux ? "" : ", whom you also ask,";
        return Say(
            chance,
            crux.Deed.Kind == InterventionKind.Moves
                ? $"a vote today {Motion(_setup, crux.Deed)} would pass"
                : $"{_setup.Scenario[crux.Deed.Other].Name}{also} says yes"
        );
    }

    private Odds? OddsOfOffers(OpenOption option) =>
        Array.FindAll(option.Prospects, offer => offer.Chance < 1) switch
        {
            [] => null,
            [var only] => Say(only.Chance!.Value, $"{_setup.Scenario[only.Deed.Other].Name} agrees"),
            [var first, ..] => Say(first.Chance!.Value, "they agree"),
        };

    // With several players, nobody can foresee the sides.
    private Odds? OddsOnTheDay(OpenOption option) =>
        course.Chairs.Length == 1 && trials.HardestMotion(course, option, cancel) is { } chance ? Say(chance, "you have the votes") : null;

    private static Odds Say(double chance, string what)
    {
        var odds =
            chance < DeedProspect.LeastHope ? "almost none"
            : chance >= 0.95 ? "almost certain"
            : $"{(int)((chance * 10) + 0.5)} in 10";
        return new(chance, $"Chance that {what}: {odds}.");
    }

    private OfferToOtherPlayer Invite(Intervention offer)
    {
        PromptOption[] answers =
        [
            new(PlayerChoice.Accept, OptionKind.Ally, "Accept", "You vote together.", "It replaces your own choice.", null, []),
            new("", OptionKind.Wait, "Refuse", "You keep your own choice.", "You gain no ally.", null, []),
        ];
        var question =
            $"{_setup.Scenario[offer.Other].Name}, will you join {_setup.Name(chair)} against {_setup.Scenario[offer.Against].Name}?";
        return new(_setup.PlaceOf(offer.Other)!.Value, new("", question, answers));
    }
}
