namespace Apparat.Hall;

/// <summary>Moves and counts in words. A count is always in dots, so that nobody takes it for a real vote.</summary>
internal static class HallWording
{
    public static string Dots(int dots) => Writing.Count(dots, "dot");

    public static string Score(HallCount count) => Invariant($"{Dots(count.For)} to {count.Against}");

    public static HallTally Tally(HallGame game, HallCount count)
    {
        var room = game.RoomNames[count.Room];
        if (count.Vote.Needs != HallMajority.NoneAgainst)
            return new(count.IsWon, $"{room}: you {(count.IsWon ? "win" : "lose")}, with {Score(count)}.", HowItWent(count));
        if (count.IsWon)
            return new(true, $"{room}: nobody is left against you.", null);
        var against = count.Seats.Where(seat => seat.Side == HallSide.Against).Select(NameOf).Distinct().ToList();
        return new(false, against is [] ? $"{room}: nobody is for you." : $"{room}: still against you: {Writing.List(against)}.", null);
    }

    /// <summary>Who is on which side, for an author who must find out why a vote is lost.</summary>
    public static string Sides(HallCount count) =>
        string.Join(
            ' ',
            from seat in count.Seats
            group Invariant($"{NameOf(seat)} {seat.Dots}") by seat.Side into side
            orderby side.Key
            select $"{Writing.Capital(Of(side.Key))}: {string.Join(", ", side)}."
        );

    public static string Of(HallSide side) =>
        side switch
        {
            HallSide.For => "for you",
            HallSide.Against => "against you",
            HallSide.Undecided => "undecided",
            _ => "sitting out",
        };

    public static string Ways(ChapterSurvey survey, HallChapter chapter)
    {
        var both = !chapter.Deals.IsEmpty && !chapter.Cards.IsEmpty;
        var needed = (survey.AppointmentsAloneWin, survey.DealsAloneWin) switch
        {
            (false, false) when both => " Each needs both a deal and an appointment.",
            (false, true) when both => " None wins by appointments alone.",
            (true, false) when both => " None wins without an appointment.",
            _ => "",
        };
        return Invariant(
            $"Of {survey.Lines:N0} ways to play this chapter, {survey.Wins:N0} {(survey.Wins == 1 ? "wins" : "win")}.{needed}"
        );
    }

    public static string? Price(HallDeal deal)
    {
        var until = deal.Lasts switch
        {
            1 => "",
            2 => ", next chapter too",
            _ => Invariant($", for {deal.Lasts} chapters"),
        };
        return deal.HandsOff.IsEmpty ? null : $"Price: hands off {Writing.List(deal.HandsOff.Select(post => post.Name))}{until}.";
    }

    public static IEnumerable<string> Desertions(IEnumerable<HallSeat> seats)
    {
        var deserters = seats.Where(seat => seat.Deserts).DistinctBy(seat => seat.Tenure.Holder).ToList();
        foreach (var seat in deserters.Where(seat => seat.Tenure.AppointedIn is not null))
            yield return $"{seat.Tenure.Holder!.Name}, to whom you gave {seat.Post!.Name}, deserts you for {seat.Leader!.Name}.";
        foreach (var camp in deserters.Where(seat => seat.Tenure.AppointedIn is null).GroupBy(seat => seat.Leader!))
            yield return $"{Writing.List(camp.Select(seat => seat.Tenure.Holder!.Name))} {(camp.Skip(1).Any() ? "lean" : "leans")} to {camp.Key.Name}.";
    }

    /// <summary>Why a move may not follow some others. Null if it may.</summary>
    public static string? WhyNot(HallPosition position, ImmutableArray<HallMove> made, HallMove move)
    {
        if (position.Legal(made).Contains(move))
            return null;
        if (made.Length >= position.Chapter.Moves)
            return $"This chapter has only {Writing.Count(position.Chapter.Moves, "move")}.";
        return move switch
        {
            HallDeal deal when made.Contains(deal) => "That deal is made already.",
            HallDeal { Calls: not null } when made.Any(other => other is HallDeal { Calls: not null }) =>
                "Another room has been called already.",
            HallDeal deal => $"An appointment has broken that deal already. {Price(deal)}",
            HallAppointment { Post: var post } when position.IsOutOfReach(post, made) => $"A deal has put {post.Name} out of reach.",
            HallAppointment { Post: var post } when made.OfType<HallAppointment>().Any(other => other.Post == post) =>
                $"{post.Name} has been filled in this chapter already.",
            HallAppointment { Person: var person } => $"{person.Name} has been given a post already.",
        };
    }

    private static string NameOf(HallSeat seat) =>
        seat switch
        {
            { Post: null } => "an old member",
            { Post.Room: HallRoom.TopTable, Tenure.Holder: { } holder } => holder.Name,
            { Post: var post } => post.Name,
        };

    private static string? HowItWent(HallCount count)
    {
        var undecided = Writing.Count(count.Undecided, "undecided dot");
        var then = count.Ahead switch
        {
            HallSide.For => "then joined you, because you led",
            HallSide.Against => "then joined your rivals, because they led",
            _ => "stayed out, because nobody led",
        };
        string?[] sentences =
        [
            count.Undecided > 0 ? Invariant($"It was {count.FirmlyFor} to {count.FirmlyAgainst} at first. {undecided} {then}.") : null,
            count.For == count.Against ? "A tie is a defeat." : null,
            count is { IsWon: false, Vote.Needs: HallMajority.TwoThirds } ? "You needed two thirds." : null,
        ];
        return string.Join(' ', sentences.OfType<string>()) is [_, ..] text ? text : null;
    }
}
