namespace Apparat.History;

/// <summary>Evidence from the essay plan, mixed up, for pupils to sort by cause: one fact for each cause, and one against it.</summary>
internal sealed class SortingTask
{
    private const int MostCauses = 5;

    private readonly FactCitationWording _citing;
    private readonly LessonMaterial _material;
    private readonly List<CardFact> _facts;

    /// <param name="scenario">Its cards have the evidence.</param>
    /// <param name="material">Says which causes weigh most. Cards that it does not name come last.</param>
    public SortingTask(Scenario scenario, LessonMaterial material)
    {
        (_citing, _material) = (new(scenario, inFull: false), material);
        Causes =
        [
            .. scenario
                .Cards.Where(card => !card.Evidence.IsEmpty)
                .OrderBy(card => material.Causes.TakeWhile(name => !card.IsCalled(name)).Count())
                .Take(MostCauses),
        ];
        // The order must give nothing away, and be the same on both sheets.
        _facts =
        [
            .. Causes.SelectMany(card => card.Counter.Take(1).Prepend(card.Evidence[0])).Distinct().OrderBy(fact => Key.Of(fact.Text)),
        ];
    }

    public ImmutableArray<Card> Causes { get; }

    /// <summary>One cause leaves nothing to sort.</summary>
    public bool IsPossible => Causes.Length > 1;

    public IEnumerable<HandoutPart> ForPupils =>
        [
            new("Evidence to sort") { Lines = [.. _facts.Select(Numbered)] },
            new("Which cause does each fact bear on?")
            {
                Lines = ["Write each number into the table. One fact supports each cause, and another may show its limits."],
                Columns = ["Cause", "Supports it", "Shows its limits"],
                Rows =
                [
                    .. Causes.Select(
                        ImmutableArray<ImmutableArray<SourcedText>> (card) =>
                            [
                                [new($"{card.Name}.", card.Worked)],
                                [],
                                [],
                            ]
                    ),
                ],
            },
        ];

    public HandoutPart Answers =>
        new("Answers: the sorting")
        {
            Lines = [.. Causes.Select(Answer), "Accept another place for a fact if the pupil gives a good reason."],
        };

    private string Number(CardFact fact) => Figures.Count(_facts.IndexOf(fact) + 1);

    private SourcedText Numbered(CardFact fact)
    {
        var cited = _citing.Of(fact);
        var text = _material.WordingOf(fact.Text)?.Text ?? cited.Text;
        return new($"{Number(fact)}.", $"{text.TrimEnd('.')}{(cited.Lead.Length > 0 ? $" ({cited.Lead})" : "")}.", cited.Source);
    }

    private SourcedText Answer(Card card) =>
        new(
            $"{card.Name}.",
            string.Join(
                ' ',
                card.Counter.Take(1).Select(fact => Placed(fact, "shows its limits")).Prepend(Placed(card.Evidence[0], "supports it"))
            )
        );

    private string Placed(CardFact fact, string place) =>
        _material.WordingOf(fact.Text) is { Answer: [_, ..] why } ? $"Fact {Number(fact)} {place}: {why}" : $"Fact {Number(fact)} {place}.";
}
