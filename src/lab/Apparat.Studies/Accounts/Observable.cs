namespace Apparat.Studies;

/// <summary>
/// Summary statistic: a fact read in the same way from the record and from runs, sorted into a few categories, to tell how near a run
/// comes to the record.
/// </summary>
/// <param name="Columns">The columns of the table of runs it is read from.</param>
internal abstract record Observable(ImmutableArray<string> Columns)
{
    private const double Seldom = 0.01;

    /// <summary>Which kind it is, from 0; one value a column.</summary>
    public abstract int KindOf(ReadOnlySpan<double> values);

    /// <summary>Its kind in each run.</summary>
    public int[] In(Rows rows)
    {
        var columns = Columns.Select(c => rows[c]).ToArray();
        var kinds = new int[rows.Count];
        Span<double> values = stackalloc double[4];
        for (var run = 0; run < kinds.Length; run++)
        {
            for (var c = 0; c < columns.Length; c++)
                values[c] = columns[c][run];
            kinds[run] = KindOf(values[..columns.Length]);
        }
        return kinds;
    }

    /// <summary>Its kind on the record.</summary>
    public int On(RecordedRow record) => KindOf([.. Columns.Select(c => record[c])]);

    /// <summary>
    /// What the record of a scenario settles and runs may differ in: in which year each outcome first held for each contender, who of two
    /// fell first, how long it was from one loss to the next, and measures of bodies, cut into equal parts of the runs. The main outcome is
    /// left out, since it is what is to be explained.
    /// </summary>
    /// <param name="record">What its record settles.</param>
    /// <param name="rows">The runs. What is the same on the record and in all but fewer than one in a hundred of them is left out.</param>
    public static ImmutableArray<Observable> All(Scenario scenario, RecordedRow record, Rows rows)
    {
        var people = scenario.Cast.Contenders.Select(c => scenario[c]).ToArray();
        var all = new List<Observable>();
        foreach (var outcome in scenario.Outcomes.Where(o => o.Name != scenario.Question?.Headline))
            all.AddRange(people.Select(p => new FirstTime(scenario, outcome, p)));
        if (scenario.Question?.Fall is { } fall && scenario.Outcomes.FirstOrDefault(o => o.Name == fall) is { } falls)
        {
            for (var a = 0; a < people.Length; a++)
            {
                for (var b = a + 1; b < people.Length; b++)
                    all.Add(new WhoFirst(falls, people[a], people[b]));
            }
            // The same said of another organ is another step of the same ladder.
            foreach (var other in scenario.Outcomes.Where(o => o != falls && o.Condition.GetType() == falls.Condition.GetType()))
                all.AddRange(people.Select(p => new BetweenSteps(scenario.Calendar, falls, other, p)));
        }
        foreach (var measure in scenario.Measures)
        {
            foreach (var person in measure.IsOfNobody ? people.Take(1) : people)
            {
                if (record.Has(ColumnName.Of(measure, person)))
                    all.Add(new Parts(measure, person, rows));
            }
        }
        return [.. all.Where(o => o.Columns.All(record.Has) && Tells(o, record, rows))];
    }

    // What hardly ever is otherwise, in runs as on the record, tells no runs apart; and with more runs there would be ever more of it.
    private static bool Tells(Observable observable, RecordedRow record, Rows rows)
    {
        var kinds = observable.In(rows).CountBy(k => k).OrderByDescending(k => k.Value).ToList();
        if (kinds.Count == 0)
            return false;
        var all = kinds.Sum(k => k.Value);
        return all - kinds[0].Value >= Seldom * all || observable.On(record) != kinds[0].Key;
    }
}
