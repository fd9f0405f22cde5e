namespace Apparat.Model;

/// <summary>Reads one sentence, as a document has it.</summary>
internal delegate ProseReading ProseReader(string sentence);

/// <summary>What such a sentence says, in sentences of the scenario language.</summary>
/// <param name="Rules">What a scenario writes for it; empty if it is not understood.</param>
/// <param name="Offers">What it may mean, the likeliest first.</param>
/// <param name="LeftOut">Its phrases that could change the meaning, and that the rules do not carry.</param>
/// <param name="HasOtherMeanings">Whether it may mean something besides the rules.</param>
internal sealed record ProseReading(
    ImmutableArray<string> Rules,
    ImmutableArray<string> Offers,
    ImmutableArray<string> LeftOut,
    bool HasOtherMeanings
);
