using System.Globalization;
using static Apparat.Model.InterventionKind;

namespace Apparat.Game;

/// <summary>Tells one player what came of each deed of their last choice, and what was done to them.</summary>
internal sealed class MoveResultWriter(GameProgress course, int chair)
{
    private const double Unlikely = 0.25;

    private readonly GameSetup _setup = course.Setup;
    private readonly PersonId _player = course.Setup.Id(chair);
    private readonly PlayerChoice _choice = course.ChoicesOf(chair).Last();
    private readonly GameSnapshot[] _months = course.Rounds[^1].Positions;
    private readonly GameSnapshot _start = course.Rounds[^1].Positions[0];
    private readonly List<TraceEntry> _entries = course.Between(course.Rounds[^1].Positions[0], course.Now);
    private readonly TraceEntryWording _phrases = RoundNewsWriter.Phrases(course);
    private readonly List<TraceEntry> _told = [];

    private IEnumerable<TraceEntry> Attacks => _entries.Where(e => e is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal });

    public static MoveResult[] Of(GameProgress course) =>
        [
            .. course
                .Chairs.Where(chair =>
                    course.ChoicesOf(chair).LastOrDefault() is { Code: not (PlayerChoice.LeftToModel or PlayerChoice.Unasked) } choice
                    && (choice.Option is not null || WasMember(course, chair))
                )
                .Select(chair => new MoveResultWriter(course, chair))
                .Select(results => course.Setup.IsScripted ? results.BesideTheNews() : results.Result()),
        ];

    /// <summary>A choice as a sentence. The only player is "You".</summary>
    public static string Told(GameProgress course, int chair, PlayerChoice choice)
    {
        var isVoid = choice.NamedDeed is { } deed && course.ResultOf(deed).Obstacle is Obstacle.CannotAct or Obstacle.NotOffered;
        return $"{(course.Chairs.Length > 1 ? course.Setup.Name(chair) : "You")} {choice.Told}.{(isVoid ? " That was not possible in this run." : "")}";
    }

    private static bool WasMember(GameProgress course, int chair) =>
        course.Rounds[^1].Positions[0].People[chair].Standing == Standing.Member;

    // A script has few votes, and the news tells them all in their order.
    private MoveResult BesideTheNews()
    {
        var answers = _choice
            .Deeds.Where(deed => deed.Kind == OffersAlliance)
            .GroupBy(offer => course.ResultOf(offer).Occasions > 0, offer => Name(offer.Other));
        var lines = answers.Select(alike => $"{Writing.List(alike)} said {(alike.Key ? "yes" : "no")}.").ToList();
        if (_start.OfficeHolder == chair && !course.IsCutShort)
            lines.Add(
                _choice.Places ? new AppointmentWording(course).BeforeAndAfter(chair) : "You did not use your office to appoint anyone."
            );
        return new(chair, Told(course, chair, _choice), [.. lines], Change()?.Tone ?? Tone.Plain);
    }

    private MoveResult Result()
    {
        string[] lines =
        [
            .. _choice
                .Deeds.OrderBy(deed => (deed.Kind == VotesToElect, deed.Kind is Moves or Proposes, deed.Kind == PlacesSupporters))
                .Select(Outcome)
                .Append(Unused())
                .Concat(Blows())
                .Append(Exile())
                .Append(Enemies())
                .OfType<string>(),
        ];
        var (you, told) = (course.Chairs.Length > 1 ? $"{_setup.Name(chair)}, you" : "You", Told(course, chair, _choice));
        if (lines.Length == 0 && Change() is null && !_entries.Exists(e => ContenderDownfall.IsAttack(e, _player)))
            lines = ["Nobody called a vote against you."];
        MoveResult result = Change() is var (state, tone)
            ? new(chair, $"{you} are {state}.", [told, .. lines], tone)
            : new(chair, told, lines, Tone.Plain);
        return result with { Votes = [.. _told] };
    }

    // The gravest change in the player's standing.
    private (string State, Tone Tone)? Change() =>
        (_start.People[chair], course.Now.People[chair]) switch
        {
            (var was, { Standing: Standing.Expelled or Standing.Exiled } now) when was.Standing != now.Standing => (now.Status, Tone.Bad),
            ({ IsLeft: true }, { IsLeft: false }) => ($"no longer {_setup.InPrize}", Tone.Bad),
            ({ HasSeat: true }, { HasSeat: false }) => ($"no longer {GameSetup.Among(_setup.Decisive)}", Tone.Bad),
            ({ HasOffice: true }, { HasOffice: false }) => ($"no longer {_setup.Office!.Name}", Tone.Bad),
            ({ HasOffice: false }, { HasOffice: true }) => ($"now {_setup.Office!.Name}", Tone.Good),
            ({ IsLeft: false }, { IsLeft: true }) => ($"now {_setup.InPrize}", Tone.Good),
            _ => null,
        };

    private string? Outcome(Intervention deed) =>
        deed.Kind switch
        {
            PlacesSupporters when deed == _choice.Deeds.First(d => d.Kind == PlacesSupporters) => new AppointmentWording(course).Told(
                chair
            ),
            OffersAlliance => Answered(deed),
            Moves => Moved(deed),
            Proposes when deed.Topic?.Document is null => Proposed(),
            VotesToElect when deed.Other == _player => Stood(deed.Body!.Value),
            OffersToResign => Resigned(deed),
            Recants => course.Run.View.IsActive(_player)
                ? "You are a member again, but without your old seats."
                : "Nobody has won a vote to take you back.",
            Supports when _entries.Exists(e => e.By == deed.Other && ContenderDownfall.IsAttack(e, _player)) =>
                $"{Name(deed.Other)} took your help, and still turned on you.",
            _ when deed.Topic?.Document is { } document => Heard(document),
            _ => null,
        };

    // An office that could have filled seats, and did not.
    private string? Unused()
    {
        if (_start.OfficeHolder != chair || _setup.Circle[^1].Does is null || _choice.Places)
            return null;
        var (before, now) = (_start.Firm(_setup.Decisive)[chair], course.Now.Firm(_setup.Decisive)[chair]);
        var faded = now < before ? $" Gratitude fades: your firm votes fell from {before} to {now}." : "";
        return $"You did not use your office to appoint anyone.{faded}";
    }

    private string Answered(Intervention offer)
    {
        var (ally, doubt) = (Name(offer.Other), _choice.Option?.Prospects.First(p => p.Deed == offer).Doubt);
        return course.ResultOf(offer) switch
        {
            { Obstacle: Obstacle.Declined } => $"{ally} said no to an alliance, and stayed free to vote either way. {doubt}".TrimEnd(),
            { Obstacle: Obstacle.Abandoned } =>
                $"{ally} said yes, but left you when {Name(offer.Against)} no longer seemed the worse of you two.",
            { Occasions: > 0 } =>
                $"{ally} said yes, and had {Writing.Count(_start[_setup.Decisive][_setup.PlaceOf(offer.Other)!.Value], "vote")}.{Feud(offer.Other)}",
            var other => $"{ally} could not answer, because {DeedResult.Reason(other.Obstacle)}.",
        };
    }

    private string Feud(PersonId ally) =>
        _choice.Deeds.FirstOrDefault(d => d.Kind == OffersAlliance && Attacks.Any(e => e.By == ally && e.Person == d.Other)) is { } other
            ? $" But the pact was with you alone, and {Name(ally)} called a vote against {Name(other.Other)}."
            : "";

    private string Moved(Intervention deed)
    {
        var (motion, result) = ($"Your motion {NextRoundBuilder.Motion(_setup, deed)}", course.ResultOf(deed));
        var votes = Attacks
            .Where(e =>
                e.By == _player
                && (e.Person == deed.Other || deed.Other.IsNone)
                && (deed.Body is not { } body || _setup.Whole(new(e.Move.Object)) == _setup.Whole(body))
            )
            .ToList();
        if (votes is not [var vote, ..])
            return result.Obstacle switch
            {
                Obstacle.KeptOffAgenda =>
                    $"{motion} did not come to a vote: {(deed.Other.IsNone ? "its target" : Name(deed.Other))} kept it off the agenda.",
                Obstacle.None => $"{motion} did not come to a vote in this round.",
                Obstacle.NotOffered => $"{motion} came too late: one of you had lost a seat by the time of the meeting.",
                var other => $"{motion} did not come to a vote, because {DeedResult.Reason(other)}.",
            };
        var delay = course.ResultOf(deed) is { WasPutOff: true, First: { } day }
            ? $" {Writing.Capital(_phrases.Name(vote.Person))} had kept it off the agenda until {DateText.MonthOf(day)}."
            : "";
        var outcome = $"Your motion {_phrases.Asks(vote)} {Tell(vote)}.{delay}{Upset(deed, vote)}";
        if (vote.Value <= 0)
        {
            var isCounted = _months.Zip(_months.Skip(1), OwnOffences).Any(month => month.Any(offence => offence.Vote.Turn == vote.Turn));
            var spared =
                isCounted || !vote.Move.By.Open || course.Now.People[chair].Offences == 0
                    ? ""
                    : " It adds no offence: it counts as one affair with your earlier defeat.";
            return $"{outcome} {LostVoteWording.In(course, vote, chair, side: 1)}{spared}";
        }
        if (deed.Other.IsNone)
            return outcome;
        var unbound = _choice.Deeds.Where(d => course.ResultOf(d).Obstacle == Obstacle.Declined).Select(d => d.Other);
        if (unbound.Intersect(vote.Roll!.Lines.Where(line => line.Yes > 0).Select(line => line.Voter)).ToList() is [_, ..] helpers)
            outcome += $" {Writing.List(helpers.Select(Name))} wanted no pact with you, but voted for it.";
        var isBack = deed.Body is { } seat && course.Run.View.Sits(deed.Other, seat);
        return $"{outcome}{(isBack ? $" But {Name(deed.Other)} was elected again." : "")}";
    }

    private string Proposed() =>
        _entries.FindAll(e => e is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Policy } && e.By == _player) is [var vote, ..]
            ? $"Your motion {VoteNarrator.Asks(course, _phrases, vote)} {Tell(vote)}."
            : "Your motion on policy did not come to a vote in this round.";

    private string Stood(OrganId body)
    {
        var elected = _entries.FindAll(e => e.Kind == TraceKind.Placed && e.Organ == body);
        if (elected.Count == 0)
            return "The seat that you wanted did not come free.";
        if (elected.Exists(e => e.Person == _player))
            return "You stood, and were elected.";
        var choosers = elected.Select(e => e.By.IsNone || e.By == _player ? "the electors" : $"{Name(e.By)}'s supporters").Distinct();
        return $"You stood, and lost: {Writing.List(choosers)} preferred {(elected.Count == 1 ? "another candidate" : "other candidates")}.";
    }

    private string Resigned(Intervention offer)
    {
        if (Attacks.Where(e => e.By.IsNone && e.Person == _player && course.ResultOf(offer).Occasions > 0).ToList() is not [var vote, ..])
            return "No meeting took up your offer to resign.";
        return $"You offered to resign. The vote to accept the offer {Tell(vote)}.{(vote.Value > 0 ? "" : " That adds to your reputation.")}";
    }

    private string Tell(TraceEntry vote)
    {
        _told.Add(vote);
        var needed = vote.Value <= 0 && vote.Yes > vote.No ? $" ({vote.Needed} needed)" : "";
        return $"{(vote.Value > 0 ? "passed" : "failed")} in {_setup.Scenario.Charter[vote.Organ].NameInText}, with {vote.Yes} for and {vote.No} against{needed}";
    }

    private string Heard(DocumentId id)
    {
        var document = _setup.Scenario.Documents[id.Index];
        var (name, first, widest) = (_setup.Story.Called(document.Name), document.Audiences[0], document.Audiences[^1]);
        var withheld = _entries.Exists(e =>
            e is { Kind: TraceKind.Voted, Value: > 0 } && e.Asks?.Parts.Any(part => id.Equals(part.What)) == true
        );
        var unheard = course.Run.View.Heard(id, first)
            ? $"{_phrases.The(first)} heard it, but {_phrases.The(widest, start: false)} did not."
            : $"{_phrases.The(widest)} did not hear it.";
        return (course.Run.View.Heard(id, widest), withheld) switch
        {
            (true, true) => $"A majority voted to keep {name} back, but it leaked.",
            (true, false) => $"{_phrases.The(widest)} heard {name}.",
            (false, true) => $"A majority voted to keep {name} back. {unheard}",
            (false, false) => $"{_phrases.The(widest)} has not heard {name} yet.",
        };
    }

    // A motion that went against the odds which the player was told.
    private string Upset(Intervention deed, TraceEntry vote) =>
        _choice.Option?.Prospects.Any(p => p.Deed == deed && (vote.Value > 0 ? p.Chance < Unlikely : p.Chance > 0.5)) != true ? ""
        : (vote.Forecast > 0.5) == (vote.Value > 0) ? " The odds had turned between your choice and the meeting."
        : $" It still looked {(vote.Value > 0 ? "unlikely" : "likely")} on the day.";

    // Offences and falls, month by month.
    private IEnumerable<string?> Blows()
    {
        var falls = ContenderDownfall.In(course, _months, chair).ToList();
        return from month in _months.Zip(_months.Skip(1))
            let offences = OwnOffences(month.First, month.Second).Select(offence => Offended(offence, Month(month.Second)))
            from line in offences.Concat(falls.Where(fall => fall.After == month.Second).Select(Suffered))
            select line;
    }

    private IEnumerable<LosingSideOffence> OwnOffences(GameSnapshot before, GameSnapshot after) =>
        LosingSideOffence.Between(course, before, after).Where(offence => offence.Person == chair);

    private string Offended(LosingSideOffence offence, string month)
    {
        var (vote, counts) = (
            offence.Vote,
            offence.Count == 1 ? "an offence" : "two offences, because leaders who lose together count as a faction"
        );
        if (vote.By == _player)
            return $"Your defeat in {month} goes on record as {counts}.";
        var drawnIn = _choice.Deeds.LastOrDefault(deed => DrawsInto(deed, vote)) switch
        {
            { Kind: Supports, Other: var leader } => $" You had chosen to back {Name(leader)}.",
            { Kind: Opposes, Other: var enemy } => $" You had chosen to oppose {Name(enemy)}.",
            { Kind: OffersAlliance, Other: var ally } => $" You were allied with {Name(ally)}.",
            { Kind: TakesPosition } => " You had taken a stand on that question.",
            _ => "",
        };
        var hadVote = vote.Roll?.Lines.Any(line => line.Voter == _player) == true;
        return $"In {month} you {(hadVote ? "were on" : "spoke for")} the losing side when {_phrases.Name(vote.By)} called a vote {VoteNarrator.Asks(course, _phrases, vote)}. It {Tell(vote)}. That goes on record as {counts}.{drawnIn}";
    }

    private bool DrawsInto(Intervention deed, TraceEntry vote) =>
        deed.Kind switch
        {
            Supports => true,
            TakesPosition => vote.Move.Kind == MoveKind.Policy,
            Opposes or OffersAlliance => vote.Move.Kind != MoveKind.Policy
                && (deed.Other == vote.By || deed.Other == vote.Person)
                && (deed.Kind == Opposes || course.ResultOf(deed).Occasions > 0),
            _ => false,
        };

    private string? Suffered(ContenderDownfall fall)
    {
        var player = fall.After.People[chair];
        if (fall.Vote is not { } blow)
            return player.Standing == Standing.Member
                ? $"In {Month(fall.After)} you lost a seat without a vote against you: you were not chosen again."
                : null;
        if (_told.Contains(blow))
            return null;
        var called = blow.By.IsNone ? "there was" : $"{_phrases.Name(blow.By)} called";
        var why = $"{LosingSideOffence.Behind(_setup, fall, chair)} {LostVoteWording.In(course, blow, chair, side: -1)}";
        return $"In {Month(fall.After)} {called} a vote {_phrases.Asks(blow)}. It {Tell(blow)}. {why}";
    }

    private static string Month(GameSnapshot position) => position.Day.ToString("MMMM", CultureInfo.InvariantCulture);

    private string? Exile() =>
        WasMember(course, chair) && course.Now.People[chair].Standing == Standing.Exiled
            ? "Exile followed your expulsion before you had a chance to recant."
            : null;

    private string? Enemies() =>
        course.Now.Against(chair).Except(_start.Against(chair)).ToList() is [_, ..] made ? $"Now against you: {_setup.Names(made)}." : null;

    private string Name(PersonId person) => _setup.Scenario[person].Name;
}
