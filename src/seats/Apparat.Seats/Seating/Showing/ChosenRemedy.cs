namespace Apparat.Seats;

/// <summary>A remedy that pictures show in place of the rules as they are.</summary>
/// <param name="Rule">The remedy in words.</param>
/// <param name="Finding">The same with what follows from it.</param>
/// <param name="Outlook">With the course of the remedy.</param>
internal sealed record ChosenRemedy(string Rule, string Finding, SeatOutlook Outlook)
{
    /// <summary>The remedy with these words; null if the answer has none such.</summary>
    public static ChosenRemedy? In(SeatAnswer answer, string? rule)
    {
        if (answer.Bodies is not [{ Drawn: { } outlook }])
            return null;
        if (OutlookWording.Remedies(answer, outlook).FirstOrDefault(one => OutlookWording.Rule(one, outlook) == rule) is not { } remedy)
            return null;
        var finding = $"With the remedy “{rule}”: {OutlookWording.Result(remedy.Course, answer)}";
        return new(rule!, finding, outlook with { Course = remedy.Course });
    }
}
