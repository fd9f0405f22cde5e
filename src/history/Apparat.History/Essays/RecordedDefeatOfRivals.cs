namespace Apparat.History;

/// <summary>A stage of the struggle: rivals who lost their seats at the top, with the year and the fact for the one named first.</summary>
internal sealed record RecordedDefeatOfRivals(string Rivals, string[] Names, int Year, string Fact)
{
    public static IEnumerable<RecordedDefeatOfRivals> All(Scenario scenario, DatedRecord record) =>
        from rivals in scenario.Question?.Rivals ?? []
        let top = scenario.Charter[scenario.Question!.Prize]
        let seat = record.Holdings.Where(h => h.Person == rivals.People[0] && h.Office == top.Id).MaxBy(h => h.From)
        where seat?.Until <= scenario.Calendar.Until
        let day = seat.Until!.Value
        let names = rivals.People.Select(person => scenario[person].Name)
        select new RecordedDefeatOfRivals(
            rivals.Name,
            [.. names],
            day.Year,
            $"{scenario[seat.Person].Name} was out of {top.NameInText} from {DateText.MonthOf(day)}."
        );

    public bool IsNamedIn(AnalysedEssaySentence line) => Names.Any(name => line.Read.Tokens.Exists(t => t.Name?.Title == name));
}
