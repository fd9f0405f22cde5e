using Apparat.Vocabulary;

namespace Apparat.History;

/// <summary>A row of the record as a language model sees it.</summary>
internal sealed record RecordRow(RecordedFact Fact)
{
    /// <summary>If it is what somebody holds, or one account of several: all sides. Empty for a fact.</summary>
    public ImmutableArray<RecordedFact> Sides { get; init; } = [];

    /// <summary>Stays when other rows come or go. Empty for seats, lives, votes and counts, which are known by what they state.</summary>
    public string Id { get; init; } = Fact.Grounds.Id;

    /// <summary>It cites a text that was opened. No mark may rest on another row.</summary>
    public bool IsSourced => Fact.Grounds is { IsChecked: true, Sources.IsEmpty: false };

    public bool IsView => !Sides.IsEmpty;

    /// <summary>What the pupil sees where a mark cites it.</summary>
    public ImmutableArray<RecordedFact> Shown => IsView ? Sides : [Fact];

    public string Text =>
        $"{(IsView ? "View: " : "")}{ClaimPhrases.InASentence(Fact)}{(Fact.Grounds.Note is [_, ..] note ? $" ({note})" : "")}";
}

/// <summary>Lists the whole record.</summary>
internal static class RecordRowLister
{
    public static ImmutableArray<RecordRow> Of(DatedRecord record, EssayReferenceFacts textbook)
    {
        var facts = textbook
            .Facts.Select(row => row.Fact)
            .Concat(record.Events.Select(e => new RecordedFact(e.When, record.EventNames[e.Event.Index], e.Grounds)))
            .Concat(Votes(record))
            .Concat(Counts(record))
            .Concat(Lives(record))
            .Concat(Foundings(record))
            .Concat(Posts(record));
        return
        [
            .. facts
                .Select(fact => new RecordRow(fact))
                .Concat(Acts(record))
                .Concat(Views(textbook))
                .DistinctBy(row => (row.Text, row.IsSourced)),
        ];
    }

    private static IEnumerable<RecordedFact> Votes(DatedRecord record) =>
        record
            .Votes.Select(row => row.Vote)
            .Distinct()
            .Select(vote => new Carried(vote).Judge(record))
            .SelectMany(v => v.For.Concat(v.Against));

    // The record also keeps each vote as counts.
    private static IEnumerable<RecordedFact> Counts(DatedRecord record) =>
        from row in record.Counts
        let name = record.CountNames[row.Count.Index]
        where !name.StartsWith("votes ", StringComparison.Ordinal)
        select new RecordedFact(row.When, FormattableString.Invariant($"{name}: {row.Value}"), row.Grounds);

    private static IEnumerable<RecordedFact> Lives(DatedRecord record)
    {
        foreach (var life in record.Lives)
        {
            if (life.Born is { } born)
                yield return new(Stretch.Of(born), $"{record.People[life.Person.Index]} was born", life.Grounds);
            if (life.Died is { } died)
                yield return new(Stretch.Of(died), $"{record.People[life.Person.Index]} died", life.Grounds with { Note = "" });
        }
    }

    private static IEnumerable<RecordedFact> Foundings(DatedRecord record) =>
        from office in record.Offices
        where office.Created is not null
        select new RecordedFact(Stretch.Of(office.Created!.Value), $"{office.Name} came into being", office.Grounds);

    private static IEnumerable<RecordedFact> Posts(DatedRecord record) =>
        from held in record.Holdings.DistinctBy(held => (held.Person, held.Office))
        let tenancy = new Tenancy(record, held.Person, held.Office)
        from spell in tenancy.Spells
        select Joined(tenancy.His(spell));

    /// <summary>Terms that follow one another, as one row. Told term by term, a seat would seem to have been lost at each election.</summary>
    public static RecordedFact Joined(ImmutableArray<RecordedFact> terms) =>
        new(
            new(terms[0].When!.Value.From, terms.Max(term => term.When!.Value.Until)),
            terms[0].Text,
            terms.Select(term => term.Grounds).Aggregate((first, next) => first.FollowedBy(next))
        );

    private static IEnumerable<RecordRow> Acts(DatedRecord record) =>
        from sameId in record.Acts.GroupBy(act => act.Id, StringComparer.Ordinal)
        let rows = ActDisputeChecker.WithoutRepeats(sameId)
        let sides = rows.Select(act => Underwent.Told(record, act)).ToImmutableArray()
        from act in rows
        let isOneSide = ActDisputeChecker.IsDisputed(rows) || ActDisputeChecker.Differs(act, rows[0])
        select new RecordRow(Underwent.Told(record, act)) { Sides = isOneSide ? sides : [] };

    private static IEnumerable<RecordRow> Views(EssayReferenceFacts textbook) =>
        from dispute in textbook.Views.GroupBy(view => view.Id, StringComparer.Ordinal)
        from side in dispute
        select new RecordRow(side.Fact) { Id = side.Side, Sides = [.. dispute.Select(view => view.Fact)] };
}
