namespace Apparat.ByLaws;

/// <summary>One vote, counted by the rules of its meeting. With figures alone it proposes a result, and otherwise it may object.</summary>
internal sealed class VoteCheck
{
    public const string HowManyPlaces = "How many places were to be filled?";

    private readonly PreparedMeeting _rules;
    private readonly AgendaItem _item;
    private readonly MeetingTally _room;
    private readonly bool _isEarlierBallot;

    /// <param name="rules">Those of its day.</param>
    /// <param name="number">Its number within that; 0 for the last.</param>
    public VoteCheck(PreparedMeeting rules, MeetingRecord meeting, AgendaItem item, int number)
    {
        rules = rules.For(item.Subject);
        (_rules, _item, Vote) = (rules, item, item[number].Recorded is null ? ResultReader.Understand(item.At(number)) : item[number]);
        _isEarlierBallot = number > 0 && number <= item.Earlier.Count && !Vote.IsAmendment;
        Decision = Vote.Decision
            ?? Vote.Recorded?.Decision
            ?? (Vote.IsAmendment ? RuleIds.Ordinary : ItemReader.DecisionOf(item, rules.Rules));
        if (Vote.Recorded is { IsProvisional: false })
            _rules = rules = rules.WithoutLaterQuestions(Decision, hasAnswers: Vote.Exceptions is [_, ..]);
        var room = rules.WithSavedSize(meeting.Form with { Tally = meeting.AttendanceAt(Vote).Tally, OnTheList = null });
        _room = room.Tally;
        Form = new(meeting.Kind, new(), [], Decision: rules.Rules.FindDecision(Decision) is null ? RuleIds.Ordinary : Decision);
        try
        {
            var form = ToCount(room) with { Decision = Decision, Exceptions = Vote.Exceptions };
            if (Vote is { IsDeclared: true, Words.Sense: DeclaredSense.Carried })
                form = form with { Circumstances = [.. form.Circumstances, Circumstance.IsDeclaredCarried] };
            (View, Form) = (rules.WorkOut(form), form);
        }
        catch (ByLawException refusal)
        {
            (View, Mistake) = (rules.WorkOut(Form), refusal.Message);
        }
    }

    public ItemVote Vote { get; }

    public string Decision { get; }

    /// <summary>Without any numbers if those have a mistake.</summary>
    public MeetingForm Form { get; }

    public MeetingView View { get; }

    /// <summary>Why its numbers cannot be counted; null if they can.</summary>
    public string? Mistake { get; }

    public RuleRow Majority => Rules.Majority;

    public bool IsElection => _item.IsElection && !Vote.IsAmendment;

    /// <summary>The count of the figures that were entered; null unless there are such, and they are complete where a result was declared.</summary>
    public CountView? Count => Vote.IsDeclared && !Vote.HasAllFigures ? null : View.Count;

    public CountVerdict? Quorum => View.Count?.Quorum ?? View.Door?.Verdict;

    /// <summary>The questions on its rules. Without votes to count, they are those on the quorum.</summary>
    public ExceptionView[] Exceptions => (View.Count ?? View.Door)?.Exceptions ?? [];

    /// <summary>The rules that its mark rests on.</summary>
    public RuleView[] CheckedBy => Mark is null ? [] : [View.Chosen!.Rule, View.Chosen.Quorum ?? View.Quorum];

    /// <summary>Whether figures were entered that fit those who are there.</summary>
    public bool IsTaken => Count is not null && IsRoomKnown;

    public bool LacksBallots => IsElection && Count?.Missing == MeetingNumber.Cast;

    /// <summary>Whether nobody has said how many are to be elected, although the office is plural or there are more votes than voters.</summary>
    public bool LacksPlaces =>
        IsElection
        && Vote is { Places: null, Elected: [], HasAllTotals: true, People.Length: > 1 }
        && (ItemReader.IsPlural(_item.Title) || _item.Earlier.Exists(one => one.Places > 1) || HasMoreVotesThanVoters);

    /// <summary>Whether several were declared elected to what reads as one office.</summary>
    public bool HasWinnersWithoutPlaces => IsElection && Vote is { Places: null, Elected.Length: > 1 } && !ItemReader.IsPlural(_item.Title);

    /// <summary>Whom or what a casting vote or a lot could choose; empty unless the vote is tied.</summary>
    public string[] Level =>
        Vote.HasAllTotals ? Count?.Level ?? []
        : Count?.Verdict == CountVerdict.Tied || Vote.CastingVote is not null ? ["for", "against"]
        : [];

    public bool HasOpenTie =>
        !Vote.IsDeclared
        && !_isEarlierBallot
        && !LacksPlaces
        && Level is not []
        && Count?.Verdict is CountVerdict.Tied or CountVerdict.NobodyElected;

    /// <summary>Whether it left the question open, so that new figures are a further ballot and no correction.</summary>
    public bool IsUndecided =>
        Vote.IsDeclared ? Vote.Words.Sense is DeclaredSense.Tied or DeclaredSense.NoQuorum
        : Count is { Awaits: not null } waiting ? waiting.ByFigures is CountVerdict.Tied or CountVerdict.NobodyElected
        : Vote.HasAllTotals && Count is { } count ? !LacksPlaces && count.Elected.Length < (Vote.Places ?? 1)
        : Count is { Verdict: not (CountVerdict.Carried or CountVerdict.Lost) } && Vote.For == Vote.Against;

    /// <summary>"Ordinary motion: a majority of the votes cast (clause 3), so 16 if all vote."</summary>
    public string Needs
    {
        get
        {
            var (rule, _, needed) = View.Chosen!;
            var what = IsElection ? $"To be elected{ToPlaces}" : rule.Title;
            var ifAllVote = needed is [>= '0' and <= '9', ..] and [.., >= '0' and <= '9'] ? $", so {needed} if all vote" : "";
            return $"{what}: {rule.Words}{Excerpt.Cite(rule.Clauses)}{ifAllVote}.{(rule.Topic is null ? MarkOf(rule) : "")}";
        }
    }

    /// <summary>Why no result can be proposed; null if one can, or if the chair declared one.</summary>
    public string? Obstacle =>
        View.Count switch
        {
            _ when Vote.IsDeclared => null,
            _ when LacksPlaces => HasMoreVotesThanVoters ? $"{HowManyPlaces} There are more votes than voters." : HowManyPlaces,
            null => Mistake ?? "Enter the result first.",
            _ when _isEarlierBallot => null,
            _ when !IsRoomKnown => "Give the number present.",
            { Verdict: CountVerdict.Open, Awaits: null } open => open.Text,
            _ when View.Door is { Missing: MeetingNumber.Members or MeetingNumber.Seats } door => door.Text,
            _ when HasOpenTie => "The vote is tied. Say how that ended, or enter another ballot.",
            _ => null,
        };

    /// <summary>Null if nothing was decided.</summary>
    public CheckMark? Mark => field ??= new VoteMarker(this, _item).Mark;

    /// <summary>Why a declaration cannot be compared with its figures, if so.</summary>
    public string? Remark =>
        new VoteMarker(this, _item).OnWords
        ?? (Vote.IsDeclared && Count?.Verdict == CountVerdict.Open && Mark?.Kind == MarkKind.NotChecked ? Mark.Text : null);

    /// <summary>What it needs besides the votes, and nobody can count.</summary>
    public IEnumerable<RowCondition> Untested => Rules.Untested;

    public bool NeedsCertainPeople => Rules.Quorum.NeedsCertainPeople;

    public bool IsRoomKnown => Headcount.Of(_room).IsKnown;

    public string? Objection => Vote.IsDeclared && !Vote.IsWithoutVote ? new Objector(this, _item).Objection : null;

    /// <summary>The other kinds of motion that would turn the count, if its kind was guessed and its words leave them possible.</summary>
    public RuleView[] RivalDecisions =>
        field ??=
            Vote is { Decision: null, IsAmendment: false } && !_item.IsElection && !_isEarlierBallot && View.Count is not null
                ? [.. View.Decisions.Select(other => other.Rule).Where(IsRival)]
                : [];

    /// <summary>The rules that nobody has confirmed, and that could turn the count.</summary>
    public RuleView[] Unconfirmed => [.. RulesInUse.OfVote(View, Form).Where(rule => !rule.IsConfirmed)];

    /// <summary>Whether the totals may be first choices, which do not show who won.</summary>
    public bool IsCountedElsewhere =>
        IsElection
        && (
            Majority.IsRanked
            || Majority.Unread.Any(one => one is { IsOtherCount: true, CanSink: true })
            || ItemReader.IsRanked(Vote.CountedBy)
        );

    private ResolvedDecision Rules => field ??= _rules.Rules.WithEach(Gate.WithoutGuess).FindDecision(View.Chosen!.Rule.Id)!;

    private bool HasMoreVotesThanVoters => Vote.Candidates.Sum(one => one.Votes) > Voters;

    // The most votes that one side can have.
    private decimal? Voters => IsRoomKnown ? _room.WithPostal(Vote.Postal ?? 0).Range(MeetingNumber.Present, heads: false).Most : null;

    private string ToPlaces =>
        Vote.Places is { } places ? $" to {(places == 1 ? "the one place" : $"one of {places} places")}"
        : ItemReader.IsPlural(_item.Title) ? " (the number of places is not given)"
        : " to the one place";

    public static string MarkOf(RuleView rule) => rule.IsConfirmed ? "" : " [not confirmed]";

    /// <summary>"As a change of the rules".</summary>
    public static string AsKind(RuleView decision) =>
        decision.Id switch
        {
            RuleIds.Ordinary => "As an ordinary motion",
            RuleIds.Amend => "As a change of the rules",
            RuleIds.Elect => "As an election",
            _ when decision.Title.StartsWith("Under ", StringComparison.Ordinal) => $"{decision.Title},",
            _ => $"Under “{decision.Title}”",
        };

    /// <summary>The vote with its attendance, and with what this check found.</summary>
    /// <exception cref="ByLawException">There is an <see cref="Obstacle"/>.</exception>
    public ItemVote Record()
    {
        if (Obstacle is { } obstacle)
            throw new ByLawException(obstacle);
        if (Vote.IsWithoutVote)
            return VoteWording.WithResult(_item, Vote, new());
        var (majority, quorum) = (Vote.HasFigures ? View.Chosen!.Rule : null, View.Chosen!.Quorum ?? View.Quorum);
        var clauses = new[] { majority, quorum }.SelectMany(used => used is { IsCorrected: false } ? used.Clauses : []);
        var recorded = new RecordedResult
        {
            Decision = Decision,
            Rule = $"{(majority is null ? "" : $"{majority.Words}; ")}quorum {quorum.Words}",
            Clauses = Writing.List(clauses.Select(clause => clause.Citation).Distinct()),
            HadQuorum = Quorum == CountVerdict.Quorate && quorum.IsConfirmed && quorum.Readings is not [] ? true : null,
            Elected = IsElection ? Vote.Winners : [],
            Objection = Objection,
            IsProvisional =
                !View.Chosen.Rule.IsConfirmed || !quorum.IsConfirmed || Count is { Verdict: CountVerdict.Open } or { Marks: not "" },
        };
        if (!Vote.IsDeclared && Count?.Awaits is { } awaited)
            return VoteWording.WithResult(
                _item,
                Vote with
                {
                    Attendance = Headcount.Of(_room),
                },
                recorded with
                {
                    Marks = $"[Not confirmed: {awaited}.]",
                }
            );
        var hasProposal = !Vote.IsDeclared && (!_isEarlierBallot || (Count!.Elected is not [] && Count.Elected.Length < Vote.Places));
        if (!Vote.IsDeclared && !hasProposal && Vote.Places > 1 && Count is { Verdict: not CountVerdict.NobodyElected, Level: [] })
            recorded = recorded with { Marks = "[Not settled: whom this ballot elected.]" };
        return VoteWording.WithResult(
            _item,
            Vote with
            {
                Attendance = Headcount.Of(_room),
            },
            hasProposal ? Propose(recorded, Count!) : recorded
        );
    }

    private RecordedResult Propose(RecordedResult recorded, CountView count)
    {
        var isVoteOnAll = IsElection && Vote.For is not null;
        var verdict = (isVoteOnAll, count.Verdict) switch
        {
            (true, CountVerdict.Carried) => CountVerdict.Elected,
            (true, CountVerdict.Lost) => CountVerdict.NobodyElected,
            _ => count.Verdict,
        };
        // A vote may be out of order, or lack a consent, whatever its figures.
        var isByFigures = count.Quorum is not null;
        var opposite = verdict == CountVerdict.Carried ? "lost" : "carried";
        var ofKind = RivalDecisions is [var rival, ..]
            ? $" [Not settled: the kind of motion. {AsKind(rival)} it may have been {opposite}.]"
            : "";
        return recorded with
        {
            Proposed = verdict,
            Elected = isVoteOnAll && verdict == CountVerdict.Elected ? Vote.People : count.Elected,
            Tied = verdict == CountVerdict.Tied || Form.BrokenTie is not null ? count.Level : [],
            Basis = isVoteOnAll || !isByFigures ? "" : count.Basis,
            Sentences =
                isByFigures ? null
                : count.Basis.Length > 0 ? count.Basis
                : count.Text,
            HadQuorum =
                verdict == CountVerdict.NoQuorum ? false
                : Quorum == CountVerdict.Quorate && (View.Chosen!.Quorum ?? View.Quorum).Readings is not [] ? true
                : null,
            Marks = $"{count.Marks}{ofKind}".Trim(),
        };
    }

    private MeetingForm ToCount(MeetingForm room)
    {
        if (!Vote.HasResult || Vote.IsWithoutVote)
            return room;
        // "1.200" may be twelve hundred.
        if (_room.Weights is null && Vote.Figures.FirstOrDefault(votes => votes % 1 != 0 || votes.Scale == 3) is not 0 and var part)
            throw new ByLawException(
                Invariant(
                    $"Is {part} a part of a vote? If not, write it without the point. If votes have weights, give the votes of those present."
                )
            );
        if (!IsElection && (Vote is not { Candidates: [], Elected: [], ByLot: [], ForNobody: null }))
            throw new ByLawException("A motion has no candidates. Make it an election, or give the votes for and against.");
        if (IsElection && Vote is { Candidates: [], IsDeclared: false })
            throw new ByLawException("Name the candidates first.");
        var places = Vote.Places ?? (ItemReader.IsPlural(_item.Title) ? Vote.People.Length : 1);
        if (IsElection && Vote is { For: not null, IsDeclared: false } && Vote.People.Length > places)
            throw new ByLawException(
                $"{ItemVote.TooMany(Vote.People.Length, places)} Give the votes of each, in place of those for and against."
            );
        return !Vote.IsDeclared ? Vote.ToCountIn(room)
            : AtBest() is { } best ? best.ToCountIn(room) with { IsAtBest = (best.For, best.Against) != (Vote.For, Vote.Against) }
            : room;
    }

    // The figures of a declared result. Those that are missing are taken to be as good for it as they can be. Null if none can be counted.
    private ItemVote? AtBest()
    {
        var words = Vote.Words;
        if (Vote.HasAllTotals)
            return Vote with { Places = Vote.Places ?? (Vote.Elected.Length > 1 ? Vote.Elected.Length : null) };
        if (IsElection && Vote.For is null)
            return null;
        var rest = Voters - (Vote.For ?? 0) - (Vote.Against ?? 0) - (Vote.Abstain ?? 0) - (Vote.Blank ?? 0) is { } left
            ? Math.Max(0, left)
            : (decimal?)null;
        var mayBreakTie = _rules.Rules is not { LosesTies: true, Ties.IsGiven: true };
        var best = words.Sense switch
        {
            DeclaredSense.Carried => Vote with
            {
                For = Vote.For ?? rest,
                Against = Vote.Against ?? 0,
                CastingVote = mayBreakTie ? Vote.CastingVote ?? (words.NamesCastingVote ? "for" : null) : null,
            },
            DeclaredSense.Lost => Vote with { For = Vote.For ?? 0, Against = Vote.Against ?? rest },
            _ => Vote,
        };
        return best.HasAllFigures ? best : null;
    }

    private bool IsRival(RuleView rule)
    {
        var isOneOrdinary = (Decision == RuleIds.Ordinary) != (rule.Id == RuleIds.Ordinary);
        if (!isOneOrdinary || !_item.Subject.MayFallUnder(rule))
            return false;
        var other = _rules.Count(Form with { Decision = rule.Id }).Verdict;
        return View.Count!.ByFigures switch
        {
            CountVerdict.Carried => other != CountVerdict.Carried,
            CountVerdict.Lost or CountVerdict.NoQuorum => other == CountVerdict.Carried,
            _ => false,
        };
    }
}
