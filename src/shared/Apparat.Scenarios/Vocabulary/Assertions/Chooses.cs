namespace Apparat.Vocabulary;

/// <summary>A body or office fills the seats of another, according to the record, or because its holder was the only person who did.</summary>
[Sentence(
    "{chooser} chooses|choose|chose|elects|elect|elected|appoints|appoint|appointed [members of] {office}",
    Example = "Board chooses Chair"
)]
internal sealed record Chooses(SubjectId Chooser, OrganId Office) : Assertion
{
    protected override Judgement Look(DatedRecord record)
    {
        var office = record.Offices[Office.Index];
        if (office.ChosenBy.IsEmpty)
            return Judgement.Nothing;
        var fact = new RecordedFact(
            null,
            $"{office.Name} was chosen by {string.Join(" and ", office.ChosenBy.Select(record.Name))}",
            office.Grounds
        );
        var chose = office.ChosenBy.Contains(Chooser) || office.ChosenBy.Any(by => HeldAlone(record, by));
        return chose ? Judgement.Holding(fact) : Judgement.Failing(fact);
    }

    private bool HeldAlone(DatedRecord record, SubjectId by) =>
        record.Person(Chooser) is { } person
        && record.Holdings.Any(h => h.Person == person && record.Subject(h.Office) == by && record.Offices[h.Office.Index].Single);
}
