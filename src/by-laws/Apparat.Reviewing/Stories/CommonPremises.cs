using Apparat.Model;

namespace Apparat.Reviewing.Stories;

/// <summary>Answers that several stories rest on. The page asks them only about the board, so for another body there are none.</summary>
internal static class CommonPremises
{
    public static Premise[] IsElected(this ReviewContext rules, OrganId body) =>
        rules.On(body, new(BoardChosenBy, $"Do the members elect {rules.The(body)}?"));

    public static Premise[] HasItsTerm(this ReviewContext rules, OrganId body) =>
        rules.On(
            body,
            new(
                BoardTerm,
                rules.Term(body) is { } term ? $"Is the term {QuantityWording.Months(term)}?" : "Can they stay without standing again?",
                IsExact: true
            )
        );

    public static Premise[] HasItsSize(this ReviewContext rules, OrganId body) =>
        rules.On(body, new(BoardSize, $"Are there {rules.Charter.SizeOf(body)} seats on {rules.The(body)}?", IsExact: true));

    private static Premise[] On(this ReviewContext rules, OrganId body, Premise premise) => rules.Doubts.IsBoard(body) ? [premise] : [];
}
