namespace Apparat.Studies;

/// <summary>The answer in a few sentences: the question as it is asked, then from the first day, then the office against the person.</summary>
internal static class LeadSentences
{
    private const double HardlyEver = 0.05;

    public static IEnumerable<string> Of(ExplanationWording t)
    {
        yield return string.Join(' ', Opening(t));
        if (!t.Answer.Windows[^1].IsForward)
            yield return FromTheStart(t, t.Answer.Windows[0]);
        if (OfficeOrPerson(t) is { } sentence)
            yield return sentence;
        yield return Inputs(t);
    }

    /// <summary>What the numbers rest on.</summary>
    private static string Inputs(ExplanationWording t) =>
        t.Answer.Fit switch
        {
            null => "These results follow from assumed inputs; the model has not been fitted to real data.",
            { Passed: true } fit =>
                $"These results use inputs fitted to the record up to {Figures.Day(fit.Until)}. With the assumed inputs, the first figure would be {Figures.Runs(t.Answer.WithOtherInputs[^1].First)}.",
            var fit =>
                $"These results follow from assumed inputs. What would it take for the record to decide? {FitWording.WhatWould(fit).First()}{(FitWording.WhatWould(fit).Skip(1).Any() ? " The full report lists the rest." : "")}",
        };

    // This paragraph must make sense when read aloud, so each term is explained before a number uses it.
    public static IEnumerable<string> Opening(ExplanationWording t) => [.. HowSure(t), .. MainResult(t)];

    /// <summary>What all tests together allow.</summary>
    private static IEnumerable<string> HowSure(ExplanationWording t)
    {
        var name = InText.Person(t.Answer.Holder);
        yield return WhatHolds(t, name);
        if (t.Answer.Fit is { } fit)
            yield return WhatIsOpen(fit, name);
    }

    /// <summary>The comparison that the question asks for.</summary>
    private static IEnumerable<string> MainResult(ExplanationWording t)
    {
        // A question with a branch asks about the years from that day on.
        var window = t.Answer.Windows[^1];
        var (asked, name) = (window.PowersStruck, InText.Person(t.Answer.Holder));
        yield return $"The model replays {(window.IsForward ? "these years" : $"the years from {Figures.Day(window.From)}{EventOn(t, window.From)}")} many times, and each replay is called a run.";
        yield return $"Winning means that {t.Happens} on {Figures.Day(t.Answer.Scenario.Calendar.Until)}.";
        yield return $"With the powers, {name} wins {Figures.InHundredNamed(asked.First)}.";
        yield return $"Without them, {Turn(asked.Change)} {Figures.Runs(asked.Second)}.";
    }

    private static string WhatHolds(ExplanationWording t, string name)
    {
        var tests = t.Answer.TestsOfThePowers.Where(test => test.Change.IsDefined).ToList();
        var (helps, harms) = (tests.Count(test => test.Change.Low > 0), tests.Count(test => test.Change.High < 0));
        var isNeeded = tests.TrueForAll(test => test.Without.Value <= HardlyEver);
        var powers = $"the powers of {t.Office}";
        const string always = "In every test of this computer model,";
        if (helps + harms == 0)
            return $"In this computer model, {powers} make no clear difference to whether {name} wins.";
        if (helps > 0 && harms > 0)
            return $"The tests of this computer model disagree: {powers} help {name} in {helps} of {tests.Count}, and do harm in {harms}.";
        if (helps > 0 && isNeeded)
            return $"{always} {name} hardly ever wins without {powers}{Enough(tests.Select(test => test.With))}.";
        var effect = helps > 0 ? $"help {name} to win" : $"make {name} less likely to win";
        return helps + harms == tests.Count
            ? $"{always} {powers} {effect}{(helps > 0 ? Enough(tests.Select(test => test.With)) : "")}."
            : $"In this computer model, {powers} {effect}: that is clear in {helps + harms} of {tests.Count} tests, and none shows the opposite.";
    }

    private static string Enough(IEnumerable<Estimate> withPowers) =>
        withPowers.Max(with => with.High) switch
        {
            < 0.5 => ", but they are usually not enough",
            < 0.995 => ", but they are not always enough",
            _ => "",
        };

    private static string WhatIsOpen(FitResult fit, string name) =>
        fit switch
        {
            { Passed: false } =>
                $"The historical record does not decide how likely {name} really was to win, because {FitWording.Why(fit)}.",
            { Outcome.Unknowns: [var first, ..] } => $"The historical record does not decide one thing that matters: {first.Meaning}.",
            _ => "The historical record agrees with this model, but does not decide whether another model would explain it as well.",
        };

    private static string EventOn(ExplanationWording t, DateOnly day) =>
        t.Answer.Scenario.Events.Where(e => e.Date == day).ToList() is [var only] ? $" ({only.UndatedName ?? only.Name})" : "";

    private static string FromTheStart(ExplanationWording t, WindowAnswer window) =>
        $"A second test starts earlier, on {Figures.Day(window.From)}. There {InText.Person(t.Answer.Holder)} wins {Figures.InHundred(window.PowersStruck.First)} with the powers, "
        + $"and {Figures.InHundred(window.PowersStruck.Second)} without ever having them.";

    private static string Turn(Estimate change) =>
        change.Low > 0 ? "that drops to"
        : change.High < 0 ? "that rises to"
        : "it is";

    // What the office does for its holder, and what it would do for the strongest of the others.
    private static string? OfficeOrPerson(ExplanationWording t)
    {
        var rows = t.Answer.Matrix.Rows;
        if (rows.FirstOrDefault(r => r.Contender == t.Answer.Holder) is not { } holder)
            return null;
        var name = InText.Person(t.Answer.Holder);
        var sentence =
            $"Office or person? A smaller test makes each contender {t.Answer.Matrix.Office} from the first day. {Writing.Capital(name)} wins {Figures.InHundred(holder.InOfficeWithPowers)}.";
        return rows.Where(r => r.Contender != t.Answer.Holder).MaxBy(r => r.InOfficeWithPowers.Value) is { } best
            ? $"{sentence} {Writing.Capital(InText.Person(best.Contender))}, the strongest of the others, wins {Figures.InHundred(best.InOfficeWithPowers)}{(Apart(holder.InOfficeWithPowers, best.InOfficeWithPowers) ? "" : ". These runs cannot show which of the two does better")}."
            : sentence;
    }

    private static bool Apart(Estimate a, Estimate b) => a.Low > b.High || b.Low > a.High;
}
