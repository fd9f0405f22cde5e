namespace Apparat.Readers;

/// <summary>What a draft makes of one sentence. Its clause in the scenario has the id of <paramref name="Source"/>.</summary>
/// <param name="Source">The sentence in the document.</param>
/// <param name="Status">What became of it.</param>
internal sealed record DraftSentence(ImportedSentence Source, SentenceStatus Status)
{
    /// <summary>The rules that it states or adds to.</summary>
    public ImmutableArray<string> Readings { get; init; } = [];

    /// <summary>Up to three sentences that it may mean.</summary>
    public ImmutableArray<string> Candidates { get; init; } = Source.Reading.Candidates;

    /// <summary>The phrases that its readings do not carry.</summary>
    public ImmutableArray<string> LeftOut { get; init; } = [];

    /// <summary>Whether the user decided it.</summary>
    public bool IsChosen { get; init; }

    /// <summary>Why it is open although it had a reading; null otherwise.</summary>
    public string? Problem { get; init; }

    /// <summary>What its clause in the scenario means.</summary>
    public ImmutableArray<string> Rules { get; init; } = [];

    /// <summary>Whether Apparat's own reading stands, perhaps with more that the user chose.</summary>
    internal bool IsAsRead { get; init; }

    internal ClauseOrigin Origin =>
        new()
        {
            Number = Source.Number == Source.Id && Source.Heading.Length > 0 ? null : Source.Number,
            Heading = Source.Heading,
            LeadIn = Source.Sentence.LeadIn?.Id,
            LeftOut = LeftOut,
            IsRecognised = Source.Sentence.IsRecognised,
            AddsTo = IsAsRead ? Source.AddsTo : null,
            Describes = Status == SentenceStatus.Aside ? [] : Source.Reading.Describes,
        };

    /// <summary>Why its clause has no rule; null if it has one or is open.</summary>
    internal string? Aside =>
        Status switch
        {
            SentenceStatus.Aside => IsChosen ? "your choice" : Source.Clause.Aside ?? "not about power",
            SentenceStatus.Read when Rules.IsEmpty => Source is { AddsTo: null, Reading.Rules.IsEmpty: true }
                ? "read under bodies"
                : "read with another clause",
            _ => null,
        };

    internal static DraftSentence Of(ImportedSentence source, ImportChoices choices)
    {
        var read = source.Reading;
        var asRead = new DraftSentence(source, read.Status)
        {
            Readings = read.Readings,
            Rules = read.Rules,
            LeftOut = read.LeftOut,
            IsAsRead = read.Status == SentenceStatus.Read,
        };
        if (!choices.Sentences.TryGetValue(source.Key, out var chosen))
            return asRead;
        if (
            asRead.IsAsRead
            && chosen.Length > read.Readings.Length
            && read.Readings.All(chosen.Contains)
            && chosen.All(read.Readings.Concat(read.Candidates).Contains)
        )
            return asRead with { Readings = chosen, Rules = [.. read.Rules, .. chosen.Except(read.Readings)], IsChosen = true };
        return new(source, chosen.IsEmpty ? SentenceStatus.Aside : SentenceStatus.Read)
        {
            Readings = chosen,
            Rules = chosen,
            // A reading in the user's own words may carry what Apparat's did not.
            LeftOut =
                !chosen.IsEmpty && chosen.All(rule => read.Candidates.Contains(rule) || read.Readings.Contains(rule)) ? read.LeftOut : [],
            IsChosen = true,
        };
    }

    internal DraftSentence Opened(string problem) =>
        new(Source, SentenceStatus.Open) { Problem = problem, LeftOut = Source.Reading.LeftOut };
}
