namespace Apparat.Reviewing;

internal static class MotionObstacles
{
    /// <summary>Why some changes cannot safely be moved as they are, as a sentence; null if they can.</summary>
    public static string? To(MotionEdits edits, AmendableDocument text, ReviewSource source) =>
        InText([.. edits.Touched], text)
        ?? (
            source.Document is not { IsAdopterPlain: false }
                ? null
                : "More than one body has a say in amendments, and Apparat cannot tell which of them adopts a motion."
        );

    /// <summary>What in the place of the changed sentences stands against a motion; null if nothing does.</summary>
    public static string? InText(List<CitedSentence> touched, AmendableDocument text)
    {
        if (text.OnTranslation is { } note)
            return $"A motion must change the binding text, and this may be a translation: “{QuantityWording.Opening(note.Text)}”";
        if (touched.Find(s => !text.Amendable.Contains(s)) is { } other)
            return $"It would change {text.Refer(other)}, and the clause on amendments that Apparat found is not for that part.";
        if (touched.Select(s => text.PlaceOf(s).Instrument).Distinct().ToList() is not [var instrument])
            return "It would change more than one set of rules.";
        if (instrument.Doubt.Length > 0)
            return instrument.Doubt;
        return touched.Find(s => text.PlaceOf(s).IsLoose || !text.HasOnePlace(s)) is { } lost
            ? $"Apparat is not sure how the document cites the words “{QuantityWording.Opening(lost.Text)}”"
            : null;
    }
}
