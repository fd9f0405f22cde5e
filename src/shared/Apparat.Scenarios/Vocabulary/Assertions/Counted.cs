using System.Globalization;

namespace Apparat.Vocabulary;

/// <summary>A number in the record for this time is equal to, above or below another. If sources give different numbers, both are shown.</summary>
[Sentence("{count} were|was|are|is {compared} {number} [{days}]", Example = "the secretaries appointed were at most 31 in December 1923")]
internal sealed record Counted(CountId Count, Compared Compared, int Number, Days? Days = null) : Assertion
{
    protected override Judgement Look(DatedRecord record)
    {
        var rows = record.Counts.Where(c => c.Count == Count && IsIn(c.When, Days)).ToList();
        return Judgement.Weigh(
            [.. rows.Where(c => Compared.Holds(c.Value, Number)).Select(c => Told(record, c))],
            [.. rows.Where(c => !Compared.Holds(c.Value, Number)).Select(c => Told(record, c))]
        );
    }

    internal static RecordedFact Told(DatedRecord record, CountEntry row) =>
        new(row.When, $"{record.CountNames[row.Count.Index]}: {row.Value.ToString("#,0.###", CultureInfo.InvariantCulture)}", row.Grounds);
}
