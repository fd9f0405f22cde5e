namespace Apparat.Sentences;

/// <summary>Finds who may remove the people of another body at will, and who fills their seats.</summary>
internal sealed class ReplacementReader(ResolvedText text, RowNames names, SizeReader sizes)
{
    private readonly ILookup<NamedBody, Choice> _choices = text.Choices.ToLookup(choice => choice.Of);

    public IEnumerable<Row> Read()
    {
        var removals =
            from statement in text.Statements
            where
                statement is { Act: VerbMeaning.Remove or VerbMeaning.Replace, IsAsserted: true }
                && text.IsAtWill(statement) != Likelihood.No
            from body in statement.Patients.Where(who => who.Sense != Sense.Candidate).Bodies()
            from actor in statement.Actors
            where !body.IsElectorate && actor != body
            select new Removal(statement, actor, body);
        return removals.DistinctBy(one => (one.By, one.From, one.Statement.Act)).SelectMany(RowsOf);
    }

    private static bool MayRefill(LinkSentence sentence) =>
        sentence.Has(Sign.Refilling, isDenied: false) && !sentence.Words.Has("election", "by-election");

    // The learned reader knows whether the members can remove their board.
    private IEnumerable<Row> RowsOf(Removal removal) =>
        removal.By.IsElectorate && removal.From == text.Board ? []
        : IsOverAllSeats(removal) ? PowersOf(removal)
        : removal.By.IsPerson || ChoosesInFirstPeriod(removal) ? WithScope(removal)
        : [];

    private bool ChoosesInFirstPeriod(Removal removal) =>
        _choices[removal.From].Any(choice => choice.By == removal.By && choice.IsOfFirstPeriod);

    // Those who fill some seats mostly remove only from those.
    private bool IsOverAllSeats(Removal removal)
    {
        var ordinary = _choices[removal.From].Where(choice => !choice.IsRefill).ToList();
        var saysAll = removal.Statement.Patients.Exists(who => who.Has("any", "all") && who.Pronoun is null);
        var fillsAll = ordinary.TrueForAll(choice => choice.By == removal.By && choice.Patient.Share is null);
        return !ordinary.Exists(choice => choice.By == removal.By) || saysAll || fillsAll;
    }

    private IEnumerable<Row> WithScope(Removal removal) =>
        PowersOf(removal)
            .Where(row => row is not UnreadRow)
            .SelectMany(
                IEnumerable<Row> (row) =>
                    row is FreeRow free && free.Body == names.IdOf(removal.By)
                        ? [row, new ScopeRow(free.Body, free.Way, [free.Body]) { Sources = row.Sources, Certainty = Certainty.Sure }]
                        : [row]
            );

    private IEnumerable<Row> PowersOf(Removal removal)
    {
        var (statement, by, body) = removal;
        var rows = names
            .AtWill(by, RuleIds.Remove, body, isSure: text.IsAtWill(statement) == Likelihood.Yes, statement.Sentence)
            .LimitedBy(statement, sizes.Of(body));
        if (by.IsElectorate)
            return rows;
        if (statement.Act == VerbMeaning.Replace)
            return [.. rows, .. Refill(by, statement.Sentence)];
        if (_choices[body].Where(choice => choice.IsRefill).ToList() is [_, ..] refills)
            return [.. rows, .. refills.SelectMany(choice => Refill(choice.By, choice.Sentence))];
        return text.WithNext(statement.Sentence).FirstOrDefault(MayRefill) is { } unread
            ? [.. rows, names.Unread(body, LinkKind.Replaces, unread)]
            : rows;

        Row[] Refill(NamedBody chooser, LinkSentence sentence) => names.AtWill(chooser, RuleIds.Vacancy, body, isSure: true, sentence);
    }

    private sealed record Removal(VerbClause Statement, NamedBody By, NamedBody From);
}
