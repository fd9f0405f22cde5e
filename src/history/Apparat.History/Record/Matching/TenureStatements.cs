namespace Apparat.History;

/// <summary>Words the start, the course and the end of each time in office, for the people and offices that a clause names.</summary>
internal static class TenureStatements
{
    private static readonly string[] Taking = ["became", "was appointed", "took over as", "joined", "succeeded as"];
    private static readonly string[] Holding = ["was", "led", "served as"];
    private static readonly string[] Leaving = ["was removed as", "lost", "resigned as", "was replaced as"];

    public static IEnumerable<RecordStatement> For(TextClause clause, FactFinder finder) =>
        from person in clause.Tokens.Where(t => t.IsPerson).DistinctBy(t => t.Name)
        from name in clause.Tokens.Where(t => t.Name is { Offices: [_, ..] })
        from office in name.Name!.Offices.Concat(name.Name.LooseOffices)
        let tenancy = new Tenancy(finder.Record, person.Name!.Person!.Value, office)
        from spell in tenancy.Spells
        from statement in Of(RecordRowLister.Joined(tenancy.His(spell)), person.Name!, name.Name!, office, finder.Lexer)
        select statement;

    private static IEnumerable<RecordStatement> Of(RecordedFact row, NamedEntity person, NamedEntity office, OrganId held, Lexer lexer)
    {
        var (days, dates) = (row.When!.Value, row.Grounds.Dates);
        if (dates?.IsStartUnknown != true)
            yield return Worded(Taking, dates?.Start ?? Stretch.Of(days.From));
        // Nobody says of a candidate who becomes a member that they have lost their seat.
        if (days.Until < DateOnly.MaxValue && office.Offices.Contains(held))
            yield return Worded(Leaving, dates?.End ?? Stretch.Of(days.Until));
        // Members of a body are elected again and again.
        yield return Worded(
            office.Kind == "body" ? [.. Holding, "was elected to"] : Holding,
            days,
            isTenure: dates?.IsStartUnknown != true
        );

        RecordStatement Worded(string[] verbs, Stretch when, bool isTenure = false) =>
            new([row], when, Array.ConvertAll(verbs, Wording), lexer) { IsTenure = isTenure };

        // The name of what is led stands for the office only with a word for its head.
        StatementWording Wording(string verb) =>
            new(
                [
                    SentenceToken.Of(person.Title, person),
                    .. lexer.Shared(office.IsOffice || verb == "led" ? verb : $"{verb} head of"),
                    SentenceToken.Of(office.Title, office),
                ],
                isTrue: true
            );
    }
}
