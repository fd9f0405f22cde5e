namespace Apparat.Rulebooks;

/// <summary>Says how far an office protects its holder.</summary>
/// <param name="figures">What it rests on.</param>
/// <param name="isGuessed">Whether one of its arrows is only likely.</param>
internal sealed class YearWording(OfficeCount count, YearFigures figures, bool isGuessed)
{
    private readonly Rulebook _book = count.Deciders.Rules.Book;
    private readonly LinkWording _words = new(count.Deciders.Rules.Book);

    /// <summary>Whether a review should say it at once: the holder has half of what it takes, or can block something.</summary>
    public bool IsWorthOpening =>
        !isGuessed
        && (!count.Deciders.IsSizeAssumed || (HasYear && count.AloneFrom is not null))
        && ((count.Stake != Stake.Nothing && 2 * count.Most >= count.Needed) || Blocked is not []);

    private bool HasYear => !isGuessed && !figures.LacksPace && !figures.IsInDoubt;

    private string Holder => _words.The(count.Holder);

    private string NewHolder =>
        _book.IsPerson(count.Holder) && Holder.StartsWith("the ", StringComparison.Ordinal) ? $"a new {_words.Name(count.Holder)}" : Holder;

    private string Body => _words.The(count.Deciders.Id);

    private string OfSeats => $"{count.Needed:N0} of {count.Seats:N0}";

    private bool HasSize => !count.Deciders.IsSizeAssumed;

    private string WhatItTakes => HasSize ? $" It takes {OfSeats}." : "";

    /// <summary>Whether it is open, for want of a size, if the holder's people are ever enough.</summary>
    private bool IsUndecided => figures.TurnsOnMissingSize || (!HasSize && count is { AloneFrom: null, IsCutShort: false });

    private bool Sits => count.Replay.SitsIn(count.Deciders.Id);

    private bool HasTiers => count.Replay.Entered.Count > 1;

    private List<SeatBlock> Won => field ??= [.. count.Replay.Blocks.Where(block => block.Won > 0)];

    /// <summary>The power by which most of the deciding seats are won without being filled, if any.</summary>
    private Link? Gate =>
        Won.Where(block => block.Tier == count.Deciders).MaxBy(block => block.Won)?.WonBy?.Links[0] is { IsGate: true } gate ? gate : null;

    private string Chose =>
        Gate?.Kind switch
        {
            LinkKind.Vets => "approved",
            LinkKind.Nominates => "nominated",
            _ => "chose",
        };

    private string People =>
        HasTiers
            ? $"people who owe their {(Gate is null ? "seats" : "place on the ballot")} to {NewHolder}"
            : $"people whom {NewHolder} {Chose}";

    /// <summary>The other decisions that the holder's people can stop, although they have no majority.</summary>
    private List<string> Blocked => field ??= !HasSize || count.Most >= count.Deciders.Body.Majority ? [] : [.. BlockedDecisions()];

    public YearCount Tell()
    {
        var tiers = figures.TiersFor(count.Own.Length, tier => count.Replay.OwnIn(tier.Id));
        var blocking = Blocked is [] ? "" : $" With {count.Most:N0}, {Holder} can block {Writing.List(Blocked)}.";
        var claim =
            IsUndecided
                ? $"{Holder} {_words.Verb(count.Holder, "decide")} some seats {_words.Among(count.Deciders.Id)}. Whether those are enough depends on the sizes."
            : count.AloneFrom is { } year ? Enough(year)
            : TooFew();
        var headline = Writing.Capital(isGuessed ? $"probably {claim}" : claim);
        return new(_words.Name(count.Holder), count.Needed, tiers, headline + blocking)
        {
            IsExample = !HasYear,
            Notes = [.. OnAllies().Concat(OnRemoval()).Concat(OnOthers()).Distinct()],
            Key =
                $"{(HasTiers ? "owes the seat to" : $"{(Gate is null ? "chosen" : Chose)} by")} {Holder}{(Sits ? $", or is {Holder}" : "")}. It takes {OfSeats}{ForWhat}.",
            Basis = figures.Basis,
            Assumed = [.. figures.Assumed],
            Request = figures.Request,
            Caution =
                $"The count starts when all terms have just begun, and is no forecast. Resignations make it faster, and people may vote against the one who {Chose} them.",
            Figures = figures.All,
        };
    }

    /// <summary>"within two years". Tiers may keep different calendars, so through them it is "in about two years".</summary>
    public static string By(int year, bool hasTiers) =>
        year == 0 ? "on the first day" : $"{(hasTiers ? "in about" : "within")} {InYears(year)}";

    private static string InYears(int years) => years == 1 ? "a year" : $"{NumberWords.Of(years)} years";

    private static string InMonths(int months) =>
        months % NoticeLength.MonthsInAYear == 0 ? InYears(months / NoticeLength.MonthsInAYear) : Writing.Count(months, "month");

    private string InBody(string number) => _words.Counted(number, count.Deciders.Id);

    private string ForWhat => count.Stake == Stake.Removal ? " to block a removal" : "";

    private string Enough(int year)
    {
        var (when, can) = HasYear ? ($"{By(year, HasTiers)}, ", "can") : ("", "can in time");
        var claim = count.Stake switch
        {
            _ when year == 0 && !HasTiers && Won.Exists(block => block.Dismissal is not null) =>
                $"{NewHolder} can {(HasYear || isGuessed ? "" : "probably ")}replace {(HasSize ? InBody(Replaced) : Body)} at will. That is enough to {Aim}",
            Stake.Nothing => $"{NewHolder} {can} {(Gate is null ? "choose" : "decide who may stand for")} a majority of {Body}{Through}",
            _ when HasSize && Sits && count.Most == count.Needed =>
                $"{NewHolder} {can} have {count.Most:N0} of the {count.Seats:N0} votes {_words.Among(count.Deciders.Id)}, counting their own. That is enough to {Aim}",
            _ => $"{People} {(HasYear ? "are" : "can in time be")} enough to {Aim}",
        };
        return HasYear ? $"{when}{claim}." : $"{claim}.{WhyNoYear}{WhatItTakes}";
    }

    private string Replaced =>
        count.Own[0] == count.Seats && !Sits
            ? $"all {NumberWords.Of(count.Seats)}"
            : $"{count.Own[0] - (Sits ? 1 : 0):N0} of the {count.Seats:N0}";

    private string Through =>
        HasTiers ? $", through {Writing.List(count.Replay.Entered.SkipLast(1).Select(tier => _words.The(tier.Id)))}" : "";

    // Where a figure is missing, the request for it says why.
    private string WhyNoYear =>
        figures.WaitsForLife ? " The rules set no pace."
        : figures.Request.Length > 0 ? ""
        : " Apparat is not sure enough of the rules to name a year.";

    private string Aim =>
        count.Stake switch
        {
            Stake.Nothing => "hold a majority",
            Stake.Removal => $"block the removal of {Holder}",
            _ when count.IsForSuccessor => $"choose the next {_words.Name(count.Holder)}",
            _ when count.Term?.Months is null => $"decide who is {_words.Name(count.Holder)}",
            _ => $"re-elect {Holder}",
        };

    private string TooFew()
    {
        if (count.IsCutShort)
            return HasYear && HasSize
                ? $"{Holder} must leave after {InMonths(count.MostMonths!.Value)}, with {InBody($"{count.Most:N0} of the {count.Seats:N0}")}, unless some resign. It takes {count.Needed:N0}."
                : $"{Holder} may have to leave before having enough seats {_words.Among(count.Deciders.Id)}.{WhyNoYear}{WhatItTakes}";
        var has = Sits || HasTiers || Gate is not null ? "can count on" : _words.Verb(count.Holder, "choose");
        var share = $"{Holder} {has} {(count.Deciders.Body.Unexplained > 0 ? "" : "at most ")}{count.Most:N0} of the {count.Seats:N0}";
        return count.Stake switch
        {
            Stake.Nothing => $"{InBody(share)}. A majority takes {count.Needed:N0}.",
            Stake.Removal => $"{share} who can remove {Holder}. It takes {count.Needed:N0} to block that.",
            _ when count.Most >= count.Blocking(count.VotesToCarry) =>
                $"{share} who elect {Holder}. That is short of the {count.Needed:N0} that it takes, but enough to block any rival.",
            _ => $"{share} who elect {Holder}. It takes {count.Needed:N0}.",
        };
    }

    // A guessed majority to amend does not count if it was taken from the sentence on electing or removing the holder.
    private IEnumerable<string> BlockedDecisions() =>
        from power in _book
            .Powers(RuleIds.On(RuleIds.Remove, count.Holder))
            .Concat(_book.Powers(RuleIds.Amend))
            .DistinctBy(power => power.Key)
        where power.Key.Body == count.Deciders.Id && power.Id != count.Decision
        let vote = count.Deciders.Rules.VoteOf(power.Key.Body, power.Way)
        let majority = vote.Rows.Majority
        where majority.IsSure || (power.Id == RuleIds.Amend && !OnOffice.Intersect(majority.Sources).Any())
        where vote.Fewest() is { } carrying && carrying > count.Deciders.Body.Majority && count.Most >= count.Blocking(carrying)
        select (power.Id == RuleIds.Amend ? "a change of the rules" : "their own removal") + Citations.Of(majority.Sources);

    private IEnumerable<Excerpt> OnOffice =>
        new[] { RuleIds.Elect, RuleIds.Remove }.SelectMany(decision =>
            _book.Meeting(count.Deciders.Id).Find(RuleIds.On(decision, count.Holder))?.Sources ?? []
        );

    private IEnumerable<string> OnAllies()
    {
        var (holder, others, lacking) = (Writing.Capital(Holder), count.Seats - count.Most, count.Needed - count.Most);
        if (count.Stake == Stake.Nothing)
            yield return _book.SeatsOf(count.Holder) is null && _book.Find<OutsideRow>(count.Holder) is not { IsOutside: true }
                ? $"Apparat found no rule on who chooses {Holder}."
                : $"Apparat found no rule by which they choose {Holder}.";
        else if (count.AloneFrom is > 0 and var year && HasYear && !count.IsForSuccessor)
            yield return Before(year);
        if (!HasSize || IsUndecided)
            yield break;
        if (count is { Stake: not Stake.Nothing, AloneFrom: null, IsCutShort: false })
            yield return $"{holder} needs {Some(lacking, others)}. {(count.Stake == Stake.Removal ? "A removal" : "A rival")} needs {(count.VotesToCarry > others ? $"at least {NumberWords.Of(count.VotesToCarry - others)} of the {_words.Name(count.Holder)}'s people" : Some(count.VotesToCarry, others))}.";
        if (lacking == 1 && CouldAddOwnVote)
            yield return $"If {Holder} holds one of the other seats, nobody else is needed.";
        if (
            count is { Stake: Stake.Election, AloneFrom: not null, IsForSuccessor: false }
            && count.Needed - (Sits ? 1 : 0) is > 0 and var allies
        )
            yield return $"If others chose {Body} freely, {Holder} would have to persuade {NumberWords.Of(allies)} {(allies == 1 ? "person" : "people")} every time.";
    }

    private bool CouldAddOwnVote =>
        count is { IsCutShort: false, Stake: not Stake.Nothing, MayNotSit: false, Deciders.Id: BodyIds.Board }
        && count.Replay.OwnSeat is not { Seat: HolderSeat.Elected };

    // An election is not the only way to lose an office, and a holder for life faces none.
    private IEnumerable<string> OnRemoval()
    {
        var powers = _book.Powers(RuleIds.On(RuleIds.Remove, count.Holder)).ToList();
        if (count.Stake == Stake.Election && powers is [] && count.Term is { IsForLife: true })
            yield return $"{Writing.Capital(Holder)} serves for life, and so needs no allies to stay. This counts only the succession.";
        foreach (var body in powers.Where(power => power is { IsSure: true, IsShared: false }).Select(power => power.Key.Body))
        {
            if (count.Stake != Stake.Nothing && body != count.Deciders.Id)
                yield return $"But {_words.The(body)} can remove {Holder}.";
            else if (count.Stake == Stake.Election && Blocked is [])
                yield return $"{Writing.Capital(Body)} can also remove {Holder} between elections.";
        }
    }

    private string Before(int year) =>
        (count.Stake, Elections: ((year * NoticeLength.MonthsInAYear) - 1) / count.Term?.Months) switch
        {
            (Stake.Removal, _) => $"Before that, {Holder} needs allies to stay in office.",
            (_, null) => $"Before that, {Holder} needs allies in any election.",
            (_, 0) => "That is in time for the first re-election.",
            (_, { } elections) =>
                $"Before that, {Holder} needs allies in at most {NumberWords.Of(elections)} {(elections == 1 ? "election" : "elections")}.",
        };

    private static string Some(int needed, int others) =>
        needed < others ? $"{NumberWords.Of(needed)} of the other {NumberWords.Of(others)}"
        : others == 1 ? "the other one"
        : $"all {NumberWords.Of(others)} others";

    private IEnumerable<string> OnOthers()
    {
        foreach (var block in Won)
        {
            var chooser = block.Class.Chooser;
            if (block.WonBy?.Links[0] is { IsGate: true } gate)
                yield return $"{Writing.Capital(_words.The(chooser))} still {_words.Verb(chooser, "vote")}, but only on candidates whom {_words.Does(gate.From, gate.Kind == LinkKind.Vets ? "approve" : "nominate")}.";
            else if (block.Class.Group.Consent is { } consent && consent.Id != block.Tier.Id)
                yield return $"{Writing.Capital(_words.The(consent.Id))} must still agree to each choice for {_words.The(block.Tier.Id)}.";
        }
    }
}
