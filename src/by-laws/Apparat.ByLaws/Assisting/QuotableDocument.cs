using System.Text.Json.Nodes;

namespace Apparat.ByLaws;

/// <summary>A document made ready to be quoted. Its words leave the server only in fields whose name ends in "quote".</summary>
internal sealed class QuotableDocument
{
    private const int LongestNumber = 20;

    private readonly PassageIndex _passages;
    private readonly Dictionary<string, RuleSentence> _byId;

    public QuotableDocument(string id, string? file, ByLawDocument byLaws, CancellationToken cancel)
    {
        (Id, File, Unaided) = (id, file, byLaws);
        (Rules, _passages) = (byLaws.Index(cancel), new(Draft.Source));
        _byId = Rules.All.ToDictionary(sentence => sentence.Passage.Id);
        // Now, so that no count waits for it.
        _ = (Rules.Requirements, Rules.Periods, Rules.Search);
    }

    public string Id { get; }

    /// <summary>Null if the assistant sent the text.</summary>
    public string? File { get; }

    /// <summary>The document without a person's answers, which may change between two calls.</summary>
    public ByLawDocument Unaided { get; }

    public ScenarioDraft Draft => Unaided.Draft;

    /// <summary>What proofreading found, a sentence each.</summary>
    public List<string> Slips => [.. Proofreader.Of(Draft.Source).Select(slip => $"{slip.Message}.")];

    public RuleIndex Rules { get; }

    /// <summary>What limits every check of it; null if nothing does.</summary>
    public string? Caveat =>
        File is null ? "The quotations were checked against the assistant's copy of the text, not against a file."
        : !Rules.IsWhole ? "Parts of the file could not be read. A rule that seems to be missing may stand there."
        : Rules.All.Any(rule => rule.Sentence.Sentence.IsRecognised) ? "The text was recognised from a scan, which can misread a number."
        : null;

    /// <summary>Some words with their place. Where a clause has no number, its heading stands for one.</summary>
    public static JsonObject Show(ImportedSentence sentence, string words, bool withHeading = false)
    {
        var isNumber =
            sentence.Number.Length is > 0 and <= LongestNumber && (sentence.Heading == "" || !sentence.Number.Contains(sentence.Heading));
        return new()
        {
            ["clause"] = isNumber ? sentence.Number : null,
            ["heading_quote"] = withHeading || !isNumber ? sentence.Heading : null,
            ["quote"] = words,
        };
    }

    public static JsonObject Show(RuleSentence sentence) => Show(sentence.Sentence, sentence.Passage.Quote);

    /// <summary>Null if the rules do not have these words.</summary>
    public FoundQuotation? Find(string words)
    {
        words = words.Replace(". . .", "…", StringComparison.Ordinal);
        var places = PlacesOf(words).ToList();
        // The number of the clause may have been copied too.
        if (places is [] && words.Trim().Split(' ', 2) is [var number, var rest])
            places = [.. PlacesOf(rest).Where(place => IsNumberOf(place.Sentences[0].Sentence, number))];
        return places is [var first, ..] ? first with { Places = places.Count } : null;
    }

    /// <summary>The sentences that answer some words, the best first.</summary>
    public IEnumerable<JsonObject> Search(string words) =>
        Rules
            .Closest(MemberQuestions.Read(Draft.Reading, words[..Math.Min(words.Length, MemberQuestions.MostLetters)]), least: 0.35)
            .Select(sentence => Show(sentence.Sentence, sentence.Passage.Quote, withHeading: true));

    /// <summary>Refuses a call unless all its quotations are in the document.</summary>
    public void Require(IEnumerable<(string Place, string Words)> quotations)
    {
        if (quotations.Where(quotation => Find(quotation.Words) is null).ToList() is not [_, ..] missing)
            return;
        throw new ToolException(
            $"{string.Join(", ", missing.Select(m => m.Place))}: refused. These words are not in the document's rules, or are too few to find. "
                + "Copy five or more whole words exactly from one clause, without its number or heading. Write … for a gap.",
            new() { ["nearest"] = JsonArrays.Of(missing.Take(8), m => Nearest(m.Place, m.Words)) }
        );
    }

    // "1.7(b)" or "(b)", but not a figure such as "7.5%" or "(25)" that was put in place of the document's own.
    private static bool IsNumberOf(ImportedSentence sentence, string word)
    {
        return word.AsSpan().ContainsAny('.', ')') && Parts(sentence.Number).EndsWith(Parts(word), StringComparison.OrdinalIgnoreCase);

        static string Parts(string number) =>
            $" {string.Join(' ', number.Split(['.', '(', ')', ' '], StringSplitOptions.RemoveEmptyEntries))}";
    }

    private IEnumerable<FoundQuotation> PlacesOf(string words) =>
        _passages.Find(words).Select(place => FoundQuotation.In([.. place.Select(p => _byId[p.Id])], words)).OfType<FoundQuotation>();

    private JsonObject Nearest(string place, string words)
    {
        var stems = ParsedText.Of(words).Stems.ToHashSet();
        var best = Rules.All.MaxBy(sentence => sentence.Stems.Intersect(stems).Count() - (sentence.Stems.Length / 1000.0));
        var shown = best is null ? [] : Show(best);
        shown.Insert(0, "for", place);
        return shown;
    }
}
