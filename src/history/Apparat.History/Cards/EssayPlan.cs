namespace Apparat.History;

/// <summary>The plan of an essay on the scenario's question: the answer and dated evidence for each cause, never the essay.</summary>
internal static class EssayPlan
{
    public static Handout Of(Scenario scenario, ImmutableArray<string> opening) =>
        new(
            "Essay plan",
            scenario.Question!.Text,
            [
                .. TheAnswer(opening),
                new("How to build the essay")
                {
                    Lines =
                    [
                        "Open with your own answer. Write one paragraph on the cause that the question names, and two or three on other causes. "
                            + "In each, give dated evidence, explain how it worked, and weigh it against another cause.",
                    ],
                },
                .. scenario.Cards.Select(card => Point(card, new(scenario, inFull: false))),
                new("Conclusion")
                {
                    Prompts = ["How far? My answer:", "The fact that counts most for it:", "The fact that counts most against it:"],
                },
            ]
        );

    public static HandoutPart[] TheAnswer(ImmutableArray<string> opening) =>
        opening is [var verdict, .. var reasons]
            ? [new("An answer from the evidence") { Lines = [new(verdict, string.Join(' ', reasons))] }]
            : [];

    private static HandoutPart Point(Card card, FactCitationWording citing) =>
        new(card.Name)
        {
            Lines = [new("The argument:", $"{card.Worked} {card.Link}".Trim())],
            Columns = ["Evidence", "Counter-evidence"],
            Rows =
                card.Evidence.IsEmpty && card.Counter.IsEmpty
                    ? []
                    :
                    [
                        [
                            [.. card.Evidence.Select(citing.Of)],
                            [.. card.Counter.Select(citing.Of)],
                        ],
                    ],
            Prompts = ["My judgement:"],
        };
}
