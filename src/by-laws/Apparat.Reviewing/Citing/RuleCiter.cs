namespace Apparat.Reviewing;

/// <summary>Tells a reader where to find a rule.</summary>
internal sealed class RuleCiter(RuleIndex rules)
{
    /// <summary>A part with more sentences is too long to send a reader to.</summary>
    private const int LongestPlace = 25;

    private readonly ImmutableDictionary<string, ClausePlace> _places = ClausePlaces.Of(rules.Document);

    private bool HasSeveralInstruments => _places[rules.All[^1].Sentence.Id].Instrument.Index > 0;

    private Dictionary<string, int> Lengths => field ??= _places.Values.CountBy(place => place.Citation).ToDictionary();

    /// <summary>The place of a sentence as a motion names it, with its instrument if there are several. In a long part, by its own heading or number.</summary>
    public string Cite(RuleSentence sentence) =>
        _places[sentence.Sentence.Id] is var place && HasSeveralInstruments ? place.InFull
        : Lengths[place.Citation] > LongestPlace
        && sentence.Sentence.Number is [>= '0' and <= '9', ..]
        && sentence.Sentence.Clause.Division?.Citation != place.Citation
            ? CiteWithin(sentence)
        : place.Citation;

    private static string CiteWithin(RuleSentence sentence) =>
        sentence.Sentence.Clause.Division?.Path.FirstOrDefault(part => part.Heading.Length > 0) is { IsPrinted: false } titled
            ? $"the section “{titled.Heading}”"
            : sentence.Passage.Citation;

    /// <summary>The place of a sentence in a list: its number alone, where that is enough to find it.</summary>
    public string CiteBriefly(RuleSentence sentence) =>
        HasSeveralInstruments
        || sentence.Sentence.Clause.Division?.Path.All(part => part.IsPrinted) != true
        || sentence.Sentence.Clause.Division is { Parent: null, IsDotted: false }
            ? Cite(sentence)
            : sentence.Passage.Citation;
}
