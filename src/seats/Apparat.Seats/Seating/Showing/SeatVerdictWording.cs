namespace Apparat.Seats;

/// <summary>The sentences that open the answer: a closed circle, the count, and then the day of the majority.</summary>
internal static class SeatVerdictWording
{
    private const int MostTied = 3;
    private const int MostParties = 6;
    private const int UsualAppointers = 6;

    public static IEnumerable<string> Of(SeatAnswer answer) =>
        [
            .. CircleWording.Headline(answer),
            .. answer.Bodies is [var body] ? OfBody(answer, body) : [OfSeveral(answer)],
            .. SignsOfAge(answer),
            .. ReadingWarnings.Of(answer),
            .. answer.List.Disagreements,
        ];

    /// <summary>"a majority", "two thirds" or "5 seats".</summary>
    public static string Goal(SeatAnswer answer) =>
        answer.Share == MajorityRule.OverHalf ? "a majority"
        : answer.Share.Amount.IsShare ? MajorityRule.InWords(answer.Share)
        : Writing.Count(answer.Share.Needed(0), "seat");

    /// <summary>"3", or "2 to 3" within a year of change.</summary>
    public static string Range(AppointerSeats count, int plus = 0) =>
        count.AtLeast == count.AtMost ? $"{count.Seats + plus}" : $"{count.AtLeast + plus} to {count.AtMost + plus}";

    /// <summary>One body among several.</summary>
    public static string InShort(SeatAnswer answer, BodySeats body)
    {
        if (!answer.LeadersAppoint && body.Leaders is [.., var leader])
            return Joined(leader);
        if (body.Foremost is not { } first)
            return $"{body.Sitting} sitting{(body.Vacant > 0 ? $", {body.Vacant} empty" : "")}";
        var held = Range(first, first.Held - first.Seats);
        var count = $"{first.AppointedBy}: {held} of {body.Sitting}{(body.Vacant > 0 ? $" sitting, {held} of {body.Size} seats" : "")}";
        var own = first.HasOwnSeat ? ", with their own seat" : "";
        if (body.LargerClass is { } largest && largest.AtLeast >= body.Needed)
            count = $"\"{largest.AppointedBy}\": {Range(largest)}, {count}";
        return count + own + Indirect(answer, body, first) + new ForecastWording(answer, body).InShort();
    }

    public static string Joined(JoinedUnder leader) =>
        $"{leader.Steps[^1].Joined} of {Writing.Count(leader.Steps[^1].Colleagues, "colleague")} joined under {leader.Leader}";

    /// <summary>Null if the list gives no parties.</summary>
    public static string? ByParty(SeatAnswer answer, BodySeats body)
    {
        if (body.Parties is not [var largest, ..] parties)
            return null;
        var (shown, unknown) = (parties.Take(MostParties).ToList(), body.Sitting - parties.Sum(one => one.Seats));
        var rest = parties.Skip(MostParties).Sum(one => one.Seats) is > 0 and var others ? $" Other parties have {others}." : "";
        var gap = unknown > 0 ? $" The list gives no party for {unknown}." : "";
        if (!answer.List.Parties.AreOfAppointers)
            return $"By \"{answer.List.Parties.Column!.Heading}\", the {body.Sitting} are: {Writing.List(shown.Select(one => $"{one.Seats} {one.Party}"))}.{rest}{gap}";
        var further = Writing.List(shown.Skip(1).Select(one => $"{one.Party} appointers {one.Seats}"));
        return $"{NamedByParty(largest, body)}{(shown.Count > 2 ? ", " : shown.Count > 1 ? ", and " : "")}{further}.{rest}{gap}";
    }

    public static string NamedByParty((string Party, int Seats) total, BodySeats body) =>
        $"{Writing.Capital(total.Party)} appointers named {total.Seats} of the {body.Sitting} members";

    private static string OfSeveral(SeatAnswer answer)
    {
        var bodies = Writing.Count(answer.Bodies.Count(body => body.Size > 0), "body");
        if (answer.Bodies.All(body => body.Foremost is null) || answer.Bodies.Any(body => body.IsIncomplete))
            return $"The list has members of {bodies} on {DateText.Said(answer.On)}.";
        var held = answer.Bodies.Count(body => body.Foremost?.Held >= body.Needed);
        var withOwnSeat = answer.Bodies.Count(body => body.Foremost?.Held >= body.Needed && body.Foremost.Seats < body.Needed);
        var more = withOwnSeat > 0 ? $" With their own seat, they have it in {withOwnSeat} more." : "";
        return answer.List.NamesLeaders
            ? $"In {held} of {bodies}, {Goal(answer)} joined under {answer.Options.By ?? "one leader"}."
            : $"In {held - withOwnSeat} of {bodies}, {answer.Options.By ?? "one appointer"} appointed {Goal(answer)}.{more}";
    }

    private static IEnumerable<string> OfBody(SeatAnswer answer, BodySeats body)
    {
        if (!answer.LeadersAppoint && body.Leaders is [.., var leader])
            return [$"{Joined(leader)}.", "That does not show who chose them, or how they vote."];
        if (body.Sitting == 0 && body.Forecast is null)
            return [$"Nobody in the list has a seat on {DateText.Said(answer.On)}.{Span(body)}"];
        if (body.Foremost is not { } first || (body.Sitting > 0 && !answer.List.Appointers.Any()))
            return WithoutAppointers(answer, body);
        if (answer.HasDoubtfulMajority(body))
            return
            [
                Count(answer, body, first),
                $"Apparat cannot tell whether that is {Goal(answer)}, because the page may have more members.",
            ];
        string?[] sentences = body.IsIncomplete
            ?
            [
                Count(answer, body, first),
                "The list does not have all past members with their dates, so it cannot show a majority on that day.",
            ]
            :
            [
                LargerClass(answer, body),
                Count(answer, body, first),
                Standing(answer, body, first),
                ByParty(answer, body),
                .. new ForecastWording(answer, body).Sentences(),
            ];
        return sentences.OfType<string>();
    }

    private static IEnumerable<string> WithoutAppointers(SeatAnswer answer, BodySeats body)
    {
        string?[] sentences =
        [
            $"The list has {Writing.Count(body.Sitting, "sitting member")}.",
            ByParty(answer, body),
            body.Appointers is [var largest, _, ..]
                ? $"Apparat found no single appointer in it. The largest group is \"{largest.AppointedBy}\" with {Range(largest)}, and it takes {body.Needed} for {Goal(answer)}."
                : "Apparat found no appointer in it. If a column names them, give it that role.",
            .. new ForecastWording(answer, body).Sentences(),
        ];
        return sentences.OfType<string>();
    }

    // A forecast of a majority stays the headline, unless the class has the majority itself.
    private static string? LargerClass(SeatAnswer answer, BodySeats body)
    {
        if (body.LargerClass is not { } largest || (largest.AtLeast < body.Needed && body.Drawn?.Course.Majority is not null))
            return null;
        var standing = largest.AtLeast >= body.Needed ? Goal(answer) : "the largest group";
        return $"{Range(largest)} of {Writing.Count(body.Sitting, "sitting member")} are listed as \"{largest.AppointedBy}\": that is {standing}, but Apparat takes it for no single appointer.";
    }

    private static IEnumerable<string> SignsOfAge(SeatAnswer answer)
    {
        var retired = answer.Bodies.Sum(body =>
            body.Listed.Appointments.Count(seat =>
                seat.Ending == SeatEnding.MandatoryRetirement && seat.Gone!.First <= answer.Options.Today
            )
        );
        var overdue = answer.Bodies.Sum(body => body.Members.Count(member => member.HoldsOver));
        if (retired > 0)
            yield return $"The list looks old: it has {Writing.Count(retired, "member")} past mandatory retirement, not counted here.";
        else if (2 * overdue > answer.Bodies.Sum(body => body.Sitting) && answer.On <= answer.Options.Today)
            yield return "The list looks old: most of its terms have ended.";
        else if (
            answer.Bodies.Any(body => body.Appointers.Count > UsualAppointers)
            && !answer.List.Columns.Exists(column => TellsWhoSits(column.Role))
        )
            yield return "The list has no dates, so any former members in it count as sitting.";
    }

    private static bool TellsWhoSits(string role) =>
        (SeatColumnRoles.IsDated(role) && role != SeatColumnRoles.Born)
        || role is SeatColumnRoles.Status or SeatColumnRoles.Current or SeatColumnRoles.Former;

    private static string Indirect(SeatAnswer answer, BodySeats body, AppointerSeats first)
    {
        if (answer.Circle is not { } circle || circle.By != first.AppointedBy || circle.Body(body.Name) is not { } reached)
            return "";
        var (known, unknown) = (reached.Now.Indirect, circle.Unknown(reached));
        return known + unknown == 0 ? "" : $", plus {known}{(unknown > 0 ? $" to {known + unknown}" : "")} indirectly";
    }

    private static string Span(BodySeats body) =>
        body.Listed.Appointments.Select(seat => seat.From?.First.Year).OfType<int>().ToList() is [_, ..] years
            ? $" Its appointments run from {years.Min()} to {years.Max()}: count a day of that time."
            : " Count another day.";

    private static string Count(SeatAnswer answer, BodySeats body, AppointerSeats first)
    {
        var held = Range(first, first.Held - first.Seats);
        var ofSeats = body.Vacant > 0 ? $" ({held} of {body.Size} seats)" : "";
        var share = $"{held} of {Writing.Count(body.Sitting, "sitting member")}{ofSeats}";
        if (first.HasOwnSeat)
            return $"{first.AppointedBy} and {Range(first)} {(first.AtMost == 1 ? "appointee" : "appointees")} are {share}{Indirect(answer, body, first)}.";
        if (answer.List.NamesLeaders)
            return $"{share} joined under {first.AppointedBy}.";
        var tied = body.Appointers.Where(a => Range(a) == held).Select(a => a.AppointedBy).Where(AppointerNameClassifier.Appoints).ToList();
        if (answer.Options.By is not null || tied.Count < 2)
            return $"{first.AppointedBy} appointed {share}{Indirect(answer, body, first)}.";
        return tied.Count > MostTied ? $"Nobody appointed more than {share}." : $"{Writing.List(tied)} each appointed {share}.";
    }

    private static string? Standing(SeatAnswer answer, BodySeats body, AppointerSeats first)
    {
        var goal = $"{Goal(answer)}{(body.Seats is null && answer.Share.Amount.IsShare ? " of those sitting" : "")}";
        var needed = body.Needed - (first.Held - first.Seats);
        if (first.AtMost < needed)
            return body.Forecast is null ? $"It takes {body.Needed} for {goal}." : null;
        if (first.AtLeast < needed)
            return $"The list's dates are too rough to tell whether that is {goal} on this day.";
        var spell = body.Majorities?.LastOrDefault(s => s.AppointedBy == first.AppointedBy && s.From.First <= answer.On);
        return spell is { TippedBy: { } name } && body.Vacant == 0
            ? $"That is {goal}, reached {spell.From.With("on")} with the seat of {name}."
            : $"That is {goal}.";
    }
}
