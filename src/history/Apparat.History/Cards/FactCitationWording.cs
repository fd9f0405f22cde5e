namespace Apparat.History;

/// <summary>Words facts for a class: the date, the fact and its source, and the confidence unless it is high.</summary>
/// <param name="sources">The bibliography.</param>
/// <param name="inFull">Whether works are named with title and year, or only by their author.</param>
internal sealed class FactCitationWording(ImmutableArray<Source> sources, bool inFull)
{
    public FactCitationWording(Scenario scenario, bool inFull)
        : this(scenario.Sources, inFull) { }

    public SourcedText Of(CardFact fact) => new(ClaimPhrases.When(fact.When), fact.Text, WithDoubt(SourcesOf(fact), fact.Confidence));

    public SourcedText Of(RecordedFact fact) =>
        new(
            ClaimPhrases.DaysOf(fact),
            Writing.Capital(fact.Grounds.Note.Length > 0 ? $"{fact.Text} ({fact.Grounds.Note})" : fact.Text),
            fact.Grounds.IsChecked ? WithDoubt(Sources(fact.Grounds.Sources), ClaimPhrases.Of(fact.Grounds.Confidence)) : Grounds.Unchecked
        );

    public string SourcesOf(CardFact fact) =>
        fact.Source.Split(';', StringSplitOptions.TrimEntries) is var keys && keys.All(key => sources.Any(s => s.Key == key && !s.IsOpened))
            ? Grounds.Unchecked
            : Sources(keys);

    public string Sources(IEnumerable<string> keys) =>
        string.Join(
            "; ",
            keys.Select(key =>
                sources.FirstOrDefault(s => s.Key == key) is not { } work ? key
                : inFull ? work.Citation()
                : work.InShort
            )
        );

    public static string Of(Verdict verdict) =>
        verdict switch
        {
            Verdict.Supported => "Right",
            Verdict.Contradicted => "Wrong",
            Verdict.Contested => "Disputed",
            Verdict.ForTheModel => "Dated facts cannot settle this",
            _ => Writing.Capital(ClaimPhrases.Of(verdict)),
        };

    private static string WithDoubt(string sources, string confidence) =>
        confidence is "high" or "" ? sources
        : sources.Length == 0 ? $"{confidence} confidence"
        : $"{sources}; {confidence} confidence";
}
