namespace Apparat.History;

/// <summary>Cards as a report of tables, for a screen.</summary>
internal static class CardReport
{
    private static readonly string ScopeId = new ScopeOfTheQuestion().Id;

    /// <summary>Every card alone and off alone, and what each did against whom.</summary>
    /// <param name="colophon">How it was made.</param>
    /// <param name="provisions">The provisions of the charter in words; by their numbers unless given.</param>
    public static Report Of(CardTable table, ImmutableArray<string> colophon, ImmutableDictionary<string, string>? provisions = null)
    {
        var t = new CardResultsWording(table, provisions ?? []);
        return new(
            table.Scenario.Question!.Text,
            [.. table.Judgement, .. t.Lead(), t.HowToRead],
            [
                new("cards", "Card by card", [EachCard(t)]),
                .. ByStage(t),
                new(
                    "in-short",
                    "In short",
                    [new Paragraph(string.Join(' ', ShortAnswer.Of(t).DefaultIfEmpty("Too little was finished.")))]
                ),
                InMind(t),
                .. table.Passports.IsEmpty
                    ? ImmutableArray<Section>.Empty
                    : [Passports.Section([.. table.PassportsOfCards]).WithClauses(t.Provisions)],
            ],
            colophon
        );
    }

    /// <summary>Two cards compared alone: which mattered more, and why.</summary>
    /// <param name="table">A table in which both were simulated.</param>
    /// <param name="first">The first card.</param>
    /// <param name="second">The second card.</param>
    /// <param name="colophon">How it was made.</param>
    /// <param name="provisions">The provisions of the charter in words; by their numbers unless given.</param>
    /// <exception cref="ArgumentException">The settings the comparison takes were not simulated.</exception>
    public static Report OfTwo(
        CardTable table,
        int first,
        int second,
        ImmutableArray<string> colophon,
        ImmutableDictionary<string, string>? provisions = null
    )
    {
        var t = new CardResultsWording(table, provisions ?? []);
        var pair = table.Pair(first, second) ?? throw new ArgumentException("These two cards were not simulated.", nameof(second));
        return new(
            $"Which mattered more: {table.Cards[first].Name}, or {table.Cards[second].Name}?",
            [.. t.Compare(pair)],
            [
                new(
                    "pair",
                    "The two cards compared",
                    [
                        new Table(
                            $"How often it happens (% of {Figures.Count(table.Runs)} runs, with 95% interval). A difference above 0 means that \"{table.Cards[first].Name}\" helped more.",
                            [
                                new("what happens"),
                                new($"without {table.Cards[first].Name}", true),
                                new($"without {table.Cards[second].Name}", true),
                                new("difference", true),
                                new($"{table.Cards[first].Name} alone", true),
                                new($"{table.Cards[second].Name} alone", true),
                                new("difference", true),
                            ],
                            [
                                .. table.Statements.Select(
                                    (s, i) =>
                                        Cell.Row(
                                            i == 0 ? t.Happens : s,
                                            CardResultsWording.Share(pair.Off[i], first: false),
                                            CardResultsWording.Share(pair.Off[i], first: true),
                                            pair.Off[i].Difference,
                                            CardResultsWording.Share(pair.Alone[i], first: true),
                                            CardResultsWording.Share(pair.Alone[i], first: false),
                                            pair.Alone[i].Difference
                                        )
                                ),
                            ]
                        ),
                        new Items([
                            .. new[] { table.Cards[first], table.Cards[second] }
                                .Where(c => c.Worked.Length > 0)
                                .Select(c => $"How \"{c.Name}\" worked: {c.Worked}"),
                        ]),
                    ]
                ),
                InMind(t),
                .. table.PassportsOf(pair).ToList() is { Count: > 0 } passports
                    ? (Section[])[Passports.Section(passports).WithClauses(t.Provisions)]
                    : [],
            ],
            colophon
        );
    }

    /// <summary>The table of every card alone and off alone.</summary>
    internal static Table EachCard(CardResultsWording t)
    {
        var late = t.Table.LateHeadline is not null;
        var branch = t.Table.Scenario.Question!.Branch;
        return new(
            $"How often {t.Happens} on {t.LastDay} (% of {Figures.Count(t.Table.Runs)} runs, with 95% interval). The loss is in percentage points; below 0, the card worked against {InText.Person(t.Holder)}.",
            [
                new("card"),
                new("without the card", true),
                new("loss", true),
                new("with only this card", true),
                .. late ? new[] { new TableColumn($"loss if removed only after {Figures.Day(branch!.Value)}", true) } : [],
            ],
            [
                .. t.Table.Effects.Select(e =>
                    Cell.Row([
                        t.Cards[e.Card].Name,
                        CardResultsWording.Without(e),
                        e.Off[0].Difference,
                        CardResultsWording.Second(e),
                        .. late ? new[] { e.Late is { } l ? (Cell)l.Difference : new Cell("over by then") } : [],
                    ])
                ),
            ]
        );
    }

    /// <summary>The table of what each card costs the holder at each stage.</summary>
    internal static Table ByStageTable(CardResultsWording t) =>
        new(
            $"How much less often {InText.Person(t.Holder)} defeats each group of rivals when one card is removed (percentage points; below 0, more often)",
            [new("card"), .. t.Table.Stages.Select(s => new TableColumn(s.Name, true))],
            [.. t.Table.Effects.Select(e => Cell.Row([t.Cards[e.Card].Name, .. e.Off.Skip(1).Select(c => (Cell)c.Difference)]))]
        );

    /// <summary>When each stage ended, in the record and in play, and which card led.</summary>
    internal static Table StageTable(CardResultsWording t) =>
        new(
            $"When each group of rivals was out for good, and which cards mattered most (% of runs with all cards on). {t.StartOutside}".TrimEnd(),
            [
                new("stage"),
                new("who"),
                new("really out on"),
                new("defeated (% of runs)", true),
                new("median month (middle half)"),
                new("cards that mattered most"),
            ],
            [
                .. t.Table.Stages.Select(
                    (s, i) =>
                        Cell.Row(
                            s.Name,
                            Writing.List(s.People),
                            CardResultsWording.ReallyOut(s),
                            t.Table[t.Table.AllOn] is { } all ? (Cell)all[i + 1] : "",
                            s.Median is { } m
                                ? $"{Figures.Month(m)} ({Figures.Month(s.Early!.Value)} to {Figures.Month(s.Late!.Value)})"
                                : "in no run",
                            t.LeadersAt(i + 1)
                        )
                ),
            ]
        );

    /// <summary>Doubts, the limits of the question first.</summary>
    internal static Section Doubts(CardResultsWording t) =>
        new(
            "doubts",
            "Doubts",
            [
                .. Cautions(t).Where(IsScope).Select(w => new Callout(CalloutKind.Scope, w.What)),
                .. t
                    .Cards.Where(c => c.Played.Length > 0)
                    .Select(c => new Callout(
                        CalloutKind.Prior,
                        $"{c.Name}: {c.Played} {new ChangedStart(t.Table.Scenario, c.Change).InWords}".TrimEnd()
                    )),
                .. Cautions(t)
                    .Where(w => !IsScope(w))
                    .Select(w => new Callout(CalloutKind.Caution, Writing.Capital(w.What), $"{w.Why} {w.Do}".Trim())),
            ]
        );

    // On a screen the three gravest; the page has them all.
    private static Section InMind(CardResultsWording t) =>
        new("in-mind", "Keep in mind", [new Items([.. Cautions(t).Take(3).Select(w => Writing.Capital(w.What))])]);

    // Each kind of caution is shown once.
    private static IEnumerable<Warning> Cautions(CardResultsWording t) =>
        Caution
            .AllFor(t.Table)
            .GroupBy(w => IsScope(w) ? w.What : w.Id)
            .Select(g => g.First() with { What = string.Join(" ", g.Select(w => w.What).Distinct().Take(2)) });

    private static bool IsScope(Warning w) => w.Id == ScopeId;

    private static ImmutableArray<Section> ByStage(CardResultsWording t) =>
        t.Table.Stages.IsEmpty ? [] : [new("rivals", "Which card mattered against which rivals", [ByStageTable(t), StageTable(t)])];
}
