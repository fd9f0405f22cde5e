namespace Apparat.Vocabulary;

/// <summary>An office or body already existed at this time.</summary>
[Sentence("{office} existed|exists|exist [{days}]", Example = "Chair existed before 1922")]
internal sealed record Existed(OrganId Office, Days? Days = null) : Assertion
{
    public override bool Implies(Assertion other) => other is Existed it && it.Office == Office && LastsInto(Days, it.Days);

    protected override Judgement Look(DatedRecord record)
    {
        var office = record.Offices[Office.Index];
        if (office.Created is not { } created)
            return Judgement.Nothing;
        var fact = new RecordedFact(Stretch.Of(created), $"{office.Name} came into being", office.Grounds);
        return created <= (Days?.Throughout?.From ?? Days?.Some.Until ?? DateOnly.MaxValue)
            ? Judgement.Holding(fact)
            : Judgement.Failing(fact);
    }
}
