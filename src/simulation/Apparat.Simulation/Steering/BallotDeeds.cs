using System.Runtime.InteropServices;

namespace Apparat.Simulation;

/// <summary>One person's ballot, with the position among the electors of the class that it comes from.</summary>
internal readonly record struct GivenBallot(PersonId Voter, int Class, PersonId For);

/// <summary>Ballots that deeds fill in. Electors vote in classes, so each replaces one vote of its voter's class.</summary>
internal sealed class BallotDeeds(
    CompiledScenario compiled,
    LoyaltyTable loyalties,
    DeedTracker deeds,
    AssembledVoters gathering,
    CandidateFinder candidates,
    ElectorateBuilder electorates
)
{
    private readonly List<GivenBallot> _ballots = [];

    /// <summary>The given ballots of an election. The people they name join the candidates that were found.</summary>
    /// <param name="by">The body that elects.</param>
    /// <param name="electors">Its classes.</param>
    /// <param name="organ">The body whose seats are filled.</param>
    /// <param name="jointly">Whether several seats are filled from one field of candidates.</param>
    public ReadOnlySpan<GivenBallot> Cast(OrganId by, VoterTable electors, OrganId organ, bool jointly)
    {
        _ballots.Clear();
        // From the end, since a person's later deed overrules an earlier one.
        for (var i = deeds.InForce.Length - 1; i >= 0; i--)
        {
            var booked = deeds.InForce[i];
            if (booked.Deed.Kind == InterventionKind.VotesToElect && booked.Deed.Body == organ && deeds.CanAct(booked))
                Add(booked, by, electors, jointly);
        }
        return CollectionsMarshal.AsSpan(_ballots);
    }

    private void Add(TrackedDeed booked, OrganId by, VoterTable electors, bool jointly)
    {
        var (voter, chosen) = (booked.Deed.Person, booked.Deed.Other);
        if (_ballots.Exists(b => b.Voter == voter))
            return;
        if (!gathering.Gather(by.Index).Contains(voter) || ClassOf(voter, electors) is not (>= 0 and var own))
            booked.Hinder(Obstacle.NotOffered);
        else if (!Nominate(chosen, booked.Deed.Body!.Value.Index, jointly))
            booked.Hinder(Obstacle.NotEligible);
        else
        {
            booked.Applied();
            // A leader who stands for an office has the ballots of their supporters too.
            var leads = chosen == voter && compiled.HeadNumber(voter) >= 0 && compiled.Organs[booked.Deed.Body.Value.Index].IsOffice;
            do _ballots.Add(new(voter, own, chosen));
            while (leads && (own = ClassOf(voter, electors)) >= 0);
        }
    }

    private bool Nominate(PersonId person, int organ, bool jointly)
    {
        if (candidates.MayStand(person.Index, organ))
        {
            if (jointly)
                candidates.Enter(person);
            else
                candidates.Nominate(person, organ);
        }
        return (jointly ? candidates.Field : candidates.People).Contains(person);
    }

    // -1 if the class has no vote left: classes are formed once a turn, and the voter may have come since.
    private int ClassOf(PersonId voter, VoterTable electors) =>
        Enumerable
            .Range(0, electors.Count)
            .FirstOrDefault(
                k =>
                    electorates.HeadOf(electors[k]) == loyalties.PatronOf(voter.Index)
                    && electors.Weights[k] > _ballots.Count(b => b.Class == k),
                -1
            );
}
