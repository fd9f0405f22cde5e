namespace Apparat.Rulebooks;

/// <summary>People who act together, with their number in each body on day 0.</summary>
internal sealed record ActingGroup(ControlGroup Kind, ImmutableDictionary<SeatedBody, int> People)
{
    public ActingGroup(ControlGroup kind, SeatedBody body, int people)
        : this(kind, ImmutableDictionary<SeatedBody, int>.Empty.Add(body, people)) { }

    public bool AreNew => Kind == ControlGroup.Newcomers;

    /// <summary>Null if it needs people in a body of unknown size.</summary>
    public int? Size => People.Keys.All(body => body.HasSize || body.IsBoard) ? People.Values.Sum() : null;

    public int In(SeatedBody body) => People.GetValueOrDefault(body);
}

internal enum ActKind
{
    Call,
    Nominate,
    Vet,
    Elect,
    Remove,
    Refill,
    Add,
    Amend,
    Admit,
    Expel,
}

/// <summary>One decision that a group carries on its way.</summary>
internal sealed record Act(ActKind Kind, DecisionPath Decision, RouteVote Vote, int Day)
{
    /// <summary>The seats that it is about.</summary>
    public ImmutableArray<ChosenSeats> Classes { get; init; } = [];

    /// <summary>How many of them it wins, empties or adds.</summary>
    public int Seats { get; init; }

    /// <summary>How many elections that takes.</summary>
    public int Elections { get; init; }

    /// <summary>How the members force its meeting, if they do.</summary>
    public DecisionPath? Call { get; init; }

    /// <summary>The meeting of what is left of the board, if that decides.</summary>
    public MeetingTally? Remaining { get; init; }

    /// <summary>The id of the body whose seats it is about.</summary>
    public string Target => Classes is [var seats, ..] ? seats.Body.Id : BodyIds.Board;

    /// <summary>The sentence that allows it, if one is known.</summary>
    public Excerpt? Clause =>
        (
            Decision.Find<FreeRow>() is { IsConfirmed: true, Sources: [_, ..] pointedTo } ? pointedTo : Decision.Power.Sources
        ).FirstOrDefault();
}

/// <summary>How a group takes or keeps control, and the day on which it has it.</summary>
internal sealed record Route(ActingGroup Group, int Day, ImmutableArray<Act> Acts)
{
    public const int SuddenDays = 90;

    /// <summary>The seats of the board that it ends with, and their total; null if it gains control in another way.</summary>
    public (int Held, int Of)? Seats { get; init; }

    /// <summary>False if it waits for seats without a term, so that its days mean nothing.</summary>
    public bool IsDated { get; init; } = true;

    /// <summary>Whether it is told only to warn, and is neither the cheapest nor the quickest.</summary>
    public bool IsFurther { get; init; }

    /// <summary>Whether its group is in office already, together with those whom it has chosen.</summary>
    public bool IsKeeping { get; init; }

    /// <summary>Whether directors would lack the votes for it after losing the next election.</summary>
    public bool EndsAtElection { get; init; }

    /// <summary>Whether its day can be told. That of a ballot or a petition is up to those who start it.</summary>
    public bool HasDay => IsDated && Acts[^1] is not { Kind: not ActKind.Elect, Decision.NeedsMeeting: false };

    /// <summary>An election that it wins branch by branch, if any. Then there is no one meeting at which to count heads.</summary>
    public Act? InBranches => Acts.LastOrDefault(act => act.Decision.Branches is not null);

    /// <summary>That a majority of the members can win is no fault.</summary>
    public bool IsWarning(ControlFacts facts) =>
        Group.Kind switch
        {
            ControlGroup.Directors => !EndsAtElection,
            ControlGroup.Office => Group.Size == 1,
            ControlGroup.Newcomers => IsDated && Group.Size < facts.Roll && Day <= SuddenDays,
            _ => false,
        };
}
