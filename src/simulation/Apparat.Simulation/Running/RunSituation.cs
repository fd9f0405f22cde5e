using System.Numerics;
using System.Runtime.InteropServices;

namespace Apparat.Simulation;

/// <summary>The read-only view of a run that words are given. Mechanisms pass it on to words, and know it only as a <see cref="Situation"/>.</summary>
internal sealed class RunSituation(SimulationState state) : Situation
{
    private static readonly Purpose Files = Purpose.Of("files");
    private readonly PersonId[] _contenders = state.Compiled.Heads[..state.Compiled.Contenders];
    private readonly ulong[] _fileKeys = new ulong[CandidateFinder.Most];
    private readonly PersonId[][] _together = [.. state.Compiled.Parts.Select(parts => new PersonId[parts.Sum(state.Compiled.SeatsOf)])];
    private readonly double[] _esteem = new double[state.Compiled.Classes];
    private readonly PersonId[][] _oldFollowers = [.. state.Compiled.Heads.Select(state.Compiled.Scenario.Cast.OldFollowers)];

    private VoterTable Deciding => state.Gathering.Deciding;

    public override Turn Now => new(state.Clock.Turn);
    public override double Months => state.Clock.Months;
    public override double MonthsGone => state.Compiled.MonthsGone[state.Clock.Turn];
    public override DateOnly Today => state.Clock.Today;
    public override ReadOnlySpan<PersonId> Contenders => _contenders;
    public override ReadOnlySpan<PersonId> Heads => state.Compiled.Heads;
    public override double this[Parameter parameter] => state.Draws[parameter];
    public override int ActiveContenders => state.Contest.ActiveCount;
    public override double Forecast => state.Tally.Forecast;
    public override double ExpectedShare => state.Tally.ExpectedShare;
    public override int UnearnedSteps => state.Sanctions.Unearned;
    public override ReadOnlySpan<(PersonId Head, double Change)> Stakes => state.Stakes.OfHeads;
    public override int Issues => state.Compiled.Issues;

    // A person's id is just an index, so the row of holders can be read without copying.
    public override ReadOnlySpan<PersonId> Holders(OrganId organ) =>
        state.Compiled.Parts[organ.Index].Length > 0
            ? Together(organ.Index)
            : MemoryMarshal.Cast<int, PersonId>(state.Seats.HoldersOf(organ.Index));

    // Anyone who sits in several parts of a joint meeting is one of its members.
    private ReadOnlySpan<PersonId> Together(int organ)
    {
        var all = _together[organ];
        var n = 0;
        foreach (var part in state.Compiled.Parts[organ])
        {
            foreach (var person in MemoryMarshal.Cast<int, PersonId>(state.Seats.HoldersOf(part)))
            {
                if (person.IsNone || PersonId.Find(all.AsSpan(0, n), person) < 0)
                    all[n++] = person;
            }
        }
        return all.AsSpan(0, n);
    }

    public override ReadOnlySpan<PersonId> OldFollowers(PersonId head) =>
        state.Compiled.HeadNumber(head) is >= 0 and var number ? _oldFollowers[number] : [];

    public override bool MayWin(PersonId leader) => state.Compiled.MayWin(leader);

    public override int SizeOf(OrganId organ) => state.Rolls.SizeOf(organ.Index);

    public override double Applicants(OrganId members) => state.Newcomers.Applicants(members.Index);

    public override double Rank(OrganId organ) => state.Compiled.Rank[organ.Index];

    public override bool Sits(PersonId person, OrganId organ) => state.Seats.Sits(person.Index, organ.Index);

    public override bool Belongs(PersonId person, OrganId organ) =>
        Sits(person, organ)
        || (state.Compiled.HasUnseated[organ.Index] && StandingOf(person) is not (Model.Standing.Expelled or Model.Standing.Exiled));

    public override bool KnowsThePast => state.Clock.HasBegun;

    public override Standing StandingOf(PersonId person) => state.Population.Standing[person.Index];

    public override Turn? Since(PersonId person, OrganId organ)
    {
        if (state.Seats.SeatOf(person.Index, organ.Index) is >= 0 and var seat)
            return new Turn(state.Seats.Since[seat]);
        Turn? first = null;
        foreach (var part in state.Compiled.Joins[organ.Index])
        {
            if (Since(person, new OrganId(part)) is { } since && !(first <= since))
                first = since;
        }
        return first;
    }

    public override int AppointeesOf(PersonId head, OrganId organ)
    {
        var appointees = 0;
        foreach (var seat in state.Compiled.MemberSeats[organ.Index])
            appointees += state.Seats.Holder[seat] >= 0 && state.SeatEditor.Appointer[seat] == head.Index ? 1 : 0;
        return appointees;
    }

    public override (int Supporters, int All) CountedMembers(PersonId head, OrganId organ)
    {
        var (supporters, all) = (0, 0);
        foreach (var part in state.Compiled.Joins[organ.Index])
        {
            var there = CountedMembers(head, new OrganId(part));
            (supporters, all) = (supporters + there.Supporters, all + there.All);
        }
        if (state.Rolls.Is(organ.Index) && state.Rolls.Entitled(organ.Index) is > 0 and var members)
            return (HeadOf(head) is >= 0 and var h ? (int)Math.Round(members * state.Rolls.LeaningTo(organ.Index, h)) : 0, members);
        // Delegates have two rows of classes, each with one for each head and one for nobody.
        var row = state.Compiled.HeadCount + 1;
        var counts = state.Compiled.Organs[organ.Index].Counted ? state.ElectorClasses.Counts(organ.Index) : [];
        for (var k = 0; k < counts.Length; k++)
        {
            all += counts[k];
            supporters += k % row == HeadOf(head) ? counts[k] : 0;
        }
        return (supporters, all);
    }

    public override bool Decides(Provision provision) =>
        state.Compiled.ProvisionOf(provision) is not (>= 0 and var index)
        || state.Compliance.Decides(index, state.Compiled.Provisions[index].Key);

    public override bool HasSat(PersonId person, OrganId organ) => state.Service.HasSat(person.Index, organ.Index);

    public override int TermsServed(PersonId person, OrganId organ, bool inARow) => state.Service.Terms(person.Index, organ.Index, inARow);

    public override DateOnly? LeftOn(PersonId person, OrganId organ) =>
        state.Service.Left(person.Index, organ.Index) is { } turn ? state.Compiled.Scenario.Calendar.FirstDayOf(turn) : null;

    public override DateOnly? Born(PersonId person) => person.Index < state.Compiled.People ? state.Compiled.Scenario[person].Born : null;

    public override DateOnly? Joined(PersonId person) =>
        person.Index < state.Compiled.People ? state.Compiled.Scenario[person].Joined : null;

    public override double Loyalty(PersonId from, PersonId to) =>
        HeadOf(to) is >= 0 and var h ? state.Loyalties.LoyaltyTo(from.Index, h) : 0;

    public override void AddFellowship(PersonId with, double factor, Span<double> into)
    {
        for (var tied = state.Loyalties.TiedTo[with.Index]; tied != 0; tied &= tied - 1)
        {
            var h = BitOperations.TrailingZeroCount(tied);
            Lanes.AddScaled(into, factor * state.Loyalties.LoyaltyTo(with.Index, h), Deciding.Leanings(h));
        }
    }

    public override PersonId Patron(PersonId person) =>
        state.Loyalties.PatronOf(person.Index) is >= 0 and var h ? state.Compiled.Heads[h] : PersonId.None;

    public override bool Heard(DocumentId document, OrganId audience) =>
        state.Papers.Heard[(document.Index * state.Compiled.Organs.Length) + audience.Index];

    public override bool Delivered(DocumentId document) => state.Papers.Delivered[document.Index];

    public override bool Settled(DocumentId document) => state.Papers.Settled[document.Index];

    public override ReadOnlySpan<double> OwnStakes => Deciding.OwnStakes;

    public override ReadOnlySpan<double> Ranks => Deciding.Ranks;

    public override ReadOnlySpan<double> Leanings(PersonId head) => Deciding.Leanings(HeadOf(head));

    public override ReadOnlySpan<double> Dependences(PersonId head) => Deciding.Dependences(HeadOf(head));

    public override ReadOnlySpan<double> Esteems(PersonId head) => Deciding.Esteems(HeadOf(head));

    public override ReadOnlySpan<double> Positions(int issue) => Deciding.Positions(issue);

    public override ReadOnlySpan<double> AllPositions => Deciding.AllPositions;

    public override double Hostility(PersonId from, PersonId to) =>
        HeadOf(to) is >= 0 and var h ? state.Loyalties.HostilityTo(from.Index, h) : 0;

    public override double LoyaltySeen(PersonId by, PersonId from, PersonId to, OrganId concerning)
    {
        var seen = Loyalty(from, to);
        return seen + (NoiseOf(by, concerning) * state.Draws.Chance.Normal(Files, FileKey(by, from), state.Clock.Moment));
    }

    public override void LoyaltiesSeen(PersonId by, ReadOnlySpan<PersonId> from, PersonId to, OrganId concerning, Span<double> into)
    {
        var noise = NoiseOf(by, concerning);
        var keys = _fileKeys.AsSpan(0, Math.Min(from.Length, _fileKeys.Length));
        if (keys.Length < from.Length)
        {
            base.LoyaltiesSeen(by, from, to, concerning, into);
            return;
        }
        for (var i = 0; i < keys.Length; i++)
            keys[i] = FileKey(by, from[i]);
        state.Draws.Chance.Normals(Files, keys, state.Clock.Moment, 0, into);
        for (var i = 0; i < into.Length; i++)
            into[i] = Loyalty(from[i], to) + (noise * into[i]);
    }

    private ulong FileKey(PersonId by, PersonId from) => Key.Mix(state.Compiled.PersonKey[by.Index], state.Compiled.PersonKey[from.Index]);

    // Files sharpen the picture of those whom they are about.
    private double NoiseOf(PersonId by, OrganId concerning)
    {
        var files = 0.0;
        foreach (var influence in state.Compiled.Holds(Hold.Papers, concerning.Index))
        {
            if (state.Officers.ActorOf(influence.From) != by.Index)
                continue;
            files = Math.Max(files, state.Compliance.ShareNow[influence.Provision]);
            if (files > 0)
                state.Compliance.Use(influence.Provision);
        }
        return this[state.Compiled.Scenario.Constants.FileNoise] / Math.Sqrt(1 + files);
    }

    public override double Prestige(PersonId seenBy, PersonId of)
    {
        Span<double> prestige = [0];
        PrestigeOf(of, [seenBy], prestige);
        return prestige[0];
    }

    public override void PrestigeOf(PersonId of, ReadOnlySpan<PersonId> seenBy, Span<double> into)
    {
        into.Fill(state.Population.TraitOf(of.Index, Trait.Prestige));
        for (var harming = HeardAgainst(of); harming != 0; harming &= harming - 1)
            state.Hearsay.Harm(BitOperations.TrailingZeroCount(harming), of, seenBy, into);
    }

    public override void AddEsteem(PersonId of, double factor, ReadOnlySpan<PersonId> seenBy, Span<double> into)
    {
        if (HeardAgainst(of) == 0)
        {
            Lanes.Add(into, factor * state.Population.TraitOf(of.Index, Trait.Prestige));
            return;
        }
        var esteem = _esteem.AsSpan(0, seenBy.Length);
        PrestigeOf(of, seenBy, esteem);
        Lanes.AddScaled(into, factor, esteem);
    }

    private uint HeardAgainst(PersonId person) => state.Hearsay.AnyHeard ? state.Papers.Harming(person.Index) : 0;

    public override double Threat(PersonId seenBy, PersonId of)
    {
        var (a, b) = (HeadOf(seenBy), HeadOf(of));
        return a < 0 || b < 0 || a >= state.Compiled.Contenders || b >= state.Compiled.Contenders
            ? 0
            : state.Blocs.Threat[(a * state.Compiled.Contenders) + b];
    }

    public override int Side(PersonId head) =>
        HeadOf(head) is >= 0 and var h && h < state.Compiled.Contenders ? (int)state.Blocs.Side[h] : 0;

    public override int Stand(PersonId head) => state.Sides.StandOf(HeadOf(head));

    public override Phrase ReasonForStand(int voter) => state.Tally.ReasonForSide(voter);

    public override ReadOnlySpan<PersonId> Standing(int side) => state.Sides.Of(side);

    public override double Position(PersonId person, int issue) => state.Population.TraitOf(person.Index, Trait.Issue1 + issue);

    public override ReadOnlySpan<double> PositionsOf(PersonId person) => state.Population.PositionsOf(person.Index);

    public override double Policy(int issue) => state.Opinions.Policy[issue];

    public override bool IsOpen(int issue) => state.OpenIssues.Has(issue);

    public override double BargainingOutcome(int issue) => state.Opinions.Outcome(issue);

    public override double TraitOf(PersonId person, Trait trait) => state.Population.TraitOf(person.Index, trait);

    public override double MonthsSinceMet(OrganId organ) => MonthsGone - state.Compiled.MonthsGone[state.Convocation.LastMet(organ.Index)];

    public override bool Meets(OrganId organ) => state.Sittings.Meets(organ);

    public override ReadOnlySpan<double> Promised => Deciding.Promises;

    public override double SinceAttacked(PersonId head) =>
        HeadOf(head) is >= 0 and var h ? state.Struggle.SinceAttacked(h) : double.PositiveInfinity;

    public override double SinceDefeated(PersonId head) =>
        HeadOf(head) is >= 0 and var h ? state.Struggle.SinceDefeated(h) : double.PositiveInfinity;

    public override double SinceInFaction(PersonId head) =>
        HeadOf(head) is >= 0 and var h ? state.Struggle.SinceInFaction(h) : double.PositiveInfinity;

    public override double FreedomToOrganise(int side) =>
        (state.Sides.IsFaction(side) ? 1 - state.Precedents.Ban() : 1) * state.Police.Allow(state.Sides.Of(side));

    public override double WeakestTie => state.Loyalties.WeakestTie;

    public override bool Recants(PersonId head) => HeadOf(head) is >= 0 and var h && state.Struggle.Recants(h);

    public override PersonId Actor(OrganId organ) => new PersonId(state.Officers.ActorOf(organ.Index));

    public override int MostSeats(OrganId organ) =>
        state.Compiled.SeatsOf(organ.Index) is > 0 and var most ? most : state.Compiled.Organs[organ.Index].MostSeats;

    public override double RankOf(PersonId person) => state.Seats.Rank[person.Index];

    public override double EsteemOf(PersonId person) => state.Population.TraitOf(person.Index, Trait.Prestige);

    public override double FollowingOf(PersonId head) => HeadOf(head) is >= 0 and var h ? state.Followings.Of(h) : 0;

    public override double LeaningTo(PersonId head) => HeadOf(head) is >= 0 and var h ? state.Membership.LeaningTo(h) : 0;

    public override double Exposure(PersonId head) => HeadOf(head) is >= 0 and var h ? state.Exposure.Of(h) : 0;

    public override double Responsibility(PersonId head) => HeadOf(head) is >= 0 and var h ? state.Divisions.Of(h) : 0;

    public override double Members => state.Membership.Size;

    public override HarmfulPaper Document(DocumentId id) => state.Compiled.Scenario.Documents[id.Index];

    private int HeadOf(PersonId person) => state.Compiled.HeadNumber(person);
}
