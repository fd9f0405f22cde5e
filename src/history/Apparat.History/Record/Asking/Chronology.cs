using Apparat.Vocabulary;

namespace Apparat.History;

/// <summary>Lists the events, votes and undisputed acts of a record by date.</summary>
internal static class Chronology
{
    // Acts often repeat an event or each other in other words. One is shown if it lasts over a year, or if its days have no event.
    public static IEnumerable<RecordedFact> Of(DatedRecord record)
    {
        var acts = record
            .Acts.Select(a => new Underwent(a.Subjects, a.Act, a.Place).Judge(record))
            .Where(j => j.Truth == Truth.Holds)
            .SelectMany(j => j.For)
            .Where(f => f.When is { } days && (days.From.AddYears(1) <= days.Until || !record.Events.Any(e => e.When.Meets(days))))
            .OrderByDescending(f => f.Text.Length)
            .DistinctBy(f => f.When!.Value.Until);
        return record
            .Events.Select(e => new RecordedFact(e.When, record.EventNames[e.Event.Index], e.Grounds))
            .Concat(record.Votes.Select(v => v.Vote).Distinct().SelectMany(vote => new Carried(vote).Judge(record).For))
            .Concat(acts)
            .OrderBy(f => f.When!.Value.From);
    }
}
