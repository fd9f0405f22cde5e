namespace Apparat.Game;

/// <summary>Answers "Why did I lose?" from what happened in this game, as things stood when the player fell or the game ended.</summary>
internal sealed class OutcomeExplainer
{
    private readonly GameProgress _course;
    private readonly GameSetup _setup;
    private readonly TraceEntryWording _phrases;
    private readonly int _chair;
    private readonly GameSnapshot _then;
    private readonly GameSnapshot? _beforeFall;
    private readonly List<TraceEntry> _soFar;
    private readonly int _rival;
    private readonly PersonId _remover;

    public OutcomeExplainer(GameProgress course, int chair)
    {
        (_course, _setup, _phrases, _chair) = (course, course.Setup, RoundNewsWriter.Phrases(course), chair);
        var positions = course.Positions;
        var last = Array.FindLastIndex(positions, p => p.People[chair].IsLeft);
        (_beforeFall, _then) = last < 0 || IsLeft || course.IsCutShort ? (null, course.Now) : (positions[last], positions[last + 1]);
        _soFar = course.Between(course.First, _then);
        _remover = _beforeFall is null
            ? PersonId.None
            : ContenderDownfall.In(course, [_beforeFall, _then], chair).First().Vote?.By ?? PersonId.None;
        // A player is compared with the contender who removed them. Else one who leads is compared with an opponent, and any other with the one who leads.
        var (votes, others) = (_then[_setup.Decisive], _setup.People.Where(p => p != chair).ToList());
        var leads = others.TrueForAll(p => votes[p] < votes[chair]);
        _rival = others.MaxBy(p => (_setup.Id(p) == _remover, leads && HasOpposed(p), leads ? MostVotes(p) : votes[p]));
    }

    private bool IsLeft => _course.Now.People[_chair].IsLeft;

    private bool IsCircle => _setup.Circle[^1].Does is not null;

    private string When => $"{(_beforeFall is null ? "At the end" : "Just after you fell")}, in {DateText.MonthOf(_then.Day)}";

    private string Question =>
        _course.IsCutShort ? "How did it happen?"
        : IsLeft ? "Why am I still here?"
        : _beforeFall is null ? "What became of me?"
        : "Why did I lose?";

    public WhyView View() =>
        new(
            _chair,
            PlayerAim.Views(_course, _chair),
            Question,
            _course.IsCutShort ? [Cause(), Circle()] : [$"{Cause()}{Recantation()}", Numbers(), Circle()],
            [.. _setup.Circle.Select(Station)],
            DrawRing(),
            Tip()
        );

    public static PowerCircleView? JustClosed(GameProgress course)
    {
        var setup = course.Setup;
        var first = course
            .Rounds.Select(round => round.End)
            .FirstOrDefault(end => end.OfficeHolder is { } holder && end.MajorityIn(setup.Decisive) == holder);
        if (first != course.Now || new OutcomeExplainer(course, course.Chairs[0]) is not { IsCircle: true, _beforeFall: null } why)
            return null;
        return new(
            $"{setup.Name(first.OfficeHolder!.Value)} has a majority in {setup.Decisive.NameInText}. This is how the office helps.",
            why.DrawRing()
        );
    }

    private string Cause()
    {
        if (_course.IsCutShort)
            return Overthrow(_setup.FirstHolder!.Value);
        if (IsLeft)
            return Survival();
        var falls = ContenderDownfall
            .In(_course, _course.Positions, _chair)
            .Where(fall => _beforeFall is null || fall.After.Day >= _then.Day);
        var told = falls.Select((fall, i) => Told(fall, withReason: i == 0 && !_setup.IsScripted));
        return string.Join(' ', _beforeFall is null ? told.Prepend(PassedOver()) : told);
    }

    private string Recantation()
    {
        if (!_course.ChoicesOf(_chair).SelectMany(choice => choice.Deeds).Any(deed => deed.Kind == InterventionKind.Recants))
            return "";
        var months = _course.Positions.Zip(_course.Positions.Skip(1));
        var back = months.LastOrDefault(month => !IsMember(month.First) && IsMember(month.Second)).Second;
        return back is null
            ? " You recanted, but were not taken back."
            : $" You recanted, and were taken back in {DateText.MonthOf(back.Day)}.";

        bool IsMember(GameSnapshot position) => position.People[_chair].Standing == Standing.Member;
    }

    private string Overthrow(int holder)
    {
        var (votes, name) = (_then[_setup.Decisive], _setup.Name(holder));
        var side = $"On the day, {name}'s own side had {votes[holder]} of the {votes.Sum()} seats.";
        if (_soFar.FindAll(e => ContenderDownfall.IsAttack(e, _setup.Id(holder))) is not [.., { Value: > 0 } vote])
            return side;
        var own = _then.Members[_setup.Decisive.Id].Where(member => member.Of == holder).Select(member => member.Person);
        var deserters = vote.Roll!.Lines.Where(line => line.Yes > 0).IntersectBy(own, line => line.Voter).Count();
        var desertion = deserters > 0 ? $" Of those, {deserters} deserted." : "";
        var cause = vote.Yes - deserters < vote.Needed ? "That decided it." : $"{name} still needed allies, and had too few.";
        return $"{_phrases.Line(vote).Text} {side}{desertion} {cause}";
    }

    private string Told(ContenderDownfall fall, bool withReason)
    {
        var (when, player) = (DateText.MonthOf(fall.After.Day), fall.After.People[_chair]);
        if (fall.Vote is { } vote)
            return $"{when}. {_phrases.Line(vote).Text}{(withReason && !TraceEntryWording.IsResignation(vote) ? $" {LosingSideOffence.Behind(_setup, fall, _chair)}" : "")}";
        return $"{when}. {(player.Standing == Standing.Member ? "You lose your seat without a motion against you" : $"You are {player.Status}")}.";
    }

    private string PassedOver()
    {
        var chosen = _soFar.FindAll(e => e.Kind == TraceKind.Placed && _setup.Whole(e.Organ) == _setup.Prize.Id);
        if (chosen.Count == 0)
            return "No seat at the top was filled while you played.";
        if (_setup.IsScripted)
            return $"You were never chosen for a seat {_setup.InPrize}.";
        var owed = chosen.Count(e => e.By == _setup.Id(_rival));
        return $"You were never chosen for a seat at the top. {Writing.Count(chosen.Count, "seat")} came free, and {_setup.Name(_rival)}'s supporters decided who got {owed}.";
    }

    private string Survival()
    {
        var rival = _setup.Name(_rival);
        var failed = _soFar.Count(e => IsAttack(e) && e.Value <= 0 && !TraceEntryWording.IsResignation(e));
        var tries = failed == 0 ? "" : $" {Writing.Count(failed, "motion")} against you failed.";
        if (_then.MajorityIn(_setup.Decisive) != _rival)
            return $"{(_then.MajorityIn(_setup.Decisive) == _chair ? "The majority is yours." : "No rival has a majority without help.")}{tries}";
        var loyal = RoundsBacking(_rival);
        var conduct = loyal > 1 ? $"You supported {rival} in {loyal} of {_course.Rounds.Count} rounds." : $"{rival} has the majority.";
        return $"{conduct}{tries} The game ends here, but you are not safe.";
    }

    private string Numbers()
    {
        var (votes, rival) = (_then[_setup.Decisive], _setup.Name(_rival));
        var who = Opponent();
        var (theirs, own) = (_course.SeatsGiven(_rival, _soFar), _course.SeatsGiven(_chair, _soFar));
        var posts =
            theirs + own == 0 || _setup.IsScripted
                ? ""
                : $"From the start of your game to {DateText.MonthOf(_then.Day)}, {Writing.Count(theirs, "post")} went to people thanks to {rival}'s side, and {own} thanks to yours. ";
        var majority = _course
            .Positions.Where(p => p.Day <= _then.Day)
            .Reverse()
            .TakeWhile(p => p.MajorityIn(_setup.Decisive) == _rival)
            .LastOrDefault();
        var since = majority is null ? "" : $" {rival} had held a majority since {DateText.MonthOf(majority.Day)}.";
        return $"{who} {posts}{When}, {rival} had {votes[_rival]} of the {votes.Sum()} seats in {_setup.Decisive.NameInText} and you had {votes[_chair]}.{since}";
    }

    private string Opponent()
    {
        var rival = _setup.Name(_rival);
        if (!_remover.IsNone)
            return $"It was {_phrases.Name(_remover)} who had you voted out.";
        return HasOpposed(_rival)
            ? $"Your strongest opponent was {rival}, whose side peaked at {Writing.Count(MostVotes(_rival), "vote")}."
            : $"Of the other contenders, {rival} had the most votes.";
    }

    private int MostVotes(int person) => _course.Positions.Where(p => p.Entries <= _then.Entries).Max(p => p[_setup.Decisive][person]);

    private string Circle()
    {
        if (!IsCircle)
            return $"Ordinary elections form no circle through {(_setup.Office ?? _setup.Prize).NameInText}. What counts is who can vote you out.";
        var (office, start) = (_setup.Office ?? _setup.Prize, _setup.Scenario.Charter[_setup.Circle[0].Body]);
        var runs = office.Id == start.Id ? "" : $"runs {start.NameInText}, and so ";
        var when = _beforeFall is null ? "" : $" Their figures are those of {DateText.MonthOf(_then.Day)}, when you fell.";
        return $"Follow the arrows.{when} {Writing.Capital(office.NameInText)} {runs}helps to choose the very people who choose {office.NameInText}.{Holders()} The office removes no rival by itself: that takes a majority in a vote.";
    }

    // Everyone who held the office to the end of the game, contender or not.
    private string Holders()
    {
        if (_setup.Office is not { } office || _setup.Dilemmas.ScriptEnds is not null)
            return "";
        var last = _course.First.OfficeHolder is { } first ? _setup.Id(first) : PersonId.None;
        List<string> holders = last.IsNone ? [] : [Name(last)];
        foreach (var entry in _course.Between(_course.First, _course.Now).Where(e => e.Kind == TraceKind.Placed && e.Organ == office.Id))
        {
            if (Name(entry.Person) != Name(last))
                holders.Add($"{Name(entry.Person)} (from {DateText.MonthOf(_setup.Scenario.Calendar.FirstDayOf(entry.Turn))})");
            last = entry.Person;
        }
        if (last.IsNone)
            return "";
        var vacant = _course.Run.View.Sits(last, office.Id) ? "" : " It was vacant at the end.";
        return $" In your game the office was held by {string.Join(", then ", holders)}.{vacant}";

        string Name(PersonId person) => person == _setup.Id(_chair) ? "you" : _phrases.Name(person);
    }

    private bool HasOpposed(int other) =>
        _soFar.Exists(e => IsAttack(e) && e.By == _setup.Id(other))
        || _course.Positions.Any(p => p.Entries <= _then.Entries && p.People[other].Against == _chair);

    // Something that the player has not tried yet.
    private string Tip()
    {
        if (!IsCircle || _setup.FirstHolder is not { } holder)
            return "Next challenge: can you do better with another ally?";
        if (holder == _chair && !_course.Now.People[_chair].HasOffice)
            return $"Next challenge: can you stay {_setup.Office!.Name} to the end?";
        if (holder == _chair)
            return $"Next challenge: you started as {_setup.Office!.Name}. Can you last without that office?";
        var name = _setup.Name(holder);
        return !IsLeft && RoundsBacking(holder) == 0
            ? $"Next challenge: you never backed {name}. Would being a loyal friend have saved you?"
            : $"Next challenge: see it from the other side. How far do you get as {_setup.Office!.Name}, if you never appoint anyone?";
    }

    private int RoundsBacking(int other) => _course.ChoicesOf(_chair).Count(choice => choice.Backs(_setup.Id(other)));

    private string DrawRing()
    {
        var stations =
            from station in _setup.Circle.Select(Station)
            select (new RingBox(station.Body) { Note = station.Text, Supporters = [.. station.Piles] }, station.Does);
        return new RingDrawing(Ring.Of([.. stations]) with { IsWarning = IsCircle }).Figure.ToString();
    }

    private PowerCircleStepView Station(CircleStep step)
    {
        var body = _setup.Scenario.Charter[step.Body];
        var piles = _setup.Scenario.Charter.HasCountedMembers(body.Id) ? Delegates(body.Id) : _then[body];
        var does = step.Does switch
        {
            null => "",
            Hold.List => _phrases.Verb(body.Id, "nominates", "nominate"),
            _ => _phrases.Verb(body.Id, "chooses", "choose"),
        };
        // The head of the office's own body uses its powers alone, no matter who else sits there.
        if (_setup is { Dilemmas.ScriptEnds: not null, FirstHolder: { } head } && _setup.Office!.OfficeOf == body.Id)
            return new(body.Name, does, [.. piles.Select((_, person) => person == head ? 1 : 0)], $"run by {_setup.Name(head)}");
        return new(
            body.Name,
            does,
            piles,
            piles.Sum() <= 1
                ? _setup.Names(_setup.People.Where(p => piles[p] > 0))
                : $"{_setup.Name(_rival)} {piles[_rival]} of {piles.Sum()}, {(_course.Chairs.Length > 1 ? _setup.Name(_chair) : "you")}\u00a0{piles[_chair]}"
        );
    }

    // Delegates hold no seats between meetings, so those of the last meeting are counted.
    private int[] Delegates(OrganId body)
    {
        var piles = new int[_setup.People.Length + 1];
        var entries = _course.Run.Entries.Take(_then.Entries).ToList();
        var met = entries.FindLastIndex(e => e.Kind == TraceKind.Met && e.Organ == body);
        foreach (var sent in entries.Skip(met).Where(e => e.Kind == TraceKind.Sent && e.Organ == body))
            piles[_setup.PlaceOf(sent.Person) ?? _setup.People.Length] += (int)sent.Value;
        return piles;
    }

    private bool IsAttack(TraceEntry entry) => ContenderDownfall.IsAttack(entry, _setup.Id(_chair));
}
