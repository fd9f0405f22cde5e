namespace Apparat.Scenarios;

/// <summary>Writes the words of a scenario: as canonical sentences and in the English of by-laws.</summary>
internal sealed class SentenceWriter
{
    private readonly Grammar _grammar;
    private readonly Scenario _scenario;

    /// <summary>A writer with the names of one scenario.</summary>
    public SentenceWriter(Lexicon lexicon, Scenario scenario)
    {
        _scenario = scenario;
        _grammar = Grammar.For(lexicon, DeclaredNames.Of(scenario), Grammar.RuleFamilies);
    }

    /// <summary>
    /// Every provision under the name by which it is struck: a rule as its whole sentence, a tail as its own words, for example
    /// <c>C2</c> "Congress elects Council from the slate of Secretariat" and <c>C2/slate</c> "from the slate of Secretariat".
    /// </summary>
    public ImmutableDictionary<string, string> Provisions =>
        _scenario.Charter.Provisions.ToImmutableDictionary(p => p.Name, p => _grammar.Write(p.Provision));

    /// <summary>The canonical sentence of a word: what the reader reads as that word and no other.</summary>
    public string Write(Word word) => _grammar.Write(word);

    /// <summary>A word as by-laws put it, with a capital and a full stop.</summary>
    public string ReadBack(Word word) => _grammar.ReadBack(word);

    /// <summary>The same for a rule given as a sentence. A sentence that is no rule comes back as it is.</summary>
    public string InEnglish(string sentence) => Read(sentence) is { } word ? ReadBack(word) : sentence;

    /// <summary>The word of a canonical sentence; null if it is none.</summary>
    internal Word? Read(string sentence) => _grammar.Readings(sentence) is [var word] ? word : null;

    /// <summary>One provision in force: its sentence, or its name if no sentence says it.</summary>
    public string Say(Provision provision) => _grammar.Knows(provision) ? _grammar.Write(provision) : NameOf(provision);

    private string NameOf(Provision reference) =>
        _scenario.Charter.Provisions.SelectMany(p => p.Provision.Alternatives).First(r => r.Rule?.GetType() == reference.GetType()).Name;
}
