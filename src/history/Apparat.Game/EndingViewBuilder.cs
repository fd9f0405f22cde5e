using System.Globalization;

namespace Apparat.Game;

/// <summary>Sums up a finished game, and sets it beside the record.</summary>
internal static class EndingViewBuilder
{
    public static EndingView Of(GameProgress course)
    {
        var setup = course.Setup;
        var hasRecord = setup.Scenario.Record.Covers.Contains(setup.Prize.Id);
        var reallyLeft = setup.People.Where(p => setup.Recorded(p) is [.., { Until: null }]).ToArray();
        var summary =
            $"Of the {setup.People.Length} contenders, {Who(setup, course.Now.Left)} ended up {setup.InPrize} in {DateText.MonthOf(course.Now.Day)}";
        return new(
            Headline(course),
            course.IsCutShort
                ? setup.Dilemmas.ScriptEnds!
                : $"{summary}{OtherLeaders(course)}.{(hasRecord ? $" In real history {Who(setup, reallyLeft)} did." : "")}",
            [
                .. setup.People.Select(p => new Career(
                    Line(setup, Played(course, p), course.IsCutShort ? course.Now.Day : null),
                    hasRecord ? Line(setup, setup.Recorded(p)) : null,
                    setup.Story.Fates[p]
                )),
            ],
            [.. course.Chairs.Select(chair => new OutcomeExplainer(course, chair).View())],
            Command(course)
        );
    }

    private static string Headline(GameProgress course)
    {
        var (setup, left) = (course.Setup, course.Now.Left);
        if (course.IsCutShort && setup.FirstHolder is { } holder)
            return $"{(course.Chairs.SequenceEqual([holder]) ? "You are" : $"{setup.Name(holder)} is")} out as {setup.Office!.Name}";
        if (course.Chairs is not [var chair])
            return course.Chairs.Intersect(left).ToList() is [_, ..] lasted
                ? $"{setup.Names(lasted)} lasted to the end"
                : "None of you is left";
        return Played(course, chair) switch
        {
            [] => "You never reached the top",
            [.., { Until: { } day }] => $"You lasted {(setup.IsScripted ? $"{setup.InPrize} " : "")}until {DateText.MonthOf(day)}",
            _ when course.Now.MajorityIn(setup.Decisive) is { } ruler && ruler != chair =>
                $"You have a seat. {setup.Name(ruler)} has the power",
            _ => left.Length == 1
                ? $"You outlasted the other {(setup.People.Length > 2 ? "contenders" : "contender")}"
                : "You are still there",
        };
    }

    // Leaders who sit at the top and take sides, but whom nobody has to beat.
    private static string OtherLeaders(GameProgress course)
    {
        var (setup, cast) = (course.Setup, course.Setup.Scenario.Cast);
        var seated = course.Now.Members[setup.Prize.Id].Select(member => member.Person);
        var names = seated.Intersect(cast.Heads).Except(cast.Contenders).Select(p => setup.Scenario[p].Name).ToList();
        return names.Count == 0 || GameSetup.IsPost(setup.Prize) ? "" : $" (beside other members, such as {Writing.List(names)})";
    }

    private static string Who(GameSetup setup, int[] people) =>
        people is [] ? "none" : $"{(people is [_] ? "only " : "")}{setup.Names(people)}";

    private static List<SeatPeriod> Played(GameProgress course, int person)
    {
        var spells = new List<SeatPeriod>();
        foreach (var position in course.Positions)
        {
            var (sat, sits) = (spells is [.., { Until: null }], position.People[person].IsLeft);
            if (sits && !sat)
                spells.Add(new(position.Day, null));
            else if (sat && !sits)
                spells[^1] = spells[^1] with { Until = position.Day };
        }
        return spells;
    }

    private static SeatTimeline Line(GameSetup setup, List<SeatPeriod> spells, DateOnly? cut = null)
    {
        var (first, last) = (setup.FirstDay, setup.Scenario.Calendar.Until);
        var text = spells switch
        {
            [] => "never",
            [.., { Until: { } day }] => string.Create(CultureInfo.InvariantCulture, $"until {day:MMM yyyy}"),
            _ => "to the end",
        };
        return new([.. spells.Select(s => new TimelineSegment(Part(s.From), Part(s.Until ?? cut ?? last)))], text);

        double Part(DateOnly day) => Math.Max(0.0, day.DayNumber - first.DayNumber) / Math.Max(1, last.DayNumber - first.DayNumber);
    }

    // Only for shipped scenarios, so that no name from a visitor's file gets into a command.
    private static string Command(GameProgress course)
    {
        var (setup, deeds) = (course.Setup, course.Rounds.SelectMany(round => round.Deeds).ToList());
        var start = setup.Start.RecordUntil is { } day ? $"the record holds until {day:O}; " : "";
        var changes = start + string.Join("; ", deeds.Select(deed => deed.Describe(setup.Scenario)));
        return setup.ShippedAs is { } name && deeds.Count > 0
            ? $"apparat tell {ScenarioFile.WithoutRecordedStart(name)} --seed {course.Seed} --run {course.Luck} --with \"{changes}\""
            : "";
    }
}
