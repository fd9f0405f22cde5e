namespace Apparat.Runs;

/// <summary>What a reader must know about the start of the runs.</summary>
internal static class StartWording
{
    /// <summary>The input that none of the tests of an explanation varies; empty if the scenario does not have it.</summary>
    public static string UntestedSupport(Scenario scenario)
    {
        var holder = scenario.Question!.Holder;
        return scenario.Cast.StartingSupport(holder) is not { } share
            ? ""
            : Invariant(
                $"The model assumes that about {100 * share:0}% of members leaned to {InText.Person(scenario[holder].Name)} at the start. With more, the powers may matter less."
            );
    }

    /// <summary>The first sentence on a scenario whose real seats would give the office back to its holder; else empty.</summary>
    public static string WithoutRealSeats(Scenario scenario) =>
        scenario.RealSeats is { } real
            ? $"This comparison starts in {DateText.MonthOf(scenario.Calendar.From)}, without the real seats of {DateText.MonthOf(real.Until)}, so that somebody else can hold the office."
            : "";
}
