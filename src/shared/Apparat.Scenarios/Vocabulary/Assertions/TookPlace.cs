namespace Apparat.Vocabulary;

/// <summary>An event in the record happened in this time.</summary>
[Sentence("{event} happened|happens|happen [{days}]", Example = "the founding happened before 1922")]
internal sealed record TookPlace(EventId Event, Days? Days = null) : Assertion
{
    public override bool Implies(Assertion other) => other is TookPlace it && it.Event == Event && FallsInto(Days, it.Days);

    protected override Judgement Look(DatedRecord record)
    {
        var rows = record.Events.Where(e => e.Event == Event).ToList();
        RecordedFact Told(EventEntry e) => new(e.When, record.EventNames[e.Event.Index], e.Grounds);
        return Judgement.Weigh(
            [.. rows.Where(e => IsIn(e.When, Days)).Select(Told)],
            [.. rows.Where(e => !IsIn(e.When, Days)).Select(Told)]
        );
    }
}
