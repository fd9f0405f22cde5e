namespace Apparat.Studies;

/// <summary>Who was responsible for the recorded votes of the years asked about.</summary>
internal static class VoteResponsibilitySection
{
    private const string Majority = "more than half of those voting";

    /// <summary>The section; null if no division of those years is recorded.</summary>
    public static Section? Of(Scenario scenario, Frame frame)
    {
        var calendar = scenario.Calendar;
        var divisions = frame.Divisions.Where(d => d.Date.Year >= calendar.From.Year && d.Date <= calendar.Until).ToList();
        if (divisions.Count == 0)
            return null;
        var report = ResponsibilityReport.OfRecord(scenario.Name, divisions, voting => (voting / 2) + 1, Majority, frame);
        return new(
            "votes",
            "Who was responsible for each recorded vote?",
            [
                .. report.Lead.Select(l => new Paragraph(l)),
                .. report.Sections[0].Blocks,
                .. report.Sections.Skip(1).Select(s => new Folded(s.Heading, s.Blocks)),
            ]
        );
    }
}
