namespace Apparat.Runs;

/// <summary>Turns what goes on between the entries of a trace into lines of a chronicle.</summary>
internal sealed class AsideWording(Trace trace, TraceEntryWording phrases, ReasonWording reasons)
{
    private readonly Scenario _scenario = trace.Scenario;

    private string DecisiveBody => _scenario.Question is { } question ? phrases.The(question.DecisiveBody, start: false) : "the votes";

    public static string Percent(double share) => Invariant($"{100 * share:0}%");

    /// <summary>Null for what is told elsewhere, or not at all.</summary>
    public ChronicleLine? Line(Aside aside)
    {
        var who = phrases.Name(aside.Person);
        return aside switch
        {
            Parting parting => Of(
                "parted",
                $"{who} stops opposing {phrases.Name(parting.Target)}.",
                reasons.OfSides([(parting.Person, parting.Why)], parting.Target, aside.Turn)
            ),
            Swing swing => Of(
                "swung",
                $"{who}'s share of {DecisiveBody} has {(swing.To > swing.From ? "risen" : "fallen")} from {Percent(swing.From)} to {Percent(swing.To)} since {DateText.MonthOf(_scenario.Calendar.FirstDayOf(swing.Since))}.",
                reasons.OfSwing(swing)
            ),
            Surprise surprise => Of(
                "underrated",
                $"An open vote shows that the rivals underrated {who}: they had seen only {Percent(surprise.Believed / surprise.Real)} of the real support."
            ),
            FactionCharge charge => Of("faction", Condemned(charge)),
            Bedside bedside => Of("bedside", AtTheBedside(bedside)),
            YearOfWork work when Work(work) is [_, ..] text => During(Of("work", text)),
            YearOfWork or Dismissal or HeadStart => null,
        };

        ChronicleLine Of(string kind, string text, string? reason = null)
        {
            var day = _scenario.Calendar.FirstDayOf(aside.Turn);
            return new(day, DateText.MonthOf(day), kind, Writing.Capital(text))
            {
                Person = who,
                Reason = reason,
                Aside = aside,
            };
        }
    }

    /// <summary>Sets the new holder of a title against the leader with most votes; empty if those are not known.</summary>
    public string TitleAndVotes(PersonId holder, Turn when)
    {
        if (trace.Shares.ElementAtOrDefault(when.Index) is not { Count: > 0 } shares)
            return "";
        var ((strongest, share), own) = (shares.MaxBy(leader => leader.Value), shares.GetValueOrDefault(holder));
        var (name, most) = (phrases.Name(strongest), $"{Percent(share)} of {DecisiveBody}");
        return own >= share ? $" In this run, no leader has more votes: {most}."
            : own > 0 ? $" That is the title, but in this run {name} has more votes: {most}, against {Percent(own)}."
            : $" That is the title, but {name} has {(share > 0.5 ? "the" : "more")} votes: {most}.";
    }

    private string Condemned(FactionCharge charge)
    {
        var vote = trace.Entries.Take(charge.Place).Last(e => e.Kind == TraceKind.Voted);
        var stand = vote.Roll!.Lines.Where(line => charge.Members.Contains(line.Voter)).Sum(line => line.Side);
        var (backs, victim) = (stand > 0 || (stand == 0 && vote.Value == 0), phrases.Name(vote.Person));
        var offence =
            vote.Move.Kind == MoveKind.Policy ? $"{(backs ? "backing" : "opposing")} a motion {phrases.Asks(vote)}, and losing"
            : backs ? $"a failed attack on {victim}"
            : $"resisting a motion against {victim}";
        var who = charge.Members is [var one]
            ? $"{phrases.Name(one)} is condemned as part of"
            : $"{phrases.Names(charge.Members)} are condemned as";
        return $"{who} a faction, for {offence}. Rules forbid factions.";
    }

    private string AtTheBedside(Bedside bedside)
    {
        var patient = phrases.Name(bedside.Patient);
        var gain =
            bedside.Part > 0
                ? $"Each month, {Percent(bedside.Part)} of the loyalty to {patient} passes to this go-between."
                : "In this simulation, that wins no supporters.";
        return $"{phrases.Name(bedside.Person)} controls access to the sick {patient}. {gain}";
    }

    private string Work(YearOfWork work)
    {
        var who = phrases.Name(work.Person);
        var average = Math.Round(work.Dismissed / Math.Max(0.01, work.Capacity));
        var effort =
            average < work.Dismissed ? Invariant($", working hard: an average official would manage {average}")
            : average > work.Dismissed ? Invariant($" (an average official would manage {average})")
            : ", as an average official would";
        var readers = Rounded(work.Readers);
        string[] sentences =
        [
            work.Dismissed == 0 ? "" : $"{who}'s office dismisses {Writing.Count(work.Dismissed, "local boss")}{effort}.",
            readers == 0
                ? ""
                : $"{who}'s control of the press wins over about {Writing.Count(readers, "ordinary member")}, who elect delegates.",
        ];
        return string.Join(' ', sentences).Trim();
    }

    // To two digits.
    private static long Rounded(double number)
    {
        var unit = 1L;
        while (number / unit >= 100)
            unit *= 10;
        return (long)Math.Round(number / unit) * unit;
    }

    private ChronicleLine During(ChronicleLine line) =>
        line with
        {
            Day = line.Day.Year == _scenario.Calendar.From.Year ? _scenario.Calendar.From : new(line.Day.Year, 1, 1),
            When = Invariant($"During {line.Day.Year}"),
        };
}
