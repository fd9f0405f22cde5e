using static Apparat.Model.InterventionKind;

namespace Apparat.Simulation;

/// <summary>
/// Deeds on the floor: the side that a person takes in public, and their own vote. Everybody else answers through their motives, since
/// a leader who takes a side has their standing at stake.
/// </summary>
internal sealed class VotingDeeds(CompiledScenario compiled, Population population, SeatTable seats, DeedTracker deeds, Situation scene)
{
    // In log-odds: no random draw is small enough to go against it.
    private const double Certain = 60;

    // Those whom a deed binds on the motion on the floor. A later entry overrules an earlier one.
    private readonly List<(PersonId Person, int Side, TrackedDeed By)> _bound = [];
    private readonly List<TrackedDeed> _abstentions = [];

    /// <summary>Whether a motion harms the people it names.</summary>
    public static bool IsAttack(in Move move) => !move.Target.IsNone && (move.Kind == MoveKind.Removal || move.Bias < 0);

    /// <summary>Whether a motion changes policy on an issue, or on any if none is given.</summary>
    public static bool ChangesPolicy(in Move move, IssueId? issue) =>
        move.Kind == MoveKind.Policy && (issue is null || issue.Value.Index == move.Object);

    /// <summary>Moves heads to the sides that their deeds ask for: a bit per head.</summary>
    public void TakeSides(in Move move, ref uint pro, ref uint con)
    {
        _bound.Clear();
        foreach (var booked in deeds.InForce)
        {
            Take(booked, booked.Deed.Person, booked.Deed.Other, move, ref pro, ref con);
            if (booked.IsPact)
                Take(booked, booked.Deed.Other, booked.Deed.Person, move, ref pro, ref con);
        }
    }

    /// <summary>Takes those who abstain out of the voters.</summary>
    public void Abstain(AssembledVoters gathering)
    {
        _abstentions.Clear();
        for (var i = 0; i < _bound.Count; i++)
        {
            var (person, _, booked) = _bound[i];
            if (booked.Deed.Kind == Abstains && !IsOverruled(i) && gathering.Abstain(person))
                _abstentions.Add(booked);
        }
    }

    /// <summary>Makes the votes of those who are bound certain.</summary>
    public void Bind(ReadOnlySpan<PersonId> voters, Span<double> utility)
    {
        foreach (var (person, side, _) in _bound)
        {
            if (side != 0 && PersonId.Find(voters, person) is >= 0 and var voter)
                utility[voter] = side * Certain;
        }
    }

    /// <summary>The deed that fixes a person's vote, also as a motive; null if none does.</summary>
    public (Intervention Deed, MotiveWeight Motive)? Binding(PersonId voter) =>
        _bound.FindLast(entry => entry.Person == voter && entry.Side != 0) is { By.Deed: var deed, Side: var side }
            ? (deed, new(Reason(deed, voter), side * Certain))
            : null;

    private static Phrase Reason(Intervention deed, PersonId voter) =>
        deed.Kind switch
        {
            Supports or VotesFor => $"the decision to back {deed.Other}",
            Opposes or VotesAgainst => $"the decision to oppose {deed.Other}",
            Allies or OffersAlliance => $"the alliance with {(deed.Person == voter ? deed.Other : deed.Person)}",
            Moves or Proposes => $"the decision to call this vote",
            _ => (Phrase)$"the stand that they had taken on this question",
        };

    /// <summary>The motion on the floor has come to a vote.</summary>
    public void Voted(ReadOnlySpan<PersonId> voters)
    {
        foreach (var abstention in _abstentions)
            abstention.Applied();
        foreach (var (person, _, booked) in _bound)
        {
            if (
                booked.Deed.Kind is not (Moves or Proposes or Abstains)
                && (PersonId.Find(voters, person) >= 0 || (!IsVote(booked.Deed) && Bit(person) != 0))
            )
                booked.Applied();
        }
    }

    /// <summary>Whether a deed keeps a person from an attack that the model might choose for them.</summary>
    public bool Forbids(in Move move, PersonId person)
    {
        var (opposes, hitsOpponent) = (false, false);
        foreach (var booked in IsAttack(move) ? deeds.InForce : [])
        {
            var deed = booked.Deed;
            if (booked.IsPact && deed.Other == person && Interest(move, deed.Person) < 0)
                return true;
            if (deed.Person != person)
                continue;
            var hits = Interest(move, deed.Other) < 0;
            if (deed.Kind == StaysNeutral || (hits && (booked.IsPact || deed.Kind is Supports or VotesFor)))
                return true;
            opposes |= deed.Kind == Opposes;
            hitsOpponent |= deed.Kind == Opposes && hits;
        }
        return opposes && !hitsOpponent;
    }

    private void Take(TrackedDeed booked, PersonId person, PersonId other, in Move move, ref uint pro, ref uint con)
    {
        var deed = booked.Deed;
        var needsSeat =
            deed.Kind == TakesPosition
            || (deed.Kind == Supports && move.Kind == MoveKind.Policy)
            || (IsVote(deed) && deed is not { Kind: Abstains, Topic: not null });
        if (person.IsNone || !population.IsActive(person.Index) || (needsSeat && !VotesIn(deed, move.By.Body)))
            return;
        if (deed.Topic is { } topic && !IsOn(topic, move))
            return;
        var ofOther = Interest(move, other);
        var withOther = ofOther != 0 ? ofOther : Math.Sign((long)(pro & Bit(other)) - (con & Bit(other)));
        var side = deed.Kind switch
        {
            Supports => withOther,
            VotesFor => ofOther,
            Opposes or VotesAgainst => -ofOther,
            TakesPosition => Math.Sign(deed.Position * (move.Position - scene.Policy(move.Object))),
            VotesYes => 1,
            VotesNo => -1,
            Moves when move.Sponsor == person && (move.Target == other || (other.IsNone && move.Object == deed.Body?.Index)) => 1,
            Proposes when move.Sponsor == person => 1,
            _ when booked.IsPact => ofOther != 0 ? ofOther : -Interest(move, deed.Against),
            _ => 0,
        };
        // People keep their own side when they are the mover or the target, though they can be told how to vote.
        var own = Interest(move, person);
        if (
            (side == 0 && deed.Kind is not (StaysNeutral or Abstains))
            || (own != 0 && own != side && deed.Kind is not (VotesYes or VotesNo or Abstains))
        )
            return;
        _bound.Add((person, side, booked));
        if (own != 0 || (IsVote(deed) && !move.By.Open))
            return;
        pro = side > 0 ? pro | Bit(person) : pro & ~Bit(person);
        con = side < 0 ? con | Bit(person) : con & ~Bit(person);
    }

    private static bool IsVote(Intervention deed) => deed.Kind is VotesFor or VotesAgainst or VotesYes or VotesNo or Abstains;

    private bool IsOverruled(int entry)
    {
        for (var later = entry + 1; later < _bound.Count; later++)
        {
            if (_bound[later].Person == _bound[entry].Person && _bound[later].Side != 0)
                return true;
        }
        return false;
    }

    private bool IsOn(Topic topic, in Move move)
    {
        if (topic.Document is null)
            return ChangesPolicy(move, topic.Issue);
        foreach (var rule in compiled.Rules)
        {
            if (rule.Clause == move.Clause && rule.Number == move.Rule && rule.Power?.Motion.Topic == topic)
                return true;
        }
        return false;
    }

    private bool VotesIn(Intervention deed, OrganId body) => (deed.Body ?? body) == body && seats.Sits(deed.Person.Index, body.Index);

    // 1 if the motion is a person's own or in their favour, -1 if it is against them.
    private static int Interest(in Move move, PersonId person) =>
        person.IsNone ? 0
        : person == move.Target || person == move.Second || person == move.Third ? (IsAttack(move) ? -1 : 1)
        : person == move.Sponsor ? 1
        : 0;

    private uint Bit(PersonId person) => compiled.HeadNumber(person) is >= 0 and var head ? 1u << head : 0;
}
