using Apparat.Vocabulary;
using static Apparat.Reviewing.Grade;

namespace Apparat.Reviewing;

/// <summary>How much a finding matters to the people under the rules. The linter also reports what is harmless or usual in by-laws.</summary>
internal sealed class PointGrader(ReviewContext rules, Point point, OrganId actor)
{
    private const int Year = NoticeLength.MonthsInAYear;
    private const int Handful = 3;

    private OrganId Body => point.Body;

    private Rule Cause => rules.Rule(point.Provisions[0]);

    private bool IsNote => point.Finding.Severity == Severity.Note;

    private bool IsBare => BareMajorityThreshold.Includes(Cause.By(actor).Majority);

    private RowLimits Limits => rules.Rows.Book.LimitsOf(point.Rows[0]);

    private bool NeedsGrounds => Limits.IsLimited;

    // The linter makes a note of an expulsion that can be appealed to others. It cannot see an appeal to an outsider without a name.
    private bool CanBeAppealed => IsNote || Limits.Appeals.Any(appeal => appeal.Key.Body == BodyIds.Outside);

    private bool RestsOnGuessedAppeal => CanBeAppealed && Limits.GuessedAppeal is not null;

    private bool HasPower => rules.HasPower(rules.Whole(Body));

    private bool FillsSeats => rules.Fillings(actor, Body).Any();

    private OrganId? Voters =>
        rules.Elections(Body).FirstOrDefault(election => election.From != election.To && election.Holder != actor)?.Holder;

    public Grade Grade() =>
        point.Kind.IsOnlyRemark
            ? OfGap()
            : PointTable.HeadOf(point.Rule) switch
            {
                "CAP001" => OfOwnSuccessors(),
                "CAP002" => point.Finding.Severity == Severity.Error ? Error
                : IsNote ? Note
                : Warning,
                "CAP003" => OfExpulsion(),
                "CAP004" => rules.IsWithin(Body, actor) ? None : Warning,
                "CAP005" => FillsSeats && IsBare ? Warning : Common,
                "CAP006" => OfVacancies(),
                "CAP007" => OfAmendingAlone(),
                "CAP008" => rules.Charter.Norms<WaitingNorm>().Any() ? Common : Warning,
                "CAP009" => OfNewcomers(),
                "CAP012" => OfEasyAmending(),
                "CAP016" => !HasPower || NeedsGrounds ? None
                : FillsSeats && Cause is not Suspends ? Error
                : Warning,
                "CAP017" => !HasPower || Voters is null ? None
                : NeedsGrounds ? Warning
                : Error,
                "BAL001" => rules.AreMembers(actor) || Voters is null ? None
                : rules.Charter.IsUnder(actor, Body) ? Error
                : Warning,
                "BAL002" => Voters is null ? None : Warning,
                "BAL004" => rules.Charter.Norms<ProxyNorm>().Any(proxies => rules.IsBinding(proxies.Name)) ? Common : Warning,
                "INF003" => IsNote || !HasPower ? None : Warning,
                // Dissolving and expelling are meant to be hard.
                "MTG001" => Cause is Amends or Dismisses or Recalls ? Warning : None,
                "MTG002" or "MTG003" or "MTG004" => OfQuorum(Cause.NormOf<QuorumNorm>()!),
                "MTG005" => OfNoMeeting(),
                "MTG008" => HasPower ? Note : None,
                "TEN001" or "TEN002" => OfTenure(),
                "TEN004" => rules.AreMembers(actor) || rules.AreMembers(Body) ? None : Warning,
                _ => Warning,
            };

    /// <summary>Nearly all boards fill vacancies, and amend alone where there are no members. Nearly all members can expel one of their own.</summary>
    public bool IsUsual() =>
        rules.IsDocument
        && PointTable.HeadOf(point.Rule) switch
        {
            "CAP003" => RestsOnGuessedAppeal,
            "CAP006" => true,
            "CAP007" => rules.Members is null && rules.Rows.Book.Find<BodyRow>(BodyIds.Members) is { Exists: false, Trust: Trust.Sure },
            "CAP016" => rules.AreMembers(Body),
            "GAP004" => rules.Members is not null && !rules.AreMembers(Body),
            _ => false,
        };

    private Grade OfGap() =>
        point.Rule switch
        {
            "GAP002"
                when rules
                    .Bodies(point.Finding)
                    .SelectMany(rules.Elections)
                    .Any(e => e.From == e.To || rules.Charter.SizeOf(e.Held) == 1) => None,
            "GAP005" when rules.Charter.SizeOf(Body) == 2 => None,
            _ => Common,
        };

    private Grade OfOwnSuccessors()
    {
        var isChecked = Cause.TailOf<Consent>() is not null || Cause.NormOf<TopUpNorm>() is not null;
        var isShared = rules.Elections(Body).Any(election => election.From != election.To);
        return rules.AreMembers(Body) ? Common
            : isChecked || rules.Charter.SizeOf(Body) == 1 ? None
            : !isShared ? Error
            // Seats that a board fills beside elected ones are told as a loophole.
            : Body == rules.Board ? None
            : Common;
    }

    private Grade OfExpulsion()
    {
        var reviews = rules.Charter.Graph.Edges.Where(edge => edge.Held == actor && rules.Overrules(edge)).ToList();
        var hasNoAppeal =
            rules.Rows.On(new(BodyIds.Members, RuleIds.Appeal)) is GapRow gap
            && (gap.IsConfirmed || rules.IsSilent(ByLawTopic.Appeal, actor));
        var isFinal = reviews is [] && hasNoAppeal;
        var hasNoKnownLimit = Limits.Leeway < Leeway.Hedged;
        return RestsOnGuessedAppeal ? Note
            : CanBeAppealed ? None
            : reviews.Exists(review => rules.AreMembers(review.Holder)) ? Common
            : isFinal && hasNoKnownLimit && Cause is not Suspends ? Error
            : Warning;
    }

    private Grade OfVacancies()
    {
        var isSmallMatter = rules.Charter.SizeOf(Body) < Handful || !HasPower;
        if (isSmallMatter || rules.AreMembers(actor) || Voters is not { } voters || !rules.AreMembers(voters))
            return None;
        // Voters who elect every year, or whenever they meet, could hardly have been asked any sooner.
        var isElectedSoon = rules.Term(Body) <= Math.Max(Year, rules[rules.Charter.Graph.WhoMeets(voters)].Meets.EveryMonths);
        return isElectedSoon || Cause.Tails.Any(tail => tail.Ends is not null) ? Common : Warning;
    }

    private Grade OfAmendingAlone()
    {
        if (rules.Members is not null)
            return IsBare ? Error : Warning;
        var majority = Cause.By(Body).Majority;
        var isEasierIfFewCome =
            majority.Base <= MajorityBase.Present
            && rules.QuorumOf(Body) is { } quorum
            && majority.Needed(quorum) < rules.Charter.VotesFor(Body, majority).Needed;
        return IsBare || isEasierIfFewCome ? Warning : Common;
    }

    // Once the routes are known, they show what a majority of the members can do: it is their way back, and no fault.
    private Grade OfEasyAmending()
    {
        var isSetByLaw = rules.Charter.Norms<AmendmentNorm>().Any(way => rules.IsBinding(way.Name));
        return rules.AreMembers(Body) && IsBare && !isSetByLaw && rules.Control is not { Missing: [] } ? Warning : None;
    }

    private Grade OfNewcomers()
    {
        var isOpen = rules.Control is { Missing: [] } study
            ? study.Routes.Exists(route => route.Group.Kind == ControlGroup.Newcomers)
            : !rules.IsDocument || rules.Rows.OpenDoor is not null;
        return rules.ElectedBy(Body) is null ? None
            : isOpen && !IsNote ? Warning
            : Common;
    }

    private Grade OfQuorum(QuorumNorm quorum)
    {
        var least = quorum.Least;
        if (quorum.Adjourned)
            return least is { IsShare: false, Number: <= Handful } && rules.QuorumOf(Body) > Handful ? Warning : Common;
        if (!HasPower)
            return None;
        if (point.Kind.Lacks != ByLawTopic.FailedMeeting)
        {
            var isHeadCount =
                !least.IsShare && point.Rows.OfType<RuleRow>().SelectMany(RowAnswers.CountsOf).All(count => !count.Amount.IsShare);
            var isCounted = isHeadCount || rules.SureSize(quorum.Of) is not null;
            var isCustomary = IsNote && (rules.AreMembers(Body) || least.IsShare);
            return isCounted && !isCustomary ? Warning : Common;
        }
        var isHighAtAnySize = least.IsShare && (point.Rule == "MTG004" || 3 * least.Number >= 2 * least.OutOf);
        var isHigh = !IsNote && (isHighAtAnySize || !rules.IsAssumed(quorum.Of, AssumedFacts.Size));
        return isHigh && !rules.Charter.NormsOn<QuorumNorm>(Body).Any(other => other.Norm.Adjourned) ? Warning : None;
    }

    private Grade OfNoMeeting()
    {
        var months = rules
            .Bodies(point.Finding)
            .Where(rules.AreMembers)
            .Prepend(Body)
            .Where(meeting => !rules.IsAssumed(meeting, AssumedFacts.Calendar))
            .Select(meeting => rules[meeting].Meets.EveryMonths)
            .FirstOrDefault(every => every > 0);
        // With no calendar and nobody to call them, they may vote by ballot and never meet.
        var mustWait = months == 0 ? rules.Charter.NormsOn<CallNorm>(Body).Any() : months > Year / 2;
        return mustWait && rules.ElectedBy(Body) is not null ? Warning : None;
    }

    private Grade OfTenure()
    {
        if (point.Provisions.IsEmpty || !HasPower || rules.AreMembers(Body))
            return None;
        if (point.Kind.Lacks == ByLawTopic.Term)
            return rules.HasPower(Body) ? Warning : None;
        // A document seldom says of its chair what it has said of the whole board.
        if (Body == rules.Chair && rules.Board is { } board && rules.ElectedBy(actor) == board)
            return None;
        return (rules.AreMembers(actor), rules.Term(Body)) switch
        {
            (false, null or <= Year) => Common,
            (true, <= Year) => Note,
            _ => Warning,
        };
    }
}
