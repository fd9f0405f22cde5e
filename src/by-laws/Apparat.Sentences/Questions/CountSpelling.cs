namespace Apparat.Sentences;

/// <summary>A head count as a short answer, and back.</summary>
internal static class CountSpelling
{
    extension(RequiredCount count)
    {
        /// <summary>As saved answers and labels spell it. That has no room for "plus one" or "more than", and calls 51% a majority.</summary>
        public CanonicalAnswer Spelling =>
            count.Amount switch
            {
                { Number: 0 } => new("any"),
                { IsShare: false } => CanonicalAnswer.Of(count.Amount.Number),
                _ when count.OrNumber is { } number => new(
                    Invariant($"{(count.TakesFewer ? "min" : "max")}({number},{Spell(count.Amount)})")
                ),
                _ => Spell(count.Amount),
            };

        /// <summary>The count that an answer spells; null for silence, and for a vote without a figure.</summary>
        public static RequiredCount? Of(CanonicalAnswer answer) =>
            answer.Text.Split('(', ',', ')') switch
            {
                [var which, var number, var share, _] => new(CanonicalAnswer.QuantityIn(share)!.Value)
                {
                    OrNumber = CanonicalAnswer.Number(number),
                    TakesFewer = which == "min",
                },
                ["any"] => new(Quantity.WhoeverIsPresent),
                [var one] when CanonicalAnswer.QuantityIn(one) is { } amount => new(amount),
                _ => null,
            };
    }

    private static CanonicalAnswer Spell(Quantity share) =>
        share == Quantity.Majority ? new("majority") : CanonicalAnswer.Share(share.Number, share.OutOf);
}
