namespace Apparat.History;

/// <summary>Packs the tables of a case. <see cref="CaseTablesReader"/> has the same methods in the same order.</summary>
internal sealed class CaseTablesWriter(PackWriter pack)
{
    private readonly Dictionary<Grounds, int> _grounds = [];

    public void Tables(CaseTables tables)
    {
        pack.Text(tables.Name);
        pack.Days(tables.Period);
        pack.Text(tables.Holder);
        pack.Each(tables.Sources, Source);
        Record(tables.Record);
        Textbook(tables.Textbook);
        pack.Each(tables.OtherNames, Alias);
        pack.Each(tables.LooseNames, Alias);
    }

    private void Alias((string Alias, string Name) name)
    {
        pack.Text(name.Alias);
        pack.Text(name.Name);
    }

    private void Source(Source source)
    {
        pack.Text(source.Key);
        pack.Text(source.Kind);
        Pairs(source.Fields);
        Pairs(source.Tex);
        pack.Texts(source.Surnames);
    }

    private void Pairs(IEnumerable<KeyValuePair<string, string>> pairs) => pack.Each(pairs, pair =>
        {
            pack.Text(pair.Key);
            pack.Text(pair.Value);
        });

    private void Record(DatedRecord record)
    {
        pack.Texts(record.People);
        pack.Texts(record.Others);
        pack.Texts(record.ActNames);
        pack.Texts(record.CountNames);
        pack.Texts(record.VoteNames);
        pack.Texts(record.EventNames);
        pack.Each(record.Offices, Office);
        pack.Each(record.Holdings, Holding);
        pack.Each(record.Lives, Life);
        pack.Each(record.Acts, Act);
        pack.Each(record.Counts, Count);
        pack.Each(record.Votes, Vote);
        pack.Each(record.Events, Event);
    }

    private void Office(OfficeEntry office)
    {
        pack.Text(office.Name);
        pack.Flag(office.Single);
        pack.Day(office.Created);
        pack.Days(office.Covered);
        Subjects(office.ChosenBy);
        Grounds(office.Grounds);
    }

    private void Subjects(ImmutableArray<SubjectId> subjects) => pack.Each(subjects, subject => pack.Number(subject.Index));

    private void Holding(Holding held)
    {
        pack.Number(held.Person.Index);
        pack.Number(held.Office.Index);
        pack.Day(held.From);
        pack.Day(held.Until);
        Grounds(held.Grounds);
        pack.Day(held.SeenUntil);
    }

    private void Life(Life life)
    {
        pack.Number(life.Person.Index);
        pack.Day(life.Born);
        pack.Day(life.Died);
        Grounds(life.Grounds);
    }

    private void Act(ActEntry act)
    {
        pack.Text(act.Id);
        pack.Number(act.Act.Index);
        Subjects(act.Subjects);
        pack.OptionalNumber(act.Place?.Index);
        Subjects(act.By);
        pack.Days(act.When);
        pack.Number((int)act.Happened);
        Grounds(act.Grounds);
    }

    private void Count(CountEntry count)
    {
        pack.Number(count.Count.Index);
        pack.Fraction(count.Value);
        pack.Days(count.When);
        Grounds(count.Grounds);
    }

    private void Vote(VoteEntry vote)
    {
        pack.Number(vote.Vote.Index);
        pack.Day(vote.Day);
        pack.Text(vote.Body);
        pack.OptionalNumber(vote.For);
        pack.OptionalNumber(vote.Against);
        pack.OptionalNumber(vote.Abstained);
        Grounds(vote.Grounds);
    }

    private void Event(EventEntry entry)
    {
        pack.Number(entry.Event.Index);
        pack.Days(entry.When);
        Grounds(entry.Grounds);
    }

    private void Textbook(EssayReferenceFacts textbook)
    {
        pack.Each(textbook.Facts, NamedFact);
        pack.Each(textbook.Dated, NamedFact);
        pack.Each(textbook.Views, Side);
        pack.Each(textbook.Wordings, Wordings);
        pack.Each(textbook.Causes, Cause);
        Pairs(textbook.Kinds);
        pack.Each(textbook.Topics, Topic);
        pack.Each(textbook.Lesson, Lesson);
    }

    private void NamedFact(NamedFact named)
    {
        pack.Text(named.Id);
        Fact(named.Fact);
    }

    private void Side(DisputeSide side)
    {
        pack.Text(side.Id);
        pack.Text(side.Holder);
        pack.Text(side.Cause);
        Fact(side.Fact);
    }

    private void Wordings(FactWordings row)
    {
        pack.Text(row.Id);
        pack.Days(row.When);
        pack.Texts(row.Says);
        pack.Texts(row.Denies);
    }

    private void Cause(StandardExplanation cause)
    {
        pack.Text(cause.Id);
        pack.Text(cause.Name);
        pack.Texts(cause.Cues);
        if (pack.Has(cause.Fact))
            Fact(cause.Fact!);
        pack.Text(cause.Recount);
        pack.Text(cause.Phrase);
        pack.Text(cause.Prompt);
        pack.Texts(cause.Hints);
        pack.Text(cause.Objection);
    }

    private void Topic(TopicRow topic)
    {
        pack.Text(topic.Id);
        pack.Number((int)topic.Kind);
        pack.Text(topic.Question);
        pack.Texts(topic.Cues);
        pack.Text(topic.Answer);
        pack.Texts(topic.Facts);
        Span(topic.Span);
        pack.Texts(topic.Myth);
    }

    private void Lesson(LessonRow row)
    {
        pack.Number((int)row.Part);
        pack.Text(row.About);
        pack.Text(row.Text);
        pack.Text(row.Credit);
        pack.Text(row.Question);
        pack.Text(row.Answer);
    }

    private void Fact(RecordedFact fact)
    {
        pack.Days(fact.When);
        pack.Text(fact.Text);
        Grounds(fact.Grounds);
    }

    // Facts are equal only if they have the very same list of sources. So grounds are written once, and after that by their number.
    private void Grounds(Grounds grounds)
    {
        var isNew = _grounds.TryAdd(grounds, _grounds.Count);
        pack.Number(_grounds[grounds]);
        if (!isNew)
            return;
        pack.Text(grounds.Note);
        pack.Texts(grounds.Sources);
        pack.Number((int)grounds.Confidence);
        Span(grounds.Span);
        pack.Flag(grounds.IsChecked);
        pack.Text(grounds.Id);
        if (!pack.Has(grounds.Dates))
            return;
        pack.Days(grounds.Dates!.Start);
        pack.Days(grounds.Dates.End);
    }

    private void Span(SourceSpan span)
    {
        pack.Text(span.File);
        pack.Number(span.Line);
        pack.Number(span.Column);
        pack.Number(span.Length);
    }
}
