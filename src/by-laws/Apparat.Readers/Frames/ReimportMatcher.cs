using System.Text.RegularExpressions;

namespace Apparat.Readers;

/// <summary>Keeps a user's work attached where the same words are cut or numbered differently than at the last import.</summary>
internal static partial class ReimportMatcher
{
    [GeneratedRegex(@"\w+([.-]\w+)*", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Word { get; }

    /// <summary>Whether two readings have nearly the same words, however these fell into sentences.</summary>
    public static bool HasSameWords(IEnumerable<SentenceVersion> earlier, ImportedDocument document)
    {
        static Dictionary<string, int> Counted(IEnumerable<string> texts) =>
            WordsOf(texts).Where(word => char.IsLetter(word[0])).CountBy(word => word).ToDictionary();
        var before = Counted(earlier.Select(s => s.Text));
        var now = Counted(document.Sentences.Select(s => s.Text));
        var shared = now.Sum(word => Math.Min(word.Value, before.GetValueOrDefault(word.Key)));
        return shared >= 0.95 * now.Values.Sum() && shared >= 0.7 * before.Values.Sum();
    }

    /// <summary>Moves each choice that was made while a heading or a number was still read as part of its sentence.</summary>
    public static ImportChoices Follow(ImportChoices choices, ImportedDocument document)
    {
        var lost = choices.Sentences.Keys.Except(document.Sentences.Select(s => s.Key)).ToHashSet();
        if (lost.Count == 0)
            return choices;
        var byId = document.Sentences.ToDictionary(s => s.Id);
        foreach (var sentence in document.Sentences.Where(s => !choices.Sentences.ContainsKey(s.Key)))
        {
            if (FormerKeys(sentence, byId).FirstOrDefault(key => lost.Contains(key) && key != KeyOf(sentence.Sentence)) is { } former)
            {
                lost.Remove(former);
                choices = choices with { Sentences = choices.Sentences.Remove(former).Add(sentence.Key, choices.Sentences[former]) };
            }
        }
        return choices;
    }

    /// <summary>Where only the numbering differs and the user's own parts name a clause by its old id, all ids stay as they were.</summary>
    public static ImportedDocument KeepIds(ImportedDocument document, ImportChoices choices)
    {
        if (
            choices.Edits.IsEmpty
            || FormerIds(choices.Earlier, document) is not { } ids
            || !ids.Where(id => id.Key != id.Value).IntersectBy(WordsOf(choices.Edits.Values), id => id.Value).Any()
        )
            return document;
        DocumentSentence Renamed(DocumentSentence s) => s with { Id = ids[s.Id], LeadIn = s.LeadIn is { } leadIn ? Renamed(leadIn) : null };
        return document with
        {
            Sentences =
            [
                .. document.Sentences.Select(s => s with { Sentence = Renamed(s.Sentence), AddsTo = s.AddsTo is { } id ? ids[id] : null }),
            ],
        };
    }

    /// <summary>The earlier id of each sentence; null unless both readings have the same sentences, apart from headings and numbers.</summary>
    public static Dictionary<string, string>? FormerIds(IEnumerable<SentenceVersion> earlier, ImportedDocument document)
    {
        var (ids, byId) = (new Dictionary<string, string>(), document.Sentences.ToDictionary(s => s.Id));
        var headings = document.Document.Clauses.SelectMany(c => c.Headings).ToHashSet();
        foreach (var before in earlier)
        {
            if (
                document.Sentences.ElementAtOrDefault(ids.Count) is { } now
                && (now.Text == before.Text || FormerKeys(now, byId).Contains(before.Key))
            )
                ids[now.Id] = before.Id;
            else if (!headings.Contains(before.Text.TrimEnd('.', ':')))
                return null;
        }
        return ids.Count == byId.Count ? ids : null;
    }

    private static IEnumerable<string> WordsOf(IEnumerable<string> texts) =>
        texts.SelectMany(text => Word.Matches(text)).Select(word => word.Value);

    private static string KeyOf(DocumentSentence? sentence) =>
        sentence is null ? "" : ImportedDocument.Digest(KeyOf(sentence.LeadIn) + sentence.Text);

    private static IEnumerable<string> FormerKeys(ImportedSentence sentence, Dictionary<string, ImportedSentence> byId) =>
        (sentence.Sentence.LeadIn is { } leadIn ? FormerKeys(byId[leadIn.Id], KeyOf(leadIn.LeadIn)) : [""]).SelectMany(key =>
            FormerKeys(sentence, key)
        );

    private static IEnumerable<string> FormerKeys(ImportedSentence sentence, string leadIn)
    {
        var numeral = sentence.Number.Split('.')[^1];
        string[] starts =
        [
            "",
            sentence.Heading,
            numeral + sentence.Heading,
            $"{numeral}.",
            "Section",
            $"Section {numeral}.",
            sentence.Number,
        ];
        return starts.Select(start => ImportedDocument.Digest(leadIn + start + sentence.Text));
    }
}
